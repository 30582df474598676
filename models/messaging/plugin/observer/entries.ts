/** The messages of a group by id, in the order in which they appeared. It takes half the memory of a `Map`. */

import type { Entry } from './types.js';

/** A number is the index of a packed entry. */
export type Kept = Entry | number;

export class Entries {
  /**
   * @param slots a hash table with linear probing, which is at most half full. It holds positions in the lists, plus 1.
   */
  constructor(
    readonly values: Kept[] = [],
    private readonly ids: number[] = [],
    private slots = new Int32Array(16),
  ) {}

  get(id: number): Kept | undefined {
    const position = this.slots[this.slotOf(id)]!;
    return position === 0 ? undefined : this.values[position - 1];
  }

  set(id: number, kept: Kept): void {
    const { ids } = this;
    const slot = this.slotOf(id);
    if (this.slots[slot] === 0) this.slots[slot] = ids.push(id);
    this.values[this.slots[slot]! - 1] = kept;
    if (2 * ids.length <= this.slots.length) return;
    this.slots = new Int32Array(2 * this.slots.length);
    for (let i = 0; i < ids.length; i++) this.slots[this.slotOf(ids[i]!)] = i + 1;
  }

  /** The same ids with other entries, for reading only. */
  withValues(values: Kept[]): Entries {
    return new Entries(values, this.ids, this.slots);
  }

  private slotOf(id: number): number {
    const { slots, ids } = this;
    const mask = slots.length - 1;
    let slot = Math.imul(id ^ (id / 2 ** 32), 0x9e3779b1) >>> Math.clz32(mask);
    while (slots[slot] !== 0 && ids[slots[slot]! - 1] !== id) slot = (slot + 1) & mask;
    return slot;
  }
}
