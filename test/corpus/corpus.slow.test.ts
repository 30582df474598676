/** Every question of the corpus gets the answer that its header derives; see README.md. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { ExpectationResult } from '../../src/analysis/results/result.js';
import { blocksOf, mismatches, runAll } from '../support/documents.js';
import { effort } from '../support/effort.js';
import { parsed } from '../support/evaluated.js';
import { foretellIn } from '../support/foretell.js';
import { expectRightOrKnown } from '../support/known.mjs';
import { projectWithoutCode } from '../support/outside.js';
import { partOf } from '../support/part.mjs';
import { CORPUS, headerOf, QUESTIONS, SAMPLE } from './questions.js';

const out = mkdtempSync(join(tmpdir(), 'foretell-corpus-'));
const foretell = foretellIn(CORPUS);
afterAll(() => rmSync(out, { recursive: true }));

/** The bounds anywhere in a result that have a verdict, although their interval reaches both sides of the bound. */
function undecidedIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const { verdict, text, metric } = value as Partial<ExpectationResult>;
  const { ciLow, ciHigh, bound = Number.NaN } = metric ?? {};
  const isOpen = (verdict === 'pass' || verdict === 'fail') && (ciLow ?? bound) < bound && bound < ciHigh!;
  return isOpen
    ? [`${verdict} of ${text} with ${ciLow} to ${ciHigh}`]
    : Object.values(value).flatMap(undecidedIn);
}

/** Returns what the command printed, unless that agrees with `answer`. */
function disagreement(path: string, answer: string): string | undefined {
  const [command, ...options] = headerOf(path, 'Command')!.split(/ +/);
  const { stdout, stderr } = foretell(command!, path, ...options, '--out', out, '--no-report', '--json');
  const result = stdout === '' ? {} : JSON.parse(stdout);
  if (undecidedIn(result).length > 0) return undecidedIn(result).join('; ');
  const printed = result.verdict?.toUpperCase() ?? result.answer?.number;
  const asked = /^asks for (\S+)$/.exec(answer)?.[1];
  if (printed === undefined || (asked && printed === 'INCONCLUSIVE'))
    return asked && (stdout + stderr).includes(asked) ? undefined : `no answer: ${stdout}${stderr}`;
  const sought = /^finds (.+)$/.exec(answer)?.[1];
  if (sought !== undefined) {
    const found: string[] = result.failures.map(({ signature }: { signature: string }) => signature);
    return found.some((each) => each.startsWith(sought)) ? undefined : [printed, ...found].join(' ');
  }
  const [least, most = least] = answer.split('..').map(Number);
  // A range states where the limit is. The answer keeps a margin from that, and the estimate does not.
  const isWithin = (value: number) => value >= least! && value <= most!;
  const isEstimated = most !== least && isWithin(result.crossing?.estimate ?? Number.NaN);
  return printed === answer || isWithin(printed) || isEstimated ? undefined : String(printed);
}

test.each(partOf(effort(SAMPLE, QUESTIONS)))('%s gets its known answer', (path) => {
  expectRightOrKnown(`corpus/${path}`, disagreement(path, headerOf(path, 'Answer')!));
});

test.each([
  ['defaults/slow-answers.yaml', 'FAIL'],
  ['defaults/slow-answers.yaml', 'asks for clients.users.keys'],
  ['defaults/cache-without-keys.yaml', 'PASS'],
  ['defaults/four-servers.yaml', '4..5'],
  ['hunts/shard-handoff.yaml', 'finds invariant(cluster)'],
])('control: the answer to %s is not %s', (path, answer) => {
  expect(disagreement(path, answer)).toBeDefined();
});

test('control: a verdict beside an interval that contains the bound is found', () => {
  const step = (ciLow: number) => ({
    verdict: 'fail',
    text: 'p99',
    metric: { bound: 160, ciLow, ciHigh: 429 },
  });
  expect(undecidedIn({ variants: [step(80), step(160)] })).toEqual(['fail of p99 with 80 to 429']);
});

test('the cheat sheet is a complete, valid file', () => {
  expect(parsed(blocksOf('docs/cheat-sheet.md')[0]!.text)).toMatchObject({
    ok: true,
    missing: [],
  });
});

test('the page on defaults prints what it shows', () => {
  const project = projectWithoutCode();
  const ran = runAll('docs/explanation/defaults.md', project);
  project.remove();
  expect([ran.length, mismatches(ran)]).toEqual([1, []]);
});
