/**
 * Measures the staleness of reads, in time and in versions.
 *
 * A read misses a version if that version is newer than the read's result and was acknowledged before the read began.
 * Staleness in versions is the number of missed versions. Staleness in time runs from the first missed acknowledgement
 * to the start of the read. See P. Bailis et al., "Probabilistically bounded staleness", VLDB 2012, §2.
 *
 * The order of versions is known if it was recorded (`order`), and for lists each read shows it. Otherwise it is
 * inferred from real time: a write is newer than every version that took effect before it began. The inferred order
 * gives a lower bound on staleness. The check applies to registers and lists whose written
 * values are unique. It takes O(operations × log(operations per key)) time.
 */

import { countHolding } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import type { Operation } from '../history/history.js';
import type { GuaranteeOptions } from './guarantee.js';
import { NONE, readHistory, type SessionHistory } from './sessions/history.js';
import { type Lists, readLists } from './sessions/lists.js';
import type { KnownOrder } from './sessions/order.js';

export interface StalenessOptions extends GuaranteeOptions {
  /** The order in which the writes of a key took effect, if known. */
  readonly order?: KnownOrder;
}

export interface StaleRead {
  readonly read: Operation;
  /** The first acknowledged write that the read missed. */
  readonly missed: Operation;
  readonly time: Duration;
  readonly versions: number;
}

export interface Staleness {
  /** Number of reads whose staleness can be determined. */
  readonly checked: number;
  /** Whether any checked read began after a write of its key was acknowledged. */
  readonly couldBeStale: boolean;
  /** Stale reads, sorted by invocation. */
  readonly stale: readonly StaleRead[];
}

/** Checks operations, which must be sorted by invocation. */
export function measureStaleness(operations: readonly Operation[], options: StalenessOptions): Staleness {
  const { object, of = () => true, order } = options;
  const isList = object === 'list-append';
  const history = readHistory(operations, options);
  const places = placesOf(history, isList ? readLists(history) : undefined, order);
  const later = indexWritesByKey(history, places.write);
  const late: { read: number; missed: number; after: number }[] = [];
  let checked = 0;
  let couldBeStale = false;
  operations.forEach((operation, read) => {
    const after = places.shown[read]!;
    if (Number.isNaN(after) || operation.outcome !== 'ok' || !of(operation)) return;
    checked++;
    const own = later[history.key[read]!];
    if (own === undefined) return;
    couldBeStale ||= operations[own.writes[0]!]!.end < operation.start;
    const missed = own.firstAfter(after);
    if (missed !== NONE && operations[missed]!.end < operation.start) late.push({ read, missed, after });
  });
  const versions = countMissed(late, history, later);
  const stale = late.map(({ read, missed }, i): StaleRead => {
    const one = operations[read]!;
    const other = operations[missed]!;
    const time = Math.max(0, one.invokedAt - (other.completedAt ?? one.invokedAt));
    return { read: one, missed: other, time, versions: versions[i]! };
  });
  return { checked, couldBeStale, stale };
}

/** For each key, indexes the acknowledged writes whose position in the version order is known. */
function indexWritesByKey(
  { operations, key, keys, writes }: SessionHistory,
  place: Float64Array,
): readonly (WritesByPosition | undefined)[] {
  const own: number[][] = Array.from({ length: keys }, () => []);
  for (let i = 0; i < operations.length; i++)
    if (writes[i] === 1 && operations[i]!.outcome === 'ok' && !Number.isNaN(place[i]!)) own[key[i]!]!.push(i);
  return own.map((each) => (each.length === 0 ? undefined : indexByPosition(each, place, operations)));
}

// Indexes the acknowledged writes of one key by their position in the version order, to find the writes that a read
// missed. A Fenwick tree (P. Fenwick, 1994) counts them.

interface WritesByPosition {
  /** The first acknowledged write with a higher position; {@link NONE} if there is none. */
  firstAfter(place: number): number;
  /** The writes, sorted by acknowledgement. */
  readonly writes: readonly number[];
  /** Number of writes up to this position. The count also serves as the index of a write. */
  upTo(place: number): number;
  readonly place: Float64Array;
}

