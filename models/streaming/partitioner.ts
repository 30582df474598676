/** Maps a key to a partition exactly as Kafka's clients do: `murmur2` in Java and KafkaJS, `crc32` in librdkafka. */
import type { Json } from '../../src/model/index.js';
import { utf8 } from '../kit/partitioners/hash/bytes.js';
import { crc32 } from '../kit/partitioners/hash/crc32.js';
import { kafkaMurmur2 } from '../kit/partitioners/hash/murmur2.js';

export type PartitionerKind = 'murmur2' | 'crc32';

/**
 * Returns a partition from 0 to `count - 1`. A string is hashed as UTF-8, a number as its decimal text, and any other
 * key as JSON. If a record has no key, the caller must choose its partition. librdkafka's `crc32` also treats the empty
 * string as no key.
 */
export function partitionOf(key: Json, count: number, kind: PartitionerKind): number {
  const bytes = isWhole(key) ? digitsOf(key) : utf8(typeof key === 'string' ? key : JSON.stringify(key));
  return (kind === 'crc32' ? crc32(bytes) : kafkaMurmur2(bytes)) % count;
}

const isWhole = (key: Json): key is number => typeof key === 'number' && key === key >>> 0;

/** One array for each number of digits, because allocating one takes longer than the hash. */
const DIGITS = Array.from({ length: 11 }, (_, length) => new Uint8Array(length));

/** The decimal text of a number, which is valid until the next call. */
function digitsOf(key: number): Uint8Array {
  let length = 1;
  for (let power = 10; power <= key; power *= 10) length++;
  const digits = DIGITS[length]!;
  for (let rest = key; length > 0; rest = Math.floor(rest / 10)) digits[--length] = 0x30 + (rest % 10);
  return digits;
}
