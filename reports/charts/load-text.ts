/** Writes the findings of the latency-against-load chart: where latency doubles, and where operations begin to fail. */
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { kneeAt, type LoadView, loadView, metricsAt } from './load-view.js';
import { latencyOf } from './lower-bounds.js';
import { isSaturated, type Level, levelName, rowAt, subjectName } from './sweep-times.js';
import { about, setting, type Variant } from './sweep-variants.js';
import { capital, listed, number, quantity } from './text.js';

/** Maximum number of variants described individually. */
const REPORTED_MAX = 4;

/** Writes the headline of the chart, which describes how latency changes over the sweep. */
export function loadFinding(result: SweepResult): string {
  const view = loadView(result);
  const { subject, variants, main } = view;
  if (variants.length > 1) return comparison(view);
  const noResponseNote = noResponseText(result, view);
  const all = metricsAt(variants[0]!, subject, main);
  if (all.length === 0) return capital(noResponseNote);
  const description = `The ${levelName(main)} ${subjectName(subject)} ${rise(view, all)}`;
  const against = limitText(view, all);
  return [description, noResponseNote || against, unreportedText(view)]
    .filter((text) => text !== '')
    .join('; ');
}

/** Describes at which swept values the p99 exceeds its expected bound. */
function limitText({ limit, main, axis }: LoadView, all: readonly { x: number; y: number }[]): string {
  if (limit === undefined || main !== 0.99) return '';
  const over = all.filter(({ y }) => y >= limit);
  const text = `the limit of ${quantity(limit, 'ms')}`;
  if (over.length === 0) return `it stays within ${text}`;
  const places = over.map(({ x }) => quantity(x, axis.parameter.unit ?? 'count'));
  return `it exceeds ${text} at ${places.length > REPORTED_MAX ? `${places.length} of ${all.length} values` : listed(places)}`;
}

/** Explains why the latency is missing at some swept values. */
function unreportedText({ variants, subject, main }: LoadView): string {
  const missing = variants[0]!.points.map(({ point }) => rowAt(point, subject, main)?.missing);
  const count = (why: string) => missing.filter((each) => each === why).length;
  const [short, growing] = [count('too short'), count('growing')];
  if (short > 0) return `at ${short} of ${missing.length} values, the runs were too short to measure it`;
  return growing > 0 ? `at ${growing} of ${missing.length} values, it keeps growing during the run` : '';
}

/**
 * Describes the swept values at which too many operations fail to measure the percentile, as in `from 700 per s on`.
 * Returns `undefined` if there are none.
 */
function noResponseAt({ points }: Variant, { axis, subject, main }: LoadView): string | undefined {
  const open = points.filter(({ point }) => latencyOf(rowAt(point, subject, main))?.missing !== undefined);
  if (open.length === 0) return undefined;
  const { label, unit } = axis.parameter;
  const [first, last] = [points.indexOf(open[0]!), points.indexOf(open.at(-1)!)];
  const text = (i: number) => quantity(points[i]!.x, unit ?? 'count');
  if (open.length === points.length) return `at any ${label}`;
  if (open.length === points.length - first) return `from ${text(first)} on`;
  return open.length === last + 1 ? `up to ${text(last)}` : `at ${open.length} of ${points.length} values`;
}

/**
 * Describes where operations fail, for example `from 700 per s on, more than 1 % of operations fail; throughput never
 * exceeds 396 per s`.
 */
function noResponseText(result: SweepResult, view: LoadView): string {
  const where = noResponseAt(view.variants[0]!, view);
  if (where === undefined || view.main === null) return '';
  const rates = result.points
    .flatMap(({ rows }) => rows)
    .filter((row) => row.metric === 'throughput' && row.of === view.subject.of && row.operation === 'all');
  const most = rates.reduce((max, { value }) => Math.max(max, value ?? 0), 0);
  return `${where}, more than ${quantity(1 - view.main, 'ratio')} of operations fail; throughput never exceeds ${quantity(most, '1/s')}`;
}

