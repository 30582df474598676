/**
 * Charts the models' measures over a sweep, with one panel per metric. A panel has curves over a numeric parameter, or
 * one dot per design.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Row } from '../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { valueScale } from './axes.js';
import { dotPanel } from './dot-panel.js';
import { frame, notDrawn, sentences, stacked } from './frame.js';
import { marksLegend, metricsIn } from './marks.js';
import {
  type Axis,
  axisOf,
  parameterTitle,
  setting,
  type Variant,
  variantsOf,
  variantTitle,
} from './sweep-variants.js';
import { curvePanel, type SweptRow, smallMultiples } from './swept-panel.js';
import { capital, listed, quantity } from './text.js';
import { SERIES } from './theme.js';

const PANELS_MAX = 5;
const VARIANTS_MAX = 30;
const REPORTED_MAX = 3;

export const measuresByValue: Chart<SweepResult> = {
  name: 'measures-by-value',
  title: 'Model metrics by swept parameter',
  question: 'How do the metrics of the models change with the swept parameter?',
  howToRead: (result) => {
    const view = viewOf(result);
    const curves = view.isMany
      ? 'Each grid shows one metric. Each small panel highlights one variant and shows the others in grey'
      : 'Each panel is one metric, each line one variant';
    return sentences(
      view.axis === undefined
        ? 'Each panel is one metric, each row one variant.'
        : `${curves}. The x axis shows ${view.axis.parameter.label}.`,
      ...marksLegend(view.rows, view.theoryMark, 'Shaded, or the bar through a mark'),
    );
  },
  needs: 'metrics recorded by the models',
  applies: (result) => viewOf(result).statistics.length > 0,
  finding: (result) => findingOf(viewOf(result)),
  spec,
};

/** Identifies a metric that a model records. The chart shows its mean, or its maximum if an expectation bounds that. */
type Metric = Pick<Row, 'metric' | 'of' | 'unit' | 'quantile'>;

interface View {
  /** The numeric parameter on the horizontal axis, if there is one. */
  readonly axis: Axis | undefined;
  readonly statistics: readonly Metric[];
  readonly metricsAll: number;
  readonly variants: readonly Variant[];
  readonly variantsAll: number;
  /**
   * The variants whose metrics do not change along the axis. They are drawn as dots to save colours. The list is empty
   * if there are enough colours for all variants, or if no variant changes.
   */
  readonly flat: readonly Variant[];
  /** Whether there are more curves than colours. */
  readonly isMany: boolean;
  readonly theoryMark: string;
  readonly rows: readonly SweptRow[];
}

function viewOf(result: SweepResult): View {
  const anyAxis = axisOf(result);
  const axis = anyAxis !== undefined && anyAxis.values.length > 1 ? anyAxis : undefined;
  const everyVariant = variantsOf(result, anyAxis);
  const variants = everyVariant.slice(0, VARIANTS_MAX);
  const drawn = variants.flatMap(({ points }) => points.map(({ point }) => point));
  const found = new Map<string, Metric>();
  const rows = drawn.flatMap((point) => point.rows).filter(isMeasure);
  for (const quantile of [undefined, 1])
    for (const row of rows)
      if (row.quantile === quantile && row.value !== null)
        found.set(JSON.stringify([row.of, row.metric]), row);
  const all = [...found.values()];
  // Omits metrics that are the same everywhere.
  const relevant = all.filter((metric) => differs(drawn.map((point) => rowAt(point, metric))));
  // The title reports the first metric, so metrics that are always 0 come last.
  const isZero = (metric: Metric) => Number(drawn.every((point) => !rowAt(point, metric)?.value));
  const metrics = (relevant.length === 0 ? all : relevant.toSorted((a, b) => isZero(a) - isZero(b))).slice(
    0,
    PANELS_MAX,
  );
  const isFlat = ({ points }: Variant) =>
    metrics.every((each) => new Set(points.map(({ point }) => rowAt(point, each)?.value ?? null)).size === 1);
  const same = axis !== undefined && variants.length > SERIES.length ? variants.filter(isFlat) : [];
  const flat = same.length === variants.length ? [] : same;
  return {
    ...{
      axis,
      statistics: metrics,
      variants,
      flat,
      metricsAll: all.length,
      variantsAll: everyVariant.length,
    },
    isMany: axis !== undefined && variants.length - flat.length > SERIES.length,
    theoryMark:
      axis === undefined ? 'Vertical strokes' : flat.length > 0 ? 'Dashed, or vertical strokes' : 'Dashed',
    rows: metrics.flatMap((metric) => rowsOf(metric, variants)),
  };
}

const isMeasure = ({ measured, after_ms }: Row): boolean => measured !== undefined && after_ms === undefined;

/** Whether a metric differs between points. Values with overlapping confidence intervals count as equal. */
function differs(rows: readonly (Row | undefined)[]): boolean {
  if (new Set(rows.map((row) => row?.value)).size <= 1) return false;
  const [lows, highs] = [rows.map((row) => row?.ciLow ?? null), rows.map((row) => row?.ciHigh ?? null)];
  if ([...lows, ...highs].includes(null)) return true;
  return Math.max(...lows.map(Number)) > Math.min(...highs.map(Number));
}

const rowAt = ({ rows }: SweepPoint, { metric, of, quantile }: Metric): Row | undefined =>
  rows.find((row) => isMeasure(row) && row.quantile === quantile && row.metric === metric && row.of === of);

