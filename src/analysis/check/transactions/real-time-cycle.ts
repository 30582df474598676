/**
 * Finds the shortest cycle that real time closes: a path of dependencies to a transaction that had completed before the
 * first one began. The graph has only the direct steps of real time, so its own paths overstate the length of such a cycle.
 *
 * One such link is enough. If a cycle has two, one of them can reach the target of the other, which gives a shorter cycle.
 */
import type { Transaction } from '../../history/transaction.js';
import { type Graph, REALTIME, RW, WR, WW } from './graph.js';
import type { Link } from './search.js';
import type { Budget } from './shortest.js';

/** @param limit only cycles with fewer links are wanted */
export function realTimeCycle(
  parts: readonly Graph[],
  transactions: readonly Transaction[],
  limit: number,
  accepts: (links: readonly Link[]) => boolean,
  budget: Budget,
): readonly Link[] | undefined {
  for (let length = 2; length < limit; length++)
    for (const part of parts)
      for (let first = 0; first < part.nodes && budget.steps > 0; first++) {
        const from = part.node[first]!;
        for (const path of pathsFrom(part, first, length - 1, budget)) {
          const { to } = path.at(-1)!;
          const { outcome, end } = transactions[to]!;
          if (outcome !== 'ok' || end >= transactions[from]!.start) continue;
          const links = [...path, { from: to, to: from, kind: REALTIME, edge: -1 }];
          if (accepts(links)) return links;
        }
      }
  return undefined;
}

/** The shortest paths of dependencies from a node that have exactly this length. */
function pathsFrom(part: Graph, first: number, length: number, budget: Budget): Iterable<readonly Link[]> {
  const seen = new Set([first]);
  let paths = new Map<number, readonly Link[]>([[first, []]]);
  for (let depth = 0; depth < length && budget.steps > 0; depth++) {
    const longer = new Map<number, readonly Link[]>();
    for (const [node, path] of paths)
      for (let e = part.first[node]!; e < part.first[node + 1]!; e++) {
        const next = part.target[e]!;
        const kind = part.kind[e]!;
        budget.steps--;
        if ((kind & (WW | WR | RW)) === 0 || seen.has(next)) continue;
        seen.add(next);
        longer.set(next, [
          ...path,
          { from: part.node[node]!, to: part.node[next]!, kind, edge: part.edge[e]! },
        ]);
      }
    paths = longer;
  }
  return paths.values();
}
