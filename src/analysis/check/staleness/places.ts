/**
 * Assigns positions to versions and reads, such that a version with a higher position than a read is certainly newer
 * than the read's result. An unknown position is `NaN`.
 */
import { NONE, type SessionHistory } from '../sessions/history.js';
import type { Lists } from '../sessions/lists.js';
import type { KnownOrder } from '../sessions/order.js';

export interface Places {
  /** By operation: the position of the version that it wrote. */
  readonly write: Float64Array;
  /** For each operation, the position of the version that it read. Newer versions have higher positions. */
  readonly shown: Float64Array;
}

export function placesOf(
  history: SessionHistory,
  lists: Lists | undefined,
  order: KnownOrder | undefined,
): Places {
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

/** For keys with a known order: the position of each version, from 0. */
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
 * For each version, the first event after which it was certainly in place: its acknowledgement, or a read that
 * contains it.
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
