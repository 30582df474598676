/** A cache with JSON keys for use in models. See docs/how-to/eviction-policies.md. */

import type { Json } from '../../src/model/index.js';
import { type CacheSettings, cacheParams, policyOf } from './cache/params.js';
import type { KeyCache } from './eviction/cache.js';
import { type Cause, createKeyCache, REDIS_EMPTY_BYTES } from './eviction/index.js';
import { itemsIn as memcachedItemsIn } from './eviction/policies/memcached/slabs.js';
import { memoryOf as redisMemoryOf } from './eviction/policies/redis/memory.js';
import { mix32 } from './partitioners/index.js';

export { type CacheSettings, cacheParams, checkCacheParams, policyOf } from './cache/params.js';

/** Provides a cache with the time in ns and with random numbers. A model passes its `ctx`. */
export interface Host {
  monotonicClock(): number;
  random(): number;
}

export interface Entry<V> {
  readonly key: Json;
  readonly value: V;
  /** The expiry time on the host’s clock, including jitter. It is `Infinity` if the entry has no time to live. */
  readonly expiresAt: number;
}

/** A cache in which two keys are equal if their JSON texts are equal. Expired entries are never returned. */
export interface Cache<V> {
  /** Looks up a key. The eviction policy counts this as a use of the entry. */
  get(key: Json): Entry<V> | undefined;
  /** Looks up a key without counting this as a use of the entry. */
  peek(key: Json): Entry<V> | undefined;
  /** Like `peek`, but runs no background work, so that observing the cache cannot change it. */
  inspect(key: Json): { readonly value: V; readonly expiresIn: number } | undefined;
  /**
   * Stores a value and returns whether it was admitted. Any older value of the key is removed in either case. `size` is
   * in bytes and defaults to `valueSize`. `ttl` is in ns before jitter and defaults to the cache’s time to live.
   */
  set(key: Json, value: V, options?: { readonly size?: number; readonly ttl?: number }): boolean;
  /** Adds an entry from before the cache was created, without admission control or jitter. The key must not be cached. */
  restore(entry: Entry<V>): void;
  /** Returns whether the key was cached. */
  delete(key: Json): boolean;
  entries(): Entry<V>[];
  /** The number of entries in memory, including expired entries that have not been removed yet. */
  count(): number;
  /** The bytes in use if the cache has a `memory` limit, otherwise the number of entries. */
  used(): number;
}

/**
 * Creates a cache, as in `createCache(ctx.params, ctx)` or `createCache({ eviction: 'sieve', capacity: 100 }, ctx)`.
 * The cache sets no timers: background work that is due runs at its next use. `onEvict` must not use the cache.
 *
 * @throws RangeError for an unknown policy, or a setting out of its range
 */
