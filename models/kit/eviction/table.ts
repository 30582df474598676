/**
 * A hash table from safe integers to entries, and queues that link these entries.
 *
 * An entry takes 32 bytes of one buffer, so that a request touches few cache lines. Its slot stays the same until it is
 * deleted, and is then reused.
 */
import { Column } from './column.js';

/** The number of an entry in its table, from 1. */
export type Slot = number;
export const NONE: Slot = 0;
/** How many keys `prefetch` looks ahead. */
export const PREFETCH = 128;

// An entry consists of 8 integers. The first two hold the key as a double, and the constants below are the offsets of
// the others. Entry 0 is a dummy that absorbs writes to `NONE`.
/** Offset of the next entry in the same hash bucket. */
const CHAIN = 2;
/** Offset of the back pointer, which is the array index of the integer that points to this entry. */
const REFERRER = 3;
const NEWER = 4;
const OLDER = 5;
/** Offset of the entry's size, which is stored as -1 if it is 2 GiB or more. */
const SIZE = 6;
/** Offset of the entry's state. The low 8 bits are a counter for the policy, and the other bits are the queue's id. */
const STATE = 7;
const FIRST_BITS = 4;
const SLOTS_MAX = 2 ** 27;

/** A linked list of entries, from oldest to newest. An entry is in at most one queue. */
export interface Queue {
  readonly id: number;
  /** Whether the queue holds only the keys of evicted entries. */
  readonly ghosts: boolean;
  oldest: Slot;
  newest: Slot;
  /** The sum of the sizes of its entries. */
  used: number;
}

/**
 * The hash table. Internally it uses 0 for `NONE` and `mix` for `hash`, because V8 reloads exported constants at each
 * use.
 */
export class Table {
  /** One array that holds the entries, followed by the hash buckets. There are four buckets per entry. */
  private ints = new Int32Array(12 << FIRST_BITS);
  private doubles = new Float64Array(this.ints.buffer);
  private firstBucket = 8 << FIRST_BITS;
  private shift = 30 - FIRST_BITS;
  private readonly largeSizes = new Column();
  private ahead: Int32Array | undefined = undefined;
  private slots = 1;
  private free = NONE;
  private readonly queues: Queue[] = [];

  queue(ghosts = false): Queue {
    const queue = { id: this.queues.length, ghosts, oldest: NONE, newest: NONE, used: 0 };
    this.queues.push(queue);
    return queue;
  }

  find(key: number): Slot {
    const { ints, doubles } = this;
    let slot = ints[this.bucket(key)]!;
    while (slot !== 0 && doubles[slot << 2] !== key) slot = ints[(slot << 3) | CHAIN]!;
    return slot;
  }

  /** Loads the buckets and entries of upcoming keys into the CPU cache. The loops do not branch, so the loads overlap. */
  prefetch(keys: ArrayLike<number>, from: number): void {
    this.ahead ??= new Int32Array(PREFETCH);
    const { ints, ahead } = this;
    const count = Math.min(PREFETCH, keys.length - from);
    for (let i = 0; i < count; i++) ahead[i] = this.bucket(keys[from + i]!);
    for (let i = 0; i < count; i++) ahead[i] = ints[ahead[i]!]! << 3;
    for (let i = 0; i < count; i++) ahead[i] = ints[ahead[i]!]! ^ ints[ahead[i]! | STATE]!;
  }

  /** Adds a key that is not in the table, as the newest of a queue. */
  add(key: number, size: number, queue: Queue): Slot {
    const slot = this.free || this.extend();
    const { ints } = this;
    this.free = ints[(slot << 3) | CHAIN]!;
    this.doubles[slot << 2] = key;
    if (size > 0x7fffffff) this.largeSizes.set(slot, size);
    ints[(slot << 3) | SIZE] = size > 0x7fffffff ? -1 : size;
    this.index(slot, key);
    link(ints, slot, queue, 0);
    queue.used += size;
    return slot;
  }

