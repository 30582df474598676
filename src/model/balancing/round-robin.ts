/** Two weighted round-robin algorithms: interleaved, and smooth as in nginx. */
import type { Candidate, Picker } from './picker.js';

/**
 * Interleaved weighted round robin. At its turn, a server earns credit equal to its weight. It is picked when its
 * credit reaches the largest weight of any server.
 */
export function roundRobin<S extends Candidate>(servers: readonly S[]): Picker<S> {
  const credits = servers.map(() => 0);
  let cost: number | undefined;
  let turn = 0;
  return {
    pick(allowed) {
      if (!servers.some(allowed)) return undefined;
      cost ??= servers.reduce((most, { weight }) => Math.max(most, weight), 0);
      for (;;) {
        const server = servers[turn++ % servers.length]!;
        if (!allowed(server)) continue;
        const credit = credits[server.index]! + server.weight;
        credits[server.index] = credit % cost;
        if (credit >= cost) return server;
      }
    },
    weightChanged() {
      cost = undefined;
    },
  };
}

/**
 * Smooth weighted round robin, as in nginx. Each pick adds every server's weight to its score, selects the highest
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
