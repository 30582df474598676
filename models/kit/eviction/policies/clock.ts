/** CLOCK with one bit (Corbató, "A paging experiment with the Multics system", 1968). A new entry’s bit is clear. */
import { NONE } from '../table.js';
import { definePolicy } from '../types.js';

export const clock = definePolicy({
  name: 'clock',
  doc: 'FIFO, but an entry that was used gets a second chance',
  create(store) {
    const { table } = store;
    const queue = table.queue();
    return {
      hit: (slot) => table.setCounter(slot, 1),
      insert(key, size) {
        if (size > store.capacity) return NONE;
        while (!store.fits(size)) {
          if (table.counter(queue.oldest) === 0) store.evict(queue.oldest);
          else table.move(queue.oldest, queue, 0);
        }
        return store.add(key, size, queue);
      },
    };
  },
});
