/**
 * LFU in constant time (Shah, Mitra and Matani, 2010). Entries with the same use count share a level, and the levels
 * form a circular list. Counts do not decay, and are reset at eviction. Among entries with equal counts, the least
 * recently used entry is evicted.
 */
import { NONE, type Queue, type Slot } from '../table.js';
import { definePolicy } from '../types.js';

class Level {
  readonly queue: Queue;
  uses = 0;
  lower: Level = this;
  higher: Level = this;

  constructor(queue: Queue) {
    this.queue = queue;
  }
}

export const lfu = definePolicy({
  name: 'lfu',
  doc: 'evicts the entry with the fewest uses since it was stored',
  create(store) {
    const { table } = store;
    const ground = new Level(table.queue());
    const byQueue = [ground];
    const spare: Level[] = [];
    const levelOf = (slot: Slot) => byQueue[table.queueOf(slot).id]!;

    /** The queue for entries with one more use than `lower`. */
    function above(lower: Level): Queue {
      const { higher } = lower;
      if (higher.uses === lower.uses + 1) return higher.queue;
      const level = spare.pop() ?? new Level(table.queue());
      byQueue[level.queue.id] = level;
      level.uses = lower.uses + 1;
      level.lower = lower;
      level.higher = higher;
      lower.higher = level;
      higher.lower = level;
      return level.queue;
    }

    /** Removes a level from the ring when its last entry leaves. */
    function leave(slot: Slot): void {
      const level = levelOf(slot);
      if (level.queue.oldest !== level.queue.newest) return;
      level.lower.higher = level.higher;
      level.higher.lower = level.lower;
      spare.push(level);
    }

    return {
      hit(slot) {
        const queue = above(levelOf(slot));
        leave(slot);
        table.move(slot, queue);
      },
      insert(key, size) {
        if (size > store.capacity) return NONE;
        while (!store.fits(size)) {
          const victim = ground.higher.queue.oldest;
          leave(victim);
          store.evict(victim);
        }
        return store.add(key, size, above(ground));
      },
      remove: leave,
    };
  },
});
