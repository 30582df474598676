/**
 * A resource of a compiled node: servers with a FIFO queue. It equals `world/resource/station.ts` with `plain.ts`.
 *
 * A station either does work, like cores, or is held, like the threads of a service. A request that waits to hold one has no job yet,
 * and neither has one that waits in a long queue for its first work.
 */

import { makeRoom } from '../../analysis/record/durations.js';
import type { Gauge } from '../../analysis/record/gauge.js';
import type { VisitCell } from '../../analysis/record/time-series.js';
import { addWait, type Visit, type VisitRecorder } from '../../analysis/record/visits.js';
import { objectList } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { ResourceUsage } from '../../model/control-plane.js';
import type { Resource, Ticket } from '../../model/index.js';
import type { Node } from '../world/node.js';
import type { JobObserver, ObservedJob } from '../world/observer.js';
import type { StationPort } from '../world/resource/port.js';
import { recordedStation } from '../world/resource/station.js';
import { lengthOfWork, noteSlowed, workTime } from '../world/slowness.js';
import type { OpenStation } from '../world/stations.js';
import { type ByIndex, byIndex, itemAt, putAt } from './by-index.js';
import type { Chore, Job, Jobs } from './job.js';
import { Level, smallCount } from './level.js';
import type { Loop } from './loop.js';
import type { Op, Request } from './request.js';

export class Station implements OpenStation {
  // Each visit reads the first fields.
  private readonly level: Level;
  private readonly queueLimit: number;
  /** The last operation that has left, and the cell of its visits in that epoch of the loop. */
  private lastOp: Op | undefined = undefined;
  private epoch = -1;
  private visitCell: VisitCell | undefined = undefined;
  /** Those of its node, which its `Server` sets. */
  jobs = undefined as unknown as Jobs;
  readonly loop: Loop;
  private readonly spans: TracedJobs | undefined;
  private readonly node: Node;

  private readonly port: StationPort;
  readonly name: string;
  private readonly spec: Resource;
  /** Where the visits of requests are recorded, by the index of their operation. */
  private readonly visitsByOp: ByIndex<VisitRecorder>;
  private awaited: { readonly before: Instant; left(): void } | undefined;
  readonly series: OpenStation['series'];
  readonly gauge: Gauge;
  private readonly visits: VisitRecorder[];
  /** Whether jobs are measured by their operation. */
  hasClasses: boolean;
  /** The queue is a list of jobs, and of requests that have none yet. */
  private first: Job | Request | undefined;
  private last: Job | Request | undefined;
  /** The threads and the cores of a service know each other after the first {@link holdAndWait}. */
  private threads: Station | undefined;
  private cores: Station | undefined;

  constructor(port: StationPort, node: Node, name: string, _index: number, spec: Resource) {
    this.node = node;
    this.queueLimit = smallCount(spec.queueLimit);
    this.loop = port.kernel as Loop;
    this.spans = spec.isInternal
      ? undefined
      : port.spans && new TracedJobs(port.spans, node, port.spans.station(node, name, spec.servers));
    this.first = this.last = this.awaited = this.threads = this.cores = undefined;
    this.port = port;
    this.name = name;
    this.spec = spec;
    this.visitsByOp = byIndex();
    this.visits = objectList();
    this.hasClasses = true;
    ({ series: this.series, gauge: this.gauge } = recordedStation(port.recorder, node, name, spec));
    this.level = new Level(port, this.gauge, spec.servers, this.series !== undefined);
    if (this.series !== undefined) this.visitsOf(undefined);
  }

  /** Occupies a server for some work, and then lets the job proceed. The queue must have no limit. */
  work(work: Duration, job: Job): void {
    job.arrivedAt = this.loop.now;
    job.waited = undefined;
    if (this.level.enter() === true) this.begin(job, work);
    else {
      job.at = work;
      this.wait(work, job);
    }
  }

  chore(work: Duration, chore: Chore): void {
    const job = this.jobs.take(undefined as unknown as Request);
    job.chore = chore;
    this.work(work, job);
  }

