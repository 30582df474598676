/** The statistics of the worst window, on independent values whose true percentile is known. */

import { expect, test } from 'vitest';
import { Slices } from '../../../src/analysis/record/slices.js';
import { meanInterval } from '../../../src/analysis/stats/interval.js';
import { slidingWindows } from '../../../src/analysis/stats/sliding-windows.js';
import { createStreams } from '../../../src/kernel/random.js';

const PER_WINDOW = 100;
const LIMIT = {
  statistic: { kind: 'quantile', quantile: 0.9 },
  bound: 900,
  isUpper: true,
  failedMax: 0.01,
} as const;
const draw = createStreams('1').named('values');

const slicesOf = (to: number, window: number) =>
  new Slices({ from: 0, to, window, around: LIMIT.bound, isBeyond: (value) => value >= LIMIT.bound });

/** A run with one value per ns. The values are uniform up to `top`, so the true p90 is exactly the bound by default. */
function runOf(windows: number, top = (_at: number) => 1000) {
  const slices = slicesOf(windows * PER_WINDOW, PER_WINDOW);
  const values = Array.from({ length: windows * PER_WINDOW }, (_, at) => top(at) * draw());
  for (const [at, value] of values.entries()) slices.add(at, value);
  return { values, windows: slidingWindows(slices, LIMIT) };
}

test('the percentile of each window is within a bucket of the exact one, and on the same side of the bound', () => {
  const { values, windows } = runOf(20);
  expect(windows).toHaveLength(191);
  for (const { from, to, value, isViolated } of windows) {
    const exact = values.slice(from, to).sort((a, b) => a - b)[89]!;
    expect(Math.abs(value / exact - 1)).toBeLessThan(0.008);
    expect([isViolated, value >= 900]).toEqual([exact >= 900, exact >= 900]);
  }
});

test('noise violates a bound at the true percentile in nearly every run, but is significant in under 1 %', () => {
  const runs = Array.from({ length: 300 }, () => runOf(10).windows);
  expect(runs.filter((run) => run.some(({ isViolated }) => isViolated)).length).toBeGreaterThan(290);
  expect(runs.filter((run) => run.some(({ isSignificant }) => isSignificant)).length).toBeLessThan(3);
});

test('one window in which values are 50 % higher is significant', () => {
  const { windows } = runOf(10, (at) => (at >= 450 && at < 550 ? 1500 : 1000));
  expect(windows.some(({ isSignificant }) => isSignificant)).toBe(true);
});

test('the interval of five runs covers the mean worst window in about 95 % of experiments', () => {
  const worst = Array.from({ length: 1000 }, () => Math.max(...runOf(3).windows.map(({ value }) => value)));
  const truth = worst.reduce((sum, value) => sum + value) / worst.length;
  const intervals = Array.from({ length: 200 }, (_, i) => meanInterval(worst.slice(5 * i, 5 * i + 5))!);
  const coverage = (value: number) =>
    intervals.filter(({ low, high }) => low <= value && value <= high).length / 200;
  expect(coverage(truth)).toBeGreaterThan(0.9);
  // The worst window is no estimate of the percentile itself.
  expect(coverage(900)).toBeLessThan(0.6);
});

test('the slices of a week in windows of a minute take less than 70 MB', () => {
  const slices = slicesOf(7 * 86_400e9, 60e9);
  const bytes = Object.values(slices).reduce((sum, field) => sum + (field?.byteLength ?? 0), 0);
  expect([slices.perWindow, bytes > 1e6, bytes < 70e6]).toEqual([4, true, true]);
});
