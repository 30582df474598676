/**
 * Finds short cycles through an edge of a given kind, by breadth-first search within a budget.
 *
 * A cycle consists of one closing edge and a path of other edges. If the closing edge and the path are restricted to
 * different kinds, the cycle has exactly one edge of the closing kind.
 */
import { pushTo } from '../../../kernel/collect.js';
import { components } from '../components.js';
import type { Graph, Marks } from './graph.js';

/** Once a cycle is known, the search for a shorter one may examine each edge this many times on average. */
const FURTHER_PASSES = 200;

export interface Budget {
  /** Remaining number of edges to examine. */
  steps: number;
}

export interface CycleQuery {
  readonly marks: Marks;
  /** The dependency kinds allowed for the closing edge, and the kinds allowed for the other edges. */
  readonly closing: number;
  readonly path: number;
  /** Whether a cycle is acceptable. */
  readonly accepts: (cycle: readonly number[]) => boolean;
}

/** `found` contains the consecutive edges of a cycle. `timeout` means that a cycle may still exist. */
export type CycleSearchResult =
  | { readonly kind: 'found'; readonly cycle: readonly number[] }
  | { readonly kind: 'none' }
  | { readonly kind: 'timeout' };

export function shortestCycle(graph: Graph, query: CycleQuery, given: Budget): CycleSearchResult {
  const { marks, closing, path } = query;
  const mark = graph[marks];
  const { of } = components(graph, mark, path);
  // An edge from a to b can close a cycle only if b can reach a. Skip the edge if the topological order rules that out.
  const closers = new Map<number, number[]>();
  const source = sources(graph);
  for (let e = 0; e < graph.target.length; e++) {
    const a = source[e]!;
    const b = graph.target[e]!;
    if ((mark[e]! & closing) === 0 || of[b]! < of[a]!) continue;
    pushTo(closers, b, e);
  }
  const seen = new Int32Array(graph.nodes).fill(-1);
  const arrived = new Int32Array(graph.nodes);
  const depth = new Int32Array(graph.nodes);
  const queue = new Int32Array(graph.nodes);
  const closer = new Int32Array(graph.nodes).fill(-1);
  let best: readonly number[] | undefined;
  let budget = given;
  for (const [b, edges] of closers) {
    if (best?.length === 2) break;
    if (budget.steps <= 0) return best === undefined ? { kind: 'timeout' } : { kind: 'found', cycle: best };
    const found = searchFrom(b, edges, best === undefined ? Infinity : best.length);
    if (found === undefined || !query.accepts(found)) continue;
    // A shorter cycle changes no verdict, so it must not use up the budget of other searches.
    if (best === undefined) budget = { steps: FURTHER_PASSES * graph.target.length };
    best = found;
  }
  if (best !== undefined) return { kind: 'found', cycle: best };
  return { kind: budget.steps <= 0 ? 'timeout' : 'none' };

  /** The shortest path from b to the source of one of the edges, followed by that edge. */
  function searchFrom(b: number, edges: readonly number[], limit: number): readonly number[] | undefined {
    let lowest = of[b]!;
    for (const e of edges) {
      const a = source[e]!;
      closer[a] = e;
      if (of[a]! < lowest) lowest = of[a]!;
    }
    let goal = -1;
    let head = 0;
    let tail = 0;
    queue[tail++] = b;
    seen[b] = b;
    depth[b] = 1;
    while (head < tail && goal === -1) {
      const n = queue[head++]!;
      if (closer[n] !== -1) {
        goal = n;
        break;
      }
      if (depth[n]! + 1 >= limit) continue;
      const end = graph.first[n + 1]!;
      budget.steps -= end - graph.first[n]!;
      for (let e = graph.first[n]!; e < end; e++) {
        const to = graph.target[e]!;
        if ((mark[e]! & path) === 0 || seen[to] === b || of[to]! < lowest) continue;
        seen[to] = b;
        arrived[to] = e;
        depth[to] = depth[n]! + 1;
        queue[tail++] = to;
      }
      if (budget.steps <= 0) break;
    }
    const cycle: number[] = [];
    if (goal !== -1) {
      for (let n = goal; n !== b; n = source[arrived[n]!]!) cycle.push(arrived[n]!);
      cycle.push(closer[goal]!);
      cycle.reverse();
    }
    for (const e of edges) closer[source[e]!] = -1;
    return goal === -1 ? undefined : cycle;
  }
}

/** Source node of each edge. */
function sources(graph: Graph): Int32Array {
  const source = new Int32Array(graph.target.length);
  for (let n = 0; n < graph.nodes; n++) {
    source.fill(n, graph.first[n]!, graph.first[n + 1]!);
  }
  return source;
}
