/**
 * Confidence limits of a high quantile of a few independent values, which are also called tolerance limits.
 *
 * Source: Meeker, Hahn and Escobar, Statistical Intervals, 2nd ed., chapters 4 and 5; Zou and Donner, "Construction of
 * confidence limits about effect measures", Statistics in Medicine 27 (2008).
 */

import { sumOf } from '../../kernel/collect.js';
import { normalQuantile } from '../../kernel/math/normal.js';
import { type Interval, mean } from './interval.js';
import { betaCdf, studentQuantile } from './student.js';

/**
 * Returns the two-sided interval from at least two values, which may be infinite. Its ends are order statistics, and hold
 * for any distribution. If even the largest value is too low for that, a normal distribution extends the upper end.
 */
export function quantileLimits(values: readonly number[], quantile: number, confidence: number): Interval {
  const tail = (1 - confidence) / 2;
  const ascending = values.toSorted((a, b) => a - b || 0);
  const chanceBelow = (i: number) => betaCdf(quantile, i + 1, values.length - i);
  return {
    low: ascending.findLast((_, i) => chanceBelow(i) >= 1 - tail) ?? -Infinity,
    high:
      ascending.find((_, i) => chanceBelow(i) <= tail) ??
      Math.max(ascending.at(-1)!, normalLimit(values.filter(Number.isFinite), quantile, tail)),
  };
}

/** Combines the errors of the mean and of the standard deviation. */
function normalLimit(values: readonly number[], quantile: number, tail: number): number {
  if (values.every((each) => each === values[0])) return -Infinity;
  const freedom = values.length - 1;
  const centre = mean(values);
  const deviation = Math.sqrt(sumOf(values, (each) => (each - centre) * (each - centre)) / freedom);
  const z = normalQuantile(quantile);
  const ofMean = studentQuantile(1 - tail, freedom) / Math.sqrt(values.length);
  const ofDeviation = z * (Math.sqrt(freedom / lowChiSquared(tail, freedom)) - 1);
  return centre + deviation * (z + Math.sqrt(ofMean * ofMean + ofDeviation * ofDeviation));
}

const BISECTIONS = 40;
/** A scaled beta distribution with so large a parameter is a gamma distribution. */
const LARGE = 1e6;

/** A quantile of the chi-squared distribution, below its mean. */
function lowChiSquared(p: number, freedom: number): number {
  let x = freedom / 2;
  for (let i = 0, step = x / 2; i < BISECTIONS; i++, step /= 2)
    x += betaCdf(x / 2 / LARGE, freedom / 2, LARGE) < p ? step : -step;
  return x;
}
