/** Miss-ratio curves: the share of requests or of bytes that miss, against the size of the cache, by policy. */

import { formatBytes, formatCount, formatRatio } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { CacheResult, CacheRow } from '../../src/analysis/results/curves.js';
import { highest, metricsUpTo, sweptAxis } from './axes.js';
import { byName, frame, sentences, stacked } from './frame.js';
import { curves, group, has, metricsIn } from './marks.js';
import { SHAPES } from './swept-panel.js';
import { SERIES, WIDTH } from './theme.js';

/** The columns of a row that hold one metric. */
export interface Metric {
  readonly title: string;
  readonly of: 'requests' | 'bytes';
  readonly value: 'missRatio' | 'byteMissRatio';
  readonly low: 'low' | 'byteLow';
  readonly high: 'high' | 'byteHigh';
}

export const METRICS: readonly Metric[] = [
  { title: 'Miss ratio', of: 'requests', value: 'missRatio', low: 'low', high: 'high' },
  { title: 'Byte miss ratio', of: 'bytes', value: 'byteMissRatio', low: 'byteLow', high: 'byteHigh' },
];

/** The byte miss ratio is shown only if it differs from the request miss ratio. */
export const isShown = ({ of }: Metric, { rows }: CacheResult): boolean =>
  of === 'requests' ||
  rows.some(({ missRatio, byteMissRatio }) => Math.abs((byteMissRatio ?? missRatio) - missRatio) > 1e-5);

export const CHE =
  'Che’s approximation of a warm LRU cache, assuming independent requests with the key popularity of the trace';

export const distinct = <K extends keyof CacheRow>(rows: readonly CacheRow[], column: K): CacheRow[K][] => [
  ...new Set(rows.map((row) => row[column])),
];

export const sizeText = ({ unit }: CacheResult, size: number): string =>
  unit === 'bytes' ? formatBytes(size) : formatCount(size);

export const missRatioCharts = METRICS.map(
  (metric): Chart<CacheResult> => ({
    name: metric.title.toLowerCase().replaceAll(' ', '-'),
    title: metric.title,
    question: `What share of the ${metric.of} misses the cache, by policy and size?`,
    howToRead: ({ rows }) =>
      sentences(
        'Lower is better. Where a curve is flat, more memory does not help. Only the marked sizes were simulated.',
        metric.of === 'requests' &&
          rows[0]!.che !== null &&
          'Che’s approximation ignores the first miss of each key, so for a short trace it can lie below all policies.',
        rows.some(({ policy }) => policy === 'belady') &&
          'Belady’s policy uses future requests, so no real cache can implement it.',
      ),
    needs: 'requests of different sizes',
    applies: (result) => isShown(metric, result),
    finding: (result) => findingOf(result, metric),
    spec: (result) => specOf(result, metric),
  }),
);

/** Describes the policy with the fewest misses over all sizes. Belady's policy is ignored unless it is the only one. */
export function findingOf(result: CacheResult, { value, high, low, of }: Metric): string {
  const sum = (curve: readonly CacheRow[], column: Metric['value' | 'low' | 'high']) =>
    curve.reduce((total, row) => total + (row[column] ?? row[value]!), 0);
  const [best, second] = distinct(result.rows, 'policy')
    .filter((policy, _, all) => policy !== 'belady' || all.length === 1)
    .map((policy) => result.rows.filter((row) => row.policy === policy))
    .sort((a, b) => sum(a, value) - sum(b, value)) as [CacheRow[], CacheRow[]?];
  const ends = [...new Set([best[0]!, best.at(-1)!])].map(
    (row) => `${row.sample < 1 ? 'about ' : ''}${formatRatio(row[value]!)} at ${sizeText(result, row.size)}`,
  );
  const metrics = `${ends.join(', ')}${result.unit === 'entries' ? ' entries' : ''}`;
  const { policy } = best[0]!;
  if (second === undefined) return `The share of ${of} that ${policy} misses is ${metrics}`;
  const tie = sum(best, high) >= sum(second, low) ? `, with no clear lead over ${second[0]!.policy}` : '';
  const apart = result.rows.some((row) => row.policy === 'belady') ? 'Apart from belady, ' : '';
  return `${apart}${policy} misses the fewest ${of}${best.length > 1 ? ' on average' : ''}${tie}: ${metrics}`;
}

function specOf(result: CacheResult, metric: Metric): Spec {
  const sampled = result.rows.some(({ sample }) => sample < 1);
  const rows = result.rows.map((row) => ({
    series: row.policy,
    x: row.size,
    value: row[metric.value],
    ...(sampled && {
      low: row[metric.low] ?? row[metric.value],
      high: row[metric.high] ?? row[metric.value],
    }),
  }));
  const sizes = distinct(result.rows, 'size');
  const theory = result.rows
    .slice(0, metric.of === 'requests' ? sizes.length : 0)
    .flatMap(({ size, che }) => (che === null ? [] : [{ x: size, theory: che }]));
  const x = sweptAxis(sizes, result.unit === 'bytes' ? 'size of the cache' : 'entries in the cache', null);
  const labels = JSON.stringify(Object.fromEntries(sizes.map((size) => [size, sizeText(result, size)])));
  const y = metricsUpTo(highest(metricsIn([...rows, ...theory])), null);
  const axes = {
    x: { ...x, axis: { ...(x.axis as Spec), values: sizes, labelExpr: `${labels}[datum.value]` } },
    y: { ...y, axis: { title: `${metric.of} missed`, format: '~%', tickCount: 6 } },
  };
  const policies = distinct(result.rows, 'policy');
  const panels = Array.from({ length: Math.ceil(policies.length / SERIES.length) }, (_, i) => {
    const names = policies.slice(i * SERIES.length, (i + 1) * SERIES.length);
    const own = rows.filter(({ series }) => names.includes(series));
    const encoding = {
      ...axes,
      color: byName('series', names, null),
      shape: byName('series', names, null, SHAPES),
    };
    const mark = sizes.length > 1 ? { type: 'line' } : { type: 'tick', orient: 'horizontal', size: 60 };
    const layer = [
      ...curves(own, encoding, { mark: { point: true } }),
      ...group(theory, axes, [{ mark: { ...mark, style: 'theory' }, encoding: { y: { field: 'theory' } } }]),
    ];
    return { ...(i > 0 && names.length === 1 && { title: names }), width: WIDTH, height: 340, layer };
  });
  const requests = formatCount(result.requests, 'request');
  const subtitle = [
    result.stopped !== null && `Incomplete: only the first ${requests}.`,
    theory.length > 0 && `${sizes.length > 1 ? 'Dashed' : 'Stroke'}: ${CHE}.`,
    has(rows, 'low') && 'Bands: the 95 % confidence interval of the sample.',
  ];
  const source = {
    scenario: result.trace,
    seeds: `${requests}, seed ${result.seed}`,
    version: result.version,
  };
  return frame(source, { title: findingOf(result, metric), subtitle }, stacked(panels));
}
