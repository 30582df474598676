/** Writes the title of a chart over a sweep: where a bound fails, or else how the main metric changes. */

import type { Verdict } from '../../src/analysis/verdict.js';
import { isLogAxis } from './axes.js';
import { type Knee, kneeOf } from './knee.js';
import { isSaturated } from './sweep-times.js';
import { measuredText, rangeText, valuesAt } from './sweep-values.js';
import { type Axis, about, isWhole, setting, type Variant } from './sweep-variants.js';
import { checkAt, isLogScale, type Metric, pointsOf, type SweepView, unitOf } from './sweep-view.js';
import { brief, counted, listed, quantity, range } from './text.js';
import { isFailure, isUnbounded } from './unmeasured.js';

/** The metric at each point of a variant. */
const placesOf = (metric: Metric, { points }: Variant) =>
  points.map(({ x, point }) => ({ x, point, row: metric.at(point), check: checkAt(metric, point) }));

type Place = ReturnType<typeof placesOf>[number];

const hasVerdict = (verdict: Verdict) => (place: Place) => place.check?.verdict === verdict;
const fails = hasVerdict('fail');
const passes = hasVerdict('pass');
const hasNoLimit = ({ row }: Place) => isUnbounded(row?.missing);
const hasBacklog = ({ point }: Place) => point.steadiness?.kind === 'growing';

const valueOn = ({ parameter }: Axis, x: number): string => quantity(x, parameter.unit ?? 'count');

/** The measured values of a metric along the axis. */
export const courseOf = (metric: Metric, variant: Variant): { x: number; y: number }[] =>
  placesOf(metric, variant).flatMap(({ x, row }) => (row?.value == null ? [] : [{ x, y: row.value }]));

/** A finding. `restates` is the text of an expectation, if the finding says only where that holds or fails. */
export interface SweepFinding {
  readonly text: string;
  readonly restates?: string | undefined;
}

/** Says where a bound fails. Returns `undefined` if it fails nowhere. */
export function failureOf({ axis, variants, main, panels }: SweepView): SweepFinding | undefined {
  if (axis === undefined)
    return [main, ...panels.flat()].flatMap((each) => failingVariants(each, variants) ?? [])[0];
  const curves = variants.map((variant) => placesOf(main, variant));
  const { text } = curves.flat().find(fails)?.check ?? {};
  if (text === undefined) return undefined;
  if (curves.length === 1) return restating(text, `fails ${whereText(axis, curves[0]!, fails)}`);
  const ranges = rangesText(axis, variants, curves);
  const share = `at ${curves.flat().filter(passes).length} of ${curves.flat().filter(({ check }) => check).length} points`;
  return ranges === undefined ? restating(text, `holds ${share}`) : { text: `${text} holds ${ranges}` };
}

const restating = (restates: string, outcome: string): SweepFinding => ({
  text: `${restates} ${outcome}`,
  restates,
});

function failingVariants(metric: Metric, variants: readonly Variant[]): SweepFinding | undefined {
  const all = variants.map((variant) => ({ name: variant.fullName, ...placesOf(metric, variant)[0]! }));
  const failing = all.filter(fails);
  const passing = all.filter(passes);
  const { text } = failing[0]?.check ?? {};
  if (text === undefined) return undefined;
  if (all.length === 1) return restating(text, 'fails');
  if (failing.length === all.length) return restating(text, `fails in all ${all.length} variants`);
  if (failing.length > 1 && passing.length === 1 && failing.length === all.length - 1)
    return restating(text, `holds only with ${passing[0]!.name}`);
  if (failing.length > 2) return restating(text, `fails in ${failing.length} of ${all.length} variants`);
  return restating(text, `fails with ${listed(failing.map(({ name }) => name))}`);
}

