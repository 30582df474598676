/** The exact one-sided binomial test, by which campaigns compare a measured rate with its target. */

/** A campaign whose true rates all equal their targets fails with at most this probability. */
export const SIGNIFICANCE = 0.01;

/**
 * Returns the largest number of events in independent trials that is consistent with `rate`, where 0 < rate < 1.
 * `comparisons` is the number of such tests in the campaign, which share the significance level (Bonferroni).
 * If the trials have different rates with this mean, the test is conservative (Hoeffding, 1956).
 */
export function countMaxOf(trials, rate, comparisons) {
  // Logarithms prevent an underflow in large samples.
  let logTerm = trials * Math.log(rate);
  let tail = 0;
  for (let count = trials; count > 0; count--) {
    tail += Math.exp(logTerm);
    if (tail > SIGNIFICANCE / comparisons) return count;
    logTerm += Math.log((count * (1 - rate)) / ((trials - count + 1) * rate));
  }
  return 0;
}
