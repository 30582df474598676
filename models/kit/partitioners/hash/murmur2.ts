/**
 * MurmurHash2, 32 bits.
 *
 * Austin Appleby, SMHasher (public domain), 2008.
 */
import { word32At } from './bytes.js';

const MULTIPLIER = 0x5bd1e995;
const KAFKA_SEED = 0x9747b28c;

export function murmur2(bytes: Uint8Array, seed: number): number {
  const whole = bytes.length & ~3;
  let hash = seed ^ bytes.length;
  for (let at = 0; at < whole; at += 4) {
    const block = Math.imul(word32At(bytes, at), MULTIPLIER);
    hash = Math.imul(hash, MULTIPLIER) ^ Math.imul(block ^ (block >>> 24), MULTIPLIER);
  }
  if (whole < bytes.length) hash = Math.imul(hash ^ word32At(bytes, whole), MULTIPLIER);
  hash = Math.imul(hash ^ (hash >>> 13), MULTIPLIER);
  return (hash ^ (hash >>> 15)) >>> 0;
}

/** The hash of a key in Kafka's Java client and in KafkaJS: a fixed seed, and the top bit cleared. */
export const kafkaMurmur2 = (bytes: Uint8Array): number => murmur2(bytes, KAFKA_SEED) & 0x7fffffff;
