/**
 * Timeouts of all attempts on one edge, with a single event for the earliest.
 *
 * Most attempts are answered before, and leave the queue without an event.
 */

import { Fifo } from '../kernel/fifo.js';
import type { Instant } from '../kernel/time.js';
import type { Attempt } from './operation.js';

export class Timeouts {
  private readonly waiting = new Fifo<Attempt>();
  private latest: Instant = 0;
  private armed = false;

  /** `arm` schedules a call of {@link due}. */
  constructor(private readonly arm: (at: Instant) => void) {}

  /** Returns false if an earlier attempt in the queue ends later, so that this one needs its own event. */
  add(attempt: Attempt): boolean {
    if (attempt.endsAt === Infinity) return true;
    if (attempt.endsAt < this.latest) return false;
    const { waiting } = this;
    while (waiting.first?.over === true) waiting.shift();
    this.latest = attempt.endsAt;
    waiting.push(attempt);
    if (this.armed === false) this.next();
    return true;
  }

  /** Returns the next attempt whose timeout is over; `undefined` if there is none. */
  due(now: Instant): Attempt | undefined {
    const { waiting } = this;
    for (let first = waiting.first; first !== undefined; first = waiting.first) {
      if (!first.over && first.endsAt > now) break;
      waiting.shift();
      if (!first.over) return first;
    }
    this.armed = false;
    this.next();
    return undefined;
  }

  private next(): void {
    const { first } = this.waiting;
    if (first === undefined) return;
    this.armed = true;
    this.arm(first.endsAt);
  }
}
