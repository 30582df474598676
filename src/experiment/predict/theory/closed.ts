/** Closed forms for stations with a fixed population of customers. */
import { finiteSource, mva } from '../../../analysis/stats/theory.js';
import { type Distribution, inSeconds, mean } from '../../../language/distributions/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { exponentialMean, isPlain, type TheoryStation } from '../../run/stated-stations.js';
import type { Flows } from './flows.js';
import type { StationTheory } from './prediction-index.js';
import { steady } from './processes.js';

interface ClosedNetwork {
  /** The name of the only client group. */
  readonly clients: string;
  readonly customers: number;
  /** The think time, in seconds. */
  readonly think: Extract<Distribution, { kind: 'constant' | 'exponential' }>;
  readonly stations: readonly { readonly name: string; readonly service: number; readonly servers: number }[];
}

const CUSTOMERS_MAX = 20_000;

/** Returns `undefined` unless the scenario is a closed network that the closed forms support. */
export function closedNetworkOf(
  scenario: Scenario,
  stations: readonly TheoryStation[],
): ClosedNetwork | undefined {
  const { clients, nodes, network } = scenario;
  const [group] = clients;
  if (group?.arrivals.kind !== 'closed' || clients.length > 1 || nodes.length > stations.length)
    return undefined;
  if (group.count > CUSTOMERS_MAX || !steady(group, scenario)) return undefined;
  // Require a zero network delay, because any delay would change the distribution of the effective think time.
  if (network.latency.kind !== 'constant' || network.latency.value !== 0) return undefined;
  const think = inSeconds(group.arrivals.think);
  if (think.kind !== 'constant' && think.kind !== 'exponential') return undefined;
  const each = stations.map((station) => {
    const { name, nodes, servers } = station;
    const service = exponentialMean(station, group.operations);
    return isPlain(station) && nodes === 1 && service !== undefined ? { name, service, servers } : undefined;
  });
  if (!each.every((station) => station !== undefined)) return undefined;
  return { clients: group.name, customers: group.count, think, stations: each };
}

export function closedTheories(
  { clients, customers, think, stations }: ClosedNetwork,
  flows: Flows,
  quantiles: readonly number[],
): readonly StationTheory[] {
  const visited = stations
    .map((station) => ({ ...station, visits: flows.get(station.name)!.visits.get(clients) ?? 0 }))
    .filter(({ visits }) => visits > 0);
  const { name, service, servers, visits } = visited[0]!;
  if (stations.length === 1 && visits === 1 && think.kind === 'exponential' && servers !== Infinity)
    return [
      { of: name, theory: finiteSource({ customers, think: think.mean, service, servers }, quantiles) },
    ];
  return [{ of: undefined, theory: mva({ stations: visited, customers, think: mean(think) }) }];
}
