/** The keys of a Redis node. Entries are immutable, so the disk and the replica can share them. */
import { EPOCH_MS, type Instant, MILLISECOND } from '../../../src/model/index.js';
import { refuse } from './errors.js';

export interface Values {
  readonly string: string;
  readonly hash: readonly (readonly [field: string, value: string])[];
  readonly list: readonly string[];
  readonly set: readonly string[];
  /** Ordered by score, then by member. */
  readonly zset: readonly (readonly [member: string, score: number])[];
  readonly stream: {
    /** Redis keeps entries in nodes, and approximate trimming removes only whole nodes. `added` includes deleted entries. */
    readonly nodes: readonly { readonly entries: readonly StreamEntry[]; readonly added: number }[];
    readonly lastId: string;
  };
}

export type StreamEntry = readonly [id: string, fields: readonly string[]];

export type Entry = {
  [T in keyof Values]: {
    readonly type: T;
    readonly value: Values[T];
    /** The last millisecond of the wall clock in which the key exists. */
    readonly expiresAt?: number | undefined;
  };
}[keyof Values];

/** The name of a key, prefixed with its database, and its new entry. */
export type Change = readonly [name: string, entry: Entry | undefined];

export interface Watcher {
  readonly watched: Set<string>;
  /** Whether a watched key has changed. */
  isTouched: boolean;
}

export class Keyspace {
  readonly entries = new Map<string, Entry>();
  readonly watchers = new Set<Watcher>();
  /** The changes since the last commit. */
  changes: Change[] = [];
  nowMs = 0;

  constructor(public isPrimary: boolean) {}

  at(wallClock: Instant): this {
    this.nowMs = EPOCH_MS + Math.floor(wallClock / MILLISECOND);
    return this;
  }

  /** A replica hides an expired key, but leaves its deletion to the primary. */
  get(name: string): Entry | undefined {
    const entry = this.entries.get(name);
    if (entry?.expiresAt === undefined || entry.expiresAt >= this.nowMs) return entry;
    if (this.isPrimary) this.set(name, undefined);
    return undefined;
  }

  set(name: string, entry: Entry | undefined): void {
    if (entry === undefined) this.entries.delete(name);
    else this.entries.set(name, entry);
    this.changes.push([name, entry]);
    for (const watcher of this.watchers) watcher.isTouched ||= watcher.watched.has(name);
  }

  unwatch(watcher: Watcher): void {
    this.watchers.delete(watcher);
    watcher.watched.clear();
    watcher.isTouched = false;
  }
}

/** One of the numbered databases. */
export class Database {
  private readonly prefix: string;

  constructor(
    private readonly keyspace: Keyspace,
    readonly index: number,
  ) {
    this.prefix = `${index}:`;
  }

  get nowMs(): number {
    return this.keyspace.nowMs;
  }

  /** The name of a key in the keyspace. */
  nameOf(key: string): string {
    return this.prefix + key;
  }

  entry(key: string): Entry | undefined {
    return this.keyspace.get(this.prefix + key);
  }

  put(key: string, entry: Entry): void {
    this.keyspace.set(this.prefix + key, entry);
  }

  remove(key: string): boolean {
    if (this.entry(key) === undefined) return false;
    this.keyspace.set(this.prefix + key, undefined);
    return true;
  }

  get<T extends keyof Values>(type: T, key: string): Values[T] | undefined {
    const entry = this.entry(key);
    if (entry !== undefined && entry.type !== type)
      refuse('WRONGTYPE Operation against a key holding the wrong kind of value');
    return entry?.value as Values[T] | undefined;
  }

  /** Replaces the value and keeps the expiry. An empty collection, other than a stream, deletes the key. */
  update<T extends keyof Values>(type: T, key: string, value: Values[T]): void {
    if (Array.isArray(value) && value.length === 0) this.remove(key);
    else this.put(key, { type, value, expiresAt: this.entry(key)?.expiresAt } as Entry);
  }

  /** Removes the matching items of a collection, and returns their number. */
  removeFrom<T extends Exclude<keyof Values, 'string' | 'stream'>>(
    type: T,
    key: string,
    matches: (item: Values[T][number], index: number) => boolean,
  ): number {
    const items: readonly Values[T][number][] = this.get(type, key) ?? [];
    const kept = items.filter((item, index) => !matches(item, index));
    if (kept.length < items.length) this.update(type, key, kept as unknown as Values[T]);
    return items.length - kept.length;
  }

  keys(): string[] {
    return [...this.keyspace.entries.keys()]
      .filter((name) => name.startsWith(this.prefix) && this.keyspace.get(name) !== undefined)
      .map((name) => name.slice(this.prefix.length));
  }

  watch(key: string, watcher: Watcher): void {
    // A key that has already expired is deleted first, so that it does not abort the transaction.
    this.entry(key);
    watcher.watched.add(this.prefix + key);
    this.keyspace.watchers.add(watcher);
  }
}
