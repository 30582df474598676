/** Counts the operations of a client group while the run continues, with the same results as from a history. */
import type { Instant } from '../kernel/time.js';
import { recordValue } from './histogram.js';
import { count, entryOf, type Metrics, type Observed, type OperationMetrics, windowAt } from './metrics.js';
import { windowOf } from './windows.js';

export class LiveMetrics {
  /** The operation that was counted last, to save the look-up. */
  private f = '';
  private entry: OperationMetrics | undefined = undefined;
  /** The time window in which the last operation ended. */
  private window = 0;
  private windowFrom = -Infinity;
  private windowUntil = -Infinity;

  /** `faultySince`: whether a fault was active at any time from the given instant until now; absent without faults. */
  constructor(
    private readonly metrics: Metrics,
    private readonly client: string,
    private readonly faultySince: ((from: Instant) => boolean) | undefined,
  ) {}

  /** An operation that should have started at `from` ended with `ok`. Most start and end in one window. */
  ok(f: string, from: Instant, now: Instant): void {
    if (from < this.windowFrom || now >= this.windowUntil) {
      this.acrossWindows(f, from, now);
      return;
    }
    if (this.entry === undefined || f !== this.f) {
      this.entry = entryOf(this.metrics, this.client, f);
      this.f = f;
    }
    const { entry } = this;
    const tally = this.faultySince?.(from) ? entry.during : entry.outside;
    const window = windowAt(entry, this.window);
    tally.ok++;
    window.ok++;
    recordValue(tally.latency, now - from);
    recordValue(window.latency, now - from);
  }

  /** Counts any operation. */
  other(operation: Observed, now: Instant): void {
    count(this.metrics, this.client, operation, this.faultySince ?? never, now);
  }

  private acrossWindows(f: string, from: Instant, now: Instant): void {
    const { step, warmUp, duration } = this.metrics;
    this.window = windowOf(this.metrics, now);
    this.windowFrom = Math.max(warmUp, this.window * step);
    this.windowUntil = Math.min(duration, (this.window + 1) * step);
    this.other({ f, outcome: 'ok', invokedAt: from, completedAt: now }, now);
  }
}

const never = (): boolean => false;
