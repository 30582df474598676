/** Decides whether the arrivals at the stations follow a process that the closed forms support. */

import type { BatchSize } from '../../../language/arrivals/index.js';
import { type Distribution, inSeconds } from '../../../language/distributions/index.js';
import type { Policy } from '../../../model/policy.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { Models } from '../../run/simulate.js';
import type { TheoryStation } from '../../run/stated-stations.js';

/** How the requests of a client group or a source arrive at each node that it sends to. Batches arrive at random. */
export type ArrivalProcess =
  | { readonly kind: 'poisson' }
  | { readonly kind: 'batches'; readonly size: BatchSize }
  /** Every n-th arrival of a Poisson process, as a single round-robin sender produces. */
  | { readonly kind: 'in turn'; readonly nodes: number }
  | { readonly kind: 'renewal'; readonly interarrival: Distribution };

/** The arrival process of each client group and source, by name. */
export type ArrivalProcesses = ReadonlyMap<string, ArrivalProcess>;

/** Returns `undefined` if any group is unsupported, because then no arrivals are known for certain. */
export function arrivalProcessesOf(
  scenario: Scenario,
  models: Models,
  stations: readonly TheoryStation[],
): ArrivalProcesses | undefined {
  const sizes = new Map(stations.map(({ name, nodes }) => [name, nodes]));
  const processes = new Map<string, ArrivalProcess>();
  for (const group of [...scenario.clients, ...scenario.nodes.filter(({ name }) => !sizes.has(name))]) {
    const found =
      'target' in group
        ? ofClients(group, sizes.get(group.target), scenario)
        : ofSource(group, models, sizes);
    // Only a Poisson process keeps its form under random delays.
    if (found === undefined || (found.kind !== 'poisson' && scenario.network.latency.kind !== 'constant'))
      return undefined;
    processes.set(group.name, found);
  }
  return processes;
}

/** Whether the clients are active all the time, send each operation once, and have no limits of their own. */
export const steady = (group: ClientGroup, { duration }: Scenario): boolean =>
  group.from === 0 &&
  group.until >= duration &&
  group.maxOperations === Infinity &&
  group.script === undefined &&
  callsOnce(group);

/** Whether the call policy sends exactly one request per call, without retries, hedging, limits, fallbacks or handshakes. */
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
  connection,
}: Policy): boolean =>
  attempts === 1 &&
  deadline === Infinity &&
  cancel === 'never' &&
  [hedge, breaker, limit, fallback, pace, eject, connection].every(({ kind }) => kind === 'none');

/** The process of a whole client group, before it is divided among nodes. */
export function processOfClients({ arrivals }: ClientGroup): ArrivalProcess | undefined {
  if (arrivals.kind === 'poisson') return { kind: 'poisson' };
  if (arrivals.kind === 'batches' && arrivals.of.kind === 'poisson') return inBatches(arrivals.size);
  if (arrivals.kind === 'constant') return renewal({ kind: 'constant', value: 1 / arrivals.rate });
  return arrivals.kind === 'renewal' ? renewal(inSeconds(arrivals.interarrival)) : undefined;
}

function ofClients(
  group: ClientGroup,
  nodes: number | undefined,
  scenario: Scenario,
): ArrivalProcess | undefined {
  if (nodes === undefined || !steady(group, scenario)) return undefined;
  const sent = processOfClients(group);
  const isAlone = scenario.clients.length === 1;
  if (nodes === 1) return isAlone || sent?.kind !== 'renewal' ? sent : undefined;
  if (sent?.kind !== 'poisson') return undefined;
  if (group.balance.kind === 'random') return sent;
  const isInTurn = group.balance.kind === 'round-robin' && group.count === 1 && isAlone;
  return isInTurn ? { kind: 'in turn', nodes } : undefined;
}

/** A source chooses nodes at random, which preserves only a Poisson process. Other processes need a single node. */
function ofSource(
  { model, params, count }: NodeGroup,
  models: Models,
  sizes: ReadonlyMap<string, number>,
): ArrivalProcess | undefined {
  const queue = models.get(model)?.queue;
  if (queue?.kind !== 'source' || !queue.plain(params)) return undefined;
  const interarrival = params[queue.interarrival];
  const targets = params[queue.targets];
  if (typeof interarrival !== 'object' || !('distribution' in interarrival)) return undefined;
  if (typeof targets !== 'object' || !('nodes' in targets)) return undefined;
  if (!targets.nodes.every((name) => sizes.has(name))) return undefined;
  const between = inSeconds(interarrival.distribution);
  const batch = params[queue.batch] as number;
  const hasOneTarget = targets.nodes.length === 1 && sizes.get(targets.nodes[0]!) === 1;
  if (between.kind === 'exponential')
    return batch === 1 || hasOneTarget ? inBatches({ kind: 'fixed', count: batch }) : undefined;
  return hasOneTarget && count === 1 && batch === 1 ? renewal(between) : undefined;
}

const renewal = (interarrival: Distribution): ArrivalProcess => ({ kind: 'renewal', interarrival });

const inBatches = (size: BatchSize): ArrivalProcess =>
  size.kind === 'fixed' && size.count === 1 ? { kind: 'poisson' } : { kind: 'batches', size };
