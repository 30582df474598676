/**
 * Computes the causal past of each operation from lanes and links, and finds cycles.
 *
 * Each operation has a vector clock (F. Mattern, 1988; C. Fidge, 1988). An operation that has no new dependency on
 * another lane shares the clock of its predecessor. Time and memory are O(distinct clocks × lanes).
 */
import { sortByNode } from '../components.js';
import { NONE } from '../sessions/history.js';
import type { Lanes, Link } from './lanes.js';

export interface Past {
  readonly kind: 'past';
  /** Whether `a` is in the past of `b`; both must have taken effect. */
  before(a: number, b: number): boolean;
  /** A fast pre-check for `before`. If it returns true, `a` is not in the causal past of `b`. */
  cannotBeBefore(a: number, b: number): boolean;
  /** How many leading operations of a lane are in the past of `b`. */
  reach(b: number, lane: number): number;
}

/** A cycle in the causal order: each operation precedes the next. */
export interface Cycle {
  readonly kind: 'cycle';
  readonly nodes: readonly number[];
}

export interface TooLarge {
  readonly kind: 'too large';
}

/** The maximum number of counters in all vector clocks together. They take about 500 MB. */
export const CLOCKS_MAX = 128_000_000;

/** Computes the causal past of each operation. Ignores links from or to operations that did not take effect. */
export function pastOf(
  lanes: Lanes,
  links: readonly Link[],
  clocksMax = CLOCKS_MAX,
): Past | Cycle | TooLarge {
  const { lane, place, auxiliaryFrom: width } = lanes;
  const incoming = incomingOf(lanes, links);
  const clocks = createClocks(width, lanes.nodes);
  const clockOf = new Int32Array(lanes.nodes);
  const reach = (b: number, l: number) => (lane[b] === l ? place[b]! : clocks.get(clockOf[b]!, l));
  const forwards = isForwards(incoming);
  const cannotBeBefore = (a: number, b: number) => forwards && a >= b;
  const before = (a: number, b: number) => place[a]! < reach(b, lane[a]!);
  const learn = (node: number, known: number): number => {
    let clock = known;
    for (let e = incoming.starts[node]!; e < incoming.starts[node + 1]!; e++) {
      const other = incoming.from[e]!;
      const l = lane[other]!;
      if (l === lane[node] || (l < width && clocks.get(clock, l) > place[other]!)) continue;
      if (clock === known) clock = clocks.copy(known);
      clocks.join(clock, clockOf[other]!);
      if (l < width) clocks.raise(clock, l, place[other]! + 1);
    }
    return clock;
  };
  const walk = (forwards ? walkForwards : walkLanes)(lanes, incoming, (node, previous) => {
    clockOf[node] = learn(node, previous === NONE ? 0 : clockOf[previous]!);
    return clocks.held() <= clocksMax;
  });
  if (walk === 'stopped') return { kind: 'too large' };
  return walk === 'done' ? { kind: 'past', before, cannotBeBefore, reach } : { kind: 'cycle', nodes: walk };
}

/** Finds a cycle formed by the lanes and links, in linear time and without vector clocks. */
export function findCycle(lanes: Lanes, links: readonly Link[]): readonly number[] | undefined {
  const walk = walkLanes(lanes, incomingOf(lanes, links), () => true);
  return typeof walk === 'string' ? undefined : walk;
}

/** The links, grouped by the operation that they lead to. */
interface Incoming {
  readonly from: Int32Array;
  /** Index of the first link of each operation, with one more entry at the end. */
  readonly starts: Int32Array;
}

function incomingOf({ nodes, lane, branches }: Lanes, links: readonly Link[]): Incoming {
  const counts = ({ from, to }: Link) => from !== to && lane[from] !== NONE && lane[to] !== NONE;
  const all = [...branches, ...links].filter(counts);
  const { first, order } = sortByNode(
    nodes,
    all.map(({ to }) => to),
  );
  return { from: order.map((e) => all[e]!.from), starts: first };
}

/** Whether all links lead from earlier to later invocations, which is the usual case. */
function isForwards({ from, starts }: Incoming): boolean {
  for (let node = 0; node + 1 < starts.length; node++)
    for (let e = starts[node]!; e < starts[node + 1]!; e++) if (from[e]! >= node) return false;
  return true;
}

/** Visits operations in invocation order, which is topological if all links point forwards. */
function walkForwards({ nodes, lane, place, lanes }: Lanes, _: Incoming, visit: Visit): 'done' | 'stopped' {
  for (let node = 0; node < nodes; node++) {
    if (lane[node] === NONE) continue;
    const previous = place[node] === 0 ? NONE : lanes[lane[node]!]![place[node]! - 1]!;
    if (!visit(node, previous)) return 'stopped';
  }
  return 'done';
}

