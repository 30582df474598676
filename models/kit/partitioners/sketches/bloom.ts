/**
 * Bloom filters: approximate set membership with false positives, but no false negatives.
 *
 * Bloom, "Space/Time Trade-offs in Hash Coding with Allowable Errors", CACM 13(7), 1970. With m bits, n items and k
 * hashes the false positive rate is about (1 - e^(-kn/m))^k, which is minimal for k = (m/n) ln 2.
 */
import { invariant } from '../../../../src/kernel/invariant.js';
import { log } from '../../../../src/kernel/math.js';
import { placeOf, type Word } from './hashed.js';

const { LN2: LN_2 } = Math;

export interface Bloom {
  readonly bits: number;
  readonly hashes: number;
  /** The bit array, in words of 32 bits. */
  readonly words: number[];
}

export function create(bits: number, hashes: number): Bloom {
  invariant(bits > 0 && hashes > 0, 'the numbers of bits and hashes are positive');
  return { bits, hashes, words: new Array<number>(Math.ceil(bits / 32)).fill(0) };
}

/** The smallest filter for this many items and this false positive rate. */
export function createFor(items: number, falsePositives: number): Bloom {
  const bits = Math.ceil((-items * log(falsePositives)) / (LN_2 * LN_2));
  return create(bits, optimalHashes(bits, items));
}

export const optimalHashes = (bits: number, items: number): number =>
  Math.max(1, Math.round((bits / items) * LN_2));

export function add({ bits, hashes, words }: Bloom, item: Word): void {
  for (let i = 0; i < hashes; i++) {
    const bit = placeOf(item, i, bits);
    words[bit >>> 5]! |= 1 << (bit & 31);
  }
}

export function has({ bits, hashes, words }: Bloom, item: Word): boolean {
  for (let i = 0; i < hashes; i++) {
    const bit = placeOf(item, i, bits);
    if ((words[bit >>> 5]! & (1 << (bit & 31))) === 0) return false;
  }
  return true;
}
