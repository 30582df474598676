/** The full version of 2Q (Johnson and Shasha, VLDB 1994). The paper calls `recent` A1in, `ghosts` A1out and `main` Am. */
import { NONE } from '../table.js';
import { definePolicy } from '../types.js';

export const twoQueues = definePolicy({
  name: '2q',
  doc: 'new keys enter a FIFO queue; keys requested again soon after eviction enter an LRU queue',
  create(store) {
    const { table } = store;
    const recent = table.queue();
    const main = table.queue();
    const ghosts = table.queue(true);
    const recentLimit = store.segment(0.25);
    const ghostLimit = store.segment(0.5);
    return {
      hit(slot) {
        if (table.queueOf(slot) === main) table.move(slot, main);
      },
      insert(key, size, ghost) {
        if (ghost !== NONE) table.delete(ghost);
        if (size > recentLimit) return NONE;
        while (!store.fits(size)) {
          if (recent.used > recentLimit || main.used === 0) store.evictTo(recent.oldest, ghosts);
          else store.evict(main.oldest);
        }
        table.trim(ghosts, ghostLimit);
        if (ghost === NONE) return store.add(key, size, recent);
        // Unlike in the paper, the main queue has its own limit.
        while (main.used > 0 && main.used + size > store.capacity - recentLimit) store.evict(main.oldest);
        return store.add(key, size, main);
      },
    };
  },
});
