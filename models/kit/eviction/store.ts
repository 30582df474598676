/** What the policy of a cache works on: the entries, their total size, their expiry and the time. */
import { createStreams, onFirstUse } from '../../../src/kernel/random.js';
import { Column } from './column.js';
import { type Queue, type Slot, Table } from './table.js';
import type { Cause, Settings } from './types.js';

export class Store {
  readonly table = new Table();
  readonly expiry = new Column(Infinity);
  readonly capacity: number;
  readonly repair: boolean;
  readonly random: () => number;
  private readonly onEvict: Settings['onEvict'];
  /** `used` and `count` leave out ghosts. */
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

  /** Without a cause, `onEvict` is not called. */
  delete(slot: Slot, cause?: Cause): void {
    if (cause !== undefined) this.onEvict?.(this.table.key(slot), cause);
    this.used -= this.table.delete(slot);
    this.count--;
  }
}
