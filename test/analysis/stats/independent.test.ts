import { expect, test } from 'vitest';
import {
  independentMean,
  independentQuantile,
  roughRange,
  shareError,
} from '../../../src/analysis/stats/independent.js';
import { exponential, slack, stream, times } from './experiments.js';

const quantile = (values: Float64Array) => (q: number) =>
  values[Math.min(values.length, Math.ceil(q * values.length)) - 1];

test('intervals of 500 independent values cover the truth 95 % of the time, and those of duplicated values less often', () => {
  const next = stream('independent');
  const experiments = 600;
  const truth = -Math.log(0.1);
  const held = { mean: 0, p90: 0, copied: 0 };
  for (let i = 0; i < experiments; i++) {
    const values = Float64Array.from(times(500, () => exponential(next))).sort();
    const mean = values.reduce((sum, x) => sum + x, 0) / 500;
    const squares = values.reduce((sum, x) => sum + (x - mean) * (x - mean), 0) / 500;
    const holds = (found: { low: number; high: number } | undefined, value: number) =>
      Number(found !== undefined && found.low <= value && value <= found.high);
    held.mean += holds(independentMean(mean, squares, 500), 1);
    held.p90 += holds(independentQuantile(quantile(values), 0.9, 500), truth);
    // Negative control: counting each value ten times makes the interval too narrow.
    held.copied += holds(independentQuantile(quantile(values), 0.9, 5000), truth);
  }
  expect(Math.abs(held.mean / experiments - 0.95)).toBeLessThan(slack(experiments));
  expect(Math.abs(held.p90 / experiments - 0.95)).toBeLessThan(slack(experiments));
  expect(held.copied / experiments).toBeLessThan(0.6);
});

test('a quantile that may be beyond all values has no interval', () => {
  expect(independentQuantile(() => 1, 0.999, 500)).toBeUndefined();
  expect(shareError(0.5, 400)).toBeCloseTo(0.049, 3);
});

test('upper limits of mean and p99 from a few values are seldom exceeded, unlike those of the control', () => {
  const next = stream('few');
  const experiments = 2000;
  const count = 8;
  const truth = { mean: 1, p99: -Math.log(0.01) };
  const missed = { mean: 0, p99: 0, naive: 0 };
  for (let i = 0; i < experiments; i++) {
    const values = Float64Array.from(times(count, () => exponential(next))).sort();
    const mean = values.reduce((sum, x) => sum + x, 0) / count;
    const beyond = ({ low, high }: { low: number; high: number }, value: number) =>
      Number(value < low || value > high);
    missed.mean += beyond(roughRange(mean, count), truth.mean);
    missed.p99 += beyond(roughRange(values.at(-1)!, count, 0.99), truth.p99);
    missed.naive += beyond(roughRange(values.at(-1)!, count), truth.p99);
  }
  expect(Math.abs(missed.mean / experiments - 0.05)).toBeLessThan(slack(experiments));
  expect(missed.p99 / experiments).toBeLessThan(0.05 + slack(experiments));
  expect(missed.naive / experiments).toBeGreaterThan(0.1);
  expect(roughRange(1, 0)).toEqual({ low: 0, high: Infinity });
});
