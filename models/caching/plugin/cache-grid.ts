/** Draws the panels of the cache charts: one row per metric over time, and one column per variant. */

import type { ExpectationResult, Spec } from '../../../src/plugin.js';
import {
  boundLine,
  boundOn,
  faultBands,
  group,
  highest,
  inTimeUnit,
  metricsUpTo,
  number,
  OKABE_ITO,
  outlinedTextsAt,
  plotWidth,
  quantity,
  type Span,
  tidy,
  timeAxis,
  windowStep,
  wrap,
} from '../../../src/plugin-private.js';
import type { CacheOverTime } from './cache-definition.js';

/** The name of the hit ratio in the rows of a result. */
const HIT_RATIO = 'reads served from the cache';
const GAP = 14;
/** Narrower columns could not be read, so a phone has several grids below each other. */
const COLUMN_MIN = 100;
const HEIGHT = 66;
/** The axis of the store's load ends at this multiple of its capacity, so that the capacity stays visible. */
const OVERLOAD_MAX = 5;

export type CacheVariant = CacheOverTime & {
  readonly name: string;
  /** The name for use in a sentence. */
  readonly fullName: string;
  readonly expectations: readonly ExpectationResult[];
};
type Window = CacheOverTime['windows'][number];

/** Returns the time windows after the warm-up, or the last window if the warm-up covers all windows. */
export const measuredOf = ({ windows, warmUp_s }: CacheOverTime): readonly Window[] =>
  windows.filter(({ time_s }, i) => time_s >= warmUp_s || i === windows.length - 1);

export const isFailing = ({ succeeded }: Window): boolean => succeeded !== null && succeeded < 0.99;

const hitRatioOf = ({ hits, reads }: Window): number | null => (reads > 0 ? hits / reads : null);

interface Metric {
  readonly title: string | readonly string[];
  readonly isDuration?: true;
  readonly of: (window: Window) => number | null;
  readonly limit?: (variant: CacheVariant) => { readonly value: number; readonly label: string } | undefined;
  /** If set, the axis ends at this multiple of the limit, and higher values are cut off. */
  readonly cutAt?: number;
  readonly color?: string;
}

const percent = (share: number | null): number | null => (share === null ? null : tidy(100 * share));

function metricsOf(variants: readonly CacheVariant[]): readonly Metric[] {
  const { cache, store, clients } = variants[0]!;
  const windows = variants.flatMap(measuredOf);
  const latency = windows.some((each) => each.p99_ms === null && each.max_ms !== null) ? 'max' : 'p99';
  const bounded =
    (metric: string, of: string, unit: string, quantile?: number) =>
    ({ expectations }: CacheVariant) => {
      const { bound } =
        boundOn({ metric, of, operation: 'all', ...(quantile && { quantile }) }, expectations) ?? {};
      return bound === undefined
        ? undefined
        : { value: (unit === 'ratio' ? 100 : 1) * bound, label: `bound: ${quantity(bound, unit)}` };
    };
  const errors: Metric = {
    title: ['error', 'rate (%)'],
    of: ({ succeeded }) => percent(succeeded === null ? null : 1 - succeeded),
    limit: bounded('errors', clients, 'ratio'),
    color: OKABE_ITO.vermillion,
  };
  return [
    {
      title: ['hit', 'ratio (%)'],
      of: (each) => percent(hitRatioOf(each)),
      limit: bounded(HIT_RATIO, cache, 'ratio'),
    },
    store === undefined
      ? { title: ['fetches', 'per window'], of: (each) => each.fetches }
      : {
          title: ['in flight', `at ${store}`],
          of: (each) => each.atStore,
          limit: ({ storeServers }) =>
            storeServers === null ? undefined : { value: storeServers, label: 'capacity' },
          cutAt: OVERLOAD_MAX,
        },
    {
      title: latency,
      isDuration: true,
      of: (each) => each[`${latency}_ms`],
      ...(latency === 'p99' && { limit: bounded('latency', clients, 'ms', 0.99) }),
    },
    ...(windows.some(({ succeeded }) => (succeeded ?? 1) < 1) ? [errors] : []),
  ];
}

