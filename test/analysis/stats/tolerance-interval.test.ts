/** The limits of the value that nine runs of ten meet. */
import { expect, test } from 'vitest';
import { quantileLimits } from '../../../src/analysis/stats/tolerance-interval.js';
import { normal, slack, stream, times } from './experiments.js';

const EXPERIMENTS = 500;
/** The 90th percentile of the standard normal distribution. */
const P90 = 1.2816;

function coverage(n: number, confidence: number, shape = (value: number) => value): number {
  const next = stream(`tolerance ${n}`);
  const limits = times(EXPERIMENTS, () =>
    quantileLimits(
      times(n, () => shape(normal(next))),
      0.9,
      confidence,
    ),
  );
  return limits.filter(({ low, high }) => low < shape(P90) && shape(P90) < high).length / EXPERIMENTS;
}

test.each([2, 3, 10, 40])('the limits of %d normal values contain the quantile', (n) => {
  expect(coverage(n, 0.95)).toBeGreaterThan(0.95 - slack(EXPERIMENTS));
});

test('the limits of many values hold for a skewed distribution too', () => {
  expect(coverage(40, 0.95, (value) => Math.exp(3 * value))).toBeGreaterThan(0.95 - slack(EXPERIMENTS));
});

test('negative control: a lower confidence covers it less often', () => {
  expect(coverage(40, 0.3)).toBeLessThan(0.7);
});

// NBS Handbook 91, table A-7: 6.158 for three values and 2.355 for ten, at a one-sided confidence of 95 %.
test.each([
  [[-1, 0, 1], 6.158],
  [times(10, (i) => (i % 2 ? 1 : -1) * Math.sqrt(0.9)), 2.355],
])('the upper limit is close to the published tolerance factor', (values, factor) => {
  expect(quantileLimits(values, 0.9, 0.9).high / factor).toBeCloseTo(1, 1);
});

test('one infinite value leaves the upper limit open among ten, but not among a hundred', () => {
  const highOf = (n: number) => quantileLimits([Infinity, ...times(n - 1, () => 5)], 0.9, 0.95).high;
  expect([highOf(10), highOf(100)]).toEqual([Infinity, 5]);
});
