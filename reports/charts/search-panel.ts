/** Draws the bounds of `size` or `limit` over the varied value. Only the values that the search tested have a verdict. */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { MetricResult } from '../../src/analysis/results/result.js';
import type { CurvePoint } from '../../src/analysis/results/study.js';
import type { Search, SizingStep } from '../../src/analysis/results/sweep.js';
import { highest, isLogAxis, metricsUpTo, sweptAxis } from './axes.js';
import { curvePanels, half, inRowsOf, type Shared } from './curve-panels.js';
import { byName } from './frame.js';
import { group } from './marks.js';
import { asDrawn, type Estimate, metricPanel, panelRow } from './metric-panel.js';
import { type Labelled, MARK, type Plot } from './panel-labels.js';
import { crossingOf, estimateIn, loadText } from './search-text.js';
import { briefReason } from './step-text.js';
import { parameterTitle } from './sweep-variants.js';
import { brief, briefValue, quantity, short, unitText } from './text.js';
import { INK, OKABE_ITO } from './theme.js';
import { plotWidth } from './width.js';

export const VERDICTS = {
  pass: { label: 'meets the SLO', color: OKABE_ITO.blue, shape: 'circle' },
  fail: { label: 'fails', color: OKABE_ITO.vermillion, shape: 'cross' },
  inconclusive: { label: 'inconclusive', color: INK.line, shape: 'diamond' },
};
/** Values above this multiple of the bound are off the scale, because they would flatten the values near the bound. */
const SCALE_MAX = 5;
/** The most bounds that get a panel besides the deciding one. */
const OTHER_BOUNDS_MAX = 3;

type Searched = Search & Partial<Pick<LimitResult, 'load' | 'hasTimedFaults'>>;
type Measured = SizingStep | CurvePoint;

/** A statistic that decides verdicts. */
interface Criterion extends Pick<MetricResult, 'name' | 'unit' | 'bound' | 'better'> {
  readonly text: string;
  readonly at: (point: Measured) => Estimate | undefined;
}

/** `steps` are the tested values in ascending order, and `metric` is the name of the SLO's metric. */
export function searchPanels(
  result: Searched,
  steps: readonly SizingStep[],
  metric: string,
  height: number,
): Spec[] {
  const { parameter, curve = [], answer } = result;
  const crossing = crossingOf(result);
  const points = [...new Map([...curve, ...steps].map((each) => [each.number, each])).values()].sort(
    (a, b) => a.number - b.number,
  );
  // The search may have strayed far from its answer.
  const shown =
    answer && curve.length > 1
      ? points.filter(
          ({ number }) => number <= Math.max(curve.at(-1)!.number, answer.number, crossing?.high ?? 0),
        )
      : points;
  const xs = shown.map(({ number }) => number);
  const axis = sweptAxis(xs, parameterTitle(parameter), parameter.unit);
  const isOfLoad = parameter.path === 'load';
  const x =
    isOfLoad && !isLogAxis(xs) ? { ...metricsUpTo(xs.at(-1)!, parameterTitle(parameter)), field: 'x' } : axis;
  const markers = markersOf(result).filter((each) => each.x <= xs.at(-1)!);
  const shaded = crossing && ([crossing.low, crossing.high] as const);
  const shared = {
    x: { ...x, axis: { ...(x.axis as Spec), grid: false } },
    xs,
    legend: null,
    markers,
    shaded,
  };
  // Beyond an overload, the value of a short run depends only on its length.
  const overload = (isOfLoad && steps.find(({ missing }) => missing === 'growing')?.number) || Infinity;
  const drawn = shown.filter((point) => isTested(point) || point.number < overload);
  const unlabelled = { ...shared, markers: markers.map(({ label: _, ...line }) => line) };
  const [deciding, ...others] = criteriaOf(result, shown, metric);
  return [
    criterionPanel(deciding!, drawn, { ...shared, width: plotWidth(), height }, result),
    ...inRowsOf(
      2,
      others.map((each) =>
        criterionPanel(each, drawn, {
          ...unlabelled,
          ...half(),
          ...(others.length === 1 && { width: plotWidth() }),
        }),
      ),
    ),
    ...inRowsOf(3, curvePanels(result, unlabelled)),
  ];
}

/** The vertical lines, each labelled with the value at which it stands. Only an estimate of the limit is called the limit. */
function markersOf(result: Searched): NonNullable<Shared['markers']> {
  const { parameter, answer, load } = result;
  if (parameter.path !== 'load')
    return answer
      ? [{ x: answer.number, label: `answer: ${quantity(answer.number, parameter.unit ?? 'count')}` }]
      : [];
  const at = (x: number, words: string) => ({ x, label: `${words} ${loadText(result, x)}` });
  const crossing = crossingOf(result);
  const estimate = crossing && estimateIn(crossing);
  return [
    ...(load ? [at(load.stated, 'planned:')] : []),
    ...(estimate
      ? [{ ...at(estimate, 'limit ≈'), isEstimate: true }]
      : answer
        ? [at(answer.number, 'passes:')]
        : []),
  ];
}

/** Draws the deciding bound of designs that differ in several parameters, so that no curve joins them. */
export function scatterPanel(
  result: Search,
  metric: string,
  markers: NonNullable<Shared['markers']>,
  height: number,
): Spec {
  const { variants: steps, parameter } = result;
  const xs = steps.map(({ number }) => number);
  const x = { ...metricsUpTo(highest(xs), parameterTitle(parameter)), field: 'x' };
  const shared = { x, xs, legend: null, markers, isScattered: true };
  return criterionPanel(
    criteriaOf(result, steps, metric)[0]!,
    steps,
    { ...shared, width: plotWidth(), height },
    result,
  );
}

