/** The settings of a cache, and what an eviction policy implements. Times are in ns. */
import type { Settings, Store } from './store.js';
import type { Slot } from './table.js';

/** The state of a policy in one cache. `next` is the position of the key’s next request. */
export interface Eviction {
  hit(slot: Slot, next: number): void;
  /**
   * Makes room and adds an entry. Returns the new slot, or `NONE` if the entry is refused, for example because it exceeds
   * the capacity. `ghost` is the key’s slot if the policy still remembers the key from an eviction, and `NONE` otherwise.
   */
  insert(key: number, size: number, ghost: Slot, next: number): Slot;
  /** Called before an entry is removed or expires. The store takes it out of its queue afterwards. */
  remove?(slot: Slot): void;
  /** Called after an entry was inserted or overwritten, when its expiry is set. */
  written?(slot: Slot): void;
  /**
   * Runs background work at `store.now`, starting at time 0, and returns when it is next due. `until` is the time of
   * the next use of the cache.
   */
  maintain?(until: number): number;
}

export interface Policy<Name extends string = string> {
  readonly name: Name;
  readonly doc: string;
  /** `future`: each request must specify the next use of its key. `time`: the result depends on request timing. */
  readonly needs?: 'future' | 'time';
  create(store: Store, settings: Settings): Eviction;
}

export const definePolicy = <const Name extends string>(policy: Policy<Name>) => policy;
