/**
 * Finds the time that a system takes to adapt to the faults that last for the whole run.
 *
 * Timers decide that time, and not the load. A pilot run with little load therefore reaches it in a system of any size, and does not
 * take the queues that build up meanwhile for an overload.
 */

import { roundUp } from '../../../analysis/stats/round-up.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { SECOND } from '../../../kernel/time.js';
import type { Models } from '../../../scenario/source.js';
import { scaledDown, scaleOf } from '../../run/cell.js';
import { rateOf } from '../../run/load.js';
import { withTimes } from '../../run/other-times.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { slowestTimerOf } from '../../run/slowest-timer.js';
import { CELL, LENGTH, LIGHT_RATE } from '../constants.js';
import { isComplete, type Procedure, trialOf } from '../trials.js';

/** Twice the time for which operations fail, because other seeds may take longer. It is 0 if the failures never end. */
export function* adaptationTime(stated: PlannedScenario, models: Models): Procedure<Duration> {
  if (totalRateOf(stated) <= LIGHT_RATE) return 0;
  const longest = roundUp(Math.max(LENGTH.withoutRate, 2 * slowestTimerOf({ scenario: stated, models })));
  // Otherwise this run would cost as much as a measured run of a cell.
  const most = scaleOf(stated) ? (CELL.checkOperations * SECOND) / longest : Infinity;
  const light = withLoad(stated, Math.min(LIGHT_RATE, most));
  const rough = yield* timeWithin(longest, light, models);
  // The windows of a long run are wide, and every second of warm-up is costly at the full load.
  return rough > 0 && 2 * rough < longest ? (yield* timeWithin(2 * rough, light, models)) || rough : rough;
}

const totalRateOf = (scenario: PlannedScenario): number =>
  sumOf(scaledDown(scenario).clients, ({ arrivals }) => rateOf(arrivals, 0) ?? 0);

/** The same system without expectations, and with this many operations per second from the groups that state a rate. */
export function withLoad(stated: PlannedScenario, load: number): PlannedScenario {
  const total = totalRateOf(stated);
  const clients = stated.clients.map((group) => {
    const rate = rateOf(group.arrivals, 0);
    return rate ? { ...group, arrivals: { kind: 'poisson', rate: (rate * load) / total } as const } : group;
  });
  return { ...stated, clients, expect: [], observe: [], report: [] };
}

function* timeWithin(duration: Instant, light: PlannedScenario, models: Models): Procedure<Duration> {
  const trial = yield* trialOf(withTimes(light, { warmUp: 0, duration, open: [] }), models, [light.seed]);
  const time = 2 * trial.evaluator.steadiness.stocks.transient(({ kind }) => kind !== 'use');
  return isComplete(trial) && time <= duration ? time : 0;
}
