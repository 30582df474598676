/**
 * Which moments of waiting times exist when service times have heavy tails.
 *
 * With s spare servers, E[W^p] is finite only if E[S^((s + p) / s)] is (J. Kiefer & J. Wolfowitz, Annals of
 * Mathematical Statistics 27, 1956, for one; A. Scheller-Wolf & R. Vesilo, Queueing Systems 54, 2006, for several):
 * with one server, the mean wait needs the second moment of the service time. All servers are assumed to be spare, so
 * that existing moments are never denied.
 */

import { ALL_MOMENTS, type Moments } from '../../analysis/metrics/station.js';
import type { Distribution } from '../../language/distributions/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import { stationsOf, type TheoryStation } from './stations.js';

/** Disciplines where a request may wait for a whole service that began before it arrived. */
const BEHIND: readonly TheoryStation['discipline'][] = ['fifo', 'lifo', 'random', 'priority'];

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
  const { servers, queueLimit, discipline, patience, orbit } = station;
  const endless = queueLimit === Infinity || orbit?.tries === Infinity;
  const waits = servers !== Infinity && endless && patience === undefined && BEHIND.includes(discipline);
  const wait = waits ? servers * (service - 1) : Infinity;
  return { wait, sojourn: Math.min(wait, service) };
}

/** The limit p below which E[X^p] is finite. */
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
