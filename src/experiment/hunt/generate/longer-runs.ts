/**
 * Lengthens the runs of protocols with long timeouts, so that a timeout can expire many times in one run.
 *
 * The number of operations stays the same and their rate is lowered, so a longer run costs hardly more to simulate.
 * Runs are not lengthened if the nodes generate many events even without clients.
 */

import { cached } from '../../../kernel/cached.js';
import { type Instant, MILLISECOND } from '../../../kernel/time.js';
import type { Arrivals, SingleArrivals } from '../../../language/arrivals/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { hasPrograms } from '../../run/simulate/programs.js';
import type { Models } from '../../run/simulate.js';
import type { ProbeResults } from '../probe.js';
import { timesWithin } from './cluster.js';
import { programTimeoutsOf } from './program-times.js';

/** Target length of a run, in multiples of the models' longest timeout. */
const TIMES_PER_RUN = 24;
const LONGEST = 10;
/** Maximum share by which the nodes' background events may increase the cost of a lengthened run. */
const EXTRA_COST_MAX = 0.25;

/** The same target and the largest factor for the timeouts of programs, which cause no events while they are idle. */
const OF_PROGRAMS = { timesPerRun: 8, longest: 20 };

/** Spreads the same number of operations over a run in which each timeout can expire several times. */
export const longRunOf = cached((scenario: Scenario, models: Models, { groups, idleShare }: ProbeResults) => {
  const { duration } = scenario;
  if (hasPrograms(scenario)) {
    const { timesPerRun, longest } = OF_PROGRAMS;
    const timeouts = programTimeoutsOf(scenario, groups, (longest * duration) / timesPerRun);
    return lengthened(scenario, (timesPerRun * Math.max(0, ...timeouts)) / duration);
  }
  const wanted = (TIMES_PER_RUN * (timesWithin(scenario, models)[0] ?? 0)) / duration;
  return lengthened(scenario, Math.min(LONGEST, wanted, 1 + EXTRA_COST_MAX / idleShare));
});

/** Returns the scenario itself if it has faults of its own, or if its clients have no steady rate or stop early. */
function lengthened(scenario: Scenario, factor: number): Scenario {
  const { duration, faults, clients } = scenario;
  const steady = clients.every(({ arrivals, until }) => until > duration / 2 && isSteady(arrivals));
  if (factor < 1.2 || faults.length > 0 || !steady) return scenario;
  const end = Math.floor((duration * factor) / MILLISECOND) * MILLISECOND;
  return {
    ...scenario,
    duration: end,
    clients: clients.map((client) => slower(client, client.until + end - duration)),
  };
}

export const isSteady = (
  arrivals: Arrivals,
): arrivals is Extract<SingleArrivals, { readonly rate: number }> =>
  arrivals.kind === 'poisson' || arrivals.kind === 'constant';

/** The time between the last operation and the end of the run stays the same. */
function slower(client: ClientGroup, end: Instant): ClientGroup {
  const { arrivals, from, until } = client;
  if (!isSteady(arrivals)) return client;
  const rate = Math.max(0.1, Math.round((arrivals.rate * (until - from) * 10) / (end - from)) / 10);
  return { ...client, until: end, arrivals: { ...arrivals, rate } };
}
