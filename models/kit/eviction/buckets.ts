/** A chained hash table of cache entries, with the newest entry first in each bucket. Some policies evict by bucket. */
import { Column } from './column.js';
import type { Store } from './store.js';
import { hash, NONE, type Slot, type Table } from './table.js';

const LENGTH_MIN = 4;
const ABSENT = -1;

export class Buckets {
  count = 0;
  private heads = new Int32Array(LENGTH_MIN);
  private hand = 0;
  private readonly chain = new Column(ABSENT);
  private readonly table: Table;
  private readonly salt: number;
  private readonly lengthFor: (count: number) => number;

  /** The number of buckets is a power of two between `lengthFor(count)` and ten times that value. */
  constructor(store: Store, lengthFor = (count: number) => count) {
    this.table = store.table;
    this.salt = store.random() * 2 ** 32;
    this.lengthFor = lengthFor;
  }

  has(slot: Slot): boolean {
    return this.older(slot) !== ABSENT;
  }

  add(slot: Slot): void {
    if (this.has(slot)) return;
    this.enter(slot);
    if (this.heads.length < this.lengthFor(++this.count)) this.resize(2);
  }

  delete(slot: Slot): void {
    if (!this.has(slot)) return;
    const bucket = this.bucketOf(slot);
    let before = this.heads[bucket]!;
    if (before === slot) this.heads[bucket] = this.older(slot);
    else {
      while (this.older(before) !== slot) before = this.older(before);
      this.chain.set(before, this.older(slot));
    }
    this.chain.set(slot, ABSENT);
    if (this.heads.length > 10 * this.lengthFor(--this.count + 1)) this.resize(1 / 4);
  }

  /** The next entry of the same bucket, or `NONE`. */
  older(slot: Slot): Slot {
    return this.chain.get(slot);
  }

  /** Advances a cursor to the next non-empty bucket, and returns its newest entry. The set must not be empty. */
  sweep(): Slot {
    this.hand = this.after(this.hand);
    return this.heads[this.hand]!;
  }

  /** Samples up to `count` entries from consecutive buckets, starting at a random bucket. Excess entries are dropped at random. */
  sample(count: number, random: () => number): Slot[] {
    const slots: Slot[] = [];
    let bucket = Math.floor(random() * this.heads.length);
    for (let seen = 0; seen < Math.min(count, this.count);) {
      bucket = this.after(bucket);
      for (let slot = this.heads[bucket]!; slot !== NONE; slot = this.older(slot), seen++) {
        const at = seen < count ? seen : Math.floor(random() * (seen + 1));
        if (at < count) slots[at] = slot;
      }
    }
    return slots;
  }

  private after(bucket: number): number {
    const { heads } = this;
    let at = bucket;
    do at = (at + 1) & (heads.length - 1);
    while (heads[at] === NONE);
    return at;
  }

  private bucketOf(slot: Slot): number {
    return hash(hash(this.table.key(slot)) ^ this.salt) >>> Math.clz32(this.heads.length - 1);
  }

  private enter(slot: Slot): void {
    const bucket = this.bucketOf(slot);
    this.chain.set(slot, this.heads[bucket]!);
    this.heads[bucket] = slot;
  }

  /** Resizes the table. This reverses the order of entries within buckets, as in Redis and libCacheSim. */
  private resize(factor: number): void {
    const old = this.heads;
    this.heads = new Int32Array(factor * old.length);
    this.hand = Math.floor(factor * this.hand);
    for (let bucket = 1; bucket <= old.length; bucket++)
      for (let slot = old[bucket & (old.length - 1)]!, older = NONE; slot !== NONE; slot = older) {
        older = this.older(slot);
        this.enter(slot);
      }
  }
}
