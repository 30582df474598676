/** Wraps an ordinary job queue to add overload control: adaptive LIFO, CoDel, and shedding by priority. */
import { objectList } from '../../../kernel/collect.js';
import type { Kernel } from '../../../kernel/kernel.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { Overload } from '../../../model/model.js';
import { byPriority, Entries, reversed } from './entry.js';
import { type Arriving, type Entry, type Job, type JobQueue, shed } from './job.js';

/** A waiting job in the order of arrival. Its `work` is the instant at which it joined the queue. */
interface Place extends Entry {
  before: Place | undefined;
  behind: Place | undefined;
}

export class ControlledQueue implements JobQueue {
  /** The places of the waiting jobs, by their slots. */
  private places = objectList<Place | undefined>();
  private size = 0;
  private oldest: Place | undefined = undefined;
  private newest: Place | undefined = undefined;
  /** Only for shedding by priority. */
  private leastUrgent: Entries | undefined = undefined;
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
    const { priority, slot } = job;
    const { newest: before, places } = this;
    const place = { job, priority, work: this.kernel.now, order: this.order++, before, behind: undefined };
    while (places.length < slot) places.push(undefined);
    places[slot] = place;
    if (before === undefined) this.oldest = place;
    else before.behind = place;
    this.newest = place;
    this.size++;
    this.leastUrgent?.push(place);
    this.waiting.push(job);
  }

  next(): Job | undefined {
    this.codel?.control(
      this.kernel.now,
      () => (this.size > 2 ? this.longestWait() : 0),
      () => shed(this.oldest!.job!),
    );
    if (this.size === 0) return undefined;
    const isLifo = this.longestWait() > (this.overload.lifoAfter ?? Infinity);
    const job = isLifo ? this.newest!.job! : this.waiting.next()!;
    if (isLifo) this.waiting.leave(job);
    this.forget(job);
    return job;
  }

  makeRoom(arriving: Arriving | undefined): boolean {
    if (this.leastUrgent === undefined) return this.waiting.makeRoom?.(arriving) ?? false;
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
    this.waiting.clear();
    this.places = objectList();
    this.size = 0;
    this.oldest = this.newest = undefined;
    this.leastUrgent = this.overload.byPriority ? new Entries(reversed(byPriority)) : undefined;
    this.codel = codel && new Codel(codel.target, codel.interval);
  }

  jobs(): readonly Job[] {
    return this.waiting.jobs();
  }

  private longestWait(): number {
    return this.kernel.now - this.oldest!.work;
  }

  private forget(job: Job): void {
    const place = this.places[job.slot]!;
    const { before, behind } = place;
    if (before === undefined) this.oldest = behind;
    else before.behind = behind;
    if (behind === undefined) this.newest = before;
    else behind.before = before;
    place.job = place.before = place.behind = this.places[job.slot] = undefined;
    this.size--;
    this.leastUrgent?.died();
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
