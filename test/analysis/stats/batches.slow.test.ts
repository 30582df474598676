import { describe, expect, test } from 'vitest';
import {
  type Batch,
  type BatchedInterval,
  batchMeanInterval,
  neighbourCorrelation,
} from '../../../src/analysis/stats/batches.js';
import { mean, meanInterval } from '../../../src/analysis/stats/interval.js';
import { commonTruncation } from '../../../src/analysis/stats/warm-up.js';
import type { Stream } from '../../../src/kernel/random.js';
import {
  autoregressive,
  exponential,
  inWindows,
  lindley,
  meanWait,
  normal,
  slack,
  steadyWait,
  stream,
  times,
} from './experiments.js';

const EXPERIMENTS = 1000;
/** The number of experiments for tests that simulate 20,000 customers in each. */
const RUNS = 400;

function independent(found: BatchedInterval) {
  if (found.kind !== 'independent') throw new Error(found.kind);
  return found;
}

/** Draws `batches` batches of `size` values each from `source`. */
function run(source: () => number, batches: number, size: number): Batch[] {
  return times(batches, () => {
    let total = 0;
    for (let i = 0; i < size; i++) total += source();
    return { total, weight: size };
  });
}

/** Returns the share of intervals that cover the true value, and the share of experiments that gave an interval. */
function outcome(truth: number, experiments: number, experiment: () => BatchedInterval) {
  const found = times(experiments, experiment).flatMap((one) =>
    one.kind === 'independent' ? [one.interval] : [],
  );
  const hits = found.filter(({ low, high }) => low <= truth && truth <= high).length;
  return { covered: hits / found.length, withInterval: found.length / experiments };
}

const steadyQueue = (next: Stream, load: number) => lindley(next, load, steadyWait(next, load));

describe('batch means', () => {
  test('of independent values is the t-interval of the 20 groups, with a small correction for skewness', () => {
    const next = stream('plain');
    const values = times(20, () => normal(next));
    const { estimate, interval, batches } = independent(
      batchMeanInterval(values.map((total) => ({ total, weight: 1 }))),
    );
    const plain = meanInterval(values)!;
    expect(batches).toBe(20);
    expect(estimate).toBeCloseTo(mean(values), 12);
    expect(Math.abs(interval.low - plain.low)).toBeLessThan(0.25 * (plain.high - plain.low));
    expect(Math.abs(interval.high - plain.high)).toBeLessThan(0.25 * (plain.high - plain.low));
    // Symmetric, uncorrelated values need no correction, so the result is exactly the t-interval.
    const mirrored = times(20, (i) => (i % 2 === 0 ? 1 : -1) * (1 + (i >> 1)));
    const exact = independent(batchMeanInterval(mirrored.map((total) => ({ total, weight: 1 }))));
    expect(exact.interval.low).toBeCloseTo(meanInterval(mirrored)!.low, 12);
    expect(exact.interval.high).toBeCloseTo(meanInterval(mirrored)!.high, 12);
  });

  test('of skewed values reaches further to the side of the long tail', () => {
    const values = times(20, (i) => (i === 7 ? 30 : i % 3));
    const { estimate, interval } = independent(
      batchMeanInterval(values.map((total) => ({ total, weight: 1 }))),
    );
    expect(interval.high - estimate).toBeGreaterThan(1.2 * (estimate - interval.low));
  });

  test('covers the mean of exponential values 95 % of the time (level 0.001)', () => {
    const next = stream('exponential');
    const { covered, withInterval } = outcome(1, EXPERIMENTS, () =>
      batchMeanInterval(run(() => exponential(next), 100, 10)),
    );
    expect(withInterval).toBeGreaterThan(0.99);
    expect(Math.abs(covered - 0.95)).toBeLessThan(slack(EXPERIMENTS));
  });

  test.each([0.5, 0.8])('covers the mean wait in one long run of M/M/1 at load %d (level 0.001)', (load) => {
    const next = stream(`queue/${load}`);
    const naive: Batch[][] = [];
    const { covered, withInterval } = outcome(meanWait(load), RUNS, () => {
      const batches = run(steadyQueue(next, load), 2000, 10);
      naive.push(batches);
      return batchMeanInterval(batches);
    });
    expect(withInterval).toBeGreaterThan(0.95);
    expect(Math.abs(covered - 0.95)).toBeLessThan(slack(RUNS));
    // Negative control: the t-interval of the same 2,000 means, as if they were independent.
    const hits = naive.filter((batches) => {
      const { low, high } = meanInterval(batches.map(({ total, weight }) => total / weight))!;
      return low <= meanWait(load) && meanWait(load) <= high;
    });
    expect(hits.length / RUNS).toBeLessThan(0.95 - 2 * slack(RUNS));
  });

  test('covers the mean wait of an initially empty queue after warm-up truncation (level 0.001)', () => {
    const next = stream('recorder');
    const many = 300;
    const { covered, withInterval } = outcome(meanWait(0.5), many, () => {
      const windows = inWindows(times(20_000, lindley(next, 0.5)), 20);
      const cut = commonTruncation([windows]);
      return typeof cut === 'number' ? batchMeanInterval(windows.slice(cut)) : { kind: 'too few' };
    });
    expect(withInterval).toBeGreaterThan(0.95);
    expect(Math.abs(covered - 0.95)).toBeLessThan(slack(many));
  });

  test('covers a ratio whose weights vary with its totals (level 0.001)', () => {
    // Each piece of a run has a random number of customers, and each contributes 1. The true ratio is 1 / 10.
    const next = stream('ratio');
    const { covered } = outcome(0.1, EXPERIMENTS, () =>
      batchMeanInterval(
        times(50, () => {
          const weight = 10 * exponential(next);
          return { total: 0.1 * weight + 0.3 * normal(next), weight };
        }),
      ),
    );
    expect(Math.abs(covered - 0.95)).toBeLessThan(slack(EXPERIMENTS));
  });

  test('gives no interval if even ten batches are correlated, or if there are fewer than ten', () => {
    const next = stream('slow');
    // The correlation time is ten thousand observations, as long as the run itself.
    const slow = autoregressive(next, 0.9999, 0);
    expect(batchMeanInterval(run(slow, 1000, 10)).kind).toBe('dependent');
    expect(batchMeanInterval(run(() => exponential(next), 9, 10))).toEqual({ kind: 'too few' });
    expect(batchMeanInterval(times(20, () => ({ total: 0, weight: 0 })))).toEqual({ kind: 'too few' });
  });

  test('of equal values is a point', () => {
    const found = independent(batchMeanInterval(times(40, () => ({ total: 6, weight: 2 }))));
    expect(found.interval).toEqual({ low: 3, high: 3 });
  });
});

describe('lag-1 autocorrelation', () => {
  test('is that of the process (4 standard errors)', () => {
    const next = stream('correlation');
    for (const carry of [-0.5, 0, 0.7]) {
      const found = neighbourCorrelation(times(20_000, autoregressive(next, carry, 0)));
      expect(Math.abs(found - carry)).toBeLessThan(4 / Math.sqrt(20_000));
    }
    expect(neighbourCorrelation([2, 2, 2])).toBe(0);
  });
});
