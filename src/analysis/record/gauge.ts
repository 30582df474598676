/** Records a resource of one node. */

import type { Duration, Instant } from '../../kernel/time.js';
import type { GaugeCell } from './time-series.js';
import { anticipate, type CellKind, type Clock, type Timeline, Track } from './track.js';

export const GAUGE: CellKind<GaugeCell> = {
  create: () => ({
    offered: 0,
    completed: 0,
    busy: 0,
    present: 0,
    busyMax: 0,
    waiting: 0,
    queueMax: 0,
    busiestKey: 0,
    spare: 0,
    rejected: 0,
  }),
  merge(into, from) {
    into.busy += from.busy;
    into.waiting += from.waiting;
    into.present += from.present;
    into.busyMax = Math.max(into.busyMax, from.busyMax);
    into.queueMax = Math.max(into.queueMax, from.queueMax);
    into.busiestKey += from.busiestKey;
    into.spare += from.spare;
    into.offered += from.offered;
    into.completed += from.completed;
    into.rejected += from.rejected;
  },
};

anticipate(GAUGE, { busy: 0.5, present: 0.5, waiting: 0.5 });

/** Receives the mean levels of a member of a resource in an interval. */
export type LevelListener = (
  member: number,
  from: Instant,
  to: Instant,
  busy: number,
  waiting: number,
) => void;

export class Gauge extends Track<GaugeCell> {
  private waiting = 0;
  private busy = 0;
  private present = 0;
  /** The levels are recorded up to this instant. */
  private since: Instant = -0;

  /** @param member the number of the gauge among those of its resource */
  constructor(
    timeline: Timeline,
    readonly node: string,
    readonly capacity = Infinity,
    readonly listeners: readonly LevelListener[] = [],
    private readonly member = 0,
  ) {
    super(timeline, GAUGE);
  }

  /** The cell of the current instant. */
  current(): GaugeCell {
    return this.clock.now < this.to ? this.cell : this.at(this.clock.now);
  }

  /** Changes the levels by these amounts. */
  shift(waiting: number, busy: number, present: number): void {
    if (this.present !== 0) this.advance(this.clock);
    this.since = this.clock.now;
    this.waiting += waiting;
    this.busy += busy;
    this.present += present;
  }

  /** Sets the levels from the instant `at` on, which must not precede an earlier change. */
  set(busy: number, waiting = 0, at = this.clock.now): void {
    if (this.present !== 0) this.advance(at === this.clock.now ? this.clock : { now: at });
    this.since = at;
    this.waiting = waiting;
    this.busy = busy;
    this.present = waiting + busy;
  }

  /** Records the levels up to now. */
  settle(): this {
    this.shift(0, 0, 0);
    return this;
  }

  /** Adds a use that is known only afterwards: `level` units at `start`, and `slope` more per ns until `end`. */
  add(start: Instant, end: Instant, level: number, slope = 0): void {
    this.spread(start, end, (cell, from, to) => {
      const last = level + slope * (to - start);
      const mean = last - (slope * (to - from)) / 2;
      cell.busy += mean * (to - from);
      cell.present += mean * (to - from);
      cell.busyMax = Math.max(cell.busyMax, slope < 0 ? level + slope * (from - start) : last);
      for (const listener of this.listeners) listener(this.member, from, to, mean, 0);
    });
  }

  /** Adds the use of one unit up to now, if that is a whole time within the latest cell. It then returns that cell. */
  addInCurrent(time: Duration): GaugeCell | undefined {
    const { now } = this.clock;
    const isWithin = time > 0 && now - time >= this.from && now <= this.to;
    if (!isWithin || !Number.isInteger(time) || this.listeners.length > 0) return undefined;
    const { cell } = this;
    cell.busy += time;
    cell.present += time;
    if (cell.busyMax < 1) cell.busyMax = 1;
    return cell;
  }

  private advance({ now: to }: Clock): void {
    if (to <= this.since) return;
    if (this.since >= this.from && to <= this.to && this.listeners.length === 0)
      this.integrate(this.cell, to - this.since);
    else this.advanceByCells(to);
  }

  private advanceByCells(end: Instant): void {
    this.spread(this.since, end, (cell, from, to) => this.integrate(cell, to - from));
    for (const listener of this.listeners) listener(this.member, this.since, end, this.busy, this.waiting);
  }

  private integrate(cell: GaugeCell, time: Duration): void {
    const { busy, present } = this;
    cell.busy += time * busy;
    cell.waiting += time * this.waiting;
    cell.present += time * present;
    if (busy > cell.busyMax) cell.busyMax = busy;
    if (present - busy > cell.queueMax) cell.queueMax = present - busy;
  }
}