  /** Asks for a thread or a connection until the job ends. If the request must wait, its job proceeds when it has one. */
  hold(request: Request): Job | undefined {
    if (this.level.enter() === false) return void this.wait(Infinity, request);
    const job = this.grant(request);
    job.waitedToHold = undefined;
    return job;
  }

  /** Whether {@link holdAndWait} may be used. */
  get isFreeAtFullSpeed(): boolean {
    return this.level.beyond < 0 && this.node.fullSpeed;
  }

  /**
   * Like {@link hold}, followed by the first {@link work} of an untraced request at cores that are all busy. The job is created only
   * when that work begins, which saves a sixth of the memory of an overload.
   */
  holdAndWait(request: Request, cores: Station, work: Duration): void {
    this.cores = cores;
    cores.threads = this;
    this.level.enter();
    cores.level.enter();
    request.result = work;
    cores.append(request);
  }

  /** Records a rejection if the queue is full, and returns whether it is. */
  refuses(): boolean {
    if (this.level.beyond < this.queueLimit) return false;
    this.recordRejection('full');
    return true;
  }

  /** The event at the end of a job's work. Returns false if a fault has delayed the work. */
  worked(job: Job): boolean {
    if (this.node.fullSpeed === false && !this.isDone(job)) return false;
    job.station = undefined;
    this.leave(job);
    return true;
  }

  free(job: Job): void {
    job.held = undefined;
    job.arrivedAt = job.request.at;
    job.waited = job.waitedToHold;
    this.leave(job);
  }

  private wait(work: Duration, waiter: Job | Request): void {
    this.append(waiter);
    this.spans?.changed('waits', waiter, work);
  }

  private append(waiter: Job | Request): void {
    waiter.next = undefined;
    if (this.first === undefined) this.first = waiter;
    else this.last!.next = waiter;
    this.last = waiter;
  }

  private begin(job: Job, work: Duration): void {
    job.station = this;
    if (this.spans !== undefined) this.spans.changed('began', job, work);
    if (this.node.fullSpeed === false) this.beginSlowly(job, work);
    else this.loop.after(work, job);
  }

  private grant(request: Request): Job {
    const { node } = this;
    const job = this.jobs.take(request);
    job.held = this;
    if (this.spans !== undefined) this.spans.changed('began', request, Infinity);
    if (node.fullSpeed === false && node.slowness !== 1) noteSlowed(node);
    return job;
  }

  /** A job leaves its server, and the next one gets it. */
  private leave(job: Job): void {
    const { loop } = this;

    // The record: the usual visit goes into the current cell.
    if (
      this.epoch === loop.epoch &&
      job.chore === undefined &&
      job.request.op === this.lastOp &&
      job.arrivedAt >= loop.epochStart
    ) {
      const visits = this.visitCell!;
      if (visits.size === visits.batch.length) makeRoom(visits);
      visits.batch[visits.size++] = loop.now - job.arrivedAt;
      if (job.waited !== undefined) addWait(visits, job.waited);
    } else this.recordVisit(job);

    if (this.spans !== undefined) this.spans.left(job);
    if (this.level.leave() === true) this.admitNext();
  }

  private admitNext(): void {
    const { loop } = this;
    const waiter = this.first!;
    this.first = waiter.next as Job | Request | undefined;
    if (waiter.isMessage && this.threads === undefined) {
      const job = this.grant(waiter);
      job.waitedToHold = loop.now - waiter.at;
      loop.after(0, job);
    } else {
      const job = waiter.isMessage ? this.jobFor(waiter) : waiter;
      job.waited = loop.now - job.arrivedAt;
      this.begin(job, job.at);
    }
  }

  /** The job that a request would have without {@link holdAndWait}. */
  private jobFor(request: Request): Job {
    const job = this.jobs.take(request);
    job.held = this.threads;
    job.waitedToHold = undefined;
    job.arrivedAt = request.at;
    job.at = request.result as Duration;
    job.passFirstStep();
    return job;
  }

  /** Gives a job to each request that has a thread and waits for a core. */
  private createJobs(): void {
    const cores = this.cores ?? this;
    if (cores.threads === undefined) return;
    const waiters = cores.waiters();
    cores.first = undefined;
    for (const each of waiters) cores.append(each.isMessage ? cores.jobFor(each) : each);
  }

