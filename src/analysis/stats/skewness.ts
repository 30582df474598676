/**
 * The t-interval with a correction for skewed values.
 *
 * Waiting times are skewed to the right. A few runs therefore tend to underestimate both the mean and the variance,
 * which makes plain t-intervals too narrow.
 *
 * Source: Willink, "A confidence interval and test for the mean of an asymmetric distribution", Communications in
 * Statistics, Theory and Methods 34 (2005); after Johnson, J. Amer. Statist. Assoc. 73 (1978).
 */
import { invariant } from '../../kernel/invariant.js';
import { pow } from '../../kernel/math.js';
import { type Interval, mean } from './interval.js';
import { studentQuantile } from './student.js';

/** With fewer values, the third moment is mostly noise. */
const VALUES_MIN = 10;
/** Below this skewness, the correction is negligible and its formula loses precision. */
const SKEW_MIN = 1e-6;

/**
 * Computes the confidence interval of an estimate from the deviations of at least two independent batches. `inflation`
 * multiplies the variance. In 20,000 experiments with 10 or 20 exponential values, the 95 % interval contained the true
 * mean in 94.5 % of cases, compared with 90.3 % and 91.7 % for a plain t-interval. For normal values it did so in 94.7 %.
 */
export function skewedInterval(
  estimate: number,
  deviations: readonly number[],
  confidence: number,
  inflation = 1,
): Interval {
  invariant(confidence > 0 && confidence < 1, 'a confidence lies between 0 and 1');
  const n = deviations.length;
  invariant(n >= 2, 'a variance needs at least two values');
  return skewedLimits(estimate, deviations, studentQuantile((1 + confidence) / 2, n - 1), inflation);
}

/** Like {@link skewedInterval}, but takes the Student quantile `t` as an argument, because it is slow to compute. */
export function skewedLimits(
  estimate: number,
  deviations: readonly number[],
  t: number,
  inflation = 1,
): Interval {
  const n = deviations.length;
  const squares = deviations.reduce((sum, x) => sum + x * x, 0);
  const error = Math.sqrt((inflation * squares) / (n - 1) / n);
  const skew = skewOf(deviations);
  return {
    low: Math.min(estimate, estimate - error * limit(t, skew)),
    high: Math.max(estimate, estimate - error * limit(-t, skew)),
  };
}

/** One sixth of the skewness of the mean, or 0 if there are too few values to estimate it. */
function skewOf(deviations: readonly number[]): number {
  const n = deviations.length;
  return n < VALUES_MIN ? 0 : skewness(deviations) / (6 * Math.sqrt(n));
}

/** The third central moment divided by the cube of the standard deviation, corrected for bias; 0 for equal values. */
function skewness(values: readonly number[]): number {
  const n = values.length;
  const centre = mean(values);
  let squares = 0;
  let cubes = 0;
  for (const value of values) {
    const off = value - centre;
    squares += off * off;
    cubes += off * off * off;
  }
  if (squares === 0) return 0;
  const deviation = Math.sqrt(squares / (n - 1));
  return (n * cubes) / ((n - 1) * (n - 2) * deviation * deviation * deviation);
}

/** The corrected limit for t, if the mean's skewness is 6 b. */
function limit(t: number, b: number): number {
  if (Math.abs(b) < SKEW_MIN) return t;
  const cube = 1 + 6 * b * (t - b);
  const root = cube < 0 ? -pow(-cube, 1 / 3) : pow(cube, 1 / 3);
  return (root - 1) / (2 * b);
}

/** The interval of an estimate from the values of independent runs, or `undefined` with fewer than two. */
export const intervalAround = (
  value: number,
  values: readonly number[],
  confidence: number,
): Interval | undefined =>
  values.length < 2
    ? undefined
    : skewedInterval(
        value,
        values.map((each) => each - value),
        confidence,
      );
