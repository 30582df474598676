/** Gives each node of a graph a rank, so that arrows are short and no rank is much wider than a limit. */
import { sumOf } from '../../../src/kernel/collect.js';

/** An edge of a graph without cycles. */
export interface Arc {
  readonly from: number;
  readonly to: number;
}

const MOVES_PER_NODE = 250;
/** Each move takes a time in proportion to the graph, so a large graph gets no more time than one of 64 nodes. */
const MOVES_MAX = 32 * MOVES_PER_NODE;
const NODE_MOVES_MAX = 64 * MOVES_MAX;
/** The cost of each rank, and of each pixel beyond the width limit. An arrow costs 1 for each rank that it spans. */
const RANK_COST = 2;
const EXCESS_COST = 0.05;

/**
 * The exact problem is NP-hard, so this searches by threshold accepting (Dueck and Scheuer, 1990): it moves one node at a
 * time, and tolerates a worse result less and less. The moves are the same in every call.
 *
 * @param widths the room that each node takes in its rank; `lane` is the room for an arrow that passes through
 */
export function ranked(
  widths: readonly number[],
  arcs: readonly Arc[],
  lane: number,
  limit: number,
): readonly number[] {
  const callers = widths.map((_, i) => arcs.filter(({ to }) => to === i).map(({ from }) => from));
  const callees = widths.map((_, i) => arcs.filter(({ from }) => from === i).map(({ to }) => to));
  /** Moves a node, and pushes its callers up and its callees down as far as necessary. */
  const move = (ranks: number[], node: number, rank: number) => {
    ranks[node] = rank;
    for (const to of callees[node]!) if (ranks[to]! <= rank) move(ranks, to, rank + 1);
    for (const from of callers[node]!) if (ranks[from]! >= rank) move(ranks, from, rank - 1);
  };
  const costOf = (ranks: readonly number[]) => {
    const first = Math.min(...ranks);
    const used = Array<number>(Math.max(...ranks) - first + 1).fill(0);
    let cost = RANK_COST * used.length;
    for (let i = 0; i < ranks.length; i++) {
      used[ranks[i]! - first]! += widths[i]!;
      // Prefer the first rank for clients, because readers look for them there.
      if (callers[i]!.length === 0) cost += 0.4 * (ranks[i]! - first);
    }
    for (const { from, to } of arcs) {
      cost += ranks[to]! - ranks[from]!;
      for (let rank = ranks[from]! + 1; rank < ranks[to]!; rank++) used[rank - first]! += lane;
    }
    return cost + EXCESS_COST * sumOf(used, (width) => Math.max(0, width - limit));
  };
  if (widths.length === 0) return [];
  const start = widths.map(() => 0);
  for (const node of widths.keys()) move(start, node, start[node]!);
  let current = { ranks: start, cost: costOf(start) };
  let best = current;
  // Park and Miller's generator.
  let state = 1;
  const below = (bound: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
  const moves = Math.min(MOVES_MAX, MOVES_PER_NODE * widths.length, NODE_MOVES_MAX / widths.length);
  for (let i = 0; i < moves; i++) {
    const ranks = [...current.ranks];
    const node = below(ranks.length);
    const other = below(ranks.length);
    const rank = ranks[node]!;
    const swaps = below(3) === 0;
    move(ranks, node, swaps ? ranks[other]! : rank + [-2, -1, 1, 2][below(4)]!);
    if (swaps) move(ranks, other, rank);
    const cost = costOf(ranks);
    if (cost <= current.cost + 3 * (1 - i / moves)) current = { ranks, cost };
    if (cost < best.cost) best = current;
  }
  const used = [...new Set(best.ranks)].sort((a, b) => a - b);
  return best.ranks.map((rank) => used.indexOf(rank));
}
