/**
 * LIRS (Jiang and Zhang, SIGMETRICS 2002, §3.3). Entries with a low reuse distance (LIR) occupy 99 % of the cache. The
 * remaining entries (HIR) wait in a queue for eviction. A stack orders recent keys by their last use, and always has a
 * LIR entry at the bottom.
 */
import type { Store } from '../store.js';
import { NONE, type Slot, Table } from '../table.js';
import { definePolicy, type Eviction } from '../types.js';
import { lru } from './lru.js';

export const lirs = definePolicy({
  name: 'lirs',
  doc: 'keeps the keys with the shortest distance between their last two uses',
  create: (store, settings) =>
    store.repair && store.capacity < 2 ? lru.create(store, settings) : create(store),
});

function create(store: Store): Eviction {
  const { table, capacity } = store;
  const [lir, hir, ghosts] = [table.queue(), table.queue(), table.queue(true)];
  /**
   * HIR entries that were displaced from the HIR queue while a hit on them was being handled. As in libCacheSim, they
   * stay cached as long as they are in the stack, even if this exceeds the capacity.
   */
  const surplus = table.queue();
  const stacked = new Table();
  const stack = stacked.queue();
  const hirLimit = Math.max(1, store.segment(0.01));
  const lirLimit = capacity - hirLimit;
  const sizeMax = Math.min(hirLimit, lirLimit);
  const placeOf = (slot: Slot) => stacked.find(table.key(slot));

  /** Removes the keys below the lowest LIR entry of the stack, and returns that entry. */
  function prune(): Slot {
    while (lir.used > 0) {
      const slot = table.find(stacked.key(stack.oldest));
      const queue = table.queueOf(slot);
      if (queue === lir) return slot;
      stacked.delete(stack.oldest);
      if (queue === ghosts) table.delete(slot);
      else if (queue === surplus) store.evict(slot);
    }
    return NONE;
  }

  function makeRoomInQueue(size: number, inUse = NONE): void {
    while (hir.used + size > hirLimit) {
      const slot = hir.oldest;
      if (slot === inUse) table.move(slot, surplus);
      else if (placeOf(slot) === NONE) store.evict(slot);
      else store.evictTo(slot, ghosts);
    }
  }

  function demote(inUse = NONE): void {
    const slot = prune();
    stacked.delete(stack.oldest);
    makeRoomInQueue(table.size(slot), inUse);
    table.move(slot, hir);
  }

  /**
   * Handles a hit on an entry outside the stack. Unlike the paper, libCacheSim makes room among the LIR entries here,
   * although the entry does not become a LIR entry.
   */
  function hitOutsideStack(slot: Slot): void {
    const size = table.size(slot);
    table.move(slot, hir);
    for (let queued = size; queued <= hirLimit && lir.used + size > lirLimit; demote(slot)) {
      queued += table.size(prune());
      if (store.repair && queued > hirLimit) break;
    }
    stacked.add(table.key(slot), size, stack);
  }

  /** Turns a ghost (a remembered evicted key) into a LIR entry. As in libCacheSim, the entry keeps its old size. */
  function revive(key: number, size: number, ghost: Slot): Slot {
    stacked.move(placeOf(ghost), stack);
    if (size > (store.repair ? sizeMax : capacity)) return NONE;
    const kept = store.repair ? size : table.size(ghost);
    forget(ghost);
    while (lir.used + kept > lirLimit) demote();
    while (lir.used > 0 && lir.used + hir.used + size > capacity) demote();
    stacked.add(key, kept, stack);
    return store.add(key, kept, lir);
  }

  function add(key: number, size: number): Slot {
    if (size > sizeMax) return NONE;
    const queue = lir.used + size <= lirLimit ? lir : hir;
    if (queue === hir) makeRoomInQueue(size);
    stacked.add(key, size, stack);
    return store.add(key, size, queue);
  }

  function forget(ghost: Slot): void {
    stacked.delete(placeOf(ghost));
    table.delete(ghost);
  }

  function trimStack(): void {
    prune();
    while (stack.used > 2 * capacity && ghosts.used > 0) forget(ghosts.oldest);
  }

  return {
    hit(slot) {
      const place = placeOf(slot);
      if (place === NONE) hitOutsideStack(slot);
      else {
        stacked.move(place, stack);
        table.move(slot, lir);
        while (lir.used > lirLimit) demote();
      }
      trimStack();
    },
    insert(key, size, ghost) {
      const slot = ghost === NONE ? add(key, size) : revive(key, size, ghost);
      trimStack();
      return slot;
    },
    remove(slot) {
      if (placeOf(slot) !== NONE) stacked.delete(placeOf(slot));
      table.move(slot, hir);
      prune();
    },
  };
}
