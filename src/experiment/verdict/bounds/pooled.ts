/**
 * Bounds on percentiles, means, rates and shares.
 *
 * The value comes from the merged data of all runs, never from an average of percentiles. The differences between the
 * runs give its error. A single run of a steady system is split into time windows instead.
 */

import {
  countAbove,
  countOf,
  finiteCountOf,
  minOf,
  valuesNeeded,
} from '../../../analysis/metrics/histogram.js';
import { busiestOf, type Measure, measure, measureBounded } from '../../../analysis/metrics/measure.js';
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { type Sample, sizeOf } from '../../../analysis/metrics/sample.js';
import { isShare } from '../../../analysis/metrics/share-counts.js';
import type { Row } from '../../../analysis/results/result.js';
import type { MeasureRecord } from '../../../analysis/run-record.js';
import { roughRange, shareError } from '../../../analysis/stats/independent.js';
import { type Interval, sectionedInterval } from '../../../analysis/stats/interval.js';
import { pooledQuantileInterval, type Tail } from '../../../analysis/stats/pooled-quantile.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { type Counts, shareInterval, shareSample } from '../../../analysis/stats/share-interval.js';
import { intervalAround } from '../../../analysis/stats/skewness.js';
import { worst } from '../../../analysis/verdict.js';
import { put, sumOf } from '../../../kernel/collect.js';
import { invariant } from '../../../kernel/invariant.js';
import { type Bound, evaluateBound, SUCCEEDED_MIN } from '../../../scenario/expectations/bound.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { type Compared, holds } from '../../../scenario/expectations/holds.js';
import {
  evaluateMeasured,
  type Measured,
  metricsIn,
  sharesByRun,
} from '../../../scenario/expectations/measured.js';
import { UNITS, unitOf } from '../../../scenario/expectations/units.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { EMPTY_START, FEW_RUNS, HEAVY_TAIL_FACTOR, INTERVAL_GRID, RUN_OPERATIONS_MIN } from '../constants.js';
import { isAbsolute, isSteady, sampleOfMeasure } from '../statistics/shares.js';
import { intervalOf, type PerRun, type PooledRuns } from '../statistics/statistics.js';
import { timesOf } from '../statistics/tails.js';
import { isOfQueues, type Judged, whyUnreliable } from '../statistics/trust.js';
import { ofBusiestNode } from './busiest-node.js';
import {
  type Finding,
  findingOf,
  finiteValuesOf,
  type IntervalAt,
  intervalTest,
  isUniform,
  reportedInterval,
  type SeedEvaluation,
  type Standard,
  shareTest,
  type Test,
  unanimous,
} from './finding.js';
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

interface Runs extends PooledRuns {
  /** The standard for stopping, if the stopping rule has chosen the number of runs. */
  readonly early?: Standard | undefined;
}

