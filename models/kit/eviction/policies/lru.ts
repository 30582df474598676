/** LRU eviction. A hit moves the entry to the end of the queue that is evicted last. */
import { NONE } from '../table.js';
import { definePolicy } from '../types.js';

export const lru = definePolicy({
  name: 'lru',
  doc: 'evicts the least recently used entry',
  create(store) {
    const { table } = store;
    const queue = table.queue();
    return {
      hit: (slot) => table.move(slot, queue),
      insert(key, size) {
        if (size > store.capacity) return NONE;
        while (!store.fits(size)) store.evict(queue.oldest);
        return store.add(key, size, queue);
      },
    };
  },
});
