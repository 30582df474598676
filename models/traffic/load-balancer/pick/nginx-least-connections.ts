/** nginx's `least_conn`. */
import { type Candidate, isBusier, type Picker, smoothWeighted } from '../../../../src/model/index.js';

/** Ties are decided by smooth weighted round robin, which visits every server. */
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
