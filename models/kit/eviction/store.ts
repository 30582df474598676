/** The state that an eviction policy operates on: the entries, their total size, their expiry and the time. */
import { createStreams, onFirstUse } from '../../../src/kernel/random.js';
import { Column } from './column.js';
import { type Queue, type Slot, Table } from './table.js';

/** Why an entry left the cache without being removed by the caller. */
export type Cause = 'evicted' | 'expired';

export interface Settings {
  /** The maximum total size of all entries; `Infinity` for no limit. */
  readonly capacity: number;
  /** Whether sizes are in bytes. Otherwise each size is 1. Only sketches and the policies of real programs use this. */
  readonly bytes?: boolean;
  /**
   * Repairs two flaws that are reproduced from libCacheSim: segments of tiny caches are rounded down to nothing, and `lirs`
   * can hold more than its capacity. Default `false`.
   */
  readonly repair?: boolean;
  /**
   * The share (0..1, default 1) of a larger cache that this cache represents. A smaller share gives a smaller sketch.
   */
  readonly sample?: number;
  /** Time to live of entries that do not specify one; default `Infinity`. */
  readonly ttl?: number;
  /** The largest share (0..1, default 0) by which a time to live is shortened. The actual share is uniformly random. */
  readonly jitter?: number;
  /** A key is stored when it is inserted for the n-th time in the recent past; default 1. */
  readonly admitAfter?: number;
  /** 0..1: the probability that a new key is stored; default 1. */
  readonly admitShare?: number;
  /** Larger entries are not stored; default `Infinity`. */
  readonly admitSize?: number;
  /** Redis’ `maxmemory-samples`; default 5. */
  readonly samples?: number;
  /** A source of uniform random numbers in [0, 1). The default has a fixed seed. */
  readonly random?: () => number;
  /** Called for each entry that is evicted or expires, but not by `remove`. It must not use the cache. */
  readonly onEvict?: (key: number, cause: Cause) => void;
}

export class Store {
  readonly table = new Table();
  readonly expiry = new Column(Infinity);
  readonly capacity: number;
  readonly repair: boolean;
  readonly random: () => number;
  private readonly onEvict: Settings['onEvict'];
  /** The total size and number of entries. Both exclude ghosts, which are the remembered keys of evicted entries. */
  used = 0;
  count = 0;
  now = 0;

  constructor(settings: Settings) {
    this.capacity = Math.min(Math.floor(settings.capacity), Number.MAX_SAFE_INTEGER);
    this.repair = settings.repair ?? false;
    this.random = settings.random ?? onFirstUse(() => createStreams('1').named('cache'));
    this.onEvict = settings.onEvict;
  }

  /** The size of a segment that has this share of the whole, rounded down. */
  segment(share: number, whole = this.capacity): number {
    return Math.max(Math.floor(share * whole), this.repair ? Math.min(1, whole) : 0);
  }

  fits(size: number): boolean {
    return this.used + size <= this.capacity;
  }

  expired(slot: Slot): boolean {
    return this.expiry.get(slot) <= this.now;
  }

  add(key: number, size: number, queue: Queue): Slot {
    this.used += size;
    this.count++;
    return this.table.add(key, size, queue);
  }

  evict(slot: Slot): void {
    this.onEvict?.(this.table.key(slot), 'evicted');
    this.used -= this.table.delete(slot);
    this.count--;
  }

  /** Evicts an entry, but keeps its key and size as the newest of `ghosts`. */
  evictTo(slot: Slot, ghosts: Queue): void {
    this.onEvict?.(this.table.key(slot), 'evicted');
    this.used -= this.table.size(slot);
    this.count--;
    this.table.move(slot, ghosts);
  }

  /** Deletes an entry. `onEvict` is called only if a cause is given. */
  delete(slot: Slot, cause?: Cause): void {
    if (cause !== undefined) this.onEvict?.(this.table.key(slot), cause);
    this.used -= this.table.delete(slot);
    this.count--;
  }
}
