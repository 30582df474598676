/** What runs show about one expectation, and the tests that decide a bound. */

import type { Evaluation } from '../../../analysis/check/evaluation.js';
import type { ExpectationReason } from '../../../analysis/results/expectation-reason.js';
import type { MetricResult, Row } from '../../../analysis/results/result.js';
import { CONFIDENCE, type Interval } from '../../../analysis/stats/interval.js';
import { type ShareSample, shareInterval } from '../../../analysis/stats/share-interval.js';
import type { Verdict } from '../../../analysis/verdict.js';
import type { Duration } from '../../../kernel/time.js';
import { type Compared, holds } from '../../../scenario/expectations/holds.js';
import type { BoundedMetric } from '../../../scenario/expectations/keyword.js';

/** How strong the evidence for a verdict must be. */
export interface Standard {
  /** The two-sided confidence of the interval that must lie on one side of the bound. */
  readonly confidence: number;
  /** The one-sided confidence for a test that may be repeated after every run without losing its validity. */
  readonly sequential: number;
  /** Set if the verdict would end an experiment that could go on. */
  readonly isEarly?: boolean;
}

/** Decides a bound. Returns `undefined` if the runs give no measure of their own error. */
export type Test = (standard: Standard) => Verdict | undefined;

/** One expectation over all runs. Values are in the metric's own unit: ns, ratio, per second. */
export interface Finding {
  /** The verdict of the value alone, before its error is considered. */
  readonly verdict: Verdict;
  readonly observed: string;
  /** `observed` without its notes, if it has any. */
  readonly brief?: string;
  readonly opensWith?: Evaluation['opensWith'] | 'runs';
  readonly checked: number;
  readonly reason: ExpectationReason | undefined;
  readonly value: number | undefined;
  /** The 95 % confidence interval of the value. */
  readonly interval?: Interval | undefined;
  /** Set if `interval` is the one on which the runs stopped; see {@link reportedInterval}. */
  readonly isSequential?: boolean;
  /** Absent if more runs cannot change the verdict. */
  readonly test?: Test | undefined;
  /** Why `test` is inconclusive, if the reason is not the width of the interval. */
  readonly doubt?: ExpectationReason;
  /** The resource that has decided a bound on the busiest of several. */
  readonly resource?: string;
  /** For a maximum, the runs that violate the bound, if any. */
  readonly violating?: MetricResult['violating'];
  /** Set if a run ended while its worst value was still growing. */
  readonly isLowerBound?: true;
  /** The counts behind a share. */
  readonly sample?: ShareSample | undefined;
  readonly qualifiers?: Pick<Row, 'missing' | 'at_least_ms' | 'succeeded'>;
  /** Whether the runs are too short for a steady state, so that `interval` is only a rough range. */
  readonly isRough?: boolean;
  /** Replaces the metric of the expectation, for an objective over the period of recurring faults. */
  readonly metric?: BoundedMetric;
  /** The time of full outage that would fail as many operations. */
  readonly outage?: Duration;
  readonly period?: MetricResult['period'];
}

/** A run's evaluation of an expectation. */
export interface SeedEvaluation {
  readonly seed: string;
  readonly evaluation: Evaluation;
}

export function findingOf(evaluation: Evaluation): Finding {
  const { verdict, observed, opensWith, checked, value, isLowerBound, reason } = evaluation;
  return {
    verdict,
    observed,
    opensWith,
    checked,
    value,
    ...(isLowerBound && { isLowerBound }),
    reason: reason === undefined ? undefined : { kind: 'check', explanation: reason },
  };
}

export const finiteValuesOf = (bySeed: readonly SeedEvaluation[]): number[] =>
  bySeed.flatMap(({ evaluation }) => evaluation.value ?? []).filter(Number.isFinite);

type Limit = Pick<BoundedMetric, 'comparison' | 'bound' | 'unit'>;

/** The size against which distances from a bound are measured. For an availability of 99.9 %, it is the other 0.1 %. */
export const scaleOf = ({ unit, bound }: { readonly unit: string; readonly bound: number }): number =>
  unit === 'ratio' && bound <= 1 ? Math.min(bound, 1 - bound) : Math.abs(bound);

export type IntervalAt = (confidence: number) => Interval | undefined;

/** The interval that must decide a bound by this standard. */
function intervalBy(
  { confidence, isEarly }: Standard,
  { unit }: Limit,
  value: number,
  intervalAt: IntervalAt,
) {
  const interval = intervalAt(confidence);
  if (interval === undefined || !isEarly || unit !== 'duration' || interval.high <= value) return interval;
  // Durations that vary much are skewed: runs that happen to be fast also differ little, and hide the slow ones.
  const reach = interval.high - value;
  return { low: interval.low, high: interval.high + reach * Math.min(1, (2 * reach) / value) };
}

/** Confirms the verdict of a value if its whole interval has the same verdict. */
export const intervalTest =
  (limit: Limit, value: number, intervalAt: IntervalAt): Test =>
  (standard) => {
    const interval = intervalBy(standard, limit, value, intervalAt);
    if (interval === undefined) return undefined;
    const ends = [Math.min(value, interval.low), Math.max(value, interval.high)];
    if (ends.every((end) => holds(limit, end))) return 'pass';
    return ends.some((end) => holds(limit, end)) ? 'inconclusive' : 'fail';
  };

/**
 * The interval of a result. Runs that agree by chance stop first, so the usual interval is too narrow after stopping. The
 * interval of the stopping rule replaces it if that decides the bound. It holds at all checks together, so also at the last.
 *
 * Source: Jennison and Turnbull, "Interim analyses: the repeated confidence interval approach", J. R. Statist. Soc. B 51
 * (1989).
 *
 * @param early the standard for stopping, or `undefined` if the number of runs is fixed
 * @param otherwise the interval that the stopping rule uses if the metric has none of its own
 */
export function reportedInterval(
  limit: Limit,
  value: number,
  intervalAt: IntervalAt,
  early: Standard | undefined,
  otherwise?: IntervalAt,
): { readonly interval: Interval | undefined; readonly isSequential: boolean } {
  const interval =
    early && intervalBy(early, limit, value, (level) => intervalAt(level) ?? otherwise?.(level));
  return interval &&
    intervalTest(limit, value, () => interval)({ ...early, isEarly: false }) !== 'inconclusive'
    ? { interval, isSequential: true }
    : { interval: intervalAt(CONFIDENCE), isSequential: false };
}

/** Whether a share is exactly 0 or 100 %. */
export const isUniform = ({ part, count }: ShareSample): boolean => part === 0 || part === count;

/**
 * Tests a share. A sample without a single failure passes by the rule of three. Repeated checks do not weaken that
 * rule, because only one sequence of outcomes can meet it.
 */
export const shareTest =
  ({ comparison, bound }: Compared, sample: ShareSample): Test =>
  (standard) => {
    const confidence = isUniform(sample) ? 2 * standard.sequential - 1 : standard.confidence;
    const limit = { comparison, bound, unit: 'ratio' } as const;
    return intervalTest(limit, sample.part / sample.count, () => shareInterval(sample, confidence))(standard);
  };

/** Gives a verdict only if all tests that apply agree. */
export const unanimous =
  (...tests: readonly (Test | false | undefined)[]): Test =>
  (standard) => {
    const verdicts = new Set(tests.flatMap((test) => (test ? (test(standard) ?? []) : [])));
    return verdicts.size > 1 ? 'inconclusive' : [...verdicts][0];
  };
