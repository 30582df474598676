/**
 * Hash functions by name.
 *
 * Each function hashes the UTF-8 encoding of a text, with seed 0. Hashes longer than 64 bits are cut to their leading 64
 * bits.
 */
import { utf8 } from './hash/bytes.js';
import { crc32 } from './hash/crc32.js';
import { fnv1a32, fnv1a64 } from './hash/fnv.js';
import { md5 } from './hash/md5.js';
import { kafkaMurmur2 } from './hash/murmur2.js';
import { murmur3x32, murmur3x128 } from './hash/murmur3.js';
import { type Word, word } from './hash/word.js';
import { xxh64 } from './hash/xxh64.js';

interface HashFunction {
  /** Number of bits; the result is below 2^bits. */
  readonly bits: 32 | 64;
  readonly hash: (text: string) => Word;
}

const of32 = (hash: (bytes: Uint8Array) => number): HashFunction => ({
  bits: 32,
  hash: (text) => word(0, hash(utf8(text))),
});

const of64 = (hash: (bytes: Uint8Array) => Word): HashFunction => ({
  bits: 64,
  hash: (text) => hash(utf8(text)),
});

export const HASHES = {
  'murmur3-128': of64((bytes) => murmur3x128(bytes)[0]),
  'murmur3-32': of32((bytes) => murmur3x32(bytes)),
  xxh64: of64((bytes) => xxh64(bytes)),
  'fnv-1a-64': of64(fnv1a64),
  'fnv-1a-32': of32(fnv1a32),
  crc32: of32(crc32),
  // It has Kafka's seed and only 31 bits, so it suits no algorithm but `modulo`.
  murmur2: of32(kafkaMurmur2),
  // Read the bytes as big-endian, which matches the way in which an MD5 digest is printed.
  md5: of64((bytes) => {
    const [first, second] = md5(bytes);
    return word(swap(first), swap(second));
  }),
  // memcached clients use the first four bytes of the MD5 digest, in little-endian order.
  ketama: of32((bytes) => md5(bytes)[0]),
} as const satisfies Record<string, HashFunction>;

export type HashName = keyof typeof HASHES;

/** Reverses the bytes of a 32-bit word. */
const swap = (x: number): number =>
  ((x & 0xff) << 24) | ((x & 0xff00) << 8) | ((x >>> 8) & 0xff00) | (x >>> 24);
