/**
 * LIRS (Jiang and Zhang, SIGMETRICS 2002, §3.3). Entries with a low reuse distance (LIR) occupy 99 % of the cache. The
 * remaining entries (HIR) wait in a queue for eviction. A stack orders recent keys by their last use, and always has a
 * LIR entry at the bottom.
 */
import type { Store } from '../store.js';
import { NONE, type Queue, type Slot, Table } from '../table.js';
import { definePolicy, type Eviction } from '../types.js';
import { lru } from './lru.js';

export const lirs = definePolicy({
  name: 'lirs',
  doc: 'keeps the keys with the shortest distance between their last two uses',
  create: (store, settings) =>
    store.repair && store.capacity < 2 ? lru.create(store, settings) : new Lirs(store),
});

class Lirs implements Eviction {
  private readonly table: Table;
  private readonly lir: Queue;
  private readonly hir: Queue;
  private readonly ghosts: Queue;
  /**
   * HIR entries that were displaced from the HIR queue while a hit on them was being handled. As in libCacheSim, they
   * stay cached as long as they are in the stack, even if this exceeds the capacity.
   */
  private readonly surplus: Queue;
  private readonly stacked = new Table();
  private readonly stack = this.stacked.queue();
  private readonly hirLimit: number;
  private readonly lirLimit: number;
  private readonly sizeMax: number;

  constructor(private readonly store: Store) {
    const { table, capacity } = store;
    this.table = table;
    [this.lir, this.hir, this.ghosts] = [table.queue(), table.queue(), table.queue(true)];
    this.surplus = table.queue();
    this.hirLimit = Math.max(1, store.segment(0.01));
    this.lirLimit = capacity - this.hirLimit;
    this.sizeMax = Math.min(this.hirLimit, this.lirLimit);
  }

  hit(slot: Slot): void {
    const place = this.placeOf(slot);
    if (place === NONE) this.hitOutsideStack(slot);
    else {
      this.stacked.move(place, this.stack);
      this.table.move(slot, this.lir);
      while (this.lir.used > this.lirLimit) this.demote();
    }
    this.trimStack();
  }

  insert(key: number, size: number, ghost: Slot): Slot {
    const slot = ghost === NONE ? this.add(key, size) : this.revive(key, size, ghost);
    this.trimStack();
    return slot;
  }

  remove(slot: Slot): void {
    if (this.placeOf(slot) !== NONE) this.stacked.delete(this.placeOf(slot));
    this.table.move(slot, this.hir);
    this.prune();
  }

  private placeOf(slot: Slot): Slot {
    return this.stacked.find(this.table.key(slot));
  }

  /** Removes the keys below the lowest LIR entry of the stack, and returns that entry. */
  private prune(): Slot {
    while (this.lir.used > 0) {
      const slot = this.table.find(this.stacked.key(this.stack.oldest));
      const queue = this.table.queueOf(slot);
      if (queue === this.lir) return slot;
      this.stacked.delete(this.stack.oldest);
      if (queue === this.ghosts) this.table.delete(slot);
      else if (queue === this.surplus) this.store.evict(slot);
    }
    return NONE;
  }

  private makeRoomInQueue(size: number, inUse = NONE): void {
    while (this.hir.used + size > this.hirLimit) {
      const slot = this.hir.oldest;
      if (slot === inUse) this.table.move(slot, this.surplus);
      else if (this.placeOf(slot) === NONE) this.store.evict(slot);
      else this.store.evictTo(slot, this.ghosts);
    }
  }

  private demote(inUse = NONE): void {
    const slot = this.prune();
    this.stacked.delete(this.stack.oldest);
    this.makeRoomInQueue(this.table.size(slot), inUse);
    this.table.move(slot, this.hir);
  }

  /**
   * Handles a hit on an entry outside the stack. Unlike the paper, libCacheSim makes room among the LIR entries here,
   * although the entry does not become a LIR entry.
   */
  private hitOutsideStack(slot: Slot): void {
    const size = this.table.size(slot);
    this.table.move(slot, this.hir);
    for (
      let queued = size;
      queued <= this.hirLimit && this.lir.used + size > this.lirLimit;
      this.demote(slot)
    ) {
      queued += this.table.size(this.prune());
      if (this.store.repair && queued > this.hirLimit) break;
    }
    this.stacked.add(this.table.key(slot), size, this.stack);
  }

  /** Turns a ghost (a remembered evicted key) into a LIR entry. As in libCacheSim, the entry keeps its old size. */
  private revive(key: number, size: number, ghost: Slot): Slot {
    this.stacked.move(this.placeOf(ghost), this.stack);
    if (size > (this.store.repair ? this.sizeMax : this.store.capacity)) return NONE;
    const kept = this.store.repair ? size : this.table.size(ghost);
    this.forget(ghost);
    while (this.lir.used + kept > this.lirLimit) this.demote();
    while (this.lir.used > 0 && this.lir.used + this.hir.used + size > this.store.capacity) this.demote();
    this.stacked.add(key, kept, this.stack);
    return this.store.add(key, kept, this.lir);
  }

  private add(key: number, size: number): Slot {
    if (size > this.sizeMax) return NONE;
    const queue = this.lir.used + size <= this.lirLimit ? this.lir : this.hir;
    if (queue === this.hir) this.makeRoomInQueue(size);
    this.stacked.add(key, size, this.stack);
    return this.store.add(key, size, queue);
  }

  private forget(ghost: Slot): void {
    this.stacked.delete(this.placeOf(ghost));
    this.table.delete(ghost);
  }

  private trimStack(): void {
    this.prune();
    while (this.stack.used > 2 * this.store.capacity && this.ghosts.used > 0) this.forget(this.ghosts.oldest);
  }
}
