/** Segmented LRU (Karedla, Love and Wherry, 1994) with libCacheSim’s four equal segments; the paper has two. */
import { createSegments } from '../segments.js';
import { NONE } from '../table.js';
import { definePolicy } from '../types.js';

export const slru = definePolicy({
  name: 'slru',
  doc: 'four LRU segments; each hit moves an entry one segment further from eviction',
  create(store) {
    const limit = store.segment(0.25);
    const segments = createSegments(store, [limit, limit, limit, limit]);
    return {
      hit: segments.hit,
      insert(key, size) {
        if (size > limit) return NONE;
        while (!store.fits(size)) store.evict(segments.victim());
        return store.add(key, size, segments.withRoom(size) ?? segments.lowest);
      },
    };
  },
});
