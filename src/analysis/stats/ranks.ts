/**
 * Confidence intervals of quantiles from n independent, sorted values, by their ranks.
 *
 * For any distribution, the number of values below the true quantile q is binomial with parameters n and q. The method
 * is exact and needs no normal approximation. It requires independent values, so it does not apply to the operations
 * within a run.
 *
 * Source: David & Nagaraja, Order Statistics, 3rd ed. (2003), §7.1.
 */
import { sumOf } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import { CONFIDENCE, type Interval } from './interval.js';

export interface RankInterval {
  /** Ranks of the two values, 1 being the smallest. */
  readonly low: number;
  readonly high: number;
  /**
   * The probability that the interval contains the quantile of a continuous distribution. It is at least the requested
   * confidence.
   */
  readonly confidence: number;
}

/** Binomial terms below this share of the largest are ignored. */
const NEGLIGIBLE = 1e-25;
/** The maximum sample size. The number of binomial terms grows with its square root, and is about a million at this size. */
const VALUES_MAX = 1e10;

/**
 * The ranks that enclose the quantile `q`, with equal error probabilities on both sides. For histograms, look up the
 * buckets of both ranks. `undefined` if there are too few values: p99 needs 368 at 95 %.
 */
export function quantileRanks(
  n: number,
  q: number,
  confidence: number = CONFIDENCE,
): RankInterval | undefined {
  invariant(
    Number.isInteger(n) && n >= 0 && n <= VALUES_MAX,
    'the sample size is a whole number within the supported range',
  );
  invariant(q > 0 && q < 1, 'a quantile lies between 0 and 1');
  invariant(confidence > 0 && confidence < 1, 'a confidence lies between 0 and 1');
  if (n === 0) return undefined;
  const { first, terms } = binomialTerms(n, q);
  const tailProbability = (1 - confidence) / 2;
  const low = atMost(terms, tailProbability);
  const high = atMost(terms.toReversed(), tailProbability);
  // At the requested confidence, at least first + low.count values lie below the quantile. The upper rank is symmetric.
  const ranks = { low: first + low.count, high: first + terms.length - high.count };
  if (ranks.low < 1 || ranks.high > n) return undefined;
  return { ...ranks, confidence: 1 - low.sum - high.sum };
}

/** The interval of the quantile `q` from independent values in ascending order; `undefined` if there are too few. */
export function quantileInterval(
  sorted: ArrayLike<number>,
  q: number,
  confidence: number = CONFIDENCE,
): Interval | undefined {
  const ranks = quantileRanks(sorted.length, q, confidence);
  return ranks && { low: sorted[ranks.low - 1]!, high: sorted[ranks.high - 1]! };
}

/**
 * The binomial probabilities that are not negligible, from `first` successes on. Computed from the largest outwards by
 * ratios and then normalised, so that no factorials are needed.
 */
function binomialTerms(n: number, q: number): { first: number; terms: readonly number[] } {
  const odds = q / (1 - q);
  const mode = Math.min(n, Math.floor((n + 1) * q));
  const below: number[] = [];
  for (let k = mode, term = 1; k > 0 && term > NEGLIGIBLE; k--) {
    term *= k / (n - k + 1) / odds;
    below.push(term);
  }
  const above: number[] = [];
  for (let k = mode, term = 1; k < n && term > NEGLIGIBLE; k++) {
    term *= ((n - k) / (k + 1)) * odds;
    above.push(term);
  }
  const terms = [...below.toReversed(), 1, ...above];
  // Sum from both ends inwards, so that small terms are added first.
  const total = sumOf(below.toReversed()) + 1 + sumOf(above.toReversed());
  return { first: mode - below.length, terms: terms.map((term) => term / total) };
}

/** Takes as many leading terms as fit into a sum of `most`, and returns their number and sum. */
function atMost(terms: readonly number[], most: number): { count: number; sum: number } {
  let count = 0;
  let sum = 0;
  while (count < terms.length && sum + terms[count]! <= most) {
    sum += terms[count]!;
    count++;
  }
  return { count, sum };
}
