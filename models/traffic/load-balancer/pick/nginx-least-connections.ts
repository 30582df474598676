/** Implements the balancing algorithm `least_conn` of nginx. */
import { type Candidate, isBusier, type Picker, smoothWeighted } from '../../../../src/model/index.js';

/** Picks the least loaded server, and breaks ties by smooth weighted round robin. */
export function nginxLeastConnections<S extends Candidate>(servers: readonly S[]): Picker<S> {
  const ties = smoothWeighted(servers);
  return {
    pick(allowed) {
      let best: S | undefined;
      for (const server of servers)
        if ((best === undefined || isBusier(best, server)) && allowed(server)) best = server;
      return best && ties.pick((server) => !isBusier(server, best) && allowed(server));
    },
  };
}
