/**
 * Finds the resources that are offered at least as much work as they can do, by the arithmetic of `estimate`.
 *
 * At exactly 100 % load a queue grows only with the square root of time, so no run can tell it from a stable queue.
 */

import { cached } from '../../kernel/cached.js';
import type { Selector } from '../../language/selectors/selector.js';
import type { Policy } from '../../model/policy.js';
import { reachedFrom, upstreamOf } from '../../scenario/called-groups.js';
import type { Scenario } from '../../scenario/scenario.js';
import { policyOf } from '../../sim/calls/defaults.js';
import type { Crash } from '../../sim/faults/crash.js';
import { isPermanent } from '../../sim/faults/index.js';
import { changeOf } from '../run/constant-load.js';
import { loading, type Scheduled, schedulesOf } from '../run/schedules.js';
import type { Models } from '../run/simulate.js';
import { type Loaded, resourcesOf } from './estimate/resources.js';
import { isClosed, settle, startSources } from './estimate/sources.js';
import { RETRIES, System } from './estimate/system.js';
import { LOAD_ROUNDING, type Saturation, type StatedQueue } from './stated-queue.js';

/** Adds `saturation` to the entry of every node group. The estimate can be slow, so it is made on the first call. */
export function withSaturation(
  loads: ReadonlyMap<string, StatedQueue>,
  scenario: Scenario,
  models: Models,
): ReadonlyMap<string, StatedQueue> {
  let found: readonly Saturation[] | undefined;
  const jobs = schedulesOf(scenario);
  return new Map(
    scenario.nodes.map(({ name }) => {
      const saturation = (resource: string) => {
        found ??= saturationsOf(scenario, models);
        return found.find((each) => each.group === name && each.resource === resource);
      };
      const seemsOverloaded = () => predictedOverloads(scenario, models).some(({ group }) => group === name);
      const own = loading(name, jobs, scenario);
      const scheduled = own.length > 0 && { scheduledShare: scheduledShareOf(own, scenario) };
      return [
        name,
        {
          load: undefined,
          bounded: false,
          next: undefined,
          ...loads.get(name),
          saturation,
          seemsOverloaded,
          ...scheduled,
        },
      ];
    }),
  );
}

function scheduledShareOf(jobs: readonly Scheduled[], { warmUp, duration }: Scenario): number {
  const from = Math.max(warmUp, ...jobs.map(({ period }) => period));
  return Math.max(0, duration - from) / (duration - warmUp);
}

function saturationsOf(stated: Scenario, models: Models): readonly Saturation[] {
  const scenario = withoutCrashedNodes(stated);
  if (scenario === undefined || canLoseWork(scenario)) return [];
  const change = changeOf(scenario);
  const jobs = schedulesOf(scenario);
  // A schedule is a constant load, although its work does not arrive at random.
  if (change !== undefined && (change.why.kind !== 'own work' || jobs.length === 0)) return [];
  const system = new System(scenario, models);
  const sources = startSources(scenario, system);
  if (sources.some(isClosed) || !settle(system, sources, 1)) return [];
  // An approximation never yields exactly 100 %, so such a load does not depend on one.
  const loadMax = isApproximate(system) ? 1 + LOAD_ROUNDING : Infinity;
  const random = sources.flatMap(({ clients, root }) =>
    clients?.arrivals.kind === 'poisson' ? root.source : [],
  );
  const resources = resourcesOf(system.visits, system.isRoot);
  const isScheduled = (each: Loaded) =>
    each.utilisation > 1 + LOAD_ROUNDING &&
    each.causedBy(({ from }) => jobs.some(({ group }) => group === from.name)) > 0 &&
    !dependsOnGap(each, system, scenario);
  return resources
    .filter(
      ({ scope, unit, utilisation }) =>
        scope === 'group' && unit === 'servers' && utilisation >= 1 - LOAD_ROUNDING,
    )
    .filter((each) => each.utilisation <= loadMax || isScheduled(each))
    .map((each) => ({
      group: each.group,
      resource: each.resource,
      used: each.used,
      utilisation: each.utilisation,
      mustQueue:
        each.utilisation > 1 + LOAD_ROUNDING || each.causedBy((source) => random.includes(source)) > 0,
      isScheduled: isScheduled(each),
      holders: resources.filter((other) => other.waitsFor(each)),
    }));
}

