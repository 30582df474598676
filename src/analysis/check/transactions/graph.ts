/**
 * Dependency graphs of transactions. They are stored in typed arrays, because a hundred thousand transactions have
 * several million dependencies.
 */
import { type Successors, sortByNode } from '../components.js';

/** Kinds of dependencies, one bit each. Write-write: T2 overwrote a version of T1. */
export const WW = 1;
export const WR = 2;
/** Read-write (anti-dependency): T2 overwrote the version that T1 read. */
export const RW = 4;
export const PROCESS = 8;
export const REALTIME = 16;
export const KINDS = [WW, WR, RW, PROCESS, REALTIME] as const;

/** Dependencies with their reasons: a key, and the versions before and after. */
export interface Edges {
  readonly length: number;
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly kind: Int32Array;
  readonly key: Int32Array;
  readonly before: Int32Array;
  readonly after: Int32Array;
  /** The number of anti-dependencies that were dropped because the limit was reached. */
  readonly omitted: number;
}

/** Maximum number of anti-dependencies. Without a limit, there could be one for every reader and later writer. */
const ANTI_DEPENDENCIES_MAX = 4_000_000;

export interface EdgeCollector {
  /** Adds a dependency, unless both transactions are the same. */
  add(from: number, to: number, kind: number, key: number, before: number, after: number): void;
  finish(): Edges;
}

type Columns = Omit<Edges, 'length' | 'omitted'>;

/** Allocates columns of the given length and copies the existing data into them. */
function columnsOf(length: number, known?: Columns): Columns {
  const column = (name: keyof Columns) => {
    const made = new Int32Array(length);
    if (known !== undefined) made.set(known[name]);
    return made;
  };
  const ends = { from: column('from'), to: column('to'), kind: column('kind') };
  return { ...ends, key: column('key'), before: column('before'), after: column('after') };
}

/** @param expected approximate number of edges */
export function createEdgeCollector(expected = 1024): EdgeCollector {
  let columns = columnsOf(Math.max(1, expected));
  let length = 0;
  let antis = 0;
  return {
    add(from, to, kind, key, before, after) {
      if (from === to || (kind === RW && ++antis > ANTI_DEPENDENCIES_MAX)) return;
      if (length === columns.from.length) columns = columnsOf(2 * length, columns);
      columns.from[length] = from;
      columns.to[length] = to;
      columns.kind[length] = kind;
      columns.key[length] = key;
      columns.before[length] = before;
      columns.after[length] = after;
      length++;
    },
    finish: () => ({ length, ...columns, omitted: Math.max(0, antis - ANTI_DEPENDENCIES_MAX) }),
  };
}

export interface Graph extends Successors {
  /** All kinds of dependencies between the two nodes. */
  readonly kinds: Uint8Array;
  /** For each edge, the kind of dependency that explanations use. */
  readonly kind: Uint8Array;
  /** The corresponding node or edge of the graph from which this one was derived. */
  readonly node: Int32Array;
  readonly edge: Int32Array;
}

/** Selects whether a search filters edges by all their dependency kinds, or only by the primary kind. */
export type Marks = 'kinds' | 'kind';

/**
 * Builds a graph with at most one edge from one node to another. An edge with several dependencies is explained by the
 * kind that comes first in `priority`.
 */
export function buildGraph(nodes: number, edges: Edges, priority: readonly number[]): Graph {
  const rank = new Uint8Array(32).fill(255);
  for (const [at, kind] of priority.entries()) rank[kind] = at;
  const { first, order } = sortByNode(nodes, edges.from.subarray(0, edges.length));
  const target = new Int32Array(edges.length);
  const edge = new Int32Array(edges.length);
  const kinds = new Uint8Array(edges.length);
  const kind = new Uint8Array(edges.length);
  // Index of the edge from the current node to each other one.
  const place = new Int32Array(nodes).fill(-1);
  let count = 0;
  for (let n = 0, at = 0; n < nodes; n++) {
    const end = first[n + 1]!;
    const start = count;
    for (; at < end; at++) {
      const i = order[at]!;
      const to = edges.to[i]!;
      const bit = edges.kind[i]!;
      const known = place[to]!;
      if (known < start) {
        place[to] = count;
        target[count] = to;
        edge[count] = i;
        kinds[count] = bit;
        kind[count++] = bit;
        continue;
      }
      kinds[known] = kinds[known]! | bit;
      if (rank[bit]! < rank[kind[known]!]!) {
        kind[known] = bit;
        edge[known] = i;
      }
    }
    first[n] = start;
  }
  first[nodes] = count;
  return {
    nodes,
    first,
    target: target.slice(0, count),
    kinds: kinds.slice(0, count),
    kind: kind.slice(0, count),
    node: Int32Array.from({ length: nodes }, (_, n) => n),
    edge: edge.slice(0, count),
  };
}

/** Extracts the subgraph that a set of nodes induces. */
export function inducedSubgraph(graph: Graph, members: readonly number[], numberOf: Int32Array): Graph {
  for (const [at, n] of members.entries()) numberOf[n] = at;
  const chosen: number[] = [];
  const first = new Int32Array(members.length + 1);
  for (const [at, n] of members.entries()) {
    for (let e = graph.first[n]!; e < graph.first[n + 1]!; e++) {
      if (numberOf[graph.target[e]!]! !== -1) chosen.push(e);
    }
    first[at + 1] = chosen.length;
  }
  const part: Graph = {
    nodes: members.length,
    first,
    target: Int32Array.from(chosen, (e) => numberOf[graph.target[e]!]!),
    kinds: Uint8Array.from(chosen, (e) => graph.kinds[e]!),
    kind: Uint8Array.from(chosen, (e) => graph.kind[e]!),
    node: Int32Array.from(members),
    edge: Int32Array.from(chosen, (e) => graph.edge[e]!),
  };
  for (const n of members) numberOf[n] = -1;
  return part;
}

/**
 * Builds a graph without consecutive anti-dependencies, in which any cycle violates snapshot isolation (Cerone and
 * Gotsman 2016). Each node exists twice. Anti-dependencies lead to `n + nodes`, which has no outgoing anti-dependency,
 * and all other edges lead to `n`.
 */
export function alternating(graph: Graph, marks: Marks, plain: number): Graph {
  const { nodes } = graph;
  const mark = graph[marks];
  const first = new Int32Array(2 * nodes + 1);
  // An edge that is both an anti-dependency and another dependency is copied twice from `n` and once from `n + nodes`.
  const target = new Int32Array(3 * graph.target.length);
  const kinds = new Uint8Array(target.length);
  const edge = new Int32Array(target.length);
  let count = 0;
  for (let state = 0; state < 2 * nodes; state++) {
    const n = state % nodes;
    for (let e = graph.first[n]!; e < graph.first[n + 1]!; e++) {
      const kind = mark[e]!;
      const to = graph.target[e]!;
      if ((kind & plain) !== 0) {
        target[count] = to;
        kinds[count] = kind & plain;
        edge[count++] = e;
      }
      if (state === n && (kind & RW) !== 0) {
        target[count] = to + nodes;
        kinds[count] = RW;
        edge[count++] = e;
      }
    }
    first[state + 1] = count;
  }
  const used = kinds.subarray(0, count);
  return {
    nodes: 2 * nodes,
    first,
    target: target.subarray(0, count),
    kinds: used,
    kind: used,
    node: Int32Array.from({ length: 2 * nodes }, (_, state) => state % nodes),
    edge: edge.subarray(0, count),
  };
}
