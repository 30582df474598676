/** The models' measures over a sweep: one panel per figure, with curves over a number or a dot for each design. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Row } from '../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { figureScale } from './axes.js';
import { dotPanel } from './dot-panel.js';
import { frame, notDrawn, sentences, stacked } from './frame.js';
import { figuresIn, marksTold } from './marks.js';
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
import { SERIES } from './theme.js';
import { capital, listed, quantity } from './words.js';

const PANELS_MAX = 5;
const VARIANTS_MAX = 30;
const TOLD_MAX = 3;

export const measuresByValue: Chart<SweepResult> = {
  name: 'measures-by-value',
  title: 'What the models measured, by what was swept',
  question: 'How do the figures of the models change with the setting?',
  howToRead: (result) => {
    const view = viewOf(result);
    const curves = view.isMany
      ? 'Each grid is one figure, each small panel one variant, with all others in grey behind it'
      : 'Each panel is one figure, each line one variant';
    return sentences(
      view.axis === undefined
        ? 'Each panel is one figure, each line of it one variant.'
        : `${curves}; to the right, ${view.axis.parameter.label} grows.`,
      ...marksTold(view.rows, view.theoryMark, 'Shaded, or the bar through a mark'),
    );
  },
  needs: 'figures that the model measured itself',
  applies: (result) => viewOf(result).figures.length > 0,
  finding: (result) => findingOf(viewOf(result)),
  spec,
};

/** A mean or share of a model's measure, or its maximum if that has a bound. */
type Figure = Pick<Row, 'metric' | 'of' | 'unit' | 'quantile'>;

