/** Checks that the numbers of a chart are those of its result. It reads specifications, and shares no code with the charts. */
import type { Spec } from '../../../reports/charts/index.js';
import type { MetricResult, Row } from '../../../src/analysis/results/result.js';

type Kind = 'ms' | 'ratio' | '1/s';
/** An object in JSON of any shape. */
type Fields = Readonly<Record<string, ReturnType<typeof JSON.parse>>>;

/** A printed quantity stands for all values within `margin` of `value`. */
interface Quantity {
  readonly text: string;
  readonly kind: Kind;
  readonly value: number;
  readonly margin: number;
}

const UNITS: Readonly<Record<string, readonly [Kind, number]>> = {
  µs: ['ms', 0.001],
  us: ['ms', 0.001],
  ms: ['ms', 1],
  s: ['ms', 1000],
  min: ['ms', 60_000],
  h: ['ms', 3_600_000],
  '%': ['ratio', 0.01],
  '/s': ['1/s', 1],
  'k/s': ['1/s', 1000],
  'per s': ['1/s', 1],
};
const QUANTITY = /(?<![\w./#])(\d[\d,]*(?:\.\d+)?) ?(µs|us|ms|s|min|h|%|k?\/s|per s)(?![\w/])/g;

function quantitiesIn(text: string): Quantity[] {
  return [...text.matchAll(QUANTITY)].map(([whole, digits, unit]) => {
    const [kind, factor] = UNITS[unit!]!;
    const [integer, fraction = ''] = digits!.replaceAll(',', '').split('.');
    // Large numbers are printed with three significant digits.
    const step =
      fraction === '' && /^\d{3}0+$/.test(integer!) ? 10 ** (integer!.length - 3) : 10 ** -fraction.length;
    return {
      text: whole,
      kind,
      value: factor * Number(`${integer}.${fraction}`),
      margin: 0.5001 * factor * step,
    };
  });
}

const matches = ({ value, margin }: Quantity, exact: number | null | undefined) =>
  exact != null && Math.abs(Math.abs(exact) - value) <= margin;

/** All objects inside a value. */
function* objectsIn(value: unknown): Generator<Fields> {
  if (typeof value !== 'object' || value === null) return;
  if (!Array.isArray(value)) yield value;
  for (const inner of Object.values(value)) yield* objectsIn(inner);
}

/** The values in a result by their kind, which follows from the name of a field or from the nearest `unit`. */
function valuesIn(
  data: unknown,
  found = new Map<string, number[]>(),
  key = '',
  unit = '',
): Map<string, number[]> {
  const add = (kind: string, value: number) => found.get(kind)?.push(value) ?? found.set(kind, [value]);
  if (typeof data === 'string') for (const { kind, value } of quantitiesIn(data)) add(kind, value);
  else if (Array.isArray(data)) for (const item of data) valuesIn(item, found, key, unit);
  else if (typeof data === 'object' && data !== null)
    for (const [name, inner] of Object.entries(data))
      valuesIn(inner, found, name, (data as Fields).unit ?? unit);
  else if (typeof data !== 'number') return found;
  else if (key.endsWith('_per_s')) add('1/s', data);
  else if (/_m?s$/.test(key)) add('ms', key.endsWith('_ms') ? data : 1000 * data);
  else if (/^(utilisation|failed|share|confidence|succeeded)$/.test(key)) add('ratio', data);
  else if (key === 'quantile') for (const share of [data, 1 - data]) add('ratio', share);
  else add(unit, data);
  return found;
}

export const titleIn = (spec: Spec): string => [(spec.title as Fields).text].flat().join(' ');
const rowsIn = (spec: Spec): Fields[][] =>
  [...objectsIn(spec)].flatMap(({ data }) => (data?.values ? [data.values] : []));
const metricsIn = (result: unknown) =>
  [...objectsIn(result)].filter(({ metric, verdict }) => verdict && metric?.bound !== undefined) as {
    verdict: string;
    metric: MetricResult;
  }[];

/**
 * Lists the numbers of a chart that its result does not have, and the bands that are out of order.
 *
 * @param evidence what a title may quote besides the result, such as the series of the run that is shown
 */
export function disagreements(spec: Spec, result: object, evidence: unknown = []): string[] {
  const title = titleIn(spec);
  const known = valuesIn([result, evidence]);
  const unknown = quantitiesIn(title).filter(
    (each) => !known.get(each.kind)?.some((value) => matches(each, value)),
  );
  const problems = [
    ...unknown.map(({ text }) => `the result has no ${text}, as in "${title}"`),
    verdictProblem(title, result),
    ...percentileProblems(title, rowsIn(spec).flat(), (result as Fields).rows ?? []),
    ...markProblems(spec, result),
  ];
  return [...new Set(problems)].filter((problem) => problem !== false);
}

/** The part of {@link disagreements} that concerns bounds, vertical lines and bands. */
export function markProblems(spec: Spec, result: object): string[] {
  const layers = rowsIn(spec);
  const drawn = layers.flat();
  return [
    ...boundProblems(drawn, result),
    ...markerProblems(drawn, result),
    ...layers.flatMap(bandProblems),
  ].filter((problem) => problem !== false);
}

const VERDICTS = {
  within: 'pass',
  meets: 'pass',
  'inconclusive for': 'inconclusive',
  above: 'fail',
  below: 'fail',
};

/** A value, its bound and the verdict must be those of one and the same expectation. */
function verdictProblem(title: string, result: object): string | false {
  const [, measured, words, limit] =
    / is (.*?), (?:which (?:is )?)?(within|meets|inconclusive for|above|below) the (?:bound|minimum) of (.*)/.exec(
      title,
    ) ?? [];
  const [value, bound] = [measured, limit].map((text) => quantitiesIn(text ?? '')[0]);
  if (value === undefined || bound === undefined) return false;
  const agrees = metricsIn(result).some(
    ({ verdict, metric }) =>
      verdict === VERDICTS[words as keyof typeof VERDICTS] &&
      matches(value, metric.value) &&
      matches(bound, metric.bound),
  );
  return !agrees && `no expectation says "${title}"`;
}

/** The percentiles that a title names, and those on a curve, must equal the rows of the result. */
function percentileProblems(
  title: string,
  drawn: readonly Fields[],
  rows: readonly Row[],
): (string | false)[] {
  const rowOf = (name: string, quantile: number) =>
    rows.find(
      (row) =>
        row.metric === 'latency' &&
        Math.abs(row.quantile! - quantile) < 1e-9 &&
        name === (row.operation === 'all' ? row.of : `${row.of}.${row.operation}`),
    );
  const name = /^Latency of (\S+) is/.exec(title)?.[1] ?? '';
  const named = [...title.matchAll(/([\d.,]+ \S+) at p([\d.]+)/g)].map(([whole, text, percent]) => {
    const row = rowOf(name, Number(percent) / 100);
    return (
      row !== undefined &&
      !matches(quantitiesIn(text!)[0]!, row.value) &&
      `${whole} is ${row.value} ms in the result`
    );
  });
  const points = drawn.map(({ series, quantile, latency_ms, low, high }) => {
    const row = latency_ms === undefined ? undefined : rowOf(series, quantile);
    const differs =
      row?.value != null && [row.value, row.ciLow, row.ciHigh].join() !== [latency_ms, low, high].join();
    return differs && `the point of ${series} at ${quantile} differs from its row`;
  });
  return [...named, ...points];
}

/** A bound is that of an expectation, in its unit, in percent or as an error rate, or the capacity of a store. So are a value and an interval that go with it. */
function boundProblems(drawn: readonly Fields[], result: object): (string | false)[] {
  const metrics = metricsIn(result).map(({ metric }) => metric);
  const capacities = [...objectsIn(result)].map(({ storeServers }) => storeServers);
  return drawn.map(({ bound, value, low, high, one_in }) => {
    const isErrorRate = (metric: MetricResult) =>
      metric.row.metric === 'availability' && Math.abs(1 - metric.bound - bound) < 1e-9;
    const agrees = (metric: MetricResult) =>
      ([metric.bound, 100 * metric.bound].includes(bound) || isErrorRate(metric)) &&
      (one_in === undefined ||
        [metric.value, metric.ciLow, metric.ciHigh].join() === [value, low, high].join());
    return (
      bound !== undefined &&
      !capacities.includes(bound) &&
      !metrics.some(agrees) &&
      `the mark of the bound ${bound} differs from its expectation`
    );
  });
}

/** A vertical line of a search stands at the value that the result has under its name, and its label has that number. */
function markerProblems(drawn: readonly Fields[], { load, answer, crossing }: Fields): (string | false)[] {
  const named: Fields = {
    planned: load?.stated,
    limit: crossing?.estimate,
    passes: answer?.number,
    answer: answer?.cost ?? answer?.number,
  };
  return drawn.map(({ x, label }) => {
    const name = /^(planned|limit|passes|answer)\b/.exec(x === undefined ? '' : (label ?? ''))?.[1];
    if (name === undefined) return false;
    const isStated = quantitiesIn(label).every((each) => matches(each, x));
    const isThere = x === named[name] || (name === 'answer' && x === answer?.number);
    return !(isThere && isStated) && `the line "${label}" stands at ${x}, but the result has ${named[name]}`;
  });
}

/** A band contains its line. A higher percentile is never lower, and the band of p99 never reaches below the median. */
function bandProblems(rows: readonly Fields[]): (string | false)[] {
  const lineOf = (row: Fields) => row.latency_ms ?? row.value;
  const levelOf = (row: Fields) => row.quantile ?? Number(/^p([\d.]+)$/.exec(row.series)?.[1]) / 100;
  const placeOf = (row: Fields) => (row.quantile === undefined ? row.x : row.series);
  const ranked = rows.filter((row) => lineOf(row) != null && levelOf(row) > 0 && placeOf(row) !== undefined);
  const ofOrder = [...Map.groupBy(ranked, placeOf)].flatMap(([place, own]) => {
    const median = own.find((row) => levelOf(row) === 0.5);
    return own
      .toSorted((a, b) => levelOf(a) - levelOf(b))
      .flatMap((row, i, all) => [
        i > 0 && lineOf(row) < lineOf(all[i - 1]!) && `the percentiles at ${place} fall`,
        median !== undefined &&
          levelOf(row) >= 0.99 &&
          (row.low ?? Infinity) < lineOf(median) &&
          `the band of a high percentile at ${place} reaches below the median`,
      ]);
  });
  const ofBands = rows.map((row) => {
    const { low, high } = row;
    const value = lineOf(row) ?? low;
    return (
      low != null &&
      high != null &&
      !(low <= value && value <= high) &&
      `${value} is outside its band, ${low} to ${high}`
    );
  });
  return [...ofBands, ...ofOrder];
}

/**
 * Each point of a sweep or a search must have a value that the result has at the same place. If the bound on a
 * percentile is decided there, the curve of that percentile must have the deciding value.
 */
export function pointProblems(
  spec: Spec,
  { points = [], parameters = [], variants = [], curve = [] }: Fields,
): string[] {
  const sources = [
    ...points.map((point: Fields) => ({
      ...point,
      xs: point.at.map((index: number, i: number) => parameters[i].values[index].number),
    })),
    ...[...variants, ...curve].map((step) => ({ ...step, xs: [step.number] })),
  ];
  const drawn = rowsIn(spec)
    .flat()
    .filter(({ series, x, value }) => series !== undefined && x !== undefined && value !== undefined);
  const problems = drawn.flatMap(({ series, x, value, missing }) => {
    const own = sources.filter(({ xs }) => xs.includes(x));
    const known = [...objectsIn(own)].flatMap((each) =>
      typeof each.value === 'number' ? [each.value, 100 * each.value, 100 * (1 - each.value)] : [],
    );
    const deciding = metricsIn(own).find(
      ({ verdict, metric: { row, value } }) =>
        verdict !== 'inconclusive' && value !== null && row.quantile === Number(`${series.slice(1)}e-2`),
    );
    const isRight =
      value === null
        ? deciding === undefined || missing === 'off the scale'
        : known.some((each) => Math.abs(each - value) <= 1e-9 * Math.abs(value));
    return isRight ? [] : `the point of ${series} at ${x} is ${value}, which is not the value in the result`;
  });
  return [...new Set(problems)];
}
