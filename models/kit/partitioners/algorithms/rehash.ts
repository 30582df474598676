/**
 * Derives a preference order for algorithms that return only a key's owner, by rehashing the key with different salts.
 */
import { mix32 } from '../hash/murmur3.js';
import type { Key } from '../types.js';

/** A key is rehashed at most this many times per member. Members that were never hit are then appended in index order. */
const TRIES_PER_MEMBER = 8;

export function* byRehashing(key: Key, members: number, owner: (key: Key) => number): Iterable<number> {
  const seen = new Set<number>();
  for (let salt = 0; salt < TRIES_PER_MEMBER * members && seen.size < members; salt++) {
    const next = owner(salt === 0 ? key : salted(key, salt));
    if (!seen.has(next)) yield next;
    seen.add(next);
  }
  for (let next = 0; next < members; next++) if (!seen.has(next)) yield next;
}

/** Rehashes a key. Each salt selects a different hash function. */
export function salted({ text, high, low }: Key, salt: number): Key {
  const first = mix32(high ^ Math.imul(salt, 0x9e3779b1) ^ mix32(low));
  return { text, high: first, low: mix32(low ^ first) };
}
