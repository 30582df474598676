/**
 * The counters of one resource, for the audit at the end of a run.
 *
 * The total time that jobs spend at the resource is computed twice: as the integral of the number of jobs over time,
 * and as the sum of their sojourn times. Both results are exact integers and must agree.
 */

import type { RunRecord } from '../../../analysis/run-record.js';
import { invariant } from '../../../kernel/invariant.js';
import { addProduct, addTo, difference, EXACT, SUM_CELLS } from '../../../kernel/sum.js';
import type { Instant } from '../../../kernel/time.js';
import type { Job } from './job.js';
import type { TimeSource } from './watch.js';

export type StationAudit = RunRecord['audits'][number];

/** The index of the sum that integrates the number of jobs over time, since measuring began. */
const AREA = 0;
/** The index of the sum of sojourn times of jobs that arrived and left after measuring began. */
const SOJOURNS = SUM_CELLS;
const CELLS = 2 * SUM_CELLS;

export class Counters {
  /** Whether the warm-up is over. */
  measuring = false;
  arrivals = 0;
  completed = 0;
  dropped = 0;
  private from: Instant = 0;
  private present = 0;
  private busy = 0;
  /** Area under the number of busy servers, since measuring began. */
  private busyArea = 0;
  /** Time of the last update of the areas. */
  private at: Instant = 0;
  /** Parts of the area and of the sojourn times that are not yet in `sums`; exact, because they stay below 2^52. */
  private area = 0;
  private sojourns = 0;
  private readonly sums = new Float64Array(CELLS);
  /**
   * The time that jobs from the warm-up spent here after measuring began. It is part of the integral but not of the
   * sojourn times, so the audit subtracts it.
   */
  private readonly early = new Float64Array(SUM_CELLS);

  private busyAtEnd = 0;
  private before = { busy: 0, present: 0 };

  constructor(private readonly clock: TimeSource) {}

  /** The time integrals of the numbers of busy servers and of jobs, including the warm-up. */
  totals(): { busy: number; present: number } {
    const time = this.clock.now - this.at;
    const large = difference(this.sums, AREA, new Float64Array(SUM_CELLS), 0);
    return {
      busy: this.before.busy + this.busyArea + this.busy * time,
      present: this.before.present + large + this.area + this.present * time,
    };
  }

  /** The time integral of the number of busy servers, within the measured window. */
  busyTime(): number {
    return this.measuring ? this.busyArea + this.busy * (this.clock.now - this.at) : this.busyAtEnd;
  }

  begin(): void {
    invariant(!this.measuring, 'the warm-up ends once');
    this.before = this.totals();
    this.at = this.clock.now;
    this.area = 0;
    this.busyArea = 0;
    this.sums.fill(0);
    this.measuring = true;
    this.from = this.clock.now;
  }

  /** Ends the measured window: later arrivals are not counted. */
  end(): void {
    this.busyAtEnd = this.busyTime();
    this.measuring = false;
  }

  /** Adds `by` to the number of jobs present, and `busy` to the number of busy servers. */
  shift(by: number, busy: number): void {
    const { now } = this.clock;
    const time = now - this.at;
    const area = this.area + this.present * time;
    if (area < EXACT) this.area = area;
    else addProduct(this.sums, AREA, this.present, time);
    this.busyArea += this.busy * time;
    this.at = now;
    this.present += by;
    this.busy += busy;
  }

  /** Counts a job that leaves. `served` is true if its service was completed. */
  left(job: Job, served: boolean): void {
    if (job.counted === true) {
      const sojourns = this.sojourns + (this.clock.now - job.arrivedAt);
      if (sojourns < EXACT) this.sojourns = sojourns;
      else addTo(this.sums, SOJOURNS, this.clock.now - job.arrivedAt);
      if (served === true) this.completed++;
      else this.dropped++;
    } else if (this.measuring) addTo(this.early, 0, this.clock.now - this.from);
  }

  /** Returns the totals for the audit, including the jobs that are still present. */
  audit(node: string, resource: string, there: readonly Job[]): StationAudit {
    const { now } = this.clock;
    const from = this.measuring ? this.from : now;
    const time = now - from;
    const area = this.sums.slice(AREA, AREA + SUM_CELLS);
    addTo(area, 0, this.area);
    const sojourns = this.sums.slice(SOJOURNS);
    addTo(sojourns, 0, this.sojourns);
    if (this.measuring) addProduct(area, 0, this.present, now - this.at);
    const present = time === 0 ? 0 : difference(area, 0, new Float64Array(SUM_CELLS), 0) / time;
    const others = this.early.slice();
    let inSystem = 0;
    for (const job of there) {
      if (job.counted) inSystem++;
      addTo(others, 0, now - Math.max(from, job.arrivedAt));
    }
    const left = this.completed + this.dropped;
    const zero = new Float64Array(SUM_CELLS);
    const share = (sum: number) => (time === 0 ? 0 : sum / time);
    const busyArea = this.measuring ? this.busyArea + this.busy * (now - this.at) : 0;
    return {
      node,
      resource,
      from,
      to: now,
      arrivals: this.arrivals,
      completed: this.completed,
      dropped: this.dropped,
      inSystem,
      present,
      busy: share(busyArea),
      numberInSystem: share(difference(area, 0, others, 0)),
      lambdaTimesW: share(left === 0 ? 0 : left * (difference(sojourns, 0, zero, 0) / left)),
    };
  }
}
