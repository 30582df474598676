/**
 * The entries of a cache that starts warm. They are not stored in advance. When a key is first used, the node asks its
 * `Past` whether the key was cached at time 0. `plugin/warm-start.ts` creates the `Past` of each node.
 */

import {
  type Duration,
  type Episode,
  type EpisodeSpec,
  type Json,
  startParam,
} from '../../src/model/index.js';
import {
  type Cache,
  type CacheSettings,
  type Entry,
  entriesMax,
  type Host,
  JsonCache,
} from '../kit/cache.js';
import { HotEntries, type Hottest } from './hot-entries.js';
import { KeySet } from './key-set.js';

/** The counter of evictions. An evicted entry from before the run counts when its key is first used. */
export const EVICTED = 'entries evicted from the full cache';

export const start = startParam(
  'With `warm`, the cache holds the entries that it would hold after a long time under the initial load. With `cold`, it is empty',
);

/** The properties of a node that determine its steady state. */
export interface Behaviour {
  readonly settings: CacheSettings;
  /** Time after which an unused entry is dropped. */
  readonly idleMax: Duration;
  /** A lookup renews an entry that expires within this time. */
  readonly refreshAhead: Duration;
  /** Time after a delete or a write of a key in which a lookup does not store it. */
  readonly holdOff?: Duration;
  /** Set if the group itself assigns each key to `replicas` nodes. */
  readonly sharding?: { readonly replicas: number; holds(key: number): boolean } | undefined;
  /** Set if an entry that is copied from another cache of this kind keeps its original expiry time. */
  readonly inheritsAge?: true;
}

/** A stored value, and the time for which it is fresh before jitter. */
export interface Sample<V = unknown> {
  readonly value: V;
  readonly ttl: Duration;
}

/** An entry from before the run. Times are on the node's monotonic clock, so `storedAt` and `usedAt` are negative. */
export interface Recalled<V = unknown> {
  readonly value: V;
  readonly storedAt: number;
  readonly usedAt: number;
  readonly expiresAt: number;
}

/** Identifies an entry. A key has a separate entry in each `space`. An HTTP proxy has one space per operation. */
export interface Place {
  readonly space: string;
  readonly key: number;
}

export type UseKind = 'lookup' | 'store' | 'delete';

/** A use of the cache before the run. `sample` is the value to store, if the use stores one. */
export interface PastUse<V = unknown> extends Place {
  readonly kind: UseKind;
  readonly at: number;
  readonly sample: Sample<V>;
}

export interface Past<V = unknown> {
  /**
   * Returns the entry, if it is still cached at `now`. The next call may overwrite the object.
   *
   * @param count the number of entries that the node stores itself
   */
  recall(place: Place, now: number, count: number, onEvicted?: () => void): Recalled<V> | undefined;
  /** The last delete or write of the key in the history that `recall` samples at `now`, or `-Infinity`. */
  changedAt?(place: Place, now: number): number;
  /** The mean number of entries in the steady state. */
  count?(): number;
  /** Uses to apply before the run, so that the eviction policy reaches its own steady state. `from` is negative. */
  readonly replay?: { readonly from: number; readonly uses: Iterable<PastUse<V>> } | undefined;
  /** Set if entries expire. */
  readonly hottest?: Hottest | undefined;
  /** In a pilot run, receives each use of the cache. */
  record?(use: UseKind, place: Place, sample?: Sample<V>): void;
}

/** The value that `init` receives. */
export type Start = (behaviour: Behaviour) => Past;

/** How a model names and represents its entries. */
export interface Format<V> extends Behaviour {
  /** Returns the space and key of an entry, or `undefined` if the name belongs to no client key. */
  placeOf(name: Json): Place | undefined;
  nameOf(place: Place): Json;
  /** Notes a replayed lookup at time `at`, and returns whether the lookup fetches the entry again. */
  renews(entry: Entry<V>, at: number): boolean;
  /** Returns how long a newly stored value stays fresh. `ttl` is the argument of `set`. */
  ttlOf(value: V, ttl: Duration | undefined): Duration;
  restore(recalled: Recalled<V>): Omit<Entry<V>, 'key'>;
  /** How long before its expiry a lookup may fetch a value again by chance. */
  earlyBy?(value: V): Duration;
}

