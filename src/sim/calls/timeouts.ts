/**
 * Tracks the timeouts of all attempts. Most attempts end long before their timeout, so they get no event of their own.
 *
 * A single timer is set to the earliest timeout among the recently sent attempts. When it fires, a separate timeout
 * event is scheduled for each attempt that is still waiting.
 */

import type { Kernel } from '../../kernel/kernel.js';
import type { Instant } from '../../kernel/time.js';
import type { Carrier, Timed, UnderWay } from './carrier.js';
import type { Attempt } from './edge.js';

export class Timeouts {
  private readonly event: number;
  private readonly timer: number;
  private earliest: Instant = Infinity;
  /** The ids of the last attempt that the timer has processed and of the last attempt that was sent. */
  private seenId = 0;
  private lastId = 0;

  /** `expired` is called for an attempt that is not over at its `endsAt`. */
  constructor(
    private readonly kernel: Kernel,
    private readonly calls: UnderWay,
    private readonly expired: (attempt: Attempt) => void,
  ) {
    this.event = kernel.handler((_caller, id, armed) => {
      const { attempt = calls.carrier?.direct.promote(id) } = armed as NonNullable<Attempt['armed']>;
      if (attempt !== undefined && !attempt.over && attempt.endsAt <= kernel.now) expired(attempt);
    });
    const sweep = kernel.handler(() => this.sweep());
    this.timer = kernel.timer(sweep, 0, 0);
    kernel.describe(this.event, { describe: () => 'a call may have timed out' });
    kernel.describe(sweep, { describe: () => 'the oldest call may have timed out' });
  }

  /** Registers an attempt that has just been sent. */
  add(attempt: Timed): void {
    this.lastId = attempt.id;
    this.wakeFor(attempt);
  }

  /** The `endsAt` of a waiting attempt has changed. */
  moved(attempt: Attempt): void {
    if (!attempt.armed) {
      this.wakeFor(attempt);
      return;
    }
    attempt.armed = undefined;
    this.arm(attempt);
  }

  private wakeFor(attempt: Timed): void {
    if (attempt.endsAt >= this.earliest || attempt.armed) return;
    this.earliest = attempt.endsAt;
    this.kernel.setTimer(this.timer, attempt.endsAt);
  }

  /**
   * Schedules a separate timeout event for an attempt. This is needed if the attempt continues without waiting for a
   * reply.
   */
  arm(attempt: Attempt): void {
    if (attempt.armed) return;
    attempt.armed = { attempt };
    this.kernel.post(attempt.endsAt, this.event, attempt.operation.edge.caller, 0, attempt.armed);
  }

  /** A direct call stays one until it times out. */
  private sweepDirect({ direct }: Carrier, id: number): Attempt | undefined {
    const call = direct.waiting.find(id);
    if (call === undefined) return undefined;
    if (call.endsAt <= this.kernel.now) return direct.promote(id);
    call.armed = { attempt: undefined };
    this.kernel.post(call.endsAt, this.event, 0, id, call.armed);
    return undefined;
  }

  private sweep(): void {
    const { seenId, lastId } = this;
    const { waiting, carrier } = this.calls;
    this.seenId = lastId;
    this.earliest = Infinity;
    const ids = waiting
      .idsBetween(seenId, lastId)
      .concat(carrier?.direct.waiting.idsBetween(seenId, lastId) ?? []);
    for (const id of ids.sort((a, b) => a - b)) {
      const attempt = waiting.find(id) ?? (carrier && this.sweepDirect(carrier, id));
      if (attempt === undefined || attempt.armed) continue;
      if (attempt.endsAt > this.kernel.now) this.arm(attempt);
      else {
        attempt.armed = { attempt };
        this.expired(attempt);
      }
    }
  }
}
