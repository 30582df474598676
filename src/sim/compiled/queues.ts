/** The queues of the compiled tier. Each entry has an instant, a second number and an item, and needs no object of its own. */

import type { Instant } from '../../kernel/time.js';

/**
 * A request or a job is its own event, and its own entry in a list of events or of waiters.
 * Each class begins with these three fields, so that V8 reads them with one instruction.
 */
export interface Event {
  at: Instant;
  seq: number;
  next: Event | undefined;
  readonly isMessage: boolean;
  run(): void;
}

const FIRST_CAPACITY = 8;

/** First in, first out. */
export class Ring<Item> {
  size = 0;
  /** The instant of the first entry, or `Infinity`. */
  at: Instant = Infinity;
  private head = 0;
  private numbers = new Float64Array(2 * FIRST_CAPACITY);
  private items = new Array<Item | undefined>(FIRST_CAPACITY).fill(undefined);

  /** The item of an entry. The first one has the index 0. */
  itemAt(index: number): Item {
    return this.items[(this.head + index) & (this.items.length - 1)]!;
  }

  /** It is a whole number, and V8 would otherwise store it as a double wherever it goes. */
  secondAt(index: number): number {
    return Math.trunc(this.numbers[2 * ((this.head + index) & (this.items.length - 1)) + 1]!);
  }

  push(at: Instant, second: number, item: Item): void {
    if (this.size === this.items.length) this.grow();
    if (this.size === 0) this.at = at;
    const place = (this.head + this.size++) & (this.items.length - 1);
    this.numbers[2 * place] = at;
    this.numbers[2 * place + 1] = second;
    this.items[place] = item;
  }

  shift(): Item {
    const { items, head } = this;
    const item = items[head]!;
    items[head] = undefined;
    this.head = (head + 1) & (items.length - 1);
    this.at = --this.size === 0 ? Infinity : this.numbers[2 * this.head]!;
    return item;
  }

  /** The entries before the head move behind the others. */
  private grow(): void {
    const { numbers, items, head, size } = this;
    this.numbers = extended(new Float64Array(4 * size), numbers);
    this.numbers.set(numbers.subarray(0, 2 * head), 2 * size);
    this.items = new Array(2 * size);
    for (let i = head; i < head + size; i++) this.items[i] = items[i & (size - 1)];
  }
}

/** A binary heap in the order of `(at, seq)`. Only instants move in it; an item and its `seq` stay in their slot. */
export class Heap<Item> {
  size = 0;
  /** The instant of the first entry, or `Infinity`. */
  at: Instant = Infinity;
  private instants: Float64Array = new Float64Array(0);
  /** The slot of each entry, followed by the free slots. */
  private slots: Int32Array = new Int32Array(0);
  private seqs: Float64Array = new Float64Array(0);
  private readonly items: (Item | undefined)[] = [undefined];

  constructor() {
    this.grow(FIRST_CAPACITY);
  }

  get seq(): number {
    return this.seqs[this.slots[0]!]!;
  }

  push(at: Instant, seq: number, item: Item): void {
    if (this.size === this.slots.length) this.grow(2 * this.size);
    const slot = this.slots[this.size]!;
    this.seqs[slot] = seq;
    this.items[slot] = item;
    this.instants[this.size] = at;
    this.rise(this.size, this.size++);
  }

  shift(): Item {
    const { instants, slots, items } = this;
    const slot = slots[0]!;
    const item = items[slot]!;
    const size = --this.size;
    // The hole sinks to a leaf without a branch that is hard to predict. The last entry seldom rises from there.
    let hole = 0;
    for (let child = 1; child < size; child = (hole << 1) | 1) {
      const left = instants[child]!;
      const right = instants[child + 1]!;
      if (left !== right) child += +(right < left);
      else if (this.isEarlier(slots[child + 1]!, slots[child]!)) child++;
      if (child === size) break;
      instants[hole] = instants[child]!;
      slots[hole] = slots[child]!;
      hole = child;
    }
    if (size === 0) this.at = Infinity;
    else this.rise(size, hole);
    slots[size] = slot;
    items[slot] = undefined;
    return item;
  }

  /** Moves the entry at `place` into a hole, or as far above it as it belongs. */
  private rise(place: number, hole: number): void {
    const { instants, slots } = this;
    const at = instants[place]!;
    const slot = slots[place]!;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const parentAt = instants[parent]!;
      if (parentAt < at || (parentAt === at && this.isEarlier(slots[parent]!, slot))) break;
      instants[hole] = parentAt;
      slots[hole] = slots[parent]!;
      hole = parent;
    }
    instants[hole] = at;
    slots[hole] = slot;
    this.at = instants[0]!;
  }

  private isEarlier(slot: number, other: number): boolean {
    return this.seqs[slot]! < this.seqs[other]!;
  }

  /** The items in no particular order. */
  all(): Item[] {
    return this.items.filter((item) => item !== undefined);
  }

  /** Gives the places of some items to another one. */
  replace(items: ReadonlySet<Item>, other: Item): void {
    for (const slot of this.slots.subarray(0, this.size))
      if (items.has(this.items[slot]!)) this.items[slot] = other;
  }

  private grow(capacity: number): void {
    this.instants = extended(new Float64Array(capacity), this.instants);
    this.seqs = extended(new Float64Array(capacity), this.seqs);
    this.slots = extended(new Int32Array(capacity), this.slots);
    for (let slot = this.size; slot < capacity; slot++) {
      this.slots[slot] = slot;
      this.items[slot] = undefined;
    }
  }
}

function extended<List extends Float64Array | Int32Array>(larger: List, old: List): List {
  larger.set(old);
  return larger;
}
