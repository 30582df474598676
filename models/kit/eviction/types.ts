/** The settings of a cache, and what an eviction policy implements. Times are in ns. */
import type { Store } from './store.js';
import type { Slot } from './table.js';

/** Why an entry left the cache by itself. */
export type Cause = 'evicted' | 'expired';

export interface Settings {
  /** The most that the sizes of all entries add up to; `Infinity` for no limit. */
  readonly capacity: number;
  /** Whether sizes are bytes; otherwise each size is 1. Only the policies of real programs and sketches need to know. */
  readonly bytes?: boolean;
  /**
   * Repairs two flaws that come with libCacheSim’s results: segments of tiny caches are rounded down to nothing, and `lirs`
   * can hold more than its capacity. Default `false`.
   */
  readonly repair?: boolean;
  /** 0..1: the share of a larger cache that this one stands for, which makes its sketch smaller; default 1. */
  readonly sample?: number;
  /** Time to live of an entry that is given none; default `Infinity`. */
  readonly ttl?: number;
  /** 0..1: each time to live is shortened by a uniformly random share up to this; default 0. */
  readonly jitter?: number;
  /** A key is stored when it is inserted for the n-th time in the recent past; default 1. */
  readonly admitAfter?: number;
  /** 0..1: the probability that a new key is stored; default 1. */
  readonly admitShare?: number;
  /** Larger entries are not stored; default `Infinity`. */
  readonly admitSize?: number;
  /** Redis’ `maxmemory-samples`; default 5. */
  readonly samples?: number;
  /** Uniform in [0, 1); by default a stream with a fixed seed. */
  readonly random?: () => number;
  /** Called for each entry that is evicted or expires, but not by `remove`. It must not use the cache. */
  readonly onEvict?: (key: number, cause: Cause) => void;
}

/** The state of a policy in one cache. `next` is the position of the key’s next request. */
export interface Eviction {
  hit(slot: Slot, next: number): void;
  /**
   * Makes room and adds an entry, whose size may exceed the capacity. `ghost` is the key’s slot in a queue of ghosts, or
   * `NONE`. Returns the new slot, or `NONE` if the entry is refused.
   */
  insert(key: number, size: number, ghost: Slot, next: number): Slot;
  /** Called before an entry is removed or expires. The store takes it out of its queue afterwards. */
  remove?(slot: Slot): void;
  /** Called after an entry was inserted or overwritten, when its expiry is set. */
  written?(slot: Slot): void;
  /** Background work at `store.now`, first at time 0. Returns when it is due again; the next use of the cache is at `until`. */
  maintain?(until: number): number;
}

export interface Policy<Name extends string = string> {
  readonly name: Name;
  readonly doc: string;
  /** `future`: requests must say when their key comes next. `time`: the result depends on the pace of requests. */
  readonly needs?: 'future' | 'time';
  create(store: Store, settings: Settings): Eviction;
}

export const definePolicy = <const Name extends string>(policy: Policy<Name>) => policy;
