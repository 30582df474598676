/**
 * The default event queue. It is a sorted list while insertions need only short searches, and a ladder queue otherwise.
 * See `bench/queue.ts` for the measurements.
 */
import { InvariantViolation } from '../invariant.js';
import type { EventQueue } from '../queue.js';
import { END_OF_TIME, type Instant } from '../time.js';
import { LargeQueue } from './large.js';

/** Maximum length of the list. */
const LISTED_MAX = 512;

/** A list of up to this many entries is searched from its start. A ladder queue this small reverts to a list. */
const FEW = 16;

/**
 * The list is converted to a ladder queue when insertions have taken this many search steps beyond `FEW` steps each.
 */
const EXCESS_MAX = 1024;

export interface FastEventQueue extends EventQueue {
  /** Total capacity of the memory currently allocated. */
  readonly capacity: number;
}

/** An entry of the sorted list. A newly constructed entry sorts after all others, so it can mark the end of the list. */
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
  /**
   * Insertion hints: the most recent entry for each order of magnitude (base 2) of the delay. If delays are constant, a
   * new entry belongs directly after its hint.
   */
  private readonly latest = new Array<Listed>(33).fill(this.first);
  private excess = 0;
  /** The large queue. While it is set, it holds all entries and the list is empty. */
  private large: LargeQueue | undefined = undefined;
  /** The large queue while it is not in use, kept for the next burst. */
  private spare: LargeQueue | undefined = undefined;

  get capacity(): number {
    return LISTED_MAX + ((this.large ?? this.spare)?.capacity ?? 0);
  }

  push(at: Instant, seq: number, item: number): void {
    if (!(at >= this.at && at <= END_OF_TIME)) refuse(at, this.at);
    if (++this.size <= FEW && this.large === undefined) this.insert(at, seq, item, undefined);
    else this.pushAmongMany(at, seq, item);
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

  private pushAmongMany(at: Instant, seq: number, item: number): void {
    if (this.large !== undefined || this.size > LISTED_MAX || this.excess > EXCESS_MAX) {
      (this.large ?? this.grow()).push(at, seq, item);
      return;
    }
    const magnitude = Math.clz32((at - this.at) / 1024);
    const near = this.latest[magnitude]!;
    this.latest[magnitude] = this.free;
    // Use `near` as a starting point only if it lies in the future, which guarantees that it is still in the list.
    const isBefore = near.at > this.at && (near.at < at || (near.at === at && near.seq < seq));
    const steps = this.insert(at, seq, item, isBefore ? near : undefined);
    this.excess = Math.max(0, this.excess + steps - FEW);
  }

  /** Inserts an entry, searching from after `start` or from the first entry; returns the number of steps. */
  private insert(at: Instant, seq: number, item: number, start: Listed | undefined): number {
    const entry = this.free;
    this.free = entry.next === entry ? new Listed() : entry.next;
    entry.at = at;
    entry.seq = seq;
    entry.item = item;
    let before = start;
    let next = start === undefined ? this.first : start.next;
    let steps = 0;
    for (; next.at < at || (next.at === at && next.seq < seq); next = next.next, steps++) before = next;
    entry.next = next;
    if (before === undefined) this.first = entry;
    else before.next = entry;
    return steps;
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
    this.latest.fill(this.first);
    this.excess = 0;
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
      this.insert(large.at, large.seq, item, undefined);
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
