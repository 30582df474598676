/** Smooth weighted round robin, as in nginx. */
import type { Candidate, Picker } from './picker.js';

/**
 * Each pick adds every server's weight to its score, selects the highest
 * score, and subtracts the total weight from it. Penalties decrease by 1 per pick.
 */
export function smoothWeighted<S extends Candidate>(servers: readonly S[]): Picker<S> {
  const scores = servers.map(() => 0);
  return {
    pick(allowed) {
      let best: S | undefined;
      let total = 0;
      for (const server of servers) {
        if (!allowed(server)) continue;
        const weight = Math.max(0, server.weight - server.penalty);
        scores[server.index]! += weight;
        total += weight;
        if (server.penalty > 0) server.penalty--;
        if (best === undefined || scores[server.index]! > scores[best.index]!) best = server;
      }
      if (best !== undefined) scores[best.index]! -= total;
      return best;
    },
  };
}
