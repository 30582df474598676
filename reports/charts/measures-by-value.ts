/**
 * Charts the models' measures over a sweep, with one panel per metric. A panel has curves over a numeric parameter, or
 * one dot per design.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Row } from '../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { spreadsWidely } from './axes.js';
import { type BarColumn, barMarks, barTable, COLUMNS_MAX } from './bar-table.js';
import { frame, notDrawn, stacked } from './frame.js';
import { has, metricsIn } from './marks.js';
import { smallMultiples } from './small-multiples.js';
import {
  cellsOf,
  curveOf,
  extremesText,
  failureText,
  limitsOf,
  measuredText,
  type RowAt,
  valuesAt,
} from './sweep-values.js';
import {
  type Axis,
  axisOf,
  parameterTitle,
  setting,
  type Variant,
  variantsOf,
  variantTitle,
} from './sweep-variants.js';
import { curvePanel } from './swept-panel.js';
import { capital, quantity } from './text.js';
import { SERIES, WIDTH } from './theme.js';

const PANELS_MAX = 3;
const VARIANTS_MAX = 30;
/** Without confidence intervals, values that differ by less than this share count as equal. */
const NOISE = 0.02;

export const measuresByValue: Chart<SweepResult> = {
  name: 'measures-by-value',
  title: 'Model metrics by swept parameter',
  question: 'How do the metrics of the models change with the swept parameter?',
  howToRead: (result) => {
    const { axis, isMany } = viewOf(result);
    if (axis === undefined) return 'Each column is one metric, with its own scale. Each row is one variant.';
    const curves = isMany
      ? 'Each small panel highlights one variant and shows the others in grey'
      : 'Each panel is one metric, each line one variant';
    return `${curves}. The x axis shows ${axis.parameter.label}.`;
  },
  needs: 'metrics of the models that differ between the points',
  applies: (result) => viewOf(result).statistics.length > 0,
  finding: (result) => findingOf(viewOf(result)),
  spec,
};

/** Identifies a metric that a model records. The chart shows its mean, or its maximum if the maximum has a bound. */
type Metric = Pick<Row, 'metric' | 'of' | 'unit' | 'quantile'>;

interface View {
  /** The numeric parameter on the horizontal axis, if there is one. */
  readonly axis: Axis | undefined;
  readonly statistics: readonly Metric[];
  readonly metricsAll: number;
  readonly variants: readonly Variant[];
  readonly variantsAll: number;
  /**
   * The variants whose metrics do not change along the axis. They are drawn as bars to save colours. The list is empty
   * if there are enough colours for all variants, or if no variant changes.
   */
  readonly flat: readonly Variant[];
  /** Whether there are more curves than colours. */
  readonly isMany: boolean;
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
  const isBounded = (metric: Metric) => limitsOf(drawn, at(metric)).length > 0;
  const isZero = (metric: Metric) => drawn.every((point) => !rowAt(point, metric)?.value);
  // The title reports the first metric, so metrics with a bound come first, and metrics that are always 0 come last.
  const rank = (metric: Metric) => 2 * Number(!isBounded(metric)) + Number(isZero(metric));
  const metrics = all
    .filter((metric) => isBounded(metric) || differs(drawn.map(at(metric))))
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, axis === undefined ? COLUMNS_MAX : PANELS_MAX);
  const isFlat = ({ points }: Variant) =>
    metrics.every((each) => new Set(points.map(({ point }) => rowAt(point, each)?.value ?? null)).size === 1);
  const same = axis !== undefined && variants.length > SERIES.length ? variants.filter(isFlat) : [];
  const flat = same.length === variants.length ? [] : same;
  return {
    axis,
    statistics: metrics,
    variants,
    flat,
    metricsAll: all.length,
    variantsAll: everyVariant.length,
    isMany: axis !== undefined && variants.length - flat.length > SERIES.length,
  };
}

const isMeasure = ({ measured, after_ms }: Row): boolean => measured !== undefined && after_ms === undefined;

