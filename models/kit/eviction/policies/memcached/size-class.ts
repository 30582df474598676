/** The items of one size class of memcached, in the queues HOT, WARM and COLD. Ages are whole seconds. */
import { SECOND } from '../../../../../src/kernel/time.js';
import type { Column } from '../../column.js';
import type { Store } from '../../store.js';
import { NONE, type Queue, type Slot, type Table } from '../../table.js';

// Values of an item's counter. An item becomes ACTIVE at its second read, and FETCHED again when it moves to WARM.
const FETCHED = 1;
const ACTIVE = 2;
// An item moves from HOT or WARM to COLD if its queue exceeds `share` of the class’s bytes, or if the item is more than
// `age` times as old as the next eviction victim.
const HOT = { share: 0.2, age: 0.2 };
const WARM = { share: 0.4, age: 2 };
const BUMP_SECONDS = 60;
const MOVES_PER_MS = 500;
/**
 * Maximum moves out of HOT per ms while the class is full. The value is fitted to measurements, in which memcached kept
 * up with 10,000 writes/s but not with 25,000.
 */
const REFILLS_PER_MS = 16;

export class SizeClass {
  readonly chunksPerPage: number;
  pages = 0;
  /** The number of evictions in the current second. */
  evictions = 0;
  /** For each recent second, this class’s share of the evictions of all classes. */
  readonly evictionShares: number[] = [];
  private items = 0;
  private readonly store: Store;
  private readonly table: Table;
  private readonly usedAt: Column;
  private readonly hot: Queue;
  private readonly warm: Queue;
  private readonly cold: Queue;

  constructor(store: Store, usedAt: Column, chunksPerPage: number) {
    this.store = store;
    this.table = store.table;
    this.usedAt = usedAt;
    this.chunksPerPage = chunksPerPage;
    this.hot = this.table.queue();
    this.warm = this.table.queue();
    this.cold = this.table.queue();
  }

  get freeChunks(): number {
    return this.pages * this.chunksPerPage - this.items;
  }

  /** The age of the item that is next to be evicted. */
  get age(): number {
    return this.ageOf(this.next());
  }

  add(key: number, size: number): Slot {
    const slot = this.store.add(key, size, this.hot);
    this.items++;
    this.touch(slot);
    return slot;
  }

  /** Frees the chunk of an item that the caller deletes. */
  release(): void {
    this.items--;
  }

  hit(slot: Slot): void {
    const { table } = this;
    if (table.counter(slot) === 0) table.setCounter(slot, FETCHED);
    else {
      this.touch(slot);
      if (table.queueOf(slot) === this.cold) table.move(slot, this.warm, FETCHED);
      else table.setCounter(slot, ACTIVE);
    }
  }

  /** Handles a hit under memcached's older, unsegmented LRU, which uses only the HOT queue. */
  bumpRarely(slot: Slot): void {
    if (this.ageOf(slot) <= BUMP_SECONDS) return;
    this.touch(slot);
    this.table.move(slot, this.hot);
  }

  /** Evicts one item. If the background thread has fallen behind, COLD is empty and the victim comes from HOT. */
  evict(): void {
    while (this.table.counter(this.next()) === ACTIVE) this.table.move(this.next(), this.warm, FETCHED);
    this.delete(this.next());
  }

  /** Runs the background thread that moves old items between the queues for 1 ms. Returns whether work is left. */
  balance(): boolean {
    this.reclaim(this.cold);
    let hotMoves = this.freeChunks === 0 ? REFILLS_PER_MS : MOVES_PER_MS;
    let warmMoves = MOVES_PER_MS;
    while (warmMoves > 0 && this.pull(this.warm, WARM)) warmMoves--;
    while (hotMoves > 0 && this.pull(this.hot, HOT)) hotMoves--;
    return hotMoves === 0 || warmMoves === 0;
  }

  /** Deletes all expired items, and returns the earliest expiry time of the remaining ones. */
  crawl(): number {
    let first = Infinity;
    for (const queue of [this.hot, this.warm, this.cold]) {
      for (let slot = queue.oldest, newer = NONE; slot !== NONE; slot = newer) {
        newer = this.table.newer(slot);
        if (this.store.expired(slot)) this.delete(slot);
        else first = Math.min(first, this.store.expiry.get(slot));
      }
    }
    return first;
  }

  private pull(queue: Queue, limit: typeof HOT): boolean {
    const { table, hot, warm, cold } = this;
    this.reclaim(queue);
    const slot = queue.oldest;
    if (slot === NONE) return false;
    const full = queue.used > limit.share * (hot.used + warm.used + cold.used);
    if (table.counter(slot) === ACTIVE) table.move(slot, warm, FETCHED);
    else if (full || this.ageOf(slot) > limit.age * this.age) table.move(slot, cold, table.counter(slot));
    else return false;
    return true;
  }

  private reclaim(queue: Queue): void {
    while (queue.oldest !== NONE && this.store.expired(queue.oldest)) this.delete(queue.oldest);
  }

  private delete(slot: Slot): void {
    this.release();
    this.store.delete(slot, this.store.expired(slot) ? 'expired' : 'evicted');
  }

  private next(): Slot {
    return this.cold.oldest || this.hot.oldest || this.warm.oldest;
  }

  private touch(slot: Slot): void {
    this.usedAt.set(slot, Math.floor(this.store.now / SECOND));
  }

  private ageOf(slot: Slot): number {
    return slot === NONE ? 0 : Math.floor(this.store.now / SECOND) - this.usedAt.get(slot);
  }
}
