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

const TRIM_AT = 512;

/** An empty list that V8 stores as doubles from the start, so that it inlines `push`. */
const doubles = (): Instant[] => [Number.NaN].slice(1);

export class OutageRecorder extends Track<OutageCell> {
  /** The start and the end of each operation from number `trimmed` on. Those before `head` no longer matter. */
  private readonly starts = doubles();
  private readonly ends = doubles();
  private trimmed = 0;
  private head = 0;
  /** The end of the last success, or -1. */
  private last = -1;
  private startUp: readonly Outage[] = [];

  constructor(timeline: Timeline) {
    super(timeline, OUTAGES);
  }

  /** Returns the number of an operation that begins now. */
  begin(): number {
    this.starts.push(this.clock.now);
    return this.trimmed + this.ends.push(Infinity) - 1;
  }

  end(number: number, isResponse: boolean): void {
    const { starts, ends } = this;
    const { now } = this.clock;
    const index = number - this.trimmed;
    if (index >= 0) ends[index] = now;
    if (!isResponse) return;
    const since = this.head < starts.length ? Math.max(this.last, starts[this.head]!) : now;
    if (this.last < 0) this.startUp = this.current();
    else if (now >= this.to || since < this.from || now - since > this.cell.longest) this.keep();
    this.last = now;
    // An operation is ignored if one that started later has succeeded.
    const overtaken = index >= 0 ? starts[index]! : -1;
    while (this.head < starts.length && (starts[this.head]! < overtaken || ends[this.head]! <= now))
      this.head++;
    if (this.head < TRIM_AT || 2 * this.head < starts.length) return;
    for (const times of [starts, ends]) times.copyWithin(0, this.head).length -= this.head;
    this.trimmed += this.head;
    this.head = 0;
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
    const { starts, ends, head } = this;
    const { now } = this.clock;
    if (head === starts.length) return [];
    let pausedAt = starts[head]!;
    let pending = head;
    for (; pending < ends.length && ends[pending]! < now; pending++)
      pausedAt = Math.max(pausedAt, ends[pending]!);
    const from = Math.max(starts[head]!, this.last);
    const resumedAt = starts[pending] ?? now;
    const isContinuous = resumedAt - pausedAt <= now - resumedAt;
    return isContinuous
      ? [{ from, to: now }]
      : [
          { from, to: pausedAt },
          { from: resumedAt, to: now },
        ];
  }
}
