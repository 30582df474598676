/**
 * Each bug that is injected into a protocol is found by the expected checker.
 *
 * This file hunts one mutant of nearly every family. It runs zoo.mjs on the build, so build first (`npm test` does).
 * `npm run soak -- full` hunts all of them.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { runCase } from '../../src/experiment/hunt/case.js';
import { generateScenario } from '../../src/experiment/hunt/generate.js';
import { loadScenario } from '../../src/host/testing/load.js';
import { casesOf } from '../experiment/hunt/systems.js';
import { effort } from '../support/effort.js';
import { SHORT_LIVED } from '../support/foretell.js';
import { models as builtin } from '../support/small-scenario.js';
import { problemsOf, readCatalogue } from './catalogue.mjs';

const ROOT = new URL('../..', import.meta.url).pathname;
const ZOO = new URL('zoo.mjs', import.meta.url).pathname;
const DIR = mkdtempSync(join(tmpdir(), 'foretell-zoo-test-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));

type Mutant = Readonly<Record<string, unknown>>;

/** Writes a catalogue and returns its path. */
function catalogueOf(mutants: readonly Mutant[]): string {
  const path = join(DIR, 'some.yaml');
  writeFileSync(path, JSON.stringify({ about: 'Some mutants.', mutants }));
  return path;
}

