/**
 * Tests on the levels of a stock in consecutive periods: does it drift, has it shifted, and when did it settle?
 *
 * A positive test never fails a bound. It makes a run longer, and a longer run removes what was only chance.
 */
import { numbersFrom, sumOf } from '../../kernel/collect.js';
import { mean } from './interval.js';
import { mser } from './warm-up.js';

export const BATCHES = 6;
/** The number of standard errors from which a difference counts. */
const ERRORS_MIN = 4;
/** A level counts as another one if it differs by this share. */
const SHIFT_MIN = 0.05;

/**
 * Returns the rise per period, or `undefined` unless the troughs of the batches rise significantly up to the end.
 * Troughs ignore bursts and cycles that are shorter than a batch. The test is that of a regression slope.
 *
 * @param grain the smallest rise that counts
 */
export function driftOf(levels: readonly number[], grain: number, batches = BATCHES): number | undefined {
  const size = levels.length / batches;
  if (size < 1) return undefined;
  const troughs = numbersFrom(0, batches).map((i) =>
    Math.min(...levels.slice(Math.round(i * size), Math.round((i + 1) * size))),
  );
  const offsets = troughs.map((_, i) => i - (batches - 1) / 2);
  const spread = sumOf(offsets, (x) => x * x);
  const slope = sumOf(offsets.map((x, i) => x * troughs[i]!)) / spread;
  const residuals = troughs.map((y, i) => y - mean(troughs) - slope * offsets[i]!);
  const error = Math.sqrt(sumOf(residuals, (each) => each * each) / (batches - 2) / spread);
  const isRising = slope > ERRORS_MIN * error && slope * (batches - 1) > grain;
  return isRising && troughs.at(-1)! - troughs.at(-3)! > slope / 2 ? slope / size : undefined;
}

/** Whether the last third of the levels falls significantly up to the end. */
export const isDraining = (levels: readonly number[]): boolean =>
  driftOf(
    levels.slice(-Math.max(BATCHES, Math.ceil(levels.length / 3))).map((level) => -level),
    1,
  ) !== undefined;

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

function deviationOf(levels: readonly number[]): number {
  const centre = mean(levels);
  return Math.sqrt(sumOf(levels, (level) => (level - centre) * (level - centre)) / (levels.length - 1));
}
