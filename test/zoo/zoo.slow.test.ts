/**
 * Every rule of a protocol matters: without it, a hunt finds what breaks, by the checker that should.
 *
 * One mutant of each family is hunted here, by the zoo's own program on the build, so build first (`npm test` does).
 * `npm run campaigns` hunts all of them.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { runCase } from '../../src/experiment/hunt/case.js';
import { generateScenario } from '../../src/experiment/hunt/generate.js';
import { casesOf } from '../experiment/hunt/systems.js';
import { SHORT_LIVED } from '../support/foretell.js';
import { models } from '../support/small-scenario.js';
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

/** Hunts these mutants once each. */
function zoo(mutants: readonly Mutant[]) {
  const args = [SHORT_LIVED, ZOO, '--quick', '--jobs', '1', '--catalogue', catalogueOf(mutants)];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  return { status, out: stdout, err: stderr };
}

const HARMLESS = {
  name: 'another name for the same',
  source: 'nobody',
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

/** One of each family that few seeds find. */
const SAMPLE = [
  'smooth round robin gives a tie to the last server',
  'a fill is accepted without its lease',
  'a half-open circuit breaker admits all calls',
  'the tail acknowledges a write before it is on its disk',
  'an operation receives the stored response of an earlier operation in its session',
  'the vote is sent before it is on disk',
  'a split key is merged without the data in its parts',
  'a follower acknowledges a write that is not on its disk',
  'a write is acknowledged one replica too early, so that R + W = N',
  'members change without a joint configuration',
  'of two writes with the same timestamp, the last to arrive wins',
  'the inbox remembers only the last message',
  'a redelivery is not flagged',
  'GCRA charges refused requests',
  'jitter lengthens the time to live',
  'a proxy ignores the age that a response already has',
  'a replica confirms log entries before they are durable',
  'a restarted owner does not request a new view',
  'a deposed leader does not start its election timer',
  'any node serves reads',
  'an entry of an earlier term is committed by counting its replicas',
  'a snapshot omits the client sessions',
  'a confirmed reservation still expires',
  'a participant votes before its prepare is synced',
];
const SEEDS = 20;
/** Of each hunt. Over all hunts a checker is noticed that accuses one run in thirty for nothing. */
const CLEAN_SEEDS = 6;

const catalogue = readCatalogue();
const sample = catalogue.filter(({ name }) => SAMPLE.includes(name));

test('the catalogue fits the sources: each text to replace is there once', () => {
  expect(problemsOf(catalogue)).toEqual([]);
  expect(catalogue.length).toBeGreaterThanOrEqual(160);
});

test('one mutant of each family is found by a checker that should, within a few seeds', () => {
  const familiesOf = (mutants: typeof catalogue) => new Set(mutants.map(({ family }) => family));
  expect(familiesOf(sample)).toEqual(familiesOf(catalogue));
  const { status, out } = zoo(
    sample.map(({ family: _, about: __, ...mutant }) => ({ ...mutant, seeds: SEEDS })),
  );
  expect(out).not.toMatch(/MISSED|NOT EXPECTED/);
  expect(out).toContain(`${SAMPLE.length} of ${SAMPLE.length} mutants found as expected`);
  expect(status).toBe(0);
});

test.each([...new Set(catalogue.map(({ scenario }) => scenario))])(
  'control: %s finds nothing when nothing is broken',
  (scenario) => {
    const cases = casesOf(readFileSync(join(ROOT, scenario), 'utf8'));
    for (let seed = 1; seed <= CLEAN_SEEDS; seed++)
      expect(runCase(generateScenario(cases, models, String(seed)), models).failures, `seed ${seed}`).toEqual(
        [],
      );
  },
);

test('the zoo fails when a mutant is missed, and when somebody finds it who is not expected to', () => {
  const { status, out } = zoo([
    HARMLESS,
    { ...UNCHECKED, name: 'expected', foundBy: ['votes-up-to-date'] },
    { ...UNCHECKED, name: 'not expected', foundBy: ['no-op-first'] },
  ]);
  expect(out).toContain('missed: another name for the same, in 20 seeds');
  expect(out).toMatch(/not expected: not expected is found by invariant\(db\): votes-up-to-date/);
  expect(out).toContain('1 of 3 mutants found as expected');
  expect(status).toBe(1);
});

describe('the catalogue is refused', () => {
  test.each([
    ['text that is not there', { find: 'no such text' }, 'its text occurs 0 times'],
    ['text that is there twice', { find: 'log.snapshotIndex' }, 'its text occurs'],
    ['text that stays as it is', { replace: HARMLESS.find }, 'it changes nothing'],
    ['a file that is not there', { file: 'models/none.ts' }, 'there is no models/none.ts'],
    ['a scenario that is not there', { scenario: 'scenarios/none.yaml' }, 'there is no scenarios/none.yaml'],
    ['nobody to find it', { foundBy: [] }, 'nobody is to find it'],
    ['no source', { source: null }, 'lacks source'],
    ['a key that nobody reads', { found: [] }, 'nobody reads found'],
  ])('with %s', (_, change, problem) => {
    expect(problemsOf(readCatalogue(catalogueOf([{ ...HARMLESS, ...change }]))).join()).toContain(problem);
  });

  test('by the program too', () => {
    const { status, err } = zoo([{ ...HARMLESS, find: 'no such text' }]);
    expect(err).toContain('its text occurs 0 times');
    expect(status).toBe(1);
  });
});
