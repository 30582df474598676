/** The definition of a chart of metrics over a sweep, and the metrics, variants and axis that it selects in a result. */

import type { Chart } from '../../src/analysis/results/chart.js';
import type { ExpectationResult } from '../../src/analysis/results/result.js';
import { counterpart } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { isLogAxis, spreadsWidely } from './axes.js';
import { COLUMNS_MAX } from './bar-table.js';
import { type Level, populationName } from './sweep-times.js';
import {
  boundOn,
  curveOf,
  errorsOf,
  limitsOf,
  meanOfMeasure,
  type RowAt,
  withDecidingValue,
} from './sweep-values.js';
import { type Axis, axisOf, othersOf, settingsText, type Variant, variantsOf } from './sweep-variants.js';
import { atMost } from './text.js';
import { OKABE_ITO, SERIES } from './theme.js';

const VARIANTS_MAX = 30;

export interface SweptMetric {
  /** A singular noun phrase for titles, such as `mean failover time`. */
  readonly name: string;
  /** The name of a model's measure, whose mean is drawn, or a function that finds the metric's row at a point. */
  readonly at: string | RowAt;
  /** The heading of the metric's panel or column. The default is the name. */
  readonly heading?: string;
  /** Whether the title describes this metric. By default it describes the first one. */
  readonly isInTitle?: boolean;
  readonly note?: string | false;
  /** The expectation whose verdicts the metric shows. */
  readonly expectation?: ExpectationResult;
  /** Set for a statistic of a latency. The statistics of one `latency` share a panel if there is only one variant. */
  readonly percentile?: { readonly latency: string; readonly level: Level };
  /** Set if the metric does not depend on the x axis. It is then a column of bars below the curves. */
  readonly isBar?: boolean;
  /** The colour of the curve if there is only one variant. */
  readonly color?: string;
  /** The index of the parameter whose values are the curves. Each combination of the others then has its own panel. */
  readonly curvesBy?: number;
}

export interface SweepChartDefinition extends Pick<Chart, 'name' | 'title' | 'question' | 'needs'> {
  /** The metrics in display order. The chart applies if the sweep has those of the title. */
  readonly metrics:
    | readonly SweptMetric[]
    | ((result: SweepResult, layout: Layout) => readonly SweptMetric[]);
  /** Restricts the chart to sweeps over a numeric parameter (curves), or to sweeps over variants alone (bars). */
  readonly form?: 'curves' | 'bars';
  /** Follows the explanation of the curves or bars. */
  readonly howToRead?: string;
  /** Derives the sweep to draw, if the x axis is not a parameter of the original. */
  readonly reshape?: (result: SweepResult) => SweepResult;
  /** Replaces the standard title, unless a bound fails. */
  readonly finding?: (view: SweepView) => string;
}

interface Layout {
  /** The numeric parameter on the horizontal axis. Without one, the metrics are drawn as bars. */
  readonly axis: Axis | undefined;
  readonly variants: readonly Variant[];
  readonly variantsLeft: number;
}

export type Metric = SweptMetric & { readonly at: RowAt };

export interface SweepView extends Layout {
  readonly result: SweepResult;
  /** The metrics that are drawn, grouped by panel or column. */
  readonly panels: readonly (readonly Metric[])[];
  readonly panelsLeft: number;
  /** The first metric of the title. */
  readonly main: Metric;
  /** The error rate that accompanies the main metric. */
  readonly errors: Metric | undefined;
  /** The variants, divided among panels according to `main.curvesBy`. */
  readonly facets: readonly { readonly name: string; readonly variants: readonly Variant[] }[];
}

/** Returns `undefined` if the chart does not apply to the result. */
export function sweepView(
  { metrics, form, reshape }: SweepChartDefinition,
  original: SweepResult,
): SweepView | undefined {
  const result = reshape?.(original) ?? original;
  const layout = layoutOf(result, form);
  if (layout === undefined) return undefined;
  const listed = (typeof metrics === 'function' ? metrics(result, layout) : metrics).map(
    ({ at, ...metric }): Metric => ({
      ...metric,
      at: orDeciding(typeof at === 'string' ? meanOfMeasure(at) : at),
    }),
  );
  const points = pointsOf(layout.variants);
  const present = listed.filter(({ at, expectation }) => expectation !== undefined || points.some(at));
  const titled = listed.filter(({ isInTitle }) => isInTitle);
  const main = titled[0] ?? listed[0];
  if (main === undefined || ![main, ...titled].every((metric) => present.includes(metric))) return undefined;
  const errors = errorRateOf(main, points).filter(({ name }) => !listed.some((each) => each.name === name));
  const isShared = layout.axis !== undefined && layout.variants.length === 1;
  const all = [
    ...Map.groupBy(
      [...present, ...errors],
      (each) => (isShared && each.percentile?.latency) || each,
    ).values(),
  ];
  const isChecked = (metric: Metric) => points.some((point) => checkAt(metric, point));
  const first = [main, ...present.filter(isChecked), ...errors];
  const panels = atMost(
    all,
    COLUMNS_MAX,
    first.map((metric) => all.find((own) => own.includes(metric))!),
  );
  const facets = facetsOf(result, layout, main.curvesBy);
  return {
    ...layout,
    result,
    panels,
    panelsLeft: all.length - panels.length,
    main,
    errors: errors[0],
    facets,
  };
}

