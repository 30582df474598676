/** Least connections and least response time. */
import { type Duration, exp, SECOND } from '../../../../src/model/index.js';
import { type Candidate, isBusier, type Picker } from './picker.js';
import { Ranking } from './ranking.js';
import { smoothWeighted } from './round-robin.js';

/** Latency assumed of a server that has requests and has not yet answered one. */
const UNKNOWN_LATENCY: Duration = 1000 * SECOND;

/** As in HAProxy: idle servers first, whatever their weights; ties go to the server that has waited longest. */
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

/** As in nginx: ties are decided by smooth weighted round robin, which looks at every server. */
export function nginxLeastConnections<S extends Candidate>(servers: readonly S[]): Picker<S> {
  const ties = smoothWeighted(servers);
  return {
    pick(allowed, request) {
      let best: S | undefined;
      for (const server of servers)
        if ((best === undefined || isBusier(best, server)) && allowed(server)) best = server;
      return best && ties.pick((server) => !isBusier(server, best) && allowed(server), request);
    },
  };
}

/**
 * Peak EWMA: the least product of latency and load. The average follows a rise at once. It fades while a server gets no
 * requests, so that a slow server is tried again.
 */
export function leastTime<S extends Candidate>(
  servers: readonly S[],
  decay: Duration,
  now: () => Duration,
): Picker<S> {
  const averages = servers.map(() => ({ latency: 0, at: 0 }));
  const keptSince = (at: Duration) => exp((at - now()) / decay);
  const costOf = ({ index, load, weight }: S): number => {
    const { latency, at } = averages[index]!;
    return (latency === 0 ? load * UNKNOWN_LATENCY : latency * keptSince(at) * (load + 1)) / weight;
  };
  return {
    pick(allowed) {
      let best: S | undefined;
      let least = Infinity;
      for (const server of servers) {
        const cost = allowed(server) ? costOf(server) : Infinity;
        if (cost < least) [best, least] = [server, cost];
      }
      return best;
    },
    attemptEnded({ index }, latency) {
      const average = averages[index]!;
      const kept = keptSince(average.at);
      average.latency = Math.max(latency, average.latency * kept + latency * (1 - kept));
      average.at = now();
    },
  };
}
