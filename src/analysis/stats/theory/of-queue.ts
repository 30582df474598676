/**
 * Chooses the closed form for a station, if there is one.
 *
 * Only results that hold for the queue discipline are returned. Percentiles require FIFO. The FIFO means also apply to
 * other disciplines that ignore service times, such as LIFO.
 */
import type { Discipline } from '../../../kernel/discipline.js';
import { type Distribution, mean } from '../../../language/distributions/index.js';
import { allenCunneen, kingman } from './approximations.js';
import { batches, equalBatches } from './batches.js';
import { erlangA } from './erlang-a.js';
import { gim1 } from './gim1.js';
import { mdc } from './mdc.js';
import { mg1, momentsOf } from './mg1.js';
import { mmc } from './mmc.js';
import { lossSystem, mmck } from './mmck.js';
import { isStable, type Steady, type Theory } from './prediction.js';
import { type PriorityClass, priorities } from './priority.js';
import { retrial } from './retrial.js';
import { infiniteServers, processorSharing } from './sharing.js';
import { srpt } from './srpt.js';
import { STATES_MAX } from './weights.js';

/** Description of a station; times in seconds, rates per second. */
export interface QueueDescription {
  readonly arrivals:
    | {
        readonly kind: 'poisson';
        /** Arrivals per second, each of `batch` customers. */
        readonly rate: number;
        readonly batch?: number;
      }
    | { readonly kind: 'renewal'; readonly interarrival: Distribution };
  readonly service: Distribution;
  /** The number of servers, which may be Infinity. */
  readonly servers: number;
  /** Maximum queue length; may be Infinity. */
  readonly queueLimit: number;
  readonly discipline: Discipline;
  readonly patience?: Distribution;
  /** The maximum number of retries of a customer who finds the queue full, and the delay before each retry. */
  readonly orbit?: { readonly tries: number; readonly after: Distribution };
  /** For priority disciplines; the smallest `priority` is served first. */
  readonly classes?: readonly PriorityClass[];
}

/**
 * Returns the exact closed form for this station, or a standard approximation marked `exact: false`. Returns
 * `undefined` if neither exists, or if the station has no steady state.
 */
export function theoryOfQueue(queue: QueueDescription, quantiles: readonly number[]): Theory | undefined {
  const result =
    queue.orbit === undefined ? choose(asPoisson(queue), quantiles) : withRetrials(asPoisson(queue));
  return result !== undefined && isStable(result) ? result : undefined;
}

/** The theory of retrial queues, which is known only for one server with no waiting room and unlimited retrials. */
function withRetrials(queue: QueueDescription): Steady | undefined {
  const { service, servers, queueLimit, patience, orbit } = queue;
  const arrivals = poissonRate(queue);
  if (arrivals === undefined || servers !== 1 || queueLimit !== 0 || patience !== undefined) return undefined;
  if (service.kind !== 'exponential' || orbit?.after.kind !== 'exponential' || orbit.tries !== Infinity)
    return undefined;
  return retrial({ arrivals, service: service.mean, retry: orbit.after.mean, orbit: 'each' });
}

/** Recognises exponential interarrival times as Poisson arrivals. */
function asPoisson(queue: QueueDescription): QueueDescription {
  const { arrivals } = queue;
  if (arrivals.kind !== 'renewal' || arrivals.interarrival.kind !== 'exponential') return queue;
  return { ...queue, arrivals: { kind: 'poisson', rate: 1 / arrivals.interarrival.mean } };
}

function choose(queue: QueueDescription, quantiles: readonly number[]): Steady | undefined {
  switch (queue.discipline) {
    case 'fifo':
      return firstCome(queue, quantiles);
    case 'lifo':
    case 'random':
      return anyOrder(queue);
    case 'fair':
      return undefined;
    case 'priority':
    case 'preemptive':
      return byPriority(queue, quantiles);
    case 'processor-sharing':
    case 'srpt':
      return byService(queue, quantiles);
  }
}

/** The rate of Poisson arrivals without batches. */
function poissonRate({ arrivals }: QueueDescription): number | undefined {
  return arrivals.kind === 'poisson' && (arrivals.batch ?? 1) === 1 ? arrivals.rate : undefined;
}

