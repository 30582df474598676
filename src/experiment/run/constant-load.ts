/** Whether the load and system stay constant after the warm-up, so that a steady state can exist. */

import type { PlannedChange } from '../../analysis/results/steadiness.js';
import type { Instant } from '../../kernel/time.js';
import { hostsNodes } from '../../model/control-plane.js';
import { modelOf } from '../../scenario/model-of.js';
import { resizedBy } from '../../scenario/resized.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import { varies } from '../../scenario/time-of-day.js';
import type { Fault } from '../../sim/faults/index.js';
import { type ClientGroup, isListener } from '../../sim/workload/client-group.js';

export interface Change {
  readonly why: PlannedChange;
  /** When the last change takes place, or `Infinity` if unknown. */
  readonly last: Instant;
}

export interface Period {
  readonly from: Instant;
  readonly to: Instant;
}

/** Describes how the scenario deliberately changes its load or system. Returns `undefined` if nothing changes. */
export function changeOf(scenario: Scenario): Change | undefined {
  return changeWith(
    scenario,
    scenario.nodes.filter((group) => mayChange(group, scenario)),
  );
}

/** Like {@link changeOf}, if the deployments that change are known. */
export function changeWith(scenario: Scenario, changing: readonly NodeGroup[]): Change | undefined {
  const { faults, clients, duration } = scenario;
  const changes = [
    ...faults.map((fault): Change => ({ why: { kind: 'faults' }, last: lastOfFault(fault, duration) })),
    ...clients.flatMap((group) => changesOfClients(group, scenario)),
    ...changing.map((group): Change => ({ why: changeOfDeployment(group, scenario), last: 0 })),
    // Work that timers start arrives in bursts, so the formulas for random arrivals do not apply.
    ...(clients.length === 0 && scenario.nodes.some(hasSteps)
      ? [{ why: { kind: 'own work' }, last: 0 } as const]
      : []),
  ];
  if (changes.length === 0) return undefined;
  return { why: changes[0]!.why, last: Math.max(...changes.map(({ last }) => last)) };
}

export const mayResize = (scenario: Scenario): boolean =>
  scenario.nodes.some((group) => mayChange(group, scenario));

/** A `lifecycle` alone only says how nodes restart. A model outside the families may resize any group that it names. */
function mayChange(group: NodeGroup, scenario: Scenario): boolean {
  const { name, lifecycle } = group;
  if (lifecycle === undefined) return false;
  if (lifecycle.machines !== undefined || hostsNodes.of(modelOf(scenario, group)) !== undefined) return true;
  return scenario.nodes.some((each) => {
    const model = modelOf(scenario, each);
    return model === undefined ? refersTo(each, name) : resizedBy(model, each.params)?.group === name;
  });
}

const refersTo = ({ params }: NodeGroup, group: string): boolean =>
  Object.values(params).some(
    (value) => typeof value === 'object' && 'nodes' in value && value.nodes.includes(group),
  );

/** A pool keeps its size unless a model refers to it. The speed of its nodes still depends on their neighbours. */
function changeOfDeployment({ name, lifecycle }: NodeGroup, { nodes }: Scenario): PlannedChange {
  const pool = lifecycle?.machines ?? name;
  return nodes.some((each) => each.lifecycle?.machines === pool) &&
    !nodes.some((each) => refersTo(each, pool))
    ? { kind: 'shared machines', group: pool }
    : { kind: 'group size', group: pool };
}

const hasSteps = ({ params }: NodeGroup): boolean =>
  Object.values(params).some((value) => typeof value === 'object' && 'steps' in value);

/** The end of a fault, or its start if it lasts to the end of the run. */
function lastOfFault({ at, duration = Infinity }: Fault, end: Instant): Instant {
  return at + duration < end ? at + duration : at;
}

/** Whether all clients offer the same load throughout the measured time. */
export const hasConstantLoad = (scenario: Scenario): boolean =>
  scenario.clients.every((group) => changesOfClients(group, scenario).length === 0);

function changesOfClients(group: ClientGroup, { warmUp, duration }: Scenario): readonly Change[] {
  const { name, from, until, maxOperations, arrivals, sessions } = group;
  const all: Change[] = [];
  if (from > warmUp) all.push({ why: { kind: 'late start', group: name }, last: from });
  if (until < duration) all.push({ why: { kind: 'early stop', group: name }, last: until });
  if (sessions?.rampUp && from + sessions.rampUp > warmUp)
    all.push({ why: { kind: 'load', group: name }, last: from + sessions.rampUp });
  if (isListener(group)) return all;
  if (maxOperations !== Infinity)
    all.push({ why: { kind: 'limited operations', group: name }, last: Number.POSITIVE_INFINITY });
  if (arrivals.kind === 'daily' && varies(arrivals, { warmUp, duration }))
    all.push({ why: { kind: 'daily cycle', group: name }, last: Number.POSITIVE_INFINITY });
  const last = lastOfLoad(arrivals, duration);
  if (last > warmUp) all.push({ why: { kind: 'load', group: name }, last });
  return all;
}

/** When the arrival rate reaches its final value. Rates are linear between the points of a profile. */
export function lastOfLoad(arrivals: ClientGroup['arrivals'], end: Instant): Instant {
  if (arrivals.kind === 'trace') return Number.POSITIVE_INFINITY;
  if (arrivals.kind !== 'profile') return 0;
  const { points } = arrivals;
  const after = points.findIndex(({ at }) => at >= end);
  const known = after < 0 ? points : points.slice(0, after + 1);
  const { rate } = known.at(-1)!;
  const other = known.findLastIndex((point) => point.rate !== rate);
  return other < 0 ? 0 : known[other + 1]!.at;
}