function indexByPosition(
  writes: readonly number[],
  place: Float64Array,
  operations: readonly Operation[],
): WritesByPosition {
  const sorted = [...writes].sort((a, b) => (place[a]! < place[b]! ? -1 : place[a] === place[b] ? a - b : 1));
  const places = Float64Array.from(sorted, (each) => place[each]!);
  const first = new Int32Array(sorted.length + 1).fill(NONE);
  for (let i = sorted.length - 1; i >= 0; i--) {
    const own = sorted[i]!;
    const best = first[i + 1]!;
    first[i] = best === NONE || operations[own]!.end < operations[best]!.end ? own : best;
  }
  const upTo = (limit: number) => countHolding(places.length, (i) => places[i]! <= limit);
  const byEnd = [...writes].sort((a, b) => operations[a]!.end - operations[b]!.end);
  return { firstAfter: (limit) => first[upTo(limit)]!, writes: byEnd, upTo, place };
}

/** Counts the writes that each read missed. The reads must be sorted by invocation. */
function countMissed(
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

interface Places {
  /** For each operation, the position of the version that it wrote. */
  readonly write: Float64Array;
  /** For each operation, the position of the version that it read. Newer versions have higher positions. */
  readonly shown: Float64Array;
}

/**
 * Assigns each write and each read a position in the version order, or `NaN` if it is unknown. If a write has a higher
 * position than a read, it is certainly newer than the read's result.
 */
function placesOf(history: SessionHistory, lists: Lists | undefined, order: KnownOrder | undefined): Places {
  if (lists !== undefined) return placesInLists(history, lists);
  const { operations, key, saw } = history;
  const count = operations.length;
  const ranks = ranksOf(history, order);
  const write = new Float64Array(count).fill(NaN);
  const shown = new Float64Array(count).fill(NaN);
  const inPlace = inPlaceOf(history);
  for (let i = 0; i < count; i++) {
    const k = key[i]!;
    if (k === NONE) continue;
    const known = ranks[k];
    write[i] = known === undefined ? operations[i]!.start : (known.get(i) ?? NaN);
    const version = saw[i]!;
    if (version === NONE) continue;
    if (version >= count) shown[i] = -1;
    else shown[i] = known === undefined ? inPlace[version]! : (known.get(version) ?? NaN);
  }
  return { write, shown };
}

/** Numbers the versions of each key from 0, if the key's version order was recorded. */
function ranksOf(
  history: SessionHistory,
  order: KnownOrder | undefined,
): (Map<number, number> | undefined)[] {
  return history.opening.map((operation, k) => {
    const values = order?.(history.operations[operation]!.key);
    return values && new Map(values.map((value, rank) => [history.find(k, value), rank]));
  });
}

/**
 * For each version, finds the first event that proves that it took effect: its acknowledgement, or a read that returns it.
 */
function inPlaceOf({ operations, saw }: SessionHistory): Float64Array {
  const inPlace = Float64Array.from(operations, ({ end }) => end);
  for (let i = 0; i < operations.length; i++) {
    const version = saw[i]!;
    if (version !== NONE && version < operations.length)
      inPlace[version] = Math.min(inPlace[version]!, operations[i]!.end);
  }
  return inPlace;
}

/** Assigns positions for lists. Elements that the longest read lacks count as newer than all other elements. */
function placesInLists({ operations, key, saw, writes, first }: SessionHistory, { longest }: Lists): Places {
  const write = new Float64Array(operations.length).fill(NaN);
  const shown = new Float64Array(operations.length).fill(NaN);
  for (let i = 0; i < operations.length; i++) if (writes[i] === 1) write[i] = Infinity;
  for (const response of longest)
    response?.elements.forEach((element, i) => {
      if (element !== NONE) write[element] = i;
    });
  for (let i = 0; i < operations.length; i++) {
    const version = saw[i]!;
    if (version === NONE || key[i] === NONE) continue;
    shown[i] = version === first(key[i]!) ? -1 : write[version]!;
  }
  return { write, shown };
}
