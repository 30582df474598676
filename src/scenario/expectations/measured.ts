/**
 * Bounds on the measures that a model defines, such as `max(db.write-outage) < 5s` or `mean(db.stale) < 1%`.
 *
 * A bound can be evaluated on the values of one run or of all runs together.
 */

import { type Evaluation, evaluation, nothingChecked } from '../../analysis/check/evaluation.js';
import {
  formatBeside,
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantile,
  formatRate,
  formatRatio,
  withLowerBound,
} from '../../analysis/format.js';
import { valuesNeeded } from '../../analysis/metrics/histogram.js';
import { tooFewText } from '../../analysis/metrics/measure.js';
import {
  finishedOf,
  finishedQuantile,
  isUnfinished,
  orderStatistic,
  pooled,
  type Sample,
  sampleMean,
  sizeOf,
  sorted,
} from '../../analysis/metrics/sample.js';
import type { MeasureRecord } from '../../analysis/run-record.js';
import type { Interval } from '../../analysis/stats/interval.js';
import { greatest } from '../../kernel/collect.js';
import { SECOND } from '../../kernel/time.js';
import { END_TO_END } from '../../model/end-to-end.js';
import { isOfWholeGroup, isSampled } from '../../sim/world/part-measures.js';
import { SUCCEEDED_MIN } from './bound.js';
import { type Compared, holds } from './holds.js';
import type { MeasureMetric } from './metrics.js';
import { NOT_NEGATIVE, SHARES, spreadText } from './spread.js';

export interface Measured extends Compared {
  readonly kind: 'measured';
  readonly text: string;
  readonly metric: MeasureMetric;
  readonly group: string;
  /** Key of the measure. */
  readonly measure: string;
  readonly unit: 'duration' | 'ratio' | 'count' | 'rate';
  /** Set if the statistic and the measure were written as one name, such as `hit-ratio`. */
  readonly name?: string;
  /** The class of keys to which the measure is restricted. */
  readonly keyClass?: string;
  /** See `MeasureSpec`. */
  readonly isAmount?: true;
  readonly countsFailures?: true;
  readonly never?: string;
  readonly onlyAfter?: string;
  readonly chart?: string;
}

const FORMATS = { duration: formatDuration, ratio: formatRatio, count: formatNumber, rate: formatRate };

/** Returns the recorded values of the measure that the bound refers to. */
export const metricsIn = ({ group, measure }: Measured, measures: readonly MeasureRecord[]): Sample =>
  pooled(measures.filter((each) => each.group === group && each.key === measure));

/** @param intervalOf the value's confidence interval, for display only */
export function evaluateMeasured(
  expectation: Measured,
  metrics: Sample,
  intervalOf?: (value: number) => Interval | undefined,
): Evaluation {
  const { undecided = [] } = metrics;
  if (undecided.length === 0) return evaluateDecided(expectation, metrics, intervalOf);
  const { unit } = expectation;
  const at = (end: End) => evaluateDecided(expectation, extremeOf(unit, metrics, end));
  const low = at('low');
  const high = at('high');
  const some = `${formatCount(undecided.length)} of ${formatCount(low.checked, 'case')}`;
  const open = `the run ended before ${some} ${undecided.length === 1 ? 'was' : 'were'} decided`;
  if (low.verdict !== high.verdict && expectation.measure === END_TO_END) {
    const untraced = `${some} cannot be traced back to a client or a schedule`;
    const reason = `${untraced}, because a model sent the messages on its own account. Bound each stage instead`;
    return evaluation('inconclusive', untraced, low.checked, { reason });
  }
  if (low.verdict !== high.verdict) {
    const age =
      unit === 'duration'
        ? `, when the value was at least ${formatDuration(greatest(undecided, (each) => each)!)}`
        : '';
    const reason = `${open}${age}. Lengthen the run by increasing its duration`;
    return evaluation('inconclusive', open, low.checked, { reason, idle: 'too short' });
  }
  if (unit === 'duration' || low.verdict === 'inconclusive') return high;
  const end = nearerEnd(expectation, metrics);
  const nearer = end === 'low' ? low : high;
  const observed = `at ${end === 'low' ? 'least' : 'most'} ${nearer.observed}; ${open}`;
  return { ...nearer, observed, reason: nearer.reason && `observed ${observed}` };
}