/** Draws the grid of panels. `outcomeOf` returns the subtitle of a variant's column. */
export function cacheGrid(
  variants: readonly CacheVariant[],
  outcomeOf: (variant: CacheVariant) => string,
): Spec {
  const fitting = Math.floor((plotWidth() + GAP) / (COLUMN_MIN + GAP));
  const columns = Math.ceil(variants.length / Math.ceil(variants.length / fitting));
  const width = Math.floor((plotWidth() + GAP) / columns) - GAP;
  const parts = Map.groupBy(variants, (_, i) => Math.floor(i / columns)).values();
  const grids = [...parts].map((shown) => gridOf(shown, variants, width, outcomeOf));
  return grids.length === 1 ? grids[0]! : { vconcat: grids };
}

/** The columns of the variants in `shown`, on scales that suit all `variants`. */
function gridOf(
  shown: readonly CacheVariant[],
  variants: readonly CacheVariant[],
  width: number,
  outcomeOf: (variant: CacheVariant) => string,
): Spec {
  const metrics = metricsOf(variants);
  const concat = metrics.flatMap((metric, row) => {
    const limit = highest(variants.map((each) => metric.limit?.(each)?.value ?? 0));
    const most = highest(
      variants.flatMap((each) => measuredOf(each).map((window) => metric.of(window) ?? 0)),
    );
    const top = Math.max(1.3 * limit, Math.min(most, limit * (metric.cutAt ?? 0) || most));
    return shown.map((variant, column): Spec => {
      const isFirst = column === 0;
      const axis = {
        title: isFirst ? metric.title : null,
        labels: isFirst,
        ticks: isFirst,
        tickCount: 3,
        minExtent: isFirst ? 34 : 0,
      };
      const plain = { ...metricsUpTo(top, null, 1.06), axis };
      const y = metric.isDuration ? inTimeUnit(plain) : plain;
      const isTop = row === 0;
      const isLast = row === metrics.length - 1;
      const tickCount = variants.length > 1 ? 4 : 10;
      const title = {
        text: wrap(variant.name, Math.floor(width / 7.4)),
        subtitle: outcomeOf(variant),
        subtitlePadding: 2,
        offset: 4,
        frame: 'group',
        limit: width + GAP - 4,
      };
      return {
        width,
        height: HEIGHT,
        layer: layers(variant, metric, { y, top, width, tickCount, isFirst, isTop, isLast }),
        ...(isTop && variant.name !== '' && { title }),
      };
    });
  });
  return { columns: shown.length, spacing: { column: GAP - 4, row: 8 }, concat };
}

interface Place {
  readonly y: Spec;
  /** The highest value that fits on the axis. */
  readonly top: number;
  readonly width: number;
  readonly tickCount: number;
  readonly isFirst: boolean;
  readonly isTop: boolean;
  readonly isLast: boolean;
}

function layers(variant: CacheVariant, metric: Metric, place: Place): Spec[] {
  const { y, top, width, tickCount, isFirst, isTop, isLast } = place;
  const windows = measuredOf(variant);
  const step = windowStep(variant.windows);
  const span: Span = [windows[0]!.time_s, tidy(windows.at(-1)!.time_s + step)];
  const faults = variant.faults.map(({ text, at_s, for_s }) => ({
    text,
    kind: text.split(/[ :]/)[0]!,
    from_s: at_s,
    to_s: at_s + for_s,
    nodes: [],
    affected: 0,
    unit: '',
  }));
  const values = windows.map(metric.of);
  const peak = highest(values.map((value) => value ?? 0));
  // Where the values are off the scale, the line leaves the panel at its top.
  const isOff = (i: number) => (values[i] ?? Infinity) > top;
  const line = values.map((value, i) => ({
    time_s: tidy(windows[i]!.time_s + step / 2),
    value: value === null || !isOff(i) ? value : isOff(i - 1) && isOff(i + 1) ? null : 1.06 * top,
  }));
  const limit = metric.limit?.(variant);
  const color = metric.color ?? OKABE_ITO.blue;
  const time = timeAxis(span, 'time_s', isLast ? 'time' : null, tickCount);
  const x = { ...time, axis: { ...(time.axis as Spec), labels: isLast, ticks: isLast } };
  return [
    ...faultBands(faults, span, isTop, { width }),
    ...group(line, { x, y: { ...y, field: 'value' } }, [
      { mark: { type: 'line', color, point: { size: 6, color } } },
    ]),
    ...(limit === undefined
      ? []
      : boundLine({ value: limit.value, label: isFirst ? limit.label : '' }, span, y)),
    ...outlinedTextsAt(peak > top ? [{ text: `peak: ${number(peak)}`, x: width - 4, y: 9 }] : [], {
      align: 'right',
    }),
  ];
}
