/**
 * Records the jobs at node resources. Each resource of a group has one recorder, which the group's nodes share.
 *
 * This is the most frequently executed code in a run, so it avoids look-ups and closures and records times in batches.
 */

import { mapped, put, sumOf } from '../../../kernel/collect.js';
import { invariant } from '../../../kernel/invariant.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { windowTotals } from '../../record/gauge.js';
import type { TimeSeries } from '../../record/time-series.js';
import { BATCH, createBatch, recordValue, recordValues } from '../histogram.js';
import {
  createVisits,
  emptyStation,
  type StationMetrics,
  type StationWindow,
  type Visits,
  windowAt,
} from '../station.js';
import { windowStep } from '../windows.js';

export interface StationRecorders {
  /** Creates the recorder for a resource of a group. The simulator receives this function as its `watch` option. */
  readonly watch: (
    clock: Now,
    group: string,
    members: readonly unknown[],
    resource: string,
  ) => StationRecorder;
  /**
   * Ends the measured period, and returns how many jobs from that period are still present. `left` is called as each
   * of these jobs leaves. If `groups` is given, only the resources of those node groups count.
   */
  readonly close: (left: () => void, groups?: ReadonlySet<string>) => number;
  /** The metrics of the measured period or, if it has not ended, up to the current time. The levels come from `record`. */
  readonly metrics: (record: TimeSeries) => readonly StationMetrics[];
}

/** Creates the recorders of a run. `duration` is the scenario's duration, which determines the time windows. */
export function createStationRecorders(duration: Instant): StationRecorders {
  const recorders: StationRecorder[] = [];
  return {
    watch(clock, group, members, resource) {
      const recorder = new StationRecorder(clock, { group, resource, nodes: members.length, duration });
      recorders.push(recorder);
      return recorder;
    },
    close: (left, groups) =>
      recorders.reduce((sum, each) => sum + (groups?.has(each.group) === false ? 0 : each.close(left)), 0),
    metrics: (record) => mapped(recorders, (recorder) => recorder.result(record)),
  };
}

/** Provides the current instant. */
interface Now {
  readonly now: Instant;
}

/** The data of a job that leaves a resource. */
export interface Visit {
  /** The window in which the job arrived. */
  readonly window: number;
  /** Whether the job arrived after the warm-up. */
  readonly counted: boolean;
  /** Whether all servers were busy at arrival. */
  readonly delayed: boolean;
  readonly class: string | undefined;
  readonly arrivedAt: Instant;
  /** Service time. */
  readonly served: Duration;
}

interface RecorderOptions {
  readonly group: string;
  readonly resource: string;
  readonly nodes: number;
  readonly duration: Instant;
}

/** The times of the jobs of one class. */
interface Batch {
  readonly class: string | undefined;
  /** The statistics of all jobs, and of the class if there is one. */
  readonly targets: readonly Visits[];
  readonly waits: number[];
  readonly sojourns: number[];
  size: number;
  delayed: number;
}

/** Records the jobs of one resource. It is a class so that V8 stores its numbers as unboxed fields. */
export class StationRecorder {
  /** Window of the last {@link shift}. */
  window = 0;
  /** End of the current window; `Infinity` for the last one. */
  private border: Instant = Number.POSITIVE_INFINITY;

  /** Buffered waiting and response times of the current window that have not been added to the metrics yet. */
  private readonly batches: Batch[] = [];
  private readonly step: Duration;
  private readonly last: number;
  private readonly metrics: StationMetrics;
  private servers = 0;
  private isHeld: boolean | undefined = undefined;
  private queueLimit = Infinity;
  private current: StationWindow;
  private measuring = false;
  private from: Instant = 0;
  /** The end of the measured period. */
  private until: Instant = Number.POSITIVE_INFINITY;
  /** Called for each job that arrived in the measured period but leaves after its end. */
  private late: (() => void) | undefined = undefined;

  constructor(
    private readonly clock: Now,
    options: RecorderOptions,
  ) {
    const { group, resource, nodes, duration } = options;
    this.step = windowStep(duration);
    this.last = Math.ceil(duration / this.step) - 1;
    this.metrics = emptyStation({ group, resource, nodes, servers: 0 });
    this.current = windowAt(this.metrics, 0);
    this.border = this.last === 0 ? Number.POSITIVE_INFINITY : this.step;
  }

  get group(): string {
    return this.metrics.group;
  }

  join(servers: number, isHeld?: boolean, queueLimit = Infinity): void {
    this.isHeld = isHeld;
    this.queueLimit = queueLimit;
    this.servers += servers;
  }

  begin(): void {
    invariant(!this.measuring, 'the warm-up ends once');
    this.advance();
    this.measuring = true;
    this.from = this.clock.now;
  }

  shift(): void {
    if (this.clock.now >= this.border) this.advance();
  }

  arrived(): void {
    this.metrics.arrivals++;
  }

  foundFull(): void {
    if (this.measuring) this.metrics.queueFull++;
  }

  refused(why: string): void {
    const { dropped } = this.metrics;
    dropped.set(why, (dropped.get(why) ?? 0) + 1);
    this.current.dropped++;
  }

