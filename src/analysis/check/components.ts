/** Graphs in typed arrays, and their strongly connected components. */
import { pushTo } from '../../kernel/collect.js';

/** Successors of node `n` are `target[first[n]]` up to `target[first[n + 1] - 1]`. */
export interface Successors {
  readonly nodes: number;
  readonly first: Int32Array;
  readonly target: Int32Array;
}

/** Sorts edges by one of their endpoints. The edges of node `n` start at index `first[n]`. */
export function sortByNode(
  nodes: number,
  ends: ArrayLike<number>,
): { readonly first: Int32Array; readonly order: Int32Array } {
  const first = new Int32Array(nodes + 1);
  for (let e = 0; e < ends.length; e++) first[ends[e]! + 1]!++;
  for (let n = 0; n < nodes; n++) first[n + 1]! += first[n]!;
  const next = first.slice();
  const order = new Int32Array(ends.length);
  for (let e = 0; e < ends.length; e++) order[next[ends[e]!]!++] = e;
  return { first, order };
}

export interface Components {
  readonly count: number;
  /** Component of each node, in reverse topological order: edges never lead to a higher number. */
  readonly of: Int32Array;
  readonly size: Int32Array;
}

/**
 * Finds strongly connected components (Tarjan 1972). Avoids recursion, because long chains would overflow the stack. If
 * `mark` is given, only edges whose mark has one of `bits` are followed.
 */
export function components({ nodes, first, target }: Successors, mark?: Uint8Array, bits = 0): Components {
  const of = new Int32Array(nodes).fill(-1);
  const size: number[] = [];
  const order = new Int32Array(nodes).fill(-1);
  const low = new Int32Array(nodes);
  const nextEdge = first.slice(0, nodes);
  const path = new Int32Array(nodes);
  const open = new Int32Array(nodes);
  let visited = 0;
  let depth = -1;
  let opened = 0;
  const enter = (n: number) => {
    order[n] = low[n] = visited++;
    open[opened++] = n;
    path[++depth] = n;
  };
  const leave = (n: number) => {
    if (low[n] === order[n]) {
      const end = opened;
      do of[open[--opened]!] = size.length;
      while (open[opened] !== n);
      size.push(end - opened);
    }
    const parent = path[--depth];
    if (parent !== undefined && low[n]! < low[parent]!) low[parent] = low[n]!;
  };
  for (let root = 0; root < nodes; root++) {
    if (order[root] !== -1) continue;
    enter(root);
    while (depth >= 0) {
      const n = path[depth]!;
      const e = nextEdge[n]!;
      if (e === first[n + 1]) {
        leave(n);
        continue;
      }
      nextEdge[n] = e + 1;
      if (mark !== undefined && (mark[e]! & bits) === 0) continue;
      const to = target[e]!;
      if (order[to] === -1) enter(to);
      else if (of[to] === -1 && order[to]! < low[n]!) low[n] = order[to]!;
    }
  }
  return { count: size.length, of, size: Int32Array.from(size) };
}

/** Lists the nodes of each component that has more than one node, in ascending order. */
export function cyclicMembers({ of, size }: Components): readonly (readonly number[])[] {
  const members = new Map<number, number[]>();
  for (const [n, component] of of.entries()) if (size[component]! > 1) pushTo(members, component, n);
  return [...members.values()];
}
