/** The queues of the compiled tier. Each entry has an instant, a `seq` and an item, and needs no object of its own. */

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

const BLOCK = 64;
const NO_NUMBERS = Array.from({ length: 2 * BLOCK }, () => Number.NaN);

class Block<Item> {
  /** The instant and the `seq` of each entry. */
  readonly numbers = NO_NUMBERS.slice();
  readonly items = new Array<Item>(BLOCK);
  next: Block<Item> | undefined = undefined;
}

/** First in, first out. It is a list of blocks, so that a long queue is never copied. */
export class EventFifo<Item> {
  size = 0;
  private first = new Block<Item>();
  private last = this.first;
  /** The place of the first entry in the first block, and the first free place in the last one. */
  private head = 0;
  private tail = 0;

  /** The instant of the first entry, or `Infinity`. */
  get at(): Instant {
    return this.size === 0 ? Number.POSITIVE_INFINITY : this.first.numbers[2 * this.head]!;
  }

  /** It is a whole number, and V8 would otherwise store it as a double wherever it goes. */
  get seq(): number {
    return Math.trunc(this.first.numbers[2 * this.head + 1]!);
  }

  /** The items of the first block, if it is full and none of them has been taken. */
  get freshBlock(): readonly Item[] | undefined {
    return this.head === 0 && this.size >= BLOCK ? this.first.items : undefined;
  }

  push(at: Instant, seq: number, item: Item): void {
    const { last, tail } = this;
    last.numbers[2 * tail] = at;
    last.numbers[2 * tail + 1] = seq;
    last.items[tail] = item;
    this.size++;
    this.tail = (tail + 1) % BLOCK;
    if (this.tail === 0) this.last = last.next = new Block();
  }

  shift(): Item {
    const { first, head } = this;
    this.size--;
    this.head = (head + 1) % BLOCK;
    if (this.head === 0) this.first = first.next!;
    return first.items[head]!;
  }

  forEach(visit: (item: Item, seq: number) => void): void {
    for (let block: Block<Item> | undefined = this.first; block !== undefined; block = block.next) {
      const { items, numbers } = block;
      const end = block === this.last ? this.tail : BLOCK;
      for (let i = block === this.first ? this.head : 0; i < end; i++)
        visit(items[i]!, Math.trunc(numbers[2 * i + 1]!));
    }
  }
}

const FIRST_CAPACITY = 8;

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
