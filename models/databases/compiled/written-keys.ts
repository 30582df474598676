/** The keys that may have a row. Most reads of a large table find none, and this spares them a search that misses the processor's cache. */

import type { Json } from '../../../src/model/index.js';

const BITS = 2 ** 18;

export class WrittenKeys {
  /** Whole numbers with the same remainder share a bit. */
  private readonly words = new Int32Array(BITS / 32);

  add(key: Json): void {
    if (typeof key === 'number') this.words[(key & (BITS - 1)) >> 5]! |= 1 << key;
  }

  mayHave(key: Json): boolean {
    return typeof key !== 'number' || (this.words[(key & (BITS - 1)) >> 5]! & (1 << key)) !== 0;
  }
}
