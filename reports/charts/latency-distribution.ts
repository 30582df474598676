/** Charts the cumulative distribution of latency, with a second panel that shows the tail on a logarithmic scale. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { highest, logTicks, metricsUpTo, shareAxis, spreadsWidely, tidy } from './axes.js';
import { byName, notDrawn, runFrame, sentences } from './frame.js';
import { type LatencyRow, latencyCurves } from './latency-curves.js';
import { curves, marksLegend, metricsIn } from './marks.js';
import { quantity } from './text.js';
import { WIDTH } from './theme.js';

export const latencyDistribution: Chart = {
  name: 'latency-distribution',
  title: 'Latency distribution',
  question: 'What share of operations succeeds within a given time, and how long is the tail?',
  howToRead: (data) =>
    sentences(
      'Top: the share of operations that succeed within a given latency (the cumulative distribution).',
      'Bottom: the share that takes longer, on a logarithmic y axis. A curve that reaches far to the right has a heavy tail.',
      ...marksLegend(latencyCurves(data).rows, 'Dashed', 'Shaded'),
    ),
  needs: 'enough successful operations to compute percentiles',
  applies: (data) => new Set(latencyCurves(data).rows.map(({ quantile }) => quantile)).size > 1,
  finding,
  spec,
};

/**
 * States the main finding, for example `Latency: half succeed within 1.2 ms, 1 in 100 takes longer than 44 ms, 1 in
 * 1,000 longer than 270 ms`.
 */
function finding(data: ReportData): string {
  const { names, rows } = latencyCurves(data);
  const curve = rows.filter(({ series }) => series === names[0]);
  const last = curve.at(-1)!;
  const parts = [
    [0.5, 'half succeed within'],
    [0.99, '1 in 100 takes longer than'],
    [0.999, '1 in 1,000 longer than'],
  ] as const;
  const statements = parts.flatMap(([quantile, description]) => {
    const at = curve.find((row) => row.quantile === quantile && row.missing === undefined);
    return at === undefined ? [] : [`${description} ${quantity(at.latency_ms, 'ms')}`];
  });
  if (last.missing !== undefined) statements.push(`more than ${quantity(1 - last.quantile, 'ratio')} fail`);
  const what = names[0] === 'all' ? 'Latency' : `Latency of ${names[0]}`;
  return `${what}: ${statements.length === 0 ? 'its distribution' : statements.join(', ')}`;
}

function spec(data: ReportData): Spec {
  const { names, rows, left } = latencyCurves(data);
  const panel = (last: boolean, y: Spec, shareOf: (quantile: number) => number): Spec => {
    const encoding = {
      x: latencyAxis(rows, last ? 'latency (ms)' : null),
      y: { ...y, field: 'share' },
      color: byName('series', names, 'operation'),
      order: { field: 'share', type: 'quantitative' },
    };
    const shares = rows.map((row) => ({ ...row, share: shareOf(row.quantile) }));
    const layer = curves(shares, encoding, { statistic: 'latency_ms', along: 'x' });
    return { width: WIDTH, height: 210, layer };
  };
  return runFrame(
    data,
    { title: finding(data), subtitle: [...marksLegend(rows, 'Dashed'), notDrawn(left, 'more operation')] },
    {
      vconcat: [
        panel(false, shareAxis('share succeeded'), (quantile) => quantile),
        panel(true, tailAxis(rows), (quantile) => tidy(1 - quantile)),
      ],
    },
  );
}

function latencyAxis(rows: readonly LatencyRow[], title: string | null): Spec {
  const latencies = metricsIn(rows, 'latency_ms').filter((latency) => latency > 0);
  const high = highest(latencies);
  if (!spreadsWidely(latencies)) {
    const { axis, ...scale } = metricsUpTo(high, title);
    return { ...scale, axis: { ...(axis as Spec), tickCount: 10 } };
  }
  const low = latencies.reduce((a, b) => Math.min(a, b));
  const domain = [tidy(low / 1.1), tidy(high * 1.1)] as const;
  const values = logTicks(low, high).filter((tick) => tick >= domain[0] && tick <= domain[1]);
  return {
    type: 'quantitative',
    scale: { type: 'log', domain: [...domain], nice: false, clamp: true },
    axis: { title: title && `${title}, log scale`, values, format: ',.12~g', labelOverlap: 'greedy' },
  };
}

/** A logarithmic axis for the tail, with the smallest share of operations at the bottom. */
function tailAxis(rows: readonly LatencyRow[]): Spec {
  const rarest = rows.reduce((min, { quantile }) => Math.min(min, 1 - quantile), 0.1);
  const ticks = [1];
  while (ticks.at(-1)! > rarest * 1.000001 && ticks.length < 13) ticks.push(tidy(ticks.at(-1)! / 10, 3));
  return {
    type: 'quantitative',
    scale: { type: 'log', domain: [ticks.at(-1)!, 1], nice: false },
    axis: {
      title: 'share slower, log scale',
      values: ticks,
      labelExpr: "datum.value === 1 ? 'all' : '1 in ' + format(1 / datum.value, ',.0f')",
    },
  };
}
