/**
 * Timers that are reset much more often than they fire, such as Raft's election timer.
 *
 * Each timer has at most one live entry in the event queue. Moving it to a later time only stores that time; when the
 * entry is popped early, it is queued again for the new time. The kernel does the queueing.
 */
import type { Instant } from './time.js';

const NOWHERE = Number.POSITIVE_INFINITY;

/** The state of one timer. Only the kernel uses this class. */
export class Timer {
  /** When it fires, and its position among the events of that instant. */
  at: Instant = NOWHERE;
  seq = NOWHERE;
  /** The time of the timer's live entry in the event queue. */
  private queuedAt: Instant = NOWHERE;
  private queuedSeq = NOWHERE;

  constructor(
    readonly handler: number,
    readonly a: number,
    readonly b: number,
  ) {}

  /** Sets the timer's time. Returns true if it needs a new queue entry. */
  arm(at: Instant, seq: number): boolean {
    this.at = at;
    this.seq = seq;
    if (this.queuedAt < at || (this.queuedAt === at && this.queuedSeq < seq)) return false;
    this.queuedAt = at;
    this.queuedSeq = seq;
    return true;
  }

  disarm(): void {
    this.at = NOWHERE;
  }

  armed(): boolean {
    return this.at !== NOWHERE;
  }

  /** Called when the timer's entry with this `seq` is popped: returns true and disarms it if it fires. */
  fires(seq: number): boolean {
    if (this.queuedSeq !== seq) return false; // an obsolete entry, because the timer was moved to an earlier time
    this.queuedAt = NOWHERE;
    this.queuedSeq = NOWHERE;
    if (!this.armed() || this.seq !== seq) return false;
    this.disarm();
    return true;
  }

  /** Called after {@link fires} returned false: true if the timer needs a new entry for a later time. */
  mustRequeue(): boolean {
    return this.armed() && this.queuedSeq === NOWHERE && this.arm(this.at, this.seq);
  }
}
