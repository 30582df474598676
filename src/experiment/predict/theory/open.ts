/** Closed forms for stations with arrivals from outside: single queues, or a Jackson network. */

import { equalBatches } from '../../../analysis/stats/theory/batches.js';
import { type QueueDescription, theoryOfQueue } from '../../../analysis/stats/theory/of-queue.js';
import { isStable, type Theory } from '../../../analysis/stats/theory/prediction.js';
import type { PriorityClass } from '../../../analysis/stats/theory/priority.js';
import { batches, geometricBatches, jackson } from '../../../analysis/stats/theory.js';
import type { BatchSize } from '../../../language/arrivals/index.js';
import type { Distribution } from '../../../language/distributions/index.js';
import { exponentialMean, isPlain, type TheoryStation } from '../../run/stated-stations.js';
import type { Flow, Flows } from './flows.js';
import { isCritical } from './loads.js';
import type { StationTheory } from './prediction-index.js';
import type { ArrivalProcess, ArrivalProcesses } from './processes.js';

export function openTheories(
  stations: readonly TheoryStation[],
  flows: Flows,
  processes: ArrivalProcesses,
  quantiles: readonly number[],
): readonly StationTheory[] {
  if (stations.some(({ next }) => next.length > 0))
    return [...processes.values()].every(isPoisson) ? network(stations, flows) : [];
  return stations.flatMap((station) => {
    const flow = flows.get(station.name)!;
    const own = [...flow.visits.keys()].map((sender) => processes.get(sender)!);
    // Only Poisson processes can be merged.
    const merged = own.length === 1 || own.every(isPoisson) ? own[0] : undefined;
    return merged === undefined ? [] : singleQueueTheories(station, flow, merged, quantiles);
  });
}

/** The theory of a station that forwards no requests, if there is one. */
export function singleQueueTheories(
  station: TheoryStation,
  flow: Flow,
  arrivals: ArrivalProcess,
  quantiles: readonly number[],
): readonly StationTheory[] {
  if (isCritical(station, flow)) return [];
  const theory =
    arrivals.kind === 'batches'
      ? batched(station, flow, arrivals.size, quantiles)
      : theoryOfQueue({ ...queueOf(station, flow), arrivals: atRate(arrivals, flow.rate) }, quantiles);
  return theory === undefined ? [] : [{ of: station.name, theory }];
}

const isPoisson = ({ kind }: ArrivalProcess): boolean => kind === 'poisson';

function atRate(
  arrivals: Exclude<ArrivalProcess, { kind: 'batches' }>,
  rate: number,
): QueueDescription['arrivals'] {
  if (arrivals.kind === 'in turn')
    return { kind: 'renewal', interarrival: { kind: 'erlang', shape: arrivals.nodes, mean: 1 / rate } };
  return arrivals.kind === 'poisson' ? { kind: 'poisson', rate } : arrivals;
}

function queueOf(station: TheoryStation, { operations }: Flow): Omit<QueueDescription, 'arrivals'> {
  const { servers, queueLimit, discipline, service, queueTimeout, priorities, orbit } = station;
  const place = (f: string) => (priorities.includes(f) ? priorities.indexOf(f) : priorities.length);
  const classes = operations.map(
    ({ f: name, rate }): PriorityClass => ({ name, rate, service: service(name), priority: place(name) }),
  );
  return {
    service: mixed(classes),
    servers,
    queueLimit,
    discipline,
    classes,
    ...(queueTimeout === undefined ? {} : { patience: queueTimeout }),
    ...(orbit === undefined ? {} : { orbit }),
  };
}

/** The service time over all classes of requests. */
function mixed(classes: readonly PriorityClass[]): Distribution {
  const [first] = classes;
  const same = classes.every(({ service }) => JSON.stringify(service) === JSON.stringify(first!.service));
  if (same) return first!.service;
  const total = classes.reduce((sum, { rate }) => sum + rate, 0);
  return {
    kind: 'mixture',
    branches: classes.map(({ rate, service }) => ({ weight: rate / total, of: service })),
  };
}

function batched(
  station: TheoryStation,
  flow: Flow,
  batch: BatchSize,
  quantiles: readonly number[],
): Theory | undefined {
  if (station.servers !== 1 || !isPlain(station)) return undefined;
  const rate = flow.rate / (batch.kind === 'fixed' ? batch.count : batch.mean);
  const sizes = batch.kind === 'fixed' ? equalBatches(batch.count) : geometricBatches(batch.mean);
  const { service } = queueOf(station, flow);
  const result = batches({ arrivals: rate, service, sizes }, quantiles);
  return isStable(result) ? result : undefined;
}

function network(stations: readonly TheoryStation[], flows: Flows): readonly StationTheory[] {
  const operations = [...flows.values()].flatMap((flow) => flow.operations);
  const open = stations.map((station) => {
    const { name, nodes, servers } = station;
    const service = exponentialMean(station, operations);
    if (!isPlain(station) || nodes > 1 || service === undefined || servers === Infinity) return undefined;
    const flow = flows.get(name)!;
    return isCritical(station, flow) ? undefined : { name, arrivals: flow.rate, service, servers };
  });
  if (!open.every((station) => station !== undefined)) return [];
  // The rates already include forwarded requests, and only the predictions for single stations are used.
  const result = jackson(open, []);
  return isStable(result) ? [{ of: undefined, theory: result }] : [];
}
