import { describe, expect, test } from 'vitest';
import { fallsBehind, isOverload } from '../../../src/analysis/stats/drift.js';
import { mean } from '../../../src/analysis/stats/interval.js';
import { FLOOR } from '../../../src/experiment/verdict/constants.js';
import type { Stream } from '../../../src/kernel/random.js';
import { stream, times } from './experiments.js';
import { late, levels } from './queue-levels.js';

const runsOf = (next: Stream, load: number, span: number, runs: number) =>
  times(runs, () => late(levels(next, load, span)));
const meanOf = (runs: readonly number[][]) => runs[0]!.map((_, i) => mean(runs.map((run) => run[i]!)));
const grows = (runs: readonly number[][]) =>
  isOverload(meanOf(runs), runs.length, 1, runs.slice(0, FLOOR.seeds));

describe('growth', () => {
  test.each([0.5, 0.8, 0.95])('is reported in fewer than 1 of 100 steady queues at load %d', (load) => {
    const next = stream(`steady/${load}`);
    const seen = times(300, (i) => grows(runsOf(next, load, 100, i % 2 === 0 ? 1 : 5))).filter((it) => it);
    expect(seen.length).toBeLessThanOrEqual(2);
  });

  test.each([
    [1.5, 25, 1],
    [1.05, 300, 10],
  ])('is reported at load %d, with %d service times per window and %d runs', (load, span, runs) => {
    const next = stream(`growing/${load}`);
    const seen = times(20, () => grows(runsOf(next, load, span, runs))).filter((it) => it);
    expect(seen.length).toBeGreaterThanOrEqual(19);
  });

  test.each([0.9, 0.95, 0.98])(
    'is not reported at any of 200 short runs of a filling queue at load %d',
    (load) => {
      const next = stream(`filling/${load}`);
      for (const span of [3, 10, 30]) {
        const runs = runsOf(next, load, span, 200);
        expect(runs.findIndex((_, i) => grows(runs.slice(0, i + 1)))).toBe(-1);
      }
    },
  );

  test('is not reported for a filling queue whose rise is significant, but is for an overload in equally short runs', () => {
    const [filling, overloaded] = [0.98, 1.1].map((load) => runsOf(stream('short'), load, 10, 200));
    expect(isOverload(meanOf(filling!))).toBe(true);
    expect([grows(filling!), grows(overloaded!)]).toEqual([false, true]);
  });

  test('of unfinished work is relative to the share that should be completed', () => {
    const windows = times(10, () => ({ offered: 100, completed: 50 }));
    expect([fallsBehind(windows), fallsBehind(windows, 0.5)]).toEqual([true, false]);
  });

  test('is not reported for too few observations, or for a shrinking queue', () => {
    expect(isOverload([10, 20, 30])).toBe(false);
    expect(isOverload([9, 7, 6, 4, 2, 1])).toBe(false);
    expect(isOverload([0, 10, 20, 30, 40, 50])).toBe(true);
  });
});
