/**
 * A resource of a compiled node: servers with a FIFO queue. It equals `world/resource/station.ts` with `plain.ts`.
 *
 * Only work in service has a {@link Job}. Waiting work is an entry in a ring.
 */

import type { Gauge } from '../../analysis/record/gauge.js';
import type { GaugeCell } from '../../analysis/record/time-series.js';
import type { Visit, VisitRecorder } from '../../analysis/record/visits.js';
import { invariant } from '../../kernel/invariant.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Resource, Ticket } from '../../model/index.js';
import type { Node } from '../world/node.js';
import type { JobObserver, ObservedJob } from '../world/observer.js';
import type { StationPort } from '../world/resource/port.js';
import { recordedStation } from '../world/resource/station.js';
import { lengthOfWork, noteSlowed, workTime } from '../world/slowness.js';
import type { OpenStation } from '../world/stations.js';
import { Action, type Event, type Loop } from './loop.js';
import { Ring } from './queues.js';

/** What a job is done for. It has at most one job at each station. */
export interface Owner {
  /** The operation under which the job is measured. */
  readonly jobClass: string | undefined;
  /** The id of the request, if that is traced. */
  readonly tracedId: number | undefined;
  /** Called when the work is done. For a hold, it is called with the job when that has waited and now has its server. */
  proceed(hold: Job | undefined): void;
}

export class Job implements Event, Visit {
  /** `undefined` while the job is not in use. */
  owner: Owner | undefined = undefined;
  class: string | undefined = undefined;
  isHold = false;
  delayed = false;
  order = 0;
  arrivedAt: Instant = -0;
  begunAt: Instant = -0;
  /** The node's work time at which it is done. */
  ends: Duration = -0;
  nextFree: Job | undefined = undefined;

  constructor(readonly station: Station) {}

  get served(): Duration {
    return this.station.loop.now - this.begunAt;
  }

  run(): void {
    this.station.onEvent(this);
  }
}

export class Station implements OpenStation {
  readonly loop: Loop;
  readonly gauge: Gauge;
  readonly series: OpenStation['series'];
  /** Whether jobs are measured by their operation. */
  hasClasses = true;
  private readonly servers: number;
  private readonly room: number;
  private inService = 0;
  /** The arrival, the work and the owner of each waiting job. */
  private readonly waiting = new Ring<Owner>();
  private jobs: Job[] = [];
  private free: Job | undefined = undefined;
  private begun = 0;
  private peak = 0;
  private readonly visits: VisitRecorder[] = [];
  private awaitedBefore: Instant = Number.NEGATIVE_INFINITY;
  private awaited: (() => void) | undefined = undefined;
  private readonly spans: TracedJobs | undefined;

  constructor(
    private readonly port: StationPort,
    private readonly node: Node,
    readonly name: string,
    _index: number,
    private readonly spec: Resource,
  ) {
    this.loop = port.kernel as Loop;
    this.servers = spec.servers;
    this.room = spec.servers + spec.queueLimit;
    this.spans = port.spans && new TracedJobs(port.spans, node, port.spans.station(node, name, spec.servers));
    ({ series: this.series, gauge: this.gauge } = recordedStation(port.recorder, node, name, spec));
    if (this.series !== undefined) this.visitsOf(undefined);
  }

  /** Occupies a server for some work, and then lets the owner proceed. The queue must have no limit. */
  work(work: Duration, owner: Owner): void {
    this.enter(work, owner);
  }

  /** Asks for a server until {@link leave}. An owner that `waits` proceeds when it has one. */
  hold(owner: Owner): Job | 'waits' | 'refused' {
    if (this.inService + this.waiting.size < this.room) return this.enter(Infinity, owner) ?? 'waits';
    this.recordRejection('full');
    return 'refused';
  }

  /** A job leaves its server, and the next one begins. */
  leave(job: Job): void {
    const { waiting } = this;
    const begins = waiting.size === 0 ? 0 : 1;
    const cell = this.gauge.move(0 - begins, begins - 1);
    if (this.series !== undefined) {
      this.visitsOf(job.class).served(job);
      cell.completed++;
    }
    if (job.arrivedAt < this.awaitedBefore) this.awaited!();
    this.spans?.left(job.owner!);
    if (waiting.size === 0) {
      job.owner = undefined;
      job.nextFree = this.free;
      this.free = job;
      this.inService--;
      return;
    }
    job.arrivedAt = waiting.at;
    job.delayed = true;
    this.begin(job, waiting.second, waiting.shift());
    if (job.isHold) this.loop.after(0, job);
  }

  private enter(work: Duration, owner: Owner): Job | undefined {
    const waits = this.inService >= this.servers ? 1 : 0;
    this.arrive(this.gauge.move(waits, 1 - waits));
    if (this.inService + this.waiting.size === this.peak) {
      this.peak++;
      this.port.onNewJob();
    }
    if (waits === 1) {
      this.waiting.push(this.loop.now, work, owner);
      this.spans?.changed('waits', owner, work);
      return undefined;
    }
    const job = this.free ?? this.jobs[this.jobs.push(new Job(this)) - 1]!;
    this.free = job.nextFree;
    job.arrivedAt = this.loop.now;
    job.delayed = false;
    this.inService++;
    this.begin(job, work, owner);
    return job;
  }

  private begin(job: Job, work: Duration, owner: Owner): void {
    const { node, loop } = this;
    job.owner = owner;
    job.class = this.hasClasses === true ? owner.jobClass : undefined;
    job.isHold = work === Infinity;
    job.order = this.begun++;
    job.begunAt = loop.now;
    this.spans?.changed('began', owner, work);
    if (node.fullSpeed === false) this.beginSlowly(job, work);
    else if (work < Infinity) {
      job.ends = loop.now + work;
      loop.after(work, job);
    }
  }