/**
 * Returns the sample of a share for each run. Undecided cases take the value least favourable to the verdict, so that
 * the verdict cannot depend on them.
 */
export function sharesByRun(bound: Measured, runs: readonly (readonly MeasureRecord[])[]): readonly Sample[] {
  const samples = runs.map((run) => metricsIn(bound, run));
  if (!samples.some(({ undecided }) => undecided)) return samples;
  const end = nearerEnd(bound, pooled(samples));
  return samples.map((sample) => extremeOf(bound.unit, sample, end));
}

type End = 'low' | 'high';

/** Returns the sample that results if all undecided cases take their lowest (or highest) possible value. */
function extremeOf(unit: Measured['unit'], { undecided = [], ...sample }: Sample, end: End): Sample {
  const { values, unfinished = 0 } = sample;
  if (unit !== 'duration')
    return { ...sample, values: [...values, ...undecided.map(() => (end === 'low' ? 0 : 1))] };
  return end === 'high'
    ? sample
    : {
        ...sample,
        values: [...values, ...undecided],
        unfinished: Math.max(0, unfinished - undecided.length),
      };
}

/**
 * Undecided cases give a share a range of possible values. Returns the end of that range that is nearer to the bound.
 */
function nearerEnd({ unit, metric, bound }: Measured, sample: Sample): End {
  const distance = (end: End) => Math.abs(metricOf(metric, extremeOf(unit, sample, end)) - bound);
  return distance('low') <= distance('high') ? 'low' : 'high';
}

function evaluateDecided(
  expectation: Measured,
  metrics: Sample,
  intervalOf: (value: number) => Interval | undefined = () => undefined,
): Evaluation {
  const { group, measure, metric, unit, bound, onlyAfter } = expectation;
  const count = sizeOf(metrics);
  if (count === 0 && onlyAfter !== undefined) {
    const reason = `${group}.${measure} is measured only after ${onlyAfter}, and there was none`;
    return evaluation('inconclusive', 'not measured', 0, { reason, idle: 'nothing to check' });
  }
  if (count === 0)
    return nothingChecked(
      isOfWholeGroup(measure)
        ? `${group} did no work`
        : `${expectation.name ? `${expectation.name}(${group})` : `${group}.${measure}`} was never measured`,
    );
  const missing = whyMissing(expectation, metrics);
  if (missing !== undefined)
    return holds(expectation, Infinity)
      ? evaluation('pass', missing, count, { value: Infinity })
      : evaluation('fail', missing, count, {
          value: Infinity,
          reason: expectation.never ? missing : `there is ${missing}`,
        });
  if (metric.kind === 'quantile' && count < valuesNeeded(metric.quantile)) {
    const reason = tooFewText('samples', count, metric.quantile);
    return evaluation('inconclusive', reason, count, { reason });
  }
  const value = metricOf(metric, metrics);
  const format = FORMATS[unit];
  const isNotNegative =
    metrics.values.every((each) => each >= 0) && !metrics.bins?.some(({ max }) => max < 0);
  const others = isNotNegative ? NOT_NEGATIVE : { low: -Infinity, high: Infinity };
  const statistic = formatBeside(value, bound, format);
  const spread = spreadText(
    value,
    intervalOf(value),
    unit === 'ratio' && !expectation.isAmount ? SHARES : others,
    format,
  );
  const samples = isSampled(measure) ? '' : ` (${formatCount(count, 'sample')}${unfinishedText(metrics)})`;
  const observed = statistic + spread + samples;
  if (!holds(expectation, value)) {
    const isLowerBound = metric.kind === 'max' && metrics.overdue?.ages.some((age) => age >= value);
    const marked = withLowerBound(observed, { isLowerBound });
    return evaluation('fail', marked, count, {
      value,
      ...(isLowerBound && { isLowerBound }),
      reason: `observed ${marked}`,
    });
  }
  if (!restsOnOverdue(expectation, metrics)) return evaluation('pass', observed, count, { value });
  const { ages, at } = metrics.overdue!;
  const reason = overdueText(ages.length, at, bound);
  return evaluation('inconclusive', `at least ${observed}`, count, {
    value,
    reason,
    durationNeeded: at + bound,
  });
}

