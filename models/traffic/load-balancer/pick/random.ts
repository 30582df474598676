/** Random choice by weight, and the power of d choices without replacement. */
import { type Candidate, isBusier, type Picker } from './picker.js';
import { firstWhere } from './ranking.js';

/** Draws among all servers before the allowed ones are listed, which takes longer. */
const DRAWS_MAX = 4;

/** The least busy of `choices` different servers. In nginx a tie goes to the last, which is rarely a heavy server. */
export function powerOfChoices<S extends Candidate>(
  servers: readonly S[],
  choices: number,
  tie: 'first' | 'last',
  random: () => number,
): Picker<S> {
  let any: ((uniform: number) => S | undefined) | undefined;
  const draw = (allowed: (server: S) => boolean): S | undefined => {
    any ??= byWeight(servers);
    for (let i = 0; i < DRAWS_MAX; i++) {
      const server = any(random());
      if (server !== undefined && allowed(server)) return server;
    }
    return byWeight(servers.filter(allowed))(random());
  };
  return {
    pick(allowed) {
      const drawn: S[] = [];
      let best: S | undefined;
      while (drawn.length < choices) {
        const next = draw((server) => allowed(server) && !drawn.includes(server));
        if (next === undefined) break;
        drawn.push(next);
        if (best === undefined || (tie === 'first' ? isBusier(best, next) : !isBusier(next, best)))
          best = next;
      }
      return best;
    },
    weightChanged() {
      any = undefined;
    },
  };
}

/** Maps a number in [0, 1) to a server, in proportion to the weights that the servers have now. */
function byWeight<S extends Candidate>(servers: readonly S[]): (uniform: number) => S | undefined {
  let total = 0;
  const ends = servers.map(({ weight }) => {
    total += weight;
    return total;
  });
  return (uniform) => servers[firstWhere(ends.length, (i) => ends[i]! > uniform * total)];
}
