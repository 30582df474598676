/**
 * Quorum latency and staleness: the WARS model of partial quorums.
 *
 * P. Bailis et al., "Probabilistically bounded staleness for practical partial quorums", PVLDB 5(8), 2012. Each of N
 * replicas has four independent one-way delays: of the write request (W), its acknowledgement (A), the read request (R)
 * and its response (S). A write commits after the w smallest W + A. A read begins t after that, returns after the r
 * smallest R + S, and sees the write if one of those r replicas had it by then (§5.1).
 *
 * There is no closed form, so the results come from Monte Carlo trials with a fixed seed. Each trial yields the smallest
 * t at which the read sees the write. The quantiles of this t are called t-visibility.
 *
 * The values in the paper's table 4 are 3 to 15 % smaller. Its authors ran new trials for each t and took the first t
 * that reached 99.9 %, which sampling noise biases downwards. Applying their procedure reproduces their values (see
 * `test/analysis/stats/theory/wars-published.slow.test.ts`).
 */

import { countHolding } from '../../../kernel/collect.js';
import { invariant } from '../../../kernel/invariant.js';
import { createStreams } from '../../../kernel/random.js';
import { type Distribution, quantile } from '../../../language/distributions/index.js';
import type { Interval } from '../interval.js';
import { quantileInterval } from '../ranks.js';

export interface Wars {
  readonly replicas: number;
  readonly r: number;
  readonly w: number;
  /** One-way delays in any common unit, which is also that of the results. */
  readonly write: Distribution;
  readonly ack: Distribution;
  readonly read: Distribution;
  readonly response: Distribution;
  /**
   * The extra delay of a message between two sites, as in the paper's WAN scenario (§5.6). Each replica has its own
   * site, and each coordinator is placed at a random site. The default is 0.
   */
  readonly remote?: number;
  /** The number of Monte Carlo trials. Defaults to 100,000. */
  readonly trials?: number;
  /** The seed of the random streams. Defaults to `'1'`. */
  readonly seed?: string;
}

/** A value estimated from trials, with its 95 % confidence interval unless there are too few trials. */
export interface Drawn {
  readonly value: number;
  readonly interval: Interval | undefined;
}

export interface WarsResult {
  readonly trials: number;
  /** P(a read that begins `t` after the commit sees the write): the share of trials. */
  consistentAt(t: number): Drawn;
  /** The least t with `consistentAt(t) >= probability`: t-visibility; 0 if reads see it immediately. */
  visibility(probability: number): Drawn;
  /** Quantiles of read and write latency. */
  readLatency(probability: number): Drawn;
  writeLatency(probability: number): Drawn;
}

const TRIALS = 100_000;

export function wars({
  replicas: n,
  r,
  w,
  remote = 0,
  trials = TRIALS,
  seed = '1',
  ...legs
}: Wars): WarsResult {
  invariant(n >= 1 && r >= 1 && r <= n && w >= 1 && w <= n, `1 <= r, w <= N: r ${r}, w ${w}, N ${n}`);
  invariant(trials >= 1, 'at least one trial');
  const streams = createStreams(seed);
  const drawOf = (leg: 'write' | 'ack' | 'read' | 'response') => {
    const inverse = quantile(legs[leg]);
    const stream = streams.named(`wars/${leg}`);
    return () => inverse(stream());
  };
  const write = drawOf('write');
  const ack = drawOf('ack');
  const read = drawOf('read');
  const response = drawOf('response');
  const writer = streams.named('wars/write coordinator');
  const reader = streams.named('wars/read coordinator');
  const from = new Float64Array(trials);
  const reads = new Float64Array(trials);
  const writes = new Float64Array(trials);
  const arrives = new Float64Array(n);
  const acknowledged = new Float64Array(n);
  const requested = new Float64Array(n);
  const responded = new Float64Array(n);
  for (let i = 0; i < trials; i++) {
    const writerSite = Math.floor(writer() * n);
    const readerSite = Math.floor(reader() * n);
    for (let node = 0; node < n; node++) {
      const toWrite = node === writerSite ? 0 : remote;
      const toRead = node === readerSite ? 0 : remote;
      arrives[node] = write() + toWrite;
      acknowledged[node] = arrives[node]! + ack() + toWrite;
      requested[node] = read() + toRead;
      responded[node] = requested[node]! + response() + toRead;
    }
    const commit = smallest(acknowledged, w);
    let latest = 0;
    let seenFrom = Infinity;
    for (let k = 0; k < r; k++) {
      const node = firstOf(responded);
      latest = responded[node]!;
      responded[node] = Infinity;
      seenFrom = Math.min(seenFrom, arrives[node]! - requested[node]! - commit);
    }
    writes[i] = commit;
    reads[i] = latest;
    from[i] = seenFrom;
  }
  for (const each of [writes, reads, from]) each.sort();
  return {
    trials,
    consistentAt: (t) => shareOf(atMost(from, t), trials),
    visibility: (probability) => {
      const { value, interval } = quantileOf(from, probability);
      const low = interval && { low: Math.max(0, interval.low), high: Math.max(0, interval.high) };
      return { value: Math.max(0, value), interval: low };
    },
    readLatency: (probability) => quantileOf(reads, probability),
    writeLatency: (probability) => quantileOf(writes, probability),
  };
}

/** Returns the `rank`-th smallest value. Overwrites the smallest values of the array with `Infinity`. */
function smallest(values: Float64Array, rank: number): number {
  let least = 0;
  for (let k = 0; k < rank; k++) {
    const place = firstOf(values);
    least = values[place]!;
    values[place] = Infinity;
  }
  return least;
}

/** Index of the minimum. In a tie, the first index is returned. */
function firstOf(values: Float64Array): number {
  let first = 0;
  for (let i = 1; i < values.length; i++) if (values[i]! < values[first]!) first = i;
  return first;
}

/** Number of sorted values that are at most `x`. */
const atMost = (sorted: Float64Array, x: number): number =>
  countHolding(sorted.length, (i) => sorted[i]! <= x);

/**
 * The empirical quantile: the smallest value x such that at least the given share of the sorted values are at most x.
 */
const quantileOf = (sorted: Float64Array, probability: number): Drawn => ({
  value: sorted[Math.max(0, Math.ceil(probability * sorted.length) - 1)]!,
  interval: probability > 0 && probability < 1 ? quantileInterval(sorted, probability) : undefined,
});

/** 95 % quantile of the normal distribution, two-sided. */
const Z = 1.959963984540054;

/** A share with its interval after E. B. Wilson, JASA 22 (1927), which is also accurate near 0 and 1. */
function shareOf(part: number, all: number): Drawn {
  const share = part / all;
  const middle = (share + (Z * Z) / (2 * all)) / (1 + (Z * Z) / all);
  const half = (Z * Math.sqrt((share * (1 - share)) / all + (Z * Z) / (4 * all * all))) / (1 + (Z * Z) / all);
  const interval = { low: part === 0 ? 0 : middle - half, high: part === all ? 1 : middle + half };
  return { value: share, interval };
}
