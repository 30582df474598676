/** The lengths of a run that follow from the file alone. Pilot runs begin with them. */

import { roundUp } from '../../analysis/stats/round-up.js';
import { sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { isStatistical } from '../../scenario/expectations/bounded.js';
import { keywordAndDataOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { USUAL_DURATION, windowsOf } from '../../scenario/timing.js';
import { FLOOR } from '../evaluate/budget.js';
import { changesOf, hasLastingLoad, longestCycle } from '../run/course.js';
import { rateOf } from '../run/load.js';
import { GROWTH } from './needs.js';

export const LENGTH_MIN: Duration = 3 * SECOND;
/** Closed-loop clients state no rate. */
export const LENGTH_WITHOUT_RATE: Duration = 10 * SECOND;

export const wholeSeconds = (time: number): Instant => Math.floor(time / SECOND) * SECOND;

/** The time for one seed's share of the floor, if the file states a rate. */
function lengthForFloor({ clients, nodes }: Scenario): Duration | undefined {
  const rate = sumOf(
    clients,
    ({ arrivals }) => rateOf(arrivals, arrivals.kind === 'profile' ? Infinity : 0) ?? Number.NaN,
  );
  // An autoscaler decides only a few times a minute.
  if (nodes.some(({ lifecycle }) => lifecycle !== undefined)) return Infinity;
  if (Number.isNaN(rate)) return undefined;
  return Math.max(LENGTH_MIN, wholeSeconds((FLOOR.operations * SECOND) / FLOOR.seeds / rate));
}

/** A minute, or the time for one seed's share of the floor if that is shorter. */
export const usualLength = (scenario: Scenario): Duration =>
  Math.min(USUAL_DURATION, lengthForFloor(scenario) ?? LENGTH_WITHOUT_RATE);

/** The end of the last fault or change of load, or else that of the warm-up. */
export const lastChangeOf = (scenario: Scenario): Instant =>
  Math.max(scenario.warmUp, ...changesOf(scenario));

/** The end of a run that gives the system `length` to recover from its last change, and then its expectations their time. */
export function endAfterChanges(scenario: Scenario, length = usualLength(scenario)): Instant {
  const waits = scenario.expect.flatMap((each) => {
    const own = keywordAndDataOf(each);
    return [
      own?.[0].calmAtEnd?.(own[1], USUAL_DURATION) ?? 0,
      'within' in each && Number.isFinite(each.within) ? each.within! : 0,
    ];
  });
  return roundUp(lastChangeOf(scenario) + length + Math.max(0, ...windowsOf(scenario), ...waits));
}

/**
 * An earlier end for a system that recovers at once, if the floor does not need the quiet time after that. Only one seed
 * then goes on until {@link endAfterChanges}.
 */
export function earlyEnd(scenario: Scenario): Instant | undefined {
  const { warmUp, expect, timing } = scenario;
  const goesOn = timing!.isContinued && hasLastingLoad(scenario) && longestCycle(scenario) === 0;
  if (!goesOn || changesOf(scenario).length === 0 || expect.length === 0 || !expect.every(isStatistical))
    return undefined;
  const end = Math.max(
    endAfterChanges(scenario, usualLength(scenario) / GROWTH),
    roundUp(warmUp + (lengthForFloor(scenario) ?? Infinity)),
  );
  return end < endAfterChanges(scenario) ? end : undefined;
}
