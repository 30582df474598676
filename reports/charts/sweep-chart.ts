/**
 * The chart of any metrics over a sweep. Each metric is a panel of curves if a numeric parameter varies, and otherwise
 * a column of bars. The chart adds intervals, bounds, theory, the error rate and the reasons for missing values.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { sweptAxis } from './axes.js';
import { type BarCell, barMarks, barTable } from './bar-table.js';
import { frame, notDrawn, type Remarks, sentences, stacked } from './frame.js';
import { group } from './marks.js';
import { curveWidth, type MetricPanel, metricPanel } from './metric-panel.js';
import type { Plot } from './panel-labels.js';
import { smallMultiples } from './small-multiples.js';
import { failureOf, kneeIn, type SweepFinding, standardFinding } from './sweep-finding.js';
import { failsAt, outcomeText } from './sweep-outcomes.js';
import { isSaturated, levelName } from './sweep-times.js';
import { cellOf, curveOf, differs, limitsOf } from './sweep-values.js';
import { isWhole, parameterTitle, pointsDone, type Variant, variantTitle } from './sweep-variants.js';
import {
  isLogScale,
  type Metric,
  pointsOf,
  type SweepChartDefinition,
  type SweepView,
  sweepView,
  unitOf,
} from './sweep-view.js';
import { capital, counted, listed, unitText, withUnit } from './text.js';
import { LEVELS, SERIES } from './theme.js';
import { unmeasuredText } from './unmeasured.js';
import { isForPhone, plotWidth } from './width.js';

/** The height of all panels together, and the least height of one, which the error rate gets. */
const HEIGHT = 300;
const HEIGHT_MIN = 80;
const FACETS_MAX = 6;
/** The width of a vertical axis and the gap beside it. */
const AXIS_WIDTH = 52;

/** Defines a chart of `foretell sweep` by listing its metrics. */
export function defineSweepChart(definition: SweepChartDefinition): Chart<SweepResult> {
  const { name, title, question, needs, howToRead, finding = standardFinding } = definition;
  const viewOf = (result: SweepResult) => sweepView(definition, result)!;
  const findingOf = (view: SweepView): SweepFinding =>
    failureOf(view) ?? {
      text: finding(view),
      restates: finding === standardFinding ? view.main.expectation?.text : undefined,
    };
  return {
    name,
    title,
    question,
    needs,
    howToRead: (result) => sentences(readingOf(viewOf(result)), howToRead ?? false),
    applies: (result) => sweepView(definition, result) !== undefined,
    finding: (result) => findingOf(viewOf(result)).text,
    restates: (result) => findingOf(viewOf(result)).restates,
    isConstant: (result) => isConstant(viewOf(result)),
    spec(result) {
      const view = viewOf(result);
      return specOf(view, findingOf(view).text);
    },
  };
}

/** Whether the metrics of the title have the same value at all points, and no bound on them fails. */
function isConstant(view: SweepView): boolean {
  const { panels, main, variants } = view;
  const titled = panels.flat().filter((metric) => metric === main || metric.isInTitle);
  const rows = titled.map(({ at }) => pointsOf(variants).map(at));
  const isSame = rows.every(
    (own) => own.length > 1 && own.every((row) => row?.value != null) && !differs(own),
  );
  return isSame && failureOf(view) === undefined;
}

/** The variants that are curves. If there are more variants than colours, the constant ones are left to the bars. */
function curvesIn({ axis, variants, panels, main }: SweepView): readonly Variant[] {
  if (axis === undefined) return [];
  if (variants.length <= SERIES.length || main.curvesBy !== undefined) return variants;
  const changing = variants.filter(({ points }) =>
    panels.flat().some(({ at }) => new Set(points.map(({ point }) => at(point)?.value ?? null)).size > 1),
  );
  return changing.length > 0 ? changing : variants;
}

function readingOf(view: SweepView): string {
  const { axis, variants, main } = view;
  if (axis === undefined) return 'Each row is one variant. Each column is one metric, with its own scale.';
  const isMany = curvesIn(view).length > SERIES.length && main.curvesBy === undefined;
  return sentences(
    isMany && 'Each small panel highlights one variant and shows the others in grey.',
    !isMany && variants.length > 1 && 'Each line is one variant.',
    `The x axis shows ${axis.parameter.label}.`,
    pointsOf(variants).some((point) => main.at(point)?.ciLow != null) &&
      'Bands are 95 % confidence intervals.',
  );
}

