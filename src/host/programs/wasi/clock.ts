/** The clocks and the one timer of a WASI process. */
import { type Duration, MILLISECOND, SECOND } from '../../../kernel/time.js';
import { EPOCH_MS, type Machine } from '../../../model/program.js';

const REALTIME = 0;
const EPOCH = BigInt(EPOCH_MS) * BigInt(MILLISECOND);
/** Go treats a monotonic time of 0 as an error. */
const BOOT = BigInt(SECOND);
/** A timeout this close to whole milliseconds is one that the program has just set, and not the rest of an older one. */
const FRESH: Duration = 1000;

export class Clock {
  /** The last reading of the monotonic clock. Each is a nanosecond later than the one before, as on a real machine. */
  private shown: Duration = 0;
  /** The time of the earliest event that is scheduled on the machine. */
  private armed = Infinity;
  private due = Infinity;
  /** The end of the last timeout. */
  private latest = Infinity;

  constructor(
    private readonly machine: Machine,
    private readonly fire: () => void,
  ) {}

  /** All clocks but the real-time one are the monotonic clock. */
  read(id: number): bigint {
    const now = this.machine.monotonicClock();
    this.shown = Math.max(now, this.shown + 1);
    if (id !== REALTIME) return BOOT + BigInt(this.shown);
    return EPOCH + BigInt(this.machine.wallClock() + this.shown - now);
  }

  /** The monotonic time at which a timeout ends. */
  after(timeout: Duration): Duration {
    const whole = Math.round(timeout / MILLISECOND) * MILLISECOND;
    if (timeout <= 0) return 0;
    const due = Math.max(this.machine.monotonicClock(), this.shown) + timeout;
    const isNew = Math.abs(whole - timeout) < FRESH && Math.abs(due - this.latest) > FRESH;
    if (isNew && whole > 0) this.machine.noteTimer(whole);
    this.latest = due;
    return due;
  }

  hasReached(time: Duration): boolean {
    return time <= this.machine.monotonicClock();
  }

  /** Replaces the timer. A program waits again after each message, mostly for the same time, so earlier events are reused. */
  set(due: Duration): void {
    this.due = due;
    if (due >= this.armed) return;
    this.armed = due;
    this.machine.after(Math.max(1, due - this.machine.monotonicClock()), () => {
      if (this.armed !== due) return;
      this.armed = Infinity;
      if (this.hasReached(this.due)) this.fire();
      else this.set(this.due);
    });
  }
}
