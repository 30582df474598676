/** Random eviction in which each entry is equally likely to be evicted, regardless of its size. */
import { Column } from '../column.js';
import { NONE, type Slot } from '../table.js';
import { definePolicy } from '../types.js';

export const randomUniform = definePolicy({
  name: 'random-uniform',
  doc: 'evicts an entry chosen uniformly at random',
  create(store) {
    const queue = store.table.queue();
    const all: Slot[] = [];
    const positions = new Column();

    function remove(slot: Slot): void {
      const last = all.pop()!;
      if (last !== slot) all[positions.get(slot)] = last;
      positions.set(last, positions.get(slot));
    }

    return {
      hit() {},
      insert(key, size) {
        if (size > store.capacity) return NONE;
        while (!store.fits(size)) {
          const victim = all[Math.floor(store.random() * all.length)]!;
          remove(victim);
          store.evict(victim);
        }
        const slot = store.add(key, size, queue);
        positions.set(slot, all.push(slot) - 1);
        return slot;
      },
      remove,
    };
  },
});
