/** FIFO eviction. Entries are evicted in insertion order, regardless of hits. */
import { NONE } from '../table.js';
import { definePolicy } from '../types.js';

export const fifo = definePolicy({
  name: 'fifo',
  doc: 'evicts the oldest entry',
  create(store) {
    const { table } = store;
    const queue = table.queue();
    return {
      hit() {},
      insert(key, size) {
        if (size > store.capacity) return NONE;
        while (!store.fits(size)) store.evict(queue.oldest);
        return store.add(key, size, queue);
      },
    };
  },
});