export function createCache<V = Json>(
  settings: CacheSettings,
  host: Host,
  onEvict?: (entry: Entry<V>, cause: Cause) => void,
): Cache<V> {
  const { capacity, memory, valueSize, admitSize } = sizesOf(settings);
  // The clock of `keys` starts at 0, but the host's may start earlier to replay the time before a run.
  const origin = Math.min(0, host.monotonicClock());
  const entries = new Entries<V>();
  const keys: KeyCache = createKeyCache(policyOf(settings), {
    ...settings,
    capacity: memory > 0 ? memory : capacity,
    repair: true,
    bytes: memory > 0,
    admitSize: Infinity, // checked in `set`, which knows the bytes even if the cache counts entries
    random: () => host.random(),
    onEvict(id, cause) {
      onEvict?.(entryAt(keys.slotOf(id)), cause);
      entries.set(keys.slotOf(id));
    },
  });
  const current = () => {
    keys.advance(host.monotonicClock() - origin);
    return keys;
  };
  const entryAt = (slot: number) => entries.get(slot, keys.expiryOf(slot) + origin);
  /** Returns the entry only if its key matches, because two different keys can hash to the same id. */
  const entryOf = (slot: number, key: Json) => {
    const entry = entryAt(slot);
    return entry.key === key || JSON.stringify(entry.key) === JSON.stringify(key) ? entry : undefined;
  };
  const remove = (id: number) => {
    const slot = current().slotOf(id);
    const wasCached = keys.remove(id);
    if (wasCached) entries.set(slot);
    return wasCached;
  };
  return {
    get(key) {
      const slot = current().use(idOf(key));
      return slot === 0 ? undefined : entryOf(slot, key);
    },
    peek(key) {
      const id = idOf(key);
      return current().has(id) ? entryOf(keys.slotOf(id), key) : undefined;
    },
    inspect(key) {
      const entry = keys.has(idOf(key)) ? entryOf(keys.slotOf(idOf(key)), key) : undefined;
      const expiresIn = (entry?.expiresAt ?? -Infinity) - host.monotonicClock();
      return expiresIn > 0 ? { value: entry!.value, expiresIn } : undefined;
    },
    set(key, value, { size = valueSize, ttl } = {}) {
      const id = idOf(key);
      const old = current().slotOf(id);
      const stored =
        size <= (admitSize || Infinity) && keys.insert(id, memory > 0 ? Math.ceil(size) : 1, Infinity, ttl);
      // An entry whose size changes may move to another slot, or be refused.
      if (old !== keys.slotOf(id)) entries.set(old);
      if (stored) entries.set(keys.slotOf(id), key, value);
      else remove(id);
      return stored;
    },
    restore(entry) {
      const id = idOf(entry.key);
      if (current().restore(id, memory > 0 ? Math.ceil(valueSize) : 1, entry.expiresAt - origin))
        entries.set(keys.slotOf(id), entry.key, entry.value);
    },
    delete: (key) => remove(idOf(key)),
    entries: () =>
      entries
        .keys()
        .map((key) => entryAt(keys.slotOf(idOf(key))))
        .filter(({ expiresAt }) => expiresAt > host.monotonicClock()),
    count: () => current().count,
    used: () => current().used,
  };
}

/** The key and the value in each slot. A cache may have millions, so they are kept in one list. */
class Entries<V> {
  private readonly pairs: (Json | V | undefined)[] = [undefined, undefined];

  get(slot: number, expiresAt: number): Entry<V> {
    return { key: this.pairs[2 * slot] as Json, value: this.pairs[2 * slot + 1] as V, expiresAt };
  }

  /** Without a key, it empties the slot. */
  set(slot: number, key?: Json, value?: V): void {
    const { pairs } = this;
    while (pairs.length <= 2 * slot) pairs.push(undefined, undefined);
    pairs[2 * slot] = key;
    pairs[2 * slot + 1] = value;
  }

  keys(): Json[] {
    return this.pairs.filter((each, i) => i % 2 === 0 && each !== undefined) as Json[];
  }
}

/** The number of entries of the size `valueSize` that fit into a cache. */
export function entriesMax(settings: CacheSettings): number {
  const { capacity, memory, valueSize, admitSize } = sizesOf(settings);
  if (valueSize > (admitSize || Infinity)) return 0;
  if (memory === 0) return capacity;
  const policy = policyOf(settings);
  const size = Math.ceil(valueSize);
  if (policy.startsWith('redis')) return Math.floor((memory - REDIS_EMPTY_BYTES) / redisMemoryOf(size));
  return policy.startsWith('memcached') ? memcachedItemsIn(memory, size) : Math.floor(memory / size);
}

/** Maps a key to a stable numeric id. An integer key is used unchanged, and any other key is hashed to 53 bits. */
function idOf(key: Json): number {
  if (Number.isSafeInteger(key)) return key as number;
  const text = typeof key === 'string' ? key : JSON.stringify(key);
  let low = typeof key === 'string' ? 0x243f6a88 : 0x13198a2e;
  let high = text.length;
  for (let i = 0; i < text.length; i++) {
    low = mix32(low ^ text.charCodeAt(i));
    high = Math.imul(high ^ low, 0x9e3779b1);
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/** The settings that limit the size of a cache, with their defaults. */
function sizesOf(settings: CacheSettings) {
  const {
    capacity = Number(cacheParams.capacity.default),
    memory = 0,
    valueSize = 1000,
    admitSize,
  } = settings;
  return { capacity, memory, valueSize, admitSize };
}
