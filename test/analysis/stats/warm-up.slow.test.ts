import { describe, expect, test } from 'vitest';
import { mean, meanInterval } from '../../../src/analysis/stats/interval.js';
import { commonTruncation, mser } from '../../../src/analysis/stats/warm-up.js';
import { exp } from '../../../src/kernel/math.js';
import type { Stream } from '../../../src/kernel/random.js';
import { autoregressive, inWindows, lindley, meanWait, normal, slack, stream, times } from './experiments.js';

/** The number of observations to discard, if the windows hold `size` each. */
function truncation(values: readonly number[], size = 1) {
  const windows = commonTruncation([inWindows(values, size)]);
  return typeof windows === 'number' ? windows * size : windows;
}

describe('MSER', () => {
  /** Computes MSER from its definition, with new sums for every truncation point. */
  function slowMser(values: readonly number[]) {
    const leftMin = Math.max(5, Math.ceil(0.1 * values.length));
    return times(values.length - leftMin + 1, (discarded) => {
      const left = values.slice(discarded);
      const squares = left.reduce((sum, x) => sum + (x - mean(left)) ** 2, 0);
      return { discarded, statistic: squares / left.length ** 2 };
    }).reduce((best, cut) => (cut.statistic < best.statistic ? cut : best));
  }

  test('finds the truncation point of its definition', () => {
    const next = stream('definition');
    for (const n of [10, 11, 37, 200]) {
      const values = times(n, (i) => normal(next) + (i < n / 5 ? 3 : 0));
      const found = mser(values)!;
      const wanted = slowMser(values);
      expect(found.discarded).toBe(wanted.discarded);
      expect(found.statistic).toBeCloseTo(wanted.statistic, 12);
    }
  });

  test('truncates a step exactly at its end, and does not truncate a constant series', () => {
    expect(mser(times(100, (i) => (i < 30 ? 7 : 1)))).toEqual({ discarded: 30, statistic: 0 });
    expect(mser(times(100, () => 0.1))).toEqual({ discarded: 0, statistic: 0 });
    expect(mser(times(9, () => 1))).toBeUndefined();
  });

  test('joins windows to batches of five observations, and gives the truncation point in windows', () => {
    expect(truncation(times(1003, (i) => (i < 198 ? 50 : i % 5)))).toBe(200);
    expect(truncation(times(500, (i) => i % 5))).toBe(0);
  });

  test('reports when a run is too short to decide', () => {
    expect(truncation(times(49, (i) => i))).toBe('too few');
    // The first series is still rising at its end. The second settles only after half of the run.
    expect(truncation(times(5000, (i) => i))).toBe('late');
    expect(truncation(times(1000, (i) => (i < 505 ? 9 : i % 5)))).toBe('late');
    // Negative control: a transient of slightly less than half the run is detected with confidence.
    expect(truncation(times(1000, (i) => (i < 495 ? 9 : i % 5)))).toBe(495);
  });

  test('does not take the noise of the fewest windows of a pilot run for a late transient', () => {
    const next = stream('windows');
    const cuts = times(2000, () => truncation(times(5 * 360, () => normal(next))));
    expect(cuts.filter((cut) => cut === 'late').length).toBeLessThan(20);
  });

  test('truncates very little where there is no transient', () => {
    // Discarding one more batch changes log(statistic) by (2 - z^2) / left, where z is standard normal. This random
    // walk drifts upwards and has its minimum after one or two steps, so only a few of the 1,000 batches are discarded.
    const next = stream('stationary');
    const shares = times(100, () => Number(truncation(times(5000, () => normal(next)))) / 5000);
    expect(mean(shares)).toBeLessThan(0.005);
    expect(Math.max(...shares)).toBeLessThan(0.05);
  });

  test('truncates a strong transient, and little more', () => {
    // The bias starts at 1,000 standard deviations and falls by a factor of e every 200 observations. It is 3 standard
    // deviations after 200 ln(1000 / 3) = 1,162 observations, and 0.1 after 200 ln(10,000) = 1,842.
    const next = stream('transient');
    const sd = 1 / Math.sqrt(1 - 0.9 * 0.9);
    for (let experiment = 0; experiment < 60; experiment++) {
      const steady = autoregressive(next, 0.9, 0);
      const discarded = truncation(times(20_000, (i) => steady() + 1000 * sd * exp(-i / 200)));
      expect(discarded).toBeGreaterThan(1162);
      expect(discarded).toBeLessThan(1842);
    }
  });

  /**
   * The means of ten runs of a queue: untruncated, truncated separately, and truncated at a point found from their
   * average.
   */
  function cutThreeWays(next: Stream, load: number, start: number, customers: number) {
    const runs = times(10, () => times(customers, lindley(next, load, start)));
    const kept = (discarded: number, run: number) => mean(runs[run]!.slice(discarded));
    const common = (Number(commonTruncation(runs.map((waits) => inWindows(waits)))) * customers) / 400;
    return {
      whole: runs.map(mean),
      each: runs.map((run, i) => kept(5 * mser(inWindows(run, 5).map(({ total }) => total))!.discarded, i)),
      common: runs.map((_, i) => kept(common, i)),
    };
  }
  const covers = (values: readonly number[], truth: number) => {
    const { low, high } = meanInterval(values)!;
    return low <= truth && truth <= high;
  };
  const share = (hits: readonly boolean[]) => hits.filter((hit) => hit).length / hits.length;

  test('takes the transient out of queues that start full: 95 % intervals cover 95 % (level 0.001)', () => {
    // A backlog of 100 service times drains at load 0.5 within about 100 customers, as 1/load - 1 = 1.
    const next = stream('backlog');
    const found = times(400, () => cutThreeWays(next, 0.5, 100, 2000));
    const covered = share(found.map(({ common }) => covers(common, meanWait(0.5))));
    expect(Math.abs(covered - 0.95)).toBeLessThan(slack(400));
    // Negative controls: without truncation no interval covers the mean, and with separate truncation far too few do.
    expect(share(found.map(({ whole }) => covers(whole, meanWait(0.5))))).toBe(0);
    expect(share(found.map(({ each }) => covers(each, meanWait(0.5))))).toBeLessThan(0.95 - 2 * slack(400));
  });
});
