/**
 * A normal tolerance interval: the range that contains most of the single values, rather than their mean.
 *
 * Source: Natrella, "Experimental Statistics", NBS Handbook 91 (1963), section 2-5.3. Its approximate factor is somewhat
 * too large for three values.
 */
import { sumOf } from '../../kernel/collect.js';
import { normalQuantile } from '../../kernel/math/normal.js';
import { type Interval, mean } from './interval.js';

/**
 * Returns two one-sided limits. With this `confidence`, at most the share `beyond` of the population lies above `high`,
 * and the same holds below `low`. Returns `undefined` if there are too few values for that confidence.
 */
export function toleranceLimits(
  values: readonly number[],
  beyond: number,
  confidence: number,
): Interval | undefined {
  const n = values.length;
  const z = normalQuantile(1 - beyond);
  const sure = normalQuantile(confidence);
  const a = 1 - (sure * sure) / (2 * (n - 1));
  if (n < 2 || a <= 0) return undefined;
  const factor = (z + Math.sqrt(z * z - a * (z * z - (sure * sure) / n))) / a;
  const centre = mean(values);
  const deviation = Math.sqrt(sumOf(values, (each) => (each - centre) * (each - centre)) / (n - 1));
  return { low: centre - factor * deviation, high: centre + factor * deviation };
}
