/**
 * Bounds on percentiles, means, rates and shares.
 *
 * The value comes from the merged data of all runs, never from an average of percentiles. The differences between the
 * runs give its error. A single run of a steady system is split into time windows instead.
 */

import { countAbove, countOf, finiteCountOf, valuesNeeded } from '../../../analysis/metrics/histogram.js';
import type { Measure } from '../../../analysis/metrics/measure.js';
import { measure } from '../../../analysis/metrics/measure.js';
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import type { Sample } from '../../../analysis/metrics/sample.js';
import { sizeOf } from '../../../analysis/metrics/sample.js';
import type { Row } from '../../../analysis/results/result.js';
import type { MeasureRecord } from '../../../analysis/run-record.js';
import type { Interval } from '../../../analysis/stats/interval.js';
import { CONFIDENCE, sectionedInterval } from '../../../analysis/stats/interval.js';
import type { Counts } from '../../../analysis/stats/share-interval.js';
import { shareInterval, shareSample } from '../../../analysis/stats/share-interval.js';
import { intervalAround } from '../../../analysis/stats/skewness.js';
import { worst } from '../../../analysis/verdict.js';
import { sumOf } from '../../../kernel/collect.js';
import { invariant } from '../../../kernel/invariant.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { evaluateBound, SUCCEEDED_MIN } from '../../../scenario/expectations/bound.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import type { Compared } from '../../../scenario/expectations/holds.js';
import { holds } from '../../../scenario/expectations/holds.js';
import type { Measured } from '../../../scenario/expectations/measured.js';
import { evaluateMeasured, metricsIn, sharesByRun } from '../../../scenario/expectations/measured.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isAbsolute, isSteady, sampleOfMeasure } from '../statistics/shares.js';
import type { PerRun, PooledRuns } from '../statistics/statistics.js';
import { FEW_RUNS, intervalOf } from '../statistics/statistics.js';
import { timesOf } from '../statistics/tails.js';
import { whyUnreliable } from '../statistics/trust.js';
import { roundUp } from '../steadiness.js';
import { excessOf, isRefuted, tailExcess } from './evidence.js';
import {
  type Finding,
  findingOf,
  finiteValuesOf,
  intervalTest,
  isUniform,
  type SeedEvaluation,
  shareTest,
  type Test,
  unanimous,
} from './finding.js';
import { inSteadyState } from './long-run.js';
import { findPerRun } from './per-run.js';

/** What one run contributes to the tests of a bound, besides its value. */
export interface Exceedance extends Counts {
  /** See {@link excessOf}. */
  readonly excess: number;
  /** The number of operations that failed. */
  readonly failed: number;
}

/** Counts the values above the bound of a percentile, and the operations that failed. */
export function exceedanceOf(bound: Bound, run: Metrics, scenario: Scenario): Exceedance {
  const times = timesOf(run, bound);
  const count = countOf(times);
  const threshold = isAbove(bound, bound.bound) ? bound.bound - 1 : bound.bound;
  const part = bound.metric.kind === 'quantile' ? countAbove(times, threshold) : 0;
  return { part, count, failed: count - finiteCountOf(times), excess: excessOf(bound, run, scenario) };
}

