/** Stores a few numbers for each key in typed arrays, without an object or timer per key. All numbers start at 0. */
import type { Key } from './types.js';

/** Whole numbers below this are used directly as row numbers. Other keys get a row through a map. */
const DIRECT_KEYS = 2 ** 21;

export class Table {
  /** The array that holds the row from the latest call of `find`. */
  cells: Float64Array = new Float64Array(0);
  private readonly arrays = [this.cells, this.cells];
  private readonly rows = new Map<Key, number>();

  constructor(private readonly width: number) {}

  /** The index in `cells` of the key's first number. */
  find(key: Key): number {
    if (typeof key === 'number' && (key & (DIRECT_KEYS - 1)) === key) return this.open(0, key);
    const row = this.rows.get(key) ?? this.rows.size;
    if (row === this.rows.size) this.rows.set(key, row);
    return this.open(1, row);
  }

  private open(array: number, row: number): number {
    const old = this.arrays[array]!;
    const index = row * this.width;
    if (index >= old.length) {
      this.arrays[array] = new Float64Array((1 << (32 - Math.clz32(row))) * this.width);
      this.arrays[array].set(old);
    }
    this.cells = this.arrays[array]!;
    return index;
  }
}