  onEvent(job: Job): void {
    const { node } = this;
    const { owner, isHold } = job;
    if (owner === undefined) return; // lost in a crash
    if (isHold === false) {
      if (node.fullSpeed === false && !this.isDone(job)) return;
      this.leave(job);
    }
    const hold = isHold === true ? job : undefined;
    if (node.plain === true) owner.proceed(hold);
    else this.port.done(node, owner.proceed.bind(owner, hold));
  }

  private arrive(cell: GaugeCell): void {
    cell.offered++;
    if (this.series !== undefined) this.port.recorder.onArrival?.('station');
  }

  private visitsOf(jobClass: string | undefined): VisitRecorder {
    const { visits } = this;
    for (let i = 0; i < visits.length; i++) if (visits[i]!.jobClass === jobClass) return visits[i]!;
    return visits[visits.push(this.port.recorder.visits(this.series!, jobClass)) - 1]!;
  }

  recordRejection(why: string): void {
    this.arrive(this.gauge.current());
    this.gauge.current().rejected++;
    if (this.series !== undefined) this.visitsOf(undefined).refused(why);
  }

  // ---- faults

  private beginSlowly(job: Job, work: Duration): void {
    const { node, loop } = this;
    if (node.slowness !== 1) noteSlowed(node);
    job.ends = workTime(node, loop.now) + work;
    if (work < Infinity) loop.after(lengthOfWork(node, work), job);
  }

  /** After a pause, the event of a job comes too early. */
  private isDone(job: Job): boolean {
    const { node, loop } = this;
    if (node.mode !== 'paused' && job.ends - workTime(node, loop.now) < 0.5) return true;
    this.catchUp(job);
    return false;
  }

  catchUp(job: Job): void {
    const { node, loop } = this;
    if (node.mode === 'paused') node.frozen.push(job);
    else loop.after(Math.max(0, lengthOfWork(node, job.ends - workTime(node, loop.now))), job);
  }

  changeSpeed(): void {
    const working = this.serving().filter(({ isHold }) => !isHold);
    this.loop.withdraw(working);
    for (const job of working) this.catchUp(job);
  }

  crash(): void {
    const { waiting, inService } = this;
    for (const visit of this.present()) {
      if (this.series !== undefined) this.visitsOf(visit.class).dropped(visit, 'crash');
      if (visit.arrivedAt < this.awaitedBefore) this.awaited!();
      this.spans?.left(visit.owner!);
      visit.owner = undefined;
    }
    this.gauge.shift(-waiting.size, -inService, -waiting.size - inService);
    while (waiting.size > 0) waiting.shift();
    // The events of the lost jobs are still scheduled, so these are not used again.
    this.jobs = [];
    this.free = undefined;
    this.inService = 0;
  }

  thaw(): void {}

  // ---- what the world reads

  awaitJobs(before: Instant, left: () => void): number {
    this.awaitedBefore = before;
    this.awaited = left;
    return this.present().filter(({ arrivedAt }) => arrivedAt < before).length;
  }

  recordUnfinished(): void {
    if (this.series !== undefined)
      for (const visit of this.present()) this.visitsOf(undefined).unfinished(visit);
  }

  occupancy() {
    return { waiting: this.waiting.size, inService: this.inService };
  }

  usage() {
    const { busy, present } = this.gauge.settle().total();
    return { servers: this.servers, busy, present };
  }

  queueLength(): number {
    return this.waiting.size;
  }

  backlog(): number {
    return this.spec.isInternal ? 0 : this.waiting.size;
  }

  /** Of the general engine, only the handshake of a connection has work at a compiled node. */
  serve(work: Duration, done: unknown): Ticket {
    this.work(work, new Action(done as () => void));
    return 1;
  }

  readonly release = unused;
  readonly hasFreeServer = unused;
  readonly onTimer = unused;

  private serving(): Job[] {
    return this.jobs.filter(({ owner }) => owner !== undefined).sort((a, b) => a.order - b.order);
  }

  private present(): (Visit & Pick<Job, 'owner'>)[] {
    const waiting = Array.from(this.waiting.entries(), ([arrivedAt, owner]) => ({
      owner,
      class: this.hasClasses ? owner.jobClass : undefined,
      arrivedAt,
      delayed: true,
      served: 0,
    }));
    return [...waiting, ...this.serving()];
  }
}

function unused(): never {
  invariant(false, 'only compiled requests use the resources of a compiled node');
}

/** Reports the jobs of traced requests, for their critical paths. */
class TracedJobs {
  private readonly jobs = new Map<Owner, ObservedJob>();
  private slots = 0;

  constructor(
    private readonly spans: NonNullable<StationPort['spans']>,
    private readonly node: Node,
    private readonly observer: JobObserver,
  ) {}

  changed(how: 'waits' | 'began', owner: Owner, work: Duration): void {
    const { tracedId: id } = owner;
    if (id !== undefined && !this.jobs.has(owner)) {
      this.jobs.set(owner, { slot: this.slots++, work });
      this.spans.requests.serves(this.node, { id });
    }
    const job = this.jobOf(owner);
    if (job !== undefined) this.observer[how](job);
  }

  left(owner: Owner): void {
    const job = this.jobOf(owner);
    if (job !== undefined && this.jobs.delete(owner)) this.observer.left(job, undefined);
  }

  private jobOf(owner: Owner): ObservedJob | undefined {
    return this.jobs.size === 0 ? undefined : this.jobs.get(owner);
  }
}
