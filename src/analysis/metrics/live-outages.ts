/**
 * Finds outages during a run, so that no history has to be stored. The definitions are in `outages.ts`.
 *
 * Operations must begin at their intended times. Only those that can still determine an outage stay in memory.
 */
import type { Instant } from '../../kernel/time.js';
import { type Outage, type Outages, outagesIn } from './outages.js';

/** An operation in a list that is sorted by start time. `to` is `Infinity` while it is in progress. */
export interface Tracked {
  readonly from: Instant;
  to: Instant;
  next: Tracked | undefined;
}

export class LiveOutages {
  private head: Tracked | undefined = undefined;
  private tail: Tracked | undefined = undefined;
  /** The end of the last success, or -1. */
  private last = -1;
  /** The latest start of a successful operation. Operations that started earlier are ignored. */
  private overtaken = -1;
  private outages: Outage[] = [];
  /** The length of the longest outage so far, which is the only one that is kept. */
  private floor = 0;
  /** The number of operations that began within the duration and did not end during the warm-up. */
  private measured = 0;
  private startUp: readonly Outage[] = [];

  constructor(private readonly period: { readonly warmUp: Instant; readonly duration: Instant }) {}

  begin(now: Instant): Tracked {
    const operation = { from: now, to: Infinity, next: undefined };
    if (this.head === undefined) this.head = operation;
    else this.tail!.next = operation;
    this.tail = operation;
    if (now < this.period.duration) this.measured++;
    return operation;
  }

  end(operation: Tracked, now: Instant, isResponse: boolean): void {
    operation.to = now;
    if (now <= this.period.warmUp) this.measured--;
    if (!isResponse) return;
    if (this.last >= 0) this.endOutage(now);
    else this.startUp = this.outagesSince(this.head!, now);
    this.last = now;
    this.overtaken = Math.max(this.overtaken, operation.from);
  }

  finish(endedAt: Instant): Pick<Outages, 'outages' | 'startUp'> {
    this.endOutage(endedAt);
    const hasOperations = this.measured > 0 && endedAt > this.period.warmUp;
    return { outages: hasOperations ? this.outages : undefined, startUp: this.startUp };
  }

  private endOutage(now: Instant): void {
    let { head } = this;
    while (head !== undefined && (head.from < this.overtaken || head.to <= this.last)) {
      const { next } = head;
      head.next = undefined; // an old operation that is still in progress must not keep its successors alive
      head = next;
    }
    this.head = head;
    if (head === undefined || now - Math.max(head.from, this.last, this.period.warmUp) <= this.floor) return;
    for (const each of this.outagesSince(head, now)) {
      if (each.to - each.from <= this.floor) continue;
      this.outages = [each];
      this.floor = each.to - each.from;
    }
  }

  private outagesSince(first: Tracked, now: Instant): readonly Outage[] {
    let pausedAt = first.from;
    let pending: Tracked | undefined = first;
    for (; pending !== undefined && pending.to < now; pending = pending.next)
      pausedAt = Math.max(pausedAt, pending.to);
    const gap = { from: Math.max(first.from, this.last), to: now, pausedAt, resumedAt: pending?.from ?? now };
    return outagesIn(gap, this.period.warmUp, this.period.duration);
  }
}
