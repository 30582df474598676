/** Records the jobs of one class that leave a station, on all nodes of a group together. */

import type { Duration, Instant } from '../../kernel/time.js';
import { createHistogram } from '../metrics/histogram.js';
import { addCounts } from '../metrics/station.js';
import { addDuration, DURATIONS, emptyBatch } from './durations.js';
import type { VisitCell } from './time-series.js';
import { anticipate, type CellKind, type Timeline, Track } from './track.js';

export interface Visit {
  readonly class: string | undefined;
  readonly arrivedAt: Instant;
  /** Whether all servers were busy at its arrival. */
  readonly delayed: boolean;
  /** Its service time. */
  readonly served: Duration;
}

export type VisitListener = (visit: Visit, fate: 'served' | 'dropped' | 'refused' | 'present') => void;

const droppedIn = (cell: VisitCell): Map<string, number> => (cell.dropped ??= new Map());

const VISITS: CellKind<VisitCell> = {
  create: () => ({
    histogram: undefined,
    batch: emptyBatch(),
    size: 0,
    unfinished: 0,
    waits: DURATIONS.create(),
    delayed: 0,
    unserved: 0,
    unservedDelayed: 0,
    unservedTime: 0,
    queueFull: 0,
    dropped: undefined,
  }),
  merge(into, from) {
    DURATIONS.merge(into, from);
    DURATIONS.merge(into.waits, from.waits);
    into.delayed += from.delayed;
    into.unserved += from.unserved;
    into.unservedDelayed += from.unservedDelayed;
    into.unservedTime += from.unservedTime;
    into.queueFull += from.queueFull;
    if (from.dropped) addCounts(droppedIn(into), from.dropped);
  },
};

anticipate(VISITS, { histogram: createHistogram(), unservedTime: 0.5, dropped: new Map() });

/** Records that a job has found all servers busy. */
export function addWait(cell: VisitCell, waited: Duration): void {
  cell.delayed++;
  if (waited > 0) addDuration(cell.waits, waited);
}

export class VisitRecorder extends Track<VisitCell> {
  constructor(
    timeline: Timeline,
    readonly jobClass: string | undefined,
    private readonly listeners: readonly VisitListener[],
  ) {
    super(timeline, VISITS);
  }

  current(): VisitCell {
    return this.clock.now < this.to ? this.cell : this.at(this.clock.now);
  }

  get isWatched(): boolean {
    return this.listeners.length > 0;
  }

  served(visit: Visit): void {
    const { arrivedAt } = visit;
    const cell = arrivedAt >= this.from && arrivedAt < this.to ? this.cell : this.at(arrivedAt);
    const sojourn = this.clock.now - arrivedAt;
    addDuration(cell, sojourn);
    if (sojourn > visit.served) addDuration(cell.waits, sojourn - visit.served);
    if (visit.delayed === true) cell.delayed++;
    if (this.listeners.length > 0) this.tell(visit, 'served');
  }

  /** Like {@link served}, for a job that knows its wait. That is `undefined` if it found a free server. */
  ended({ arrivedAt, waited }: { readonly arrivedAt: Instant; readonly waited: Duration | undefined }): void {
    const sojourn = this.clock.now - arrivedAt;
    if (this.isWatched) {
      this.served({
        class: this.jobClass,
        arrivedAt,
        delayed: waited !== undefined,
        served: sojourn - (waited ?? 0),
      });
      return;
    }
    const cell = arrivedAt >= this.from && arrivedAt < this.to ? this.cell : this.at(arrivedAt);
    addDuration(cell, sojourn);
    if (waited !== undefined) addWait(cell, waited);
  }

  /** A job leaves without complete service. */
  dropped(visit: Visit, why: string): void {
    const cell = this.at(visit.arrivedAt);
    cell.unserved++;
    cell.unservedTime += this.clock.now - visit.arrivedAt;
    if (visit.delayed) cell.unservedDelayed++;
    addCounts(droppedIn(cell), [[why, 1]]);
    this.tell(visit, 'dropped');
  }

  /** A job is not admitted. */
  refused(why: string): void {
    const { now } = this.clock;
    addCounts(droppedIn(this.at(now)), [[why, 1]]);
    this.tell({ class: undefined, arrivedAt: now, delayed: false, served: 0 }, 'refused');
  }

  /** A job with retries finds the queue full, for the first time or again. */
  foundFull(): void {
    this.at(this.clock.now).queueFull++;
  }

  /** A job of any class is still present when the run is read. */
  unfinished(visit: Visit): void {
    this.unfinishedSince(visit.arrivedAt);
    this.tell(visit, 'present');
  }

  /** The same, without telling the listeners. */
  unfinishedSince(arrivedAt: Instant): void {
    const cell = this.at(arrivedAt);
    cell.unfinished++;
    cell.unservedTime += this.clock.now - arrivedAt;
  }

  private tell(...event: Parameters<VisitListener>): void {
    for (const listener of this.listeners) listener(...event);
  }
}
