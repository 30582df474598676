/**
 * The test for a growing backlog: does a series of queue lengths rise by more than chance explains?
 *
 * A level is the mean queue length over a span of time. In a steady state, the changes between consecutive levels nearly
 * cancel out. In an overloaded queue, their sum is significantly positive. The changes of several runs can be pooled.
 */

import { sumOf } from '../../kernel/collect.js';
import { mean } from './interval.js';

/** The lengths of a queue in one period, as sums over all runs. */
export interface QueueSeries {
  /** The number of independent queues whose lengths are added up in each level. */
  readonly queues: number;
  runs: number;
  /** The number of changes between consecutive levels, and the sum of their squares. */
  changes: number;
  squares: number;
  /** The first and the last level. */
  first: number;
  last: number;
  /** The mean lengths early in the run, and within the period. */
  before: number;
  within: number;
  /** The number of runs in which the queue was non-empty in every time window of the period, or of its last third. */
  neverEmpty: number;
  neverEmptyLate: number;
}

/** `unclear` means that a backlog has built up, but the runs do not show whether it grows or drains. */
export type Trend = 'growing' | 'unclear' | 'none';

/** The maximum number of levels per run. Shorter spans would add no information. */
const LEVELS_MAX = 20;
export const LEVELS_MIN = 5;
/** The minimum rise of a growing backlog, in standard errors. Fewer than 1 in 200 stable queues exceed it. */
const GROWTH_MIN = 3.3;
/**
 * The mean rise, in standard errors, of a queue that fills from empty at exactly 100 % load, over the last two thirds
 * of a run. Its length is a reflected random walk, whose mean grows with √t. Every stable queue rises by less.
 */
const FILLING = 0.55;
/** Minimum rise per run. A smaller rise can result from the phase of periodic arrivals or from rounding. */
const RISE_MIN = 3;
/** A window with a lower mean queue length counts as empty. */
export const EMPTY_LENGTH = 0.5;
/** A queue is clearly longer than before if it is this many times as long. */
export const CLEARLY_LONGER = 1.5;

export const emptySeries = (queues = 1): QueueSeries => ({
  queues,
  runs: 0,
  changes: 0,
  squares: 0,
  first: 0,
  last: 0,
  before: 0,
  within: 0,
  neverEmpty: 0,
  neverEmptyLate: 0,
});

/**
 * Adds one run's mean queue lengths in equal time windows. The period is the index range from `from` up to `to`. A
 * period of fewer than five windows is ignored. The usual length of the queue is measured before the index `disturbed`.
 */
export function addLengths(
  series: QueueSeries,
  lengths: readonly number[],
  from = 0,
  to = lengths.length,
  disturbed = Infinity,
): void {
  const examined = lengths.slice(from, to);
  if (examined.length < LEVELS_MIN) return;
  const levels = levelsOf(examined);
  const changes = levels.slice(1).map((level, i) => level - levels[i]!);
  const lastEmpty = examined.findLastIndex((length) => length < EMPTY_LENGTH);
  series.runs += 1;
  series.changes += changes.length;
  series.squares += sumOf(changes, (change) => change * change);
  series.first += levels[0]!;
  series.last += levels.at(-1)!;
  series.before += mean(lengths.slice(0, Math.min(from, to / 3, Math.max(1, disturbed))));
  series.within += mean(examined);
  if (lastEmpty < 0) series.neverEmpty += 1;
  if (lastEmpty < Math.floor((2 * examined.length) / 3)) series.neverEmptyLate += 1;
}

/**
 * Whether the queue grows. All runs start empty, so pooling them would make the filling of any stable queue significant.
 * The threshold therefore increases with the number of runs, as fast as the evidence from a filling queue can.
 *
 * @param error the standard error of the rise, if the changes between levels are no measure of it
 */
export function rises(series: QueueSeries, error = errorOf(series)): boolean {
  const { runs, queues, first, last } = series;
  const threshold = GROWTH_MIN + FILLING * Math.sqrt(queues) * (Math.sqrt(runs) - 1);
  return last - first > threshold * error && last - first >= RISE_MIN * runs;
}

/** The change of the queue length in standard errors. It is negative if the queue shrinks. */
export const growthOf = (series: QueueSeries): number => (series.last - series.first) / errorOf(series) || 0;

export const drains = (series: QueueSeries): boolean =>
  growthOf(series) < -GROWTH_MIN || series.last < series.first / CLEARLY_LONGER;

/** Whether the queue is clearly longer than early in the run. This excludes a long but constant queue, such as a pipeline. */
export const hasBuiltUp = ({ within, before, runs }: QueueSeries): boolean =>
  within > CLEARLY_LONGER * before + RISE_MIN * runs;

/** Classifies a queue by its lengths alone. A queue that empties in most runs has no backlog. */
export function trendOf(series: QueueSeries): Trend {
  const { runs, neverEmpty, last, before } = series;
  if (2 * neverEmpty < runs) return 'none';
  if (rises(series)) return 'growing';
  // A backlog may build up and drain again within the period, for example while consumers rebalance after a fault.
  const isGone = last <= before + RISE_MIN * runs;
  return isGone || drains(series) || !hasBuiltUp(series) ? 'none' : 'unclear';
}

/**
 * Whether the unfinished work of a resource rises. Unlike the queue length, it includes rejected work, so it keeps
 * rising when the queue is full. `share` is the share of the offered work that should be completed.
 */
export function fallsBehind(
  windows: readonly { readonly offered?: number; readonly completed?: number }[],
  share = 1,
): boolean {
  let unfinished = 0;
  const lengths = windows.map(
    ({ offered = 0, completed = 0 }) => (unfinished += share * offered - completed),
  );
  const series = emptySeries();
  addLengths(series, lengths);
  return rises(series);
}

function errorOf({ changes, squares, first, last }: QueueSeries): number {
  const rise = last - first;
  return Math.sqrt(Math.max(0, squares - (rise * rise) / Math.max(1, changes)));
}

function levelsOf(lengths: readonly number[]): readonly number[] {
  const count = Math.min(LEVELS_MAX, lengths.length);
  const start = (level: number) => Math.floor((level * lengths.length) / count);
  return Array.from({ length: count }, (_, level) => mean(lengths.slice(start(level), start(level + 1))));
}
