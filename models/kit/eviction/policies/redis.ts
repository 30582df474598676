/** The eight values of Redis’ `maxmemory-policy`, as measured with Redis 7.0.15. */
import { Buckets } from '../buckets.js';
import type { Settings, Store } from '../store.js';
import { NONE, type Slot } from '../table.js';
import { definePolicy, type Eviction } from '../types.js';
import { expiryCycle } from './redis/expiry.js';
import { memoryOf, REDIS_EMPTY_BYTES } from './redis/memory.js';
import { createPool, drawKey } from './redis/pool.js';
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
    create: (store, settings) => create(store, settings, among, rank?.(store)),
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

function create(store: Store, { bytes, samples = 5 }: Settings, among: Among, ranking?: Ranking): Eviction {
  const queue = store.table.queue();
  const volatile = new Buckets(store);
  const candidates = among === 'volatile' ? volatile : new Buckets(store);
  const victim = ranking ? createPool(store, candidates, samples, ranking) : () => drawKey(store, candidates);
  const cost = (size: number) => (bytes ? memoryOf(size) : size);
  const limit = store.capacity - (bytes ? REDIS_EMPTY_BYTES : 0);
  let used = 0;

  function remove(slot: Slot): void {
    used -= cost(store.table.size(slot));
    candidates.delete(slot);
    volatile.delete(slot);
  }

  return {
    hit: (slot) => ranking?.hit?.(slot),
    insert(key, size) {
      const needed = cost(size);
      while (used + needed > limit) {
        if (needed > limit || candidates.count === 0) return NONE;
        const slot = victim();
        remove(slot);
        store.evict(slot);
      }
      used += needed;
      const slot = store.add(key, size, queue);
      if (among === 'all') candidates.add(slot);
      ranking?.start?.(slot);
      return slot;
    },
    written(slot) {
      if (store.expiry.get(slot) === Infinity) volatile.delete(slot);
      else volatile.add(slot);
    },
    remove,
    maintain: (until) => expiryCycle(store, volatile, remove, until),
  };
}
