/**
 * Waiting and sojourn times in FIFO queues with exponential service, given the number of customers that an arrival
 * finds.
 *
 * By uniformisation (A. Jensen, Skandinavisk Aktuarietidskrift 36, 1953): time consists of exponential stages, in each
 * of which one of `c` busy servers completes a service. Each stage moves a waiting customer one place forward; a
 * customer in service completes with probability 1/c.
 */
import { ofStation, type Prediction } from './prediction.js';
import { quantileOfTail } from './root.js';
import { meanOf, poisson, tailsOf } from './weights.js';

export interface FirstCome {
  /** found[n]: share of admitted customers who find n in the system. */
  readonly found: readonly number[];
  /** Mean service time in seconds. */
  readonly service: number;
  readonly servers: number;
}

/** P(W > t). */
export function waitTail({ found, service, servers }: FirstCome): (t: number) => number {
  // The customer at queue position k waits for k stages, so it is still waiting after m stages if k > m.
  const behind = tailsOf(found).slice(servers);
  return (t) => over(t * (servers / service), (m) => behind[m] ?? 0);
}

/** Returns P(T > t), where T is the waiting time plus the service time. */
export function sojournTail(queue: FirstCome): (t: number) => number {
  const { found, service, servers } = queue;
  const behind = tailsOf(found).slice(servers);
  const goesOn = 1 - 1 / servers;
  // inService[m]: P(in service after m stages).
  const inService = [1 - (behind[0] ?? 0)];
  const present = (m: number): number => {
    for (let k = inService.length; k <= m; k++)
      inService.push(inService[k - 1]! * goesOn + ((behind[k - 1] ?? 0) - (behind[k] ?? 0)));
    return (behind[m] ?? 0) + inService[m]!;
  };
  return (t) => over(t * (servers / service), present);
}

/** The mean of f(m) for a Poisson distributed m with mean x. */
function over(x: number, f: (m: number) => number): number {
  const { from, values } = poisson(x);
  return values.reduce((sum, weight, i) => sum + weight * f(from + i), 0);
}

/** Quantile functions of waiting and sojourn times. */
export const timesOf = (queue: FirstCome) => {
  const wait = waitTail(queue);
  const sojourn = sojournTail(queue);
  return {
    wait: (q: number) => quantileOfTail(wait, q, queue.service),
    sojourn: (q: number) => quantileOfTail(sojourn, q, queue.service),
  };
};

/** All statistics of a queue with this throughput and mean queue length. */
export const asCustomersSee = (
  first: FirstCome,
  { throughput, queue }: { readonly throughput: number; readonly queue: number },
  quantiles: readonly number[],
): readonly Prediction[] =>
  ofStation(
    {
      arrivals: throughput,
      service: first.service,
      servers: first.servers,
      wait: queue / throughput,
      waitProbability: meanOf(first.found, (n) => (n >= first.servers ? 1 : 0)),
    },
    { quantiles, ...timesOf(first) },
  );