/** Whether a bound that holds would be violated if the overdue work never finished. */
function restsOnOverdue(expectation: Measured, metrics: Sample): boolean {
  const { metric } = expectation;
  const { overdue, unfinished = 0 } = metrics;
  if (overdue === undefined || holds(expectation, Infinity)) return false;
  const count = sizeOf(metrics);
  if (metric.kind === 'mean') return 1 - (unfinished + overdue.ages.length) / count < SUCCEEDED_MIN;
  const share = overdue.ages.filter((age) => holds(expectation, age)).length / count;
  const quantile = metric.kind === 'max' ? 1 : metric.quantile;
  return !holds(expectation, orderStatistic(sorted(metrics), quantile + share));
}

/**
 * For a bound on every window or every key, which has passed. One of these may consist of overdue work alone, so the bound
 * stays open however little of that work there is.
 */
export function unlessOverdue(
  passed: Evaluation,
  inner: Measured,
  measures: readonly MeasureRecord[],
): Evaluation {
  const { overdue } = metricsIn(inner, measures);
  if (overdue === undefined || holds(inner, Infinity)) return passed;
  const { at } = overdue;
  const count = overdue.ages.length;
  return count === 0
    ? passed
    : {
        ...passed,
        verdict: 'inconclusive',
        reason: overdueText(count, at, inner.bound),
        durationNeeded: at + inner.bound,
      };
}

/** By the suggested time, the messages that were waiting at the instant `at` have finished or exceeded the bound. */
function overdueText(count: number, at: number, bound: number): string {
  const waiting = `${formatCount(count, 'message')} had been waiting unusually long when the run ended`;
  return `${waiting}. To see whether they finish in time, use --set duration=${Math.ceil((at + bound) / SECOND)}s`;
}

const unfinishedText = ({ unfinished = 0 }: Sample): string =>
  unfinished === 0 ? '' : `, of which ${formatCount(unfinished)} never finished`;

/**
 * Explains why a statistic is undefined because some measured work never finished. A mean is defined only if at least
 * the fraction `SUCCEEDED_MIN` of the work finished.
 */
function whyMissing({ metric, unit, never }: Measured, metrics: Sample): string | undefined {
  const { unfinished = 0 } = metrics;
  const count = sizeOf(metrics);
  const finished = sizeOf(finishedOf(metrics));
  const quantile = metric.kind === 'quantile' ? metric.quantile : 1;
  if (metric.kind === 'mean' ? finished / count >= SUCCEEDED_MIN : !isUnfinished(metrics, quantile))
    return undefined;
  const name = metric.kind === 'quantile' ? formatQuantile(quantile) : metric.kind;
  const some = `${formatCount(unfinished)} of ${formatCount(count)}`;
  const why =
    never === undefined
      ? `no ${name}, as ${some} never finished`
      : `${never}${count === 1 ? '' : ` in ${some} cases`}`;
  if (finished === 0) return why;
  const value = metric.kind === 'mean' ? sampleMean(metrics) : finishedQuantile(sorted(metrics), quantile);
  return `${why}; ${name} of the ${never ? 'others' : 'successful ones'}: ${value === undefined ? 'too few' : FORMATS[unit](value)}`;
}

function metricOf(metric: Measured['metric'], metrics: Sample): number {
  if (metric.kind === 'mean') return sampleMean(metrics);
  return orderStatistic(sorted(metrics), metric.kind === 'max' ? 1 : metric.quantile);
}
