/**
 * Decides whether runs show that a statistic meets its bound, violates it, or neither.
 *
 * The test is one-sided, because only one side of a bound matters.
 *
 * Source: Law, Simulation Modeling and Analysis, 5th ed., §4.5, with one-sided limits, and corrected for skewness as
 * in `skewness.ts`; for statistics estimated from all runs together see `sectionedInterval`.
 */
import { invariant } from '../../kernel/invariant.js';
import { pow } from '../../kernel/math.js';
import { CONFIDENCE, type Interval, mean } from './interval.js';
import { skewedInterval, skewedStatistic } from './skewness.js';
import { studentCdf } from './student.js';

export type Comparison = '<' | '<=' | '>' | '>=';

export interface Bound {
  readonly comparison: Comparison;
  /** The limit, in the unit of the statistic. */
  readonly limit: number;
}

export interface BoundVerdict {
  readonly verdict: 'pass' | 'fail' | 'inconclusive';
  /**
   * The confidence in the current result, which is that the bound is met or violated according to `favours`. It ranges
   * from 0.5 to 1, and is 1 - 2^-n for n identical runs. The result is decided when this reaches the requested
   * confidence. `undefined` with fewer than two runs.
   */
  readonly confidenceReached: number | undefined;
  readonly favours: 'pass' | 'fail';
  /** Lower and upper confidence limit of the statistic, each at the requested confidence. */
  readonly limits: Interval | undefined;
}

/**
 * Checks a bound using the statistic of each run and, if given, the statistic of all runs together.
 *
 * For quantiles, use an equivalent bound on a share, such as "less than 1 % takes longer than 200ms" for p99 < 200ms:
 * values come in bursts, and the runs' own p99 differ too little (see `pooled-quantile.ts`).
 */
export function boundVerdict(
  values: readonly number[],
  { comparison, limit }: Bound,
  { confidence = CONFIDENCE, estimate = mean(values) }: { confidence?: number; estimate?: number } = {},
): BoundVerdict {
  invariant(confidence > 0.5 && confidence < 1, 'a one-sided confidence lies between a half and 1');
  const favours = keeps(estimate, comparison, limit) ? 'pass' : 'fail';
  const n = values.length;
  if (n < 2) return { verdict: 'inconclusive', confidenceReached: undefined, favours, limits: undefined };
  const deviations = values.map((value) => value - estimate);
  const error = Math.sqrt(deviations.reduce((sum, x) => sum + x * x, 0) / (n - 1) / n);
  // For identical runs, the t-test would give full confidence. The sign test is used instead: all n runs fall on one
  // side by chance with probability 2^-n.
  const confidenceReached =
    error === 0 ? 1 - pow(0.5, n) : confidenceOfSide((estimate - limit) / error, deviations);
  return {
    verdict: confidenceReached >= confidence ? favours : 'inconclusive',
    confidenceReached,
    favours,
    limits: skewedInterval(estimate, deviations, 2 * confidence - 1),
  };
}

/**
 * The confidence that the true value is on the same side of the limit as the estimate, which is `errors` away from it.
 */
function confidenceOfSide(errors: number, deviations: readonly number[]): number {
  const above = studentCdf(skewedStatistic(errors, deviations), deviations.length - 1);
  // Close to the limit, skewness may favour the other side.
  return Math.max(0.5, errors > 0 ? above : 1 - above);
}

function keeps(value: number, comparison: Comparison, limit: number): boolean {
  switch (comparison) {
    case '<':
      return value < limit;
    case '<=':
      return value <= limit;
    case '>':
      return value > limit;
    case '>=':
      return value >= limit;
  }
}
