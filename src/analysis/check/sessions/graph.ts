/**
 * A graph of ordering constraints between versions. A cycle in it is a contradiction.
 *
 * Nodes are numbers. An edge has two nodes, a reason, and the operation that is the evidence for it. Finding a
 * contradiction takes time linear in the number of edges.
 */
import { components, sortByNode } from '../components.js';

/** Why one version comes before another. */
const REASONS = [
  /** No version is before the initial value. */
  'first',
  /** The same session wrote both in this order. */
  'wrote both',
  /** A session had seen one version when it wrote the other. */
  'saw before writing',
  /** A compare-and-set replaced one version by the other. */
  'replaced',
  /** A read lists the two versions in this order. */
  'listed',
  /** The longest read contains the first version and lacks the second. */
  'lacking',
  /** The order is known, for example from a simulator. */
  'known',
  /** The session guarantee requires this order. */
  'wanted',
] as const;
type Reason = (typeof REASONS)[number];
const WANTED = REASONS.indexOf('wanted');

export interface Edge {
  readonly from: number;
  readonly to: number;
  readonly reason: Reason;
  /** The operation that is the evidence for this edge. */
  readonly by: number;
}

export interface Graph {
  add(from: number, to: number, reason: Reason, by: number): void;
  /**
   * Finds a cycle that contains an edge required by the guarantee, or returns `undefined`. The cycle starts with its
   * latest required edge. If there are several cycles, a short cycle among the earliest operations is preferred.
   */
  contradiction(when: (operation: number) => number): readonly Edge[] | undefined;
}

/** Maximum number of required edges to try for the shortest cycle. */
const TRIED_MAX = 16;

export function createGraph(nodes: number): Graph {
  const from: number[] = [];
  const to: number[] = [];
  const reasons: number[] = [];
  const by: number[] = [];
  const edge = (e: number): Edge => ({
    from: from[e]!,
    to: to[e]!,
    reason: REASONS[reasons[e]!]!,
    by: by[e]!,
  });
  return {
    add(a, b, reason, operation) {
      from.push(a);
      to.push(b);
      reasons.push(REASONS.indexOf(reason));
      by.push(operation);
    },
    contradiction(when) {
      const leaving = sortByNode(nodes, from);
      const target = leaving.order.map((e) => to[e]!);
      const component = components({ nodes, first: leaving.first, target }).of;
      const suspects: number[] = [];
      for (let e = 0; e < from.length; e++) {
        if (reasons[e] === WANTED && component[from[e]!] === component[to[e]!]) suspects.push(e);
      }
      suspects.sort((a, b) => when(by[a]!) - when(by[b]!) || a - b);
      let best: readonly number[] | undefined;
      for (const e of suspects.slice(0, TRIED_MAX)) {
        const back = shortestPath(to[e]!, from[e]!, { from, to, component, leaving });
        if (best === undefined || back.length + 1 < best.length) best = [e, ...back];
      }
      if (best === undefined) return undefined;
      const cycle = best.map(edge);
      const wanted = cycle.filter(({ reason }) => reason === 'wanted');
      const last = wanted.reduce((latest, each) => (when(each.by) > when(latest.by) ? each : latest));
      const first = cycle.indexOf(last);
      return [...cycle.slice(first), ...cycle.slice(0, first)];
    },
  };
}

interface Inside {
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly component: Int32Array;
  readonly leaving: ReturnType<typeof sortByNode>;
}

/** Edges of a shortest path between two nodes of one component. */
function shortestPath(
  source: number,
  goal: number,
  { from, to, component, leaving }: Inside,
): readonly number[] {
  /** The edge through which each node was reached. */
  const reached = new Map<number, number>();
  const queue = source === goal ? [] : [source];
  for (let at = 0; at < queue.length && !reached.has(goal); at++) {
    const node = queue[at]!;
    for (let i = leaving.first[node]!; i < leaving.first[node + 1]!; i++) {
      const e = leaving.order[i]!;
      const target = to[e]!;
      if (component[target] !== component[source] || target === source || reached.has(target)) continue;
      reached.set(target, e);
      queue.push(target);
    }
  }
  const path: number[] = [];
  for (let node = goal; node !== source; node = from[path.at(-1)!]!) path.push(reached.get(node)!);
  return path.reverse();
}