/** A bound on a metric of clients or of a resource. */
export function findPooled(
  bound: Bound,
  bySeed: readonly SeedEvaluation[],
  exceedances: readonly Exceedance[],
  all: Runs,
): Finding {
  const measured = measure(all.merged, bound);
  const perRun = { runs: bySeed.length, values: finiteValuesOf(bySeed) };
  const sample = all.shares.sample(bound, isSteady(all.steadiness));
  const excesses = exceedances.map(({ excess }) => excess);
  const narrowed = withoutRefuted(bound, excesses);
  const intervalAt = narrowed((confidence) =>
    measured.kind === 'measured' ? intervalOf(bound, measured.value, perRun, all, confidence) : undefined,
  );
  const reported =
    measured.kind === 'measured'
      ? reportedInterval(
          boundedBy(bound)!,
          measured.value,
          intervalAt,
          all.early,
          narrowed((confidence) =>
            bound.metric.kind === 'quantile' && perRun.values.length === perRun.runs
              ? intervalAround(measured.value, perRun.values, confidence)
              : undefined,
          ),
        )
      : undefined;
  const isShown = whyUnreliable(bound, all.steadiness) === undefined && !(sample && isUniform(sample));
  const evaluation = evaluateBound(bound, all.merged, () => (isShown ? reported?.interval : undefined));
  const busiest = bound.station?.among && { resource: busiestOf(all.merged, bound).station!.resource };
  const found = {
    ...findingOf(evaluation),
    ...busiest,
    ...reported,
    sample,
    qualifiers: qualifiersOf(measured),
  };
  if (measured.kind === 'too few') return withTooFew(bound, found, exceedances);
  if (measured.kind === 'nothing' || measured.kind === 'no mean') return found;

  const own = { ...found, test: testOf(bound, found, perRun, intervalAt, exceedances) };
  const steady = ofBusiestNode(bound, inSteadyState(bound, own, intervalAt, all, narrowed), all);
  const { test } = steady;
  if (test === undefined) return steady;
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
  { merged, early }: Runs,
): Finding | undefined {
  const byValue = bySeed.map(({ seed, evaluation }): SeedEvaluation => {
    const isMet = bySeed.length > 1 && holds(bound, evaluation.value ?? Infinity);
    return { seed, evaluation: isMet ? { ...evaluation, verdict: 'pass' } : evaluation };
  });
  const own = findPerRun(bound, byValue, early);
  const qualifiers = qualifiersOf((own?.value === Infinity ? measureBounded : measure)(merged, bound));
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
  all: Runs,
  isOpenLoop = false,
): Finding {
  const { steadiness } = all;
  const perRun = { runs: bySeed.length, values: finiteValuesOf(bySeed) };
  const shares = bound.unit === 'ratio' && !bound.isAmount ? sharesByRun(bound, measures) : [];
  const sample = sampleOfMeasure(shares, isSteady(steadiness));
  const samples = bound.metric.kind === 'quantile' ? measures.map((run) => metricsIn(bound, run)) : [];
  const counts = samples.map((each) => countsAbove(bound, each));
  const excesses = isOpenLoop ? counts.map((each) => tailExcess(bound, each)) : [];
  const narrowed = withoutRefuted(bound, excesses);
  const around = (value: number, confidence: number) => {
    if (sample !== undefined)
      return isSteady(steadiness) || perRun.runs > 1 ? shareInterval(sample, confidence) : undefined;
    return perRun.values.length < perRun.runs
      ? undefined
      : sectionedInterval(value, perRun.values, confidence);
  };
  const reportedAt = (value: number) =>
    reportedInterval(
      boundedBy(bound)!,
      value,
      narrowed((confidence) => around(value, confidence)),
      all.early,
    );
  const evaluation = evaluateMeasured(bound, metricsIn(bound, measures.flat()), (value) =>
    sample && isUniform(sample) ? undefined : reportedAt(value).interval,
  );
  const { value, verdict, idle } = evaluation;
  if (value === undefined)
    return verdict === 'inconclusive' && !idle
      ? withTooFew(bound, findingOf(evaluation), counts)
      : findingOf(evaluation);
  // Only longer runs show what becomes of overdue work.
  if (verdict === 'inconclusive') return findingOf(evaluation);

  const intervalAt = (confidence: number) => (value === Infinity ? undefined : around(value, confidence));
  const found = { ...findingOf(evaluation), ...(value < Infinity && reportedAt(value)), sample };
  if (bound.metric.kind !== 'quantile')
    return value === Infinity
      ? found
      : inSteadyState(
          bound,
          { ...found, test: testOf(bound, found, perRun, intervalAt, []) },
          intervalAt,
          all,
        );
  // The runs' own percentiles understate the error if large values come in bursts, so the counts must agree.
  const counted = testOf(bound, found, perRun, () => undefined, counts);
  const { quantile } = bound.metric;
  const own = { ...found, test: unanimous(counted, intervalTest(bound, value, intervalAt)) };
  const steady = inSteadyState(bound, own, tailIntervals(samples, quantile, value), all, narrowed);
  return {
    ...steady,
    test: (standard) => (isRefuted(excesses, standard.confidence) ? 'fail' : steady.test!(standard)),
  };
}

