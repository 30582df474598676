/**
 * M/M/c//N, the machine repairman model: N customers who think, send a request, wait for one of c servers, and think
 * again.
 *
 * An arrival sees the time-average state of a system with N - 1 customers. Sources: Kleinrock, Queueing Systems vol. 1
 * (1975), §3.8-3.9; K. C. Sevcik & I. Mitrani, Journal of the ACM 28 (1981), for arrivals.
 */
import { asCustomersSee } from './first-come.js';
import type { Theory } from './prediction.js';
import { birthDeath, meanOf } from './weights.js';

export interface FiniteSource {
  readonly customers: number;
  /** The mean time between a response and the next request, in seconds. It is exponentially distributed. */
  readonly think: number;
  readonly service: number;
  readonly servers: number;
}

export function finiteSource(source: FiniteSource, quantiles: readonly number[]): Theory {
  const { customers, think, service } = source;
  const servers = Math.min(source.servers, customers);
  const steady = (n: number) =>
    birthDeath(
      (busy) => (n - busy) / think,
      (busy) => Math.min(busy, servers) / service,
      n,
    );
  const states = steady(customers);
  const found = steady(customers - 1);
  const throughput = meanOf(states, (n) => Math.min(n, servers)) / service;
  const queue = meanOf(states, (n) => Math.max(0, n - servers));
  return {
    name: `M/M/${source.servers}//${customers}`,
    exact: true,
    source:
      'Kleinrock, Queueing Systems vol. 1 (1975), §3.8-3.9; Sevcik & Mitrani (1981) for the state at arrivals',
    assumes: `${customers} customers with exponential think times, exponential service, FIFO`,
    predictions: asCustomersSee(
      { found, service, servers: source.servers },
      { throughput, queue },
      quantiles,
    ),
  };
}
