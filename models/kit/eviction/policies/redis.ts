/** The eight values of Redis’ `maxmemory-policy`, as measured with Redis 7.0.15. */

import { MILLISECOND } from '../../../../src/kernel/time.js';
import { Buckets } from '../buckets.js';
import type { Settings, Store } from '../store.js';
import { NONE, type Queue, type Slot } from '../table.js';
import { definePolicy, type Eviction } from '../types.js';
import { memoryOf, REDIS_EMPTY_BYTES } from './redis/memory.js';
import { byExpiry, byFrequency, byIdleTime, type Ranking } from './redis/rankings.js';

/** The keys that may be evicted. A volatile key has a time to live. */
type Among = 'all' | 'volatile' | 'none';

const policy = <const Name extends string>(
  name: Name,
  doc: string,
  among: Among,
  rank?: (store: Store) => Ranking,
) =>
  definePolicy({
    name,
    doc,
    needs: 'time',
    create: (store, settings): Eviction => new Redis(store, settings, among, rank?.(store)),
  });

export const redis = [
  policy('redis-lru', 'allkeys-lru: sampled LRU with a clock resolution of one second', 'all', byIdleTime),
  policy('redis-lfu', 'allkeys-lfu: sampled LFU, with a logarithmic counter that decays', 'all', byFrequency),
  policy('redis-random', 'allkeys-random: evicts a random key', 'all'),
  policy('redis-volatile-lru', 'redis-lru among keys with a time to live', 'volatile', byIdleTime),
  policy('redis-volatile-lfu', 'redis-lfu among keys with a time to live', 'volatile', byFrequency),
  policy('redis-volatile-random', 'redis-random among keys with a time to live', 'volatile'),
  policy('redis-volatile-ttl', 'evicts the sampled key that expires first', 'volatile', byExpiry),
  policy('redis-noeviction', 'refuses new keys when it is full', 'none'),
] as const;

class Redis implements Eviction {
  private readonly queue: Queue;
  private readonly volatile: Buckets;
  private readonly candidates: Buckets;
  private readonly victim: () => Slot;
  private readonly countsBytes: boolean;
  private readonly limit: number;
  private used = 0;
  /** Many caches never fill up, so the table of all keys is built for the first eviction. */
  private hasAll = false;

  constructor(
    private readonly store: Store,
    { bytes = false, samples = 5 }: Settings,
    private readonly among: Among,
    private readonly ranking: Ranking | undefined,
  ) {
    this.queue = store.table.queue();
    this.volatile = new Buckets(store);
    const candidates = among === 'volatile' ? this.volatile : new Buckets(store);
    this.candidates = candidates;
    this.victim = ranking
      ? createPool(store, candidates, samples, ranking)
      : () => drawKey(store, candidates);
    this.countsBytes = bytes;
    this.limit = store.capacity - (bytes ? REDIS_EMPTY_BYTES : 0);
  }

  hit(slot: Slot): void {
    this.ranking?.hit?.(slot);
  }

  insert(key: number, size: number): Slot {
    const needed = this.cost(size);
    while (this.used + needed > this.limit) if (!this.evictFor(needed)) return NONE;
    this.used += needed;
    const slot = this.store.add(key, size, this.queue);
    if (this.hasAll) this.candidates.add(slot);
    this.ranking?.start?.(slot);
    return slot;
  }

  written(slot: Slot): void {
    if (this.store.expiry.get(slot) === Infinity) this.volatile.delete(slot);
    else this.volatile.add(slot);
  }

  remove(slot: Slot): void {
    this.used -= this.cost(this.store.table.size(slot));
    this.candidates.delete(slot);
    this.volatile.delete(slot);
  }

  maintain(until: number): number {
    return expiryCycle(this.store, this.volatile, this, until);
  }

  private cost(size: number): number {
    return this.countsBytes ? memoryOf(size) : size;
  }

  /** Evicts one key. Returns false if there is none, or if an entry of this size can never fit. */
  private evictFor(needed: number): boolean {
    const { store, candidates } = this;
    if (this.among === 'all' && !this.hasAll) {
      this.hasAll = true;
      for (let slot = this.queue.oldest; slot !== NONE; slot = store.table.newer(slot)) candidates.add(slot);
    }
    if (needed > this.limit || candidates.count === 0) return false;
    const slot = this.victim();
    this.remove(slot);
    store.evict(slot);
    return true;
  }
}

const PERIOD = 100 * MILLISECOND;
const SAMPLE = 20;
const EXPIRED_SHARE_MAX = 0.1;
/**
 * Maximum number of keys per cycle. Redis limits a cycle to 25 ms, which was enough for this many keys in measurements.
 */
const KEYS_PER_CYCLE = 10_000;

/**
 * Models active expiry in Redis. Ten times a second, it deletes expired keys in random samples until it finds few.
 *
 * Runs one cycle, and returns the time of the next.
 */
function expiryCycle(store: Store, volatile: Buckets, policy: Redis, until: number): number {
  for (let budget = KEYS_PER_CYCLE; budget > 0;) {
    const before = volatile.count;
    let seen = 0;
    while (seen < Math.min(SAMPLE, before) && volatile.count > 0) {
      for (let slot = volatile.sweep(), older = NONE; slot !== NONE; slot = older, seen++) {
        older = volatile.older(slot);
        if (!store.expired(slot)) continue;
        policy.remove(slot);
        store.delete(slot, 'expired');
      }
    }
    if (before - volatile.count <= seen * EXPIRED_SHARE_MAX) break;
    budget -= seen;
  }
  return (volatile.count === 0 ? until - (until % PERIOD) : store.now) + PERIOD;
}

// Redis’ eviction pool, which keeps the best eviction candidates from all samples so far. The score of a key is not
// updated while the key is in the pool. Redis samples adjacent hash buckets, so it picks worse victims than independent
// sampling would.

const POOL_SIZE = 16;
const DRAW_SAMPLES = 15;

function drawKey(store: Store, candidates: Buckets): Slot {
  const slots = candidates.sample(DRAW_SAMPLES, store.random);
  return slots[Math.floor(store.random() * slots.length)]!;
}

/** Returns a function that picks the next victim. There must be a candidate when it is called. */
function createPool(store: Store, candidates: Buckets, samples: number, ranking: Ranking): () => Slot {
  /** Sorted by ascending score. Among equal scores, the key that entered first is evicted first. */
  const pool: { readonly key: number; readonly score: number }[] = [];

  function offer(slot: Slot): void {
    const score = ranking.score(slot);
    if (pool.length === POOL_SIZE) {
      if (score <= pool[0]!.score) return;
      pool.shift();
    }
    let at = pool.length;
    for (; at > 0 && pool[at - 1]!.score >= score; at--) pool[at] = pool[at - 1]!;
    pool[at] = { key: store.table.key(slot), score };
  }

  return () => {
    // This loop runs at most twice, because a second round starts with an empty pool and always finds a key.
    for (;;) {
      for (const slot of candidates.sample(samples, store.random)) offer(slot);
      while (pool.length > 0) {
        const slot = store.table.find(pool.pop()!.key);
        if (candidates.has(slot)) return slot;
      }
    }
  };
}