/** The intervals of a percentile that follow from the number of large values in each run, as for a latency. */
function tailIntervals(samples: readonly Sample[], quantile: number, value: number) {
  const known = new Map<number, readonly Tail[]>();
  const countAt = (bound: number) =>
    samples.map((sample) => {
      const { part, count } = countsAbove({ comparison: '<=', bound }, sample);
      return { above: part, count };
    });
  const tailsAt = (bound: number) => known.get(bound) ?? put(known, bound, countAt(bound));
  return (confidence: number): Interval | undefined => {
    const candidates = [value / INTERVAL_GRID.reach];
    while (candidates.at(-1)! < value * INTERVAL_GRID.reach)
      candidates.push(candidates.at(-1)! * INTERVAL_GRID.step);
    return pooledQuantileInterval(candidates, tailsAt, quantile, confidence);
  };
}

/** A percentile that has no value yet will have one after more runs. Twice its minimum sample can usually decide it. */
function withTooFew(
  { metric, text, comparison }: Bound | Measured,
  found: Finding,
  counts: readonly Counts[],
): Finding {
  invariant(metric.kind === 'quantile', 'only a percentile needs a minimum of values');
  const runs = counts.length;
  const above = sumOf(counts, ({ part }) => part) / sumOf(counts, ({ count }) => count);
  const excess = (comparison.startsWith('<') ? 1 : -1) * (above - (1 - metric.quantile));
  const runsNeeded = roundUp(Math.ceil((2 * runs * valuesNeeded(metric.quantile)) / found.checked));
  const maximum = comparison.startsWith('<') && { maximum: `max${text.slice(text.indexOf('('))}` };
  return {
    ...found,
    reason: {
      kind: 'check',
      explanation: found.observed,
      runs,
      runsNeeded,
      ...maximum,
      ...(excess > 0 && { excess }),
    },
    test: () => 'inconclusive',
  };
}

