/** Charts a cache's hit ratio, the load on its store and the clients' results over time, with one column per variant. */

import type { Remarks } from '../../../reports/charts/toolkit.js';
import {
  FAILING,
  frame,
  highest,
  INK,
  metricsUpTo,
  notDrawn,
  number,
  OKABE_ITO,
  settingsText,
  shareAxis,
  spreadsWidely,
  tidy,
  timeAxis,
  valueScale,
  varyingParameters,
  WIDTH,
  windowStep,
  wrap,
} from '../../../reports/charts/toolkit.js';
import type { FamilyChart, Spec, SweepResult } from '../../../src/plugin.js';
import { cacheData } from './cache-data.js';
import type { CacheOverTime } from './cache-definition.js';

const COLUMNS_MAX = 6;
const FAULTS_MAX = 4;
const GAP = 16;
const ROW = { hits: 0, latency: 2, succeeded: 3 };

export type Variant = CacheOverTime & { readonly name: string };
type Window = CacheOverTime['windows'][number];

const about = {
  dataset: cacheData,
  title: 'The cache over time',
  question: 'When does the cache miss, and what does that do to the store and to the clients?',
  howToRead: () =>
    'Read from the top: when the hit ratio falls, more requests reach the store. When the store reaches its concurrency limit, requests queue, latency rises, and clients time out. Values are aggregated over all runs.',
};

export const cacheOverTime: FamilyChart = {
  ...about,
  name: 'cache-over-time',
  needs: 'caches',
  applies: (data) => cacheData.in(data) !== undefined,
  spec(data) {
    const { result } = data;
    const variants = [{ ...cacheData.in(data)!, name: '' }];
    return frame(
      result,
      { title: result.question ?? about.question, subtitle: remarks(variants) },
      grid(variants),
    );
  },
};

export const cacheByVariant: FamilyChart<SweepResult> = {
  ...about,
  name: 'cache-by-variant',
  needs: 'cache metrics over time (list this chart under "report" in the scenario to record them)',
  applies: (result) => cachesOf(result).length > 0,
  spec(result) {
    const all = cachesOf(result);
    const drawn = all.slice(0, COLUMNS_MAX);
    const subtitle = [
      'Each column is one design.',
      ...remarks(drawn),
      notDrawn(all.length - drawn.length, 'more design'),
    ];
    return frame(result, { title: result.question ?? about.question, subtitle }, grid(drawn));
  },
};

export function cachesOf(result: SweepResult): readonly Variant[] {
  const varying = varyingParameters(result);
  const labelled = varying.length > 1 || varying.some((i) => result.parameters[i]!.path.includes('.'));
  return result.points.flatMap((point) => {
    const cache = cacheData.in(point);
    return cache === undefined ? [] : [{ ...cache, name: settingsText(result, varying, point.at, labelled) }];
  });
}

/** Returns the time windows after the warm-up, or the last window if the warm-up covers all windows. */
export const measuredOf = ({ windows, warmUp_s }: Variant): readonly Window[] =>
  windows.filter(({ time_s }, i) => time_s >= warmUp_s || i === windows.length - 1);

const isFailing = ({ succeeded }: Window): boolean => succeeded !== null && succeeded < 0.99;

function remarks(variants: readonly Variant[]): Remarks {
  const faults = [...new Set(variants.flatMap((each) => each.faults.map(({ text }) => text)))];
  return [
    'Read from the top: misses go to the store, and its queue makes clients wait.',
    faults.length > 0 && `Vertical lines: ${faults.length > FAULTS_MAX ? 'faults' : faults.join('; ')}.`,
    variants.some(({ storeServers }) => storeServers !== null) &&
      'The dashed line is the concurrency limit of the store.',
    variants.some((each) => measuredOf(each).some(isFailing)) &&
      'In the red periods, over 1 % of the requests failed or timed out. A fetch that times out does not fill the cache.',
  ];
}

interface Metric {
  readonly title: readonly string[];
  readonly of: (window: Window) => number | null;
  readonly isShare?: true;
  readonly limit?: (variant: Variant) => number | null;
}

const metricsOf = ({ cache, store, clients }: Variant, latency: 'p99' | 'max'): readonly Metric[] => [
  {
    title: ['hit ratio', `of ${cache}`],
    of: ({ hits, reads }) => (reads > 0 ? hits / reads : null),
    isShare: true,
  },
  store === undefined
    ? { title: ['fetches in each', 'time window'], of: (each) => each.fetches }
    : {
        title: [`requests at ${store},`, 'running or queued'],
        of: (each) => each.atStore,
        limit: (each) => each.storeServers,
      },
  { title: [`${latency} latency`, `of ${clients} (ms)`], of: (each) => each[`${latency}_ms`] },
  {
    title: [`requests of ${clients}`, 'that succeeded'],
    of: (each) => each.succeeded,
    isShare: true,
  },
];

