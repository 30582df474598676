/**
 * ARC (Megiddo and Modha, FAST 2003, figure 4). T1 holds entries that were used once, and T2 holds the other entries.
 * B1 and B2 remember the keys evicted from T1 and T2. As in libCacheSim, the step by which the target size of T1 adapts
 * is not scaled by entry size. The target therefore hardly changes if sizes are in bytes.
 */
import { NONE, type Slot } from '../table.js';
import { definePolicy } from '../types.js';

export const arc = definePolicy({
  name: 'arc',
  doc: 'two LRU queues of adaptive size: one for keys used once, one for keys used repeatedly',
  create(store) {
    const { table, capacity } = store;
    const t1 = table.queue();
    const t2 = table.queue();
    const b1 = table.queue(true);
    const b2 = table.queue(true);
    let target = 0;
    /**
     * Whether the requested key was in B2, which breaks a tie during eviction. As in libCacheSim, if that key is
     * refused, the flag stays set until the next request for a known key.
     */
    let fromB2 = false;

    function adapt(ghost: Slot): void {
      fromB2 = table.queueOf(ghost) === b2;
      if (fromB2) target = Math.max(target - Math.max(b1.used / b2.used, 1), 0);
      else target = Math.min(target + Math.max(b2.used / b1.used, 1), capacity);
      table.delete(ghost);
    }

    function replace(): void {
      const overTarget = t1.used > target || (fromB2 && t1.used === target && target > 0);
      if (overTarget || t2.used === 0) store.evictTo(t1.oldest, b1);
      else store.evictTo(t2.oldest, b2);
    }

    /** Case IV of the paper: makes room for a key that is in none of the four lists. */
    function evictForNew(size: number): void {
      const firstIsFull = t1.used + b1.used + size > capacity;
      if (firstIsFull && b1.used === 0) {
        store.evict(t1.oldest);
        return;
      }
      if (firstIsFull) table.delete(b1.oldest);
      else if (b2.used > 0 && store.used + b1.used + b2.used >= 2 * capacity) table.delete(b2.oldest);
      replace();
    }

    return {
      hit(slot) {
        fromB2 = false;
        table.move(slot, t2);
      },
      insert(key, size, ghost) {
        if (ghost !== NONE) adapt(ghost);
        if (size > capacity) return NONE;
        if (ghost === NONE) {
          while (!store.fits(size)) evictForNew(size);
          return store.add(key, size, t1);
        }
        while (!store.fits(size)) replace();
        fromB2 = false;
        return store.add(key, size, t2);
      },
    };
  },
});
