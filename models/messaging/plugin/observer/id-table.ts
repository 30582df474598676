/** Values by a whole number below 2^53, in the order in which they were added. It takes half the memory of a `Map`. */

import { objectList } from '../../../../src/model/index.js';

export class IdTable<Value> {
  /**
   * @param slots a hash table with linear probing, which is at most three quarters full. The low bits of a slot hold a position
   * in the lists, plus 1. The others hold bits of the id's hash, so that a search rarely reads another id.
   */
  constructor(
    readonly values = objectList<Value>(),
    private ids = new Float64Array(12),
    private slots = new Int32Array(16),
  ) {}

  get(id: number): Value | undefined {
    const place = this.find(id);
    return place < 0 ? undefined : this.values[place];
  }

  /** The index of an id in `values`, or -1. */
  find(id: number): number {
    return (this.slots[this.slotOf(id)]! & (this.slots.length - 1)) - 1;
  }

  set(id: number, value: Value): void {
    this.values[this.placeOf(id)] = value;
  }

  /** The index of an id in `values`. A new id is added, and the caller must give it a value. */
  placeOf(id: number): number {
    const { ids } = this;
    const count = this.values.length;
    // The newest id is often needed again.
    if (count > 0 && ids[count - 1] === id) return count - 1;
    const slot = this.slotOf(id);
    const mask = this.slots.length - 1;
    if (this.slots[slot] !== 0) return (this.slots[slot]! & mask) - 1;
    ids[count] = id;
    this.slots[slot] = (hashOf(id) & ~mask) | this.values.push(undefined as Value);
    if (count + 1 === ids.length) this.grow();
    return count;
  }

  private grow(): void {
    const { ids } = this;
    this.ids = new Float64Array(2 * ids.length);
    this.ids.set(ids);
    this.slots = new Int32Array(2 * this.slots.length);
    const mask = this.slots.length - 1;
    for (let i = 0; i < ids.length; i++)
      this.slots[this.slotOf(ids[i]!)] = (hashOf(ids[i]!) & ~mask) | (i + 1);
  }

  /** The same ids with other values, for reading only. */
  withValues(values: Value[]): IdTable<Value> {
    return new IdTable(values, this.ids, this.slots);
  }

  private slotOf(id: number): number {
    const { slots, ids } = this;
    const mask = slots.length - 1;
    const hash = hashOf(id);
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const held = slots[slot]!;
      if (held === 0 || (((held ^ hash) & ~mask) === 0 && ids[(held & mask) - 1] === id)) return slot;
    }
  }
}

function hashOf(id: number): number {
  const hash = Math.imul(id ^ (id / 2 ** 32), 0x9e3779b1);
  return hash ^ (hash >>> 15);
}