export class StartedCache<V> implements Cache<V> {
  private readonly cache: JsonCache<V>;
  private readonly clock: Host;
  private readonly capacity: number;
  private readonly evicted: () => void;
  private readonly isPilot: boolean;
  /** A private field is no part of the state that a counterexample shows. */
  readonly #hot: HotEntries | undefined;
  private past: Past<V> | undefined = undefined;
  /** The names that have been used since the start. `past` is no longer consulted for them. */
  private known: KeySet | undefined = undefined;
  /** If set, it may give a value to keep in place of another, so that entries share one. That value bypasses `Format.restore`. */
  shared: ((value: V) => V | undefined) | undefined = undefined;
  /** For each changed key, the end of its hold-off. */
  private readonly holdOffs = new Map<Json, number>();

  /** Creates the cache of a node. `prepared` is the last argument of `init`. */
  constructor(
    private readonly format: Format<V>,
    host: Host & { count(name: string): void; episode(spec: EpisodeSpec): Episode },
    prepared: unknown,
  ) {
    const past = typeof prepared === 'function' ? ((prepared as Start)(format) as Past<V>) : undefined;
    /** The time of the use that is being replayed. */
    let replayedAt = past?.replay?.from;
    this.past = past;
    this.known = past && new KeySet();
    this.isPilot = past?.record !== undefined;
    this.capacity = entriesMax(format.settings);
    const evicted = () => {
      if (replayedAt === undefined) host.count(EVICTED);
    };
    this.evicted = evicted;
    this.clock = past?.replay
      ? { monotonicClock: () => replayedAt ?? host.monotonicClock(), random: () => host.random() }
      : host;
    this.cache = new JsonCache(
      format.settings,
      this.clock,
      (_, cause) => cause === 'evicted' && this.evicted(),
    );
    for (const use of past?.replay?.uses ?? []) {
      replayedAt = use.at;
      replay(this, format, use);
    }
    replayedAt = undefined;
    for (const [name, end] of this.holdOffs) if (end <= 0) this.holdOffs.delete(name);
    const hottest = past?.hottest;
    const hot =
      hottest &&
      new HotEntries(hottest, {
        now: () => host.monotonicClock(),
        declare: (spec) => host.episode(spec),
        holds: format.sharding?.holds,
        age: (key) => this.age(format.nameOf({ space: hottest.space, key })),
      });
    this.#hot = hot?.isRare ? hot : undefined;
  }

  /** Makes an entry as old as it is when lookups begin to refresh it. Returns how long that may take. */
  private age(name: Json): Duration {
    const { format, cache } = this;
    const entry = this.peek(name);
    if (entry === undefined) return 0;
    const now = this.clock.monotonicClock();
    const early = format.earlyBy?.(entry.value) ?? 0;
    const expiresAt = now + Math.max(early, format.refreshAhead);
    const storedAt = expiresAt - format.ttlOf(entry.value, format.settings.ttl);
    const aged = format.restore({ value: entry.value, storedAt, usedAt: now, expiresAt });
    cache.delete(name);
    if (aged.expiresAt > now) cache.restore({ key: name, ...aged });
    return early;
  }

  /** The key of an entry, if it is among the hottest. */
  private hotKeyOf(name: Json): number | undefined {
    const place = this.#hot && this.format.placeOf(name);
    return place && this.#hot!.has(place) ? place.key : undefined;
  }

  private dueAt(value: V, expiresAt: Duration): Duration {
    return expiresAt - Math.max(this.format.earlyBy?.(value) ?? 0, this.format.refreshAhead);
  }

  get(name: Json): Entry<V> | undefined {
    if (this.isPilot) this.record('lookup', name);
    // An entry that is present has been recalled already.
    return this.cache.get(name) ?? (this.recall(name) ? this.cache.get(name) : undefined);
  }

  /** Like {@link get}, but returns only the value. */
  read(name: Json): V | undefined {
    if (this.isPilot) this.record('lookup', name);
    for (;;) {
      const value = this.cache.read(name);
      if (value !== undefined || !this.recall(name)) return value;
    }
  }

  peek(name: Json): Entry<V> | undefined {
    this.recall(name);
    return this.cache.peek(name);
  }

  set(name: Json, value: V, options?: Parameters<Cache<V>['set']>[2]): boolean {
    if (this.isPilot) this.record('store', name, { value, ttl: this.format.ttlOf(value, options?.ttl) });
    this.learn(name);
    const hot = this.hotKeyOf(name);
    if (hot !== undefined) {
      const fresh = this.format.ttlOf(value, options?.ttl) * (1 - (this.format.settings.jitter ?? 0));
      this.#hot!.stored(hot, this.dueAt(value, this.clock.monotonicClock() + fresh));
    }
    return this.cache.set(name, this.shared?.(value) ?? value, options);
  }

