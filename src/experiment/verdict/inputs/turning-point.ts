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
  { unit, favourable }: FactWatch,
  [bad, good]: readonly [number, number],
  seemsToPass: Test,
  passes: Test,
): Procedure<number | undefined> {
  // A bandwidth is written in bits.
  const scale = unit === 'bandwidth' ? 8 : 1;
  const rounded = (value: number) => {
    const round = Number((scale * value).toPrecision(2)) / scale;
    return unit === 'count' ? Math.round(round) : round;
  };
  const towardsGood = (value: number, factor: number) =>
    good > bad
      ? Math.min(good, Math.max(rounded(value * factor), unit === 'count' ? value + 1 : 0))
      : Math.max(good || favourable, rounded(value / factor));
  let failing = bad;
  let passing = good;
  for (let i = 0; i < INPUTS.stepsMax; i++) {
    const isOpen = passing === 0 || passing === Infinity;
    const next = isOpen ? towardsGood(failing, INPUTS.stride) : rounded(Math.sqrt(failing * passing));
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