/** A bound on a metric of clients or of a resource. */
export function findPooled(
  bound: Bound,
  bySeed: readonly SeedEvaluation[],
  exceedances: readonly Exceedance[],
  all: PooledRuns,
): Finding {
  const measured = measure(all.merged, bound);
  const perRun = { runs: bySeed.length, values: finiteValuesOf(bySeed) };
  const sample = all.shares.sample(bound, isSteady(all.steadiness));
  const intervalAt = (confidence: number) =>
    measured.kind === 'measured' ? intervalOf(bound, measured.value, perRun, all, confidence) : undefined;
  const interval = intervalAt(CONFIDENCE);
  const isShown = whyUnreliable(bound, all.steadiness) === undefined && !(sample && isUniform(sample));
  const evaluation = evaluateBound(bound, all.merged, () => (isShown ? interval : undefined));
  const found = { ...findingOf(evaluation), interval, sample, qualifiers: qualifiersOf(measured) };
  if (measured.kind === 'too few') return withTooFew(bound, found, perRun.runs);
  if (measured.kind === 'nothing' || measured.kind === 'no mean') return found;

  const own = { ...found, test: testOf(bound, found, perRun, intervalAt, exceedances) };
  const steady = inSteadyState(bound, own, intervalAt, all);
  const { test } = steady;
  if (test === undefined) return steady;
  const excesses = exceedances.map(({ excess }) => excess);
  const failures = exceedances.map(({ failed, count }) => ({ part: failed, count }));
  // Failures alone can violate a percentile, however much the share of slow operations varies between the runs.
  const { metric, comparison } = bound;
  const byFailures =
    metric.kind === 'quantile' &&
    comparison.startsWith('<') &&
    found.verdict === 'fail' &&
    perRun.runs > 1 &&
    countsTest({ comparison, bound: 1 - metric.quantile }, failures);
  const successes =
    (found.qualifiers.succeeded ?? 1) < 1 && perRun.runs > 1 && countsTest(FAILURES, failures);
  return {
    ...steady,
    test(standard) {
      if (isRefuted(excesses, standard.confidence)) return 'fail';
      if (byFailures && byFailures(standard) === 'fail') return 'fail';
      const verdict = test(standard);
      if (successes) return worst([successes(standard)!, verdict ?? 'inconclusive']);
      // One run does not show how the share of failures varies, which is all that fails this mean.
      return found.verdict === 'fail' && holds(bound, found.value!) ? undefined : verdict;
    },
  };
}

/** A mean is representative only if this bound on the share of failed operations holds. */
const FAILURES = { comparison: '<=', bound: 1 - SUCCEEDED_MIN } as const;

/** A bound on the maximum latency. As for a mean, the share of successes that it requires is that of all runs together. */
export function findMaximum(
  bound: Bound,
  bySeed: readonly SeedEvaluation[],
  exceedances: readonly Exceedance[],
  { merged }: PooledRuns,
): Finding | undefined {
  const byValue = bySeed.map(({ seed, evaluation }): SeedEvaluation => {
    const isMet = bySeed.length > 1 && holds(bound, evaluation.value ?? Infinity);
    return { seed, evaluation: isMet ? { ...evaluation, verdict: 'pass' } : evaluation };
  });
  const own = findPerRun(bound, byValue);
  const qualifiers = qualifiersOf(measure(merged, bound));
  const { succeeded = 1 } = qualifiers;
  if (own?.verdict !== 'pass' || succeeded === 1 || bySeed.length === 1) return own && { ...own, qualifiers };
  const successes = countsTest(
    FAILURES,
    exceedances.map(({ failed, count }) => ({ part: failed, count })),
  );
  if (succeeded < SUCCEEDED_MIN)
    return {
      ...own,
      ...findingOf(evaluateBound(bound, merged)),
      value: own.value,
      qualifiers,
      test: successes,
    };
  return { ...own, qualifiers, test: unanimous(own.test, successes) };
}

/** A bound on a measure that a model defines. `measures` has the measures of each run. */
export function findMeasured(
  bound: Measured,
  bySeed: readonly SeedEvaluation[],
  measures: readonly (readonly MeasureRecord[])[],
  { steadiness }: PooledRuns,
  isOpenLoop = false,
): Finding {
  const perRun = { runs: bySeed.length, values: finiteValuesOf(bySeed) };
  const shares = bound.unit === 'ratio' && !bound.isAmount ? sharesByRun(bound, measures) : [];
  const sample = sampleOfMeasure(shares, isSteady(steadiness));
  const around = (value: number, confidence: number) => {
    if (sample !== undefined)
      return isSteady(steadiness) || perRun.runs > 1 ? shareInterval(sample, confidence) : undefined;
    return perRun.values.length < perRun.runs
      ? undefined
      : sectionedInterval(value, perRun.values, confidence);
  };
  const evaluation = evaluateMeasured(bound, metricsIn(bound, measures.flat()), (value) =>
    sample && isUniform(sample) ? undefined : around(value, CONFIDENCE),
  );
  const { value, verdict, idle } = evaluation;
  if (value === undefined)
    return verdict === 'inconclusive' && !idle
      ? withTooFew(bound, findingOf(evaluation), perRun.runs)
      : findingOf(evaluation);

  const intervalAt = (confidence: number) => (value === Infinity ? undefined : around(value, confidence));
  const found = { ...findingOf(evaluation), interval: intervalAt(CONFIDENCE), sample };
  if (bound.metric.kind !== 'quantile')
    return value === Infinity ? found : { ...found, test: testOf(bound, found, perRun, intervalAt, []) };
  // The runs' own percentiles understate the error if large values come in bursts, so the counts must agree.
  const counts = measures.map((run) => countsAbove(bound, metricsIn(bound, run)));
  const counted = testOf(bound, found, perRun, () => undefined, counts);
  const test = unanimous(counted, intervalTest(bound, value, intervalAt));
  const { quantile } = bound.metric;
  const excesses = isOpenLoop ? counts.map((each) => tailExcess(bound, quantile, each)) : [];
  return {
    ...found,
    test: (standard) => (isRefuted(excesses, standard.confidence) ? 'fail' : test(standard)),
  };
}

