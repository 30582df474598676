/** Client-side throttling (Beyer et al., Site Reliability Engineering, 2016, chapter 21). */
import { Fifo } from '../../kernel/fifo.js';
import type { Instant } from '../../kernel/time.js';
import type { Cause, Pace } from '../../model/policy.js';

/** The window slides in this many steps. */
const SLOTS = 60;

export class Throttle {
  private requests = 0;
  private accepts = 0;
  private readonly slots = new Fifo<Throttle['slot']>();
  private slot = { index: -1, requests: 0, accepts: 0 };

  constructor(
    private readonly data: Extract<Pace, { kind: 'throttle' }>,
    private readonly now: () => Instant,
    private readonly uniform: () => number,
  ) {}

  enter(waiter: { go(): void; reject(): void }): void {
    this.slide();
    if (this.uniform() >= (this.requests - this.data.k * this.accepts) / (this.requests + 1)) waiter.go();
    else {
      this.ended('unsent');
      waiter.reject();
    }
  }

  /** Counts an attempt when it ends rather than when it starts, so that attempts in progress do not count as rejected. */
  ended(cause: Cause | undefined): void {
    const accepted = Number(cause === undefined || cause === 'permanent');
    this.slide();
    this.requests++;
    this.slot.requests++;
    this.accepts += accepted;
    this.slot.accepts += accepted;
  }

  private slide(): void {
    const index = Math.floor((this.now() / this.data.window) * SLOTS);
    if (index === this.slot.index) return;
    this.slot = { index, requests: 0, accepts: 0 };
    this.slots.push(this.slot);
    while (this.slots.first!.index <= index - SLOTS) {
      const { requests, accepts } = this.slots.shift()!;
      this.requests -= requests;
      this.accepts -= accepts;
    }
  }
}
