/** The queues of the compiled tier. Each entry has an instant, a second number and an item, and needs no object of its own. */

import type { Instant } from '../../kernel/time.js';

const FIRST_CAPACITY = 8;

/** First in, first out. */
export class Ring<Item> {
  size = 0;
  /** The instant of the first entry, or `Infinity`. */
  at: Instant = Infinity;
  private head = 0;
  private numbers = new Float64Array(2 * FIRST_CAPACITY);
  private items = new Array<Item | undefined>(FIRST_CAPACITY).fill(undefined);

  get second(): number {
    return this.numbers[2 * this.head + 1]!;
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

  *entries(): Iterable<readonly [Instant, Item]> {
    for (let i = 0; i < this.size; i++) {
      const place = (this.head + i) & (this.items.length - 1);
      yield [this.numbers[2 * place]!, this.items[place]!];
    }
  }

  /** Two copies in a row hold all entries in order, from the same head. */
  private grow(): void {
    const { numbers, items, head, size } = this;
    this.numbers = new Float64Array(2 * numbers.length);
    this.numbers.set(numbers);
    this.numbers.set(numbers, numbers.length);
    this.items = items
      .concat(items)
      .fill(undefined, 0, head)
      .fill(undefined, head + size);
  }
}

/** A binary heap in the order of `(at, seq)`. */
export class Heap<Item> {
  size = 0;
  /** The instant of the first entry, or `Infinity`. */
  at: Instant = Infinity;
  private numbers = new Float64Array(2 * FIRST_CAPACITY);
  private readonly items: (Item | undefined)[] = [undefined];

  get seq(): number {
    return this.numbers[1]!;
  }

  push(at: Instant, seq: number, item: Item): void {
    let hole = this.size++;
    if (2 * this.size >= this.numbers.length) this.grow();
    const { numbers, items } = this;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const parentAt = numbers[2 * parent]!;
      if (parentAt < at || (parentAt === at && numbers[2 * parent + 1]! < seq)) break;
      numbers[2 * hole] = parentAt;
      numbers[2 * hole + 1] = numbers[2 * parent + 1]!;
      items[hole] = items[parent];
      hole = parent;
    }
    numbers[2 * hole] = at;
    numbers[2 * hole + 1] = seq;
    items[hole] = item;
    if (hole === 0) this.at = at;
  }

  shift(): Item {
    const { numbers, items } = this;
    const first = items[0]!;
    const size = --this.size;
    const at = numbers[2 * size]!;
    const seq = numbers[2 * size + 1]!;
    let hole = 0;
    for (let child = 1; child < size; child = 2 * hole + 1) {
      const left = numbers[2 * child]!;
      const right = numbers[2 * child + 2]!;
      child += left === right ? +(numbers[2 * child + 3]! < numbers[2 * child + 1]!) : +(right < left);
      const childAt = numbers[2 * child]!;
      if (at < childAt || (at === childAt && seq <= numbers[2 * child + 1]!)) break;
      numbers[2 * hole] = childAt;
      numbers[2 * hole + 1] = numbers[2 * child + 1]!;
      items[hole] = items[child];
      hole = child;
    }
    numbers[2 * hole] = at;
    numbers[2 * hole + 1] = seq;
    items[hole] = items[size];
    this.at = size === 0 ? Infinity : numbers[0]!;
    items[size] = undefined;
    return first;
  }

  /** The items in no particular order. */
  all(): readonly Item[] {
    return this.items.slice(0, this.size) as Item[];
  }

  remove(unwanted: ReadonlySet<Item>): void {
    const entries = Array.from({ length: this.size }, () => [this.at, this.seq, this.shift()] as const);
    for (const entry of entries) if (!unwanted.has(entry[2])) this.push(...entry);
  }

  private grow(): void {
    const { numbers } = this;
    this.numbers = new Float64Array(2 * numbers.length);
    this.numbers.set(numbers);
  }
}