/** Tests a bound by the interval of its metric or, if several runs give none, by what they do show. */
function testOf(
  bound: Bound | Measured,
  { value = Infinity, verdict, sample, interval }: Finding,
  { runs, values }: PerRun,
  intervalAt: IntervalAt,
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

export function countsAbove(bound: Compared, sample: Sample): Counts {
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

// Shows after one or two runs that a bound is violated by a wide margin, so that a hopeless value needs no more runs.
//
// A bound on a percentile or a share allows a share of bad operations: `p99 < 200ms` allows 1 % of slow ones. If the
// bound holds, a run's share of bad operations divided by the allowed share has a mean of at most 1. The probability
// that the product of these ratios ever reaches x is then at most 1/x. This needs only independent runs. It holds for
// any distribution, so bursts, temporary faults and load profiles do not affect it, and neither do repeated checks.
//
// Source: Ville's inequality; Ramdas, Grünwald, Vovk and Shafer, "Game-theoretic statistics and safe anytime-valid
// inference", Statistical Science 38 (2023).

/** Returns a run's share of bad operations divided by the allowed share, or 0 if the run is no evidence. */
function excessOf(bound: Bound, run: Metrics, { clients }: Pick<Scenario, 'clients'>): number {
  const { metric, comparison, of, station, during } = bound;
  const group = clients.find(({ name }) => name === of);
  // In a closed loop, slow runs have fewer operations, so their shares would get too much weight.
  if (group === undefined || group.arrivals.kind === 'closed') return 0;
  if (station !== undefined || during !== 'always') return 0;
  const isUpper = comparison.startsWith('<');
  if (metric.kind === 'quantile') {
    const times = timesOf(run, bound);
    return tailExcess(bound, {
      part: countAbove(times, bound.bound),
      count: countOf(times),
    });
  }
  if (!isShare(bound) || isAbsolute(bound)) return 0;
  const measured = measure(run, bound);
  if (measured.kind !== 'measured' || measured.checked < RUN_OPERATIONS_MIN) return 0;
  return isUpper ? measured.value / bound.bound : (1 - measured.value) / (1 - bound.bound);
}

/** Like {@link excessOf}, for a run in which `part` of `count` values exceed the bound of a percentile. */
const tailExcess = ({ comparison, metric }: Bound | Measured, { part, count }: Counts): number =>
  comparison.startsWith('<') &&
  metric.kind === 'quantile' &&
  metric.quantile < 1 &&
  count >= RUN_OPERATIONS_MIN
    ? part / count / (1 - metric.quantile)
    : 0;

/** Whether the excesses of the runs show a violation with this two-sided confidence. */
const isRefuted = (excesses: readonly number[], confidence: number): boolean =>
  excesses.reduce((product, each) => Math.min(Number.MAX_VALUE, product * each), 1) >= 2 / (1 - confidence);

/** Removes from intervals the values that meet a bound which the excesses refute, so that an interval agrees with the verdict. */
const withoutRefuted =
  ({ comparison, bound }: Compared, excesses: readonly number[]) =>
  (intervalAt: IntervalAt): IntervalAt =>
  (confidence) => {
    const interval = intervalAt(confidence);
    if (interval === undefined || !isRefuted(excesses, confidence)) return interval;
    const beyond = (end: number) => (comparison.startsWith('<') ? Math.max : Math.min)(end, bound);
    return { low: beyond(interval.low), high: beyond(interval.high) };
  };

/**
 * Adjusts the findings on latencies and queue lengths if the runs are too short to reach a steady state.
 *
 * Runs start with empty queues, so short runs underestimate these metrics. Their interval is widened upwards by that
 * bias. A few short runs do not even show their own variance, so a rough range from queueing theory takes its place.
 *
 * @param intervalAt the interval of the metric in runs of this length
 */
function inSteadyState(
  bound: Bound | Measured,
  found: Finding,
  intervalAt: IntervalAt,
  all: Runs,
  narrowed = (own: IntervalAt) => own,
): Finding {
  // The measures of a client group, such as the errors of one region, have no correlation time of their own.
  if (bound.kind === 'measured' && all.merged.clients.has(bound.group)) return found;
  const what = judgedBy(bound);
  const why = whyUnreliable(what, all.steadiness);
  const { value = Infinity, test } = found;
  if (why === undefined || value === Infinity || test === undefined) return found;
  if (why === 'growing') return { ...found, qualifiers: { missing: why } };
  const { missing } = all.steadiness.reliability(what.of, what.station?.resource, what.operation).rough;
  const hasVariance = all.merged.runs >= EMPTY_START.runsForSpread && isOfQueues(what);
  if (hasVariance && missing < EMPTY_START.biasMax) return found;

  const rangeAt = narrowed((confidence) => {
    const measured = all.merged.runs > 1 ? intervalAt(confidence) : undefined;
    if (hasVariance && measured) return { low: measured.low, high: measured.high / (1 - missing) };
    const { low, high } = roughRangeOf(bound, value, confidence, all);
    return { low: Math.max(low, measured?.low ?? 0), high };
  });
  const byRange = intervalTest(boundedBy(bound)!, value, rangeAt);
  // The bias cannot explain a value that is too high.
  const isTooHigh = all.merged.runs > 1 && value > bound.bound;
  const combined: Test = (standard) => {
    const verdict = byRange(standard);
    return verdict === 'inconclusive' && isTooHigh ? (test(standard) ?? verdict) : verdict;
  };
  const reported = reportedInterval(boundedBy(bound)!, value, rangeAt, all.early);
  return { ...found, ...reported, test: combined, isRough: true };
}

const judgedBy = (bound: Bound | Measured): Judged =>
  bound.kind === 'bound'
    ? bound
    : { metric: bound.metric, of: bound.group, operation: bound.measure, station: undefined };

/** The possible steady-state values of the metric. */
function roughRangeOf(
  bound: Bound | Measured,
  value: number,
  confidence: number,
  { steadiness, merged }: PooledRuns,
): Interval {
  const what = judgedBy(bound);
  const { metric, of, operation, station } = what;
  // Utilisation and throughput rise while a station fills, so the observed value is only a lower bound.
  if (!isOfQueues(what)) return { low: value, high: Infinity };
  const { independent, missing } = steadiness.reliability(of, station?.resource, operation).rough;
  if (metric.kind === 'delayed') {
    const error = independent === 0 ? 1 : shareError(value, independent, confidence);
    return { low: value - error, high: (value + error) / (1 - missing) };
  }
  const { low, high } = roughRange(
    value,
    independent,
    metric.kind === 'quantile' ? metric.quantile : undefined,
    confidence,
  );
  // Queueing only adds to the time that even the fastest request needs.
  const fastest =
    bound.kind === 'bound' && unitOf(bound) === 'duration' ? (minOf(timesOf(merged, bound)) ?? 0) : 0;
  return { low: Math.max(low, fastest), high: high / (1 - missing) };
}
