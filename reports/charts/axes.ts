/** Builds linear and logarithmic Vega-Lite axes for time, swept parameters and metrics. */
import type { Span, Spec } from '../../src/analysis/results/chart.js';

/** Up to this many swept values, each value gets a tick. With more, ticks are at round numbers. */
const TICKS_MAX = 20;
/** Numbers that span more than this factor get a logarithmic axis. */
const LOG_FROM = 30;

/** The units of an axis of durations. Each is used if the axis covers `from` milliseconds. */
const TIME_UNITS = [
  { name: 'days', ms: 86_400_000, from: 4 * 86_400_000, steps: [] },
  { name: 'h', ms: 3_600_000, from: 3 * 3_600_000, steps: [0.5, 1, 2, 3, 6, 12, 24] },
  { name: 'min', ms: 60_000, from: 600_000, steps: [1, 2, 5, 10, 15, 30, 60] },
  { name: 's', ms: 1000, from: 3000, steps: [] },
];
type TimeUnit = (typeof TIME_UNITS)[number];

/** The unit in which to label an axis that covers so many milliseconds, or `undefined` for milliseconds. */
export const timeUnitOf = (length_ms: number): TimeUnit | undefined =>
  TIME_UNITS.find(({ from }) => length_ms >= from);

/** About `count` round ticks in a range of milliseconds. Minutes and hours are not divided decimally. */
export function timeTicks([low, high]: Span, { ms, steps }: TimeUnit, count: number): number[] {
  const wanted = (high - low) / ms / count;
  const step = ms * (steps.find((each) => each >= 0.8 * wanted) ?? roundStep(wanted));
  const first = Math.ceil(low / step);
  return Array.from({ length: Math.floor(high / step) - first + 1 }, (_, i) => (first + i) * step);
}

/** The axis of virtual time over `span`, in seconds or a larger unit. All layers of a panel use the same axis. */
export function timeAxis(span: Span, field: string, title: string | null = 'time', tickCount = 8): Spec {
  const unit = timeUnitOf(1000 * (span[1] - span[0]));
  const ticks = unit &&
    unit.ms > 1000 && {
      values: timeTicks([1000 * span[0], 1000 * span[1]], unit, tickCount).map((ms) => ms / 1000),
      labelExpr: `format(datum.value / ${unit.ms / 1000}, ',.6~r')`,
    };
  return {
    field,
    type: 'quantitative',
    scale: { domain: [...span], nice: false, zero: false },
    axis: {
      title: title && `${title} (${unit?.name ?? 's'})`,
      tickCount,
      grid: false,
      labelFlush: false,
      ...ticks,
    },
  };
}

/** The time scale for a layer that draws no axis, because another layer of its panel draws it. */
export const timeScale = (span: Span, field: string): Spec => {
  const { axis: _, ...position } = timeAxis(span, field);
  return position;
};

/** An axis that lists the given names from top to bottom. */
export const nameAxis = (field: string, names: readonly string[], axis: Spec = {}): Spec => ({
  field,
  type: 'nominal',
  scale: { domain: [...names] },
  axis: { title: null, ...axis },
});

/** Whether to use a logarithmic axis for these swept values, which must be in ascending order. */
export function isLogAxis(values: readonly number[]): boolean {
  const low = values[0] ?? 0;
  const high = values.at(-1) ?? 0;
  const middle = values[Math.floor(values.length / 2)] ?? 0;
  // Evenly spaced values are most readable on a linear axis.
  return low > 0 && high > LOG_FROM * low && middle < high / 4;
}

/** The axis of a swept parameter, read from column `x`. The values must be ascending. `even` forces a linear scale. */
export function sweptAxis(
  values: readonly number[],
  title: string | null,
  unit: string | null,
  even = false,
): Spec {
  const low = values[0] ?? 0;
  const high = values.at(-1) ?? 0;
  const log = !even && isLogAxis(values);
  const ticks = values.length <= TICKS_MAX ? { values: [...values] } : { tickCount: 10 };
  // Padding keeps the outermost points away from the frame.
  const room = low === high ? Math.abs(low) * 0.5 || 1 : (high - low) * 0.025;
  // A logarithmic axis cannot show 0, so such a scale is linear up to the second value.
  const symlog = !even && low === 0 && isLogAxis(values.slice(1)) && { type: 'symlog', constant: values[1]! };
  const domain = log || symlog ? [low / 1.12, high * 1.12] : [low - room, high + room];
  const encoding = {
    field: 'x',
    type: 'quantitative',
    scale: {
      ...(symlog || (log ? { type: 'log' } : { zero: false })),
      domain: domain.map((end) => tidy(end)),
      nice: false,
    },
    axis: {
      title: (log || symlog) && title !== null ? `${title}, log scale` : title,
      grid: false,
      format: unit === 'ratio' ? '~%' : ',.12~g',
      labelOverlap: 'greedy',
      labelSeparation: 6,
      ...(log && values.length > TICKS_MAX ? { values: logTicks(low, high) } : ticks),
    },
  };
  return unit === 'ms' ? inTimeUnit(encoding) : encoding;
}

/** The unit in the title of an axis: `lag (ms), log scale`, or `ms` alone. */
const MILLISECONDS = / \(ms\)|^ms\b(, )?/;

const labelIn = (name: string, ms: number) => `format(datum.value / ${ms}, ',.6~r') + ' ${name}'`;
/** Each label has the unit that suits it, as in 300 µs, 30 ms and 3 s. */
export const TIME_LABEL = `datum.value === 0 ? '0' : abs(datum.value) < 1 ? ${labelIn('µs', 0.001)} : abs(datum.value) < 1000 ? ${labelIn('ms', 1)} : ${labelIn('s', 1000)}`;

