/** The panel that shows the share of requests that failed or timed out, with the bound on availability if there is one. */

import type { BoundSeries } from '../../src/analysis/results/bound-series.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { groupedBy, sumOf } from '../../src/kernel/collect.js';
import { quantity } from './text.js';
import { FAILING, SERIES } from './theme.js';
import { boundsOn, populationOf } from './verdicts.js';
import { atTime, type Line, type Panel, type Point, peakOf, windowStep } from './windows.js';

const ERRORS = { color: FAILING, isFilled: true };

export const isOfErrors = ({ statistic, measuredAt }: BoundSeries): boolean =>
  measuredAt === 'client' && (statistic.kind === 'availability' || statistic.kind === 'errors');

/** The error rate of the operations that a bound covers, grouped by their start time. */
export const errorsOf = (series: BoundSeries): Line => ({
  ...ERRORS,
  name: populationOf(series),
  step: windowStep(series.errors),
  points: series.errors,
});

/** The combined error rate of these client groups, with operations grouped by their end time. */
export function errorsOfClients({ throughputOverTime: all }: ReportData, clients: readonly string[]): Line {
  const own = all.filter(({ client }) => clients.includes(client));
  const points = [...groupedBy(own, ({ time_s }) => time_s)].map(([time_s, rows]): Point => {
    const ended = sumOf(rows, (row) => row.rate_per_s);
    const failed = sumOf(rows, (row) => (row.outcome === 'ok' ? 0 : row.rate_per_s));
    return { time_s, value: ended === 0 ? null : failed / ended };
  });
  return {
    ...ERRORS,
    name: clients.join(', '),
    step: windowStep(all),
    points: points.sort((a, b) => a.time_s - b.time_s),
  };
}

export const hasErrors = ({ points }: Line): boolean => points.some(({ value }) => (value ?? 0) > 0);

export function errorPanel(data: ReportData, line: Line, height: number): Panel {
  const bounds = boundsOn(data, (series) => isOfErrors(series) && populationOf(series) === line.name)
    .slice(0, 1)
    .map((bound) => {
      if (bound.series.statistic.kind === 'errors') return bound;
      const value = 1 - bound.metric.bound;
      return { ...bound, value, label: `bound ${quantity(value, 'ratio')}` };
    });
  return {
    title: 'error rate',
    unit: 'ratio',
    height,
    lines: [hasErrors(line) ? line : { ...line, color: SERIES[0]! }],
    bounds,
  };
}

/** For example `The error rate reaches 42 % at 31 s.` */
export function errorText(line: Line): string {
  const peak = peakOf(line.points);
  if (!peak?.value) return 'No request fails.';
  return `The error rate reaches ${quantity(Number(peak.value.toPrecision(2)), 'ratio')} ${atTime(peak)}.`;
}
