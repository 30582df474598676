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
/** The ring grows to this size even if few operations are open, so that it is seldom full. */
const USUAL_CAPACITY = 32;

export class OutageRecorder extends Track<OutageCell> {
  /** A ring with the start and the end of each operation from number `head` up to `count`. Earlier ones no longer matter. */
  private times = Array.from({ length: 2 * FIRST_CAPACITY }, () => Infinity);
  private mask = FIRST_CAPACITY - 1;
  private head = 0;
  private count = 0;
  /** The end of the last success, if there has been one. */
  private last = Number.NEGATIVE_INFINITY;
  /** The highest number that has succeeded since `head` was last advanced, or -1. */
  private succeeded = -1;
  private startUp: readonly Outage[] = [];

  constructor(timeline: Timeline) {
    super(timeline, OUTAGES);
  }

  /** Returns the number of an operation that begins now. */
  begin(): number {
    if (this.count - this.head > this.mask) this.makeRoom();
    const { times } = this;
    const place = (this.count & this.mask) << 1;
    times[place] = this.clock.now;
    times[place | 1] = Infinity;
    return this.count++;
  }

  end(number: number, isResponse: boolean): void {
    const { last } = this;
    const { now } = this.clock;
    // No outage can have begun before the last success.
    const isUsual =
      isResponse === true && now < this.to && last >= this.from && now - last <= this.cell.longest;
    if (!isUsual) this.advance();
    if (number >= this.head) this.times[((number & this.mask) << 1) | 1] = now;
    if (isResponse === false) return;
    if (!isUsual) this.examine();
    this.last = now;
    if (number > this.succeeded) this.succeeded = number;
  }

  /** Drops the operations that had ended by the last success. An operation is also ignored if one that started later has succeeded. */
  private advance(): void {
    const { succeeded, count } = this;
    if (succeeded < 0) return;
    let head = Math.max(this.head, succeeded);
    while (head > this.head && this.startOf(head - 1) === this.startOf(succeeded)) head--;
    while (head < count && this.endOf(head) <= this.last) head++;
    this.head = head;
    this.succeeded = -1;
  }

  private examine(): void {
    const { now } = this.clock;
    const since = this.head < this.count ? Math.max(this.last, this.startOf(this.head)) : now;
    if (this.last < 0) this.startUp = this.current();
    else if (now >= this.to || since < this.from || now - since > this.cell.longest) this.keep();
  }

  private startOf(number: number): Instant {
    return this.times[(number & this.mask) << 1]!;
  }

  private endOf(number: number): Instant {
    return this.times[((number & this.mask) << 1) + 1]!;
  }

  /** In two copies in a row, each operation is also at its new place. */
  private makeRoom(): void {
    const { times } = this;
    this.advance();
    if (2 * (this.count - this.head) <= this.mask && this.mask >= USUAL_CAPACITY - 1) return;
    this.times = times.concat(times);
    this.mask = times.length - 1;
  }

  /** The length of the longest outage in a period. */
  longestIn(period: Period, firstFaultAt: Instant): Duration {
    this.advance();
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
