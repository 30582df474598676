/**
 * The guarantees of a leaderless store depend on its settings. Each holds over generated cases, and each setting
 * that breaks it is detected by the corresponding checker.
 */

import { describe, expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { createCases, generateScenario } from '../../../src/experiment/hunt/generate.js';
import { assertHolds, loadScenario } from '../../../src/host/testing/index.js';
import { effort } from '../../support/effort.js';
import { load, models } from '../../support/small-scenario.js';

const FILE = 'test/scenarios/replication/leaderless-hunt.yaml';
const DELETES = 'test/scenarios/replication/leaderless-deletes.yaml';
const RUNS = 200;
/** The number of cases for a guarantee that holds, and of operations that they must check. */
const CLEAN_RUNS = effort(25, RUNS);
const OPERATIONS_MIN = 50 * CLEAN_RUNS;
const SESSIONS = [
  'read-your-writes(app)',
  'monotonic-reads(app)',
  'monotonic-writes(app)',
  'writes-follow-reads(app)',
];
const ALWAYS = ['invariant(db)', 'converges(db) within 2.5s'];
const param = (name: string) => `nodes.db.params.${name}`;

type Settings = Readonly<Record<string, string>>;
const holds = (file: string, set: Settings, expectations: readonly string[]) =>
  assertHolds(loadScenario(file, { set }), { expectations, runs: CLEAN_RUNS }).operations;
const fails = (file: string, set: Settings, expectations: readonly string[]) =>
  expect(() => assertHolds(loadScenario(file, { set }), { expectations, shrinkTries: 0, out: 'out/tests' }));

describe('guarantees that hold under any faults', () => {
  // Attiya, Bar-Noy and Dolev 1995.
  test('r + w > N with blocking repair gives atomic registers and all session guarantees', {
    timeout: 60_000,
  }, () => {
    const settings = { [param('readRepair')]: 'blocking' };
    expect(holds(FILE, settings, ['linearizable(app)', ...SESSIONS, ...ALWAYS])).toBeGreaterThan(
      OPERATIONS_MIN,
    );
  });

  test('contacting only a quorum gives the same guarantees', { timeout: 60_000 }, () => {
    const settings = { [param('sendTo')]: 'quorum' };
    expect(holds(FILE, settings, ['linearizable(app)', 'invariant(db)'])).toBeGreaterThan(OPERATIONS_MIN);
  });

  test('r + w <= N guarantees only convergence', { timeout: 60_000 }, () => {
    const settings = { [param('r')]: '1', [param('w')]: '1', [param('context')]: 'coordinator' };
    expect(holds(FILE, settings, ALWAYS)).toBeGreaterThan(OPERATIONS_MIN);
  });

  test('last-write-wins by clock guarantees only convergence', { timeout: 60_000 }, () => {
    expect(holds(FILE, { [param('conflicts')]: 'lww' }, ALWAYS)).toBeGreaterThan(OPERATIONS_MIN);
  });

  test('deleted keys stay deleted while tombstones are kept', { timeout: 60_000 }, () => {
    expect(holds(DELETES, {}, ALWAYS)).toBeGreaterThan(OPERATIONS_MIN);
  });
});

describe('a violation is detected for', () => {
  test.each([
    ['R + W = N', { [param('r')]: '1', [param('readRepair')]: 'none' }, 'linearizable(app)'],
    ['R + W = N in a session', { [param('r')]: '1', [param('readRepair')]: 'none' }, 'read-your-writes(app)'],
    ['reads that do not write back', { [param('readRepair')]: 'background' }, 'linearizable(app)'],
    [
      'reads without read repair, which are not monotonic',
      { [param('readRepair')]: 'none', [param('w')]: '3' },
      'monotonic-reads(app)',
    ],
    [
      'writes that do not read the version context first',
      { [param('context')]: 'coordinator' },
      'linearizable(app)',
    ],
    [
      'LWW under skew',
      { [param('conflicts')]: 'lww', 'nodes.db.clock': '{ offset: "uniform(0ms, 100ms)" }' },
      'read-your-writes(app)',
    ],
  ] as const)('%s', { timeout: 60_000 }, (_name, settings, expectation) => {
    fails(FILE, settings, [expectation]).toThrow(`${expectation} fails in`);
  });

  // A client reads a write that is still in flight and then overwrites it. Without blocking read repair, reads are
  // regular but not atomic (Lamport 1986), so the session can read the overwritten value again. This happens in about
  // one case in a thousand, so the test uses a fixed seed.
  test('a write that was read while it was in flight', () => {
    const failures = (readRepair: string) => {
      const parsed = load('replication/leaderless-hunt.yaml', {
        [param('readRepair')]: readRepair,
        expect: '[read-your-writes(app)]',
      });
      if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
      const scenario = generateScenario(createCases([parsed.scenario], parsed.hunt, models), models, '2149');
      return runCase(scenario, models).failures.map(({ signature }) => signature);
    };
    expect(failures('none')).toEqual(['read-your-writes(app)']);
    expect(failures('blocking')).toEqual([]);
  });

  test('sloppy quorums', { timeout: 60_000 }, () => {
    const settings = { 'nodes.db.count': '5', [param('sloppy')]: 'true' };
    fails(FILE, settings, ['read-your-writes(app)']).toThrow('read-your-writes(app) fails in');
  });

  test('read repair that resurrects deletes', { timeout: 60_000 }, () => {
    fails(DELETES, { [param('tombstoneTtl')]: 'none' }, ['invariant(db)']).toThrow('deleted-stays-deleted');
  });

  test('replicas that are never repaired', { timeout: 60_000 }, () => {
    const settings = { [param('antiEntropy')]: 'none', [param('hintedHandoff')]: 'false' };
    fails(FILE, settings, ['converges(db) within 2.5s']).toThrow('converges(db) within 2.5s fails in');
  });
});
