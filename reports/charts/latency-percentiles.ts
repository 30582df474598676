/** Charts latency by percentile as HdrHistogram does, on a logarithmic axis on which p90, p99 and p99.9 are evenly spaced. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { highest, inTimeUnit, spreadsWidely, tidy, unitAxis, valueScale } from './axes.js';
import { notDrawn, runFrame, sentences } from './frame.js';
import { type Curve, isOfCurve, latencyCurves } from './latency-curves.js';
import { lineLabels, widthBefore } from './line-labels.js';
import { curves as curveLayers, marksLegend, metricsIn } from './marks.js';
import { percentileBounds } from './percentile-bounds.js';
import { pixelOn } from './pixels.js';
import { brief, quantileName } from './text.js';
import { verdictTitle } from './verdicts.js';

const HEIGHT = 270;
/** The values of `oneIn` at p50, p90, p99, … */
const NINES = [2, 10, 100, 1000, 10_000, 100_000, 1_000_000];

export const latencyPercentiles: Chart = {
  name: 'latency-percentiles',
  title: 'Latency percentiles',
  question: 'How slow are the slowest operations?',
  howToRead: (data) =>
    sentences(
      'At p99, one operation in a hundred is slower than the plotted latency. At p99.9, one in a thousand is slower.',
      ...marksLegend(
        latencyCurves(data).curves.flatMap(({ rows }) => rows),
        'Dashed',
        'Shaded',
      ),
      'A curve ends where the runs have too few operations, and its last part may have too few for an interval.',
      latencyCurves(data).curves.some(({ bounds }) => bounds.length > 0) &&
        'A thick dash is a bound, and the dot at its percentile is the value in the result. A hollow dot covers only a part of the run.',
    ),
  needs: 'successful operations',
  applies: (data) => latencyCurves(data).curves.some(({ rows }) => rows.length > 1),
  proves: (data) =>
    latencyCurves(data)
      .curves.flatMap(({ bounds }) => bounds)
      .find(isOfCurve)?.text,
  spec,
};

/** The reciprocal of 1 - q: 2 at p50, 100 at p99. */
export const oneIn = (quantile: number): number => tidy(1 / (1 - quantile));

/** Cuts off the percentiles below the median, unless hardly anything would remain. */
function fromMedian(curve: Curve): Curve {
  const rows = curve.rows.filter(({ quantile }) => quantile >= 0.5);
  return rows.length > 1 ? { ...curve, rows } : curve;
}

function spec(data: ReportData): Spec {
  const { curves: whole, left } = latencyCurves(data);
  const curves = whole.map(fromMedian);
  const rows = curves.flatMap((curve) => curve.rows);
  const bounds = curves.flatMap((curve) => curve.bounds);
  const values = [
    ...metricsIn(rows, 'latency_ms'),
    ...bounds.flatMap(({ metric }) => [1.15 * metric.bound, metric.ciHigh ?? metric.value ?? metric.bound]),
  ];
  const y = spreadsWidely(values)
    ? inTimeUnit(valueScale(values, 'latency'))
    : unitAxis([0, tidy(1.05 * highest(values), 3) || 1], 'latency', 'ms', HEIGHT);
  const x = nines([...rows, ...bounds].map(({ quantile }) => oneIn(quantile)));
  const named = curves.length > 1 ? curves : [];
  const width = widthBefore(named.map(({ name }) => name));
  const lines = curves.map((curve) => ({
    ...curve,
    rows: curve.rows.map((row) => ({ ...row, one_in: oneIn(row.quantile) })),
    bounds: curve.bounds.map((bound) => ({ ...bound, one_in: oneIn(bound.quantile) })),
  }));
  const ends = named.map(({ name, color, rows: own }) => ({
    name,
    color,
    y: HEIGHT - pixelOn(y, own.at(-1)!.latency_ms, HEIGHT),
  }));
  const layer = [
    ...lines
      .toReversed()
      .flatMap(({ rows: own, color }) =>
        curveLayers(own, { x, y, color: { value: color } }, { statistic: 'latency_ms' }),
      ),
    ...percentileBounds(lines, { x, y, width, height: HEIGHT }),
    ...lineLabels(ends, width, HEIGHT),
  ];
  const lead = bounds.find(({ verdict }) => verdict === 'fail') ?? bounds.find(isOfCurve);
  return runFrame(
    data,
    {
      title: lead === undefined ? finding(curves) : verdictTitle(lead),
      notes: curves.slice(1).map(({ ending }) => ending),
      subtitle: [
        curves[0]!.ending,
        sentences(...marksLegend(rows, 'Dashed', 'Shaded')),
        notDrawn(left, 'more operation'),
      ],
    },
    { width, height: HEIGHT, layer },
  );
}

/** Ticks at p50, p90, p99, … as far as the data goes. */
export function nines(values: readonly number[]): Spec {
  const all = [...new Set(values)].sort((a, b) => a - b);
  const usual = NINES.filter((value) => value >= all[0]! && value <= all.at(-1)!);
  return {
    field: 'one_in',
    type: 'quantitative',
    scale: { type: 'log', nice: false, domain: [all[0]!, tidy(1.25 * all.at(-1)!)] },
    axis: {
      title: 'percentile',
      values: all.length > 5 && usual.length > 1 ? usual : all,
      // Hides the rounding error of the reciprocal.
      labelExpr: "'p' + format(100 - 100 / datum.value, '.6~f')",
      labelFlush: false,
      labelOverlap: 'greedy',
    },
  };
}

/** Compares the median with the tail of the slowest curve, preferring those with bounds: `Latency of app is 2 ms at p50 and 8 ms at p99`. */
function finding(curves: readonly Curve[]): string {
  const tail = ({ rows }: Curve) => rows.findLast(({ quantile }) => quantile <= 0.99) ?? rows[0]!;
  const long = curves.filter(({ rows }) => rows.length > 1);
  const bounded = long.filter(({ bounds }) => bounds.length > 0);
  const slowest = (bounded.length > 0 ? bounded : long).reduce((a, b) =>
    tail(b).latency_ms > tail(a).latency_ms ? b : a,
  );
  const median = slowest.rows.find(({ quantile }) => quantile === 0.5) ?? slowest.rows[0]!;
  const points = [...new Set([median, tail(slowest)])].map(
    ({ latency_ms, quantile }) => `${brief(latency_ms, 'ms')} at ${quantileName(quantile)}`,
  );
  return `Latency of ${slowest.name} is ${points.join(' and ')}`;
}
