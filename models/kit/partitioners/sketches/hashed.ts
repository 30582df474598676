/**
 * Hashes items for the sketches, and derives array indices from the hashes.
 *
 * Index i is h1 + i · h2, where h1 and h2 are the two halves of one hash. This is as accurate as using independent hashes
 * (Kirsch & Mitzenmacher, "Less Hashing, Same Performance: Building a Better Bloom Filter", ESA 2006).
 */
import { utf8 } from '../hash/bytes.js';
import { murmur3x128 } from '../hash/murmur3.js';
import type { Word } from '../hash/word.js';

export type { Word } from '../hash/word.js';

/** Hashes an item. Each seed selects a different hash function. */
export const hashOf = (item: string, seed = 0): Word => murmur3x128(utf8(item), seed)[0];

/** Returns the index of a hash in row `row` of a sketch that has `width` columns. */
export const placeOf = ({ high, low }: Word, row: number, width: number): number =>
  ((high + Math.imul(row, low | 1)) >>> 0) % width;
