/**
 * Bounds on a model's own measures: `max(db.rto) < 5s`, `mean(db.stale) < 1%`.
 *
 * Judged from the values of one run, or of all runs together.
 */

import { type Judgement, judgedNothing, judgement } from '../../analysis/check/judgement.js';
import {
  formatBeside,
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantile,
  formatRatio,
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
import { ANSWERED_MIN } from './bound.js';
import type { Compared } from './holds.js';
import { holds } from './holds.js';
import type { FigureMetric } from './metrics.js';
import { NOT_NEGATIVE, SHARES, spreadText } from './spread.js';

export interface Measured extends Compared {
  readonly kind: 'measured';
  readonly text: string;
  readonly metric: FigureMetric;
  readonly group: string;
  /** Key of the measure. */
  readonly measure: string;
  readonly unit: 'duration' | 'ratio' | 'count';
}

const FORMATS = { duration: formatDuration, ratio: formatRatio, count: formatNumber };

/** Values of the measure. */
export const figuresIn = ({ group, measure }: Measured, measures: readonly MeasureRecord[]): Sample =>
  pooled(measures.filter((each) => each.group === group && each.key === measure));

/** @param intervalOf the figure's confidence interval, for display only */
export function judgeMeasured(
  expectation: Measured,
  figures: Sample,
  intervalOf: (value: number) => Interval | undefined = () => undefined,
): Judgement {
  const { group, measure, metric, unit, bound } = expectation;
  const count = sizeOf(figures);
  if (count === 0) return judgedNothing(`${group}.${measure} was never measured`);
  const missing = whyMissing(expectation, figures);
  if (missing !== undefined)
    return holds(expectation, Infinity)
      ? judgement('pass', missing, count, { value: Infinity })
      : judgement('fail', missing, count, { value: Infinity, reason: `there is ${missing}` });
  if (metric.kind === 'quantile' && count < valuesNeeded(metric.quantile)) {
    const reason = tooFewText('figures', count, metric.quantile);
    return judgement('inconclusive', reason, count, { reason });
  }
  const value = figureOf(metric, figures);
  const format = FORMATS[unit];
  const isNotNegative =
    figures.values.every((each) => each >= 0) && !figures.bins?.some(({ max }) => max < 0);
  const others = isNotNegative ? NOT_NEGATIVE : { low: -Infinity, high: Infinity };
  const figure = formatBeside(value, bound, format);
  const spread = spreadText(value, intervalOf(value), unit === 'ratio' ? SHARES : others, format);
  const observed = `${figure}${spread} (${formatCount(count, 'figure')}${unfinishedText(figures)})`;
  return holds(expectation, value)
    ? judgement('pass', observed, count, { value })
    : judgement('fail', observed, count, { value, reason: `observed ${observed}` });
}

const unfinishedText = ({ unfinished = 0 }: Sample): string =>
  unfinished === 0 ? '' : `, of which ${formatCount(unfinished)} never finished`;

/**
 * Explains a statistic that does not exist because work never finished. A mean needs the same share of finished work as
 * that of latencies.
 */
function whyMissing({ metric, unit }: Measured, figures: Sample): string | undefined {
  const { unfinished = 0 } = figures;
  const [count, finished] = [sizeOf(figures), sizeOf(finishedOf(figures))];
  const quantile = metric.kind === 'quantile' ? metric.quantile : 1;
  if (metric.kind === 'mean' ? finished / count >= ANSWERED_MIN : !isUnfinished(figures, quantile))
    return undefined;
  const name = metric.kind === 'quantile' ? formatQuantile(quantile) : metric.kind;
  const why = `no ${name}, as ${formatCount(unfinished)} of ${formatCount(count)} never finished`;
  if (finished === 0) return why;
  const value = metric.kind === 'mean' ? sampleMean(figures) : finishedQuantile(sorted(figures), quantile);
  return `${why}; ${name} of the successful ones: ${value === undefined ? 'too few' : FORMATS[unit](value)}`;
}

function figureOf(metric: Measured['metric'], figures: Sample): number {
  if (metric.kind === 'mean') return sampleMean(figures);
  return orderStatistic(sorted(figures), metric.kind === 'max' ? 1 : metric.quantile);
}
