/**
 * Confidence intervals from a number of independent observations with a known overall distribution.
 *
 * These intervals are for a long run whose batches were not kept, but whose equivalent number of independent
 * observations is known (`correlation.ts`). They are wider than batch intervals if the statistic changes faster than
 * the queue length.
 */
import { log, normalQuantile } from '../../kernel/math.js';
import { CONFIDENCE, type Interval } from './interval.js';

/** Error of a share that was estimated from `count` independent observations. */
export function shareError(share: number, count: number, confidence: number = CONFIDENCE): number {
  return normalQuantile((1 + confidence) / 2) * Math.sqrt((share * (1 - share)) / count);
}

/** The confidence interval of the quantile q, derived from the error of the share 1 - q that exceeds it. */
export function independentQuantile(
  quantileAt: (q: number) => number | undefined,
  q: number,
  count: number,
): Interval | undefined {
  const error = shareError(q, count);
  if (q + error >= 1) return undefined;
  const [low, high] = [q > error ? quantileAt(q - error) : 0, quantileAt(q + error)];
  return low === undefined || high === undefined ? undefined : { low, high };
}

/** The confidence interval of a mean. `squares` is the mean of the squared differences from the mean. */
export function independentMean(mean: number, squares: number, count: number): Interval {
  const error = normalQuantile((1 + CONFIDENCE) / 2) * Math.sqrt(squares / count);
  return { low: mean - error, high: mean + error };
}

/** Euler's constant. The expected maximum of n exponential values with mean 1 is about ln n plus this constant. */
const EULER = 0.5772156649;

/**
 * A rough confidence interval for the mean of a few durations. It is exact for an exponential distribution, which is
 * typical of queues. It is wider for a quantile that so few observations cannot estimate. Source of the approximation:
 * Wilson & Hilferty, "The distribution of chi-square", PNAS 17 (1931).
 */
export function roughRange(seen: number, count: number, quantile?: number): Interval {
  if (count === 0) return { low: 0, high: Infinity };
  const [centre, spread] = [1 - 1 / (9 * count), normalQuantile((1 + CONFIDENCE) / 2) / 3 / Math.sqrt(count)];
  const [least, most] = [centre - spread, centre + spread];
  const shown = EULER + log(Math.max(1, count));
  const hidden = quantile === undefined ? 1 : Math.max(1, -log(1 - quantile) / shown);
  return {
    low: seen / (most * most * most),
    high: least <= 0 ? Infinity : (hidden * seen) / (least * least * least),
  };
}
