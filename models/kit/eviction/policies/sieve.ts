/** SIEVE (Zhang et al., "SIEVE is simpler than LRU", NSDI 2024, algorithm 1). */
import { NONE } from '../table.js';
import { definePolicy } from '../types.js';

export const sieve = definePolicy({
  name: 'sieve',
  doc: 'a pointer sweeps from old to new entries and evicts entries unused since its last pass',
  create(store) {
    const { table } = store;
    const queue = table.queue();
    let hand = NONE;
    return {
      hit: (slot) => table.setCounter(slot, 1),
      insert(key, size) {
        if (size > store.capacity) return NONE;
        while (!store.fits(size)) {
          const slot = hand === NONE ? queue.oldest : hand;
          hand = table.newer(slot);
          if (table.counter(slot) === 0) store.evict(slot);
          else table.setCounter(slot, 0);
        }
        return store.add(key, size, queue);
      },
      remove(slot) {
        if (slot === hand) hand = table.newer(slot);
      },
    };
  },
});