function specOf(view: SweepView, title: string): Spec {
  const { result, axis, variants, panels } = view;
  const curves = curvesIn(view);
  const barred = panels.flat().filter(({ isBar }) => isBar || axis === undefined);
  const rows = barred.length > 0 ? variants : variants.filter((variant) => !curves.includes(variant));
  const suffix = barred.length > 0 ? '' : `, independent of ${axis!.parameter.label}`;
  const columns = (barred.length > 0 ? barred : panels.flat()).map((metric) => ({
    heading: `${headingOf(metric)}${suffix}`,
    cells: rows.map((variant) => barOf(metric, variant)),
  }));
  const names = rows.map(({ name }) => name);
  const body = [
    ...(axis === undefined ? [] : curvePanels(view, curves)),
    ...(rows.length > 0 ? [barTable(names, columns, axis && { total: plotWidth() })] : []),
  ];
  const subtitle = [sentences(...curveMarks(view, curves)), barMarks(columns)];
  return frame(result, { title, subtitle, notes: notesOf(view) }, stacked(body));
}

/** Names that scenarios use, such as `p99` and `lag(workers)`, keep their small letter. */
const headingOf = ({ heading, name }: Metric): string =>
  heading ?? (/^p\d|\(/.test(name) ? name : capital(name));

function barOf({ at, expectation }: Metric, { points }: Variant): BarCell {
  const { point } = points[0]!;
  return expectation === undefined || expectation.metric !== undefined
    ? cellOf(at(point), point.expectations)
    : { value: null, text: outcomeText(expectation, point), isViolation: failsAt(expectation, point) };
}

function curvePanels(view: SweepView, variants: readonly Variant[]): Spec[] {
  const { result, main, errors } = view;
  const panels = view.panels.filter(([metric]) => !metric!.isBar);
  const axis = view.axis!;
  const legend = variants.length > 1 ? variantTitle(result, axis) : null;
  const contents = panels.map((metrics) => contentOf(view, metrics, variants));
  const height = errors
    ? (HEIGHT - HEIGHT_MIN) / (view.panels.length - 1)
    : HEIGHT / Math.min(view.panels.length, panels.length + 1);
  const shared = {
    legend,
    width: Math.min(...contents.map(({ names }) => curveWidth(names, legend))),
    log: isLogScale(view),
    xs: axis.values,
  };
  return contents.map((content, i) => {
    const isErrors = panels[i]![0] === errors;
    const isLast = i === panels.length - 1;
    const panel: MetricPanel = {
      ...shared,
      ...content,
      height: isErrors ? HEIGHT_MIN : Math.max(HEIGHT_MIN, Math.round(height)),
      x: horizontalAxis(view, isLast),
      // One legend serves all panels, and the error rate has no room for labels.
      isUnlabelled: variants.length > 1 && (shared.width === plotWidth() ? !isLast : isErrors),
    };
    if (main.curvesBy !== undefined) return facetGrid(view, panels[i]!, panel);
    return variants.length > SERIES.length ? smallMultiples(panel) : metricPanel(panel);
  });
}

const horizontalAxis = ({ axis }: SweepView, hasTitle: boolean): Spec =>
  sweptAxis(axis!.values, hasTitle ? parameterTitle(axis!.parameter) : null, axis!.parameter.unit);

/** The curves of a panel, which are the variants of one metric, or the percentiles of the only variant. */
function contentOf(view: SweepView, metrics: readonly Metric[], variants: readonly Variant[]) {
  const { main, panels, axis } = view;
  const first = metrics[0]!;
  const only = variants.length === 1 ? variants[0] : undefined;
  const points = pointsOf(variants);
  const curves = metrics.flatMap(({ at, percentile, color = SERIES[0]! }) =>
    variants.map((variant, i) => {
      const style = only && LEVELS.find(({ level }) => level === percentile?.level);
      const name = style ? levelName(style.level) : variant.name;
      const rows = curveOf(variant, at, name).map((row, j) => ({
        ...row,
        hollow: isSaturated(variant.points[j]!.point),
      }));
      return { name, rows, color: only ? (style?.color ?? color) : SERIES[i]! };
    }),
  );
  const unit = unitOf(first, points);
  const latency = only && first.percentile?.latency;
  const lead = metrics.find(({ percentile }) => percentile?.level === main.percentile?.level) ?? first;
  const knee = lead === main ? kneeIn(view) : undefined;
  const verb = isWhole(axis!) ? 'has doubled' : 'doubles';
  const knees = knee ? [{ x: knee.x, y: knee.y, label: `${levelName(main.percentile!.level)} ${verb}` }] : [];
  return {
    ...(panels.filter(([metric]) => !metric!.isBar).length === 1
      ? { title: withUnit(latency ?? first.name, unit) }
      : {
          title: unit === 'count' ? 'value' : unitText(unit),
          heading: latency ? capital(latency) : headingOf(first),
        }),
    isShare: unit === 'ratio',
    rows: curves.flatMap(({ rows }) => rows),
    names: curves.map(({ name }) => name),
    colors: curves.map(({ color }) => color),
    limits: metrics.flatMap(({ at }) => limitsOf(points, at)),
    lead: only && curves[metrics.indexOf(lead)]!.name,
    annotations: knees,
    marks: ({ x, y }: Plot) =>
      group(knees, { x, y: { ...y, field: 'y' } }, [{ mark: { type: 'point', style: 'ring' } }]),
  };
}

/** Repeats a panel for each facet, side by side. */
function facetGrid(view: SweepView, metrics: readonly Metric[], panel: MetricPanel): Spec {
  const facets = view.facets.slice(0, FACETS_MAX);
  const columns = isForPhone() ? 1 : facets.length === 4 ? 2 : Math.min(3, facets.length);
  const concat = facets.map(({ name, variants }, i) =>
    metricPanel({
      ...panel,
      ...contentOf(view, metrics, variants.slice(0, SERIES.length)),
      legend: null,
      height: facets.length > 3 ? 115 : 230,
      ...(i % columns > 0 && { title: '' }),
      ...(i < facets.length - columns && { x: horizontalAxis(view, false) }),
      ...(facets.length > 1 && {
        heading: name,
        width: Math.floor((plotWidth() + AXIS_WIDTH) / columns) - AXIS_WIDTH,
        hasLegend: true,
      }),
    }),
  );
  return { columns, concat, spacing: 12 };
}

/** Explains the marks on the curves, and the gaps in those of the main metric. */
function curveMarks({ panels, main }: SweepView, curves: readonly Variant[]): Remarks {
  const points = pointsOf(curves);
  const measured = points.filter((point) => main.at(point)?.value != null);
  const reasons = new Set(points.flatMap((point) => main.at(point)?.missing ?? []).map(unmeasuredText));
  return [
    curves.length > 1 && reasons.size > 0 && `Points without a value: ${[...reasons].join(', ')}.`,
    panels.flat().some(({ at }) => measured.some((point) => at(point)?.theory !== undefined)) &&
      'Thin dashed curves show what theory predicts.',
    measured.some(isSaturated) && 'Hollow points have saturated servers.',
  ];
}

function notesOf(view: SweepView): Remarks {
  const { result, axis, variants, variantsLeft, panels, panelsLeft, main, facets } = view;
  const saturated = variants.filter((variant) => axis === undefined && pointsOf([variant]).some(isSaturated));
  const lost = result.points.reduce((sum, point) => sum + point.lost.length, 0);
  const undone = result.pointsAll - pointsDone(result);
  const isFaceted = main.curvesBy !== undefined;
  return [
    ...new Set(panels.flat().map(({ note = false }) => note)),
    saturated.length > 0 &&
      `Servers were saturated ${saturated.length > 3 ? `in ${saturated.length} variants` : `with ${listed(saturated.map(({ fullName }) => fullName))}`}.`,
    notDrawn(isFaceted ? facets[0]!.variants.length - SERIES.length : variantsLeft, 'more variant'),
    notDrawn(facets.length - FACETS_MAX, 'more panel'),
    notDrawn(panelsLeft, 'more metric'),
    lost > 0 && `${counted(lost, 'run')} produced no result.`,
    undone > 0 && `Not run: ${undone} of ${result.pointsAll} points.`,
  ];
}
