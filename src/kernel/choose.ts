/**
 * An interface for random choices, independent of the source of randomness.
 *
 * Hunts use a seeded random stream, and property tests use fast-check's generator. This interface lets both share the
 * code that generates scenarios.
 */
import { invariant } from './invariant.js';
import { exp, log } from './math.js';
import type { Stream } from './random.js';

export interface Choose {
  /** A uniform whole number from `min` to `max`, both included. */
  integer(min: number, max: number): number;
  /** A uniform number in [0, 1). */
  share(): number;
}

export const chooseBy = (draw: Stream): Choose => ({
  integer(min, max) {
    invariant(Number.isSafeInteger(min) && max >= min, 'a choice has at least one option');
    return min + Math.floor(draw() * (max - min + 1));
  },
  share: draw,
});

/** One of the options, uniformly. */
export function oneOf<T>(choose: Choose, options: readonly T[]): T {
  invariant(options.length > 0, 'a choice has at least one option');
  return options[choose.integer(0, options.length - 1)]!;
}

/** Returns true with the given probability. */
export const chance = (choose: Choose, probability: number): boolean => choose.share() < probability;

/** One of the options, with probability proportional to its weight. */
export function weighted<T>(choose: Choose, options: readonly (readonly [weight: number, option: T])[]): T {
  const total = options.reduce((sum, option) => sum + option[0], 0);
  let left = choose.share() * total;
  for (const option of options) {
    if (left < option[0]) return option[1];
    left -= option[0];
  }
  return oneOf(choose, options)[1]; // All weights are zero, or rounding excluded the last option.
}

/** Draws a log-uniform number between `low` and `high`. Returns `low` if the range is empty. */
export const spread = (choose: Choose, low: number, high: number): number =>
  high > low ? low * exp(choose.share() * log(high / low)) : low;

/** A uniformly random subset of `count` options, in their order. */
export function randomSubset<T>(choose: Choose, options: readonly T[], count: number): readonly T[] {
  const picked = new Set<number>();
  const wanted = Math.min(count, options.length);
  // Floyd's sampling algorithm: one draw per chosen item.
  for (let last = options.length - wanted; last < options.length; last++) {
    const at = choose.integer(0, last);
    picked.add(picked.has(at) ? last : at);
  }
  return options.filter((_, index) => picked.has(index));
}
