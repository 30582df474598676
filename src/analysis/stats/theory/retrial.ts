/**
 * The M/M/1 retrial queue: customers who find the server busy try again later.
 *
 * `wait` is the time from arrival to the start of service. Sources: G. I. Falin & J. G. C. Templeton, Retrial Queues
 * (1997), §1.2 (customers retry independently); G. Fayolle, "A simple telephone exchange with delayed feedbacks",
 * Teletraffic Analysis and Computer Performance Evaluation (1986), for a constant retrial rate.
 */
import { ofStation, overload, type Steady } from './prediction.js';

export interface Retrial {
  readonly arrivals: number;
  /** Mean service time in seconds; exponential. */
  readonly service: number;
  /** Mean time between retrials in seconds; exponential. */
  readonly retry: number;
  /** With `each`, every customer retries independently. With `first`, only the first waiting customer retries. */
  readonly orbit: 'each' | 'first';
}

export function retrial({ arrivals, service, retry, orbit }: Retrial): Steady {
  const load = arrivals * service;
  if (load >= 1) return overload(load, 1);
  // The effective load if only the first waiting customer retries. That queue is stable if the value is below 1.
  const tries = load * (1 + arrivals * retry);
  if (orbit === 'first' && tries >= 1)
    return {
      unstable: `with one retry every ${retry} s, the number of customers waiting to retry grows without bound unless the time between retries is less than ${Number(((1 / load - 1) / arrivals).toPrecision(6))} s`,
    };
  const waiting =
    orbit === 'each'
      ? (load * (load + arrivals * retry)) / (1 - load)
      : (load * arrivals * (retry + service + arrivals * retry * service)) / (1 - tries);
  return {
    name: `M/M/1 with retrials${orbit === 'each' ? '' : ', constant rate'}`,
    exact: true,
    source:
      orbit === 'each'
        ? 'Falin & Templeton, Retrial Queues (1997), §1.2'
        : 'Fayolle, A simple telephone exchange with delayed feedbacks (1986)',
    assumes:
      'Poisson arrivals, exponential service and times between retries, one server, no queue (blocked customers retry later)',
    predictions: ofStation({ arrivals, service, wait: waiting / arrivals, waitProbability: load }),
  };
}
