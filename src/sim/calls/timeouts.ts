/**
 * Tracks the timeouts of all attempts. Most attempts end long before their timeout, so they get no event of their own.
 *
 * A single timer is set to the earliest timeout among the recently sent attempts. When it fires, a separate timeout
 * event is scheduled for each attempt that is still waiting.
 */

import type { Kernel } from '../../kernel/kernel.js';
import type { Instant } from '../../kernel/time.js';
import type { UnderWay } from './carrier.js';
import type { Attempt } from './edge.js';

export type Armed = NonNullable<Attempt['armed']>;

export class Timeouts {
  private readonly event: number;
  private readonly timer: number;
  earliest: Instant = Infinity;
  /** The id of the last attempt that the timer has processed. */
  private seenId = 0;

  /** `expired` is called for an attempt that is not over at its `endsAt`. */
  constructor(
    private readonly kernel: Kernel,
    private readonly calls: UnderWay,
    private readonly expired: (attempt: Attempt) => void,
  ) {
    this.event = kernel.handler((_caller, _, armed) => this.due(armed as Armed));
    const sweep = kernel.handler(() => this.sweep());
    this.timer = kernel.timer(sweep, 0, 0);
    kernel.describe(this.event, { describe: () => 'a call may have timed out' });
    kernel.describe(sweep, { describe: () => 'the oldest call may have timed out' });
  }

  /** Registers an attempt that has just been sent. */
  add(attempt: Attempt): void {
    if (attempt.endsAt < this.earliest && !attempt.armed) this.wakeAt(attempt.endsAt);
  }

  /** The `endsAt` of a waiting attempt has changed. */
  moved(attempt: Attempt): void {
    if (!attempt.armed) {
      this.add(attempt);
      return;
    }
    attempt.armed = undefined;
    this.arm(attempt);
  }

  /** Sets the timer to an instant before `earliest`. */
  wakeAt(at: Instant): void {
    this.earliest = at;
    this.kernel.setTimer(this.timer, at);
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

  /** The timeout event of an attempt. */
  due({ attempt }: Armed): void {
    if (attempt !== undefined && !attempt.over && attempt.endsAt <= this.kernel.now) this.expired(attempt);
  }

  expire(attempt: Attempt): void {
    attempt.armed = { attempt };
    this.expired(attempt);
  }

  private sweep(): void {
    const { waiting, carrier, nextId } = this.calls;
    const { seenId } = this;
    const ids = waiting.idsBetween(seenId, nextId - 1);
    this.seenId = nextId - 1;
    this.earliest = Infinity;
    let next = 0;
    const sweepBefore = (id: number) => {
      while (next < ids.length && ids[next]! < id) {
        const attempt = waiting.find(ids[next++]!);
        if (attempt === undefined || attempt.armed) continue;
        if (attempt.endsAt > this.kernel.now) this.arm(attempt);
        else this.expire(attempt);
      }
    };
    carrier?.direct.sweep(seenId, sweepBefore);
    sweepBefore(nextId);
  }
}
