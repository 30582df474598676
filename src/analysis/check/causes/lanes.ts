/**
 * Arranges operations in lanes. A lane is a sequence of operations that belong to one session and certainly took effect.
 *
 * An operation with an unknown outcome counts only if another operation saw its result. It may have taken effect at any
 * time after its invocation, so it is not ordered before the rest of its session. It therefore ends its lane, and the
 * session continues in a new lane.
 */
import { sumOf } from '../../../kernel/collect.js';
import { NONE, type SessionHistory } from '../sessions/history.js';

/** An ordering constraint between two operations that does not come from session order. */
export interface Link {
  readonly from: number;
  readonly to: number;
  /** Set if the consistency model implies the link. Otherwise the link means that `to` saw what `from` wrote. */
  readonly forced?: true;
}

export interface Lanes {
  /** Number of operations. */
  readonly nodes: number;
  /** The lane of each operation ({@link NONE} if it did not take effect), and its index within that lane. */
  readonly lane: Int32Array;
  readonly place: Int32Array;
  readonly lanes: readonly (readonly number[])[];
  /**
   * The index of the first auxiliary lane. Auxiliary lanes belong to no session, so vector clocks have no counter for
   * them, but causality still passes through them.
   */
  readonly auxiliaryFrom: number;
  /** Links that mark where a lane branches off from the middle of another lane. */
  readonly branches: readonly Link[];
}

/** Arranges the operations in lanes. `happened` marks each operation that certainly took effect. */
export function lanesOf(history: SessionHistory, happened: Uint8Array): Lanes {
  const { operations, session } = history;
  const nodes = operations.length;
  const lane = new Int32Array(nodes).fill(NONE);
  const place = new Int32Array(nodes);
  const lanes: number[][] = [];
  const branches: Link[] = [];
  const open = new Int32Array(history.sessions).fill(NONE);
  const responded = new Int32Array(history.sessions).fill(NONE);
  for (let i = 0; i < nodes; i++) {
    if (happened[i] === 0) continue;
    const s = session[i]!;
    if (open[s] === NONE) {
      open[s] = lanes.push([]) - 1;
      if (responded[s] !== NONE) branches.push({ from: responded[s]!, to: i });
    }
    lane[i] = open[s]!;
    place[i] = lanes[open[s]!]!.push(i) - 1;
    if (operations[i]!.outcome === 'ok') responded[s] = i;
    else open[s] = NONE;
  }
  return { nodes, lane, place, lanes, auxiliaryFrom: lanes.length, branches };
}

/** Adds lanes of auxiliary nodes, which are numbered from `nodes` on. `lengths` has the node count of each new lane. */
export function withAuxiliaryLanes(all: Lanes, lengths: readonly number[]): Lanes {
  const nodes = all.nodes + sumOf(lengths);
  const lane = new Int32Array(nodes);
  const place = new Int32Array(nodes);
  lane.set(all.lane);
  place.set(all.place);
  const lanes = [...all.lanes];
  let next = all.nodes;
  for (const length of lengths) {
    const own: number[] = [];
    for (let i = 0; i < length; i++, next++) {
      lane[next] = lanes.length;
      place[next] = own.push(next) - 1;
    }
    lanes.push(own);
  }
  return { ...all, nodes, lane, place, lanes };
}

/** Marks the operations that took effect: they succeeded, or another operation saw or replaced their version. */
export function happenedIn({ operations, key, writes, seen, replaces }: SessionHistory): Uint8Array {
  const happened = new Uint8Array(operations.length);
  const pending: number[] = [];
  const note = (i: number) => {
    if (i === NONE || i >= operations.length || happened[i] === 1) return;
    happened[i] = 1;
    pending.push(i);
  };
  for (let i = 0; i < operations.length; i++) {
    if (key[i] === NONE) continue;
    if (operations[i]!.outcome === 'ok' || (writes[i] === 1 && seen[i] === 1)) note(i);
  }
  for (let at = 0; at < pending.length; at++) note(replaces[pending[at]!]!);
  return happened;
}
