/** Records a resource of one node in the cells of the grid. */

import type { Instant } from '../../kernel/time.js';
import { cellAt, emptyCells, type Grid } from './grid.js';
import type { GaugeCell, Member } from './time-series.js';

/** Provides the current time. Passing the time as an argument of each call would allocate memory. */
export interface Clock {
  readonly now: Instant;
}

const emptyCell = (): GaugeCell => ({
  busy: 0,
  waiting: 0,
  present: 0,
  busyMax: 0,
  queueMax: 0,
  busiestKey: 0,
  offered: 0,
  completed: 0,
  rejected: 0,
});

export class Gauge implements Member {
  readonly cells: (GaugeCell | undefined)[];
  private waiting = 0;
  private busy = 0;
  private present = 0;
  /** The levels are recorded up to `since`, which lies in `cell`. That cell ends at `border`. */
  private since: Instant = 0;
  private cell: GaugeCell;
  private border: Instant = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly grid: Grid,
    private readonly clock: Clock,
    readonly node: string,
    readonly capacity: number,
  ) {
    this.cells = emptyCells(grid);
    this.cell = this.at(0);
  }

  /** The cell of the current instant. */
  current(): GaugeCell {
    if (this.clock.now >= this.border) this.advance(this.clock.now);
    return this.cell;
  }

  at(instant: Instant): GaugeCell {
    const index = cellAt(this.grid, instant);
    this.cells[index] ??= emptyCell();
    return this.cells[index];
  }

  /** Changes the levels by these amounts. */
  shift(waiting: number, busy: number, present: number): void {
    const { now } = this.clock;
    if (now >= this.border) this.advance(now);
    else if (now > this.since) this.integrate(now);
    this.waiting += waiting;
    this.busy += busy;
    this.present += present;
  }

  /** Sets the levels from the instant `at` on, which must not precede an earlier change. */
  set(busy: number, waiting = 0, at = this.clock.now): void {
    if (at >= this.border) this.advance(at);
    else if (at > this.since) this.integrate(at);
    this.waiting = waiting;
    this.busy = busy;
    this.present = waiting + busy;
  }

  /** Adds a use that is known only afterwards: `level` units at `from`, and `slope` more per ns until `to`. */
  add(from: Instant, to: Instant, level: number, slope = 0): void {
    for (let at = Math.max(0, from); at < to; ) {
      const until = Math.min(to, this.borderAfter(at));
      const cell = this.at(at);
      const last = level + slope * (until - from);
      const area = (last - (slope * (until - at)) / 2) * (until - at);
      cell.busy += area;
      cell.present += area;
      cell.busyMax = Math.max(cell.busyMax, slope < 0 ? level + slope * (at - from) : last);
      at = until;
    }
  }

  private advance(to: Instant): void {
    if (this.present === 0) this.since = to;
    do {
      this.cell = this.at(this.since);
      this.border = this.borderAfter(this.since);
      if (to > this.since) this.integrate(Math.min(to, this.border));
    } while (to >= this.border);
  }

  /** The end of the cell that contains an instant. */
  borderAfter(at: Instant): Instant {
    return at >= this.grid.duration ? Infinity : this.grid.borders[cellAt(this.grid, at) + 1]!;
  }

  private integrate(to: Instant): void {
    const { cell, busy, present } = this;
    const time = to - this.since;
    this.since = to;
    if (present === 0) return;
    cell.busy += time * busy;
    cell.waiting += time * this.waiting;
    cell.present += time * present;
    if (busy > cell.busyMax) cell.busyMax = busy;
    if (present - busy > cell.queueMax) cell.queueMax = present - busy;
  }
}

/** Adds up the members in each window, from the instant `from` on. The maxima are left at 0. */
export function windowTotals({ firstCells, borders }: Grid, members: readonly Member[], from: Instant = 0) {
  return firstCells.slice(1).map((end, window): GaugeCell => {
    const total = emptyCell();
    for (const { cells } of members)
      for (let i = firstCells[window]!; i < end; i++) {
        const cell = cells[i];
        if (cell === undefined || borders[i]! < from) continue;
        total.busy += cell.busy;
        total.waiting += cell.waiting;
        total.present += cell.present;
        total.offered += cell.offered;
        total.completed += cell.completed;
        total.rejected += cell.rejected;
      }
    return total;
  });
}
