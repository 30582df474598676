/**
 * Finds the last fault or load peak of a run, and provides the same run without any, for the claim `recovers`.
 *
 * A fault that lasts to the end of the run counts from its start. The load without peaks is that at the end: the last
 * rate of a profile, without clients that stop early.
 */

import type { Disturbance } from '../analysis/check/recovery.js';
import { formatInstant } from '../analysis/format.js';
import { type FaultRecord, isIdle, type RunRecord } from '../analysis/run-record.js';
import type { Instant } from '../kernel/time.js';
import type { Profile } from '../language/arrivals/profile.js';
import type { Scenario } from '../scenario/scenario.js';
import { isPermanent } from '../sim/faults/index.js';
import type { ClientGroup } from '../sim/workload/client-group.js';
import { type Models, type SimulateOptions, simulate } from './simulate.js';
import { lastOfLoad } from './steadiness/constant-load.js';

type Last = Pick<Disturbance, 'what' | 'over'>;

/** `undefined` without faults and peaks. The run without them is simulated on demand. */
export function disturbanceOf(
  scenario: Scenario,
  { seed, faults }: Pick<RunRecord, 'seed' | 'faults'>,
  models: Models,
  options: Omit<SimulateOptions, 'seed'>,
): Disturbance | undefined {
  const { clients, duration } = scenario;
  const all = [
    ...faults.filter((fault) => !isIdle(fault)).map((fault) => lastOfFault(fault, duration)),
    ...clients.map((group) => lastOfPeak(group, scenario)).filter(({ over }) => over > 0),
  ];
  const [last] = all.toSorted((a, b) => b.over - a.over);
  let calm: RunRecord | undefined;
  return (
    last && {
      ...last,
      without: () => (calm ??= simulate(calmed(scenario), models, { ...options, seed }).record),
    }
  );
}

function lastOfFault({ text, from, to, settledAt = to }: FaultRecord, end: Instant): Last {
  if (to >= end) return { what: `the last fault (${text})`, over: from };
  return { what: `the last fault (${text}, over at ${formatInstant(settledAt)})`, over: settledAt };
}

/** The end of the group's last peak; 0 if its load is constant. */
function lastOfPeak(group: ClientGroup, { clients, duration }: Scenario): Last {
  const changes = group.arrivals.kind === 'profile' ? lastOfLoad(group.arrivals, duration) : 0;
  const over = stopsEarly(group, clients) ? group.until : changes;
  return { what: `the last peak of load (${group.name}, over at ${formatInstant(over)})`, over };
}

const stopsEarly = ({ until }: ClientGroup, clients: Scenario['clients']): boolean =>
  clients.some((other) => other.until > until);

function calmed(scenario: Scenario): Scenario {
  const clients = scenario.clients.map((group): ClientGroup => {
    if (stopsEarly(group, scenario.clients)) return { ...group, until: 0 };
    const { arrivals } = group;
    return arrivals.kind === 'profile'
      ? { ...group, arrivals: { ...arrivals, points: withoutPeaks(arrivals.points, scenario) } }
      : group;
  });
  // A system that lacks a node all the time can recover from a peak only to what it is without that node.
  const hasPeak = scenario.clients.some((group) => lastOfPeak(group, scenario).over > 0);
  const faults = hasPeak && scenario.faults.every(isPermanent) ? scenario.faults : [];
  return { ...scenario, clients, faults, expect: [], observe: [] };
}

/** Keeps a ramp up to the last rate that ends in the warm-up or before all faults: a cold cache may not survive without it. */
function withoutPeaks(points: Profile['points'], { warmUp, faults }: Scenario): Profile['points'] {
  const last = points.at(-1)!;
  const top = points.findIndex(({ rate }) => rate >= last.rate);
  const { at, rate } = points[top]!;
  const isEarly = at <= warmUp || (faults.length > 0 && faults.every((fault) => at <= fault.at));
  return top > 0 && rate === last.rate && isEarly ? points.slice(0, top + 1) : [last];
}
