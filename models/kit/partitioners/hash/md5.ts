/** The MD5 hash function (RFC 1321), which Ketama uses to place its points on the ring. */
import { md5 as digestOf } from '@noble/hashes/legacy.js';
import { word32At } from './bytes.js';

/** The digest as four little-endian 32-bit words. */
export function md5(bytes: Uint8Array): readonly [number, number, number, number] {
  const digest = digestOf(bytes);
  const word = (at: number) => word32At(digest, at) >>> 0;
  return [word(0), word(4), word(8), word(12)];
}
