/**
 * A tracing kernel. Before each event runs, it passes the event and its cause to a callback.
 *
 * Runs the same events, but several times slower. It is a separate class, so that normal runs have no
 * overhead.
 */
import { type EventHandler, Kernel, type KernelOptions, type Slot } from './kernel.js';
import type { Instant } from './time.js';

export interface WatchedEvent {
  /** The event's handler and its arguments. */
  readonly what: number;
  readonly a: number;
  readonly b: number;
  readonly payload: unknown;
  /** The number of the event that caused this one, counted from 1. It is 0 if no event caused it. */
  readonly by: number;
}

/** The tracing callback. It runs before the event's handler. */
export type EventWatch = (event: WatchedEvent, kernel: Kernel) => void;

/** A payload with the number of the event that scheduled it. */
class Caused {
  constructor(
    readonly by: number,
    readonly payload: unknown,
  ) {}
}

class WatchedKernel extends Kernel {
  /** For each timer, the number of the event that set it. */
  private readonly setBy: number[] = [];
  /** Number of the event that set the timer which fires now. */
  private firedBy = 0;

  constructor(
    options: KernelOptions,
    private readonly watch: EventWatch,
  ) {
    super(options);
  }

  override handler(run: EventHandler): number {
    const what: number = super.handler((a, b, caused) => {
      const payload = caused instanceof Caused ? caused.payload : undefined;
      const by = caused instanceof Caused ? caused.by : this.firedBy;
      this.watch({ what, a, b, payload, by }, this);
      run(a, b, payload);
    });
    return what;
  }

  override setTimer(timer: number, at: Instant): void {
    this.setBy[timer] = this.events;
    super.setTimer(timer, at);
  }

  override postNow(handler: number, a: number, b: number, payload: unknown): void {
    this.post(this.now, handler, a, b, payload);
  }

  protected override place(at: Instant, handler: number, a: number, b: number, payload: unknown): Slot {
    return super.place(at, handler, a, b, new Caused(this.events, payload));
  }

  protected override fireTimer(timer: number): void {
    this.firedBy = this.setBy[timer] ?? 0;
    super.fireTimer(timer);
  }
}

export const createWatchedKernel = (options: KernelOptions, watch: EventWatch): Kernel =>
  new WatchedKernel(options, watch);
