/**
 * A disk with finite IOPS and bandwidth, and optionally burst credits, as in Amazon EBS gp2.
 *
 * Transfers are served in arrival order, so each one's end is known when it arrives. A background job keeps one chunk in
 * that queue at a time. Its chunks need no events: they are added when the volume is next used.
 */
import { type Duration, type Instant, SECOND } from '../../../src/model/index.js';

export interface DiskSettings {
  /** The sustained operations per second. Credits accrue at this rate. */
  readonly iops: number;
  /** Bytes per second, for reads and writes together. */
  readonly bandwidth: number;
  /** Added to each transfer that a request waits for. It does not occupy the disk. */
  readonly latency: Duration;
  /** The operations per second while credits remain. It is 0 without a burst. */
  readonly burstIops: number;
  /** The initial and maximum balance, in operations. */
  readonly burstCredits: number;
}

export const peakIopsOf = ({ iops, burstIops }: DiskSettings): number => Math.max(iops, burstIops);

/** A limit in bytes per second, which several jobs may share. */
export interface Pace {
  readonly rate: number;
  freeAt: Instant;
}

/** Background work, such as a flush, a compaction or a checkpoint. */
export interface Job {
  /** The bytes to read and to write. They are interleaved evenly. */
  readonly read: number;
  readonly written: number;
  /** The size of one operation, for random I/O. The default is sequential I/O. */
  readonly pageSize?: number;
  /** The bytes that the job keeps in the disk's queue. The default is 256 KiB. */
  readonly chunk?: number;
  /** Limits the bytes written. */
  readonly pace?: Pace | undefined;
  done(): void;
}

/** A job in progress. */
export interface Running {
  readonly job: Job;
  /** The bytes, read or written, that have not been queued yet. Reduce it to shorten the job. */
  left: number;
  /** When the job queues its next chunk, or ends. */
  nextAt: Instant;
}

/** The largest transfer that counts as one operation, as in Amazon EBS. */
export const OPERATION_MAX = 256 * 1024;

export class Volume {
  /** The total since the node started. */
  bytesWritten = 0;
  private freeAt: Instant = 0;
  private readonly jobs: Running[] = [];

  constructor(
    readonly settings: DiskSettings,
    private readonly clock: { now(): Instant; after(delay: Duration, callback: () => void): void },
    /** The balance at the time `freeAt`. */
    private credits = settings.burstCredits,
  ) {}

  /** Queues concurrent random reads, and returns the time until the last is complete. */
  read(operations: number, bytes: number): Duration {
    const now = this.catchUp();
    return Math.ceil(this.queue(now, operations, bytes) - now) + this.settings.latency;
  }

  /** Queues a write, by default a sequential one, and returns the time until it is durable. */
  write(bytes: number, operations = Math.ceil(bytes / OPERATION_MAX)): Duration {
    this.bytesWritten += bytes;
    return this.read(operations, bytes);
  }

  start(job: Job): Running {
    const running = { job, left: job.read + job.written, nextAt: this.catchUp() };
    this.jobs.push(running);
    this.watch(running);
    return running;
  }

  /** The burst credits that remain at a time. */
  private balance(at: Instant): number {
    const { iops, burstCredits } = this.settings;
    return Math.min(burstCredits, this.credits + (Math.max(0, at - this.freeAt) * iops) / SECOND);
  }

  /** Queues the chunks that are due, which updates `left` of all jobs. Returns the time. */
  catchUp(): Instant {
    const now = this.clock.now();
    for (;;) {
      let next: Running | undefined;
      for (const each of this.jobs)
        if (each.left > 0 && each.nextAt <= now && (next === undefined || each.nextAt < next.nextAt))
          next = each;
      if (next === undefined) return now;
      this.queueChunk(next);
    }
  }

  private queueChunk(running: Running): void {
    const { read, written, pageSize = OPERATION_MAX, chunk = OPERATION_MAX, pace } = running.job;
    const bytes = Math.min(running.left, chunk);
    const writes = (bytes * written) / (read + written);
    const at = running.nextAt;
    running.left -= bytes;
    running.nextAt = this.queue(at, Math.ceil(bytes / pageSize), bytes);
    this.bytesWritten += writes;
    if (pace === undefined) return;
    pace.freeAt = Math.max(pace.freeAt, at) + (writes * SECOND) / pace.rate;
    running.nextAt = Math.max(running.nextAt, pace.freeAt);
  }

  /** Sets a timer to check the job at the earliest time at which it can end. */
  private watch(running: Running): void {
    const { read, written, pageSize = OPERATION_MAX, pace } = running.job;
    const fastest = Math.min(this.settings.bandwidth, peakIopsOf(this.settings) * pageSize);
    const paced = pace === undefined ? Infinity : (pace.rate * (read + written)) / written;
    const rest = running.left > 0 ? (running.left * SECOND) / Math.min(fastest, paced) : 0;
    // Check again within about a second, because the job may be shortened meanwhile.
    const wait = running.nextAt - this.clock.now() + Math.min(rest, SECOND);
    this.clock.after(Math.max(1, Math.ceil(wait)), () => {
      const now = this.catchUp();
      if (running.left > 0 || running.nextAt > now) return this.watch(running);
      this.jobs.splice(this.jobs.indexOf(running), 1);
      running.job.done();
    });
  }

  /** Returns the time at which the transfer leaves the queue. */
  private queue(at: Instant, operations: number, bytes: number): Instant {
    const { iops, bandwidth, burstCredits } = this.settings;
    const credits = this.balance(at);
    const transfer = bytes / bandwidth;
    const seconds = Math.max(transfer, operations / peakIopsOf(this.settings), (operations - credits) / iops);
    this.credits = Math.min(burstCredits, credits + seconds * iops - operations);
    this.freeAt = Math.max(at, this.freeAt) + seconds * SECOND;
    return this.freeAt;
  }
}
