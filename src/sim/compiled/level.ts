/**
 * The number of jobs at a station, and its record in a `Gauge`.
 *
 * A gauge adds the area under the level at each change. Here the area is the present level times the time since an earlier
 * instant, plus a correction, and most changes only add to the correction. The gauge lags behind until `settle` or `record`.
 * Sums of integers below 2^53 are exact, so the record is the same.
 */

import type { Gauge } from '../../analysis/record/gauge.js';
import { callOfRun } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import type { StationPort } from '../world/resource/port.js';
import type { Loop } from './loop.js';

/** Replaces an unlimited count by one that no run reaches, so that V8 keeps it as a small integer. */
export const smallCount = (count: number): number => Math.min(count, 2 ** 29) | 0;

/** Areas below this are exact. */
const AREA_MAX = 2 ** 52;

export class Level {
  /** The number of jobs minus the number of servers. */
  beyond: number;
  /** The highest `beyond` that has lasted for some time since the gauge was settled. */
  private highest: number;
  private arrivals = 0;
  /** The loop's epoch, if the next change may be held back. */
  private epoch = -1;
  /** The instant of the latest change that may have led to a new maximum. */
  private since: Instant = -0;
  /** The corrections of the areas under all jobs, and under the waiting ones. */
  private present = -0;
  private waiting = -0;
  private readonly loop: Loop;
  private readonly servers: number;
  private peak = 0;
  /** The number of jobs before the changes that are held back, or -1 if there are none. */
  private jobsBefore = -1;

  constructor(
    private readonly port: StationPort,
    private readonly gauge: Gauge,
    servers: number,
    private readonly hasMetrics: boolean,
  ) {
    this.loop = port.kernel as Loop;
    this.servers = smallCount(servers);
    this.beyond = this.highest = 0 - this.servers;
  }

  get queued(): number {
    return Math.max(0, this.beyond);
  }

  get inService(): number {
    return this.servers + Math.min(0, this.beyond);
  }

  /** A job arrives. Returns whether it has got a server. */
  enter(): boolean {
    if (this.beyond >= this.highest || this.epoch !== this.loop.epoch) this.beforeRise();
    const time = this.loop.now - this.since;
    this.arrivals++;
    this.present -= time;
    if (this.beyond++ < 0) return true;
    this.waiting -= time;
    return false;
  }

  /** A job leaves its server. Returns whether a waiting one gets it. */
  leave(): boolean {
    if (this.beyond > this.highest || this.epoch !== this.loop.epoch) this.advance();
    const time = this.loop.now - this.since;
    this.present += time;
    if (--this.beyond < 0) return false;
    this.waiting += time;
    return true;
  }

  private beforeRise(): void {
    if (this.beyond + this.servers === this.peak) {
      this.peak++;
      callOfRun(this.port.onNewJob);
      if (!this.staysExact) this.epoch = -1;
    }
    this.advance();
    if (this.hasMetrics) this.port.recorder.onArrival?.('station');
  }

  /** Moves `since` to now. */
  private advance(): void {
    const { loop, beyond } = this;
    const time = loop.now - this.since;
    if (this.epoch !== loop.epoch) this.open();
    else if (time > 0) {
      this.since = loop.now;
      this.present += time * (beyond + this.servers);
      if (beyond > 0) this.waiting += time * beyond;
      if (beyond > this.highest) this.highest = beyond;
    }
  }

  /** Changes are held back for the rest of the epoch, unless something watches each one. */
  private open(): void {
    this.settle();
    this.jobsBefore = this.beyond + this.servers;
    if (this.port.recorder.onArrival === undefined && this.gauge.listeners.length === 0 && this.staysExact)
      this.epoch = this.loop.epoch;
  }

  private get staysExact(): boolean {
    return this.peak * this.loop.epochLength < AREA_MAX;
  }

  /** Gives the gauge what is held back, and the levels. Only a reading may call this alone, because its writes are taken back. */
  record(): void {
    const { gauge, present, waiting, highest, servers, arrivals } = this;
    // A station without metrics does not count a departure, which therefore opens no cell.
    if (this.jobsBefore >= 0 && (this.hasMetrics || arrivals > 0 || highest > -servers)) {
      const cell = gauge.at(this.since);
      cell.offered += arrivals;
      if (this.hasMetrics) cell.completed += this.jobsBefore + arrivals - (this.beyond + servers);
      cell.present += present;
      cell.waiting += waiting;
      cell.busy += present - waiting;
      cell.busyMax = Math.max(cell.busyMax, servers + Math.min(0, highest));
      cell.queueMax = Math.max(cell.queueMax, highest);
    }
    gauge.set(this.inService, this.queued, this.since);
  }

  /** Brings the gauge up to now. */
  settle(): void {
    this.record();
    this.gauge.set(0);
    this.since = this.loop.now;
    this.present = this.waiting = this.arrivals = 0;
    this.highest = 0 - this.servers;
    this.jobsBefore = this.epoch = -1;
  }

  /** All jobs are lost. */
  clear(): void {
    this.settle();
    this.beyond = 0 - this.servers;
  }
}