  left(visit: Visit, why: string | undefined): void {
    if (
      why !== undefined ||
      visit.counted !== true ||
      this.measuring !== true ||
      visit.window !== this.window
    ) {
      this.leftOtherwise(visit, why);
      return;
    }
    const sojourn = this.clock.now - visit.arrivedAt;
    const batch = this.batchOf(visit.class);
    batch.waits[batch.size] = sojourn - visit.served;
    batch.sojourns[batch.size] = sojourn;
    if (visit.delayed === true) batch.delayed++;
    if (++batch.size === BATCH) this.flushBatch(batch);
  }

  private batchOf(of: string | undefined): Batch {
    const { batches } = this;
    for (let i = 0; i < batches.length; i++) if (batches[i]!.class === of) return batches[i]!;
    const targets = of === undefined ? [this.metrics.all] : [this.metrics.all, this.visitsOf(of)];
    batches.push({ class: of, targets, waits: createBatch(), sojourns: createBatch(), size: 0, delayed: 0 });
    return batches.at(-1)!;
  }

  private flush(): void {
    for (const batch of this.batches) if (batch.size > 0) this.flushBatch(batch);
  }

  private flushBatch(batch: Batch): void {
    const { metrics, current } = this;
    const { waits, sojourns, size, delayed } = batch;
    batch.size = 0;
    batch.delayed = 0;
    metrics.served += size;
    metrics.completed += size;
    current.customers += size;
    current.delayed += delayed;
    for (let i = 0; i < size; i++) {
      current.waitSum += waits[i]!;
      current.sojournSum += sojourns[i]!;
    }
    for (const visits of batch.targets) {
      visits.delayed += delayed;
      recordValues(visits.wait, waits, size);
      recordValues(visits.sojourn, sojourns, size);
    }
  }

  /**
   * The slow path of `left`. It handles jobs that were not served, span several windows, or lie outside the measured time.
   */
  private leftOtherwise(visit: Visit, why: string | undefined): void {
    if (!visit.counted && visit.arrivedAt >= this.until) return;
    const sojourn = this.clock.now - visit.arrivedAt;
    const wait = sojourn - visit.served;
    if (why === undefined) {
      const began = visit.window === this.window ? this.current : this.metrics.windows[visit.window]!;
      began.customers++;
      if (visit.delayed) began.delayed++;
      began.waitSum += wait;
      began.sojournSum += sojourn;
      if (this.measuring) this.metrics.served++;
    }
    if (!visit.counted) return;
    if (why === undefined) this.metrics.completed++;
    else this.refused(why);
    const served = why === undefined;
    record(this.metrics.all, visit, served, wait, sojourn);
    if (visit.class !== undefined) record(this.visitsOf(visit.class), visit, served, wait, sojourn);
    this.late?.();
  }

  end(): void {
    this.advance();
    const { metrics } = this;
    windowAt(metrics, this.last);
    this.until = this.clock.now;
    metrics.time = this.measuring ? this.until - this.from : 0;
    this.measuring = false;
  }

  /**
   * Returns the number of jobs from the measured period that are still present. `left` is called as each of them leaves.
   */
  close(left: () => void): number {
    this.late = left;
    this.flush();
    const { arrivals, completed, dropped } = this.metrics;
    return [...dropped.values()].reduce((rest, each) => rest - each, arrivals - completed);
  }

  result({ grid, resources }: TimeSeries): StationMetrics {
    if (this.until === Number.POSITIVE_INFINITY) this.end();
    const { group, resource, windows, time } = this.metrics;
    const members =
      resources.find((each) => each.kind === 'units' && each.group === group && each.name === resource)
        ?.members ?? [];
    const all = windowTotals(grid, members);
    all.forEach(({ waiting, busy, present }, i) => {
      windows[i]!.waiting = waiting;
      windows[i]!.busy = busy;
      windows[i]!.present = present;
    });
    const measured = time === 0 ? [] : this.from === 0 ? all : windowTotals(grid, members, grid.warmUp);
    const area = (level: keyof StationMetrics['areas']) => sumOf(measured, (window) => window[level]);
    const areas = { waiting: area('waiting'), busy: area('busy'), present: area('present') };
    return {
      ...this.metrics,
      areas,
      servers: this.servers,
      isHeld: this.isHeld,
      queueLimit: this.queueLimit,
    };
  }

  /** Moves on to the window of the current instant. */
  private advance(): void {
    this.flush();
    const { now } = this.clock;
    while (now >= this.border) {
      this.window++;
      this.current = windowAt(this.metrics, this.window);
      this.border = this.window >= this.last ? Number.POSITIVE_INFINITY : (this.window + 1) * this.step;
    }
  }

  private visitsOf(of: string): Visits {
    const { classes } = this.metrics;
    return classes.get(of) ?? put(classes, of, createVisits());
  }
}

function record(
  visits: Visits,
  { delayed }: Visit,
  served: boolean,
  wait: Duration,
  sojourn: Duration,
): void {
  if (delayed) visits.delayed++;
  if (!served) {
    visits.unserved++;
    return;
  }
  recordValue(visits.wait, wait);
  recordValue(visits.sojourn, sojourn);
}
