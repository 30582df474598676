/**
 * Computes confidence intervals of quantiles from the number of values in each run that exceed a threshold (see
 * `stats/pooled-quantile.ts`).
 *
 * Keeps one histogram per run and quantity. Beyond a thousand runs, consecutive runs are merged into groups to limit
 * memory; the groups are still independent of each other. A single run is split into parts, which take the place of
 * runs.
 */

import {
  bucketsOf,
  createHistogram,
  type Histogram,
  mergeHistogram,
} from '../../../analysis/metrics/histogram.js';
import type { MetricSubject } from '../../../analysis/metrics/measure.js';
import { type Metrics, statsOf, windowsOf } from '../../../analysis/metrics/metrics.js';
import { stationKey } from '../../../analysis/metrics/station.js';
import { wholeWindows } from '../../../analysis/metrics/windows.js';
import { groupsOf } from '../../../analysis/stats/batches.js';
import { CONFIDENCE, type Interval } from '../../../analysis/stats/interval.js';
import { pooledQuantileInterval, type Tail } from '../../../analysis/stats/pooled-quantile.js';
import { countHolding, put } from '../../../kernel/collect.js';
import { TAIL } from '../constants.js';

export interface Tails {
  /** Adds the next run, in the order of seeds. */
  add(metrics: Metrics): void;
  /**
   * Returns the confidence interval of a quantile over all runs, in ns, or `undefined` if there are too few values.
   * Unless `longEnough` is set, it first checks that the values above a high quantile come from many different runs.
   */
  interval(
    what: MetricSubject,
    quantile: number,
    longEnough?: boolean,
    confidence?: number,
  ): Interval | undefined;
}

/** `quantities` lists the quantities whose quantiles will be requested. Their `metric` field is ignored. */
export function createTails(quantities: readonly MetricSubject[]): Tails {
  const kinds = new Map(quantities.map((what) => [keyOf(what), what]));
  let groups: (readonly Histogram[])[] = [];
  /** The merged histograms of the group that is still being filled. */
  let open: readonly Histogram[] | undefined;
  let size = 1;
  let inOpen = 0;
  /** The metrics of the first run, kept only until a second run is added. */
  let only: Metrics | undefined;
  /** Cached results by quantity, cleared by a new run. */
  let cached = new Map<string, Merged>();
  const merge = (what: MetricSubject): Merged => {
    const key = keyOf(what);
    const index = [...kinds.keys()].indexOf(key);
    const all = open === undefined ? groups : [...groups, open];
    const known =
      cached.get(key) ??
      cumulate(only === undefined ? all.map((group) => group[index]!) : partsOf(only, what));
    cached.set(key, known);
    return known;
  };
  return {
    add(metrics) {
      const own = [...kinds.values()].map((what) => timesOf(metrics, what));
      open = open === undefined ? own : together(open, own);
      inOpen++;
      cached = new Map();
      only = groups.length === 0 && inOpen === 1 ? metrics : undefined;
      if (inOpen < size) return;
      groups.push(open);
      [open, inOpen] = [undefined, 0];
      if (groups.length < TAIL.groupsMax) return;
      groups = Array.from({ length: TAIL.groupsMax / 2 }, (_, i) =>
        together(groups[2 * i]!, groups[2 * i + 1]!),
      );
      size *= 2;
    },
    interval: (what, quantile, longEnough = false, confidence = CONFIDENCE) =>
      intervalIn(merge(what), quantile, longEnough, confidence),
  };
}

function intervalIn(
  { candidates, lows, tailsAt }: Merged,
  quantile: number,
  longEnough: boolean,
  confidence: number,
): Interval | undefined {
  if (!longEnough && quantile >= TAIL.highQuantile && !reachedByMany(candidates, tailsAt, quantile))
    return undefined;
  const found = pooledQuantileInterval(candidates, tailsAt, quantile, confidence);
  // The quantile may lie anywhere in its bucket, so the lower end of the first possible bucket is used.
  return found && { low: lows[candidates.indexOf(found.low)]!, high: found.high };
}

/**
 * Whether enough runs have values above the quantile. If only a few runs do, those values may come from a single
 * burst, and one burst does not show how often bursts occur.
 */