  delete(name: Json): boolean {
    if (this.isPilot) this.record('delete', name);
    this.learn(name);
    const hot = this.hotKeyOf(name);
    if (hot !== undefined) this.#hot!.holdsUntil(hot, -Infinity);
    return this.cache.delete(name);
  }

  /** Begins the hold-off of a key that is deleted or written. */
  changed(name: Json, at?: number): void {
    const { holdOff } = this.format;
    if (holdOff) this.holdOffs.set(name, (at ?? this.clock.monotonicClock()) + holdOff);
  }

  /** Whether the result of a fetch that has taken this long is refused, because it began during a hold-off. */
  isHeldOff(name: Json, took: Duration): boolean {
    if (!this.format.holdOff) return false;
    this.recall(name);
    return this.clock.monotonicClock() - took < (this.holdOffs.get(name) ?? -Infinity);
  }

  /** The entries from before the run take memory, although they are stored only at their first use. */
  count(): number {
    return Math.max(this.cache.count(), this.past?.count?.() ?? 0);
  }

  /** Also finds an entry from before the run that has not been used yet. */
  inspect(name: Json): ReturnType<Cache<V>['inspect']> {
    const { format, cache, past } = this;
    if (past === undefined || this.known!.has(name)) return cache.inspect(name);
    const now = this.clock.monotonicClock();
    const place = cache.lastCount() < this.capacity ? format.placeOf(name) : undefined;
    const recalled = place && past.recall(place, now, cache.lastCount());
    const entry = recalled && format.restore(recalled);
    return entry && entry.expiresAt > now
      ? { value: entry.value, expiresIn: entry.expiresAt - now }
      : undefined;
  }

  restore(entry: Entry<V>): void {
    this.cache.restore(entry);
  }

  entries(): Entry<V>[] {
    return this.cache.entries();
  }

  used(): number {
    return this.cache.used();
  }

  /** Drops the entries from before the run that have not been used yet. */
  forgetPast(): void {
    this.past = this.known = undefined;
  }

  /** Adds a name to `known`. Returns whether `past` must be consulted, which happens only at the name's first use. */
  private learn(name: Json): boolean {
    if (this.known === undefined || !this.known.add(name)) return false;
    // A full cache has evicted all unused entries from before the run. Dropping `past` also limits the size of `known`.
    if (this.cache.count() >= this.capacity && !this.isPilot) this.forgetPast();
    return this.past !== undefined;
  }

  private recall(name: Json): boolean {
    if (!this.learn(name)) return false;
    const { format, cache } = this;
    const place = format.placeOf(name);
    const now = this.clock.monotonicClock();
    if (place && format.holdOff) {
      const changedAt = this.past!.changedAt?.(place, now) ?? -Infinity;
      if (changedAt + format.holdOff > now) this.changed(name, changedAt);
    }
    const recalled = place && this.past!.recall(place, now, cache.lastCount(), this.evicted);
    if (recalled === undefined) return false;
    if (this.#hot?.has(place!))
      this.#hot.holdsUntil(place!.key, this.dueAt(recalled.value, recalled.expiresAt));
    const shared = this.shared?.(recalled.value);
    const own = shared === undefined ? format.restore(recalled) : recalled;
    cache.restore({ key: name, value: shared ?? own.value, expiresAt: own.expiresAt });
    return true;
  }

  private record(use: UseKind, name: Json, sample?: Sample<V>): void {
    const place = this.format.placeOf(name);
    if (place !== undefined) this.past?.record?.(use, place, sample);
  }
}

function replay<V>(cache: StartedCache<V>, format: Format<V>, use: PastUse<V>): void {
  const { kind, at, sample } = use;
  const name = format.nameOf(use);
  if (kind !== 'lookup') cache.changed(name);
  if (kind === 'delete') {
    cache.delete(name);
    return;
  }
  const found = kind === 'lookup' ? cache.get(name) : undefined;
  if (found !== undefined && !format.renews(found, at)) return;
  if (kind === 'lookup' && cache.isHeldOff(name, 0)) return;
  const { value, expiresAt } = format.restore({
    value: sample.value,
    storedAt: at,
    usedAt: at,
    expiresAt: at + sample.ttl,
  });
  cache.set(name, value, { ttl: expiresAt - at });
}