/** Gives each label of an axis of milliseconds its unit, as in `30 ms`, and removes the unit from the title. */
export function inTimeUnit(encoding: Spec): Spec {
  const { domain = [0, 0], type } = encoding.scale as { domain?: Span; type?: string };
  const axis = encoding.axis as { title: string | null; values?: readonly number[]; tickCount?: number };
  // Ticks that are already placed must remain round numbers.
  const fits = (ms: number) => (axis.values ?? []).every((tick) => (2 * tick) % ms === 0);
  const long = TIME_UNITS.find(
    ({ ms, from }) => ms > 1000 && domain[1] >= from && fits(ms) && type !== 'log',
  );
  return {
    ...encoding,
    axis: {
      ...axis,
      title: axis.title?.replace(MILLISECONDS, '') || null,
      ...(long && { values: axis.values ?? timeTicks(domain, long, axis.tickCount ?? 5) }),
      labelExpr: long ? `datum.value === 0 ? '0' : ${labelIn(long.name, long.ms)}` : TIME_LABEL,
    },
  };
}

/** A number of the form 1, 2 or 5 times a power of ten that is near `step`. */
const roundStep = (step: number): number => logTicks(0.7 * step, 0.7 * step).at(-1)!;

/** Applies {@link inTimeUnit} to the axis of a metric whose title states milliseconds. */
export const withReadableTimes = (encoding: Spec): Spec =>
  MILLISECONDS.test(String((encoding.axis as Spec).title)) ? inTimeUnit(encoding) : encoding;

/** Whether the values span so much that a linear scale would flatten most of them. */
export function spreadsWidely(values: readonly number[]): boolean {
  const { low, high } = extremes(values);
  return high > LOG_FROM * low;
}

/**
 * The scale of values: linear from 0, or logarithmic. Values outside a logarithmic scale, such as 0, are drawn at its
 * edge.
 */
export function valueScale(
  values: readonly number[],
  title: string | null,
  log = spreadsWidely(values),
): Spec {
  const { low, high } = extremes(values);
  if (!log || high === 0) {
    const scale = high === 0 ? { domain: [0, 1] } : { zero: true, nice: true };
    return { type: 'quantitative', scale, axis: { title, tickCount: 5 } };
  }
  const ticks = logTicks(low, high);
  const edge = values.some((value) => value <= 0) ? ', zero drawn at the edge' : '';
  return {
    type: 'quantitative',
    scale: { type: 'log', domain: [ticks[0]!, ticks.at(-1)!], nice: false, clamp: true },
    axis: { title: `${title}, log scale${edge}`, values: ticks, format: ',~g' },
  };
}

/** A linear axis from 0 to slightly above the highest value; `room` leaves space for labels. */
export const metricsUpTo = (highest: number, title: string | null, room = 1.04): Spec => ({
  type: 'quantitative',
  scale: { domain: [0, tidy(room * highest || 1)], nice: false },
  axis: { title, tickCount: 5 },
});

/** A linear axis over `domain`. The labels of durations have units, and those of ratios are in percent. */
export function unitAxis(domain: Span, name: string | null, unit: string, pixels: number): Spec {
  const encoding = {
    type: 'quantitative',
    scale: { domain: [...domain], nice: false, zero: false },
    axis: {
      title: name,
      tickCount: Math.min(5, Math.max(2, Math.round(pixels / 40))),
      ...(unit === 'ratio' ? { format: '.4~%' } : { labelExpr: "format(datum.value, ',.6~r')" }),
    },
  };
  return unit === 'ms' ? inTimeUnit(encoding) : encoding;
}

/** Like {@link unitAxis}, but a rate also has its unit in each label, because the axis has no title. */
export function labelledAxis(domain: Span, unit: string, pixels: number): Spec {
  const encoding = unitAxis(domain, null, unit, pixels);
  const axis = encoding.axis as Spec;
  return unit === '1/s'
    ? { ...encoding, axis: { ...axis, labelExpr: `${axis.labelExpr} + '/s'` } }
    : encoding;
}

/** An axis for shares from 0 to 1. */
export const shareAxis = (title: string): Spec => ({
  type: 'quantitative',
  scale: { domain: [0, 1] },
  axis: { title, format: '.0%', tickCount: 5 },
});

/**
 * Ticks at 1, 2 and 5 times each power of ten between `low` and `high`. A range with more than three powers of ten gets
 * ticks only at the powers.
 */
export function logTicks(low: number, high: number): number[] {
  const steps = high / low > 1000 ? [1] : high / low > 200 ? [1, 3] : [1, 2, 5];
  const powers = Array.from({ length: 22 }, (_, i) => i - 9);
  const all = powers.flatMap((exponent) => steps.map((step) => Number(`${step}e${exponent}`)));
  const first = all.findLastIndex((tick) => tick <= low);
  const last = all.findIndex((tick) => tick >= high);
  return all.slice(Math.max(0, first), last < 0 ? all.length : last + 1);
}

export const highest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0);

/** Minimum and maximum of the positive values; 0 if there are none. */
function extremes(values: readonly number[]): { low: number; high: number } {
  const positive = values.filter((value) => value > 0);
  const low = positive.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  return { low: positive.length === 0 ? 0 : low, high: highest(positive) };
}

/** Rounds away floating-point noise. */
export const tidy = (value: number, digits = 6): number => Number(value.toPrecision(digits));
