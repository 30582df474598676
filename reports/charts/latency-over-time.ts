/** Latency over time: one panel per quantile, one line per operation. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { valueScale } from './axes.js';
import { notDrawn, runFrame, sentences } from './frame.js';
import { ARROWS_LEGEND, latencyText, raised, slower } from './lower-bounds.js';
import { metricsIn } from './marks.js';
import { atMost, listed, number, quantileName, seconds } from './text.js';
import { SERIES } from './theme.js';
import { timelineOf, windowPanels } from './windows.js';

type Window = ReportData['latencyOverTime'][number];

export const latencyOverTime: Chart = {
  name: 'latency-over-time',
  title: 'Latency over time',
  question: 'When was latency high, and was there a fault at that time?',
  howToRead,
  needs: 'time windows with enough operations for a percentile',
  applies: (data) => data.latencyOverTime.length > 0,
  spec,
};

const isMissing = ({ missing }: Window): boolean => missing !== undefined;

/** Lists the quantiles that could be measured in at least one time window. If there are none, lists all quantiles. */
function quantilesOf(rows: readonly Window[]): number[] {
  const measured = rows.filter((row) => !isMissing(row));
  const drawn = measured.length > 0 ? measured : rows;
  return [...new Set(drawn.map((row) => row.quantile))].sort((a, b) => a - b);
}

/** Describes the quantiles that are drawn, which depend on the number of operations per window. */
function howToRead({ latencyOverTime: rows }: ReportData): string {
  const meanings = quantilesOf(rows).map(
    (q) => `${quantileName(q)} (${number(100 * q)} of 100 operations were faster)`,
  );
  const panels = meanings.length < 2 ? 'the panel shows' : 'the panels show, from top to bottom,';
  return sentences(
    `Each line is one operation; ${panels} ${listed(meanings)}.`,
    'A quantile is drawn where a window has enough operations for it. Elsewhere the line has a gap.',
    rows.some(isMissing) && ARROWS_LEGEND,
    'Grey bands are faults.',
  );
}

function spec(data: ReportData): Spec {
  const { kept, dropped } = keepSeries(data.latencyOverTime);
  const nameOf = seriesName(data);
  const names = [...new Set(kept.map(nameOf))];
  const quantiles = quantilesOf(kept);
  const timeline = timelineOf(data, kept);
  const panels = quantiles.map((quantile) => {
    const rows = raised(kept.filter((row) => row.quantile === quantile)).map((row) => {
      const { time_s, latency_ms, missing } = row;
      return { series: nameOf(row), time_s, latency_ms, ...(missing && { missing }) };
    });
    return { rows, y: valueScale(metricsIn(rows, 'latency_ms'), `${quantileName(quantile)} latency (ms)`) };
  });
  return runFrame(
    data,
    {
      title: `Latency of ${names.length === 1 ? names[0] : 'operations'} over time, by ${listed(quantiles.map(quantileName))} in windows of ${seconds(timeline.step)}`,
      subtitle: [
        peak(kept, quantiles.at(-1)!, nameOf, timeline.step),
        kept.some(isMissing) && ARROWS_LEGEND,
        notDrawn(dropped, 'more operation'),
      ],
      span: timeline.span,
    },
    windowPanels(data, timeline, panels, {
      names,
      legend: 'operation',
      statistic: 'latency_ms',
      height: 190,
    }),
  );
}

/** Names a series by its operation, and adds the client's name if there are several clients. */
function seriesName(data: ReportData): (row: Window) => string {
  const several = new Set(data.latencyOverTime.map((row) => row.client)).size > 1;
  return (row) => (several ? `${row.client} ${row.operation}` : row.operation);
}

/** Keeps the series with the most operations, as many as there are colours. */
function keepSeries(rows: readonly Window[]): { kept: readonly Window[]; dropped: number } {
  const counts = new Map<string, number>();
  const key = (row: Window): string => JSON.stringify([row.client, row.operation]);
  for (const row of rows) counts.set(key(row), (counts.get(key(row)) ?? 0) + row.operations);
  const all = [...counts.keys()];
  const most = all.toSorted((a, b) => counts.get(b)! - counts.get(a)! || (a < b ? -1 : 1));
  const chosen = atMost(all, SERIES.length, most);
  return { kept: rows.filter((row) => chosen.includes(key(row))), dropped: all.length - chosen.length };
}

/** Describes the time window with the highest latency. A percentile that includes failed operations counts as highest. */
function peak(
  rows: readonly Window[],
  quantile: number,
  nameOf: (row: Window) => string,
  step: number,
): string {
  const own = rows.filter((row) => row.quantile === quantile);
  const worst = own.toSorted(slower)[0]!;
  const open = own.filter(isMissing).length;
  const more = open > 1 ? `, and in ${open - 1} more windows` : '';
  return `Highest ${quantileName(quantile)}: ${latencyText(worst)} (${nameOf(worst)}), between ${seconds(worst.time_s)} and ${seconds(worst.time_s + step)}${more}.`;
}
