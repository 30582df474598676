/** The interval of a share whose failures come in bursts. Its coverage is in `experiment/verdict/statistics/share-coverage.slow.test.ts`. */
import { expect, test } from 'vitest';
import { shareInterval, shareSample } from '../../src/analysis/stats/share-interval.js';

const intervalOf = (count: number) =>
  shareInterval(
    shareSample(Array.from({ length: 20 }, (_, i) => ({ part: i < 3 ? count : 0, count, windows: [] }))),
  );

test.each([1, 9, 1000])('runs of %i events that all fail or all succeed count as one event each', (count) => {
  // The Clopper-Pearson limits for 3 of 20.
  expect(intervalOf(count).low).toBeCloseTo(0.0321, 4);
  expect(intervalOf(count).high).toBeCloseTo(0.3789, 4);
});
