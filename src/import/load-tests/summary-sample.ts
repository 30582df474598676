/** Reconstructs a sample of latencies from a summary, so that it has the summary's percentiles, mean and range. */
import { sumOf } from '../../kernel/collect.js';
import { exp, log } from '../../kernel/math.js';
import type { Duration } from '../../kernel/time.js';
import type { Quantile } from '../found.js';
import { evenQuantiles, interpolated } from './latencies.js';

export interface Summary {
  readonly requests: number;
  /** At least one, in ascending order. */
  readonly quantiles: readonly Quantile[];
  readonly mean: Duration | undefined;
  /** The fastest and the slowest request. Each is a single request, so it only bounds the others. */
  readonly min?: Duration | undefined;
  readonly max?: Duration | undefined;
  /** A latency that no request exceeded, if the slowest one is not known. */
  readonly limit?: Duration | undefined;
}

/** A value between two known quantiles. `logit` is its position there, and `weight` how little the summary says about it. */
interface Point {
  readonly low: Duration;
  readonly high: Duration;
  readonly logit: number;
  readonly weight: number;
}

/** If the slowest request is not known, it is at most this multiple of its estimate. */
const UNKNOWN_MAX = 10;
const POSITION_MIN = 1e-9;
const SHIFT_MAX = 1e4;
const BISECTIONS = 40;

/**
 * The values begin on lognormal curves through the quantiles. They then move between their two nearest quantiles until the
 * sample has the mean. Those move most whose range leaves the mean most open.
 */
export function sampleOf(summary: Summary): Duration[] {
  const { requests, mean, max } = summary;
  const points = pointsOf(summary);
  const shifted = (by: number): Duration[] => {
    const values = points.map(
      ({ low, high, logit, weight }) => low + (high - low) / (1 + exp(-logit - by * weight)),
    );
    // The last value stands for the slowest request and its neighbours.
    const last = values.pop()!;
    return [...values, last + (((max ?? last) - last) * points.length) / requests];
  };
  if (mean === undefined) return shifted(0);
  let least = -SHIFT_MAX;
  let most = SHIFT_MAX;
  for (let i = 0; i < BISECTIONS; i++) {
    const middle = (least + most) / 2;
    if (sumOf(shifted(middle)) < mean * points.length) least = middle;
    else most = middle;
  }
  return shifted(least);
}

function pointsOf({ requests, quantiles, min = 0, max, limit }: Summary): readonly Point[] {
  const even = evenQuantiles(requests);
  const slowest =
    max ?? limit ?? UNKNOWN_MAX * Math.max(interpolated(quantiles, even.at(-1)!), quantiles.at(-1)!.value);
  const ends = [{ quantile: 0, value: min }, ...quantiles, { quantile: 1, value: slowest }];
  const points = even.map((q): Point => {
    const above = ends.findIndex(({ quantile }) => quantile >= q);
    const from = ends[above - 1]!;
    const to = ends[above]!;
    const share = (interpolated(quantiles, q) - from.value) / (to.value - from.value) || 0;
    const position = Math.min(Math.max(share, POSITION_MIN), 1 - POSITION_MIN);
    const weight = (to.quantile - from.quantile) * (to.value - from.value);
    return { low: from.value, high: to.value, logit: log(position / (1 - position)), weight };
  });
  const heaviest = Math.max(1, ...points.map(({ weight }) => weight));
  return points.map((each) => ({ ...each, weight: each.weight / heaviest }));
}
