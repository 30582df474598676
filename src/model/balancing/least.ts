/** The balancing algorithms least connections and peak EWMA. */
import { exp } from '../../kernel/math.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { Candidate, Picker } from './picker.js';
import { Ranking } from './ranking.js';

/** The latency assumed for a server that has outstanding requests but has never responded. */
const UNKNOWN_LATENCY: Duration = 1000 * SECOND;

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
  // `decayed` is a server's average at the time `decayedAt`. Later decay scales all averages by the same factor and
  // keeps their order, so `pick` can compare the stored values without computing an exponential.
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
