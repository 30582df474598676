/** A cache with JSON keys for use in models. See docs/components/caches.md. */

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
  return new JsonCache(settings, host, onEvict);
}

export class JsonCache<V> implements Cache<V> {
  /** A private field is no part of the state that a counterexample compares and shows. */
  readonly #keys: KeyCache;
  /** The key and the value in each slot. A cache may have millions, so they are kept in one list. */
  private readonly pairs: (Json | V | undefined)[] = [undefined, undefined];
  /** The clock of `keys` starts at 0, but the host's may start earlier to replay the time before a run. */
  private readonly origin: number;
  private readonly countsBytes: boolean;
  private readonly valueSize: number;
  private readonly admitSize: number;

  constructor(
    settings: CacheSettings,
    private readonly host: Host,
    onEvict?: (entry: Entry<V>, cause: Cause) => void,
  ) {
    const { capacity, memory, valueSize, admitSize } = sizesOf(settings);
    this.origin = Math.min(0, host.monotonicClock());
    this.countsBytes = memory > 0;
    this.valueSize = valueSize;
    this.admitSize = admitSize || Infinity;
    this.#keys = createKeyCache(policyOf(settings), {
      ...settings,
      capacity: memory > 0 ? memory : capacity,
      repair: true,
      bytes: memory > 0,
      admitSize: Infinity, // checked in `set`, which knows the bytes even if the cache counts entries
      random: () => host.random(),
      onEvict: (id, cause) => {
        const slot = this.#keys.slotOf(id);
        onEvict?.(this.entryAt(slot), cause);
        this.store(slot);
      },
    });
  }

  get(key: Json): Entry<V> | undefined {
    const slot = this.current().use(idOf(key));
    return this.holds(slot, key) ? this.entryAt(slot) : undefined;
  }

  /** Like {@link get}, but returns only the value. */
  read(key: Json): V | undefined {
    const slot = this.current().use(idOf(key));
    return this.holds(slot, key) ? (this.pairs[2 * slot + 1] as V) : undefined;
  }

  peek(key: Json): Entry<V> | undefined {
    this.current();
    return this.find(key);
  }

  inspect(key: Json): ReturnType<Cache<V>['inspect']> {
    const entry = this.find(key);
    const expiresIn = (entry?.expiresAt ?? -Infinity) - this.host.monotonicClock();
    return expiresIn > 0 ? { value: entry!.value, expiresIn } : undefined;
  }

  set(key: Json, value: V, options?: Parameters<Cache<V>['set']>[2]): boolean {
    const keys = this.current();
    const id = idOf(key);
    const size = options?.size ?? this.valueSize;
    const old = keys.slotOf(id);
    const isStored = size <= this.admitSize && keys.insert(id, this.weightOf(size), Infinity, options?.ttl);
    const slot = keys.slotOf(id);
    // An entry whose size changes may move to another slot, or be refused.
    if (old !== slot && old !== 0) this.store(old);
    if (isStored) this.store(slot, key, value);
    else this.delete(key);
    return isStored;
  }

  restore({ key, value, expiresAt }: Entry<V>): void {
    const id = idOf(key);
    if (this.current().restore(id, this.weightOf(this.valueSize), expiresAt - this.origin))
      this.store(this.#keys.slotOf(id), key, value);
  }

  delete(key: Json): boolean {
    const id = idOf(key);
    const slot = this.current().slotOf(id);
    const wasCached = this.#keys.remove(id);
    if (wasCached) this.store(slot);
    return wasCached;
  }

  entries(): Entry<V>[] {
    return this.pairs
      .flatMap((key, i) =>
        i % 2 === 0 && key !== undefined ? this.entryAt(this.#keys.slotOf(idOf(key as Json))) : [],
      )
      .filter(({ expiresAt }) => expiresAt > this.host.monotonicClock());
  }

  count(): number {
    return this.current().count;
  }

  /** The count at the last use. Unlike {@link count}, it lets no entry expire. */
  lastCount(): number {
    return this.#keys.count;
  }

  used(): number {
    return this.current().used;
  }

  private current(): KeyCache {
    this.#keys.advance(this.host.monotonicClock() - this.origin);
    return this.#keys;
  }

  private weightOf(size: number): number {
    return this.countsBytes ? Math.ceil(size) : 1;
  }

  private find(key: Json): Entry<V> | undefined {
    const slot = this.#keys.has(idOf(key)) ? this.#keys.slotOf(idOf(key)) : 0;
    return this.holds(slot, key) ? this.entryAt(slot) : undefined;
  }

  /** Two different keys can hash to the same id. */
  private holds(slot: number, key: Json): boolean {
    const own = this.pairs[2 * slot];
    return slot !== 0 && (own === key || JSON.stringify(own) === JSON.stringify(key));
  }

  private entryAt(slot: number): Entry<V> {
    const { pairs } = this;
    return {
      key: pairs[2 * slot] as Json,
      value: pairs[2 * slot + 1] as V,
      expiresAt: this.#keys.expiryOf(slot) + this.origin,
    };
  }

  /** Without a key, it empties the slot. */
  private store(slot: number, key?: Json, value?: V): void {
    const { pairs } = this;
    while (pairs.length <= 2 * slot) pairs.push(undefined, undefined);
    pairs[2 * slot] = key;
    pairs[2 * slot + 1] = value;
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
