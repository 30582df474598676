/** Collects latencies and start times, and reduces them to the numbers of a measurement. */

import { formatDuration, formatQuantile } from '../../analysis/format.js';
import { valuesNeeded } from '../../analysis/metrics/histogram.js';
import { sumOf } from '../../kernel/collect.js';
import { exp, log, normalQuantile } from '../../kernel/math.js';
import type { Duration } from '../../kernel/time.js';
import type { Measurement, Quantile, RatePoint } from '../found.js';

const QUANTILES = [0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 0.999];
/** The p99.9 of a sample of this size has five values above it. */
const SAMPLE_MAX = 5000;

/** The standard quantiles that can be estimated from this number of requests. */
export const quantilesFor = (requests: number): number[] =>
  QUANTILES.filter((q) => q === 0.5 || requests >= valuesNeeded(q));

/** Divides the range 0 to 1 into one equal part per request, up to a maximum, and returns the midpoints. */
export function evenQuantiles(requests: number): number[] {
  const length = Math.min(requests, SAMPLE_MAX);
  return Array.from({ length }, (_, i) => (i + 0.5) / length);
}

/** Counts latencies by their first four digits, so that memory does not grow with the number of requests. */
export class Latencies {
  private readonly counts = new Map<Duration, number>();
  private sum = 0;
  requests = 0;

  add(value: Duration, count = 1): void {
    if (!(value >= 0 && value < Infinity)) throw new Error('the latency is negative or not a number');
    const key = Number(value.toPrecision(4));
    this.counts.set(key, (this.counts.get(key) ?? 0) + count);
    this.sum += value * count;
    this.requests += count;
  }

  summary(): Pick<Measurement, 'requests' | 'mean' | 'quantiles' | 'sample'> {
    const { requests } = this;
    if (requests === 0) throw new Error('the file holds no readable requests');
    const bins = [...this.counts].sort(([a], [b]) => a - b);
    const valuesAt = (ascending: readonly number[]) => {
      let next = 0;
      let seen = 0;
      return ascending.map((q) => {
        while (seen < q * requests - 1e-6) seen += bins[next++]![1];
        return bins[next - 1]![0];
      });
    };
    const usual = quantilesFor(requests);
    const quantiles = valuesAt(usual).map((value, i) => ({ quantile: usual[i]!, value }));
    return { requests, mean: this.sum / requests, quantiles, sample: sliceMeans(bins, requests) };
  }
}

/** Divides the sorted latencies into equal slices. The means of the slices keep the weight of a few very slow requests. */
function sliceMeans(bins: readonly (readonly [Duration, number])[], requests: number): Duration[] {
  const slices = Math.min(Math.ceil(requests), SAMPLE_MAX);
  const means = new Array<Duration>(slices).fill(0);
  let seen = 0;
  for (const [value, count] of bins) {
    const from = (seen * slices) / requests;
    seen += count;
    const to = Math.min(slices, (seen * slices) / requests);
    for (let i = Math.floor(from); i < to; i++)
      means[i]! += value * (Math.min(to, i + 1) - Math.max(from, i));
  }
  return means;
}

/** Estimates a quantile by a lognormal curve through the two nearest known quantiles, or an exponential one through the only one. */
export function interpolated(known: readonly Quantile[], q: number): Duration {
  if (known.length === 1) return (known[0]!.value * log(1 - q)) / log(1 - known[0]!.quantile);
  const above = known.findIndex(({ quantile }) => quantile >= q);
  const i = above < 0 ? known.length - 1 : Math.max(1, above);
  const a = known[i - 1]!;
  const b = known[i]!;
  const from = normalQuantile(a.quantile);
  const to = normalQuantile(b.quantile);
  const low = log(Math.max(1, a.value));
  const high = log(Math.max(1, b.value));
  return Math.round(exp(low + ((high - low) * (normalQuantile(q) - from)) / (to - from)));
}

/**
 * Estimates the rate and the spacing of requests from their start times, in seconds. The variance of the gaps, divided
 * by their squared mean, is 0 for even spacing and 1 for a Poisson process. If the times are whole seconds, the
 * variance of the counts per second, divided by their mean, is used in the same way.
 */
export function arrivalsOf(times: readonly number[]): Pick<Measurement, 'rate' | 'spacing' | 'profile'> {
  const sorted = Float64Array.from(times).sort();
  const first = sorted[0] ?? 0;
  const last = sorted.at(-1) ?? 0;
  const isCoarse = sorted.every(Number.isInteger);
  if (last - first < (isCoarse ? 3 : 1e-9)) return { rate: undefined, spacing: undefined };
  // The first and the last second are incomplete.
  const values = isCoarse
    ? countsOf(sorted, (time) => time - first).slice(1, -1)
    : Array.from(sorted.subarray(1), (time, i) => time - sorted[i]!);
  const mean = sumOf(values) / values.length;
  const variance = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0) / values.length;
  const dispersion = variance / (isCoarse ? mean : mean * mean);
  return {
    rate: isCoarse ? mean : 1 / mean,
    spacing: dispersion < 0.4 ? 'constant' : dispersion < 2 ? 'poisson' : undefined,
    profile: isSteadyLoad(sorted) ? undefined : profileOf(sorted),
  };
}

/** Whether each fifth of the period has about the same number of these ascending times. */
export function isSteadyLoad(times: ArrayLike<number>): boolean {
  const expected = times.length / 5;
  return countsInParts(Float64Array.from(times), 5).every(
    (count) => Math.abs(count - expected) < 0.25 * expected + 4 * Math.sqrt(expected),
  );
}

function countsInParts(sorted: Float64Array, parts: number): number[] {
  const first = sorted[0]!;
  const last = sorted.at(-1)!;
  return countsOf(sorted, (time) =>
    Math.min(parts - 1, Math.floor((parts * (time - first)) / (last - first))),
  );
}

/** The mean rate of each tenth of the test is placed at its middle, which keeps the number of requests. */
function profileOf(sorted: Float64Array): RatePoint[] {
  const length = (sorted.at(-1)! - sorted[0]!) / 10;
  const points = countsInParts(sorted, 10).map((count, i) => ({
    seconds: (i + 0.5) * length,
    rate: count / length,
  }));
  return [{ ...points[0]!, seconds: 0 }, ...points, { ...points.at(-1)!, seconds: 10 * length }];
}

function countsOf(sorted: Float64Array, binOf: (time: number) => number): number[] {
  const length = binOf(sorted.at(-1)!) + 1;
  if (!(length < 1e7)) throw new Error('the start times span more than 100 days');
  const counts = new Array<number>(length).fill(0);
  for (const time of sorted) counts[binOf(time)]!++;
  return counts;
}

export const unsteady = (file: string): string =>
  `${file}: the load changed during the test, so its rate and its latencies are averages over several loads.`;

/** The mean and the main quantiles, as in `mean 46.2 ms, p50 32.3 ms, p99 217 ms`. */
export function latencyText({ mean, quantiles }: Measurement): string {
  const main = quantiles.filter(({ quantile }) => [0.5, 0.9, 0.99].includes(quantile));
  const parts = (main.length > 0 ? main : quantiles).map(
    ({ quantile, value }) => `${formatQuantile(quantile)} ${formatDuration(value)}`,
  );
  return [...(mean === undefined ? [] : [`mean ${formatDuration(mean)}`]), ...parts].join(', ');
}
