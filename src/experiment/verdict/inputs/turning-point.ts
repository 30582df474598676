/** Finds the value of an unstated fact at which the verdict turns. */

import type { FactWatch } from '../../../scenario/defaults/unstated.js';
import { INPUTS } from '../constants.js';
import type { Procedure } from '../trials.js';

/** Whether the scenario passes with a value of the fact. */
export type Test = (value: number) => Procedure<boolean>;

/**
 * Returns the least favourable value that passes, or `undefined` if none was found.
 *
 * @param bad a value that does not pass
 * @param good a value that does, which may be unlimited or zero
 * @param seemsToPass a quick test, which guides the search
 * @param passes the verdict, which confirms the result
 */
export function* turningPoint(
  watch: FactWatch,
  [bad, good]: readonly [number, number],
  seemsToPass: Test,
  passes: Test,
): Procedure<number | undefined> {
  const towardsGood = (value: number, factor: number) => nextValue(watch, value, good, factor);
  let failing = bad;
  let passing = good;
  for (let i = 0; i < INPUTS.stepsMax; i++) {
    const isOpen = passing === 0 || passing === Infinity;
    const next = isOpen ? towardsGood(failing, INPUTS.stride) : rounded(watch, Math.sqrt(failing * passing));
    if (next === failing || next === passing || Math.max(next / passing, passing / next) < INPUTS.precision)
      break;
    if (yield* seemsToPass(next)) passing = next;
    else failing = next;
  }
  for (
    let factor = INPUTS.precision;
    passing > 0 && passing < Infinity && factor < INPUTS.stride;
    factor *= factor
  ) {
    if (passing === good || (yield* passes(passing))) return passing;
    passing = towardsGood(passing, factor);
  }
  return good > 0 && good < Infinity ? good : undefined;
}

/** A round value that is nearer to `good` by a factor. */
export const nextValue = (watch: FactWatch, value: number, good: number, factor: number): number =>
  good > value
    ? Math.min(good, Math.max(rounded(watch, value * factor), watch.unit === 'count' ? value + 1 : 0))
    : Math.max(good || watch.favourable, rounded(watch, value / factor));

function rounded({ unit }: FactWatch, value: number): number {
  // A bandwidth is written in bits.
  const scale = unit === 'bandwidth' ? 8 : 1;
  const round = Number((scale * value).toPrecision(2)) / scale;
  return unit === 'count' || unit === 'speed' ? Math.round(round) : round;
}
