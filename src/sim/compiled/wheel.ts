/**
 * The events of the near future, in a timing wheel (G. Varghese and T. Lauck, "Hashed and Hierarchical Timing Wheels", SOSP 1987).
 *
 * Each bucket is a short, sorted list of the events themselves. The wheel refuses an event that does not fit, so its width
 * affects only the speed.
 */

import type { Duration, Instant } from '../../kernel/time.js';
import type { Event } from './queues.js';

const BUCKETS = 2048;
const MASK = BUCKETS - 1;
/** The wheel refuses an event that would follow more than this many in its bucket. */
const STEPS_MAX = 8;

export class Wheel {
  /** The first event, and its instant or else `Infinity`. */
  first: Event | undefined = undefined;
  at: Instant = Infinity;
  /** The width of a bucket. With 0, the wheel refuses all events. */
  width: Duration = -0;
  private perNs = -0;
  /** The longest delay that fits. It leaves a bucket free, so that the last one never meets the first. */
  private reach: Duration = -0;
  private readonly buckets = new Array<Event | undefined>(BUCKETS).fill(undefined);
  /** A bit for each bucket that has events. */
  private readonly occupied = new Int32Array(BUCKETS / 32);
  private size = 0;
  private firstBucket = 0;

  /** Adds an event after all others of its instant, `delay` before it is due. Returns false if it does not fit. */
  add(event: Event, delay: Duration): boolean {
    if (!(delay < this.reach)) return false;
    const { at } = event;
    const bucket = (at * this.perNs) & MASK;
    let next = this.buckets[bucket];
    if (next === undefined || at < next.at) {
      this.buckets[bucket] = event;
      this.occupied[bucket >> 5]! |= 1 << bucket;
    } else {
      let before = next;
      next = before.next;
      for (let steps = 1; next !== undefined && next.at <= at; steps++) {
        if (steps === STEPS_MAX) return false;
        before = next;
        next = next.next;
      }
      before.next = event;
    }
    event.next = next;
    this.size++;
    if (at < this.at) {
      this.first = event;
      this.at = at;
      this.firstBucket = bucket;
    }
    return true;
  }

  hasEventAt(at: Instant): boolean {
    let each = this.buckets[(at * this.perNs) & MASK];
    while (each !== undefined && each.at < at) each = each.next;
    return each?.at === at;
  }

  /** Removes the first event. */
  shift(): Event {
    const event = this.first!;
    const bucket = this.firstBucket;
    let { next } = event;
    this.buckets[bucket] = next;
    this.size--;
    if (next === undefined) {
      this.occupied[bucket >> 5]! &= ~(1 << bucket);
      if (this.size > 0) next = this.firstFrom(bucket);
    }
    this.first = next;
    this.at = next === undefined ? Number.POSITIVE_INFINITY : next.at;
    return event;
  }

  private firstFrom(bucket: number): Event {
    const { occupied } = this;
    let word = bucket >> 5;
    let bits = occupied[word]! & (-1 << bucket);
    while (bits === 0) {
      word = (word + 1) & (MASK >> 5);
      bits = occupied[word]!;
    }
    this.firstBucket = (word << 5) | (31 - Math.clz32(bits & (0 - bits)));
    return this.buckets[this.firstBucket]!;
  }

  /** Removes all events, in their order. */
  clear(): Event[] {
    return Array.from({ length: this.size }, () => this.shift());
  }

  /** The wheel must be empty. A width of at least 1 µs keeps the numbers of buckets exact for all of virtual time. */
  setWidth(width: Duration): void {
    this.width = width;
    this.perNs = 1 / Math.max(width, 1000);
    this.reach = (BUCKETS - 3) / this.perNs;
  }

  forEach(visit: (event: Event) => void): void {
    for (const first of this.buckets)
      for (let each = first; each !== undefined; each = each.next) visit(each);
  }
}