/** Says at which places a condition is true, as in `at arrivals ≥ 700 per s`. It must be true somewhere. */
function whereText(axis: Axis, places: readonly Place[], is: (place: Place) => boolean): string {
  const { label } = axis.parameter;
  const some = places.filter(is);
  if (some.length === 1) return `at ${setting(axis.parameter, some[0]!.x)}`;
  if (some.length === places.length) return `at every tested value of ${label}`;
  if (places.slice(-some.length).every(is)) return `at ${label} ≥ ${valueOn(axis, some[0]!.x)}`;
  if (places.slice(0, some.length).every(is)) return `at ${label} ≤ ${valueOn(axis, some.at(-1)!.x)}`;
  return `at ${some.length} of ${places.length} values of ${label}`;
}

/** Compares the ranges in which the variants meet a bound: up to some load, or from some size upwards. */
function rangesText(
  axis: Axis,
  variants: readonly Variant[],
  curves: readonly Place[][],
): string | undefined {
  for (const [word, sign] of [
    ['up to', 1],
    ['from', -1],
  ] as const) {
    const ends = curves.flatMap((curve, i) => {
      const places = sign > 0 ? curve : curve.toReversed();
      const last = places.findLastIndex(passes);
      const isSplit = last >= 0 && !places.slice(0, last).some(fails);
      return isSplit ? [{ name: variants[i]!.fullName, x: places[last]!.x }] : [];
    });
    const [best, worst] = [-sign, sign].map((order) => ends.toSorted((a, b) => order * (a.x - b.x))[0]!);
    if (ends.length === variants.length && best!.x !== worst!.x)
      return `${word} ${setting(axis.parameter, best!.x)} with ${best!.name}, but only ${word} ${valueOn(axis, worst!.x)} with ${worst!.name}`;
  }
  return undefined;
}

/** Describes the main metric of a sweep in which no bound on it fails. */
export function standardFinding(view: SweepView): string {
  const { axis, variants, main } = view;
  if (main.expectation !== undefined) return holdsText(view);
  if (axis === undefined) return variantsText(view);
  if (variants.length > 1) return curvesText(view, axis);
  return main.percentile ? latencyText(view, axis) : endsText(view, axis);
}

function holdsText({ axis, variants, main }: SweepView): string {
  const places = variants.flatMap((variant) => placesOf(main, variant));
  const holding = places.filter(passes).length;
  const [preposition, noun] = axis === undefined ? ['in', 'variant'] : ['at', 'point'];
  const all = counted(places.length, noun);
  const every = holding === 2 ? `both ${noun}s` : `all ${all}`;
  const share = holding === places.length && holding > 1 ? every : `${holding} of ${all}`;
  const cutShort = places.filter(({ check }) => check?.isCutShort).length;
  return `${main.expectation!.text} holds ${preposition} ${share}${cutShort > 0 ? ` (${cutShort} only so far)` : ''}`;
}

/** Compares the main metric of the variants, or the error rate if failures hide that metric. */
function variantsText({ variants, main, errors }: SweepView): string {
  const points = pointsOf(variants);
  const metric = errors && points.some((point) => isFailure(main.at(point)?.missing)) ? errors : main;
  const values = valuesAt(variants, metric.at);
  const others = variants.filter(({ fullName }) => !values.some(({ name }) => name === fullName));
  const where = others.length === 1 ? `with ${others[0]!.fullName}` : `in ${others.length} variants`;
  const rest = values.length > 0 && others.length > 0 ? `, but is not measurable ${where}` : '';
  return `The ${metric.name} ${rangeText(values, unitOf(metric, points))}${rest}`;
}

/** The highest swept value that has a result for all variants, preferably one at which no server is saturated. */
export function comparedValue({ variants, main }: SweepView, { values }: Axis): number | undefined {
  const countAt = (x: number) => valuesAt(variants, main.at, x).length;
  const complete = values.filter((x) => countAt(x) === variants.length);
  const isUnsaturated = (x: number) =>
    variants.every(({ points }) => !points.some((each) => each.x === x && isSaturated(each.point)));
  return complete.findLast(isUnsaturated) ?? complete.at(-1) ?? values.findLast((x) => countAt(x) > 0);
}

