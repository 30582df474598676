/** Variations of a failing case. A change that only moves a race passes the case itself, but not all of these. */

import type { Instant } from '../../../kernel/time.js';
import { MILLISECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { seedAt } from '../../run/seeds.js';

/** Races have windows of very different lengths. */
const SHIFTS_MS = [0, -1, 1, -10, 10, -100, 100];
/** Factors on the lengths of the faults, and on the times between them. */
const STRETCHES = [1, 1.1, 3];

/** The first variation is the case itself. If it has no times to move, the others have new seeds. */
export function variationsOf(failing: Scenario): Scenario[] {
  const hasTimes = failing.faults.some(({ at, duration }) => at > 0 || duration !== undefined);
  return SHIFTS_MS.flatMap((shift) => STRETCHES.map((stretch) => ({ shift, stretch }))).map(
    ({ shift, stretch }, i) =>
      hasTimes || i === 0
        ? moved(failing, shift * MILLISECOND, stretch)
        : { ...failing, seed: seedAt(`${failing.seed}-varied`, i) },
  );
}

/** Keeps the order of all beginnings and ends, so that no more nodes are down together, and the calm time at the end. */
function moved(scenario: Scenario, shift: number, stretch: number): Scenario {
  const { faults, duration } = scenario;
  const first = Math.min(duration, ...faults.map(({ at }) => at));
  const move = (time: Instant): Instant =>
    time === 0 ? 0 : Math.max(1, Math.round(first + shift + stretch * (time - first)));
  const last = Math.min(duration, Math.max(0, ...faults.map((each) => each.at + (each.duration ?? 0))));
  return {
    ...scenario,
    duration: duration + Math.max(0, move(last) - last),
    faults: faults.map((each) => ({
      ...each,
      at: move(each.at),
      duration: each.duration && Math.max(1, move(each.at + each.duration) - move(each.at)),
    })),
  };
}
