/**
 * Placement: balance, movement and lookups against their closed forms, and a monitor that can fail.
 *
 * Means over 20 runs with fixed seeds, at 4 standard errors of the mean over runs: below 1e-4 each.
 */
import { describe, expect, test } from 'vitest';
import { ALGORITHMS, layoutOf, member, probeCounter } from '../../../models/kit/partitioners/index.js';
import { CHANGES, measure, type PlacementMetrics } from '../../../models/partitioning/placement/measure.js';
import {
  movedExpected,
  probesExpected,
  standardErrorExpected,
} from '../../../models/partitioning/placement/theory.js';
import { placement } from '../../../models/partitioning/placement.js';
import { watched } from '../../support/watched.js';
import { randomKeys } from '../kit/partitioners/keys.js';

const RUNS = 20;
const KEYS = 4000;

const layout = (algorithm: string, members: number, run: number, points = 40) =>
  layoutOf(
    algorithm,
    Array.from({ length: members }, (_, i) => member(`run ${run} n${i}`)),
    { points },
  );

const runsOf = (algorithm: string, members: number, points?: number) =>
  Array.from({ length: RUNS }, (_, run) =>
    measure(
      layout(algorithm, members, run, points),
      randomKeys(KEYS, `placement ${run}`),
      run % members,
      'all',
    ),
  );

const squareOf = ({ balance }: PlacementMetrics): number => balance!.standardError * balance!.standardError;

function apart(values: readonly number[], expected: number): number {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  const variance =
    values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / (values.length - 1);
  return Math.abs(mean - expected) / Math.sqrt(variance / values.length + 1e-12);
}

describe('closed forms', () => {
  // The formula gives the mean square. Its root is slightly smaller on average.
  test.each(['ring', 'ketama', 'rendezvous', 'jump', 'modulo', 'anchor'])('balance of %s', (algorithm) => {
    const expected = standardErrorExpected(layout(algorithm, 10, 0), KEYS)!;
    const squares = runsOf(algorithm, 10).map(squareOf);
    expect(apart(squares, expected * expected)).toBeLessThan(4);
  });

  test('negative control: a ring with half as many points does not match', () => {
    const expected = standardErrorExpected(layout('ring', 10, 0), KEYS)!;
    const squares = runsOf('ring', 10, 10).map(squareOf);
    expect(apart(squares, expected * expected)).toBeGreaterThan(4);
  });

  const movers = ['ring', 'rendezvous', 'jump', 'anchor', 'modulo', 'multi-probe', 'cells', 'shuffle'];
  test.each(movers)('the fraction of keys that %s moves matches theory', (algorithm) => {
    const runs = runsOf(algorithm, 7);
    for (const kind of CHANGES) {
      const moved = runs.flatMap(({ moves }) => moves?.[kind]?.moved ?? []);
      const expected = movedExpected(layout(algorithm, 7, 0), kind);
      if (moved.length === 0) continue;
      expect(apart(moved, expected!.moved)).toBeLessThan(4);
      // Modulo moves far more than the minimum.
      if (algorithm === 'modulo') expect(apart(moved, expected!.least)).toBeGreaterThan(4);
    }
  });

  test('no algorithm moves less than the minimum, unless it accepts uneven shares as ranges do', () => {
    const over = (algorithm: string, kind: (typeof CHANGES)[number]) => {
      const all = runsOf(algorithm, 7).map(({ moves }) => moves![kind]!.moved / moves![kind]!.least);
      return all.reduce((sum, each) => sum + each, 0) / all.length;
    };
    expect(over('maglev', 'leave')).toBeGreaterThan(1.01);
    expect(over('directory', 'join')).toBeGreaterThan(0.97);
    expect(over('range', 'join')).toBeLessThan(0.7);
  });

  test('movement after a weight change is not measured for algorithms without weights', () => {
    const known = (algorithm: string) => runsOf(algorithm, 3)[0]!.moves!.double !== undefined;
    for (const algorithm of ['modulo', 'range', 'jump', 'anchor', 'multi-probe'])
      expect(known(algorithm)).toBe(false);
    for (const algorithm of ['ring', 'maglev', 'rendezvous', 'directory'])
      expect(known(algorithm)).toBe(true);
  });

  test.each([
    ['jump', 2],
    ['jump', 10],
    ['jump', 60],
    ['anchor', 2],
    ['anchor', 10],
    ['anchor', 60],
  ])('probes of %s with %i members', (algorithm, members) => {
    const probes = runsOf(algorithm, members).map((metrics) => metrics.probes!);
    const expected = probesExpected(layout(algorithm, members, 0))!;
    expect(apart(probes, expected)).toBeLessThan(4);
    expect(apart(probes, 1.1 * expected)).toBeGreaterThan(4);
  });
});

