/**
 * M/M/1 and M/M/c: Poisson arrivals, exponential service, `c` servers, one unbounded queue.
 *
 * Source: L. Kleinrock, Queueing Systems vol. 1 (1975), §3.2 and §3.5. Percentiles of the sojourn time are computed from
 * the sum of the waiting time, which is 0 or exponential, and an independent service time.
 */
import { invariant } from '../../../kernel/invariant.js';
import { exp, expm1, log } from '../../../kernel/math.js';
import { erlangC } from './erlang.js';
import { ofStation, overload, type Steady } from './prediction.js';
import { quantileOfTail } from './root.js';

export interface Mmc {
  /** Customers per second. */
  readonly arrivals: number;
  /** Mean service time in seconds. */
  readonly service: number;
  readonly servers: number;
}

/** Means that are the same for all work-conserving disciplines, with exponential service times. */
export interface MmcMeans {
  readonly load: number;
  readonly waitProbability: number;
  /** In seconds. */
  readonly wait: number;
  /** Exponential decay rate of the waiting time's tail, per second. */
  readonly decay: number;
}

/** The mean values of a stable M/M/c queue. */
export function mmcMeans({ arrivals, service, servers }: Mmc): MmcMeans {
  const load = arrivals * service;
  const waitProbability = erlangC(servers, load);
  const decay = (servers - load) / service;
  return { load, waitProbability, wait: waitProbability / decay, decay };
}

export function mmc(station: Mmc, quantiles: readonly number[]): Steady {
  const { arrivals, service, servers } = station;
  invariant(arrivals >= 0 && service > 0, 'rates and times are positive');
  if (arrivals * service >= servers) return overload(arrivals * service, servers);
  const { waitProbability, wait, decay } = mmcMeans(station);
  return {
    name: `M/M/${servers}`,
    exact: true,
    source:
      servers === 1
        ? 'Kleinrock, Queueing Systems vol. 1 (1975), §3.2'
        : 'Erlang (1917); Kleinrock, Queueing Systems vol. 1 (1975), §3.5',
    assumes: `Poisson arrivals, exponential service, ${servers === 1 ? 'one server' : `${servers} servers`}, one unbounded FIFO queue`,
    predictions: ofStation(
      { ...station, wait, waitProbability },
      {
        quantiles,
        wait: (q) => waitQuantile(waitProbability, decay, q),
        sojourn: (q) => sojournQuantile(station, q),
      },
    ),
  };
}

/** P(W > t) = P(wait) e^(-decay t). */
export function waitQuantile(waitProbability: number, decay: number, q: number): number {
  return waitProbability <= 1 - q ? 0 : log(waitProbability / (1 - q)) / decay;
}

/**
 * The tail of the sojourn time: P(T > t) = e^(-mu t) + C mu t e^(-min(mu, decay) t) g(|mu - decay| t), where
 * g(x) = (1 - e^-x) / x. In this form all terms are positive, and mu = decay needs no special case.
 */
export function mmcSojournTail(station: Mmc): (t: number) => number {
  const { waitProbability, decay } = mmcMeans(station);
  const rate = 1 / station.service;
  const slower = Math.min(rate, decay);
  const apart = Math.abs(rate - decay);
  return (t) => {
    const x = apart * t;
    const g = x === 0 ? 1 : -expm1(-x) / x;
    return exp(-rate * t) + waitProbability * rate * t * exp(-slower * t) * g;
  };
}

function sojournQuantile(station: Mmc, q: number): number {
  // With one server the sojourn is exponential.
  if (station.servers === 1)
    return (-log(1 - q) * station.service) / (1 - station.arrivals * station.service);
  return quantileOfTail(mmcSojournTail(station), q, station.service);
}
