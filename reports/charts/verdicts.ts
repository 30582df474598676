/** Ranks the expectations of a run that set a bound, and states each verdict as the title of a chart. */

import type { BoundSubject } from '../../src/analysis/results/bound-subject.js';
import type {
  ExpectationResult,
  MetricResult,
  ReportData,
  Result,
} from '../../src/analysis/results/result.js';
import { inReportOrder } from '../../src/analysis/results/subject.js';
import { brief, briefValue, capital, counted, quantileName, range, seconds } from './text.js';

export interface Bounded extends ExpectationResult {
  readonly metric: MetricResult;
  /** Present if the metric belongs to a client group or a resource. */
  readonly series: BoundSubject | undefined;
}

export type BoundedSeries = Bounded & { readonly series: BoundSubject };

const RANK = { fail: 0, inconclusive: 1, pass: 2 };
const NAMES: Readonly<Partial<Record<BoundSubject['statistic']['kind'], string>>> = {
  availability: 'Availability',
  errors: 'Error rate',
  throughput: 'Throughput',
  utilisation: 'Utilisation',
  queue: 'Mean queue length',
};

/**
 * Lists the expectations that set a bound: failed ones first, then inconclusive ones, then passing ones in report
 * order.
 */
export function boundsOf({ result, detail, bounds = [] }: ReportData): Bounded[] {
  const passing = inReportOrder(result.expectations.filter(({ verdict }) => verdict === 'pass'));
  const rank = ({ text, verdict }: ExpectationResult) =>
    text === detail.failure?.expectation ? -1 : RANK[verdict];
  const others = result.expectations.filter((each) => !passing.includes(each));
  return [...passing, ...others]
    .sort((a, b) => rank(a) - rank(b))
    .flatMap(({ metric, ...rest }) =>
      metric === undefined
        ? []
        : [{ ...rest, metric, series: bounds.find(({ text }) => text === rest.text) }],
    );
}

/** The bounds whose metric `matches`, in the same order. */
export const boundsOn = (data: ReportData, matches: (series: BoundSubject) => boolean): BoundedSeries[] =>
  boundsOf(data).flatMap(({ series, ...rest }) =>
    series && !rest.metric.isOfPeriod && matches(series) ? [{ ...rest, series }] : [],
  );

/** Names the operations of a series, such as `shoppers` or `shoppers.browse`. */
export const populationOf = ({ of, operation }: Pick<BoundSubject, 'of' | 'operation'>): string =>
  operation === 'all' ? of : `${of}.${operation}`;

/** The name of a latency statistic, such as `p99` or `mean`. */
export const statisticName = ({ statistic }: BoundSubject): string =>
  statistic.kind === 'quantile' ? quantileName(statistic.quantile) : statistic.kind;

export const isLatency = ({ statistic }: BoundSubject): boolean =>
  ['quantile', 'mean', 'max'].includes(statistic.kind);

/** Whether a value is on the wrong side of the bound. */
export const violates = ({ better, bound }: MetricResult, value: number): boolean =>
  better === 'lower' ? value > bound : value < bound;

/** For example `p99 latency of shoppers is 412 ms, within the bound of 500 ms`. */
export function verdictTitle(bounded: Bounded): string {
  const { text, verdict, observed, metric, series, isCutShort } = bounded;
  const { value, unit, better, missing } = metric;
  const subject = subjectOf(bounded);
  const bound = brief(metric.bound, unit);
  const stated = `${subject} is ${briefValue(metric, unit)}${isCutShort ? ' so far' : ''}`;
  if (value !== null && verdict === 'pass')
    return `${stated}, ${better === 'lower' ? 'within the bound' : 'which meets the minimum'} of ${bound}`;
  if (value !== null && verdict === 'inconclusive')
    return `${stated}, which is inconclusive for the ${better === 'lower' ? 'bound' : 'minimum'} of ${bound}`;
  if (value !== null && verdict === 'fail' && violates(metric, value))
    return `${stated}, ${better === 'lower' ? 'above the bound' : 'below the minimum'} of ${bound}`;
  if (
    verdict === 'fail' &&
    series?.statistic.kind === 'quantile' &&
    !series.isWindowed &&
    (missing === 'timeout' || missing === 'failed')
  )
    return `${subject} misses the bound of ${bound}: over ${brief(1 - series.statistic.quantile, 'ratio')} of requests fail`;
  if (verdict === 'fail' && missing === 'growing')
    return `${subject} keeps growing, and misses the bound of ${bound}`;
  return `${text} ${verdict === 'inconclusive' ? 'is inconclusive' : verdict === 'fail' ? 'fails' : 'holds'}: ${observed}`;
}

/** States the confidence interval of a metric, if it has one. */
export function intervalText(
  { ciLow, ciHigh, unit, maximum }: MetricResult,
  { seeds, uncertainty }: Pick<Result, 'seeds' | 'uncertainty'>,
): string | false {
  if (ciLow === null || ciHigh === null || maximum || ciLow === ciHigh) return false;
  return `The 95 % confidence interval over ${counted(seeds.length, 'run')}${uncertainty ? ' and the measured inputs' : ''} is ${range(ciLow, ciHigh, unit)}.`;
}

function subjectOf({ metric, series }: Bounded): string {
  if (series === undefined || series.isWindowed) return metric.name;
  const latency = `${series.statistic.kind === 'quantile' ? statisticName(series) : capital(statisticName(series))} ${series.measuredAt === 'wait' ? 'waiting time' : 'latency'}`;
  const name = isLatency(series) ? latency : NAMES[series.statistic.kind];
  if (name === undefined) return metric.name;
  return `${name} of ${populationOf(series)}${periodOf({ metric, series })}`;
}

/** The part of the run that a value covers, such as ` during faults`. It is empty for the whole run. */
export function periodOf({ metric: { period }, series }: Pick<BoundedSeries, 'metric' | 'series'>): string {
  if (series.during !== 'always') return ` ${series.during}`;
  return period ? ` from ${seconds(period.from_s)} to ${seconds(period.to_s)}` : '';
}
