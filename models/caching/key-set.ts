/** A set of keys that only grows. Nearly all are small natural numbers, for which a `Set` takes several times the time and memory. */

import type { Json } from '../../src/model/index.js';

export class KeySet {
  /** A hash table with linear probing, at most half full. It has the complement of each key, so 0 is an empty place. */
  private table = new Int32Array(16);
  private count = 0;
  private readonly others = new Set<Json>();

  /** Returns whether the key is new. */
  add(key: Json): boolean {
    if (typeof key !== 'number' || (key & 0x7fffffff) !== key)
      return this.others.size < this.others.add(key).size;
    if (!enter(this.table, ~key)) return false;
    if (2 * ++this.count > this.table.length) this.grow();
    return true;
  }

  private grow(): void {
    const old = this.table;
    this.table = new Int32Array(2 * old.length);
    for (let i = 0; i < old.length; i++) if (old[i] !== 0) enter(this.table, old[i]!);
  }
}

function enter(table: Int32Array, item: number): boolean {
  const mask = table.length - 1;
  let place = Math.imul(item, 0x9e3779b1) >>> Math.clz32(mask);
  for (; table[place] !== 0; place = (place + 1) & mask) if (table[place] === item) return false;
  table[place] = item;
  return true;
}