interface View {
  /** The number on the axis, if there is one. */
  readonly axis: Axis | undefined;
  readonly figures: readonly Figure[];
  readonly figuresAll: number;
  readonly variants: readonly Variant[];
  readonly variantsAll: number;
  /**
   * If there are more variants than colours: those whose figures do not change along the axis, which are drawn as dots;
   * empty if that is true of all.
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
  const found = new Map<string, Figure>();
  const rows = drawn.flatMap((point) => point.rows).filter(isMeasure);
  for (const quantile of [undefined, 1])
    for (const row of rows)
      if (row.quantile === quantile && row.value !== null)
        found.set(JSON.stringify([row.of, row.metric]), row);
  const all = [...found.values()];
  // Omits figures that are the same everywhere.
  const telling = all.filter((figure) => differs(drawn.map((point) => rowAt(point, figure))));
  // The title tells the first figure, so those that are 0 wherever they are measured come last.
  const isZero = (figure: Figure) => Number(drawn.every((point) => !rowAt(point, figure)?.value));
  const figures = (telling.length === 0 ? all : telling.toSorted((a, b) => isZero(a) - isZero(b))).slice(
    0,
    PANELS_MAX,
  );
  const isFlat = ({ points }: Variant) =>
    figures.every((each) => new Set(points.map(({ point }) => rowAt(point, each)?.value ?? null)).size === 1);
  const same = axis !== undefined && variants.length > SERIES.length ? variants.filter(isFlat) : [];
  const flat = same.length === variants.length ? [] : same;
  return {
    ...{ axis, figures, variants, flat, figuresAll: all.length, variantsAll: everyVariant.length },
    isMany: axis !== undefined && variants.length - flat.length > SERIES.length,
    theoryMark:
      axis === undefined ? 'Upright strokes' : flat.length > 0 ? 'Dashed, or upright strokes' : 'Dashed',
    rows: figures.flatMap((figure) => rowsOf(figure, variants)),
  };
}

const isMeasure = ({ measured, after_ms }: Row): boolean => measured !== undefined && after_ms === undefined;

/** Whether some values are missing, or two differ by more than their intervals. */
function differs(rows: readonly (Row | undefined)[]): boolean {
  if (new Set(rows.map((row) => row?.value)).size <= 1) return false;
  const [lows, highs] = [rows.map((row) => row?.ciLow ?? null), rows.map((row) => row?.ciHigh ?? null)];
  if ([...lows, ...highs].includes(null)) return true;
  return Math.max(...lows.map(Number)) > Math.min(...highs.map(Number));
}

const rowAt = ({ rows }: SweepPoint, { metric, of, quantile }: Figure): Row | undefined =>
  rows.find((row) => isMeasure(row) && row.quantile === quantile && row.metric === metric && row.of === of);

/** Rows with shares in percent. */
function rowsOf(figure: Figure, variants: readonly Variant[]): readonly SweptRow[] {
  const by = figure.unit === 'ratio' ? 100 : 1;
  const shown = (value: number | null | undefined) => (value == null ? null : by * value);
  return variants.flatMap(({ name, points }) =>
    points.map(({ x, point }) => {
      const { value, ciLow, ciHigh, theory } = rowAt(point, figure) ?? {};
      const interval = { low: shown(ciLow), high: shown(ciHigh) };
      return { series: name, x, value: shown(value), ...interval, theory: shown(theory) };
    }),
  );
}

function spec(result: SweepResult): Spec {
  const view = viewOf(result);
  const { figures, variants, flat, axis } = view;
  const panels = figures.flatMap((figure, i) => {
    const heading = figures.length === 1 ? undefined : nameOf(figure, figures);
    if (axis === undefined) return [dotsOf(result, view, figure, variants, heading)];
    const whatever = `${nameOf(figure, figures)}, whatever the ${axis.parameter.label}`;
    // One point is enough for variants that do not change along the axis.
    const first = flat.map((variant) => ({ ...variant, points: variant.points.slice(0, 1) }));
    const curves = curvesOf(result, view, i, heading);
    return flat.length === 0 ? [curves] : [curves, dotsOf(result, view, figure, first, whatever)];
  });
  const left = variants.length < view.variantsAll;
  return frame(
    result,
    {
      title: findingOf(view),
      subtitle: [
        ...marksTold(view.rows, view.theoryMark),
        notDrawn(view.figuresAll - figures.length, 'more figure'),
        left && `${variants.length} of ${view.variantsAll} variants are drawn.`,
      ],
    },
    stacked(panels, 'shared'),
  );
}

function curvesOf(result: SweepResult, view: View, place: number, heading: string | undefined): Spec {
  const { axis, figures, flat } = view;
  const { parameter, values } = axis!;
  const variants = view.variants.filter((variant) => !flat.includes(variant));
  return (view.isMany ? smallMultiples : curvePanel)({
    rows: rowsOf(figures[place]!, variants),
    names: variants.map(({ name }) => name),
    legend: variantTitle(result, axis),
    title: axisTitle(figures[place]!, figures),
    height: figures.length === 1 ? 360 : 200,
    xs: values,
    xTitle: place === figures.length - 1 ? parameterTitle(parameter) : null,
    xUnit: parameter.unit,
    ...(heading !== undefined && { heading }),
  });
}

function dotsOf(
  result: SweepResult,
  { figures }: View,
  figure: Figure,
  variants: readonly Variant[],
  heading: string | undefined,
): Spec {
  // Omits variants without the figure.
  const rows = rowsOf(figure, variants).filter(({ value }) => value !== null);
  return dotPanel({
    rows,
    names: [...new Set(rows.map(({ series }) => series))],
    x: figureScale(figuresIn(rows), axisTitle(figure, figures)),
    axis: { title: variantTitle(result, axisOf(result)), labelPadding: 8 },
    ...(heading !== undefined && { heading }),
  });
}

/** The heading of a panel; `null` for a single one, because the frame has a title. */
function axisTitle(figure: Figure, figures: readonly Figure[]): string {
  const unit =
    figure.unit === 'ratio' ? '%' : figure.unit === 'ms' ? 'ms' : figure.quantile === 1 ? 'count' : 'mean';
  return figures.length === 1 ? `${labelOf(figure)} (${unit})` : unit;
}

const labelOf = ({ metric, quantile }: Figure): string => (quantile === 1 ? `${metric}, at most` : metric);

/** Includes the group if there are several. */
function nameOf(figure: Figure, figures: readonly Figure[]): string {
  const { of } = figure;
  const name = capital(labelOf(figure));
  return figures.every((each) => each.of === of) ? name : `${name} (${of})`;
}

/** The first figure at the end of the axis: of each variant if there are few, else the minimum and maximum. */
function findingOf({ figures, axis, variants }: View): string {
  const [figure] = figures;
  if (figure === undefined) return 'Nothing was measured';
  const x = axis?.values.at(-1);
  const told = variants
    .flatMap(({ told: name, points }) => {
      const at = x === undefined ? points[0] : points.find((each) => each.x === x);
      const value = at && rowAt(at.point, figure)?.value;
      return value == null ? [] : [{ name, value }];
    })
    .sort((a, b) => a.value - b.value || (a.name < b.name ? -1 : 1))
    .map(({ name, value }) => `${quantity(value, figure.unit)}${name === '' ? '' : ` with ${name}`}`);
  const what =
    axis === undefined
      ? nameOf(figure, [figure])
      : `At ${setting(axis.parameter, x!)}, the ${labelOf(figure)}`;
  if (told.length === 0) return `${what}: no figure`;
  return `${what}: ${told.length <= TOLD_MAX ? listed(told) : `between ${told[0]} and ${told.at(-1)}`}`;
}
