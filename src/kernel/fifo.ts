/** A first-in first-out queue with constant amortised time per operation. */

import { objectList } from './collect.js';

const FIRST_CAPACITY = 4;

export class Fifo<T> {
  length = 0;
  /** A ring buffer whose capacity is a power of two. */
  private items = objectList<T | undefined>();
  private head = 0;

  /** The oldest item; `undefined` if there is none. */
  get first(): T | undefined {
    return this.length === 0 ? undefined : this.items[this.head];
  }

  push(item: T): void {
    if (this.length === this.items.length) this.grow();
    const { items } = this;
    items[(this.head + this.length++) & (items.length - 1)] = item;
  }

  /** Removes and returns the oldest item; `undefined` if there is none. */
  shift(): T | undefined {
    if (this.length === 0) return undefined;
    const { items, head } = this;
    const item = items[head];
    items[head] = undefined;
    this.head = (head + 1) & (items.length - 1);
    this.length--;
    return item;
  }

  clear(): void {
    this.items = objectList();
    this.head = 0;
    this.length = 0;
  }

  private grow(): void {
    const { items, head, length } = this;
    const bigger = objectList<T | undefined>();
    for (let i = 0; i < Math.max(FIRST_CAPACITY, 2 * length); i++)
      bigger.push(i < length ? items[(head + i) & (length - 1)] : undefined);
    this.items = bigger;
    this.head = 0;
  }
}
