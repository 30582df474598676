/** Runs the beginning of a scenario, so that the hunt can observe its models. */
import type { Scenario } from '../../scenario/scenario.js';
import type { Fault } from '../../sim/faults/index.js';
import { type Models, type SimulateOptions, simulate } from '../run/simulate.js';

/** The maximum number of events in a probe run. Most models show all their behaviour within this many events. */
const EVENTS_MAX = 10_000;

type Observers = Pick<SimulateOptions, 'steer' | 'onSend'>;

export function probeRun(scenario: Scenario, models: Models, observers: Observers) {
  const maxEvents = Math.min(scenario.maxEvents, EVENTS_MAX);
  return simulate({ ...scenario, maxEvents }, models, { seed: scenario.seed, ...observers }).record;
}

/** Makes a probe run that has only these faults and checks nothing. Returns the time at which it ended. */
export function probeWith(
  faults: readonly Fault[],
  scenario: Scenario,
  models: Models,
  observers: Observers,
) {
  const { endedAt } = probeRun({ ...scenario, faults, expect: [], observe: [] }, models, observers);
  return Math.min(endedAt, scenario.duration);
}
