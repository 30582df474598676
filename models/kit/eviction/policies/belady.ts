/**
 * Belady’s MIN (IBM Systems Journal, 1966). If all entries have the same size, it is optimal among the policies that
 * store every missed key. With different sizes, other policies can beat it, and finding the optimum is NP-hard.
 */
import { Column } from '../column.js';
import { NONE, type Slot } from '../table.js';
import { definePolicy } from '../types.js';

export const belady = definePolicy({
  name: 'belady',
  doc: 'evicts the entry whose next request is furthest away; optimal if all entries have the same size',
  needs: 'future',
  create(store) {
    const queue = store.table.queue();
    /** A binary heap whose top is the entry with the most distant next request. */
    const heap: Slot[] = [];
    const positions = new Column();
    const nexts = new Column();
    const nextAt = (position: number) => (position < heap.length ? nexts.get(heap[position]!) : -Infinity);

    function put(slot: Slot, position: number): void {
      heap[position] = slot;
      positions.set(slot, position);
    }

    /** Inserts a slot at heap position `from`, and sifts it up or down to restore the heap order. */
    function settle(slot: Slot, from: number, next: number): void {
      let at = from;
      for (; at > 0 && nextAt((at - 1) >> 1) < next; at = (at - 1) >> 1) put(heap[(at - 1) >> 1]!, at);
      for (let child = 2 * at + 1; child < heap.length; child = 2 * at + 1) {
        if (nextAt(child + 1) > nextAt(child)) child++;
        if (nextAt(child) <= next) break;
        put(heap[child]!, at);
        at = child;
      }
      nexts.set(slot, next);
      put(slot, at);
    }

    function remove(slot: Slot): void {
      const last = heap.pop()!;
      if (last !== slot) settle(last, positions.get(slot), nexts.get(last));
    }

    return {
      hit: (slot, next) => settle(slot, positions.get(slot), next),
      insert(key, size, _ghost, next) {
        if (size > store.capacity) return NONE;
        while (!store.fits(size)) {
          const victim = heap[0]!;
          remove(victim);
          store.evict(victim);
        }
        const slot = store.add(key, size, queue);
        settle(slot, heap.length, next);
        return slot;
      },
      remove,
    };
  },
});
