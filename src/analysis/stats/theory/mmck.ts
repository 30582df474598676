/**
 * M/M/c/K: like M/M/c, but with capacity for K customers including those in service; others are lost. K = c is Erlang's
 * loss system.
 *
 * Waiting and sojourn times are for admitted customers. Sources: Kleinrock, Queueing Systems vol. 1 (1975), §3.6 and
 * §3.5; D. Gross, J. F. Shortle, J. M. Thompson, C. M. Harris, Fundamentals of Queueing Theory (4th ed., 2008),
 * §2.4-2.5.
 */
import { invariant } from '../../../kernel/invariant.js';
import { asCustomersSee } from './first-come.js';
import type { Mmc } from './mmc.js';
import { share, type Theory } from './prediction.js';
import { birthDeath, meanOf } from './weights.js';

export interface Mmck extends Mmc {
  /** Capacity including servers; finite. */
  readonly capacity: number;
}

export function mmck(station: Mmck, quantiles: readonly number[]): Theory {
  const { arrivals, service, servers, capacity } = station;
  invariant(
    capacity >= servers && Number.isInteger(capacity),
    'the capacity is a whole number of at least the number of servers',
  );
  const states = birthDeath(
    () => arrivals,
    (n) => Math.min(n, servers) / service,
    capacity,
  );
  const full = states[capacity] ?? 0;
  const enter = meanOf(states, (n) => (n < capacity ? 1 : 0));
  const throughput = arrivals * enter;
  const queue = meanOf(states, (n) => Math.max(0, n - servers));
  // Poisson arrivals see time averages (R. W. Wolff, 1982). Admitted customers see every state except the full one.
  const found = states.slice(0, capacity).map((p) => p / enter);
  return {
    name: `M/M/${servers}/${capacity}`,
    exact: true,
    source:
      'Kleinrock, Queueing Systems vol. 1 (1975), §3.5-3.6; Gross et al., Fundamentals of Queueing Theory, §2.4',
    assumes: `Poisson arrivals, exponential service, FIFO, at most ${capacity} customers in the system; waiting times cover only admitted customers`,
    predictions: [
      ...asCustomersSee({ found, service, servers }, { throughput, queue }, quantiles),
      share('loss probability', full),
      share(
        'all busy',
        meanOf(states, (n) => (n >= servers ? 1 : 0)),
      ),
    ],
  };
}

/** Erlang's loss system M/G/c/c, where the loss probability depends only on the mean service time. */
export const lossSystem = (station: Mmc): Theory => ({
  ...mmck({ ...station, capacity: station.servers }, []),
  name: `M/G/${station.servers}/${station.servers}`,
  assumes: 'Poisson arrivals, any service times; customers that find no free server are lost',
});
