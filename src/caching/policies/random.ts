/** Random eviction: each entry is equally likely, whatever its size. */
import { SlotSet } from '../slot-set.js';
import { NONE } from '../table.js';
import { definePolicy } from '../types.js';

export const random = definePolicy({
  name: 'random',
  doc: 'evicts an entry that is drawn uniformly, anew each time',
  create(store) {
    const queue = store.table.queue();
    const all = new SlotSet();
    return {
      hit() {},
      insert(key, size) {
        if (size > store.capacity) return NONE;
        while (!store.fits(size)) {
          const victim = all.draw(store.random);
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
