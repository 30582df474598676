/**
 * A hash table from safe integers to entries, and queues that link these entries.
 *
 * An entry takes 32 bytes of one buffer, so that a request touches few cache lines. Its slot stays the same until it is
 * deleted, and is then reused.
 */

/** The number of an entry in its table, from 1. */
export type Slot = number;
export const NONE: Slot = 0;

// An entry has two doubles, key and size, and then four integers.
const NEWER = 4;
const OLDER = 5;
const CHAIN = 6;
/** The number of the entry’s queue, and in the low 8 bits a counter for the policy. */
const STATE = 7;
const FIRST_BITS = 4;
const BUCKET_BITS = 1;

/** Entries from oldest to newest. An entry is in one queue at most. */
export interface Queue {
  readonly id: number;
  /** Whether it holds only the keys of evicted entries. */
  readonly ghosts: boolean;
  oldest: Slot;
  newest: Slot;
  /** The sum of the sizes of its entries. */
  used: number;
}

export class Table {
  private doubles = new Float64Array(4 << FIRST_BITS);
  private ints = new Int32Array(this.doubles.buffer);
  private buckets = new Int32Array(1 << (FIRST_BITS + BUCKET_BITS));
  private shift = 32 - FIRST_BITS - BUCKET_BITS;
  private slots = 1;
  private free = NONE;
  private readonly queues: Queue[] = [];

  queue(ghosts = false): Queue {
    const queue = { id: this.queues.length, ghosts, oldest: NONE, newest: NONE, used: 0 };
    this.queues.push(queue);
    return queue;
  }

  find(key: number): Slot {
    let slot = this.buckets[this.bucket(key)]!;
    while (slot !== NONE && this.doubles[slot << 2] !== key) slot = this.ints[(slot << 3) | CHAIN]!;
    return slot;
  }

  /** Adds a key that is not in the table, as the newest of a queue. */
  add(key: number, size: number, queue: Queue): Slot {
    let slot = this.free;
    if (slot === NONE) slot = this.extend();
    else this.free = this.ints[(slot << 3) | CHAIN]!;
    this.doubles[slot << 2] = key;
    this.doubles[(slot << 2) | 1] = size;
    this.index(slot, key);
    this.link(slot, queue, 0);
    return slot;
  }

  delete(slot: Slot): void {
    this.unlink(slot);
    const { ints } = this;
    const bucket = this.bucket(this.key(slot));
    const after = ints[(slot << 3) | CHAIN]!;
    let before = this.buckets[bucket]!;
    if (before === slot) this.buckets[bucket] = after;
    else {
      while (ints[(before << 3) | CHAIN] !== slot) before = ints[(before << 3) | CHAIN]!;
      ints[(before << 3) | CHAIN] = after;
    }
    ints[(slot << 3) | CHAIN] = this.free;
    this.free = slot;
  }

  /** Makes an entry the newest of a queue, and sets its counter. */
  move(slot: Slot, queue: Queue, counter = 0): void {
    this.unlink(slot);
    this.link(slot, queue, counter);
  }

  /** Deletes the oldest entries of a queue until it uses at most `limit`. */
  trim(queue: Queue, limit: number): void {
    while (queue.used > limit) this.delete(queue.oldest);
  }

  key(slot: Slot): number {
    return this.doubles[slot << 2]!;
  }

  size(slot: Slot): number {
    return this.doubles[(slot << 2) | 1]!;
  }

  newer(slot: Slot): Slot {
    return this.ints[(slot << 3) | NEWER]!;
  }

  queueOf(slot: Slot): Queue {
    return this.queues[this.ints[(slot << 3) | STATE]! >> 8]!;
  }

  counter(slot: Slot): number {
    return this.ints[(slot << 3) | STATE]! & 255;
  }

  /** `counter` is 0..255. */
  setCounter(slot: Slot, counter: number): void {
    const at = (slot << 3) | STATE;
    this.ints[at] = (this.ints[at]! & ~255) | counter;
  }

  private link(slot: Slot, queue: Queue, counter: number): void {
    const { ints } = this;
    const { newest } = queue;
    ints[(slot << 3) | NEWER] = NONE;
    ints[(slot << 3) | OLDER] = newest;
    ints[(slot << 3) | STATE] = (queue.id << 8) | counter;
    if (newest === NONE) queue.oldest = slot;
    else ints[(newest << 3) | NEWER] = slot;
    queue.newest = slot;
    queue.used += this.size(slot);
  }

  private unlink(slot: Slot): void {
    const { ints } = this;
    const queue = this.queueOf(slot);
    const newer = ints[(slot << 3) | NEWER]!;
    const older = ints[(slot << 3) | OLDER]!;
    if (newer === NONE) queue.newest = older;
    else ints[(newer << 3) | OLDER] = older;
    if (older === NONE) queue.oldest = newer;
    else ints[(older << 3) | NEWER] = newer;
    queue.used -= this.size(slot);
  }

  private bucket(key: number): number {
    return hash(key) >>> this.shift;
  }

  private index(slot: Slot, key: number): void {
    const bucket = this.bucket(key);
    this.ints[(slot << 3) | CHAIN] = this.buckets[bucket]!;
    this.buckets[bucket] = slot;
  }

  /** A slot that was never used. No slot is free when this is called. */
  private extend(): Slot {
    if (this.slots * 4 === this.doubles.length) {
      const old = this.ints;
      this.doubles = new Float64Array(2 * this.doubles.length);
      this.ints = new Int32Array(this.doubles.buffer);
      this.ints.set(old);
      this.buckets = new Int32Array(2 * this.buckets.length);
      this.shift--;
      for (let slot = 1; slot < this.slots; slot++) this.index(slot, this.key(slot));
    }
    return this.slots++;
  }
}

/** 32 bits from a safe integer, of which the high ones are mixed best. */
export function hash(key: number): number {
  const mixed = Math.imul(key ^ Math.imul(key / 2 ** 32, 0x85ebca6b), 0xcc9e2d51);
  return Math.imul(mixed ^ (mixed >>> 15), 0x9e3779b1);
}
