/**
 * Supplies what the expectation `recovers` needs: the time of the last fault or load peak, and a baseline run without
 * faults and peaks.
 *
 * If a fault lasts until the end of the run, recovery is measured from the start of that fault. The baseline run uses
 * the load that applies at the end of the scenario.
 */

import type { Disturbance } from '../../analysis/check/recovery.js';
import { type FaultRecord, isIdle, type RunRecord } from '../../analysis/run-record.js';
import type { Instant } from '../../kernel/time.js';
import type { Profile } from '../../language/arrivals/profile.js';
import type { Scenario } from '../../scenario/scenario.js';
import { isPermanent } from '../../sim/faults/index.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { lastOfLoad } from './constant-load.js';
import { isSameData } from './same-data.js';
import { type Models, type SimulateOptions, simulate } from './simulate.js';

type Baseline = ReturnType<Disturbance['without']>;
type Last = Pick<Disturbance, 'kind' | 'what' | 'over'>;

/** Returns `undefined` if the scenario has no faults and no load peaks. The baseline run is simulated on demand. */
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
  const without = () => baselineOf(calmed(scenario), models, { ...options, isShown: false, seed });
  const began = Math.min(
    last?.over ?? 0,
    ...faults.flatMap(({ from, to }) => (from === 0 && to >= duration ? [] : from)),
    ...clients.map((group) => firstOfPeak(group, scenario)),
  );
  return last && { ...last, began, without };
}

/** The last baseline run of this thread, which the trials of a cause share. Histories are large, so only one is kept. */
let latest: { readonly inputs: unknown; readonly baseline: Baseline } | undefined;

function baselineOf(...inputs: Parameters<typeof simulate>): Baseline {
  if (latest !== undefined && isSameData(latest.inputs, inputs)) return latest.baseline;
  latest = undefined; // frees its memory for the next run
  const { clients, stopped } = simulate(...inputs).record;
  latest = { inputs, baseline: { clients, stopped } };
  return latest.baseline;
}

function lastOfFault({ from, to, settledAt = to }: FaultRecord, end: Instant): Last {
  if (to >= end) return { kind: 'fault', what: 'the last fault began', over: from };
  return { kind: 'fault', what: 'the last fault ended', over: settledAt };
}

/** The end of the group's last peak, or 0 if its load is constant. */
function lastOfPeak(group: ClientGroup, { clients, duration }: Scenario): Last {
  const changes = group.arrivals.kind === 'profile' ? lastOfLoad(group.arrivals, duration) : 0;
  const over = stopsEarly(group, clients) ? group.until : changes;
  return { kind: 'peak', what: `the last load peak of ${group.name} ended`, over };
}

/** When the group first changes the load after the warm-up, or `Infinity`. */
function firstOfPeak(group: ClientGroup, { clients, warmUp }: Scenario): Instant {
  const { arrivals, from, until } = group;
  if (stopsEarly(group, clients)) return from > warmUp ? from : until;
  const points = arrivals.kind === 'profile' ? arrivals.points : [];
  return (
    points.find(({ at, rate }, i) => at > warmUp && (points[i + 1]?.rate ?? rate) !== rate)?.at ?? Infinity
  );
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
  // Permanent faults stay in the baseline, because the system can recover from a peak only to its degraded level.
  const hasPeak = scenario.clients.some((group) => lastOfPeak(group, scenario).over > 0);
  const faults = hasPeak && scenario.faults.every(isPermanent) ? scenario.faults : [];
  const observe = [...scenario.expect, ...scenario.observe].filter(({ kind }) => kind === 'recovers');
  return { ...scenario, clients, faults, expect: [], observe };
}

/**
 * Removes the peaks from a load profile. An initial ramp is kept if it ends during the warm-up or before all faults,
 * because a cold cache may need it.
 */
function withoutPeaks(points: Profile['points'], { warmUp, faults }: Scenario): Profile['points'] {
  const last = points.at(-1)!;
  const top = points.findIndex(({ rate }) => rate >= last.rate);
  const { at, rate } = points[top]!;
  const isEarly = at <= warmUp || (faults.length > 0 && faults.every((fault) => at <= fault.at));
  return top > 0 && rate === last.rate && isEarly ? points.slice(0, top + 1) : [last];
}
