/**
 * Confidence intervals from independent runs.
 *
 * Runs with different seeds are independent, so standard statistics apply to them, but not to the operations within a
 * run. Values are in seed order, which also determines the order of summation.
 */
import { sumOf } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import { studentQuantile } from './student.js';

export interface Interval {
  readonly low: number;
  readonly high: number;
}

export const CONFIDENCE = 0.95;

/**
 * The t-interval of a mean: mean ± t(n - 1) * s / sqrt(n). Accurate if the values are nearly normal, as means of many
 * operations are. `undefined` with fewer than two values. Source: Law, Simulation Modeling and Analysis, 5th ed., §4.5
 * (replications).
 */
export function meanInterval(
  values: readonly number[],
  confidence: number = CONFIDENCE,
): Interval | undefined {
  return sectionedInterval(mean(values), values, confidence);
}

/**
 * The confidence interval, by the sectioning method, of a statistic that was estimated from all runs together, such as
 * a quantile of the merged histogram. It is estimate ± t(n - 1) * S / sqrt(n), where S^2 is the mean squared difference
 * between the per-run values and the estimate. Centring on the pooled estimate avoids the larger bias of per-run values.
 *
 * Returns `undefined` with fewer than two values. The interval is too narrow for a quantile whose tail values come in
 * bursts, such as the p99 of waiting times. Use `pooled-quantile.ts` for those.
 * Source: Asmussen & Glynn, Stochastic Simulation (2007), §III.5; Nakayama, Proc. Winter Simulation Conf. 2014.
 */
export function sectionedInterval(
  estimate: number,
  values: readonly number[],
  confidence: number = CONFIDENCE,
): Interval | undefined {
  invariant(confidence > 0 && confidence < 1, 'a confidence lies between 0 and 1');
  const n = values.length;
  if (n < 2) return undefined;
  const squares = values.reduce((sum, value) => sum + (value - estimate) * (value - estimate), 0);
  const t = studentQuantile((1 + confidence) / 2, n - 1);
  const half = t * Math.sqrt(squares / (n - 1) / n);
  return { low: estimate - half, high: estimate + half };
}

/** The mean, summed in the given order; 0 without values. */
export function mean(values: readonly number[]): number {
  return values.length === 0 ? 0 : sumOf(values) / values.length;
}