/** Replaces permanent crashes by smaller groups. Returns `undefined` if a fault cannot be expressed in that way. */
function withoutCrashedNodes(scenario: Scenario): Scenario | undefined {
  const down = new Map<string, number>();
  // A fault that ends within the run does not change the load afterwards.
  for (const fault of scenario.faults.filter(
    ({ at, duration = Infinity }) => at + duration >= scenario.duration,
  )) {
    const hit = isPermanent(fault) && fault.action.kind === 'crash' && countOf((fault.action as Crash).nodes);
    // Two crashes in one group may hit the same node.
    if (!hit || down.has(hit.group)) return undefined;
    down.set(hit.group, hit.count);
  }
  const nodes = scenario.nodes.map((group) => ({
    ...group,
    count: group.count - (down.get(group.name) ?? 0),
  }));
  return nodes.every(({ count }) => count > 0) ? { ...scenario, nodes, faults: [] } : undefined;
}

function countOf(nodes: Selector): { readonly group: string; readonly count: number } | undefined {
  if (nodes.kind === 'node') return { group: nodes.group, count: 1 };
  const isFixed = nodes.kind === 'random' && nodes.share === undefined;
  return isFixed && nodes.of.kind === 'group' ? { group: nodes.of.group, count: nodes.count } : undefined;
}

/** Whether messages get lost, or a caller would shed load once a queue is longer than in the runs so far. */
function canLoseWork({ network, clients, nodes }: Scenario): boolean {
  const policies = [...clients.map(policyOf), ...nodes.flatMap(({ calls }) => Object.values(calls))];
  const sheds = ({ deadline = Infinity, cancel = 'never', breaker, pace }: Partial<Policy>) =>
    deadline < Infinity || cancel !== 'never' || [breaker, pace].some((each) => each && each.kind !== 'none');
  return [network, ...network.links].some(({ loss }) => loss > 0) || policies.some(sheds);
}

/** Whether the load of a resource depends on a hit ratio, or on something ignored that can change loads. */
function dependsOnGap(resource: Loaded, { gaps, visits }: System, scenario: Scenario): boolean {
  const upstream = upstreamOf(scenario, resource.group);
  const rough = [
    ...gaps.flatMap(({ group, affects }) =>
      affects === 'all' ? group : affects.resources === undefined ? [] : (affects.group ?? group),
    ),
    ...visits.flatMap(({ group, tally }) => (tally.caches.length > 0 ? group.name : [])),
  ];
  const callers = [...upstream].filter((group) => group !== resource.group);
  return rough.some(
    (group) =>
      upstream.has(group) ||
      resource.waitsForGroup(group) ||
      callers.some((caller) => reachedFrom(scenario.nodes, caller).has(group)),
  );
}

/** Whether the true load may be lower than the estimate. Retries only add to it. */
const isApproximate = ({ ignored, visits }: System): boolean =>
  [...ignored.keys()].some((what) => what !== RETRIES) ||
  visits.some(({ tally }) => tally.caches.some(({ entries }) => entries !== undefined));

/** The resources that the arithmetic overloads under the file's constant load, even if it is only approximate. */
export const predictedOverloads = cached(
  (stated: Scenario, models: Models): readonly Pick<Loaded, 'group' | 'resource'>[] => {
    const scenario = { ...stated, faults: [] };
    if (changeOf(scenario) !== undefined || scenario.nodes.some(({ env }) => env)) return [];
    const system = new System(scenario, models);
    const sources = startSources(scenario, system);
    if (sources.some(isClosed) || !settle(system, sources, 1)) return [];
    return resourcesOf(system.visits, system.isRoot).filter(
      ({ scope, unit, utilisation }) =>
        scope !== 'key' && unit === 'servers' && utilisation > 1 + LOAD_ROUNDING,
    );
  },
);
