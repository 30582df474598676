/** Chooses values away from the crossing, which show whether a response is monotone. */
import { greatest } from '../../../kernel/collect.js';
import type { Probe } from './fit.js';
import { type Range, valueBetween, WIDE } from './range.js';

/** The first probe with the least excess. */
export const bestOf = (probes: readonly Probe[]): Probe =>
  greatest(probes, ({ excess }) => -excess || -Infinity)!;

/** One value on each side, well away from the tested values between which the crossing lies. */
export function distantFrom(around: readonly number[], range: Range): number[] {
  const high = Math.max(...around);
  return [
    valueBetween(range, range.from, Math.min(...around)),
    valueBetween(range, high, range.open ? Math.min(range.to, WIDE * high) : range.to),
  ].filter((value) => value !== undefined);
}

/** An optimum must beat both ends by this excess, so that noise on a plateau is none. It is located to this precision. */
const OPTIMUM = { gain: 0.1, precision: 0.15 };

/**
 * A value in the wider gap beside the best one, if that lies between two ends that fail, as the size of a pool may.
 *
 * @param probes in ascending order of value
 */
export function towardsOptimum(probes: readonly Probe[], { whole }: Range): number | undefined {
  const best = bestOf(probes);
  const isWorse = ({ excess }: Probe) => excess > Math.max(0, best.excess + OPTIMUM.gain);
  if (best.excess === -Infinity || !isWorse(probes[0]!) || !isWorse(probes.at(-1)!)) return undefined;
  const below = probes[probes.indexOf(best) - 1]!.value;
  const above = probes[probes.indexOf(best) + 1]!.value;
  const lower = valueBetween({ whole, precision: OPTIMUM.precision }, below, best.value);
  const upper = valueBetween({ whole, precision: OPTIMUM.precision }, best.value, above);
  return best.value * best.value > below * above ? (lower ?? upper) : (upper ?? lower);
}

/** A value between two neighbours that fail for different reasons. `probes` are in ascending order of value. */
export const betweenOpposites = (
  probes: readonly Probe[],
  range: Range,
  areOpposed?: (low: number, high: number) => boolean,
): number | undefined =>
  probes.slice(1).flatMap(({ value: high }, i) => {
    const low = probes[i]!.value;
    return areOpposed?.(low, high) ? (valueBetween(range, low, high) ?? []) : [];
  })[0];
