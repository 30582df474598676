/** Miss-ratio curves: the share of requests or of bytes that miss, against the size of the cache, by policy. */

import { formatBytes, formatCount, formatRatio } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { CacheResult, CacheRow } from '../../src/analysis/results/curves.js';
import { sweptAxis } from './axes.js';
import { frame, sentences } from './frame.js';
import { has } from './marks.js';
import { metricPanel } from './metric-panel.js';
import { smallMultiples } from './small-multiples.js';
import { SERIES } from './theme.js';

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
  const percent = (row: CacheRow, column: Metric['value' | 'low' | 'high']) =>
    100 * (row[column] ?? row[metric.value]!);
  const sizes = distinct(result.rows, 'size');
  const rows = result.rows.map((row, i) => ({
    series: row.policy,
    x: row.size,
    value: percent(row, metric.value),
    ...(sampled && { low: percent(row, metric.low), high: percent(row, metric.high) }),
    // The approximation does not depend on the policy, so only the first curve carries it.
    ...(metric.of === 'requests' && i < sizes.length && row.che !== null && { theory: 100 * row.che }),
  }));
  const xTitle = result.unit === 'bytes' ? 'size of the cache' : 'entries in the cache';
  const x = sweptAxis(sizes, xTitle, null);
  const labels = JSON.stringify(Object.fromEntries(sizes.map((size) => [size, sizeText(result, size)])));
  const names = distinct(result.rows, 'policy');
  const body = (names.length > SERIES.length ? smallMultiples : metricPanel)({
    rows,
    names,
    legend: null,
    title: `${metric.of} missed (%)`,
    log: false,
    height: 300,
    xs: sizes,
    x: { ...x, axis: { ...(x.axis as Spec), values: sizes, labelExpr: `${labels}[datum.value]` } },
  });
  const requests = formatCount(result.requests, 'request');
  const subtitle = [
    result.stopped !== null && `Incomplete: only the first ${requests}.`,
    has(rows, 'theory') &&
      `The ${sizes.length > 1 ? 'dashed curve' : 'stroke'} is Che’s approximation of a warm LRU cache.`,
    has(rows, 'low') && 'Bands: the 95 % confidence interval of the sample.',
  ];
  // With several policies, the finding omits the values, because the curves show them.
  const finding = findingOf(result, metric);
  const title = names.length > 1 ? finding.slice(0, finding.lastIndexOf(': ')) : finding;
  const source = {
    scenario: result.trace,
    seeds: `${requests}, seed ${result.seed}`,
    version: result.version,
  };
  return frame(source, { title, subtitle }, body);
}
