/** A design at its peak load, for trials that add a trigger or a fault of their own. */

import type { Instant } from '../../kernel/time.js';
import { isPermanent } from '../../sim/faults/index.js';
import { type ClientGroup, isListener } from '../../sim/workload/client-group.js';
import { isActive, loadOf, rateOf } from './load.js';
import { type PlannedScenario, withPlan } from './run-plan.js';

/** Keeps the highest load of the file for the whole duration, and removes expectations and temporary faults. */
export function withSteadyLoad(
  design: PlannedScenario,
  duration: Instant,
  peakAt = loadOf(design)?.peakAt ?? design.warmUp,
): PlannedScenario {
  const clients = design.clients.map((group): ClientGroup => {
    const { arrivals, sessions } = group;
    const rate = rateOf(arrivals, peakAt);
    // Groups that send nothing stay in the scenario, because links and faults may name them.
    const isSilent = arrivals.kind === 'trace' || rate === 0 || group.script || group.schedule;
    if (!isActive(group, peakAt) || (isSilent && !isListener(group)))
      return { ...group, from: duration, until: duration, history: false };
    const throughout = { ...group, from: 0, until: duration, history: false };
    return {
      ...throughout,
      ...(sessions && { sessions: { ...sessions, rampUp: 0 } }),
      ...(!isListener(group) && { maxOperations: Infinity }),
      ...((arrivals.kind === 'profile' || arrivals.kind === 'daily') && {
        arrivals: { kind: 'poisson', rate: rate! },
      }),
    };
  });
  return {
    ...withPlan(design, { isChosen: undefined, outage: undefined, stopsIfHopeless: undefined }),
    duration,
    warmUpBy: { kind: 'time' },
    ...(design.timing && { timing: { ...design.timing, open: [] } }),
    runs: 1,
    clients,
    faults: design.faults.filter(isPermanent),
    expect: [],
    observe: [],
    report: [],
  };
}
