/**
 * Confidence intervals for a single long run whose batch means were not recorded.
 *
 * They treat the run as the equivalent number of independent observations, which `correlation.ts` computes from the
 * queue length. For a statistic that changes faster than the queue length, they are wider than necessary.
 */
import { log, normalQuantile } from '../../kernel/math.js';
import { CONFIDENCE, type Interval } from './interval.js';

/** Returns the half-width of the confidence interval of a proportion, given `count` independent observations. */
export function shareError(share: number, count: number, confidence: number = CONFIDENCE): number {
  return normalQuantile((1 + confidence) / 2) * Math.sqrt((share * (1 - share)) / count);
}

/** The confidence interval of the quantile q, derived from the error of the share 1 - q that exceeds it. */
export function independentQuantile(
  quantileAt: (q: number) => number | undefined,
  q: number,
  count: number,
  confidence = CONFIDENCE,
): Interval | undefined {
  const error = shareError(q, count, confidence);
  if (q + error >= 1) return undefined;
  const low = q > error ? quantileAt(q - error) : 0;
  const high = quantileAt(q + error);
  return low === undefined || high === undefined ? undefined : { low, high };
}

/** The confidence interval of a mean. `squares` is the mean of the squared differences from the mean. */
export function independentMean(
  mean: number,
  squares: number,
  count: number,
  confidence = CONFIDENCE,
): Interval {
  const error = normalQuantile((1 + confidence) / 2) * Math.sqrt(squares / count);
  return { low: mean - error, high: mean + error };
}

/** Euler's constant. The expected maximum of n exponential values with mean 1 is about ln n plus this constant. */
const EULER = 0.5772156649;

/**
 * A rough confidence interval from a few durations, which are assumed to be exponential, as is typical of queues. For a
 * quantile that lies beyond the expected maximum of the sample, the upper end is raised accordingly.
 * Source: Wilson & Hilferty, "The distribution of chi-square", PNAS 17 (1931).
 */
export function roughRange(
  seen: number,
  count: number,
  quantile?: number,
  confidence = CONFIDENCE,
): Interval {
  if (count === 0) return { low: 0, high: Infinity };
  const centre = 1 - 1 / (9 * count);
  const spread = normalQuantile((1 + confidence) / 2) / 3 / Math.sqrt(count);
  const least = centre - spread;
  const most = centre + spread;
  const shown = EULER + log(Math.max(1, count));
  const hidden = quantile === undefined ? 1 : Math.max(1, -log(1 - quantile) / shown);
  return {
    low: seen / (most * most * most),
    high: least <= 0 ? Infinity : (hidden * seen) / (least * least * least),
  };
}
