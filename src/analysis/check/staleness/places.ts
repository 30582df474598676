/**
 * Assigns each write and each read a position in the version order, or `NaN` if it is unknown. If a write has a higher
 * position than a read, it is certainly newer than the read's result.
 */
import { NONE, type SessionHistory } from '../sessions/history.js';
import type { Lists } from '../sessions/lists.js';
import type { KnownOrder } from '../sessions/order.js';

export interface Places {
  /** For each operation, the position of the version that it wrote. */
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
