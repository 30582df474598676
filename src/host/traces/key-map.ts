/**
 * A map from safe integers to a few numbers each, stored in one typed array. A built-in `Map` is unsuitable, because it
 * lives on the heap and holds at most 2^24 keys.
 */

/** A hash table with linear probing. Each key is stored in `cells`, immediately followed by its numbers. */
export class KeyMap {
  size = 0;
  /** The keys and their numbers. Unused cells are `NaN`. The array is replaced when the map grows. */
  cells: Float64Array;
  private mask = 1023;
  private readonly stride: number;

  constructor(numbers: number) {
    this.stride = 1 + numbers;
    this.cells = new Float64Array((this.mask + 1) * this.stride).fill(NaN);
  }

  /** Returns the index of the key in `cells`, or the index of the empty slot where it would be inserted. */
  find(key: number): number {
    const { cells, mask, stride } = this;
    for (let slot = hashOf(key, 0) & mask; ; slot = (slot + 1) & mask) {
      const found = cells[slot * stride]!;
      if (found === key || Number.isNaN(found)) return slot * stride;
    }
  }

  /** Returns the index of the key in `cells`, inserting the key if it is new. */
  place(key: number): number {
    const at = this.find(key);
    if (this.cells[at] === key) return at;
    this.cells[at] = key;
    if (++this.size <= 0.75 * this.mask) return at;
    this.mask = 2 * this.mask + 1;
    this.keep(() => true);
    return this.find(key);
  }

  /** Drops the keys that are not `wanted`. */
  keep(wanted: (key: number) => boolean): void {
    const { cells: old, stride } = this;
    this.cells = new Float64Array((this.mask + 1) * stride).fill(NaN);
    this.size = 0;
    for (let from = 0; from < old.length; from += stride) {
      if (Number.isNaN(old[from]) || !wanted(old[from]!)) continue;
      const to = this.find(old[from]!);
      for (let i = 0; i < stride; i++) this.cells[to + i] = old[from + i]!;
      this.size++;
    }
  }
}

/** The finaliser of MurmurHash3, a bijection of 32-bit integers. */
export function mix(word: number): number {
  const a = Math.imul(word ^ (word >>> 16), 0x85ebca6b);
  const b = Math.imul(a ^ (a >>> 13), 0xc2b2ae35);
  return b ^ (b >>> 16);
}

/** Hashes a safe integer to 32 bits. */
export const hashOf = (key: number, salt: number): number => mix(mix(key) + mix((key / 2 ** 32) ^ salt));

/** Hashes a key to a number in [0, 1), for sampling keys. `salt` must be an integer other than 0. */
export const sampleHashOf = (key: number, salt: number): number => (hashOf(key, salt) >>> 0) / 2 ** 32;
