/**
 * The test for an overload: does a queue rise by more than a random walk would?
 *
 * A level is the mean queue length over a span of time. In a steady state, the changes between consecutive levels nearly
 * cancel out. In an overloaded queue, their sum is significantly positive.
 */
import { numbersFrom, sumOf } from '../../kernel/collect.js';
import { mean } from './interval.js';

type Lengths = readonly number[];

/** More runs would hardly improve the standard error. */
export const SAMPLES_MAX = 20;
/** Shorter spans would add no information. */
const LEVELS = { min: 5, max: 20 };
/** The minimum rise of a growing backlog, in standard errors. Fewer than 1 in 200 stable queues exceed it. */
const GROWTH_MIN = 3.3;
/**
 * The mean rise, in standard errors, of a queue that fills from empty at exactly 100 % load, over the last two thirds
 * of a run. Its length is a reflected random walk, whose mean grows with √t. Every stable queue rises by less.
 */
const FILLING = 0.55;
/** A smaller rise can result from the phase of periodic arrivals or from rounding. */
export const RISE_MIN = 3;

/**
 * Whether a queue grows. All queues start empty, so the mean of many would make the filling of any stable queue
 * significant. The threshold therefore increases with their number, as fast as the evidence from filling can.
 *
 * @param lengths the mean lengths in equal time windows, over `runs` runs with `queues` independent queues each
 * @param samples the lengths in some of those runs. They give a steadier standard error than their mean does.
 */
export function rises(
  lengths: Lengths,
  runs = 1,
  queues = 1,
  samples: readonly Lengths[] = [lengths],
): boolean {
  if (lengths.length < LEVELS.min) return false;
  const rise = sumOf(changesIn(lengths));
  const changes = samples.flatMap(changesIn);
  const centre = mean(changes);
  const error = Math.sqrt(
    sumOf(changes, (each) => (each - centre) * (each - centre)) / samples.length / runs,
  );
  return (
    rise > (GROWTH_MIN + FILLING * Math.sqrt(queues) * (Math.sqrt(runs) - 1)) * error && rise >= RISE_MIN
  );
}

function changesIn(lengths: Lengths): number[] {
  const count = Math.min(LEVELS.max, lengths.length);
  const start = (level: number) => Math.floor((level * lengths.length) / count);
  const levels = numbersFrom(0, count).map((level) => mean(lengths.slice(start(level), start(level + 1))));
  return levels.slice(1).map((level, i) => level - levels[i]!);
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
  return rises(windows.map(({ offered = 0, completed = 0 }) => (unfinished += share * offered - completed)));
}
