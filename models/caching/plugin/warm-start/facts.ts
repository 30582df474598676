/** Finds out which caches start warm, and where the warm start is impossible or only approximate. */
import type { InexactStart, NodeGroup, PreparedStart, Scenario } from '../../../../src/plugin.js';
import { reachedFrom, sumOf } from '../../../../src/plugin-private.js';
import { lookupRate, missRatio } from './key.js';
import { activeClients, type Flow, flowsOf } from './load.js';
import { isSampledAsRandom, replaySpan, TURNOVERS_MIN } from './replay.js';
import type { SteadyStates } from './steady.js';
import { stickyCallers, type Usage } from './usage.js';

/**
 * An approximation may be off by this share of the misses. The policies in `npm run bench -- warm-start accuracy` differ from
 * LRU by no more, and its other approximations by far less.
 */
const MISSES_ERROR = 0.16;

/** With at least this many sticky callers per node, the nodes have about the same load in every run. */
const CALLERS_EVEN = 30;

/** Returns the reason why a group can never start warm, if there is one. */
export const obstacleOf = ({ params }: NodeGroup): string | undefined =>
  params.invalidation === 'versioned-keys' ? 'the version store has no versions at time 0' : undefined;

export function startOf(
  scenario: Scenario,
  group: NodeGroup,
  usages: readonly Usage[],
  flows: readonly Flow[],
  states: SteadyStates,
): PreparedStart {
  const usage = usages.find((each) => each.group === group);
  const read = (usage?.uses ?? [])
    .filter(({ lookups }) => lookups.some((share) => share > 0))
    .map(({ flow }) => flows[flow]!);
  if (usage === undefined || read.every(({ bands }) => bands === undefined)) {
    const cause = obstacleOf(group) ?? (read[0] && unsteady(read[0]));
    // With a `ttl` of 0, entries expire immediately, so a warm start makes no difference.
    const inexact = group.params.ttl !== 0 && coldStart(scenario, group, cause);
    return { group: group.name, timers: [], ...(inexact && { inexact }) };
  }
  const { settings, holdOff = 0, refreshAhead, idleMax } = usage.behaviour;
  const ttls = [...usage.samples.values()].flatMap((samples) => samples.map(({ ttl }) => ttl));
  const timers = [...new Set([settings.ttl ?? Infinity, ...ttls, holdOff, refreshAhead, idleMax])];
  const flaw = omission(scenario, usage, flows, states) ?? approximation(scenario, usage, usages, states);
  if (flaw === undefined) return { group: group.name, timers };
  const nodes = states.nodes.get(group.name)!;
  const turnover = Math.min(
    Math.max(...nodes.map(({ characteristic }) => characteristic)),
    timeForAllKeys(usage.uses.map(({ flow }) => flows[flow]!)),
  );
  const forgottenAt = Math.ceil(Math.min(Math.max(...ttls), TURNOVERS_MIN * turnover));
  return { group: group.name, timers, inexact: { isCold: false, forgottenAt, ...flaw } };
}

type Flaw = Pick<InexactStart, 'explanation' | 'understated' | 'overstated'>;

/** The time in which the slowest client group sends as many operations as it has keys, or as fill this many entries. */
const timeForAllKeys = (flows: readonly Flow[], entries = Infinity): number =>
  Math.max(
    0,
    ...Array.from(
      Map.groupBy(flows, ({ clients }) => clients),
      ([{ keys }, own]) => Math.min(keys.count, entries) / sumOf(own, ({ rate }) => rate),
    ),
  );

/** Without a `cause`, no load reaches the cache at time 0. Its steady state under that load is then to be empty. */
function coldStart(scenario: Scenario, group: NodeGroup, cause: string | undefined): InexactStart {
  const { name, count, params } = group;
  const flows = (cause === undefined ? [] : flowsOf(scenario)).filter(({ clients }) =>
    reachedFrom(scenario.nodes, clients.target).has(name),
  );
  const filled = TURNOVERS_MIN * timeForAllKeys(flows, count * Number(params.capacity));
  return {
    isCold: true,
    explanation: cause ?? 'no client operation fills it at the start of the run',
    forgottenAt: Math.ceil(Math.min(Number(params.ttl) || Infinity, filled)),
    understated: 0,
    overstated: Infinity,
  };
}

const unsteady = ({ clients }: Flow) => `the keys of ${clients.name} have no fixed popularity`;

/** The load that the warm state leaves out. Each of its uses evicts or removes at most one entry, and so adds at most one miss. */
function omission(
  scenario: Scenario,
  usage: Usage,
  flows: readonly Flow[],
  states: SteadyStates,
): Flaw | undefined {
  const { group, uses } = usage;
  const transacting = activeClients(scenario).find(
    ({ transactions, target }) =>
      transactions !== undefined && reachedFrom(scenario.nodes, target).has(group.name),
  );
  if (transacting !== undefined) {
    const explanation = `it ignores the transactions of ${transacting.name}`;
    return { explanation, understated: Infinity, overstated: 0 };
  }
  const ignored = uses.filter(({ flow }) => flows[flow]!.bands === undefined);
  if (ignored.length === 0) return undefined;
  const added = sumOf(
    ignored,
    ({ flow, lookups, deletes, writes }) => flows[flow]!.rate * sumOf([...lookups, ...deletes, ...writes]),
  );
  const explanation = unsteady(flows[ignored[0]!.flow]!);
  return { explanation, understated: added && added / missesOf(usage, states), overstated: 0 };
}

/** The rate of misses, if every node held all keys. The rates of `Use` are counted in the same way. */
const missesOf = ({ group }: Usage, { nodes, ends }: SteadyStates): number =>
  sumOf(nodes.get(group.name)!, ({ loads, lifetime }) =>
    sumOf([...loads], ([space, own]) =>
      sumOf(
        own.map(
          (load, i) => (ends[i]! - (ends[i - 1] ?? 0)) * lookupRate(load) * missRatio(load, lifetime(space)),
        ),
      ),
    ),
  );

function approximation(...all: Parameters<typeof assumptionOf>): Flaw | undefined {
  const explanation = assumptionOf(...all);
  return explanation === undefined
    ? undefined
    : { explanation, understated: MISSES_ERROR, overstated: MISSES_ERROR };
}

function assumptionOf(
  scenario: Scenario,
  usage: Usage,
  usages: readonly Usage[],
  states: SteadyStates,
): string | undefined {
  const { group, behaviour, uses } = usage;
  const { sharding, inheritsAge } = behaviour;
  const isFull = states.nodes.get(group.name)!.some(({ characteristic }) => characteristic < Infinity);
  const sticky = sharding === undefined ? stickyCallers(scenario, group) : 0;
  if (sticky > 1 && sticky < CALLERS_EVEN * group.count)
    return 'it assumes that sticky callers divide evenly among the nodes';
  const span = isSampledAsRandom(usage, states) ? 0 : replaySpan(usage, states);
  if (span === undefined)
    return 'it assumes LRU eviction without admission control for a cache of this size and routing';
  if (span > 0 && uses.some(({ behind }) => behind.length > 0))
    return 'it treats the misses of the cache in front as independent requests';
  if (isFull && (sharding?.replicas ?? 1) > 1) return 'it assumes that replicas evict the same keys';
  const tier = usages.find(
    (other) => other.behaviour.inheritsAge && other.uses.some(({ behind }) => behind.includes(group.name)),
  );
  if (inheritsAge && tier !== undefined)
    return `it ignores the age that responses from ${tier.group.name} already have`;
  return undefined;
}
