/** Models how Prometheus 2.42 stores and reads a counter or a gauge, and how it estimates a quantile from a histogram. */
import { countHolding, type Duration, type Instant } from '../../../src/model/index.js';

/** The index of the first item that is not below `value`, in an ascending list. */
const firstAtLeast = (items: readonly number[], value: number): number =>
  countHolding(items.length, (i) => items[i]! < value);

export class Series {
  private readonly times: Instant[] = [];
  private readonly values: number[] = [];
  /** The total increase up to each sample. A decrease indicates a restart, so the new value counts as the increase. */
  private readonly sums: number[] = [];

  add(at: Instant, value: number): void {
    const before = this.values.at(-1) ?? value;
    this.sums.push((this.sums.at(-1) ?? 0) + (value < before ? value : value - before));
    this.times.push(at);
    this.values.push(value);
  }

  dropBefore(time: Instant): void {
    const count = firstAtLeast(this.times, time);
    for (const list of [this.times, this.values, this.sums]) list.splice(0, count);
  }

  /** The increase between the first and the last sample in the window, without extrapolation. */
  observedIncrease(now: Instant, window: Duration): number {
    const { times, sums } = this;
    const first = firstAtLeast(times, now - window);
    return first < sums.length ? sums.at(-1)! - sums[first]! : 0;
  }

  /** The mean of the samples from the time `from` on, as with `avg_over_time`. Returns `undefined` if there are none. */
  meanSince(from: Instant): number | undefined {
    const values = this.values.slice(firstAtLeast(this.times, from));
    return values.length === 0 ? undefined : values.reduce((sum, value) => sum + value) / values.length;
  }

  /**
   * `increase(series[window])`. No sample may be later than `now`. Returns `undefined` if the window has fewer than two
   * samples. The result is extrapolated to the ends of the window, but by half a step at most if the series begins or
   * ends within it, and never to a time at which the counter would have been negative.
   */
  increase(now: Instant, window: Duration): number | undefined {
    const { times, values, sums } = this;
    const first = firstAtLeast(times, now - window);
    const last = times.length - 1;
    if (last <= first) return undefined;
    const sum = sums[last]! - sums[first]!;
    const span = times[last]! - times[first]!;
    if (sum === 0) return 0;
    const step = span / (last - first);
    const limited = (gap: Duration) => (gap >= 1.1 * step ? step / 2 : gap);
    const before = Math.min(times[first]! - (now - window), (span * values[first]!) / sum);
    return (sum * (span + limited(before) + limited(now - times[last]!))) / span;
  }
}

/**
 * `histogram_quantile`. `counts` are cumulative, with one for each of the `bounds` and a last one for all values. The
 * result is interpolated linearly within a bucket, and is at most the last bound.
 */
export function histogramQuantile(
  quantile: number,
  bounds: readonly number[],
  counts: readonly number[],
): number | undefined {
  // Each bucket is extrapolated separately, so the cumulative counts may decrease. Make them monotonic.
  const rising = counts.map((_, i) => Math.max(...counts.slice(0, i + 1)));
  const rank = quantile * rising.at(-1)!;
  if (rank === 0) return undefined;
  const bucket = firstAtLeast(rising, rank);
  if (bucket === bounds.length) return bounds.at(-1);
  const from = bounds[bucket - 1] ?? 0;
  const below = rising[bucket - 1] ?? 0;
  return from + ((bounds[bucket]! - from) * (rank - below)) / (rising[bucket]! - below);
}
