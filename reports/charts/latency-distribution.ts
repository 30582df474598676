/** Charts the cumulative distribution of latency. A curve that ends below 100 % lacks the requests that failed. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { highest, inTimeUnit, logTicks, metricsUpTo, shareAxis, spreadsWidely, tidy } from './axes.js';
import { notDrawn, runFrame, sentences } from './frame.js';
import { isOfCurve, latencyCurves } from './latency-curves.js';
import { lineLabels, widthBefore } from './line-labels.js';
import { curves as curveLayers, group, marksLegend, metricsIn } from './marks.js';
import { brief, short } from './text.js';

const HEIGHT = 260;

export const latencyDistribution: Chart = {
  name: 'latency-distribution',
  title: 'Latency distribution',
  question: 'What share of operations succeeds within a given time?',
  howToRead: (data) =>
    sentences(
      'The curve shows the share of operations that succeed within a given latency (the cumulative distribution).',
      ...marksLegend(
        latencyCurves(data).curves.flatMap(({ rows }) => rows),
        'Dashed',
        'Shaded',
      ),
    ),
  needs: 'enough successful operations to compute percentiles',
  applies: (data) => latencyCurves(data).curves.some(({ rows }) => rows.length > 1),
  finding,
  spec,
};

/** For example `50 % of requests of app succeed within 1.2 ms, and 99 % within 44 ms`. */
function finding(data: ReportData): string {
  const { name, rows } = latencyCurves(data).curves.find((curve) => curve.rows.length > 1)!;
  const median = rows.find(({ quantile }) => quantile === 0.5) ?? rows[0]!;
  const tail = rows.findLast(({ quantile }) => quantile <= 0.99) ?? rows.at(-1)!;
  const parts = [...new Set([median, tail])].map(
    ({ quantile, latency_ms }, i) =>
      `${brief(quantile, 'ratio')} ${i === 0 ? `of requests of ${name} succeed ` : ''}within ${brief(latency_ms, 'ms')}`,
  );
  return parts.join(', and ');
}

function spec(data: ReportData): Spec {
  const { curves, left } = latencyCurves(data);
  const rows = curves.flatMap((curve) => curve.rows);
  const bounds = curves.flatMap((curve) => curve.bounds).filter(isOfCurve);
  const x = latencyAxis([...metricsIn(rows, 'latency_ms'), ...bounds.map(({ metric }) => metric.bound)]);
  const y = { ...shareAxis('share of requests that succeed'), field: 'quantile' };
  const named = curves.length > 1 ? curves : [];
  const width = widthBefore(named.map(({ name }) => name));
  const layer = [
    ...curves.flatMap(({ rows: own, color }) =>
      curveLayers(
        own,
        { x, y, color: { value: color }, order: { field: 'quantile', type: 'quantitative' } },
        { statistic: 'latency_ms', along: 'x' },
      ),
    ),
    ...bounds.flatMap(({ text, metric }, i) => {
      const label = { type: 'text', text: short(text, 50), align: 'right', dx: -5, y: HEIGHT - 12 - 16 * i };
      return group([{ bound: metric.bound }], { x: { ...x, field: 'bound' } }, [
        { mark: { type: 'rule', style: 'bound' } },
        { mark: { ...label, style: 'halo' } },
        { mark: label },
      ]);
    }),
    ...lineLabels(
      named.map(({ name, color, rows: own }) => ({ name, color, y: HEIGHT * (1 - own.at(-1)!.quantile) })),
      width,
      HEIGHT,
    ),
  ];
  return runFrame(
    data,
    {
      title: finding(data),
      subtitle: [
        ...curves.map(({ ending }) => ending),
        sentences(...marksLegend(rows, 'Dashed', 'Shaded')),
        notDrawn(left, 'more operation'),
      ],
    },
    { width, height: HEIGHT, layer },
  );
}

function latencyAxis(values: readonly number[]): Spec {
  const latencies = values.filter((latency) => latency > 0);
  const high = highest(latencies);
  if (!spreadsWidely(latencies)) {
    const { axis, ...scale } = metricsUpTo(high, 'latency');
    return inTimeUnit({ ...scale, axis: { ...(axis as Spec), tickCount: 8 } });
  }
  const low = latencies.reduce((a, b) => Math.min(a, b));
  const domain = [tidy(low / 1.1), tidy(high * 1.1)] as const;
  const ticks = logTicks(low, high).filter((tick) => tick >= domain[0] && tick <= domain[1]);
  return inTimeUnit({
    type: 'quantitative',
    scale: { type: 'log', domain: [...domain], nice: false, clamp: true },
    axis: { title: 'latency, log scale', values: ticks, format: ',.12~g', labelOverlap: 'greedy' },
  });
}
