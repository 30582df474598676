/**
 * Space-Saving: finds the most frequent items with k counters.
 *
 * Metwally, Agrawal & El Abbadi, "Efficient Computation of Frequent and Top-k Elements in Data Streams", ICDT 2005, §3.
 * A new item takes over the smallest counter, including its count. A count is therefore too high by at most its `error`.
 * Every item that makes up more than 1/k of the stream is guaranteed to have a counter (theorem 2).
 */
import { invariant } from '../../../../src/kernel/invariant.js';

export interface SpaceSaving {
  readonly capacity: number;
  readonly counters: Map<string, Counter>;
}

export interface Counter {
  count: number;
  /** Maximum overestimate of the count. */
  error: number;
  /** Position in the stream at which the item got its counter. */
  readonly since: number;
}

export function create(capacity: number): SpaceSaving {
  invariant(capacity > 0, 'the capacity is positive');
  return { capacity, counters: new Map() };
}

export function add({ capacity, counters }: SpaceSaving, item: string, by = 1, now = 0): void {
  const known = counters.get(item);
  if (known !== undefined) {
    known.count += by;
    return;
  }
  let error = 0;
  if (counters.size >= capacity) {
    const replaced = smallest(counters);
    error = counters.get(replaced)!.count;
    counters.delete(replaced);
  }
  counters.set(item, { count: error + by, error, since: now });
}

/** Halves every count, so that the weight of old items decays. */
export function halve({ counters }: SpaceSaving): void {
  for (const counter of counters.values()) {
    counter.count /= 2;
    counter.error /= 2;
  }
}

/** The tracked items, most frequent first. Items with equal counts are ordered by the age of their counters. */
export const top = ({ counters }: SpaceSaving): readonly (Counter & { readonly item: string })[] =>
  [...counters].map(([item, counter]) => ({ item, ...counter })).sort((a, b) => b.count - a.count);

function smallest(counters: ReadonlyMap<string, Counter>): string {
  let victim = '';
  let least = Infinity;
  for (const [item, { count }] of counters)
    if (count < least) {
      victim = item;
      least = count;
    }
  return victim;
}
