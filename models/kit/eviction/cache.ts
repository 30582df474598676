/** A cache that stores only numeric keys. It adds expiry and admission control to an eviction policy. */
import { type Cause, type Settings, Store } from './store.js';
import { NONE, type Slot, Table } from './table.js';
import type { Eviction, Policy } from './types.js';

/**
 * Keys are safe integers, sizes are whole numbers (0 counts as 1), and times are in ns. The argument `next` is the
 * position of the key’s next request in the trace, or `Infinity`. Only the policy `belady` uses `next`.
 */
export class KeyCache {
  private readonly store: Store;
  private readonly table: Table;
  private readonly eviction: Eviction;
  private readonly admits: Admission | undefined;
  private readonly admitSize: number;
  private readonly ttl: number;
  private readonly jitter: number;
  /** True if neither admission control nor expiry has been used, in which case `request` takes a fast path. */
  private plain: boolean;
  private maintenanceAt = -0;
  /** How many insertions failed because the entry was too large, or because nothing could be evicted. */
  refused = 0;

  constructor(policy: Policy, settings: Settings) {
    this.store = new Store(settings);
    this.table = this.store.table;
    this.eviction = policy.create(this.store, settings);
    this.admits = admissionOf(this.store, settings);
    this.admitSize = settings.admitSize ?? Infinity;
    this.ttl = settings.ttl ?? Infinity;
    this.jitter = settings.jitter ?? 0;
    this.plain = !this.admits && !this.eviction.written && Math.min(this.ttl, this.admitSize) === Infinity;
  }

  /** The number of entries, including expired entries that have not been removed yet. */
  get count(): number {
    return this.store.count;
  }

  /** The sum of the sizes of all entries. */
  get used(): number {
    return this.store.used;
  }

  /** Advances the clock to `now` and runs the background work that is due. The clock starts at 0. */
  advance(now: number): void {
    const { store } = this;
    while (this.maintenanceAt <= now) {
      store.now = this.maintenanceAt;
      this.maintenanceAt = this.eviction.maintain?.(now) ?? Infinity;
    }
    if (now > store.now) store.now = now;
  }

  /**
   * Calls `lookup`, then `insert` on a miss, and returns whether it was a hit. A hit does not change the entry’s size.
   */
  request(key: number, size = 1, next = Infinity, ttl?: number): boolean {
    const slot = this.find(key);
    if (this.read(slot, next)) return true;
    if (this.plain === true && ttl === undefined) {
      if (this.eviction.insert(key, size || 1, slot, next) === NONE) this.refused++;
    } else if (this.admits?.(key, size) ?? true) this.add(key, size, slot, next, ttl ?? this.ttl);
    return false;
  }

  /** Loads the next `PREFETCH` keys, starting at `keys[from]`, into the CPU cache. This affects only speed. */
  prefetch(keys: ArrayLike<number>, from: number): void {
    this.table.prefetch(keys, from);
  }

  /** Returns whether the key is cached. The policy counts this as a use, and some policies then evict other entries. */
  lookup(key: number, next = Infinity): boolean {
    return this.read(this.find(key), next);
  }

  /** Like {@link lookup}, but returns the slot of the key, or 0. */
  use(key: number): Slot {
    const slot = this.find(key);
    return this.read(slot, Infinity) ? slot : NONE;
  }

  /** Returns whether the key is cached, without counting this as a use. */
  has(key: number): boolean {
    const slot = this.table.find(key);
    return this.holds(slot) && !this.store.expired(slot);
  }

  /**
   * Stores a key and returns whether it is now cached. If the key was already cached, this counts as a use and renews
   * its time to live. If its size changed, the entry is reinserted, or removed if the new size is refused.
   */
  insert(key: number, size = 1, next = Infinity, ttl = this.ttl): boolean {
    const slot = this.find(key);
    if (!this.holds(slot)) return (this.admits?.(key, size) ?? true) && this.add(key, size, slot, next, ttl);
    if (this.table.size(slot) !== (size || 1)) {
      this.delete(slot);
      return this.add(key, size, NONE, next, ttl);
    }
    this.eviction.hit(slot, next);
    this.renew(slot, ttl);
    return true;
  }

  /** Adds a key that was stored before the cache was created. It skips admission control, and its expiry has no jitter. */
  restore(key: number, size: number, expiresAt: number): boolean {
    const slot = this.eviction.insert(key, size || 1, this.find(key), Infinity);
    if (slot !== NONE) this.expire(slot, expiresAt);
    return slot !== NONE;
  }

  /** Returns whether the key was cached. */
  remove(key: number): boolean {
    const slot = this.find(key);
    if (!this.holds(slot)) return false;
    this.delete(slot);
    return true;
  }

  /** The number of a cached key's entry, from 1. It stays the same while the key is cached, and is then reused. */
  slotOf(key: number): Slot {
    return this.table.find(key);
  }

  /** When a cached key expires, jitter included. */
  expiresAt(key: number): number {
    return this.expiryOf(this.table.find(key));
  }

  expiryOf(slot: Slot): number {
    return this.store.expiry.get(slot);
  }

  /**
   * Finds the slot of an entry or of a ghost (the remembered key of an evicted entry). Removes the entry if it has
   * expired.
   */
  private find(key: number): Slot {
    const slot = this.table.find(key);
    if (this.plain === true || !this.store.expired(slot) || !this.holds(slot)) return slot;
    this.delete(slot, 'expired');
    return NONE;
  }

  private holds(slot: Slot): boolean {
    return slot !== NONE && this.table.queueOf(slot).ghosts === false;
  }

  private read(slot: Slot, next: number): boolean {
    const hit = this.holds(slot);
    if (hit) this.eviction.hit(slot, next);
    return hit;
  }

  private add(key: number, size: number, ghost: Slot, next: number, ttl: number): boolean {
    const slot = size > this.admitSize ? NONE : this.eviction.insert(key, size || 1, ghost, next);
    if (slot === NONE) this.refused++;
    else this.renew(slot, ttl);
    return slot !== NONE;
  }

  private renew(slot: Slot, ttl: number): void {
    const { store, jitter } = this;
    const life = jitter === 0 || ttl === Infinity ? ttl : Math.ceil(ttl * (1 - jitter * store.random()));
    this.expire(slot, store.now + life);
  }

  private expire(slot: Slot, at: number): void {
    if (at < Infinity) this.plain = false;
    this.store.expiry.set(slot, at);
    this.eviction.written?.(slot);
  }

  private delete(slot: Slot, cause?: Cause): void {
    this.eviction.remove?.(slot);
    this.store.delete(slot, cause);
  }
}

type Admission = (key: number, size: number) => boolean;

/**
 * Creates the admission filter, or returns `undefined` if every key is admitted. Keys that await admission are
 * remembered in a FIFO queue as large as the cache.
 */
function admissionOf(store: Store, settings: Settings): Admission | undefined {
  const { admitAfter = 1, admitShare = 1 } = settings;
  if (admitAfter === 1 && admitShare === 1) return undefined;
  const table = new Table();
  const waiting = table.queue();
  return (key, size) => {
    const known = table.find(key);
    const slot = known === NONE ? table.add(key, size || 1, waiting) : known;
    const offers = Math.min(table.counter(slot) + 1, admitAfter);
    const admitted = offers === admitAfter && (admitShare === 1 || store.random() < admitShare);
    if (admitted || size > store.capacity) table.delete(slot);
    else table.setCounter(slot, offers);
    table.trim(waiting, store.capacity);
    return admitted;
  };
}
