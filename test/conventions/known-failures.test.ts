/** Every known failure names a case that exists, and only the listed failure is accepted. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CASES } from '../../bench/rocksdb/settings.js';
import { designs } from '../campaigns/agreement/cases.js';
import { SIZES } from '../campaigns/sizes.mjs';
import { QUESTIONS } from '../corpus/questions.js';
import { KNOWN_FAILURES } from '../known-failures.mjs';
import { expectRightOrKnown, surpriseOf } from '../support/known.mjs';
import { ROOT } from '../support/repository.js';

const numbered = (length: number, prefix = '') => Array.from({ length }, (_, i) => `${prefix}${i}`);

/** The names of cases that are written in a test file, which cannot be imported. */
const namedIn = (file: string, pattern: RegExp) =>
  [...readFileSync(`${ROOT}test/${file}.slow.test.ts`, 'utf8').matchAll(pattern)].map(([, name]) => name!);

const SUITES: Readonly<Record<string, readonly string[]>> = {
  agreement: [...designs().map(({ title }) => title), ...numbered(SIZES.agreement)],
  'bad-input': numbered(SIZES.badScenarios, 'scenario-'),
  collapse: numbered(SIZES.collapse),
  corpus: QUESTIONS,
  gc: namedIn('sim/pods/gc-measured', /^ {2}([A-Z]\d+): \[/gm),
  'generator-cause': numbered(SIZES.generator),
  'generator-limit': numbered(SIZES.generator),
  metamorphic: numbered(SIZES.metamorphic),
  rocksdb: CASES.map(({ name }) => name),
  serf: namedIn('models/coordination/serf', /'serf\/(.+?)'/g),
};

const existing = new Set(
  Object.entries(SUITES).flatMap(([suite, names]) => names.map((name) => `${suite}/${name}`)),
);

test('every known failure names an existing case, and is listed once', () => {
  const ids = KNOWN_FAILURES.map(({ id }) => id);
  expect(ids.filter((id, i) => !existing.has(id) || ids.indexOf(id) < i)).toEqual([]);
});

test.each(['FAIL', /^FAIL$/])('a case that is listed with %s must fail in that way', (today) => {
  const list = [{ id: 'a', right: 'PASS', today }];
  expect(surpriseOf('a', 'FAIL', list)).toBeUndefined();
  expect(surpriseOf('a', undefined, list)).toContain('remove it from the list');
  expect(surpriseOf('a', 'INCONCLUSIVE', list)).toContain('fails in a new way');
});

test('a case that is not listed must pass', () => {
  expect(() => expectRightOrKnown('a', undefined)).not.toThrow();
  expect(() => expectRightOrKnown('a', 'FAIL')).toThrow('a fails: FAIL');
});
