/** Redis’ eviction pool: the best candidates of all samples so far. A key keeps the score with which it entered. */
import type { SlotSet } from '../../slot-set.js';
import type { Store } from '../../store.js';
import type { Slot } from '../../table.js';
import type { Ranking } from './rankings.js';

const POOL_SIZE = 16;

/** Returns a function that picks the next victim. There must be a candidate when it is called. */
export function createPool(store: Store, candidates: SlotSet, samples: number, ranking: Ranking): () => Slot {
  /** By rising score; of equal scores, the key that entered first is evicted first. */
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
    // A second round starts with an empty pool, so it finds a key.
    for (;;) {
      for (let i = 0; i < samples; i++) offer(candidates.draw(store.random));
      while (pool.length > 0) {
        const slot = store.table.find(pool.pop()!.key);
        if (candidates.has(slot)) return slot;
      }
    }
  };
}
