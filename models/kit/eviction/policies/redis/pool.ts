/**
 * Redis’ eviction pool, which keeps the best eviction candidates from all samples so far. The score of a key is not
 * updated while the key is in the pool. Redis samples adjacent hash buckets, so it picks worse victims than independent
 * sampling would.
 */
import type { Buckets } from '../../buckets.js';
import type { Store } from '../../store.js';
import type { Slot } from '../../table.js';
import type { Ranking } from './rankings.js';

const POOL_SIZE = 16;
const DRAW_SAMPLES = 15;

export function drawKey(store: Store, candidates: Buckets): Slot {
  const slots = candidates.sample(DRAW_SAMPLES, store.random);
  return slots[Math.floor(store.random() * slots.length)]!;
}

/** Returns a function that picks the next victim. There must be a candidate when it is called. */
export function createPool(store: Store, candidates: Buckets, samples: number, ranking: Ranking): () => Slot {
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
