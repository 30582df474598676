/**
 * Random eviction as implemented in libCacheSim. It cycles through the hash buckets and evicts the newest entry of each.
 * A key is thus evicted at most once per cycle, which causes fewer misses than `random-uniform`.
 */
import { Buckets } from '../buckets.js';
import { NONE } from '../table.js';
import { definePolicy } from '../types.js';

/** The initial number of buckets in libCacheSim. To save memory, a small cache uses only `BUCKETS_PER_ENTRY` per entry. */
const BUCKETS = 2 ** 16;
const BUCKETS_PER_ENTRY = 64;

export const random = definePolicy({
  name: 'random',
  doc: 'evicts keys by cycling through them in a random order',
  create(store) {
    const queue = store.table.queue();
    const all = new Buckets(store, (count) => Math.max(count, Math.min(BUCKETS, BUCKETS_PER_ENTRY * count)));
    return {
      hit() {},
      insert(key, size) {
        if (size > store.capacity) return NONE;
        while (!store.fits(size)) {
          const victim = all.sweep();
          all.delete(victim);
          store.evict(victim);
        }
        return store.add(key, size, queue);
      },
      written: (slot) => all.add(slot),
      remove: (slot) => all.delete(slot),
    };
  },
});
