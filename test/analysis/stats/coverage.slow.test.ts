/**
 * End-to-end coverage: in experiments with a known true value, 95 % intervals cover it 95 % of the time. Each test has
 * level 0.001 and fixed seeds. The tests of the individual modules check the coverage of their own intervals.
 */

import { describe, expect, test } from 'vitest';
import { mean, meanInterval } from '../../../src/analysis/stats/interval.js';
import { commonTruncation, mser } from '../../../src/analysis/stats/warm-up.js';
import {
  coverage,
  decide,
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
const RUNS = 10;

describe('the coverage of the interval from ten replications', () => {
  test('of normal values', () => {
    const next = stream('coverage/normal');
    const covered = coverage(5, EXPERIMENTS, () => meanInterval(times(RUNS, () => 5 + 2 * normal(next)))!);
    expect(Math.abs(covered - 0.95)).toBeLessThan(slack(EXPERIMENTS));
  });

  test('of means of exponential values', () => {
    const next = stream('coverage/exponential');
    const run = () => mean(times(50, () => exponential(next)));
    const covered = coverage(1, EXPERIMENTS, () => meanInterval(times(RUNS, run))!);
    expect(Math.abs(covered - 0.95)).toBeLessThan(slack(EXPERIMENTS));
  });

  test('of single exponential values, which are too skewed for t: about 90 %', () => {
    // Negative control: the t-interval tolerates skewness only in large samples, and ten runs are few.
    const next = stream('coverage/skewed');
    const covered = coverage(1, EXPERIMENTS, () => meanInterval(times(RUNS, () => exponential(next)))!);
    expect(covered).toBeLessThan(0.95 - slack(EXPERIMENTS));
  });

  // The runs start with an empty queue, and the mean wait of so few customers is skewed. Coverage is therefore below
  // 95 %: it is 94.7 % and 93.8 % even if the first tenth of each run is discarded. With the automatic truncation
  // below, it was measured on other seeds as 94.4 % (4,000 experiments) and 93.0 % (1,200). The test expects those
  // values, because a range around 95 % would hide the shortfall.
  test.each([
    [0.5, 2000, 300, 0.944],
    [0.8, 8000, 120, 0.93],
  ])(
    'of M/M/1 at load %d, %d customers each, with the warm-up found from their average',
    (load, customers, many, known) => {
      const next = stream(`coverage/queue/${load}`);
      const apart: boolean[] = [];
      const covered = coverage(meanWait(load), many, () => {
        const runs = times(RUNS, () => times(customers, lindley(next, load)));
        const kept = (cuts: readonly number[]) =>
          meanInterval(
            runs.map(
              (waits, run) =>
                waits.slice(cuts[run]!).reduce((sum, x) => sum + x, 0) / (customers - cuts[run]!),
            ),
          )!;
        const each = kept(
          runs.map((one) => 5 * mser(inWindows(one, 5).map(({ total }) => total))!.discarded),
        );
        apart.push(each.low <= meanWait(load) && meanWait(load) <= each.high);
        const cut = commonTruncation(runs.map((one) => inWindows(one)));
        if (typeof cut !== 'number') throw new Error(cut);
        return kept(times(RUNS, () => (cut * customers) / 400));
      });
      expect(Math.abs(covered - known)).toBeLessThan(slack(many, known));
      // Negative control: truncating each run separately mistakes busy periods for transients.
      expect(apart.filter((hit) => hit).length / many).toBeLessThan(known - slack(many, known));
    },
  );
});

describe('a bound on a pooled quantile', () => {
  test('that equals the true value passes, and fails, about 5 % of the time each', () => {
    // The bound is on the p90 of exponential latencies, in ten runs of 300. A sample quantile is slightly skewed, so
    // the two error rates differ a little, but both are consistent with 5 %.
    const next = stream('coverage/bound');
    const many = 500;
    const truth = -Math.log(0.1);
    const p90 = (values: readonly number[]) => {
      const sorted = Float64Array.from(values).sort();
      return sorted[Math.ceil(0.9 * sorted.length) - 1]!;
    };
    const verdicts = times(many, () => {
      const runs = times(RUNS, () => times(300, () => exponential(next)));
      return decide(runs.map(p90), '<', truth, p90(runs.flat()));
    });
    for (const wanted of ['pass', 'fail']) {
      const share = verdicts.filter((verdict) => verdict === wanted).length / many;
      expect(Math.abs(share - 0.05)).toBeLessThan(slack(many));
    }
  });

  test('of a queue, expressed as a share, seldom passes if it is narrowly missed', () => {
    // M/M/1 at load 0.8, 20 runs of 2,000 customers: 1 % wait longer than 21.9 service times, exactly.
    const next = stream('coverage/share');
    const many = 200;
    const truth = Math.log(0.8 / 0.01) / 0.2;
    const shares = times(many, () =>
      times(20, () => {
        const wait = lindley(next, 0.8, steadyWait(next, 0.8));
        let above = 0;
        for (let i = 0; i < 2000; i++) if (wait() > truth) above++;
        return above / 2000;
      }),
    );
    const met = (values: readonly number[]) => decide(values, '<', 0.01) === 'pass';
    const wrong = shares.filter(met).length / many;
    // Negative control: the plain one-sided t limit passes too often, because the shares are skewed.
    const plain = shares.filter((values) => meanInterval(values, 0.9)!.high < 0.01).length / many;
    expect(Math.abs(wrong - 0.05)).toBeLessThan(slack(many, 0.05));
    expect(plain).toBeGreaterThan(0.05 + slack(many, 0.05));
  });
});
