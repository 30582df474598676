import { describe, expect, test } from 'vitest';
import { addLevels, growthOf, noChanges } from '../../../src/analysis/stats/growth.js';
import type { Stream } from '../../../src/kernel/random.js';
import { exponential, stream, times } from './experiments.js';

/** Simulates an initially empty M/M/1 queue, and returns the mean number in the system in each of 40 windows. */
function levels(next: Stream, load: number, span: number): number[] {
  let [present, at, event] = [0, 0, 0];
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

function growth(next: Stream, load: number, span: number, runs: number): number {
  const changes = noChanges();
  for (let run = 0; run < runs; run++) addLevels(changes, late(levels(next, load, span)));
  return growthOf(changes);
}

describe('growth', () => {
  test.each([0.5, 0.8, 0.95])('is reported in fewer than 1 of 100 steady queues at load %d', (load) => {
    const next = stream(`steady/${load}`);
    const seen = times(300, (i) => growth(next, load, 100, i % 2 === 0 ? 1 : 5) > 3).filter((it) => it);
    expect(seen.length).toBeLessThanOrEqual(2);
  });

  test.each([
    [1.5, 25, 1],
    [1.05, 300, 10],
  ])('is reported at load %d, with %d service times per window and %d runs', (load, span, runs) => {
    const next = stream(`growing/${load}`);
    const seen = times(20, () => growth(next, load, span, runs) > 3).filter((it) => it);
    expect(seen.length).toBeGreaterThanOrEqual(19);
  });

  test('is not reported for too few observations, or for a shrinking queue', () => {
    const changes = noChanges();
    addLevels(changes, [1, 2, 3]);
    expect(growthOf(changes)).toBe(0);
    addLevels(changes, [9, 7, 6, 4, 2, 1]);
    expect(growthOf(changes)).toBe(0);
    addLevels(changes, [0, 10, 20, 30, 40, 50]);
    addLevels(changes, [0, 10, 20, 30, 40, 50]);
    expect(growthOf(changes)).toBeGreaterThan(3);
  });
});
