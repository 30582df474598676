import { describe, expect, test } from 'vitest';
import { addLengths, emptySeries, fallsBehind, growthOf, rises } from '../../../src/analysis/stats/growth.js';
import type { Stream } from '../../../src/kernel/random.js';
import { exponential, stream, times } from './experiments.js';

/** Simulates an initially empty M/M/1 queue, and returns the mean number in the system in each of 40 windows. */
function levels(next: Stream, load: number, span: number): number[] {
  let present = 0;
  let at = 0;
  let event = 0;
  const step = (until: number) => {
    let area = 0;
    for (;;) {
      const end = Math.min(event, until);
      area += present * (end - at);
      at = end;
      if (event > until) return area / span;
      if (present === 0 || next() < load / (1 + load)) present++;
      else present--;
      event = at + exponential(next) / (present === 0 ? load : 1 + load);
    }
  };
  return times(40, (i) => step((i + 1) * span));
}

const late = (all: readonly number[]) => all.slice(Math.ceil(all.length / 3));

function pooled(next: Stream, load: number, span: number, runs: number) {
  const series = emptySeries();
  for (let run = 0; run < runs; run++) addLengths(series, late(levels(next, load, span)));
  return series;
}

describe('growth', () => {
  test.each([0.5, 0.8, 0.95])('is reported in fewer than 1 of 100 steady queues at load %d', (load) => {
    const next = stream(`steady/${load}`);
    const seen = times(300, (i) => growthOf(pooled(next, load, 100, i % 2 === 0 ? 1 : 5)) > 3).filter(
      (it) => it,
    );
    expect(seen.length).toBeLessThanOrEqual(2);
  });

  test.each([
    [1.5, 25, 1],
    [1.05, 300, 10],
  ])('is reported at load %d, with %d service times per window and %d runs', (load, span, runs) => {
    const next = stream(`growing/${load}`);
    const seen = times(20, () => rises(pooled(next, load, span, runs))).filter((it) => it);
    expect(seen.length).toBeGreaterThanOrEqual(19);
  });

  test.each([0.9, 0.95, 0.98])(
    'is not reported at any of 200 short runs of a filling queue at load %d',
    (load) => {
      const next = stream(`filling/${load}`);
      for (const span of [3, 10, 30]) {
        const series = emptySeries();
        for (let run = 0; run < 200; run++) {
          addLengths(series, late(levels(next, load, span)));
          expect(rises(series)).toBe(false);
        }
      }
    },
  );

  test('is not reported for a filling queue whose rise is significant, but is for an overload in equally short runs', () => {
    const [filling, overloaded] = [0.98, 1.1].map((load) => pooled(stream('short'), load, 10, 200));
    expect(growthOf(filling!)).toBeGreaterThan(4);
    expect([rises(filling!), rises(overloaded!)]).toEqual([false, true]);
  });

  test('of unfinished work is relative to the share that should be completed', () => {
    const windows = times(10, () => ({ offered: 100, completed: 50 }));
    expect([fallsBehind(windows), fallsBehind(windows, 0.5)]).toEqual([true, false]);
  });

  test('is not reported for too few observations, or for a shrinking queue', () => {
    const series = emptySeries();
    addLengths(series, [1, 2, 3]);
    expect(growthOf(series)).toBe(0);
    addLengths(series, [9, 7, 6, 4, 2, 1]);
    expect(growthOf(series)).toBeLessThan(0);
    addLengths(series, [0, 10, 20, 30, 40, 50]);
    addLengths(series, [0, 10, 20, 30, 40, 50]);
    expect(growthOf(series)).toBeGreaterThan(3);
  });
});
