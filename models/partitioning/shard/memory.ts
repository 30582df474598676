/**
 * An LRU cache of keys in a shard, and its hit rate.
 *
 * The cache holds only keys, not values. A read is looked up on arrival, and its key is cached once it has been
 * served. R. Mattson et al., "Evaluation Techniques for Storage Hierarchies", IBM Systems Journal 9(2), 1970.
 */
export interface Memory {
  readonly capacity: number;
  /** The cached keys, with the most recently used key last. */
  readonly keys: Set<string>;
}

export const createMemory = (capacity: number): Memory => ({ capacity, keys: new Set() });

/** Looks a key up, and marks it as recently used. */
export function recall(memory: Memory, key: string): boolean {
  if (!memory.keys.delete(key)) return false;
  memory.keys.add(key);
  return true;
}

/** Adds a key that was read, and evicts the least recently used one if necessary. */
export function load({ keys, capacity }: Memory, key: string): void {
  if (capacity === 0) return;
  keys.delete(key);
  keys.add(key);
  if (keys.size > capacity)
    for (const oldest of keys) {
      keys.delete(oldest);
      return;
    }
}