describe('a cache in front', () => {
  const busiest = (cached: number, keys: number) =>
    [1, 2, 3].map(
      (run) =>
        measure(layout('rendezvous', 100, run), randomKeys(keys, `cache ${run}`), 0, 'cache', cached)
          .busiest!,
    );
  test('a key that gets all requests loads one member, unless it is cached', () => {
    expect(busiest(0, 1)).toEqual([100, 100, 100]);
    expect(busiest(1, 1)).toEqual([0, 0, 0]);
  });
  // Fan et al. 2011: a cache of n log n entries suffices. The negative control has n / 5 entries.
  test('of n ln n entries keeps every member near an even share for any workload', () => {
    const worst = (cached: number) =>
      Math.max(...[21, 101, 461, 600, 1000, 2000, 5000].flatMap((keys) => busiest(cached, keys)));
    expect(worst(460)).toBeLessThan(1.6);
    expect(worst(20)).toBeGreaterThan(4);
  });
});

test('lookups have their stated cost', () => {
  const key = randomKeys(1, 'one').at(0);
  const probes = (algorithm: string) => probeCounter(layout(algorithm, 64, 0))?.(key);
  expect(probes('maglev')).toBe(1);
  expect(probes('modulo')).toBe(1);
  expect(probes('rendezvous')).toBe(64);
  expect(probes('range')).toBe(7);
  expect(probes('ring')).toBe(12); // 64 · 40 points lie between 2^11 and 2^12
  expect(probes('multi-probe')).toBe(21 * 7);
  expect(probes('anchor')).toBeGreaterThanOrEqual(1);
});

describe('the monitor', () => {
  const state = (algorithm: string, parts: Partial<PlacementMetrics> = {}) => {
    const own = layout(algorithm, 5, 0);
    return { layout: own, metrics: { ...measure(own, randomKeys(500, 'm'), 1, 'all'), ...parts } };
  };
  const evaluate = (algorithm: string, parts?: Partial<PlacementMetrics>) => {
    return placement.monitor!(watched(placement).group).after(0, state(algorithm, parts), 0)?.rule;
  };
  const strayed = { moves: { join: { moved: 0.2, strayed: 0.01, least: 0.2 } } };
  test('reports nothing for a correct placement', () => {
    for (const { name } of ALGORITHMS) expect([name, evaluate(name)]).toEqual([name, undefined]);
  });
  test('reports keys without an owner, and keys that moved needlessly', () => {
    expect(evaluate('ring', { lost: 1 })).toBe('owned');
    expect(evaluate('ring', strayed)).toBe('moves-least');
    expect(evaluate('modulo', strayed)).toBeUndefined();
  });
});

test('a quantity that is not specified is not measured', () => {
  const metrics = (measured: 'balance' | 'movement' | 'cost') =>
    Object.keys(measure(layout('ring', 5, 0), randomKeys(100, 'm'), 1, measured));
  expect(metrics('balance')).toEqual(['keys', 'lost', 'balance']);
  expect(metrics('movement')).toEqual(['keys', 'lost', 'moves']);
  expect(metrics('cost')).toEqual(['keys', 'lost', 'probes']);
});
