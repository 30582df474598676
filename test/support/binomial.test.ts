import { expect, test } from 'vitest';
import { betaCdf } from '../../src/analysis/stats/student.js';
import { countMaxOf, SIGNIFICANCE } from './binomial.mjs';

/** The probability of more than `count` events, by another method. */
const above = (count: number, trials: number, rate: number) => betaCdf(rate, count + 1, trials - count);

test.each([
  [10, 0.5, 1],
  [100, 0.05, 100],
  [1640, 0.005, 5],
  [1640, 0.05, 5],
])(
  '%i trials at a rate of %f with %i comparisons get the smallest limit that keeps the level',
  (trials, rate, comparisons) => {
    const most = countMaxOf(trials, rate, comparisons);
    expect(above(most, trials, rate)).toBeLessThanOrEqual(SIGNIFICANCE / comparisons);
    expect(above(most - 1, trials, rate)).toBeGreaterThan(SIGNIFICANCE / comparisons);
  },
);

test('negative control: a true rate of 8 % almost always fails a target of 5 %', () => {
  expect(above(countMaxOf(1640, 0.05, 5), 1640, 0.08)).toBeGreaterThan(0.97);
});

test('a measured 5.2 % is consistent with 5 % in a small sample, but not in a large one', () => {
  expect([1640, 164_000].map((trials) => 0.052 * trials <= countMaxOf(trials, 0.05, 5))).toEqual([
    true,
    false,
  ]);
});
