/** The search for a crossing, applied to experiments that need no statistics. */

import { NO_NOISE, type Probe } from '../../analysis/stats/crossing/fit.js';
import type { Goal, Range } from '../../analysis/stats/crossing/range.js';
import type { Crossing } from '../../analysis/stats/crossing.js';
import { findCrossing } from '../../analysis/stats/crossing.js';
import { log } from '../../kernel/math.js';

/** Whether a value passes. `used` is the share of its allowance that a metric uses, from which the next value is interpolated. */
export type Tested = boolean | { readonly passes: boolean; readonly used: number };

/**
 * Finds the cheapest value that passes a test whose first result is final. Returns `undefined` if `test` does.
 *
 * @param known at least one value, with its result
 */
export async function findBoundary(
  range: Omit<Range, 'open' | 'near'>,
  goal: Goal,
  known: readonly (readonly [value: number, result: Tested])[],
  test: (value: number) => Promise<Tested | undefined>,
): Promise<Crossing | undefined> {
  const probeOf = (value: number, result: Tested): Probe => {
    const { passes, used } = typeof result === 'boolean' ? { passes: result, used: Number.NaN } : result;
    // A metric says nothing about the distance to the crossing if something else has decided the result.
    const excess = (passes ? used < 1 : used > 1) ? log(used) : passes ? -Infinity : Infinity;
    return { value, excess, side: excess < 0 ? 'pass' : 'fail', isFinal: true, runs: 1, noise: NO_NOISE };
  };
  const probes = known.map((each) => probeOf(...each));
  const near = { value: probes[0]!.value, stride: 2 };
  const search = findCrossing({
    range: { ...range, open: false, near },
    goal,
    goalByDefault: goal,
    probes: () => probes,
  });
  for (let step = search.next(); ; step = search.next()) {
    if (step.done === true) return step.value;
    const result = await test(step.value[0]!);
    if (result === undefined) return undefined;
    probes.push(probeOf(step.value[0]!, result));
  }
}

/** The range of the indexes of a list, or of equal steps. */
export const ordinalRange = (from: number, to: number) =>
  ({ from, to, whole: true, precision: 0, isOrdinal: true }) as const;
