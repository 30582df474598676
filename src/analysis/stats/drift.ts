/**
 * Tests on the levels of a stock in consecutive periods: does it drift, and when did it settle?
 *
 * The test for drift compares the rise of the troughs with the spread of their changes. In a steady state, these changes
 * nearly cancel out. Troughs ignore bursts and cycles that are shorter than a batch.
 */
import { median, numbersFrom, sumOf } from '../../kernel/collect.js';
import { mean } from './interval.js';
import { mser } from './warm-up.js';

type Levels = readonly number[];

/** Few batches show a trend below long bursts, and many show a sudden rise that stays. Fewer than `min` show nothing. */
export const BATCHES = { min: 4, few: 6, many: 20 } as const;
/** The number of standard deviations from which a difference counts. */
export const ERRORS_MIN = 4;
/** A level counts as another one if it differs by this share. */
const SHIFT_MIN = 0.05;

/** The rise of an overloaded queue, in standard deviations of a random walk. Fewer than 1 in 200 stable queues exceed it. */
export const OVERLOAD_MIN = 3.3;
/**
 * The same for a queue that fills from empty at exactly 100 % load, over the last two thirds of a run. Its length is a
 * reflected random walk, whose mean grows with √t. Every stable queue rises by less.
 */
const FILLING = 0.55;
/** A smaller rise of a queue can result from the phase of periodic arrivals or from rounding. */
export const RISE_MIN = 3;

/** The changes from the trough of each batch to that of the next. */
function changesIn(levels: Levels, batches: number): number[] {
  const count = Math.min(batches, levels.length);
  const start = (batch: number) => Math.round((batch * levels.length) / count);
  const troughs = numbersFrom(0, count).map((i) => Math.min(...levels.slice(start(i), start(i + 1))));
  return count < BATCHES.min ? [] : troughs.slice(1).map((trough, i) => trough - troughs[i]!);
}

/**
 * Returns the rise per period, or `undefined` if the levels do not drift. A drift never fails a bound. It makes a run
 * longer, and a longer run removes what was only chance.
 *
 * @param grain the smallest rise that counts
 * @param batchesMax keeps the batches longer than a known cycle
 */
export function driftOf(levels: Levels, grain: number, batchesMax = Infinity): number | undefined {
  const changes = [BATCHES.few, BATCHES.many]
    .map((batches) => changesIn(levels, Math.min(batches, batchesMax)))
    .find((each) => sumOf(each) > grain && sumOf(each) > ERRORS_MIN * deviationOf(each));
  return changes && (mean(changes) * (changes.length + 1)) / levels.length;
}

/** Like {@link driftOf}, for a share of independent events. Its troughs are mostly noise, so this compares the means of both halves. */
export function riseOfMeans(levels: Levels, grain: number, batchesMax = Infinity): number | undefined {
  if (Math.min(levels.length, batchesMax) < BATCHES.few) return undefined;
  const half = levels.length >> 1;
  const rise = -shiftOf(levels.slice(0, half), levels.slice(half), grain);
  return rise > 0 ? rise / half : undefined;
}

/**
 * Whether the drift of a queue is an overload, because it exceeds that of a random walk. All queues start empty, so the
 * mean of many would make the filling of any stable queue significant. The threshold therefore rises with their number.
 *
 * @param levels the mean lengths over `runs` runs with `queues` independent queues each
 * @param samples the lengths in some of those runs. They give a steadier spread than their mean does.
 */
export function isOverload(
  levels: Levels,
  runs = 1,
  queues = 1,
  samples: readonly Levels[] = [levels],
): boolean {
  const changes = changesIn(levels, BATCHES.many);
  const rise = sumOf(changes);
  if (rise < RISE_MIN) return false;
  const spread = deviationOf(samples.flatMap((each) => changesIn(each, BATCHES.many)));
  const walk = spread * Math.sqrt((changes.length - 1 / samples.length) / runs);
  return rise > (OVERLOAD_MIN + FILLING * Math.sqrt(queues) * (Math.sqrt(runs) - 1)) * walk;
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
  return isOverload(
    windows.map(({ offered = 0, completed = 0 }) => (unfinished += share * offered - completed)),
  );
}

/** Whether the last third of the levels drifts downwards, and has not stopped halfway. */
export function isDraining(levels: Levels): boolean {
  const last = levels.slice(-Math.max(BATCHES.few, Math.ceil(levels.length / 3))).map((level) => -level);
  return driftOf(last, 1, BATCHES.few) !== undefined && last.at(-1)! - last[last.length >> 1]! > 1;
}

/** By how much the mean of `other` exceeds that of `settled`, or 0 if the spread of `settled` explains the difference. */
export function shiftOf(other: readonly number[], settled: readonly number[], grain: number): number {
  if (other.length === 0 || settled.length < 2) return 0;
  const difference = mean(other) - mean(settled);
  const error = deviationOf(settled) * Math.sqrt(1 / other.length + 1 / settled.length);
  return Math.abs(difference) > Math.max(grain, SHIFT_MIN * mean(settled), ERRORS_MIN * error)
    ? difference
    : 0;
}

/** The number of periods of the initial transient, by MSER. It is 0 if they do not differ from the rest. */
export function transientOf(levels: readonly number[], grain: number): number {
  const cut = mser(levels)?.discarded ?? 0;
  return shiftOf(levels.slice(0, cut), levels.slice(cut), grain) === 0 ? 0 : cut;
}

/**
 * Whether no level stands out from the others, and no step or trend moves them. The noise is taken from the median change
 * between neighbours, which neither of these raises.
 */
export function isLevel(levels: Levels, grain: number): boolean {
  const noise = median(levels.slice(1).map((level, i) => Math.abs(level - levels[i]!)));
  const range = Math.max(...levels) - Math.min(...levels);
  return range <= Math.max(2 * grain, 2 * ERRORS_MIN * noise, SHIFT_MIN * median(levels));
}

function deviationOf(levels: readonly number[]): number {
  const centre = mean(levels);
  return Math.sqrt(sumOf(levels, (level) => (level - centre) * (level - centre)) / (levels.length - 1));
}
