/** Every question of the corpus gets the answer that its header derives by arithmetic; see README.md. */

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { blocksOf, mismatches, runAll } from '../support/documents.js';
import { effort } from '../support/effort.js';
import { parsed } from '../support/evaluated.js';
import { foretellIn } from '../support/foretell.js';
import { projectWithoutCode } from '../support/outside.js';

const CORPUS = new URL('.', import.meta.url).pathname;
const out = mkdtempSync(join(tmpdir(), 'foretell-corpus-'));
const foretell = foretellIn(CORPUS);
afterAll(() => rmSync(out, { recursive: true }));

/** These questions simulate hours, days or a very high load, or are too many for the suite. Only `npm run campaign -- full` runs them. */
const LONG = /^trial-(6\/(0[2347]|09|1[012])|9\/|10\/0[1356]|11\/0[247]|12\/0[4-8]|13\/(?!07)|14\/)/;

const questions = readdirSync(CORPUS, { recursive: true, encoding: 'utf8' }).filter(
  (path) => path.endsWith('.yaml') && !/\/drafts\/|^planted\//.test(path) && effort(!LONG.test(path), true),
);

const headerOf = (path: string, key: string): string =>
  new RegExp(`^# ${key}: (.*)$`, 'm').exec(readFileSync(join(CORPUS, path), 'utf8'))![1]!.trim();

/** Returns what the command printed, unless that agrees with `answer`. */
function disagreement(path: string, answer: string): unknown {
  const [command, ...options] = headerOf(path, 'Command').split(/ +/);
  const { stdout, stderr } = foretell(command!, path, ...options, '--out', out, '--no-report', '--json');
  const result = stdout === '' ? {} : JSON.parse(stdout);
  const printed = result.verdict?.toUpperCase() ?? result.answer?.number;
  const asked = /^asks for (\S+)$/.exec(answer)?.[1];
  if (printed === undefined) return asked && (stdout + stderr).includes(asked) ? undefined : stdout + stderr;
  const [least, most = least] = answer.split('..').map(Number);
  return printed === answer || (printed >= least! && printed <= most!) ? undefined : printed;
}

test.each(questions)('%s gets its known answer', (path) => {
  expect(disagreement(path, headerOf(path, 'Answer'))).toBeUndefined();
});

test.each([
  ['defaults/slow-answers.yaml', 'FAIL'],
  ['defaults/slow-answers.yaml', 'asks for clients.users.keys'],
  ['defaults/cache-without-keys.yaml', 'PASS'],
  ['defaults/four-servers.yaml', '4..5'],
])('control: the answer to %s is not %s', (path, answer) => {
  expect(disagreement(path, answer)).toBeDefined();
});

test('the cheat sheet is a complete, valid file in current spellings', () => {
  expect(parsed(blocksOf('docs/cheat-sheet.md')[0]!.text)).toMatchObject({
    ok: true,
    missing: [],
    warnings: [],
  });
});

test('the page on defaults prints what it shows', () => {
  const project = projectWithoutCode();
  const ran = runAll('docs/explanation/defaults.md', project);
  project.remove();
  expect([ran.length, mismatches(ran)]).toEqual([1, []]);
});
