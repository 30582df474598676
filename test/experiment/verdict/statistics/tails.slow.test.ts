/** Intervals of quantiles are computed from the tails of all runs, and barely change when runs are merged. */
import { describe, expect, test } from 'vitest';
import type { MetricSubject } from '../../../../src/analysis/metrics/measure.js';
import { measure } from '../../../../src/analysis/metrics/measure.js';
import { emptyMetrics, mergeMetrics } from '../../../../src/analysis/metrics/metrics.js';
import { createTails } from '../../../../src/experiment/verdict/statistics/tails.js';
import { exponential, stream, times } from '../../../analysis/stats/experiments.js';
import { once } from '../../../support/once.js';
import { metricsOfOperations, type Timed } from '../../../support/record.js';

const MS = 1e6;
const p = (quantile: number): MetricSubject => ({
  metric: { kind: 'quantile', quantile },
  of: 'app',
  operation: undefined,
  during: 'always',
  station: undefined,
});

/** One run with the given number of exponential latencies, in ms. */
function run(draw: () => number, count: number) {
  const operations = times(count, (): Timed => {
    const completedAt = Math.round(1 + 100 * MS * exponential(draw));
    return { f: 'read', outcome: 'ok', invokedAt: 0, completedAt };
  });
  return metricsOfOperations(operations, { duration: 1000 * MS, warmUp: 0, faults: [] });
}

describe('with independent samples', () => {
  const QUANTILES = [0.5, 0.9, 0.99];
  /** For each experiment, the interval of each quantile. */
  const experiments = once(() => {
    const draw = stream('tails');
    return times(300, () => {
      const tails = createTails(QUANTILES.map(p));
      for (let i = 0; i < 10; i++) tails.add(run(draw, 1000));
      return new Map(QUANTILES.map((q) => [q, tails.interval(p(q), q)!]));
    });
  });

  test.each(QUANTILES)(
    'the interval of quantile %d contains the true value in about 95 of 100 experiments',
    (q) => {
      const truth = -100 * MS * Math.log(1 - q);
      const covered = experiments().filter((intervals) => {
        const { low, high } = intervals.get(q)!;
        return low <= truth && truth <= high;
      }).length;
      // The tolerance is 3.29 standard deviations (99.9 %) of a binomial distribution with n = 300 and p = 0.95.
      expect(Math.abs(covered - 285)).toBeLessThan(3.29 * Math.sqrt(300 * 0.95 * 0.05));
    },
  );

  test('control: the interval excludes the quantile of another distribution', () => {
    const draw = stream('tails/control');
    const tails = createTails([p(0.9)]);
    for (let i = 0; i < 10; i++) tails.add(run(draw, 1000));
    const { low, high } = tails.interval(p(0.9), 0.9)!;
    const wrong = -120 * MS * Math.log(0.1);
    expect(low <= wrong && wrong <= high).toBe(false);
  });
});

test('beyond a thousand runs, adjacent runs are merged and the interval barely changes', () => {
  const draw = stream('tails/many');
  const tails = createTails([p(0.9)]);
  const merged = emptyMetrics({ duration: 1000 * MS, warmUp: 0 });
  const widths: number[] = [];
  for (let i = 1; i <= 1100; i++) {
    const metrics = run(draw, 40);
    tails.add(metrics);
    mergeMetrics(merged, metrics);
    if (i === 1020 || i === 1100) {
      const { low, high } = tails.interval(p(0.9), 0.9)!;
      const measured = measure(merged, p(0.9));
      if (measured.kind !== 'measured') throw new Error('too few samples for the quantile');
      expect(low).toBeLessThanOrEqual(measured.bucket.high);
      expect(high).toBeGreaterThanOrEqual(measured.bucket.low);
      widths.push(high - low);
    }
  }
  expect(widths[1]! / widths[0]!).toBeGreaterThan(0.7);
  expect(widths[1]! / widths[0]!).toBeLessThan(1.4);
});

test('a single run has no interval', () => {
  const tails = createTails([p(0.9)]);
  tails.add(run(stream('tails/one'), 1000));
  expect(tails.interval(p(0.9), 0.9)).toBeUndefined();
});
