/** Every test has a schedule: `npm test`, the gate or `npm run soak`. */
import { existsSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CAMPAIGNS } from '../campaigns/commands.mjs';
import { QUESTIONS } from '../corpus/questions.js';
import { ROOT } from '../support/repository.js';
import { allCases, PARTS, testFiles } from './cases.mjs';
import { GATE } from './gate.js';

const cases = allCases();
const slow = testFiles().filter((path) => path.endsWith('.slow.test.ts'));
const idsWith = (word: string) => cases.flatMap(({ id, command }) => (command.includes(word) ? id : []));

test('each slow file is in one case of the topic slow', () => {
  expect(slow.length).toBeGreaterThan(400);
  expect(slow.filter((path) => idsWith(path).filter((id) => id.startsWith('slow/')).length !== 1)).toEqual(
    [],
  );
  expect(new Set(cases.map(({ id }) => id)).size).toBe(cases.length);
});

test('a file also runs in full if its samples grow, even through an import', () => {
  expect(idsWith('test/every-scenario/part-1.slow.test.ts')).toContain('full/every-scenario/part-1');
  expect(idsWith('test/scenario/print.test.ts')).toEqual(['full/scenario/print']);
  expect(idsWith('test/host/cli/answer-first.slow.test.ts')).toEqual(['slow/host/cli']);
});

test('each question of the corpus is in a case', () => {
  const patterns = cases.flatMap(({ id, command }) =>
    id.startsWith('corpus/') ? new RegExp(command.at(-1)!) : [],
  );
  expect(QUESTIONS.filter((path) => !patterns.some((pattern) => pattern.test(path)))).toEqual([]);
});

test('each campaign is in a case, unless it only measures costs or needs other projects', () => {
  const isScheduled = (name: string, line: string) =>
    cases.some(({ id }) =>
      [`campaigns/${name}/`, `full/${/config\.ts .*?test\/(\S+)/.exec(line)?.[1]}/`].some((start) =>
        `${id}/`.startsWith(start),
      ),
    );
  const left = Object.entries(CAMPAIGNS).flatMap(([name, lines]) =>
    name === 'conformance' || isScheduled(name, lines.at(-1)!) ? [] : name,
  );
  expect(left).toEqual(['design-events', 'hunt-speed', 'test-cpu']);
});

test.each(Object.entries(PARTS))('%s is divided into %i parts', (id, count) => {
  expect(idsWith(`PART=${count}/${count}`)).toContain(`${id}/${count}-of-${count}`);
});

test('the gate names existing files, among them a test of each family that has slow tests', () => {
  expect(GATE.filter((path) => !existsSync(`${ROOT}${path}`))).toEqual([]);
  const familiesIn = (paths: readonly string[]) =>
    readdirSync(`${ROOT}models`).filter((name) =>
      paths.some((path) => path.startsWith(`test/models/${name}/`)),
    );
  expect(familiesIn(GATE)).toEqual(familiesIn(slow));
});
