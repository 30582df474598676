/** Indexes the writes of a history by key and by lane (see `lanes.ts`). */
import { countHolding } from '../../../kernel/collect.js';
import { NONE, type SessionHistory } from '../sessions/history.js';
import type { Lanes } from './lanes.js';

/** Writes to one key in one lane, in order. */
export interface Written {
  readonly lane: number;
  readonly operations: readonly number[];
  /** The index of each write within the lane. */
  readonly places: readonly number[];
}

/** Groups the writes of each key by lane. The groups are sorted by their first write. */
export function writtenIn(history: SessionHistory, { lane, place }: Lanes): readonly (readonly Written[])[] {
  type Open = { lane: number; operations: number[]; places: number[] };
  const all: Open[][] = Array.from({ length: history.keys }, () => []);
  const known = new Map<number, Open>();
  for (let i = 0; i < history.operations.length; i++) {
    if (history.writes[i] === 0 || lane[i] === NONE) continue;
    const slot = lane[i]! * history.keys + history.key[i]!;
    let own = known.get(slot);
    if (own === undefined) {
      own = { lane: lane[i]!, operations: [], places: [] };
      known.set(slot, own);
      all[history.key[i]!]!.push(own);
    }
    own.operations.push(i);
    own.places.push(place[i]!);
  }
  return all;
}

/** Number of these writes among the first `reach` operations of the lane. */
export function countWithin({ places }: Written, reach: number): number {
  const { length } = places;
  if (length === 0 || places[0]! >= reach) return 0;
  return places[length - 1]! < reach ? length : countHolding(length, (i) => places[i]! < reach);
}
