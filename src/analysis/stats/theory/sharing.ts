/**
 * Processor sharing and infinitely many servers: queues whose means depend only on the mean service time.
 *
 * Sources: L. Kleinrock, "Time-shared systems: a theoretical treatment", Journal of the ACM 14 (1967); Kleinrock,
 * Queueing Systems vol. 2 (1976), §4.4 (eq. 4.17, 4.18); F. P. Kelly, Reversibility and Stochastic Networks
 * (1979), §3.3, for several servers and insensitivity; L. Takács (1962) for M/G/inf.
 */
import { type Distribution, mean, quantile } from '../../../language/distributions/index.js';
import { mmcMeans } from './mmc.js';
import {
  count,
  ofStation,
  overload,
  perSecond,
  type Steady,
  share,
  type Theory,
  time,
} from './prediction.js';

export interface Sharing {
  readonly arrivals: number;
  /** Service time in seconds on a dedicated server. */
  readonly service: Distribution;
  /** The number of servers. n customers share min(n, servers) servers equally, and no customer uses more than one. */
  readonly servers: number;
}

/** Predicts a processor-sharing queue. With one server, it also predicts the sojourn time for each service time in `sizes`. */
export function processorSharing(
  { arrivals, service, servers }: Sharing,
  sizes: readonly { readonly name: string; readonly size: number }[] = [],
): Steady {
  const time1 = mean(service);
  const load = arrivals * time1;
  if (load >= servers) return overload(load, servers);
  const { wait } = mmcMeans({ arrivals, service: time1, servers });
  const sojourn = wait + time1;
  return {
    name: `M/G/${servers}-PS`,
    exact: true,
    source: 'Kleinrock, Queueing Systems vol. 2 (1976), eq. 4.17-4.18; Kelly (1979), §3.3',
    assumes:
      'Poisson arrivals, any independent service times; all customers present are served at equal speed',
    predictions: [
      share('utilisation', load / servers),
      time('sojourn', sojourn),
      // The mean sojourn time is proportional to the service time, so this is also the slowdown of every customer.
      ...(servers === 1 ? sizes.map(({ name, size }) => time('sojourn', size / (1 - load), name)) : []),
      count('slowdown', sojourn / time1),
      count('in system', arrivals * sojourn),
      perSecond('throughput', arrivals),
    ],
  };
}

/** M/G/inf, in which no customer waits; M/M/inf for exponential service times. */
export function infiniteServers(
  { arrivals, service }: Omit<Sharing, 'servers'>,
  quantiles: readonly number[],
): Theory {
  return {
    name: service.kind === 'exponential' ? 'M/M/inf' : 'M/G/inf',
    exact: true,
    source:
      'Takács, Introduction to the Theory of Queues (1962); Kleinrock, Queueing Systems vol. 1 (1975), §3.4',
    assumes: 'Poisson arrivals, any independent service times, infinitely many servers',
    predictions: ofStation(
      { arrivals, service: mean(service), servers: Infinity, wait: 0, waitProbability: 0 },
      { quantiles, sojourn: quantile(service) },
    ),
  };
}
