/** An ordered set of servers, for balancers that choose the least busy one. */
import { countHolding } from '../../kernel/collect.js';

interface Bucket {
  readonly key: number;
  head: number;
  tail: number;
}

export const NO_SERVER = -1;

/**
 * Keeps servers sorted by a key. Servers with equal keys are in the order in which their keys were set.
 *
 * Each key has a linked list of servers. The cost of an update therefore depends only on the number of distinct keys,
 * which is small when the keys are connection counts.
 */
export class Ranking {
  /** The buckets in ascending order of their keys. No bucket is empty. */
  private readonly buckets: Bucket[] = [];
  private readonly bucketOf: (Bucket | undefined)[];
  private readonly next: Int32Array;
  private readonly previous: Int32Array;

  /** Creates a ranking for servers with the indices 0 to `size` - 1. */
  constructor(size: number) {
    this.bucketOf = new Array(size).fill(undefined);
    this.next = new Int32Array(size);
    this.previous = new Int32Array(size);
  }

  /** The first server that is allowed, or {@link NO_SERVER}. */
  first(allowed?: (index: number) => boolean): number {
    for (const { head } of this.buckets)
      for (let index = head; index !== NO_SERVER; index = this.next[index]!)
        if (allowed?.(index) !== false) return index;
    return NO_SERVER;
  }

  has(index: number): boolean {
    return this.bucketOf[index] !== undefined;
  }

  /** Sets a server's key, and places the server after all others with the same key. */
  set(index: number, key: number): void {
    this.remove(index);
    const at = this.search(key);
    if (this.buckets[at]?.key !== key) this.buckets.splice(at, 0, { key, head: NO_SERVER, tail: NO_SERVER });
    const bucket = this.buckets[at]!;
    this.bucketOf[index] = bucket;
    this.link(bucket, bucket.tail, index);
    this.link(bucket, index, NO_SERVER);
  }

  remove(index: number): void {
    const bucket = this.bucketOf[index];
    if (bucket === undefined) return;
    this.bucketOf[index] = undefined;
    this.link(bucket, this.previous[index]!, this.next[index]!);
    if (bucket.head === NO_SERVER) this.buckets.splice(this.search(bucket.key), 1);
  }

  private link(bucket: Bucket, before: number, after: number): void {
    if (before === NO_SERVER) bucket.head = after;
    else this.next[before] = after;
    if (after === NO_SERVER) bucket.tail = before;
    else this.previous[after] = before;
  }

  private search(key: number): number {
    return countHolding(this.buckets.length, (at) => this.buckets[at]!.key < key);
  }
}
