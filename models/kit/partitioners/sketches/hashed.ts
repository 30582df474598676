/**
 * Hashes of items for sketches, and the places derived from them.
 *
 * Kirsch & Mitzenmacher, "Less Hashing, Same Performance: Building a Better Bloom Filter", ESA 2006: place i is h1 + i
 * h2, so that one hash is enough for any number of places, without a measurable loss.
 */
import { utf8 } from '../hash/bytes.js';
import { murmur3x128 } from '../hash/murmur3.js';
import type { Word } from '../hash/word.js';

export type { Word } from '../hash/word.js';

/** Hashes an item. Each seed selects a different hash function. */
export const hashOf = (item: string, seed = 0): Word => murmur3x128(utf8(item), seed)[0];

/** The place of a hash in row `row`, which has `width` places. */
export const placeOf = ({ high, low }: Word, row: number, width: number): number =>
  ((high + Math.imul(row, low | 1)) >>> 0) % width;
