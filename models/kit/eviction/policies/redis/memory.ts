/** Estimates the memory that counts towards `maxmemory` in Redis 7.0 with jemalloc, for string values with short keys. */

/** The memory of a server without keys, with the buffers of one busy client. */
export const REDIS_EMPTY_BYTES = 1_020_000;
/** The overhead of each key: its name, its object, and its part of the hash table. */
const KEY_BYTES = 77;

/** The memory of a key whose value has `size` bytes. */
export function memoryOf(size: number): number {
  const withHeader = size + (size < 256 ? 4 : size < 65_536 ? 6 : 10);
  // jemalloc has four size classes for each doubling.
  const step = 1 << Math.max(4, 29 - Math.clz32(withHeader - 1));
  return KEY_BYTES + Math.ceil(withHeader / step) * step;
}
