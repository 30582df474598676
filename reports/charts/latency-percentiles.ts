/** Charts latency by percentile, on a logarithmic axis on which p90, p99 and p99.9 are evenly spaced. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { tidy, valueScale } from './axes.js';
import { byName, notDrawn, runFrame, sentences } from './frame.js';
import { type LatencyRow, latencyCurves } from './latency-curves.js';
import { latencyText } from './lower-bounds.js';
import { curves, marksLegend, metricsIn } from './marks.js';
import { quantileName } from './text.js';
import { WIDTH } from './theme.js';

/** Up to this many percentiles, all are labelled. */
const TICKS_MAX = 8;

export const latencyPercentiles: Chart = {
  name: 'latency-percentiles',
  title: 'Latency percentiles',
  question: 'How slow are the slowest operations?',
  howToRead: (data) =>
    sentences(
      'At p99, one operation in a hundred is slower than the plotted latency. At p99.9, one in a thousand is slower.',
      ...marksLegend(latencyCurves(data).rows, 'Dashed', 'Shaded'),
    ),
  needs: 'successful operations',
  applies: (data) => latencyCurves(data).rows.length > 0,
  spec,
};

function spec(data: ReportData): Spec {
  const { names, rows: all, left } = latencyCurves(data);
  // The reciprocal of 1 - q: 2 at p50, 100 at p99.
  const rows = all.map((row) => ({ ...row, one_in: tidy(1 / (1 - row.quantile)) }));
  const encoding = {
    x: {
      field: 'one_in',
      type: 'quantitative',
      scale: { type: 'log', nice: false },
      axis: nines(rows.map((row) => row.one_in)),
    },
    y: valueScale(metricsIn(rows, 'latency_ms'), 'latency (ms)'),
    color: byName('series', names, 'operation'),
  };
  return runFrame(
    data,
    {
      title: 'Latency by percentile',
      subtitle: [highest(all), ...marksLegend(rows, 'Dashed'), notDrawn(left, 'more operation')],
    },
    {
      width: WIDTH,
      height: 300,
      layer: curves(rows, encoding, { statistic: 'latency_ms', mark: { point: { size: 40 } } }),
    },
  );
}

/** Ticks at p50, p90, p99, … as far as the data goes. */
function nines(values: readonly number[]): Spec {
  const all = [...new Set(values)].sort((a, b) => a - b);
  const usual = all.filter((value) => [2, 10, 100, 1000, 10_000, 100_000].includes(value));
  return {
    title: 'percentile of operations, slowest to the right',
    values: all.length > TICKS_MAX && usual.length > 1 ? usual : all,
    // Hides the rounding error of the reciprocal.
    labelExpr: "'p' + format(100 - 100 / datum.value, '.3~f')",
    labelFlush: false,
  };
}

/** Summarises the highest percentile, for example `p99: read 4.1 ms, write 7.9 ms.` */
function highest(rows: readonly LatencyRow[]): string | false {
  const at = [0.99, 0.95, 0.9, 0.5].find((quantile) => rows.some((row) => row.quantile === quantile));
  if (at === undefined) return false;
  const parts = rows.filter((row) => row.quantile === at).slice(0, 4);
  return `${quantileName(at)}: ${parts.map((row) => `${row.series} ${latencyText(row)}`).join(', ')}.`;
}