  // ---- the record

  /** Records any visit, and keeps its cell for the next one if nothing watches them. */
  private recordVisit(job: Job): void {
    const { loop, awaited } = this;
    if (this.series !== undefined) {
      const op = job.chore === undefined ? job.request.op : undefined;
      const visits = (op && itemAt(this.visitsByOp, op.index)) ?? this.visitsFor(job);
      visits.ended(job);
      const isKept = op === this.lastOp && this.epoch === loop.epoch;
      if (!isKept && job.arrivedAt >= loop.epochStart && !visits.isWatched) {
        this.lastOp = awaited !== undefined && awaited.before > loop.epochStart ? undefined : op;
        this.epoch = loop.epoch;
        this.visitCell = visits.current();
      }
    }
    if (awaited !== undefined && job.arrivedAt < awaited.before) awaited.left();
  }

  private visitsFor(job: Job): VisitRecorder {
    const visits = this.visitsOf(this.classOf(job));
    return job.chore === undefined ? putAt(this.visitsByOp, job.request.op.index, visits) : visits;
  }

  private classOf(of: Job | Request): string | undefined {
    return this.hasClasses ? (of.isMessage ? of.op : (of.chore ?? of.request.op)).jobClass : undefined;
  }

  private visitsOf(jobClass: string | undefined): VisitRecorder {
    const { visits } = this;
    for (let i = 0; i < visits.length; i++) if (visits[i]!.jobClass === jobClass) return visits[i]!;
    return visits[visits.push(this.port.recorder.visits(this.series!, jobClass)) - 1]!;
  }

  recordRejection(why: string): void {
    const cell = this.gauge.current();
    cell.offered++;
    cell.rejected++;
    if (this.series === undefined) return;
    this.port.recorder.onArrival?.('station');
    this.visitsOf(undefined).refused(why);
  }

  // ---- faults

  private beginSlowly(job: Job, work: Duration): void {
    const { node, loop } = this;
    if (node.slowness !== 1) noteSlowed(node);
    job.ends = workTime(node, loop.now) + work;
    loop.after(lengthOfWork(node, work), job);
    job.order = job.seq;
  }

  /** After a pause, the event of a job comes too early. */
  private isDone(job: Job): boolean {
    const { node, loop } = this;
    if (node.mode !== 'paused' && (job.ends ?? job.at) - workTime(node, loop.now) < 0.5) return true;
    this.catchUp(job);
    return false;
  }

  catchUp(job: Job): void {
    const { node, loop } = this;
    if (job.ends === undefined) [job.ends, job.order] = [job.at, job.seq];
    if (node.mode === 'paused') node.frozen.push(job as Node['frozen'][number]);
    else loop.after(Math.max(0, lengthOfWork(node, job.ends - workTime(node, loop.now))), job);
  }

  changeSpeed(): void {
    const working = this.working();
    if (working.length > 0) this.loop.withdraw(new Set(working));
    for (const job of working) this.catchUp(job);
  }

  crash(): void {
    this.createJobs();
    const holding = this.jobsInService().filter(({ held }) => held === this);
    for (const each of [
      ...this.waiters(),
      ...this.working(),
      ...holding.sort((a, b) => a.request.at - b.request.at),
    ]) {
      const visit = this.visitOf(each);
      if (this.series !== undefined) this.visitsOf(visit.class).dropped(visit, 'crash');
      if (this.awaited !== undefined && visit.arrivedAt < this.awaited.before) this.awaited.left();
      this.spans?.left(each);
    }
    this.level.clear();
    this.first = this.last = undefined;
  }

  thaw(): void {}

  // ---- what the world reads

  awaitJobs(before: Instant, left: () => void): number {
    this.awaited = { before, left };
    this.lastOp = undefined;
    return this.present().filter((each) => this.arrivalOf(each) < before).length;
  }

