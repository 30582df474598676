/**
 * Random choice by weight, and the power of d choices without replacement.
 *
 * M. Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", IEEE TPDS 12(10), 2001.
 */
import { countHolding } from '../../kernel/collect.js';
import { type Candidate, isBusier, type Picker } from './picker.js';

/** How often to sample from all servers before falling back to the slower method of listing the allowed servers. */
const DRAWS_MAX = 4;

/**
 * Picks the least busy of `choices` distinct random servers. If they are equally busy, `tie` selects the first or the
 * last one drawn. nginx selects the last, which tends to have a lower weight, because servers are drawn by weight.
 */
export function powerOfChoices<S extends Candidate>(
  servers: readonly S[],
  choices: number,
  tie: 'first' | 'last',
  random: () => number,
): Picker<S> {
  let any: ((uniform: number) => S | undefined) | undefined;
  /** For each server, the sequence number of the last pick that sampled it. This prevents sampling a server twice. */
  const drawnIn = servers.map(() => 0);
  let picks = 0;
  const isNew = ({ index }: S): boolean => drawnIn[index] !== picks;
  const drawFromList = (allowed: (server: S) => boolean): S | undefined =>
    byWeight(servers.filter((server) => allowed(server) && isNew(server)))(random());
  const draw = (allowed: (server: S) => boolean): S | undefined => {
    any ??= byWeight(servers);
    for (let i = 0; i < DRAWS_MAX; i++) {
      const server = any(random());
      if (server !== undefined && allowed(server) && isNew(server)) return server;
    }
    return drawFromList(allowed);
  };
  return {
    pick(allowed) {
      picks++;
      let best: S | undefined;
      for (let i = 0; i < choices; i++) {
        const next = draw(allowed);
        if (next === undefined) break;
        drawnIn[next.index] = picks;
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
  if (total > 0 && servers.every(({ weight }) => weight === servers[0]!.weight))
    return (uniform) => servers[Math.floor(uniform * servers.length)];
  return (uniform) => servers[countHolding(ends.length, (i) => ends[i]! <= uniform * total)];
}