function firstCome(queue: QueueDescription, quantiles: readonly number[]): Steady | undefined {
  const { arrivals, service, servers, queueLimit, patience } = queue;
  const rate = poissonRate(queue);
  if (arrivals.kind === 'poisson' && rate === undefined) return ofBatches(queue, quantiles);
  if (patience !== undefined) return impatient(queue, rate, quantiles);
  if (servers === Infinity)
    return rate === undefined ? undefined : infiniteServers({ arrivals: rate, service }, quantiles);
  if (queueLimit !== Infinity) return limited(queue, rate, quantiles);
  if (rate === undefined) return ofRenewals(queue, quantiles);
  if (service.kind === 'exponential')
    return mmc({ arrivals: rate, service: service.mean, servers }, quantiles);
  if (service.kind === 'constant') return mdc({ arrivals: rate, service: service.value, servers }, quantiles);
  if (servers === 1) return mg1({ arrivals: rate, service }, quantiles);
  const { mean: time, scv } = momentsOf(service);
  return Number.isFinite(scv)
    ? allenCunneen({ arrivals: rate, arrivalScv: 1, service: time, serviceScv: scv, servers })
    : undefined;
}

function ofBatches(
  { arrivals, service, servers, queueLimit, patience }: QueueDescription,
  quantiles: readonly number[],
): Steady | undefined {
  if (arrivals.kind !== 'poisson' || servers !== 1 || queueLimit !== Infinity || patience !== undefined)
    return undefined;
  return batches({ arrivals: arrivals.rate, service, sizes: equalBatches(arrivals.batch ?? 1) }, quantiles);
}

function impatient(
  { service, servers, queueLimit, patience }: QueueDescription,
  rate: number | undefined,
  quantiles: readonly number[],
): Steady | undefined {
  if (rate === undefined || servers === Infinity) return undefined;
  if (service.kind !== 'exponential' || patience?.kind !== 'exponential') return undefined;
  const station = { arrivals: rate, service: service.mean, servers, patience: patience.mean };
  return erlangA({ ...station, capacity: servers + queueLimit }, quantiles);
}

/** Without a queue, the loss probability depends only on the mean service time (Erlang; B. A. Sevastyanov, 1957). */
function limited(
  { service, servers, queueLimit }: QueueDescription,
  rate: number | undefined,
  quantiles: readonly number[],
): Steady | undefined {
  if (rate === undefined) return undefined;
  const capacity = servers + queueLimit;
  if (capacity > STATES_MAX) return undefined;
  if (service.kind === 'exponential')
    return mmck({ arrivals: rate, service: service.mean, servers, capacity }, quantiles);
  return queueLimit > 0 ? undefined : lossSystem({ arrivals: rate, service: mean(service), servers });
}

function ofRenewals(
  { arrivals, service, servers }: QueueDescription,
  quantiles: readonly number[],
): Steady | undefined {
  if (arrivals.kind !== 'renewal') return undefined;
  if (servers === 1 && service.kind === 'exponential')
    return gim1({ interarrival: arrivals.interarrival, service: service.mean }, quantiles);
  const between = momentsOf(arrivals.interarrival);
  const served = momentsOf(service);
  if (!Number.isFinite(between.scv) || !Number.isFinite(served.scv)) return undefined;
  const moments = {
    arrivals: 1 / between.mean,
    arrivalScv: between.scv,
    service: served.mean,
    serviceScv: served.scv,
  };
  return servers === 1 ? kingman(moments) : allenCunneen({ ...moments, servers });
}

/**
 * Disciplines that ignore service times have the same mean waiting and sojourn times as FIFO, but different percentiles
 * (Kleinrock, Queueing Systems vol. 2, §3.4). This does not hold if customers can time out.
 */
function anyOrder(queue: QueueDescription): Theory | undefined {
  if (queue.patience !== undefined) return undefined;
  const fifo = firstCome(queue, []);
  if (fifo === undefined || !isStable(fifo)) return undefined;
  const description = queue.discipline === 'lifo' ? 'last come first served' : 'random order of service';
  return {
    ...fifo,
    name: `${fifo.name}, ${description}`,
    assumes: fifo.assumes.replace('FIFO', description),
  };
}

function byPriority(queue: QueueDescription, quantiles: readonly number[]): Steady | undefined {
  const { classes, servers, queueLimit, patience, discipline } = queue;
  if (poissonRate(queue) === undefined || patience !== undefined) return undefined;
  if (servers === Infinity) return firstCome(queue, quantiles);
  if (classes === undefined || classes.length === 0 || queueLimit !== Infinity) return undefined;
  return priorities({ classes, servers, preemptive: discipline === 'preemptive' });
}

/** The theory for disciplines whose order of service depends on the service times. */
function byService(queue: QueueDescription, quantiles: readonly number[]): Steady | undefined {
  const { service, servers, queueLimit, patience, discipline } = queue;
  const arrivals = poissonRate(queue);
  if (arrivals === undefined || patience !== undefined || queueLimit !== Infinity) return undefined;
  if (servers === Infinity) return firstCome(queue, quantiles);
  if (discipline === 'processor-sharing') return processorSharing({ arrivals, service, servers });
  return servers === 1 ? srpt({ arrivals, service }) : undefined;
}