/** A callback that visits an operation and returns whether the traversal should continue. */
type Visit = (node: number, previous: number) => boolean;

/**
 * Visits operations in topological order. Each lane advances until it must wait for an operation of another lane. If no
 * lane can advance, the lanes wait for each other, and the function returns that cycle.
 */
function walkLanes(
  { nodes, lane, lanes }: Lanes,
  { from, starts }: Incoming,
  visit: Visit,
): 'done' | 'stopped' | readonly number[] {
  const done = new Uint8Array(nodes);
  const next = new Int32Array(lanes.length);
  /** For each operation, a linked list of the lanes that wait for it. */
  const waiting = new Int32Array(nodes).fill(NONE);
  const alsoWaiting = new Int32Array(lanes.length).fill(NONE);
  const awaited = new Int32Array(lanes.length).fill(NONE);
  const missing = (node: number): number => {
    for (let e = starts[node]!; e < starts[node + 1]!; e++) if (done[from[e]!] === 0) return from[e]!;
    return NONE;
  };
  const ready = lanes.map((_, l) => lanes.length - 1 - l);
  for (let l = ready.pop(); l !== undefined; l = ready.pop()) {
    const own = lanes[l]!;
    awaited[l] = NONE;
    while (next[l]! < own.length) {
      const node = own[next[l]!]!;
      const other = missing(node);
      if (other !== NONE) {
        awaited[l] = other;
        alsoWaiting[l] = waiting[other]!;
        waiting[other] = l;
        break;
      }
      if (!visit(node, next[l] === 0 ? NONE : own[next[l]! - 1]!)) return 'stopped';
      done[node] = 1;
      next[l]!++;
      for (let w = waiting[node]!; w !== NONE; w = alsoWaiting[w]!) ready.push(w);
    }
  }
  const stuck = lanes.findIndex((own, l) => next[l]! < own.length);
  return stuck === NONE ? 'done' : cycleFrom(stuck);

  /** Follows the wait-for relation between lanes until a lane repeats. */
  function cycleFrom(first: number): readonly number[] {
    const seen: number[] = [];
    let l = first;
    while (!seen.includes(l)) {
      seen.push(l);
      l = lane[awaited[l]!]!;
    }
    const round = seen.slice(seen.indexOf(l));
    // Reverse the cycle, so that each awaited operation comes before the operation that waits for it.
    return round
      .flatMap((each) => {
        const waits = lanes[each]![next[each]!]!;
        return [waits, awaited[each]!];
      })
      .reverse()
      .filter((node, i, all) => node !== all.at(i - 1));
  }
}

interface Clocks {
  /** Total number of counters in all clocks. */
  held(): number;
  /** Copies a clock and returns the number of the copy. */
  copy(clock: number): number;
  get(clock: number, counter: number): number;
  /** Raises a counter to at least `to`. */
  raise(clock: number, counter: number, to: number): void;
  /** Raises each counter of `clock` to at least the corresponding counter of `other`. */
  join(clock: number, other: number): void;
}

const BLOCK = 1 << 20;

/** Creates the storage with clock 0, whose counters are all zero. At most `copiesMax` further clocks can be added. */
function createClocks(counters: number, copiesMax: number): Clocks {
  const perBlock = Math.max(1, Math.min(Math.floor(BLOCK / Math.max(1, counters)), copiesMax + 1));
  const size = perBlock * counters;
  const blocks = [new Int32Array(size)];
  let count = 1;
  const blockOf = (clock: number) => blocks[Math.floor(clock / perBlock)]!;
  const placeOf = (clock: number) => (clock % perBlock) * counters;
  return {
    held: () => count * counters,
    copy(clock) {
      const made = count++;
      if (made % perBlock === 0) blocks.push(new Int32Array(size));
      const from = placeOf(clock);
      blockOf(made).set(blockOf(clock).subarray(from, from + counters), placeOf(made));
      return made;
    },
    get: (clock, counter) => blockOf(clock)[placeOf(clock) + counter]!,
    raise(clock, counter, to) {
      const at = placeOf(clock) + counter;
      const block = blockOf(clock);
      if (block[at]! < to) block[at] = to;
    },
    join(clock, other) {
      const own = blockOf(clock);
      const theirs = blockOf(other);
      const to = placeOf(clock);
      const from = placeOf(other);
      for (let i = 0; i < counters; i++)
        if (theirs[from + i]! > own[to + i]!) own[to + i] = theirs[from + i]!;
    },
  };
}