/** Builds the chart rows of a metric, converting shares to percent. */
function rowsOf(metric: Metric, variants: readonly Variant[]): readonly SweptRow[] {
  const by = metric.unit === 'ratio' ? 100 : 1;
  const shown = (value: number | null | undefined) => (value == null ? null : by * value);
  return variants.flatMap(({ name, points }) =>
    points.map(({ x, point }) => {
      const { value, ciLow, ciHigh, theory } = rowAt(point, metric) ?? {};
      const interval = { low: shown(ciLow), high: shown(ciHigh) };
      return { series: name, x, value: shown(value), ...interval, theory: shown(theory) };
    }),
  );
}

function spec(result: SweepResult): Spec {
  const view = viewOf(result);
  const { statistics: metrics, variants, flat, axis } = view;
  const panels = metrics.flatMap((metric, i) => {
    const heading = metrics.length === 1 ? undefined : nameOf(metric, metrics);
    if (axis === undefined) return [dotsOf(result, view, metric, variants, heading)];
    const flatHeading = `${nameOf(metric, metrics)}, independent of ${axis.parameter.label}`;
    // One point is enough for variants that do not change along the axis.
    const first = flat.map((variant) => ({ ...variant, points: variant.points.slice(0, 1) }));
    const curves = curvesOf(result, view, i, heading);
    return flat.length === 0 ? [curves] : [curves, dotsOf(result, view, metric, first, flatHeading)];
  });
  const left = variants.length < view.variantsAll;
  return frame(
    result,
    {
      title: findingOf(view),
      subtitle: [
        ...marksLegend(view.rows, view.theoryMark),
        notDrawn(view.metricsAll - metrics.length, 'more metric'),
        left && `${variants.length} of ${view.variantsAll} variants are drawn.`,
      ],
    },
    stacked(panels, 'shared'),
  );
}

function curvesOf(result: SweepResult, view: View, place: number, heading: string | undefined): Spec {
  const { axis, statistics: metrics, flat } = view;
  const { parameter, values } = axis!;
  const variants = view.variants.filter((variant) => !flat.includes(variant));
  return (view.isMany ? smallMultiples : curvePanel)({
    rows: rowsOf(metrics[place]!, variants),
    names: variants.map(({ name }) => name),
    legend: variantTitle(result, axis),
    title: axisTitle(metrics[place]!, metrics),
    height: metrics.length === 1 ? 360 : 200,
    xs: values,
    xTitle: place === metrics.length - 1 ? parameterTitle(parameter) : null,
    xUnit: parameter.unit,
    ...(heading !== undefined && { heading }),
  });
}

function dotsOf(
  result: SweepResult,
  { statistics: metrics }: View,
  metric: Metric,
  variants: readonly Variant[],
  heading: string | undefined,
): Spec {
  // Omits variants without the metric.
  const rows = rowsOf(metric, variants).filter(({ value }) => value !== null);
  return dotPanel({
    rows,
    names: [...new Set(rows.map(({ series }) => series))],
    x: valueScale(metricsIn(rows), axisTitle(metric, metrics)),
    axis: { title: variantTitle(result, axisOf(result)), labelPadding: 8 },
    ...(heading !== undefined && { heading }),
  });
}

/** Returns the title of the value axis. With several panels it is only the unit, because each heading names the metric. */
function axisTitle(metric: Metric, metrics: readonly Metric[]): string {
  const unit =
    metric.unit === 'ratio' ? '%' : metric.unit === 'ms' ? 'ms' : metric.quantile === 1 ? 'count' : 'mean';
  return metrics.length === 1 ? `${labelOf(metric)} (${unit})` : unit;
}

const labelOf = ({ metric, quantile }: Metric): string => (quantile === 1 ? `maximum ${metric}` : metric);

/** The display name of a metric. It includes the node group if the metrics belong to several groups. */
function nameOf(metric: Metric, metrics: readonly Metric[]): string {
  const { of } = metric;
  const name = capital(labelOf(metric));
  return metrics.every((each) => each.of === of) ? name : `${name} (${of})`;
}

/**
 * Reports the first metric at the end of the axis: each variant's value if there are few variants, or else the minimum
 * and maximum.
 */
function findingOf({ statistics: metrics, axis, variants }: View): string {
  const [metric] = metrics;
  if (metric === undefined) return 'Nothing was measured';
  const x = axis?.values.at(-1);
  const descriptions = variants
    .flatMap(({ fullName: name, points }) => {
      const at = x === undefined ? points[0] : points.find((each) => each.x === x);
      const value = at && rowAt(at.point, metric)?.value;
      return value == null ? [] : [{ name, value }];
    })
    .sort((a, b) => a.value - b.value || (a.name < b.name ? -1 : 1))
    .map(({ name, value }) => `${quantity(value, metric.unit)}${name === '' ? '' : ` with ${name}`}`);
  const what =
    axis === undefined
      ? nameOf(metric, [metric])
      : `At ${setting(axis.parameter, x!)}, the ${labelOf(metric)}`;
  if (descriptions.length === 0) return `${what}: no value`;
  return `${what}: ${descriptions.length <= REPORTED_MAX ? listed(descriptions) : `between ${descriptions[0]} and ${descriptions.at(-1)}`}`;
}
