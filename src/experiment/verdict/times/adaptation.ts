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

interface Adaptation {
  /** Twice the time in which the failures and the queues settle, because other seeds may take longer. It is 0 if they never do. */
  readonly time: Duration;
  /** Whether operations still fail after every timer has acted, even at a light load. */
  readonly keepsFailing: boolean;
}

export function* adaptationOf(stated: PlannedScenario, models: Models): Procedure<Adaptation> {
  if (
    !stated.timing!.open.includes('warmUp') ||
    stated.faults.length === 0 ||
    totalRateOf(stated) <= LIGHT_RATE
  )
    return { time: 0, keepsFailing: false };
  const longest = roundUp(Math.max(LENGTH.withoutRate, 2 * slowestTimerOf({ scenario: stated, models })));
  // Otherwise this run would cost as much as a measured run of a cell.
  const most = scaleOf(stated) ? (CELL.checkOperations * SECOND) / longest : Infinity;
  const light = withLoad(stated, Math.min(LIGHT_RATE, most));
  const rough = yield* adaptationWithin(longest, light, models);
  // The windows of a long run are wide, and every second of warm-up is costly at the full load.
  const isWide = rough.time > 0 && 2 * rough.time < longest;
  const fine = isWide ? yield* adaptationWithin(2 * rough.time, light, models) : rough;
  return { ...rough, time: fine.time || rough.time };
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

function* adaptationWithin(duration: Instant, light: PlannedScenario, models: Models): Procedure<Adaptation> {
  const trial = yield* trialOf(withTimes(light, { warmUp: 0, duration, open: [] }), models, [light.seed]);
  const { stocks } = trial.evaluator.steadiness;
  const time = 2 * stocks.transient(({ kind }) => kind !== 'use');
  if (!isComplete(trial) || time > duration) return { time: 0, keepsFailing: false };
  const keepsFailing = stocks.all().some(({ kind, levels }) => kind === 'failures' && levels.every(Boolean));
  return { time, keepsFailing };
}
