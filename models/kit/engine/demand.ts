/**
 * The resource `disk`. It reports the long-term demand rather than the current transfers, which depend on the phase of
 * checkpoints and compactions. Each record is charged on arrival for all the I/O that it will cause.
 *
 * The backlog is the work that exceeds the sustained rates, including the work that burst credits pay for. It grows
 * only under overload, but then from the first second. While credits pay for all of it, nothing waits.
 */
import { type Duration, type Meter, SECOND } from '../../../src/model/index.js';
import type { WriteCost } from './types.js';
import { type DiskSettings, OPERATION_MAX } from './volume.js';

/** A disk that is this many seconds behind its burst rate makes work wait, even if it has credits. */
const BEHIND_MAX = 1;

export class Demand {
  /** The number of records that arrived and of log writes that began since the last report. */
  records = 0;
  logWrites = 0;
  /** The work since the last report. `seconds` is its time at the burst rate. */
  private operations = 0;
  private seconds = 0;
  /** The seconds of work that exceed even the burst rate. */
  private behind = 0;
  private readonly backlog = { operations: 0, seconds: 0 };

  constructor(
    private readonly disk: DiskSettings,
    /** The burst credits that remain once the deferred work is done. */
    public credits: number,
  ) {
    this.backlog.operations = disk.burstCredits - credits;
    this.backlog.seconds = this.backlog.operations / disk.iops;
  }

  add(operations: number, bytes: number): void {
    this.operations += operations;
    this.seconds += Math.max(operations / this.disk.burstIops, bytes / this.disk.bandwidth);
  }

  report(meter: Meter, elapsed: Duration, { logBytes, transfers }: WriteCost): void {
    const { backlog, records } = this;
    const { iops, burstCredits } = this.disk;
    for (const { operations, bytes } of transfers) this.add(records * operations, records * bytes);
    // On a busy disk, group commit makes each log write full-sized. A bursting disk is not busy, so each write counts.
    const full = (records * logBytes) / OPERATION_MAX;
    this.add(burstCredits > 0 ? Math.max(full, this.logWrites) : full, records * logBytes);

    const interval = elapsed / SECOND;
    this.credits = Math.max(0, Math.min(burstCredits, this.credits + interval * iops - this.operations));
    backlog.operations += this.operations;
    backlog.seconds += Math.max(this.seconds, this.operations / iops);
    const used = Math.min(interval, backlog.seconds);
    const completed = used > 0 ? backlog.operations * (used / backlog.seconds) : 0;
    backlog.operations -= completed;
    backlog.seconds -= used;
    this.behind = Math.max(0, this.behind + this.seconds - interval);
    meter.offered(this.operations);
    meter.completed(completed);
    meter.queued(backlog.operations, this.credits > 0 && this.behind < BEHIND_MAX);
    meter.inUse(used / interval);
    this.records = this.logWrites = this.operations = this.seconds = 0;
  }
}
