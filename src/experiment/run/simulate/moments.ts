/**
 * Which moments of waiting times exist when service times have heavy tails.
 *
 * With s spare servers, the p-th moment of the waiting time is finite only if moment (s + p) / s of the service time
 * is finite. For example, with one server a finite mean wait requires a finite second moment. This module treats all
 * servers as spare, so it never reports a finite moment as infinite.
 *
 * Sources: J. Kiefer & J. Wolfowitz, Annals of Mathematical Statistics 27, 1956 (one server); A. Scheller-Wolf &
 * R. Vesilo, Queueing Systems 54, 2006 (several servers).
 */

import { ALL_MOMENTS, type Moments } from '../../../analysis/metrics/station.js';
import type { Distribution } from '../../../language/distributions/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import { stationsOf, type TheoryStation } from '../stated-stations.js';

/** The non-preemptive disciplines, under which a request may have to wait for another request's whole service time. */
const BEHIND: readonly TheoryStation['discipline'][] = ['fifo', 'lifo', 'random', 'fair', 'priority'];

/** Finds which moments of the waiting time are finite, for each node group that is a station. */
export function momentsOf(scenario: Scenario, models: Models): ReadonlyMap<string, Moments> {
  const requested = [...new Set(scenario.clients.flatMap(({ operations }) => operations.map(({ f }) => f)))];
  const operations = requested.length === 0 ? ['request'] : requested;
  return new Map(
    stationsOf(scenario, models).map((station) => {
      const heaviest = Math.min(...operations.map((f) => momentsBelow(station.service(f))));
      return [station.name, heaviest === Infinity ? ALL_MOMENTS : ofTimes(station, heaviest)] as const;
    }),
  );
}

function ofTimes(station: TheoryStation, service: number): Moments {
  const { servers, queueLimit, discipline, queueTimeout, orbit } = station;
  const endless = queueLimit === Infinity || orbit?.tries === Infinity;
  const waits = servers !== Infinity && endless && queueTimeout === undefined && BEHIND.includes(discipline);
  const wait = waits ? servers * (service - 1) : Infinity;
  return { wait, sojourn: Math.min(wait, service) };
}

/** Returns the order from which the moments of a distribution are infinite. */
function momentsBelow(d: Distribution): number {
  switch (d.kind) {
    case 'pareto':
      return d.max === undefined ? d.shape : Infinity;
    case 'shifted':
      return momentsBelow(d.of);
    case 'mixture':
      return Math.min(...d.branches.map(({ of, weight }) => (weight > 0 ? momentsBelow(of) : Infinity)));
    default:
      return Infinity;
  }
}
