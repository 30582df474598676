/** Draws the bounds of `size` or `limit` over the varied value. Only the values that the search tested have a verdict. */

import type { Spec } from '../../src/analysis/results/chart.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { MetricResult } from '../../src/analysis/results/result.js';
import type { CurvePoint } from '../../src/analysis/results/study.js';
import type { Search, SizingStep } from '../../src/analysis/results/sweep.js';
import { highest, inTimeUnit, isLogAxis, metricsUpTo, sweptAxis, tidy } from './axes.js';
import { curvePanels, HALF, inRowsOf, type Shared } from './curve-panels.js';
import { byName } from './frame.js';
import { type Box, freePlace } from './free-place.js';
import { group, metricsIn } from './marks.js';
import { outlinedTextsAt, pixelOn } from './pixels.js';
import { briefReason } from './step-text.js';
import { parameterTitle } from './sweep-variants.js';
import { asDrawn, curvePanel, type Estimate, type Plot, type SweptRow, sweptRow } from './swept-panel.js';
import { brief, briefValue, quantity, short, unitText } from './text.js';
import { INK, LABEL_SIZE, OKABE_ITO, textWidth, WIDTH } from './theme.js';
import { bandLabelBoxes } from './unmeasured.js';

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
  const { parameter, curve = [], answer, load } = result;
  const points = [...new Map([...curve, ...steps].map((each) => [each.number, each])).values()].sort(
    (a, b) => a.number - b.number,
  );
  // The search may have strayed far from its answer.
  const shown =
    answer && curve.length > 1
      ? points.filter(({ number }) => number <= Math.max(curve.at(-1)!.number, answer.number))
      : points;
  const xs = shown.map(({ number }) => number);
  const axis = sweptAxis(xs, parameterTitle(parameter), parameter.unit);
  const isOfLoad = parameter.path === 'load';
  const x =
    isOfLoad && !isLogAxis(xs) ? { ...metricsUpTo(xs.at(-1)!, parameterTitle(parameter)), field: 'x' } : axis;
  const markers = [
    ...(isOfLoad && load && load.stated <= xs.at(-1)! ? [{ x: load.stated, label: 'planned' }] : []),
    ...(answer ? [{ x: answer.number, label: isOfLoad ? 'limit' : 'answer' }] : []),
  ];
  const shared = { x: { ...x, axis: { ...(x.axis as Spec), grid: false } }, xs, legend: null, markers };
  // Beyond an overload, the value of a short run depends only on its length.
  const overload = (isOfLoad && steps.find(({ missing }) => missing === 'growing')?.number) || Infinity;
  const drawn = shown.filter((point) => isTested(point) || point.number < overload);
  const [deciding, ...others] = criteriaOf(result, shown, metric);
  return [
    criterionPanel(deciding!, drawn, { ...shared, width: WIDTH, height }, result),
    ...inRowsOf(
      2,
      others.map((each) =>
        criterionPanel(each, drawn, { ...shared, ...HALF, ...(others.length === 1 && { width: WIDTH }) }),
      ),
    ),
    ...inRowsOf(3, curvePanels(result, shared)),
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
    { ...shared, width: WIDTH, height },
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
function rangeOf({ bound, better, unit, text }: Criterion, passing: readonly number[]) {
  if (better === 'lower')
    return { low: 0, high: (text && SCALE_MAX * highest([bound, ...passing])) || Infinity };
  return { low: unit === 'ratio' && bound < 1 ? 1 - SCALE_MAX * (1 - bound) : 0, high: Infinity };
}

function rowsOf(criterion: Criterion, points: readonly Measured[]) {
  const { name, unit, at } = criterion;
  const range = rangeOf(
    criterion,
    points.flatMap((each) => (isTested(each) && each.verdict === 'pass' ? (at(each)?.value ?? []) : [])),
  );
  // One wide interval must not flatten the curve either.
  const top =
    2 *
    highest([
      criterion.bound,
      ...points.flatMap((each) => at(each)?.value ?? []).filter((value) => value <= range.high),
    ]);
  const place = (value: number) => Math.min(range.high, top || Infinity, Math.max(range.low, value));
  return points.map((point) => {
    const { value = null, ciLow, ciHigh, missing } = at(point) ?? {};
    const isOnScale = value !== null && value >= range.low && value <= range.high;
    const estimate = isOnScale
      ? { value, ciLow: place(ciLow ?? value), ciHigh: place(ciHigh ?? value), unit }
      : undefined;
    return {
      ...sweptRow(name, point.number, estimate),
      ...(isTested(point) && { verdict: VERDICTS[point.verdict].label }),
      ...(!isOnScale && (missing ? { missing } : value !== null && { missing: 'off the scale' as const })),
    };
  });
}

/** @param result given for the large panel, which has labels and a legend */
function criterionPanel(
  criterion: Criterion,
  points: readonly Measured[],
  shared: Shared & typeof HALF,
  result?: Search,
): Spec {
  const { name, unit, better } = criterion;
  const { x, width, height } = shared;
  const bound = asDrawn(criterion.bound, unit);
  const all = rowsOf(criterion, points);
  const tested = all.filter(({ verdict }) => verdict !== undefined);
  const placed = tested.filter(
    ({ value, verdict }) =>
      value !== null &&
      (verdict !== VERDICTS.fail.label || (better === 'lower' ? value >= bound : value <= bound)),
  );
  // A value that fails for another reason, or has no place on the scale, gets its mark above the panel.
  const unplaced = tested.flatMap((row) =>
    result && !placed.includes(row) ? { x: row.x, verdict: row.verdict! } : [],
  );
  const y = verticalAxis([...metricsIn(all), bound], criterion, height);
  const kinds = Object.values(VERDICTS).filter(({ label }) =>
    tested.some(({ verdict }) => verdict === label),
  );
  const byVerdict = (channel: 'color' | 'shape') => ({
    ...byName(
      'verdict',
      kinds.map(({ label }) => label),
      null,
      kinds.map((kind) => kind[channel]),
    ),
    legend: result ? { title: null, offset: 4 } : null,
  });
  const verdicts = { x, color: byVerdict('color'), shape: byVerdict('shape') };
  const places = shared.isScattered ? [] : all;
  const rows = all.map(({ verdict: _, ...row }) => row);
  const curve = curvePanel({
    ...shared,
    y,
    title: '',
    rows,
    places,
    limits: [{ y: bound }],
    names: [name],
    colors: [INK.line],
    isUnlabelled: true,
  });
  const marks = [
    ...group(placed, { ...verdicts, y: { ...y, field: 'value' } }, [{ mark: { type: 'point' } }]),
    ...group(unplaced, { ...verdicts, y: { value: -MARK } }, [{ mark: { type: 'point' } }]),
  ];
  const layer = [
    { layer: curve.layer! },
    ...(marks.length > 0 ? [{ layer: marks }] : []),
    ...(result
      ? labels(
          result,
          all.filter(({ value }) => value !== null),
          { ...shared, y },
          bound,
          bandLabelBoxes(places, x, width, height),
        )
      : []),
  ];
  return {
    title: { text: name, limit: width },
    width,
    height,
    layer,
    resolve: { scale: { color: 'independent', shape: 'independent' } },
  };
}

/** A linear axis with room for labels. Shares near 100 % are not drawn from 0, because they would be indistinguishable. */
function verticalAxis(
  values: readonly number[],
  { unit, bound }: Pick<Search, 'unit' | 'bound'>,
  height: number,
): Spec {
  const title = unitText(unit);
  const axis = metricsUpTo(highest(values), title, 1 + 45 / height);
  if (unit === 'ms') return inTimeUnit(axis);
  if (unit !== 'ratio') return axis;
  const upToAll = { title, tickCount: 5, labelExpr: "datum.value > 100 ? '' : datum.label" };
  if (bound < 0.9) return { ...axis, axis: upToAll };
  const gap = highest(values.map((value) => 100 - value)) || 1;
  const scale = {
    domain: [tidy(Math.max(0, 100 - 1.25 * gap)), tidy(100 + (40 / height) * gap)],
    nice: false,
    zero: false,
  };
  return { ...axis, scale, axis: upToAll };
}

/** Half the size of a mark and of a line of text, in pixels. */
const MARK = 6;

const TEXT = 7;

/** Labels the bound, the chosen value and the next cheaper one, where they cover no mark, interval or other label. */
function labels(
  result: Search,
  rows: readonly SweptRow[],
  { x, y, width, height, markers = [] }: Plot & Shared,
  bound: number,
  reserved: readonly Box[],
): Spec[] {
  const { answer, nextCheaper, parameter, unit } = result;
  const levelOf = (value: number) => height - pixelOn(y, value, height);
  const around = (left: number, level: number, dx: number, dy = dx): Box => ({
    x: left - dx,
    x2: left + dx,
    y: level - dy,
    y2: level + dy,
  });
  const points = rows.map((row) => ({ row, x: pixelOn(x, row.x, width), y: levelOf(row.value!) }));
  const ofMarkers = markers
    .toSorted((a, b) => a.x - b.x)
    .map(({ x: value, label }, i) => {
      const length = textWidth(label, LABEL_SIZE);
      const line = pixelOn(x, value, width);
      const left = (i === 0 && line > length) || line + length > width ? line - length - 4 : line + 4;
      return { text: label, x: left, x2: left + length, y: 0, y2: 2 * TEXT };
    });
  const taken = [
    ...reserved,
    ...ofMarkers,
    ...markers.map((each) => around(pixelOn(x, each.x, width), height / 2, 2, height / 2)),
    around(width / 2, levelOf(bound), width / 2, 1),
    ...points.flatMap(({ row, ...at }) => [
      around(at.x, at.y, MARK),
      { x: at.x - 3, x2: at.x + 3, y: levelOf(row.high ?? row.value!), y2: levelOf(row.low ?? row.value!) },
    ]),
  ];
  const place = (text: string, length: number, wanted: (box: Box) => number) => {
    const box = freePlace({ width: length, height: 2 * TEXT }, { width, height }, taken, points, wanted);
    taken.push({ ...box, x: box.x - 8, x2: box.x2 + 8 });
    return { text, x: box.x, y: box.y + TEXT };
  };
  const name = `SLO: ${(unit === 'ms' ? brief : quantity)(result.bound, unit)}`;
  // The label of the bound stays next to its line, and preferably above its left end.
  const ofBound = place(name, textWidth(name, LABEL_SIZE), (box) => {
    const offset = box.y + TEXT - levelOf(bound);
    return 10 * Math.abs(offset) + (offset > 0 ? 30 : 0) + box.x / 50;
  });
  const ofValues = [answer, result.curve && nextCheaper?.verdict !== 'fail' ? null : nextCheaper].flatMap(
    (step) => {
      const at = points.find(({ row }) => row.x === step?.number);
      if (step === null || at === undefined) return [];
      const verdict = { pass: 'passes', fail: 'fails', inconclusive: 'is inconclusive' }[step.verdict];
      const text = `${quantity(step.number, parameter.unit ?? 'count')} ${verdict}: ${short(briefReason(step, result) ?? briefValue(step, unit), 44)}`;
      const distance = (box: Box) =>
        Math.max(0, box.x - at.x, at.x - box.x2) +
        Math.abs(box.y + TEXT - at.y) +
        Math.abs((box.x + box.x2) / 2 - at.x) / 20;
      return [place(text, textWidth(text, LABEL_SIZE, 'bold'), distance)];
    },
  );
  return [
    ...outlinedTextsAt([ofBound, ...ofMarkers.map(({ text, x }) => ({ text, x, y: TEXT + 1 }))]),
    ...outlinedTextsAt(ofValues, { fontWeight: 'bold' }),
  ];
}