/** Whether a metric differs between points. Values with overlapping confidence intervals count as equal. */
function differs(rows: readonly (Row | undefined)[]): boolean {
  if (new Set(rows.map((row) => row?.value)).size <= 1) return false;
  const [lows, highs] = [rows.map((row) => row?.ciLow ?? null), rows.map((row) => row?.ciHigh ?? null)];
  if ([...lows, ...highs].includes(null)) {
    const values = rows.map((row) => row?.value ?? 0);
    return (
      rows[0]?.unit === 'ratio' ||
      values.some((value) => Math.abs(value - values[0]!) > NOISE * Math.abs(values[0]!))
    );
  }
  return Math.max(...lows.map(Number)) > Math.min(...highs.map(Number));
}

const rowAt = ({ rows }: SweepPoint, { metric, of, quantile }: Metric): Row | undefined =>
  rows.find((row) => isMeasure(row) && row.quantile === quantile && row.metric === metric && row.of === of);

const at =
  (metric: Metric): RowAt =>
  (point) =>
    rowAt(point, metric);

function spec(result: SweepResult): Spec {
  const view = viewOf(result);
  const { statistics: metrics, variants, flat, axis } = view;
  const barred = axis === undefined ? variants : flat;
  const columns = metrics.map(
    (metric): BarColumn => ({
      heading: `${nameOf(metric, metrics)}${axis === undefined ? '' : `, independent of ${axis.parameter.label}`}`,
      cells: cellsOf(barred, at(metric)),
    }),
  );
  const hasTheory = metrics.some((metric) =>
    variants.some((variant) => has(curveOf(variant, at(metric)), 'theory')),
  );
  const panels = [
    ...(axis === undefined ? [] : curvesOf(result, view, axis)),
    ...(barred.length === 0
      ? []
      : [
          barTable(
            barred.map(({ name }) => name),
            columns,
            axis === undefined ? {} : { total: WIDTH },
          ),
        ]),
  ];
  const notes = [
    flat.length > 0 && barMarks(columns),
    notDrawn(view.metricsAll - metrics.length, 'more metric'),
    variants.length < view.variantsAll && `${variants.length} of ${view.variantsAll} variants are drawn.`,
  ];
  const marks =
    axis === undefined ? barMarks(columns) : hasTheory && 'Thin dashed curves show what theory predicts.';
  return frame(result, { title: findingOf(view), subtitle: [marks], notes }, stacked(panels, 'shared'));
}

function curvesOf(result: SweepResult, { statistics: metrics, flat, ...view }: View, axis: Axis): Spec[] {
  const variants = view.variants.filter((variant) => !flat.includes(variant));
  const rows = metrics.map((metric) => variants.flatMap((variant) => curveOf(variant, at(metric))));
  // All panels have the same kind of scale.
  const log =
    spreadsWidely(metricsIn(rows[0]!)) && rows.every((own) => own.every(({ value }) => value !== 0));
  return metrics.map((metric, i) =>
    (view.isMany ? smallMultiples : curvePanel)({
      rows: rows[i]!,
      limits: limitsOf(result.points, at(metric)),
      names: variants.map(({ name }) => name),
      legend: variantTitle(result, axis),
      title: axisTitle(metric, metrics),
      height: Math.round(280 / metrics.length),
      log,
      xs: axis.values,
      xUnit: axis.parameter.unit,
      xTitle: i === metrics.length - 1 ? parameterTitle(axis.parameter) : null,
      ...(metrics.length > 1 && { heading: nameOf(metric, metrics) }),
    }),
  );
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

/** Names a bound that fails, or else describes the first metric along the axis or across the variants. */
function findingOf({ statistics: metrics, axis, variants }: View): string {
  const metric = metrics[0]!;
  const name = capital(labelOf(metric));
  if (axis === undefined)
    return (
      failureText(variants, at(metric)) ??
      `${name}: ${extremesText(valuesAt(variants, at(metric)), metric.unit)}`
    );
  const { parameter, values } = axis;
  const measured = values.flatMap((x) => {
    const all = valuesAt(variants, at(metric), x);
    return all.length === 0 ? [] : [{ x, all }];
  });
  const [first, last] = [measured[0]!, measured.at(-1)!];
  if (variants.length > 1 || first === last)
    return `${name} at ${setting(parameter, last.x)}: ${extremesText(last.all, metric.unit)}`;
  const [from, to] = [first, last].map(({ all }) => measuredText(all[0]!.value, metric.unit));
  return `${name}: ${from} at ${setting(parameter, first.x)}, and ${to} at ${quantity(last.x, parameter.unit ?? 'count')}`;
}
