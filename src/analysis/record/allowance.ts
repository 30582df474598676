/** Records how much of a burst allowance is spent: the tokens of a bucket, the credits of a disk or a retry budget. */

import type { Duration, Instant } from '../../kernel/time.js';
import type { Gauge } from './gauge.js';
import type { Clock } from './track.js';

export class Allowance {
  private gauge: Gauge | undefined = undefined;
  /** The spent share falls evenly from `share` at the instant `since` to 0 at `restoredAt`. */
  private share = 0;
  private since: Instant = 0;
  private restoredAt: Instant = 0;

  /** `createGauge` is called on first use, so an allowance that stays full has no series. */
  constructor(
    private readonly clock: Clock,
    private readonly createGauge: () => Gauge,
  ) {}

  /** See `Meter.spent`. All keys refill at the same rate, so the one that is restored last is the emptiest. */
  spent(share: number, restoredIn: Duration = Infinity): void {
    const { now } = this.clock;
    if (now + restoredIn < this.restoredAt) return;
    this.flush();
    if (share > 0) this.gauge ??= this.createGauge();
    this.since = now;
    this.share = share;
    this.restoredAt = now + restoredIn;
  }

  /** Makes the allowance full for all keys. */
  reset(): void {
    this.flush();
    this.share = this.restoredAt = 0;
  }

  /** Records the time since the last change. */
  flush(): void {
    const { share, since, restoredAt } = this;
    const until = Math.min(this.clock.now, restoredAt);
    if (share > 0 && until > since) this.gauge!.add(since, until, share, -share / (restoredAt - since));
  }
}