  /** Deletes an entry and returns its size. */
  delete(slot: Slot): number {
    const { ints } = this;
    const queue = this.queueOf(slot);
    const size = this.size(slot);
    unlink(ints, slot, queue);
    queue.used -= size;
    const after = ints[(slot << 3) | CHAIN]!;
    const referrer = ints[(slot << 3) | REFERRER]!;
    ints[referrer] = after;
    ints[(after << 3) | REFERRER] = referrer;
    ints[(slot << 3) | CHAIN] = this.free;
    this.free = slot;
    return size;
  }

  /** Makes an entry the newest of a queue, and sets its counter. */
  move(slot: Slot, queue: Queue, counter = 0): void {
    const from = this.queueOf(slot);
    unlink(this.ints, slot, from);
    link(this.ints, slot, queue, counter);
    if (from === queue) return;
    const size = this.size(slot);
    from.used -= size;
    queue.used += size;
  }

  /** Deletes the oldest entries of a queue until it uses at most `limit`. */
  trim(queue: Queue, limit: number): void {
    while (queue.used > limit) this.delete(queue.oldest);
  }

  key(slot: Slot): number {
    return this.doubles[slot << 2]!;
  }

  size(slot: Slot): number {
    const size = this.ints[(slot << 3) | SIZE]!;
    return size < 0 ? this.largeSizes.get(slot) : size;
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

  /** Sets the policy's counter for an entry, which must be in 0..255. */
  setCounter(slot: Slot, counter: number): void {
    const at = (slot << 3) | STATE;
    this.ints[at] = (this.ints[at]! & ~255) | counter;
  }

  private bucket(key: number): number {
    return this.firstBucket | (mix(key) >>> this.shift);
  }

  private index(slot: Slot, key: number): void {
    const { ints } = this;
    const bucket = this.bucket(key);
    const after = ints[bucket]!;
    ints[(slot << 3) | CHAIN] = after;
    ints[(slot << 3) | REFERRER] = bucket;
    ints[(after << 3) | REFERRER] = (slot << 3) | CHAIN;
    ints[bucket] = slot;
  }

  private extend(): Slot {
    if (this.slots << 3 === this.firstBucket) this.grow();
    return this.slots++;
  }

  /** Enlarges the table. Called only when all slots are in use. */
  private grow(): void {
    if (this.slots === SLOTS_MAX)
      throw new RangeError(
        `a cache must hold fewer than ${SLOTS_MAX} keys, including evicted keys that its policy remembers`,
      );
    const entries = this.ints.subarray(0, this.firstBucket);
    this.ints = new Int32Array(2 * this.ints.length);
    this.ints.set(entries);
    this.doubles = new Float64Array(this.ints.buffer);
    this.firstBucket *= 2;
    this.shift--;
    for (let slot = this.slots - 1; slot > 0; slot--) this.index(slot, this.key(slot));
  }
}

const link = (ints: Int32Array, slot: Slot, queue: Queue, counter: number): void => {
  const { newest } = queue;
  ints[(slot << 3) | NEWER] = 0;
  ints[(slot << 3) | OLDER] = newest;
  ints[(slot << 3) | STATE] = (queue.id << 8) | counter;
  ints[(newest << 3) | NEWER] = slot;
  if (newest === 0) queue.oldest = slot;
  queue.newest = slot;
};

const unlink = (ints: Int32Array, slot: Slot, queue: Queue): void => {
  const newer = ints[(slot << 3) | NEWER]!;
  const older = ints[(slot << 3) | OLDER]!;
  ints[(newer << 3) | OLDER] = older;
  ints[(older << 3) | NEWER] = newer;
  if (newer === 0) queue.newest = older;
  if (older === 0) queue.oldest = newer;
};

const mix = (key: number): number => {
  const mixed = Math.imul((key | 0) === key ? key : key ^ Math.imul(key / 2 ** 32, 0x85ebca6b), 0xcc9e2d51);
  return Math.imul(mixed ^ (mixed >>> 15), 0x9e3779b1);
};

/** Hashes a safe integer to 32 bits. The high bits are the best mixed. */
export const hash = mix;