/** A percentile that has no value yet will have one after more runs. Twice its minimum sample can usually decide it. */
function withTooFew({ metric }: Bound | Measured, found: Finding, runs: number): Finding {
  invariant(metric.kind === 'quantile', 'only a percentile needs a minimum of values');
  const runsNeeded = roundUp(Math.ceil((2 * runs * valuesNeeded(metric.quantile)) / found.checked));
  return {
    ...found,
    reason: { kind: 'check', explanation: found.observed, runsNeeded },
    test: () => 'inconclusive',
  };
}

/** Without a variance, the next run can raise a mean by far more than the runs so far differ. */
const HEAVY_TAIL_FACTOR = 1.5;

/** Tests a bound by the interval of its metric or, if several runs give none, by what they do show. */
function testOf(
  bound: Bound | Measured,
  { value = Infinity, verdict, sample, interval }: Finding,
  { runs, values }: PerRun,
  intervalAt: (confidence: number) => Interval | undefined,
  counts: readonly Counts[],
): Test | undefined {
  const limit = boundedBy(bound)!;
  if (sample !== undefined) {
    if (isAbsolute(bound)) return verdict === 'fail' ? undefined : () => verdict;
    const test = shareTest(bound, sample);
    // Without an interval, the sample can still be too small even for independent operations.
    return (standard) =>
      interval !== undefined || test(standard) === 'inconclusive' ? test(standard) : undefined;
  }
  const byInterval = intervalTest(limit, value, intervalAt);
  if (runs === 1) return byInterval;
  const { metric, comparison } = bound;
  const bySpread = intervalTest(limit, value, (confidence) => {
    const spread = intervalAround(value, values, confidence);
    const isHeavyTailed = spread !== undefined && metric.kind !== 'quantile' && values.length === runs;
    return isHeavyTailed ? { low: spread.low, high: HEAVY_TAIL_FACTOR * spread.high } : spread;
  });
  // p99 < x means that less than 1 % of the values exceed x.
  const otherwise =
    metric.kind === 'quantile'
      ? unanimous(
          countsTest({ comparison, bound: 1 - metric.quantile }, counts),
          runs < FEW_RUNS && values.length === runs && bySpread,
        )
      : bySpread;
  const test: Test = (standard) => byInterval(standard) ?? otherwise(standard);
  const isGuarded = metric.kind === 'quantile' && values.length === runs && value < bound.bound;
  return (standard) => unanimous(test, standard.isEarly && isGuarded && bySpread)(standard);
}

const countsTest = (limit: Compared, runs: readonly Counts[]): Test =>
  shareTest(limit, shareSample(runs.map(({ part, count }) => ({ part, count, windows: [] }))));

const isAbove = ({ comparison, bound }: Compared, value: number): boolean =>
  comparison === '<' || comparison === '>=' ? value >= bound : value > bound;

function countsAbove(bound: Measured, sample: Sample): Counts {
  const { values, bins = [], unfinished = 0 } = sample;
  const binned = sumOf(bins, ({ count, max }) => (isAbove(bound, max) ? count : 0));
  return {
    part: values.filter((value) => isAbove(bound, value)).length + binned + unfinished,
    count: sizeOf(sample),
  };
}

/** Returns the row fields that say why a value is missing, or what share of the operations succeeded. */
export function qualifiersOf(measured: Measure): Pick<Row, 'missing' | 'at_least_ms' | 'succeeded'> {
  if (measured.kind === 'too few' || measured.kind === 'no mean') return { missing: measured.kind };
  if (measured.kind === 'no response')
    return { missing: measured.why, at_least_ms: measured.atLeast / UNITS.duration.scale };
  if (measured.kind === 'nothing' || (measured.succeeded ?? 1) === 1) return {};
  return { succeeded: measured.succeeded! };
}
