/** Interleaved weighted round robin. */
import type { Candidate, Picker } from '../../../../src/model/index.js';

/**
 * At its turn, a server earns credit equal to its weight. It is picked when its
 * credit reaches the largest weight of any server.
 */
export function roundRobin<S extends Candidate>(servers: readonly S[]): Picker<S> {
  const credits = servers.map(() => 0);
  /** The largest weight, or -1 if it must be found again. */
  let cost = -1;
  let turn = 0;
  return {
    pick(allowed) {
      // A server with the highest weight gets each of its turns, and its credit stays the same.
      const next = servers[turn % servers.length];
      if (
        next !== undefined &&
        next.weight === cost &&
        credits[next.index] === 0 &&
        cost > 0 &&
        allowed(next)
      ) {
        turn++;
        return next;
      }
      if (!servers.some(allowed)) return undefined;
      if (cost < 0) cost = servers.reduce((most, { weight }) => Math.max(most, weight), 0);
      for (;;) {
        const server = servers[turn++ % servers.length]!;
        if (!allowed(server)) continue;
        const credit = credits[server.index]! + server.weight;
        credits[server.index] = credit % cost;
        if (credit >= cost) return server;
      }
    },
    weightChanged() {
      cost = -1;
    },
  };
}
