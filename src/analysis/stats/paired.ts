/**
 * Paired comparison of two variants, where run i of both uses the same seed.
 *
 * Both variants then see the same arrivals and random events (common random numbers). Their difference therefore varies
 * less than either value, which gives a narrower confidence interval.
 *
 * Source: Law, Simulation Modeling and Analysis, 5th ed., §10.2.1 (paired t) and §11.2 (common random numbers).
 */
import { invariant } from '../../kernel/invariant.js';
import { CONFIDENCE, type Interval, mean, sectionedInterval } from './interval.js';
import { studentQuantile } from './student.js';

export interface PairedComparison {
  readonly pairs: number;
  /** The difference `other` minus `base`, in the unit of the metric, and its confidence interval. */
  readonly difference: number;
  readonly interval: Interval;
  /**
   * The relative difference `other` / `base` - 1, or `undefined` if `base` is not significantly above 0. Its interval
   * excludes 0 if and only if the interval of the absolute difference does.
   */
  readonly relative: { readonly difference: number; readonly interval: Interval } | undefined;
  /** Correlation of the pairs' values, -1 to 1; `undefined` if one variant is constant. */
  readonly correlation: number | undefined;
  /**
   * The factor by which pairing reduces the number of runs needed: (var base + var other) / var of the difference. A
   * factor below 1 means that pairing does harm. It is `undefined` if the difference is constant.
   */
  readonly varianceReduction: number | undefined;
  /** How `other` compares with `base` at the given confidence. */
  readonly verdict: 'lower' | 'higher' | 'no difference shown';
}

export interface PairedOptions {
  readonly confidence?: number;
  /** Statistics of both variants over all their runs (such as merged quantiles), instead of the means of the runs. */
  readonly pooled?: { readonly base: number; readonly other: number };
}

/** Compares the values of two variants, paired by run, in seed order. `undefined` with fewer than two pairs. */
export function pairedComparison(
  base: readonly number[],
  other: readonly number[],
  { confidence = CONFIDENCE, pooled }: PairedOptions = {},
): PairedComparison | undefined {
  invariant(base.length === other.length, 'every run of one variant has its pair');
  const from = pooled?.base ?? mean(base);
  const to = pooled?.other ?? mean(other);
  const differences = other.map((value, i) => value - base[i]!);
  const interval = sectionedInterval(to - from, differences, confidence);
  if (interval === undefined) return undefined;
  const spreadBase = comoment(base, base);
  const spreadOther = comoment(other, other);
  const together = comoment(base, other);
  const spread = comoment(differences, differences);
  return {
    pairs: base.length,
    difference: to - from,
    interval,
    relative: relativeDifference(base, other, from, to, confidence),
    correlation:
      spreadBase === 0 || spreadOther === 0
        ? undefined
        : together / (Math.sqrt(spreadBase) * Math.sqrt(spreadOther)),
    varianceReduction: spread === 0 ? undefined : (spreadBase + spreadOther) / spread,
    verdict: interval.high < 0 ? 'lower' : interval.low > 0 ? 'higher' : 'no difference shown',
  };
}

/**
 * Computes the confidence interval of the relative difference by Fieller's method (J. Roy. Statist. Soc. B 16, 1954).
 * The interval contains r - 1 for every ratio r for which a paired t-test does not reject "other = r * base".
 */
function relativeDifference(
  base: readonly number[],
  other: readonly number[],
  from: number,
  to: number,
  confidence: number,
): PairedComparison['relative'] {
  const n = base.length;
  const t = studentQuantile((1 + confidence) / 2, n - 1);
  const share = (t * t) / n / (n - 1);
  const square = from * from - share * comoment(base, base, from, from);
  if (from <= 0 || square <= 0) return undefined;
  const linear = from * to - share * comoment(base, other, from, to);
  const constant = to * to - share * comoment(other, other, to, to);
  // Rounding can make the discriminant negative if all pairs have the same ratio.
  const root = Math.sqrt(Math.max(0, linear * linear - square * constant));
  return {
    difference: to / from - 1,
    interval: { low: (linear - root) / square - 1, high: (linear + root) / square - 1 },
  };
}

/** The sum of (a - centreA)(b - centreB). */
function comoment(a: readonly number[], b: readonly number[], centreA = mean(a), centreB = mean(b)): number {
  return a.reduce((sum, value, i) => sum + (value - centreA) * (b[i]! - centreB), 0);
}
