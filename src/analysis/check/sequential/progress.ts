/** Tracks how many operations of each session the search has ordered so far, with support for backtracking. */
import type { Lanes, Link } from '../causes/lanes.js';
import { sortByNode } from '../components.js';
import { NONE } from '../sessions/history.js';

export interface Progress {
  /** Returns the next operation of each lane, unless that operation still waits for another operation. */
  heads(): number[];
  take(node: number): void;
  /** Undoes the last operation. */
  undo(node: number): void;
  /** Number of required operations that remain. */
  left(): number;
  /** Returns a key that is the same for two search states if and only if all lanes are at the same positions. */
  key(): string;
}

export function createProgress(
  { nodes, lane, lanes, branches }: Lanes,
  links: readonly Link[],
  mustHappen: (node: number) => boolean,
): Progress {
  const next = new Int32Array(lanes.length);
  /** For each operation, the number of operations that it waits for, not counting its predecessors in its lane. */
  const waits = new Int32Array(nodes);
  const before = [...branches, ...links].filter(
    ({ from, to }) => from !== to && lane[from] !== NONE && lane[to] !== NONE,
  );
  for (const { to } of before) waits[to]!++;
  const { first, order } = sortByNode(
    nodes,
    before.map(({ from }) => from),
  );
  let left = lanes.reduce((sum, own) => sum + own.filter(mustHappen).length, 0);
  const move = (node: number, by: 1 | -1) => {
    next[lane[node]!]! += by;
    if (mustHappen(node)) left -= by;
    for (let e = first[node]!; e < first[node + 1]!; e++) waits[before[order[e]!]!.to]! -= by;
  };
  return {
    heads() {
      const found: number[] = [];
      for (let l = 0; l < lanes.length; l++) {
        const node = lanes[l]![next[l]!];
        if (node !== undefined && waits[node] === 0) found.push(node);
      }
      return found;
    },
    take: (node) => move(node, 1),
    undo: (node) => move(node, -1),
    left: () => left,
    key: () => next.join(' '),
  };
}
