/**
 * Flows of customers to each station, in open and closed networks.
 *
 * The result is `undefined` if anything in the scenario is unsupported, because then no flow is known for certain.
 */

import { invariant } from '../../../kernel/invariant.js';
import type { BatchSize } from '../../../language/arrivals/index.js';
import { type Distribution, inSeconds, mean } from '../../../language/distributions/index.js';
import type { Queue } from '../../../model/model.js';
import type { Policy } from '../../../model/policy.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { Models } from '../../run/simulate.js';
import type { TheoryStation } from '../../run/stated-stations.js';

/** Customers of one kind that arrive at each node of a station group. */
export interface Flow {
  readonly to: string;
  /** Arrivals at each node of the group. */
  readonly arrivals:
    | { readonly kind: 'poisson'; readonly rate: number; readonly batch: BatchSize }
    | { readonly kind: 'renewal'; readonly interarrival: Distribution };
  /** Operations with their shares. */
  readonly operations: readonly { readonly f: string; readonly weight: number }[];
}

export interface ClosedFlow {
  readonly kind: 'closed';
  readonly to: string;
  readonly customers: number;
  /** The think time, in seconds. */
  readonly think: Distribution;
  readonly operations: Flow['operations'];
}

export type Flows = { readonly kind: 'open'; readonly flows: readonly Flow[] } | ClosedFlow;

const ALONE: BatchSize = { kind: 'fixed', count: 1 };

export function flowsOf(
  scenario: Scenario,
  models: Models,
  stations: readonly TheoryStation[],
): Flows | undefined {
  const { clients, nodes } = scenario;
  const names = new Set(stations.map(({ name }) => name));
  const sources = nodes.filter(({ name }) => !names.has(name));
  const [first] = clients;
  const constantLatency = scenario.network.latency.kind === 'constant';
  if (first?.arrivals.kind === 'closed') {
    const alone = clients.length === 1 && sources.length === 0;
    return alone && names.has(first.target) && steady(first, scenario) ? closed(first, scenario) : undefined;
  }
  const ofClients = clients.map((group) => {
    const station = stations.find(({ name }) => name === group.target);
    if (station === undefined || !steady(group, scenario)) return undefined;
    return ofClient(group, station, clients.length === 1, constantLatency);
  });
  const ofSources = sources.map((group) => ofSource(group, models, stations, constantLatency));
  const flows = [...ofClients, ...ofSources];
  return flows.every((flow) => flow !== undefined) ? { kind: 'open', flows: flows.flat() } : undefined;
}

/** Whether the clients are active all the time, send each operation once, and have no limits of their own. */
export const steady = (group: ClientGroup, { duration }: Scenario): boolean =>
  group.from === 0 && group.until >= duration && group.maxOperations === Infinity && callsOnce(group);

/** Whether the call policy sends exactly one request per call, without retries, hedging, limits or fallbacks. */
export const callsOnce = ({
  attempts,
  deadline,
  cancel,
  hedge,
  breaker,
  limit,
  fallback,
  pace,
  eject,
}: Policy): boolean =>
  attempts === 1 &&
  deadline === Infinity &&
  cancel === 'never' &&
  [hedge, breaker, limit, fallback, pace, eject].every(({ kind }) => kind === 'none');

function closed(group: ClientGroup, { network }: Scenario): ClosedFlow | undefined {
  invariant(group.arrivals.kind === 'closed', 'a closed loop has a think time');
  // Require a zero network delay, because any delay would change the distribution of the effective think time.
  if (network.latency.kind !== 'constant' || network.latency.value !== 0) return undefined;
  const think = inSeconds(group.arrivals.think);
  return { kind: 'closed', to: group.target, customers: group.count, think, operations: group.operations };
}

function ofClient(
  { arrivals, balance, count, operations }: ClientGroup,
  { name, nodes }: TheoryStation,
  only: boolean,
  constantLatency: boolean,
): readonly Flow[] | undefined {
  const flow = (at: Flow['arrivals']): readonly Flow[] => [{ to: name, arrivals: at, operations }];
  const [rate, batch] = poissonOf(arrivals);
  const atRandom = nodes === 1 || balance.kind === 'random';
  if (
    rate !== undefined &&
    atRandom &&
    (constantLatency || isSingle(batch)) &&
    (nodes === 1 || isSingle(batch))
  )
    return flow({ kind: 'poisson', rate: rate / nodes, batch });
  // With round-robin balancing, a node receives every n-th arrival. This holds only for a single client.
  const inTurn = balance.kind === 'round-robin' && count === 1 && only && constantLatency;
  if (rate !== undefined && inTurn && isSingle(batch))
    return flow({ kind: 'renewal', interarrival: { kind: 'erlang', shape: nodes, mean: nodes / rate } });
  if (nodes > 1 || !constantLatency || !only) return undefined;
  if (arrivals.kind === 'constant')
    return flow({ kind: 'renewal', interarrival: { kind: 'constant', value: 1 / arrivals.rate } });
  if (arrivals.kind === 'renewal')
    return flow({ kind: 'renewal', interarrival: inSeconds(arrivals.interarrival) });
  return undefined;
}

export const isSingle = (batch: BatchSize): boolean => batch.kind === 'fixed' && batch.count === 1;

export function poissonOf(arrivals: ClientGroup['arrivals']): readonly [number | undefined, BatchSize] {
  if (arrivals.kind === 'poisson') return [arrivals.rate, ALONE];
  if (arrivals.kind === 'batches' && arrivals.of.kind === 'poisson') return [arrivals.of.rate, arrivals.size];
  return [undefined, ALONE];
}

/**
 * The flow from a source, which chooses nodes at random. Poisson arrivals remain Poisson at each node. Other arrival
 * processes are supported only if there is a single node.
 */
function ofSource(
  { model, params, count }: NodeGroup,
  models: Models,
  stations: readonly TheoryStation[],
  constantLatency: boolean,
): readonly Flow[] | undefined {
  const queue: Queue | undefined = models.get(model)?.queue;
  if (queue?.kind !== 'source' || !queue.plain(params)) return undefined;
  const [interarrival, targets] = [params[queue.interarrival], params[queue.targets]];
  if (typeof interarrival !== 'object' || !('distribution' in interarrival)) return undefined;
  if (typeof targets !== 'object' || !('nodes' in targets)) return undefined;
  const to = targets.nodes.map((name) => stations.find((station) => station.name === name));
  if (!to.every((station) => station !== undefined)) return undefined;
  const batch: BatchSize = { kind: 'fixed', count: params[queue.batch] as number };
  const between = inSeconds(interarrival.distribution);
  const choices = to.reduce((sum, { nodes }) => sum + nodes, 0);
  const operations = [{ f: 'request', weight: 1 }];
  if (between.kind === 'exponential' && (isSingle(batch) || (choices === 1 && constantLatency))) {
    const rate = count / mean(between) / choices;
    return to.map(({ name }): Flow => ({ to: name, arrivals: { kind: 'poisson', rate, batch }, operations }));
  }
  if (choices > 1 || count > 1 || !isSingle(batch) || !constantLatency) return undefined;
  return [{ to: to[0]!.name, arrivals: { kind: 'renewal', interarrival: between }, operations }];
}