/** Hunts these mutants once each. No test here examines the minimal cases, so the failures are not shrunk. */
function zoo(mutants: readonly Mutant[]) {
  const args = [
    SHORT_LIVED,
    ZOO,
    '--quick',
    '--tries',
    '0',
    '--jobs',
    '1',
    '--catalogue',
    catalogueOf(mutants),
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  return { status, out: stdout, err: stderr };
}

const HARMLESS = {
  name: 'a harmless refactoring',
  source: 'none',
  file: 'models/kit/raft/log.ts',
  find: 'const NOTHING: readonly Entry[] = objectList();',
  replace: 'const NOTHING: readonly Entry[] = new Array<Entry>();',
  foundBy: ['linearizable(app)'],
  seeds: 20,
};

const UNCHECKED = {
  ...HARMLESS,
  find: 'return candidateTerm > ownTerm || (candidateTerm === ownTerm && candidateIndex >= lastIndex(log));',
  replace: 'return candidateTerm >= 0 * ownTerm;',
  seeds: 100,
};

/** At least one mutant of each family. All of them are found within a few seeds. */
const SAMPLE = [
  'smooth round robin gives a tie to the last server',
  'a fill is accepted without its lease',
  'a half-open breaker admits every call',
  'the tail responds before the write is on its disk',
  'an operation gets the response of an earlier one in its session',
  'the vote is sent before it is on disk',
  'a split key returns to its owner without the contents of its parts',
  'a follower acknowledges entries that are not on its disk',
  'a write is acknowledged one replica too early, so that R + W = N',
  'members change without a joint configuration',
  'of two writes with the same timestamp, the last to arrive wins',
  'the inbox remembers only the last message',
  'a redelivery is not flagged',
  'GCRA charges refused requests',
  'jitter lengthens the time to live',
  'a proxy ignores the age that a response already has',
  'a replica confirms log entries before they are durable',
  'a restarted owner of a slot does not request a new view',
  'a deposed leader does not start its election timer',
  'any node serves reads',
  'a store checks fencing tokens only for reads',
  'a record is acknowledged before it is committed',
  'an abort does not fence the producer with a new epoch',
  'an entry of an earlier term is committed by counting its replicas',
  'a snapshot omits the client sessions',
  'a confirmed reservation still expires',
  'a participant votes before its prepare is synced',
  'a service reads a balance, and writes it back after an await',
  'PBFT uses quorums of 2f',
  "ZAB truncates a history only if it is longer than the leader's",
];
/** A test file detects each of these, in a test runner that must transform all sources. One such mutant is enough here. */
const ONLY_IN_CAMPAIGNS = effort(
  [
    'smooth round robin gives a tie to the last server',
    'a half-open breaker admits every call',
    'jitter lengthens the time to live',
  ],
  [],
);
const SEEDS = 20;
/** The number of seeds per hunt. Over all hunts, this detects a checker with one false positive in fifteen runs. */
const CLEAN_SEEDS = effort(3, 6);

const catalogue = readCatalogue();
const sample = catalogue.filter(({ name }) => SAMPLE.includes(name));

test('the catalogue matches the sources: each text to replace occurs exactly once', () => {
  expect(problemsOf(catalogue)).toEqual([]);
  expect(catalogue.length).toBeGreaterThanOrEqual(160);
});

test('each mutant of the sample is found by an expected checker within a few seeds', () => {
  const familiesOf = (mutants: typeof catalogue) => new Set(mutants.map(({ family }) => family));
  expect(familiesOf(sample)).toEqual(familiesOf(catalogue));
  const hunted = sample.filter(({ name }) => !ONLY_IN_CAMPAIGNS.includes(name));
  const { status, out } = zoo(
    hunted.map(({ family: _, about: __, ...mutant }) => ({ ...mutant, seeds: SEEDS })),
  );
  expect(out).not.toMatch(/MISSED|NOT EXPECTED/);
  const count = SAMPLE.length - ONLY_IN_CAMPAIGNS.length;
  expect(out).toContain(`${count} of ${count} mutants found as expected`);
  expect(status).toBe(0);
});

test.each([...new Set(catalogue.map(({ scenario }) => scenario))])(
  'control: %s finds nothing when nothing is broken',
  (scenario) => {
    const path = join(ROOT, scenario);
    const { cases, models } = scenario.includes('/programs/')
      ? loadScenario(path)
      : { cases: casesOf(readFileSync(path, 'utf8')), models: builtin };
    for (let seed = 1; seed <= CLEAN_SEEDS; seed++)
      expect(runCase(generateScenario(cases, models, String(seed)), models).failures, `seed ${seed}`).toEqual(
        [],
      );
  },
);

test('the zoo fails if a mutant is missed, or is found by an unexpected checker', () => {
  const { status, out } = zoo([
    HARMLESS,
    { ...UNCHECKED, name: 'expected', foundBy: ['votes-up-to-date'] },
    { ...UNCHECKED, name: 'not expected', foundBy: ['no-op-first'] },
  ]);
  expect(out).toContain('missed: a harmless refactoring, in 20 seeds');
  expect(out).toMatch(/not expected: not expected is found by invariant\(db\): votes-up-to-date/);
  expect(out).toContain('1 of 3 mutants found as expected');
  expect(status).toBe(1);
});

describe('the catalogue is rejected', () => {
  test.each([
    ['text that is not there', { find: 'no such text' }, 'its text occurs 0 times'],
    ['text that is there twice', { find: 'log.snapshotIndex' }, 'its text occurs'],
    ['a replacement that changes nothing', { replace: HARMLESS.find }, 'find and replace are identical'],
    ['a file that is not there', { file: 'models/none.ts' }, 'there is no models/none.ts'],
    ['a scenario that is not there', { scenario: 'scenarios/none.yaml' }, 'there is no scenarios/none.yaml'],
    ['no checker', { foundBy: [] }, 'foundBy is empty'],
    ['no source', { source: null }, 'lacks source'],
    ['an unknown key', { found: [] }, 'unknown key found'],
  ])('with %s', (_, change, problem) => {
    expect(problemsOf(readCatalogue(catalogueOf([{ ...HARMLESS, ...change }]))).join()).toContain(problem);
  });

  test('by zoo.mjs too', () => {
    const { status, err } = zoo([{ ...HARMLESS, find: 'no such text' }]);
    expect(err).toContain('its text occurs 0 times');
    expect(status).toBe(1);
  });
});
