/** The load and the latency at the roots of traces. */
import { greatest, sumOf } from '../../kernel/collect.js';
import { type Instant, SECOND } from '../../kernel/time.js';
import type { Found, Measurement } from '../found.js';
import { isSteadyLoad } from '../load-tests/latencies.js';
import { analyse } from './analyse.js';
import type { Entry } from './system.js';

export const quantileOf = (values: readonly number[], quantile: number): number =>
  Float64Array.from(values).sort()[Math.max(0, Math.ceil(quantile * values.length) - 1)]!;

/** A gap is a pause between two recordings if it exceeds both one second and this multiple of the p90 gap. */
const PAUSE = 10;
const QUANTILES = [0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 0.999];

/** `variation` is the coefficient of variation of the gaps: 0 for even spacing, and 1 for a Poisson process. */
export function arrivalsOf(times: readonly Instant[]) {
  const sorted = Float64Array.from(times).sort();
  const all = Array.from(sorted.subarray(1), (time, i) => time - sorted[i]!);
  const longest = Math.max(SECOND, PAUSE * quantileOf(all, 0.9));
  const gaps = all.filter((gap) => gap <= longest);
  const time = sumOf(gaps);
  if (time === 0) return undefined;
  const mean = time / gaps.length;
  const variation = Math.sqrt(sumOf(gaps, (gap) => (gap - mean) * (gap - mean)) / gaps.length) / mean;
  const spacing: Measurement['spacing'] = variation < 0.4 && gaps.length >= 20 ? 'constant' : 'poisson';
  let elapsed = 0;
  const isSteady = isSteadyLoad([0, ...gaps].map((gap) => (elapsed += gap)));
  return { rate: SECOND / mean, time, variation, spacing, isSteady, pauses: all.length - gaps.length };
}

/** The number of requests that the average arrival of an entry stands for. */
export const weightOf = ({ arrivals, mix }: Entry): number => sumOf([...mix.values()]) / arrivals.length;

function measurementOf(entry: Entry, source: string): Measurement {
  const { arrivals, latencies, failed } = entry;
  const load = arrivalsOf(arrivals);
  const known = QUANTILES.filter((quantile) => latencies.length * (1 - quantile) >= 5);
  return {
    source,
    tool: 'traces',
    rate: load && load.rate * weightOf(entry),
    spacing: load?.spacing,
    requests: arrivals.length,
    failed,
    includesFailures: false,
    mean: latencies.length === 0 ? undefined : sumOf(latencies) / latencies.length,
    quantiles: known.map((quantile) => ({ quantile, value: quantileOf(latencies, quantile) })),
  };
}

/** Describes the service at which most traces begin. Returns `undefined` if there are no traces. */
export function measurementOfTraces({ spans }: Found, source: string): Measurement | undefined {
  const entry = greatest(analyse(spans).entries.values(), ({ arrivals }) => arrivals.length);
  return entry && measurementOf(entry, source);
}