function reachedByMany(
  candidates: readonly number[],
  tailsAt: (value: number) => readonly Tail[],
  quantile: number,
): boolean {
  const shareAbove = (tails: readonly Tail[]) =>
    tails.reduce((sum, { above }) => sum + above, 0) / tails.reduce((sum, { count }) => sum + count, 0);
  const isBelow = (i: number) => shareAbove(tailsAt(candidates[i]!)) > 1 - quantile;
  const low = countHolding(candidates.length - 1, isBelow);
  // Count the runs that have a value in the quantile's bucket or in a higher bucket.
  const tails = low === 0 ? [] : tailsAt(candidates[low - 1]!);
  const reaching = tails.filter(({ above }) => above > 0).length;
  return (
    low === 0 ||
    reaching >=
      Math.min(
        tails.length,
        TAIL.reachingEnough,
        Math.max(TAIL.reachingMin, TAIL.reachingShare * tails.length),
      )
  );
}

/** Splits a single run into parts, each made of consecutive time windows after the warm-up. */
function partsOf(metrics: Metrics, { of, operation }: MetricSubject): readonly Histogram[] {
  return groupsOf(wholeWindows(metrics, windowsOf(metrics, of, operation))).map((windows) => {
    const all = createHistogram();
    for (const { latency } of windows) mergeHistogram(all, latency);
    return all;
  });
}

const keyOf = ({ of, operation, during, station }: MetricSubject): string =>
  JSON.stringify([of, operation ?? null, during, station ?? null]);

const NOTHING = createHistogram();

/** Returns the histogram from which the metric's quantiles are computed. */
export function timesOf(metrics: Metrics, { of, operation, during, station }: MetricSubject): Histogram {
  if (station === undefined) return statsOf(metrics, of, operation, during).latency;
  const { all, classes } = metrics.stations.get(stationKey(of, station.resource)) ?? {};
  const stats = operation === undefined ? all : classes?.get(operation);
  return stats?.[station.statistic] ?? NOTHING;
}

function together(a: readonly Histogram[], b: readonly Histogram[]): readonly Histogram[] {
  return a.map((histogram, i) => {
    const sum = createHistogram();
    mergeHistogram(sum, histogram);
    mergeHistogram(sum, b[i]!);
    return sum;
  });
}

/** A cumulative histogram: values in ascending order, and the number of samples at or below each value. */
interface Cumulated {
  readonly values: readonly number[];
  readonly counts: readonly number[];
}

interface Merged {
  /** Upper ends of all buckets of the merged runs, and their lower ends. */
  readonly candidates: readonly number[];
  readonly lows: readonly number[];
  readonly tailsAt: (candidate: number) => readonly Tail[];
}

function cumulate(histograms: readonly Histogram[]): Merged {
  const merged = createHistogram();
  for (const histogram of histograms) mergeHistogram(merged, histogram);
  // Take the bucket boundaries from the merged histogram, because each run clips its buckets to its own extremes.
  const pooled = bucketsOf(merged);
  const candidates = pooled.map(({ high }) => high);
  const lows = pooled.map(({ low }) => low);
  const runs = histograms.map((histogram): Cumulated => {
    const buckets = bucketsOf(histogram);
    let below = 0;
    return {
      values: buckets.map(({ low }) => low),
      counts: buckets.map(({ count }) => {
        below += count;
        return below;
      }),
    };
  });
  // The quantiles of a curve ask for the same candidates.
  const known = new Map<number, readonly Tail[]>();
  const tailsAt = (value: number) =>
    known.get(value) ??
    put(
      known,
      value,
      runs.map((run) => tailOf(run, value)),
    );
  return { candidates, lows, tailsAt };
}

/** Counts the values above `candidate`, which is always the upper end of a bucket, so that no bucket is split. */
function tailOf({ values, counts }: Cumulated, candidate: number): Tail {
  const count = counts.at(-1) ?? 0;
  const below = countHolding(values.length, (i) => values[i]! <= candidate);
  return { above: count - (below === 0 ? 0 : counts[below - 1]!), count };
}
