/** Finds client groups without a measured operation. The runs do not show what their load does to the system. */

import { type Metrics, requestsOf, statsOf } from '../../../analysis/metrics/metrics.js';
import type { Reason } from '../../../analysis/results/reason.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { plannedOperations } from '../../run/simulate/hopeless-runs.js';

/** Returns one reason for all such groups, or none. */
export function unmeasuredReasons(scenario: PlannedScenario, metrics: Metrics): Reason[] {
  // Other periods only add to the measured one, and may be too short for a rare client.
  if (scenario.plan?.isLater || scenario.plan?.outage) return [];
  const clients = scenario.clients
    .filter((group) => metrics.activeTime.has(group.name) && isDue(group, scenario))
    .map(({ name }) => name)
    .filter((name) => requestsOf(statsOf(metrics, name, undefined, 'always')) === 0);
  return clients.length === 0 ? [] : [{ kind: 'unmeasured clients', clients }];
}

/**
 * Whether the file lets the group send in the measured period. One that only fills a store before it does not count, and nor does
 * a rare one, for which a run is continued.
 */
const isDue = (group: ClientGroup, { warmUp, duration, timing }: PlannedScenario): boolean =>
  group.maxOperations === Infinity &&
  group.script === undefined &&
  group.schedule === undefined &&
  plannedOperations(unbatched(group), Math.max(warmUp, group.from), Math.min(duration, group.until)) >
    (timing?.isContinued ? 1 : 0);

/** The group with one arrival for each of its batches. */
const unbatched = (group: ClientGroup): ClientGroup =>
  group.arrivals.kind === 'batches' ? { ...group, arrivals: group.arrivals.of } : group;
