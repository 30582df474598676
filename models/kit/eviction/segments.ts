/** The queues of a segmented LRU, from lowest to highest. A hit moves an entry up, and entries that overflow a segment move down. */
import type { Store } from './store.js';
import { NONE, type Queue, type Slot } from './table.js';

export function createSegments(store: Store, limits: readonly number[]) {
  const { table } = store;
  const queues = limits.map(() => table.queue());
  const lowest = queues[0]!;
  return {
    lowest,
    hit(slot: Slot): void {
      const level = table.queueOf(slot).id - lowest.id + 1;
      table.move(slot, queues[Math.min(level, queues.length - 1)]!);
      if (level === queues.length) return;
      // Push overflow downwards. The lowest segment may exceed its limit until an entry is pushed into it.
      for (let i = level; i >= 0 && queues[i]!.used > limits[i]!; i--) {
        const queue = queues[i]!;
        while (queue.used > limits[i]!) {
          if (i === 0) store.evict(queue.oldest);
          else table.move(queue.oldest, queues[i - 1]!);
        }
      }
    },
    /** The lowest segment with room for an entry. */
    withRoom(size: number): Queue | undefined {
      for (let i = 0; i < queues.length; i++) if (queues[i]!.used + size <= limits[i]!) return queues[i]!;
      return undefined;
    },
    victim(): Slot {
      for (const queue of queues) if (queue.oldest !== NONE) return queue.oldest;
      return NONE;
    },
  };
}
