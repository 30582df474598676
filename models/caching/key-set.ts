/** A set of keys that only grows. Nearly all are small natural numbers, for which a `Set` takes several times the time and memory. */

import type { Json } from '../../src/model/index.js';

export class KeySet {
  /** A hash table with linear probing, at most half full. It has the complement of each key, so 0 is an empty place. */
  #table = new Int32Array(16);
  private count = 0;
  private readonly others = new Set<Json>();

  has(key: Json): boolean {
    return isSmall(key) ? this.#table[placeOf(this.#table, ~key)] !== 0 : this.others.has(key);
  }

  /** Returns whether the key is new. */
  add(key: Json): boolean {
    if (!isSmall(key)) return this.others.size < this.others.add(key).size;
    if (!enter(this.#table, ~key)) return false;
    if (2 * ++this.count > this.#table.length) this.grow();
    return true;
  }

  private grow(): void {
    const old = this.#table;
    this.#table = new Int32Array(2 * old.length);
    for (let i = 0; i < old.length; i++) if (old[i] !== 0) enter(this.#table, old[i]!);
  }
}

const isSmall = (key: Json): key is number => typeof key === 'number' && (key & 0x7fffffff) === key;

/** The place that has the item, or else the empty place where it belongs. */
function placeOf(table: Int32Array, item: number): number {
  const mask = table.length - 1;
  let place = Math.imul(item, 0x9e3779b1) >>> Math.clz32(mask);
  while (table[place] !== 0 && table[place] !== item) place = (place + 1) & mask;
  return place;
}

function enter(table: Int32Array, item: number): boolean {
  const place = placeOf(table, item);
  if (table[place] === item) return false;
  table[place] = item;
  return true;
}
