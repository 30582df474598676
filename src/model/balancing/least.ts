/** The balancing algorithms least connections and peak EWMA. */

import { exp, log } from '../../kernel/math.js';
import type { Duration } from '../../kernel/time.js';
import type { Candidate, Picker } from './picker.js';
import { Ranking } from './ranking.js';
import { Tournament } from './tournament.js';

/** A server that has outstanding requests but has never responded ranks behind all others. */
const UNKNOWN_COST = 1e30;

/**
 * Least connections, as in HAProxy. Idle servers are preferred regardless of their weight. Ties go to the server whose
 * load has been unchanged for longest.
 */
export function leastConnections<S extends Candidate>(servers: readonly S[]): Picker<S> {
  const ranking = new Ranking(servers.length);
  const rank = ({ index, load, weight }: S): void => {
    if (weight === 0) ranking.remove(index);
    else ranking.set(index, load === 0 ? 0 : (load + 1) / weight);
  };
  servers.forEach(rank);
  return {
    pick: (allowed) => servers[ranking.first((index) => allowed(servers[index]!))],
    weightChanged: rank,
    loadChanged: rank,
  };
}

/**
 * Finagle's peak EWMA, which picks the lowest product of latency and load. The average jumps immediately to any higher
 * latency. It decays while a server receives no requests, so that a slow server is eventually tried again.
 */
export function peakEwma<S extends Candidate>(
  servers: readonly S[],
  decay: Duration,
  now: () => number,
): Picker<S> {
  const averages = servers.map(() => ({ latency: 0, at: 0 }));
  // Decay scales all averages by the same factor. The logarithm of a cost at time 0 therefore keeps its rank.
  const costOf = ({ index, load, weight }: S): number => {
    const { latency, at } = averages[index]!;
    if (weight === 0) return Infinity;
    if (latency === 0) return load === 0 ? -Infinity : (load * UNKNOWN_COST) / weight;
    return log((latency * (load + 1)) / weight) + at / decay;
  };
  const costs = new Tournament(servers.map(costOf));
  const update = (server: S) => costs.set(server.index, costOf(server));
  return {
    pick: (allowed) => servers[costs.lowest((index) => allowed(servers[index]!))],
    weightChanged: update,
    loadChanged: update,
    attemptEnded(server, latency) {
      const average = averages[server.index]!;
      const kept = exp((average.at - now()) / decay);
      average.latency = Math.max(latency, average.latency * kept + latency * (1 - kept));
      average.at = now();
      update(server);
    },
  };
}