const orDeciding =
  (at: RowAt): RowAt =>
  (point) => {
    const row = at(point);
    return row && withDecidingValue(row, point);
  };

function layoutOf(result: SweepResult, form: SweepChartDefinition['form']): Layout | undefined {
  const numeric = axisOf(result);
  const all = variantsOf(result, numeric);
  const isSinglePoint = form === 'curves' && all.length === 1;
  const axis = numeric !== undefined && (numeric.values.length > 1 || isSinglePoint) ? numeric : undefined;
  if (form === 'curves' && axis === undefined) return undefined;
  if (form === 'bars' && (axis !== undefined || all.length < 2)) return undefined;
  // A few values of a second numeric parameter represent the others, but each named design matters.
  const others = othersOf(result, axis);
  const isSampled = axis !== undefined && others.length === 1 && result.parameters[others[0]!]!.unit !== null;
  const variants = isSampled ? evenly(all, SERIES.length) : all.slice(0, VARIANTS_MAX);
  return { axis, variants, variantsLeft: all.length - variants.length };
}

/** At most `count` evenly spaced items, including the first and the last. */
function evenly<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  return Array.from({ length: count }, (_, i) => items[Math.round((i * (items.length - 1)) / (count - 1))]!);
}

function facetsOf(
  result: SweepResult,
  { axis, variants }: Layout,
  by: number | undefined,
): SweepView['facets'] {
  if (by === undefined) return [{ name: '', variants }];
  const rest = othersOf(result, axis).filter((i) => i !== by);
  const nameOf = (parameters: readonly number[], { points }: Variant) =>
    settingsText(result, parameters, points[0]!.point.at);
  return [...Map.groupBy(variantsOf(result, axis), (variant) => nameOf(rest, variant))].map(
    ([name, own]) => ({
      name,
      variants: own.map((variant) => ({ ...variant, name: nameOf([by], variant) })),
    }),
  );
}

export const pointsOf = (variants: readonly Variant[]): SweepPoint[] =>
  variants.flatMap(({ points }) => points.map(({ point }) => point));

export const errorRate = (of: string, keyClass?: string): Metric => ({
  name: `error rate of ${populationName({ of, keyClass })}`,
  heading: 'Error rate',
  at: errorsOf(of, keyClass),
  color: OKABE_ITO.vermillion,
});

/** A metric of a client group is accompanied by the group's error rate, if any operation failed. */
function errorRateOf({ at }: Metric, points: readonly SweepPoint[]): Metric[] {
  const [row] = points.flatMap((point) => at(point) ?? []);
  if (row === undefined) return [];
  const isKeyClass = points[0]!.rows.some((each) => each.isKeyClass && each.operation === row.operation);
  const errors = errorRate(row.of, isKeyClass ? row.operation : undefined);
  return points.some((point) => errors.at(point)?.value) ? [errors] : [];
}

/** The result of the metric's expectation at a point, or else that of the bound on the metric. */
export const checkAt = ({ at, expectation }: Metric, point: SweepPoint): ExpectationResult | undefined =>
  expectation ? counterpart(expectation, point.expectations) : boundOn(at(point), point.expectations);

/**
 * Whether the panels have logarithmic scales. All have the same kind, which is linear if possible, because a
 * logarithmic scale hides the knee and cannot show 0. Shares get one only over a logarithmic axis, to show a power law.
 */
export function isLogScale({ axis, variants, panels, main }: SweepView): boolean {
  const points = pointsOf(variants);
  const rows = variants.flatMap((variant) => curveOf(variant, main.at));
  return (
    spreadsWidely([...rows.map(({ value }) => value ?? 0), ...limitsOf(points, main.at).map(({ y }) => y)]) &&
    (unitOf(main, points) !== 'ratio' || isLogAxis(axis!.values)) &&
    !panels.flat().some(({ at }) => points.some((point) => at(point)?.value === 0))
  );
}

export const unitOf = ({ at }: Metric, points: readonly SweepPoint[]): string =>
  points.flatMap((point) => at(point)?.unit ?? [])[0] ?? 'count';
