/** Wraps an ordinary job queue to add overload control: adaptive LIFO, CoDel, and shedding by priority. */
import type { Kernel } from '../../../kernel/kernel.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { Overload } from '../../../model/model.js';
import { byPriority, byWork, Entries, reversed } from './entry.js';
import { type Arriving, type Entry, type Job, type JobQueue, shed } from './job.js';

export class ControlledQueue implements JobQueue {
  /** The `work` of these entries is the instant at which the job joined the queue. */
  private readonly entries = new Map<Job, Entry>();
  private readonly oldest = new Entries(byWork);
  private readonly newest = new Entries(reversed(byWork));
  private readonly leastUrgent = new Entries(reversed(byPriority));
  private readonly heaps = [this.oldest, this.newest, this.leastUrgent];
  private codel: Codel | undefined;
  private order = 0;

  constructor(
    private readonly waiting: JobQueue,
    private readonly overload: Overload,
    private readonly kernel: Kernel,
  ) {
    this.clear();
  }

  push(job: Job): void {
    const entry = { job, priority: job.priority, work: this.kernel.now, order: this.order++ };
    this.entries.set(job, entry);
    for (const heap of this.heaps) heap.push(entry);
    this.waiting.push(job);
  }

  next(): Job | undefined {
    this.codel?.control(
      this.kernel.now,
      () => (this.entries.size > 2 ? this.longestWait() : 0),
      () => shed(this.oldest.peek()!.job!),
    );
    if (this.entries.size === 0) return undefined;
    const isLifo = this.longestWait() > (this.overload.lifoAfter ?? Infinity);
    const job = isLifo ? this.newest.peek()!.job! : this.waiting.next()!;
    if (isLifo) this.waiting.leave(job);
    this.forget(job);
    return job;
  }

  makeRoom(arriving: Arriving | undefined): boolean {
    if (!this.overload.byPriority) return this.waiting.makeRoom?.(arriving) ?? false;
    const last = this.leastUrgent.peek();
    if (last === undefined || last.priority <= (arriving?.priority ?? 0)) return false;
    shed(last.job!);
    return true;
  }

  leave(job: Job): void {
    this.waiting.leave(job);
    this.forget(job);
  }

  clear(): void {
    const { codel } = this.overload;
    for (const each of [this.waiting, this.entries, ...this.heaps]) each.clear();
    this.codel = codel && new Codel(codel.target, codel.interval);
  }

  jobs(): readonly Job[] {
    return this.waiting.jobs();
  }

  private longestWait(): number {
    return this.kernel.now - this.oldest.peek()!.work;
  }

  private forget(job: Job): void {
    this.entries.get(job)!.job = undefined;
    this.entries.delete(job);
    for (const heap of this.heaps) heap.died();
  }
}

/** If dropping resumes within this many intervals, it starts at its previous rate (§5.5). */
const MEMORY = 16;

/** CoDel (RFC 8289 §5), which decides whether to drop the job at the head of a queue. Each job counts as one packet. */
class Codel {
  /** The time at which waiting times will have stayed above the target for a whole interval. */
  private persistsAt: Instant = Infinity;
  private dropping = false;
  private dropAt: Instant = 0;
  private count = 0;
  private firstCount = 0;

  constructor(
    private readonly target: Duration,
    private readonly interval: Duration,
  ) {}

  /** Called before a job is taken. `waited` returns the head job's waiting time, or 0 if at most one job is behind it. */
  control(now: Instant, waited: () => Duration, drop: () => void): void {
    const persists = () => {
      this.persistsAt = waited() < this.target ? Infinity : Math.min(this.persistsAt, now + this.interval);
      return now >= this.persistsAt;
    };
    if (!persists()) this.dropping = false;
    else if (this.dropping)
      while (this.dropping && now >= this.dropAt) {
        drop();
        this.count++;
        this.dropping = persists();
        if (this.dropping) this.dropAt += this.pause();
      }
    else {
      drop();
      persists();
      this.dropping = true;
      this.count = now - this.dropAt < MEMORY * this.interval ? Math.max(1, this.count - this.firstCount) : 1;
      this.firstCount = this.count;
      this.dropAt = now + this.pause();
    }
  }

  private pause(): Duration {
    return this.interval / Math.sqrt(this.count);
  }
}
