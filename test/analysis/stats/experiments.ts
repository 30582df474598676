/** Helpers for the statistics tests: seeded variates, queues with known results, and coverage rates. */

import type { Comparison } from '../../../src/analysis/stats/bound.js';
import type { Interval } from '../../../src/analysis/stats/interval.js';
import { mean } from '../../../src/analysis/stats/interval.js';
import { intervalAround } from '../../../src/analysis/stats/skewness.js';
import { intervalTest } from '../../../src/experiment/verdict/bounds/finding.js';
import { standardOf } from '../../../src/experiment/verdict/stopping.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { log, normalQuantile } from '../../../src/kernel/math.js';
import { createStreams, type Stream } from '../../../src/kernel/random.js';

export const stream = (name: string): Stream => createStreams('statistics').named(name);
export const times = <T>(n: number, make: (i: number) => T): T[] =>
  Array.from({ length: n }, (_, i) => make(i));

/** Draws a standard normal by inversion. Adding 2^-54 avoids a uniform of 0, whose quantile is infinite. */
export const normal = (next: Stream): number => normalQuantile(next() + 2 ** -54);
export const exponential = (next: Stream): number => -log(1 - next());

/**
 * Generates the waits in a FIFO M/M/1 queue with service rate 1, by Lindley's recursion W' = max(0, W + S - A).
 *
 * S - A is drawn from one uniform, with P(S - A > x) = load/(1+load) e^-x and P(S - A < -x) = 1/(1+load) e^-(load x).
 * It decreases in the uniform at every load, so queues on the same stream have common random numbers.
 */
export function lindley(next: Stream, load: number, start = 0): () => number {
  let wait = start;
  const up = load / (1 + load);
  return () => {
    const now = wait;
    const u = next() + 2 ** -54;
    wait = Math.max(0, wait + (u < up ? -log(u / up) : log((1 - u) / (1 - up)) / load));
    return now;
  };
}

/** The mean wait of M/M/1 with service rate 1. */
export const meanWait = (load: number): number => load / (1 - load);

/** Draws a steady-state wait of M/M/1, which is 0 with probability 1 - load and exponential otherwise. */
export const steadyWait = (next: Stream, load: number): number =>
  next() < 1 - load ? 0 : exponential(next) / (1 - load);

/** An AR(1) process, x' = carry x + noise. Its stationary standard deviation is 1 / sqrt(1 - carry^2). */
export function autoregressive(next: Stream, carry: number, start: number): () => number {
  let x = start;
  return () => {
    const now = x;
    x = carry * x + normal(next);
    return now;
  };
}

/** The share of experiments whose interval covers the true value. Throws if an experiment has no interval. */
export function coverage(truth: number, experiments: number, experiment: () => Interval): number {
  return (
    times(experiments, experiment).filter(({ low, high }) => low <= truth && truth <= high).length /
    experiments
  );
}

/**
 * The tolerance for a share that is observed in `experiments` trials with true probability `p`. It is 3.29 binomial
 * standard deviations, which are exceeded with probability 0.001. For p = 0.95 and 1,000 trials it is 0.0227.
 */
export const slack = (experiments: number, p = 0.95): number => 3.29 * Math.sqrt((p * (1 - p)) / experiments);

/** Decides a bound by the 90 % interval of the runs' values, so that each wrong verdict has a probability of 5 %. */
export const decide = (
  values: readonly number[],
  comparison: Comparison,
  bound: number,
  estimate = mean(values),
) =>
  intervalTest({ comparison, bound, unit: 'duration' }, estimate, (confidence) =>
    intervalAround(estimate, values, confidence),
  )(standardOf(0.9));

/** The totals of equal parts of a run, as the windows of a pilot run have them. */
export const inWindows = (values: readonly number[], size = values.length / 400) =>
  times(Math.floor(values.length / size), (i) => ({
    total: sumOf(values.slice(i * size, (i + 1) * size)),
    weight: size,
  }));