  recordUnfinished(): void {
    this.level.record();
    if (this.series === undefined) return;
    const visits = this.visitsOf(undefined);
    if (visits.isWatched) {
      const all = this.present().map((each) => this.visitOf(each));
      for (const visit of all.sort((a, b) => a.arrivedAt - b.arrivedAt)) visits.unfinished(visit);
      return;
    }
    // The order decides how a large sum is rounded. The waiters are in order, and have arrived last.
    const served: (Job | Request)[] = this.jobsInService();
    for (let each = this.cores?.first; each !== undefined; each = each.next as typeof each)
      if (each.isMessage) served.push(each);
    const arrivals = new Float64Array(served.length);
    for (let i = 0; i < arrivals.length; i++) arrivals[i] = this.arrivalOf(served[i]!);
    arrivals.sort();
    for (let i = 0; i < arrivals.length; i++) visits.unfinishedSince(arrivals[i]!);
    for (let each = this.first; each !== undefined; each = each.next as typeof each)
      visits.unfinishedSince(this.arrivalOf(each));
  }

  occupancy() {
    return { waiting: this.level.queued, inService: this.level.inService };
  }

  settle(): Gauge {
    this.level.settle();
    return this.gauge;
  }

  usage(): ResourceUsage {
    const { busy, present } = this.settle().total();
    return { servers: this.spec.servers, busy, present };
  }

  queueLength(): number {
    return this.level.queued;
  }

  backlog(): number {
    return this.spec.isInternal ? 0 : this.level.queued;
  }

  /** Of the general engine, only the handshake of a connection has work at a compiled node. */
  serve(work: Duration, done: unknown): Ticket {
    this.chore(work, { done: done as () => void });
    return 1;
  }

  readonly release = unused;
  readonly hasFreeServer = unused;
  readonly onTimer = unused;

  private jobsInService(): Job[] {
    return this.level.inService === 0
      ? []
      : this.jobs.all.filter(({ station, held }) => station === this || held === this);
  }

  private working(): Job[] {
    return this.jobsInService()
      .filter(({ station }) => station === this)
      .sort((a, b) => (a.order ?? a.seq) - (b.order ?? b.seq));
  }

  private waiters(): (Job | Request)[] {
    const all = objectList<Job | Request>();
    for (let each = this.first; each !== undefined; each = each.next as typeof each) all.push(each);
    return all;
  }

  private present(): (Job | Request)[] {
    this.createJobs();
    return this.waiters().concat(this.jobsInService());
  }

  private arrivalOf(each: Job | Request): Instant {
    return each.isMessage ? each.at : each.held === this ? each.request.at : each.arrivedAt;
  }

  /** The visit so far of a job or a request that is present. */
  private visitOf(each: Job | Request): Visit {
    const arrivedAt = this.arrivalOf(each);
    const time = this.loop.now - arrivedAt;
    const isWaiting = each.isMessage || (each.held !== this && each.station !== this);
    const waited = isWaiting ? time : each.held === this ? each.waitedToHold : each.waited;
    return {
      class: this.classOf(each),
      arrivedAt,
      delayed: waited !== undefined,
      served: time - (waited ?? 0),
    };
  }
}

function unused(): never {
  invariant(false, 'only compiled requests use the resources of a compiled node');
}

/** Reports the jobs of traced requests, for their critical paths. */
class TracedJobs {
  private readonly jobs = new Map<Job | Request, ObservedJob>();
  private slots = 0;

  constructor(
    private readonly spans: NonNullable<StationPort['spans']>,
    private readonly node: Node,
    private readonly observer: JobObserver,
  ) {}

  /** A hold is known by its request, and work by its job. */
  changed(how: 'waits' | 'began', of: Job | Request, work: Duration): void {
    const id = of.isMessage ? of.tracedId : (of.chore ?? of.request).tracedId;
    if (id !== undefined) this.report(how, of, work, id);
  }

  private report(how: 'waits' | 'began', of: Job | Request, work: Duration, id: number): void {
    if (!this.jobs.has(of)) {
      this.jobs.set(of, { slot: this.slots++, work });
      this.spans.requests.serves(this.node, { id });
    }
    this.observer[how](this.jobs.get(of)!);
  }

  left(of: Job | Request): void {
    if (this.jobs.size === 0) return;
    const key = of.isMessage || this.jobs.has(of) ? of : of.request;
    const job = this.jobs.get(key);
    if (job !== undefined && this.jobs.delete(key)) this.observer.left(job, undefined);
  }
}
