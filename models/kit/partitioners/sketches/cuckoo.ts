/**
 * Cuckoo filters: like Bloom filters, but items can be removed.
 *
 * Fan, Andersen, Kaminsky & Mitzenmacher, "Cuckoo Filter: Practically Better Than Bloom", CoNEXT 2014, algorithms 1 to
 * 3. An item is stored as a fingerprint of f bits in one of two buckets, each with b entries. Each bucket's index can be
 * computed from the other index and the fingerprint. The false positive rate is at most 2b/2^f.
 */
import { invariant } from '../../../../src/kernel/invariant.js';
import { mix32 } from '../hash/murmur3.js';
import type { Word } from './hashed.js';

/** The number of entries per bucket that the paper recommends. It allows a load factor of 95 %. */
export const BUCKET_SIZE = 4;
/** The filter counts as full if one insertion displaces more than this many items (§5 of the paper). */
const KICKS_MAX = 500;

export interface Cuckoo {
  /** The number of buckets, which is a power of two. */
  readonly buckets: number;
  readonly fingerprintBits: number;
  /** The fingerprints, stored bucket by bucket. An empty entry is 0. */
  readonly places: number[];
}

export function create(buckets: number, fingerprintBits: number): Cuckoo {
  invariant(buckets > 0 && (buckets & (buckets - 1)) === 0, 'the number of buckets is a power of two');
  invariant(fingerprintBits > 0 && fingerprintBits <= 32, 'a fingerprint has 1 to 32 bits');
  return { buckets, fingerprintBits, places: new Array<number>(buckets * BUCKET_SIZE).fill(0) };
}

/** Adds an item. If the filter is full, returns false and leaves the filter unchanged. */
export function add(filter: Cuckoo, item: Word): boolean {
  const { places } = filter;
  const fingerprint = fingerprintOf(filter, item);
  const first = bucketOf(filter, item);
  for (const bucket of [first, otherOf(filter, first, fingerprint)])
    if (replace(filter, bucket, 0, fingerprint)) return true;
  // Both buckets are full. Move an item to its alternate bucket, which may displace another item in turn.
  const path: number[] = [];
  let bucket = first;
  let homeless = fingerprint;
  for (let kick = 0; kick < KICKS_MAX; kick++) {
    const at = bucket * BUCKET_SIZE + (mix32(item.low ^ Math.imul(kick + 1, 0x9e3779b1)) % BUCKET_SIZE);
    path.push(at);
    [homeless, places[at]] = [places[at]!, homeless];
    bucket = otherOf(filter, bucket, homeless);
    if (replace(filter, bucket, 0, homeless)) return true;
  }
  for (const at of path.reverse()) [homeless, places[at]] = [places[at]!, homeless];
  return false;
}

export function has(filter: Cuckoo, item: Word): boolean {
  const fingerprint = fingerprintOf(filter, item);
  const first = bucketOf(filter, item);
  return [first, otherOf(filter, first, fingerprint)].some(
    (bucket) => find(filter, bucket, fingerprint) >= 0,
  );
}

/** Removes an item, which must have been added; otherwise another item's fingerprint may be removed. */
export function remove(filter: Cuckoo, item: Word): boolean {
  const fingerprint = fingerprintOf(filter, item);
  const first = bucketOf(filter, item);
  return [first, otherOf(filter, first, fingerprint)].some((bucket) =>
    replace(filter, bucket, fingerprint, 0),
  );
}

/** Returns an item's fingerprint. It is never 0, because 0 marks an empty entry. */
const fingerprintOf = ({ fingerprintBits }: Cuckoo, { high }: Word): number =>
  Math.max(1, high >>> (32 - fingerprintBits));

const bucketOf = ({ buckets }: Cuckoo, { low }: Word): number => low & (buckets - 1);

/** Returns the alternate bucket for a fingerprint. */
const otherOf = ({ buckets }: Cuckoo, bucket: number, fingerprint: number): number =>
  (bucket ^ mix32(fingerprint)) & (buckets - 1);

function find({ places }: Cuckoo, bucket: number, fingerprint: number): number {
  for (let at = bucket * BUCKET_SIZE; at < (bucket + 1) * BUCKET_SIZE; at++)
    if (places[at] === fingerprint) return at;
  return -1;
}

function replace(filter: Cuckoo, bucket: number, old: number, next: number): boolean {
  const at = find(filter, bucket, old);
  if (at >= 0) filter.places[at] = next;
  return at >= 0;
}
