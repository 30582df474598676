/**
 * Indexes the acknowledged writes of one key by their position in the version order, to find the writes that a read
 * missed. A Fenwick tree (P. Fenwick, 1994) counts them.
 */
import { countHolding } from '../../../kernel/collect.js';
import type { Operation } from '../../history/history.js';
import { NONE, type SessionHistory } from '../sessions/history.js';

export interface WritesByPosition {
  /** The first acknowledged write with a higher position; {@link NONE} if there is none. */
  firstAfter(place: number): number;
  /** The writes, sorted by acknowledgement. */
  readonly writes: readonly number[];
  /** Number of writes up to this position. The count also serves as the index of a write. */
  upTo(place: number): number;
  readonly place: Float64Array;
}

export function indexByPosition(
  writes: readonly number[],
  place: Float64Array,
  operations: readonly Operation[],
): WritesByPosition {
  const sorted = [...writes].sort((a, b) => (place[a]! < place[b]! ? -1 : place[a] === place[b] ? a - b : 1));
  const places = Float64Array.from(sorted, (each) => place[each]!);
  const first = new Int32Array(sorted.length + 1).fill(NONE);
  for (let i = sorted.length - 1; i >= 0; i--) {
    const [own, best] = [sorted[i]!, first[i + 1]!];
    first[i] = best === NONE || operations[own]!.end < operations[best]!.end ? own : best;
  }
  const upTo = (limit: number) => countHolding(places.length, (i) => places[i]! <= limit);
  const byEnd = [...writes].sort((a, b) => operations[a]!.end - operations[b]!.end);
  return { firstAfter: (limit) => first[upTo(limit)]!, writes: byEnd, upTo, place };
}

/** Counts the writes that each read missed. The reads must be sorted by invocation. */
export function countMissed(
  reads: readonly { readonly read: number; readonly after: number }[],
  { operations, key }: SessionHistory,
  later: readonly (WritesByPosition | undefined)[],
): number[] {
  const counts = new Map<number, { readonly sums: Int32Array; next: number }>();
  return reads.map(({ read, after }) => {
    const k = key[read]!;
    const { writes, upTo, place } = later[k]!;
    const known = counts.get(k) ?? { sums: new Int32Array(writes.length + 1), next: 0 };
    counts.set(k, known);
    const { sums } = known;
    while (known.next < writes.length && operations[writes[known.next]!]!.end < operations[read]!.start) {
      for (let at = upTo(place[writes[known.next]!]!); at < sums.length; at += at & -at) sums[at]!++;
      known.next++;
    }
    let count = known.next;
    for (let at = upTo(after); at > 0; at -= at & -at) count -= sums[at]!;
    return count;
  });
}