function curvesText(view: SweepView, axis: Axis): string {
  const { variants, main } = view;
  const x = comparedValue(view, axis);
  if (x === undefined) return `The ${main.name} could not be measured in any variant`;
  const values = rangeText(valuesAt(variants, main.at, x), unitOf(main, pointsOf(variants)));
  return `At ${setting(axis.parameter, x)}, the ${main.name} ${values}`;
}

/** States the first and the last value of each metric of the title. */
function endsText({ variants, main, panels }: SweepView, { parameter }: Axis): string {
  const titled = panels.flat().filter((metric) => metric === main || metric.isInTitle);
  const clauses = titled.map((metric) => {
    const unit = unitOf(metric, pointsOf(variants));
    const values = courseOf(metric, variants[0]!).map(({ y }) =>
      (unit === 'ms' ? brief : measuredText)(y, unit),
    );
    const first = values[0] ?? 'not measured';
    const last = values.at(-1) ?? first;
    return `the ${metric.name} ${first === last ? `is ${first}` : `goes from ${first} to ${last}`}`;
  });
  return `As ${parameter.label} grows, ${clauses.join(', and ')}`;
}

/** The knee of the only curve of a latency, if the title is about it. It is not interpolated between whole numbers. */
export function kneeIn(view: SweepView): Knee | undefined {
  const { axis, variants, main } = view;
  if (axis === undefined || variants.length > 1 || main.percentile === undefined) return undefined;
  if (placesOf(main, variants[0]!).some((place) => fails(place) || hasNoLimit(place) || hasBacklog(place)))
    return undefined;
  const knee = kneeOf(courseOf(main, variants[0]!), { x: isLogAxis(axis.values), y: isLogScale(view) });
  return knee !== undefined && isWhole(axis) ? { ...knee, ...knee.doubled } : knee;
}

/** Says where operations fail or a backlog grows, or else how the latency changes. */
function latencyText(view: SweepView, axis: Axis): string {
  const { main, variants } = view;
  const places = placesOf(main, variants[0]!);
  const unbounded = places.filter(hasNoLimit).map(({ row }) => row!);
  if (unbounded.length > 0) {
    const { quantile, of } = unbounded[0]!;
    const where = whereText(axis, places, hasNoLimit);
    return quantile !== undefined && unbounded.every(({ missing }) => isFailure(missing))
      ? `More than ${quantity(1 - quantile, 'ratio')} of the operations of ${of} fail ${where}`
      : `The ${main.name} grows without bound ${where}`;
  }
  if (places.some(hasBacklog)) return `A backlog grows without bound ${whereText(axis, places, hasBacklog)}`;
  if (places.every(({ row }) => row?.missing === 'too short'))
    return `The ${main.name} needs longer runs for a precise value`;
  return `The ${main.name} ${riseText(axis, courseOf(main, variants[0]!), kneeIn(view))}`;
}

function riseText(axis: Axis, course: readonly { x: number; y: number }[], knee: Knee | undefined): string {
  const { parameter } = axis;
  if (knee !== undefined) {
    const peak = `${quantity(knee.highest.y, 'ms')} at ${valueOn(axis, knee.highest.x)}`;
    if (!isWhole(axis))
      return `doubles at ${parameter.label} ${about(parameter, knee.x)} and reaches ${peak}`;
    if (knee.x !== knee.highest.x) return `has doubled at ${setting(parameter, knee.x)} and reaches ${peak}`;
    const lowest = course.find(({ y }) => y === knee.lowest)!;
    return `rises from ${quantity(lowest.y, 'ms')} at ${setting(parameter, lowest.x)} to ${peak}`;
  }
  if (course.length === 0) return 'could not be measured';
  const ys = course.map(({ y }) => y);
  const low = Math.min(...ys);
  const high = Math.max(...ys);
  const last = setting(parameter, course.at(-1)!.x);
  if (course.length === 1) return `is ${quantity(low, 'ms')} at ${last}`;
  const isSame = quantity(low, 'ms') === quantity(high, 'ms');
  return `stays ${isSame ? `at ${quantity(low, 'ms')}` : `within ${range(low, high, 'ms')}`} up to ${last}`;
}
