/**
 * The default event queue: a short sorted list while few events are pending, and a ladder queue beyond. See
 * `bench/queue.ts` for the measurements.
 */
import { InvariantViolation } from '../invariant.js';
import type { EventQueue } from '../queue.js';
import { END_OF_TIME, type Instant } from '../time.js';
import { LargeQueue } from './large.js';

/** Maximum length of the list. Inserting is linear, but most new events are among the earliest. */
const LISTED_MAX = 64;

/** The list takes over again when only this many entries are left. */
const FEW = 16;

export interface FastEventQueue extends EventQueue {
  /** Total capacity of the memory currently allocated. */
  readonly capacity: number;
}

/** An entry of the list. A new one comes after all others, and so marks the end. */
class Listed {
  at: Instant = Infinity;
  seq = Infinity;
  item = -1;
  next: Listed = this;
}

class FastQueue implements FastEventQueue {
  size = 0;
  at: Instant = 0;
  seq = 0;
  private first = new Listed();
  private free = new Listed();
  /** Has all entries while it exists; the list is empty then. */
  private large: LargeQueue | undefined = undefined;
  /** The large queue while it is not in use, kept for the next burst. */
  private spare: LargeQueue | undefined = undefined;

  get capacity(): number {
    return LISTED_MAX + ((this.large ?? this.spare)?.capacity ?? 0);
  }

  push(at: Instant, seq: number, item: number): void {
    if (!(at >= this.at && at <= END_OF_TIME)) refuse(at, this.at);
    if (++this.size <= LISTED_MAX && this.large === undefined) this.insert(at, seq, item);
    else (this.large ?? this.grow()).push(at, seq, item);
  }

  mayHaveUntil(limit: Instant): boolean {
    return this.large === undefined ? this.first.at <= limit : this.large.mayHaveUntil(limit);
  }

  popUntil(limit: Instant): number {
    if (this.large !== undefined) return this.popLarge(this.large, limit);
    const { at, seq, item } = this.first;
    if (at > limit || item < 0) return -1;
    this.at = at;
    this.seq = seq;
    this.size--;
    this.removeFirst();
    return item;
  }

  private insert(at: Instant, seq: number, item: number): void {
    const entry = this.free;
    this.free = entry.next === entry ? new Listed() : entry.next;
    entry.at = at;
    entry.seq = seq;
    entry.item = item;
    let before: Listed | undefined;
    let next = this.first;
    for (; next.at < at || (next.at === at && next.seq < seq); next = next.next) before = next;
    entry.next = next;
    if (before === undefined) this.first = entry;
    else before.next = entry;
  }

  private removeFirst(): void {
    const { first } = this;
    this.first = first.next;
    first.next = this.free;
    this.free = first;
  }

  private grow(): LargeQueue {
    this.large = this.spare ?? new LargeQueue();
    this.large.at = this.at;
    for (; this.first.item >= 0; this.removeFirst())
      this.large.push(this.first.at, this.first.seq, this.first.item);
    return this.large;
  }

  private popLarge(large: LargeQueue, limit: Instant): number {
    const item = large.popUntil(limit);
    if (item < 0) return item;
    this.at = large.at;
    this.seq = large.seq;
    if (--this.size <= FEW) this.shrink(large);
    return item;
  }

  private shrink(large: LargeQueue): void {
    for (let i = 0; i < this.size; i++) {
      const item = large.popUntil(END_OF_TIME);
      this.insert(large.at, large.seq, item);
    }
    this.spare = large;
    this.large = undefined;
  }
}

function refuse(at: Instant, now: Instant): never {
  throw new InvariantViolation(`an event is pushed between now (${now}) and the end of time, not at ${at}`);
}

/**
 * Creates an {@link EventQueue} with constant time for most loads and O(log n) at worst. Allocates nothing per entry;
 * memory is proportional to the maximum number of pending entries.
 */
export function createFastQueue(): FastEventQueue {
  return new FastQueue();
}
