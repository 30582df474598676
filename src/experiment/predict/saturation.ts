/**
 * Finds the resources that are offered at least as much work as they can do, by the arithmetic of `estimate`.
 *
 * At exactly 100 % load a queue grows only with the square root of time, so no run can tell it from a stable queue.
 */

import type { Selector } from '../../language/selectors/selector.js';
import type { Policy } from '../../model/policy.js';
import type { Scenario } from '../../scenario/scenario.js';
import { policyOf } from '../../sim/calls/defaults.js';
import type { Crash } from '../../sim/faults/crash.js';
import { isPermanent } from '../../sim/faults/index.js';
import { LOAD_ROUNDING, type Saturation, type StatedQueue } from '../evaluate/steadiness/station.js';
import { changeOf } from '../run/constant-load.js';
import type { Models } from '../run/simulate.js';
import { resourcesOf } from './estimate/resources.js';
import { isClosed, settle, startSources } from './estimate/sources.js';
import { RETRIES, System } from './estimate/system.js';

/** Adds `saturation` to the entry of every node group. The estimate can be slow, so it is made on the first call. */
export function withSaturation(
  loads: ReadonlyMap<string, StatedQueue>,
  scenario: Scenario,
  models: Models,
): ReadonlyMap<string, StatedQueue> {
  let found: readonly Saturation[] | undefined;
  return new Map(
    scenario.nodes.map(({ name }) => {
      const saturation = (resource: string) => {
        found ??= saturationsOf(scenario, models);
        return found.find((each) => each.group === name && each.resource === resource);
      };
      return [name, { load: undefined, bounded: false, next: undefined, ...loads.get(name), saturation }];
    }),
  );
}

function saturationsOf(stated: Scenario, models: Models): readonly Saturation[] {
  const scenario = withoutCrashedNodes(stated);
  if (scenario === undefined || changeOf(scenario) !== undefined || canLoseWork(scenario)) return [];
  const system = new System(scenario, models);
  const sources = startSources(scenario, system);
  if (sources.some(isClosed) || !settle(system, sources, 1)) return [];
  // An approximation never yields exactly 100 %, so such a load does not depend on one.
  const loadMax = isApproximate(system) ? 1 + LOAD_ROUNDING : Infinity;
  const random = sources.flatMap(({ clients, root }) =>
    clients?.arrivals.kind === 'poisson' ? root.source : [],
  );
  const resources = resourcesOf(system.visits, system.isRoot);
  return resources
    .filter(
      ({ scope, unit, utilisation }) =>
        scope === 'group' && unit === 'servers' && utilisation >= 1 - LOAD_ROUNDING && utilisation <= loadMax,
    )
    .map((each) => ({
      group: each.group,
      resource: each.resource,
      used: each.used,
      utilisation: each.utilisation,
      mustQueue:
        each.utilisation > 1 + LOAD_ROUNDING || each.causedBy((source) => random.includes(source)) > 0,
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

/** Whether the true load may be lower than the estimate. Retries only add to it. */
const isApproximate = ({ ignored, visits }: System): boolean =>
  [...ignored.keys()].some((what) => what !== RETRIES) ||
  visits.some(({ tally }) => tally.caches.some(({ entries }) => entries !== undefined));
