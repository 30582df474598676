/**
 * Finds outages during a run, so that no history has to be stored. The definitions are in `metrics/outages.ts`.
 *
 * Only the operations that can still determine an outage stay in memory.
 */

import type { Duration, Instant } from '../../kernel/time.js';
import type { Outage } from '../run-record.js';
import type { Period } from './grid.js';
import { type CellKind, type Timeline, Track } from './track.js';

/** The outages that have ended in a cell: those that began before it, and the length of the longest of the others. */
interface OutageCell {
  readonly crossing: Outage[];
  longest: Duration;
}

const OUTAGES: CellKind<OutageCell> = {
  create: () => ({ crossing: [], longest: 0 }),
  merge(into, { crossing, longest }) {
    into.crossing.push(...crossing);
    into.longest = Math.max(into.longest, longest);
  },
};

const FIRST_CAPACITY = 4;

export class OutageRecorder extends Track<OutageCell> {
  /** A ring with the start and the end of each operation from number `head` up to `count`. Earlier ones no longer matter. */
  private times = new Float64Array(2 * FIRST_CAPACITY);
  private mask = FIRST_CAPACITY - 1;
  private head = 0;
  private count = 0;
  /** The end of the last success, if there has been one. */
  private last = Number.NEGATIVE_INFINITY;
  private startUp: readonly Outage[] = [];

  constructor(timeline: Timeline) {
    super(timeline, OUTAGES);
  }

  /** Returns the number of an operation that begins now. */
  begin(): number {
    if (this.count - this.head > this.mask) this.grow();
    const place = (this.count & this.mask) << 1;
    this.times[place] = this.clock.now;
    this.times[place + 1] = Infinity;
    return this.count++;
  }

  end(number: number, isResponse: boolean): void {
    const { now } = this.clock;
    let { head } = this;
    if (number >= head) this.times[((number & this.mask) << 1) + 1] = now;
    if (!isResponse) return;
    const since = head < this.count ? Math.max(this.last, this.startOf(head)) : now;
    if (this.last < 0) this.startUp = this.current();
    else if (now >= this.to || since < this.from || now - since > this.cell.longest) this.keep();
    this.last = now;
    // An operation is ignored if one that started later has succeeded.
    const overtaken = number >= head ? this.startOf(number) : -1;
    while (head < this.count && (this.startOf(head) < overtaken || this.endOf(head) <= now)) head++;
    this.head = head;
  }

  private startOf(number: number): Instant {
    return this.times[(number & this.mask) << 1]!;
  }

  private endOf(number: number): Instant {
    return this.times[((number & this.mask) << 1) + 1]!;
  }

  /** In two copies in a row, each operation is also at its new place. */
  private grow(): void {
    const { times } = this;
    this.times = new Float64Array(2 * times.length);
    this.times.set(times);
    this.times.set(times, times.length);
    this.mask = times.length - 1;
  }

  /** The length of the longest outage in a period. */
  longestIn(period: Period, firstFaultAt: Instant): Duration {
    const startUp = this.startUp.map(({ from, to }) => ({ from: Math.max(from, firstFaultAt), to }));
    return [...startUp, ...this.total().crossing, ...this.current()].reduce(
      (most, { from, to }) => Math.max(most, Math.min(to, period.to) - Math.max(from, period.from)),
      this.total(period).longest,
    );
  }

  private keep(): void {
    const cell = this.at(this.clock.now);
    for (const each of this.current())
      if (each.from < this.from) cell.crossing.push(each);
      else cell.longest = Math.max(cell.longest, each.to - each.from);
  }

  /** The outages since the last success. */
  private current(): readonly Outage[] {
    const { count, head } = this;
    const { now } = this.clock;
    if (head === count) return [];
    let pausedAt = this.startOf(head);
    let pending = head;
    for (; pending < count && this.endOf(pending) < now; pending++)
      pausedAt = Math.max(pausedAt, this.endOf(pending));
    const from = Math.max(this.startOf(head), this.last);
    const resumedAt = pending < count ? this.startOf(pending) : now;
    const isContinuous = resumedAt - pausedAt <= now - resumedAt;
    return isContinuous
      ? [{ from, to: now }]
      : [
          { from, to: pausedAt },
          { from: resumedAt, to: now },
        ];
  }
}