const isTested = (point: Measured): point is SizingStep => 'verdict' in point;

/** The deciding bound, and the others that a tested value fails. */
function criteriaOf(
  { slo, deciding = slo, unit, bound }: Search,
  points: readonly Measured[],
  name: string,
): Criterion[] {
  const metricOf =
    (text: string) =>
    ({ expectations }: Measured) =>
      expectations.find((each) => each.text === text)?.metric;
  const failed = points
    .filter(isTested)
    .flatMap(({ expectations }) => expectations.filter(({ verdict }) => verdict === 'fail'));
  const others = failed.flatMap(({ text, metric }): Criterion | [] =>
    metric === undefined || text === deciding ? [] : { ...metric, text, at: metricOf(text) },
  );
  const better = metricOf(deciding)(points[0]!)?.better ?? 'lower';
  return [
    {
      name,
      text: deciding,
      unit,
      bound,
      better,
      at: (point) => (isTested(point) ? point : metricOf(deciding)(point)),
    },
    ...[...new Map(others.map((each) => [each.name, each])).values()].slice(0, OTHER_BOUNDS_MAX),
  ];
}

/** The range of the values that are drawn. Values far beyond the bound would flatten those near it. */
function rangeOf({ bound, better, unit, text, at }: Criterion, points: readonly Measured[]): Span {
  if (better === 'higher')
    return [unit === 'ratio' && bound < 1 ? asDrawn(1 - SCALE_MAX * (1 - bound), unit) : 0, Infinity];
  const passing = points.flatMap((each) =>
    isTested(each) && each.verdict === 'pass' ? (at(each)?.value ?? []) : [],
  );
  return [0, asDrawn((text && SCALE_MAX * highest([bound, ...passing])) || Infinity, unit)];
}

/** @param result given for the large panel, which has labels and a legend */
function criterionPanel(
  criterion: Criterion,
  points: readonly Measured[],
  shared: Shared & ReturnType<typeof half>,
  result?: Search,
): Spec {
  const { name, unit, bound, at } = criterion;
  const label = `SLO: ${(unit === 'ms' ? brief : quantity)(bound, unit)}`;
  const panel = metricPanel({
    ...shared,
    title: unitText(unit),
    log: false,
    isShare: unit === 'ratio',
    rows: points.map((point) => {
      const { theory: _, ...estimate } = at(point) ?? { value: null, ciLow: null, ciHigh: null };
      return panelRow(name, point.number, { ...estimate, unit });
    }),
    range: rangeOf(criterion, points),
    lead: shared.isScattered ? undefined : name,
    limits: [{ y: asDrawn(bound, unit), ...(result && { label }) }],
    annotations: result ? annotationsOf(result) : [],
    names: [name],
    colors: [INK.line],
    marks: (plot) => verdictMarks(criterion, points, plot, result !== undefined),
  });
  return {
    title: { text: name, limit: shared.width },
    ...panel,
    resolve: { scale: { color: 'independent', shape: 'independent' } },
  };
}

function verdictMarks(
  criterion: Criterion,
  points: readonly Measured[],
  { rows, x, y }: Plot,
  isLarge: boolean,
): Spec[] {
  const bound = asDrawn(criterion.bound, criterion.unit);
  const tested = points.flatMap((point, i) =>
    isTested(point) ? { ...rows[i]!, verdict: VERDICTS[point.verdict].label } : [],
  );
  const placed = tested.filter(
    ({ value, verdict }) =>
      value !== null &&
      (verdict !== VERDICTS.fail.label || (criterion.better === 'lower' ? value >= bound : value <= bound)),
  );
  // A value that fails for another reason, or has no place on the scale, gets its mark above the panel.
  const unplaced = tested.flatMap((row) =>
    isLarge && !placed.includes(row) ? { x: row.x, verdict: row.verdict } : [],
  );
  const kinds = Object.values(VERDICTS).filter(({ label }) =>
    tested.some(({ verdict }) => verdict === label),
  );
  const labels = kinds.map(({ label }) => label);
  const byVerdict = (channel: 'color' | 'shape') => ({
    ...byName(
      'verdict',
      labels,
      null,
      kinds.map((kind) => kind[channel]),
    ),
    legend: isLarge ? { title: null, offset: 4 } : null,
  });
  const verdicts = { x, color: byVerdict('color'), shape: byVerdict('shape') };
  const layer = [
    ...group(placed, { ...verdicts, y: { ...y, field: 'value' } }, [{ mark: { type: 'point' } }]),
    ...group(unplaced, { ...verdicts, y: { value: -MARK } }, [{ mark: { type: 'point' } }]),
  ];
  return layer.length > 0 ? [{ layer }] : [];
}

/** Labels the chosen value and the next cheaper one. */
function annotationsOf(result: Searched): NonNullable<Labelled['annotations']> {
  const { answer, nextCheaper, parameter, unit } = result;
  return [answer, result.curve && nextCheaper?.verdict !== 'fail' ? null : nextCheaper].flatMap((step) => {
    if (step?.value == null) return [];
    const verdict = { pass: 'passes', fail: 'fails', inconclusive: 'is inconclusive' }[step.verdict];
    const tested =
      parameter.path === 'load'
        ? loadText(result, step.number)
        : quantity(step.number, parameter.unit ?? 'count');
    const label = `${tested} ${verdict}: ${short(briefReason(step, result) ?? briefValue(step, unit), 44)}`;
    return { x: step.number, y: asDrawn(step.value, unit), label };
  });
}
