/** The state that an eviction policy operates on: the entries, their total size, their expiry and the time. */
import { createStreams, onFirstUse } from '../../../src/kernel/random.js';
import { Column } from './column.js';
import { type Queue, type Slot, Table } from './table.js';

/** Why an entry left the cache without being removed by the caller. */
export type Cause = 'evicted' | 'expired';

export interface Settings {
  /** The maximum total size of all entries; `Infinity` for no limit. */
  readonly capacity: number;
  /** Whether sizes are in bytes. If false, every entry has size 1. Only W-TinyLFU, Redis and memcached use this flag. */
  readonly bytes?: boolean;
  /**
   * Whether to fix two libCacheSim flaws that are otherwise reproduced. In libCacheSim, the segments of a tiny cache can
   * have size 0, and `lirs` can exceed its capacity. The default is `false`.
   */
  readonly repair?: boolean;
  /**
   * The sampling rate (0..1, default 1) if this cache simulates a sample of the keys. It scales the frequency sketch.
   */
  readonly sample?: number;
  /** Time to live of entries that do not specify one; default `Infinity`. */
  readonly ttl?: number;
  /** The largest share (0..1, default 0) by which a time to live is shortened. The actual share is uniformly random. */
  readonly jitter?: number;
  /** The number of recent insertion attempts that a key needs before it is stored. The default is 1. */
  readonly admitAfter?: number;
  /** The probability (0..1, default 1) that a new key is stored. */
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

  /** Returns the size of a segment that takes `share` of `whole`, rounded down. */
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
