/** Least connections and least response time. */
import { exp } from '../../kernel/math.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { Candidate, Picker } from './picker.js';
import { Ranking } from './ranking.js';

/** The latency assumed for a server that has outstanding requests but has never responded. */
const UNKNOWN_LATENCY: Duration = 1000 * SECOND;

/**
 * Least connections, as in HAProxy. Idle servers come first, whatever their weight. In a tie, the server that has
 * waited longest wins.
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
  // `decayed`: the average at `decayedAt`. All averages decay by the same factor after that, which does not change
  // their order, so a pick needs no exponential function.
  const averages = servers.map(() => ({ latency: 0, at: 0, decayed: 0 }));
  let decayedAt = 0;
  const keptSince = (at: number) => exp((at - now()) / decay);
  const costOf = ({ index, load, weight }: S): number => {
    const { latency, decayed } = averages[index]!;
    return (latency === 0 ? load * UNKNOWN_LATENCY : decayed * (load + 1)) / weight;
  };
  return {
    pick(allowed) {
      let best: S | undefined;
      let least = Infinity;
      for (const server of servers) {
        const cost = costOf(server);
        if (cost >= least || !allowed(server)) continue;
        best = server;
        least = cost;
      }
      return best;
    },
    attemptEnded({ index }, latency) {
      const keptByAll = keptSince(decayedAt);
      for (const each of averages) each.decayed *= keptByAll;
      decayedAt = now();
      const average = averages[index]!;
      const kept = keptSince(average.at);
      average.latency = Math.max(latency, average.latency * kept + latency * (1 - kept));
      average.decayed = average.latency;
      average.at = decayedAt;
    },
  };
}
