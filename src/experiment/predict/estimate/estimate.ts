/** `foretell estimate`: arithmetic on the means of a scenario, without a simulation. */
import type { EstimateResult } from '../../../analysis/results/estimate.js';
import { sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { mean } from '../../../language/distributions/index.js';
import type { AnyModel } from '../../../model/model.js';
import { currencyIn } from '../../../scenario/price.js';
import { settingProblems } from '../../../scenario/read/params.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { kindOf } from '../../../sim/faults/index.js';
import { isListener } from '../../../sim/workload/client-group.js';
import { availabilityOf, downtimeOf } from './availability.js';
import { groupOf } from './group-totals.js';
import { covers } from './network.js';
import { omissionsOf } from './omissions.js';
import { type Loaded, reached, resourcesOf } from './resources.js';
import { isClosed, type Started, settle, startSources } from './sources.js';
import { System } from './system.js';
import { SLOWEST_CALL, type Source, type Visit } from './visit.js';

/** `factor` is the multiple of the current load at which the resource saturates. */
type Filling = { readonly each: Loaded; readonly factor: number };

const ABOUT_EQUAL = 1.02;

export function estimate(
  scenario: Scenario,
  models: ReadonlyMap<string, AnyModel>,
  assumed: EstimateResult['assumed'],
): EstimateResult {
  const system = new System(scenario, models);
  const sources = startSources(scenario, system);
  const among = (holds: (each: Started) => boolean) => (source: Source) =>
    sources.some((each) => each.root.source === source && holds(each));
  let isStable = settle(system, sources, 1);
  const loop = isStable ? undefined : endlessLoopIn(system);
  if (loop !== undefined) {
    const empty = { resources: [], clients: [], groups: [], availability: [], ignored: [], omitted: [] };
    return { scenario: scenario.name, loop, load: 0, assumed, currency: null, ...empty };
  }
  let loaded = resourcesOf(system.visits, system.isRoot);
  // Closed-loop clients cannot overload a resource: they wait for it, and so send less.
  const slowed = Math.min(
    1,
    ...loaded.map((each) => headroomOf(each, among(isClosed))).filter((factor) => factor > 0),
  );
  if (slowed < 1) {
    isStable = settle(system, sources, slowed);
    loaded = resourcesOf(system.visits, system.isRoot);
  }
  if (!isStable) system.ignore('that the calculated rates did not converge', '');
  const load = sumOf(sources, ({ root, clients, isScaled }) => (clients && isScaled ? root.source.peak : 0));
  const isScaled = among((each) => each.isScaled);
  const resources = ranked(loaded, system, isScaled, assumed.utilisation);
  const clients = [...Map.groupBy(sources, (each) => each.clients)].flatMap(([group, parts]) =>
    group === undefined ? [] : { group, parts },
  );
  const groups = [...system.members.values()].map((member) => groupOf(member, system, loaded, assumed));
  let omitted: EstimateResult['omitted'] | undefined;
  return {
    scenario: scenario.name,
    load,
    assumed,
    resources,
    clients: clients.map(({ group: { name, count, arrivals, sessions }, parts }) => ({
      name,
      ...(sessions && { sessions: sessions.count }),
      peak: sumOf(parts, ({ root }) => root.source.peak),
      mean: sumOf(parts, ({ root }) => root.source.mean),
      latency_s: sumOf(parts, ({ root, share }) => share * root.outcome.time) / SECOND,
      ...(reached(parts.map(({ root }) => root)).has(SLOWEST_CALL) && { hasParallelCalls: true }),
      ...(arrivals.kind === 'daily' && arrivals.users && { daily: arrivals.users }),
      ...(arrivals.kind === 'closed' && {
        closed: { count, think_s: mean(arrivals.think) / SECOND, isSlowed: slowed < 1 },
      }),
    })),
    groups,
    currency: currencyIn(scenario.nodes) ?? null,
    availability: clients
      .filter(({ group }) => !isListener(group))
      .map(({ group, parts }) => ({
        clients: group.name,
        ...availabilityOf(parts, system, loaded, scenario, assumed),
      })),
    ignored: ignoredIn(scenario, system, groups),
    // This evaluates the system again, so a search that reads only the resources does not pay for it.
    get omitted() {
      omitted ??= omissionsOf(scenario, system, { loaded, groups, assumed }, () =>
        settle(system, sources, slowed),
      );
      return omitted;
    },
  };
}

/** Sorts the resources by the load at which they saturate. `target` is the utilisation for the nodes needed. */
function ranked(
  loaded: readonly Loaded[],
  system: System,
  isScaled: (source: Source) => boolean,
  target: number,
): EstimateResult['resources'] {
  return loaded
    .map((each) => ({ each, factor: Math.max(0, headroomOf(each, isScaled)) }))
    .map((own, _, all) => ({ ...own, rank: rankOf(own, all) }))
    .sort(
      (a, b) =>
        a.rank - b.rank ||
        Number(a.each.isHeld) - Number(b.each.isHeld) ||
        a.factor - b.factor ||
        b.each.utilisation - a.each.utilisation,
    )
    .map(
      ({
        each: { causedBy, nodesFor, isHeld, isChannel, waitsFor, waitsForGroup, serversPerQueue, ...shown },
        factor,
      }) => ({
        ...shown,
        saturatesAt: factor < Infinity ? factor : null,
        ...withinModel(nodesFor(target, 'peak'), shown, system),
      }),
    );
}

/** Replaces a number of nodes that the group's model refuses. If it is too large, the capacity must grow instead. */
function withinModel(
  needed: number | null,
  { scope, nodesOf }: Pick<Loaded, 'scope' | 'nodesOf'>,
  { members }: System,
) {
  const { model, stated } = members.get(nodesOf) ?? {};
  if (model === undefined || stated === undefined) return { nodesNeeded: needed };
  const nodesMax = model.countMax ?? Infinity;
  // If the model allows one node only, a better balance of the load cannot help either.
  if (needed === null ? nodesMax === 1 && scope !== 'key' : needed > nodesMax)
    return { nodesNeeded: null, nodesMax };
  const problemsAt = (count: number) => {
    const groups = [...members.values()].map(({ name, nodes }) => ({
      name,
      count: name === nodesOf ? count : nodes,
    }));
    return settingProblems(model, stated.params, nodesOf, groups).length;
  };
  let nodesNeeded = needed;
  while (
    nodesNeeded !== null &&
    nodesNeeded < stated.count &&
    problemsAt(nodesNeeded) > problemsAt(stated.count)
  )
    nodesNeeded++;
  return { nodesNeeded };
}

/** A pool is not the bottleneck if its holders wait for another resource that saturates at about the same load. */
function rankOf({ each, factor }: Filling, all: readonly Filling[]): number {
  const causes = all.filter(
    (other) => !other.each.isHeld && each.waitsFor(other.each) && other.factor <= factor * ABOUT_EQUAL,
  );
  return Math.max(factor, ...causes.map((cause) => cause.factor));
}

/**
 * The factor by which the selected sources can grow until the resource saturates. It is negative if the other sources
 * already overload the resource.
 */
function headroomOf({ utilisation, causedBy }: Loaded, isGrowing: (source: Source) => boolean): number {
  const growing = causedBy(isGrowing);
  return growing > 0 ? (1 - (utilisation - growing)) / growing : utilisation > 1 ? -1 : Infinity;
}

function ignoredIn(
  { faults, timing, network, clients }: Scenario,
  system: System,
  groups: EstimateResult['groups'],
): string[] {
  const members = [...system.members.values()];
  const isWhole = (rule: Scenario['network']['links'][number]) =>
    [rule.from, rule.to].every(
      (end) => end.kind === 'group' || members.some((member) => covers(end, member)),
    );
  for (const { name, isEstimated, isResized } of groups) {
    if (!isEstimated) system.ignore('the work of groups without an estimate', name);
    if (isResized) system.ignore('the time to scale out', name);
  }
  for (const { name, keys, arrivals, transactions, script, driver, maxOperations } of clients.filter(
    (each) => !isListener(each),
  )) {
    if (script !== undefined || driver !== undefined) system.ignore('the script or driver', name, 'all');
    else if (maxOperations < Infinity) system.ignore('that maxOperations ends the peak load', name);
    if (['shifting', 'scan', 'trace'].includes(keys.kind))
      system.ignore('the order and popularity of keys', name);
    if ('keyword' in arrivals) system.ignore('custom arrivals', name, 'all');
    if (transactions !== undefined) system.ignore('conflicts between transactions', name);
  }
  const others = [
    ...faults,
    ...(timing?.recurring?.faults.filter((each) => downtimeOf(each).length === 0) ?? []),
  ];
  return [
    'queueing delay',
    'bursts',
    'errors from timeouts',
    'failover time',
    'correlated failures',
    ...(others.length > 0
      ? [`faults (${[...new Set(others.map(({ action }) => kindOf(action)))].join(', ')})`]
      : []),
    ...([network, ...network.links].some(({ loss }) => loss > 0) ? ['message loss'] : []),
    ...(network.links.every(isWhole) ? [] : ['the latency of links between single nodes']),
    ...[...system.ignored].map(([what, where]) =>
      where.has('') ? what : `${what} (${[...where].join(', ')})`,
    ),
  ];
}

/** Growth is compared over this many passes, because it may reach the visits of a loop in turn. */
const PASSES = 12;
const TOLERANCE = 1e-6;

/** Call this if the system does not settle. Returns the groups of the loop, with the first repeated at the end. */
function endlessLoopIn(system: System): readonly string[] | undefined {
  const { visits } = system;
  const [first, second, third] = [0, 1, 2].map(() => {
    for (let pass = 0; pass < PASSES; pass++) system.pass();
    return visits.map(({ ratio }) => ratio);
  }) as [number[], number[], number[]];
  // In a loop that requests can leave, the increments shrink.
  const growing = visits.filter((_, i) => {
    const earlier = second[i]! - first[i]!;
    const later = third[i]! - second[i]!;
    return !Number.isFinite(later) || (later > TOLERANCE * third[i]! && later > earlier * (1 - TOLERANCE));
  });
  const untried = new Set(growing);
  const search = (path: readonly Visit[], at: Visit): readonly Visit[] | undefined => {
    if (path.includes(at)) return [...path.slice(path.indexOf(at)), at];
    if (!untried.delete(at)) return undefined;
    for (const { to, times } of at.tally.calls) {
      const loop = times > 0 ? search([...path, at], to) : undefined;
      if (loop !== undefined) return loop;
    }
    return undefined;
  };
  const loop = growing
    .flatMap((visit) => [search([], visit) ?? []])
    .find(({ length }) => length > 0)
    ?.map(({ group }) => group.name);
  if (loop === undefined) return undefined;
  // Begin with the group at which requests enter the loop.
  const entered = visits.find((visit) => !system.isRoot(visit) && loop.includes(visit.group.name))!;
  const entry = loop.indexOf(entered.group.name);
  return [...loop.slice(entry, -1), ...loop.slice(0, entry + 1)];
}