/** Describes how the metric changes from the first swept value to the last. */
function rise(view: LoadView, all: readonly { x: number; y: number }[]): string {
  const { parameter } = view.axis;
  const unit = parameter.unit ?? 'count';
  const knee = kneeAt(view, view.variants[0]!);
  if (knee !== undefined) {
    const { highest, lowest } = knee;
    return `doubles at ${parameter.label} ${about(parameter, knee.x)} and reaches ${quantity(highest.y, 'ms')}, ${number(highest.y / lowest)} times its minimum, at ${quantity(highest.x, unit)}`;
  }
  const [first, last] = [all[0]!, all.at(-1)!];
  if (all.length === 1) return `is ${quantity(first.y, 'ms')} at ${setting(parameter, first.x)}`;
  const ys = all.map(({ y }) => y);
  const [low, high] = [Math.min(...ys), Math.max(...ys)];
  const between =
    number(low) === number(high) ? quantity(low, 'ms') : `between ${number(low)} and ${quantity(high, 'ms')}`;
  return `stays ${between} over the whole sweep, from ${setting(parameter, first.x)} to ${quantity(last.x, unit)}`;
}

/** Compares the variants at the highest swept value at which all of them have a result. */
function comparison({ axis: { parameter, values }, subject, variants, levels }: LoadView): string {
  const at = (variant: Variant, x: number, level: Level) =>
    metricsAt(variant, subject, level).find((point) => point.x === x)?.y;
  const reportedAt = (level: Level) => (value: number) =>
    variants.every((variant) => at(variant, value, level) !== undefined);
  const isReported = reportedAt(levels.find((level) => values.some(reportedAt(level))) ?? levels[0]!);
  const isUnsaturated = (value: number) =>
    variants.every(({ points }) => !points.some((each) => each.x === value && isSaturated(each.point)));
  const x =
    values.findLast((value) => isReported(value) && isUnsaturated(value)) ?? values.findLast(isReported);
  if (x === undefined)
    return `The ${subjectName(subject)} by ${parameter.label}: ${variants.length} variants`;
  // Uses the percentile at which the variants differ most.
  const [widest] = levels
    .filter((each) => reportedAt(each)(x))
    .map((each) => {
      const metrics = variants.map(({ fullName: name }, i) => ({ name, y: at(variants[i]!, x, each)! }));
      return { level: each, sorted: metrics.sort((a, b) => a.y - b.y || (a.name < b.name ? -1 : 1)) };
    })
    .sort((a, b) => spreadOf(b.sorted) - spreadOf(a.sorted));
  const { level, sorted } = widest!;
  const [least, most] = [sorted[0]!, sorted.at(-1)!];
  const text =
    sorted.length > REPORTED_MAX
      ? `between ${quantity(least.y, 'ms')} (${least.name}) and ${quantity(most.y, 'ms')} (${most.name})`
      : listed(sorted.map(({ name, y }) => `${quantity(y, 'ms')} with ${name}`));
  return `At ${setting(parameter, x)}, the ${levelName(level)} ${subjectName(subject)} is ${text}`;
}

const spreadOf = (sorted: readonly { y: number }[]): number => sorted.at(-1)!.y / sorted[0]!.y;

/** Describes the knee of each variant. */
export function kneesOf(view: LoadView): string {
  const knees = view.variants.flatMap((variant) => {
    const knee = kneeAt(view, variant);
    return knee === undefined ? [] : [`${variant.fullName} at ${about(view.axis.parameter, knee.x)}`];
  });
  const level = levelName(view.main);
  if (knees.length === 0) return `No curve has a knee: ${level} never reaches twice its minimum.`;
  return `Circles mark the knee, where ${level} is twice its minimum: ${firstOf(knees)}.`;
}

/** Describes where variants begin to fail operations. */
export function noResponseOf(view: LoadView): string | false {
  const places = view.variants.flatMap((variant) => {
    const where = noResponseAt(variant, view);
    return where === undefined ? [] : [`${variant.fullName} ${where}`];
  });
  return (
    places.length > 0 &&
    `${levelName(view.main)} cannot be measured where too many operations fail: ${firstOf(places)}.`
  );
}

function firstOf(texts: readonly string[]): string {
  const more = texts.length > REPORTED_MAX ? [`and ${texts.length - REPORTED_MAX} more`] : [];
  return [...texts.slice(0, REPORTED_MAX), ...more].join('; ');
}