function grid(variants: readonly Variant[]): Spec {
  const hasFew = (each: Window) => each.p99_ms === null && each.max_ms !== null;
  const metrics = metricsOf(variants[0]!, variants.flatMap(measuredOf).some(hasFew) ? 'max' : 'p99');
  const width = Math.floor((WIDTH + GAP) / variants.length) - GAP;
  const concat = metrics.flatMap((metric, row) => {
    const values = variants
      .flatMap((each) => [...measuredOf(each).map(metric.of), metric.limit?.(each) ?? null])
      .filter((value) => value !== null);
    const isLog = !values.includes(0) && spreadsWidely(values);
    const numbers = isLog ? valueScale(values, '') : metricsUpTo(highest(values), '', 1.25);
    const scale = metric.isShare ? shareAxis('') : numbers;
    return variants.map((variant, column): Spec => {
      const axis = {
        ...(scale.axis as Spec),
        title: column === 0 ? [...metric.title] : null,
        labels: column === 0,
      };
      const title = {
        text: wrap(variant.name, Math.floor(width / 8)),
        subtitle: outcomeOf(variant),
        offset: 6,
        frame: 'group',
      };
      const layer = layers(variant, metric, { ...scale, axis, field: 'value' }, row);
      return { width, height: 125, layer, ...(row === 0 && variant.name !== '' && { title }) };
    });
  });
  return { columns: variants.length, spacing: GAP, concat };
}

function outcomeOf(variant: Variant): string {
  const windows = measuredOf(variant);
  if (isFailing(windows.at(-1)!)) return 'still failing at the end';
  const failing = windows.filter(isFailing).length * windowStep(variant.windows);
  if (failing > 0) return `failures for ${number(failing)} s`;
  const worst = highest(windows.map(({ p99_ms }) => p99_ms ?? 0));
  return worst > 0 ? `p99 up to ${number(worst)} ms` : '';
}

/** The periods in which over 1 % of the requests did not succeed. */
function outagesOf(windows: readonly Window[], step: number) {
  const outages: { time_s: number; to_s: number }[] = [];
  windows.forEach((window, i) => {
    if (!isFailing(window)) return;
    const { time_s } = i > 0 && isFailing(windows[i - 1]!) ? outages.pop()! : window;
    outages.push({ time_s, to_s: tidy(window.time_s + step) });
  });
  return outages;
}

const layer = (values: Spec[], mark: Spec, encoding: Spec) =>
  values.length === 0 ? [] : [{ data: { values }, mark, encoding }];

function layers(variant: Variant, metric: Metric, y: Spec, row: number): Spec[] {
  const windows = measuredOf(variant);
  const step = windowStep(variant.windows);
  const span = [windows[0]!.time_s, tidy(windows.at(-1)!.time_s + step)] as const;
  const axis = { title: row === ROW.succeeded ? 'time (s)' : null, tickCount: 4, grid: false };
  const x = { ...timeAxis(span, 'time_s'), axis };
  const outages = row >= ROW.latency ? outagesOf(windows, step) : [];
  const faults = variant.faults
    .flatMap((fault) => [fault, { at_s: fault.at_s + fault.for_s, text: '' }])
    .filter(({ at_s }) => at_s >= span[0] && at_s < span[1])
    .map(({ at_s, text }) => ({ time_s: at_s, text: text.replace(/ at \d.*/, '') }));
  const limit = metric.limit?.(variant) ?? null;
  const limits = limit === null ? [] : [{ value: limit }];
  const line = windows.map((each) => ({ time_s: tidy(each.time_s + step / 2), value: metric.of(each) }));
  const color = OKABE_ITO.blue;
  const label = { type: 'text', align: 'left', dx: 4, limit: 130 };
  const isLate = outages.length > 0 && outages[0]!.time_s > (span[0] + span[1]) / 2;
  return [
    ...layer(outages, { type: 'rect', color: FAILING, opacity: 0.2 }, { x, x2: { field: 'to_s' } }),
    ...layer(faults, { type: 'rule', color: INK.line }, { x }),
    ...layer(limits, { type: 'rule', color: INK.text, strokeDash: [4, 3] }, { y }),
    ...layer(line, { type: 'line', color, point: { size: 6, color } }, { x, y }),
    ...layer(limits, { ...label, text: 'capacity', align: 'right', x: 'width', dx: -4, dy: -7 }, { y }),
    ...layer(
      row === ROW.hits ? faults.slice(0, 1) : [],
      { ...label, y: 'height', dy: -10 },
      { x, text: { field: 'text' } },
    ),
    ...layer(
      row === ROW.latency ? outages.slice(0, 1) : [],
      { ...label, text: '↑ failures', color: FAILING, y: 10, ...(isLate && { align: 'right', dx: -4 }) },
      { x: isLate ? { ...x, field: 'to_s' } : x },
    ),
  ];
}
