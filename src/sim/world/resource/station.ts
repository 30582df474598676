/**
 * One resource of one node, modelled as a queueing station. It admits, serves and counts jobs.
 *
 * The queue orders the waiting jobs, and the servers do the work. The gauge and the visits record it.
 */

import type { Gauge } from '../../../analysis/record/gauge.js';
import type { ResourceSpec } from '../../../analysis/record/time-series.js';
import type { VisitRecorder } from '../../../analysis/record/visits.js';
import type { Discipline } from '../../../kernel/discipline.js';
import { invariant } from '../../../kernel/invariant.js';
import type { Kernel } from '../../../kernel/kernel.js';
import { type Duration, type Instant, wholeNs } from '../../../kernel/time.js';
import type { Occupancy, Ticket } from '../../../model/job.js';
import type { Message } from '../../../model/message.js';
import type { Resource } from '../../../model/model.js';
import type { CpuJobs, Node, NodeCpu, NodeMemory } from '../node.js';
import type { JobObserver } from '../observer.js';
import { noteSlowed } from '../slowness.js';
import {
  AWAY,
  applyOptions,
  checkOptions,
  type Job,
  type JobCompletion,
  type JobOwner,
  type JobQueue,
  Jobs,
  NONE,
  SERVING,
  WAITING,
} from './job.js';
import type { JobOptions, NodeResource } from './node-resource.js';
import { ServersOnCpu } from './on-cpu.js';
import { Orbit } from './orbit.js';
import { ControlledQueue } from './overload.js';
import { PlainServers } from './plain.js';
import type { StationPort } from './port.js';
import { createJobQueue } from './queue.js';
import type { Servers } from './servers.js';
import { SharedServers } from './shared.js';

export class Station implements NodeResource, JobOwner {
  readonly gauge: Gauge;
  private readonly kernel: Kernel;
  private readonly jobs = new Jobs(this, () => this.port.onNewJob());
  private readonly waiting: JobQueue;
  private readonly servers: Servers;
  private readonly orbit: Orbit;
  private readonly spans: JobObserver | undefined;
  /** The resource in the record, unless it has no metrics. */
  readonly series: ResourceSpec | undefined;
  /** The recorders of the classes of jobs that have been here. */
  private readonly visits: VisitRecorder[] = [];
  /** `awaited` is called for each job that arrived before this instant, when it leaves. */
  private awaitedBefore: Instant = Number.NEGATIVE_INFINITY;
  private awaited: (() => void) | undefined = undefined;
  private readonly count: number;
  /** In a queue that a model manages itself, all jobs wait. */
  private readonly isQueue: boolean;
  /** The maximum number of jobs in service. `room` is the maximum including the waiting jobs. */
  private readonly slots: number;
  private readonly room: number;
  /** Whether no job is served faster than full speed, so that each takes at least its service time. */
  private readonly fullSpeed: boolean;
  private inService = 0;
  private present = 0;
  private order = 0;
  private readonly cpu: NodeCpu | undefined;
  private readonly memory: NodeMemory | undefined;
  /** Whether the CPU is throttled. The jobs in service then count as waiting. */
  private isStalled = false;
  /** The jobs in service that the statistics know of. They lag behind `inService` while a job comes or goes. */
  private counted = 0;

  constructor(
    private readonly port: StationPort,
    private readonly node: Node,
    readonly name: string,
    index: number,
    private readonly spec: Resource,
  ) {
    invariant(spec.servers >= 1 && spec.queueLimit >= 0, 'a resource has servers and a queue limit');
    const cpu = name === node.cpu?.resource ? node.cpu : undefined;
    const discipline = cpu?.isTimeSliced === true ? 'processor-sharing' : (spec.discipline ?? 'fifo');
    this.kernel = port.kernel;
    this.count = spec.servers;
    this.isQueue = spec.isQueue === true;
    this.slots = discipline === 'processor-sharing' ? Number.POSITIVE_INFINITY : spec.servers;
    this.room = spec.servers + spec.queueLimit;
    this.fullSpeed = spec.pace === undefined;
    const queue = createJobQueue(discipline, () => port.stream(`resource/${node.name}/${name}`));
    this.waiting =
      spec.overload === undefined ? queue : new ControlledQueue(queue, spec.overload, port.kernel);
    this.servers = createServers(port, node, index, spec, discipline, cpu);
    this.cpu = cpu;
    this.memory = name === node.memory?.resource ? node.memory : undefined;
    if (cpu !== undefined) cpu.jobs = this.jobsOnCpu(this.servers as SharedServers | ServersOnCpu);
    this.orbit = new Orbit(port, node);
    this.spans = spec.isInternal
      ? undefined
      : port.spans?.station(node, name, spec.isQueue === true ? 0 : spec.servers);
    ({ series: this.series, gauge: this.gauge } = recordedStation(port.recorder, node, name, spec));
    this.visitsOf(undefined);
  }

  private jobsOnCpu(servers: SharedServers | ServersOnCpu): CpuJobs {
    return {
      changeRate: () => servers.changeRate(),
      hasFinishedJob: () => servers.hasFinishedJob(),
      stall: (isStalled) => {
        const sign = isStalled ? 1 : -1;
        const busy = Math.min(this.counted, this.count);
        this.isStalled = isStalled;
        this.shift(sign * this.counted, -sign * busy, 0);
        this.spans?.stalled?.(isStalled);
      },
    };
  }

  // ---- called by models

  serve(
    work: Duration,
    done: JobCompletion | undefined,
    options: JobOptions | undefined,
    started?: JobCompletion,
  ): Ticket | undefined {
    if (!(work >= 0)) throw new Error(`${this.name} was given ${work} ns of work`);
    if (options !== undefined) checkOptions(this.name, options);
    const full = this.present >= this.room && !this.waiting.makeRoom?.(options);
    if (full && options?.retry === undefined) {
      this.recordRejection('full');
      return undefined;
    }
    const job = this.jobs.take();
    job.done = done;
    job.started = started;
    job.arrivedAt = this.kernel.now;
    job.work = wholeNs(work);
    job.left = job.work;
    job.served = 0;
    job.delayed = this.inService >= this.count || this.isQueue;
    this.arrive();
    job.order = this.order++;
    if (options !== undefined) applyOptions(job, options);
    if (full) this.enterOrbit(job, options!);
    else this.admit(job, options?.queueTimeout);
    return job.ticket;
  }

  release(ticket: Ticket, how: 'finished' | 'cancelled'): boolean {
    const job = this.jobs.find(ticket);
    if (job === undefined) return false;
    const why = how === 'finished' ? undefined : how;
    if (job.phase === SERVING) {
      this.servers.stop(job);
      this.leaveServer(job, why);
    } else if (job.phase === AWAY) {
      this.kernel.cancel(job.event);
      this.leaveOrbit(job, why);
    } else this.leaveQueue(job, why);
    return true;
  }

  recordRejection(why: string): void {
    this.arrive();
    this.gauge.current().rejected++;
    this.visitsOf(undefined)?.refused(why);
  }

  occupancy(): Occupancy {
    return { waiting: this.present - this.inService, inService: this.inService };
  }

  hasFreeServer(): boolean {
    return this.inService < this.slots && this.present < this.room;
  }

  // ---- events

  onEvent(job: Job): void {
    if (job.phase !== SERVING) {
      if (job.phase === WAITING) this.renege(job);
      else this.retry(job);
    } else if (this.servers.onEvent(job)) this.complete(job);
  }

  shed(job: Job, notice: JobCompletion | undefined): void {
    this.leaveQueue(job, 'shed');
    if (notice !== undefined) this.port.notify(this.node, notice);
  }

  onTimer(): void {
    const job = this.servers.onTimer();
    if (job !== undefined) this.complete(job);
  }

  catchUp(job: Job): void {
    if (job.phase === AWAY) this.retry(job);
    else this.servers.catchUp(job);
  }

  thaw(): void {
    this.servers.thaw();
  }

  changeSpeed(): void {
    this.servers.changeSpeed(this.jobs.present());
  }

  crash(): void {
    for (const job of this.orbit.jobs()) this.leaveOrbit(job, 'crash');
    const there = this.allJobs();
    this.waiting.clear();
    this.servers.clear();
    for (const job of there) {
      const serving = job.phase === SERVING;
      if (serving) this.endServicePeriod(job);
      this.depart(job, 'crash');
      this.change(serving ? 0 : -1, serving ? -1 : 0);
    }
    invariant(this.present === 0 && this.inService === 0, 'no job remains after a crash');
  }

  /** Returns the number of present jobs that arrived before an instant, and calls `left` as each of them leaves. */
  awaitJobs(before: Instant, left: () => void): number {
    this.awaitedBefore = before;
    this.awaited = left;
    return this.allJobs().filter(({ arrivedAt }) => arrivedAt < before).length;
  }

  settle(): Gauge {
    return this.gauge.settle();
  }

  usage() {
    const { busy, present } = this.settle().total();
    return { servers: this.count, busy, present };
  }

  queueLength(): number {
    return this.isQueue ? this.present : this.present - this.inService;
  }

  backlog(): number {
    if (this.spec.isInternal) return 0;
    return this.isQueue || this.isStalled
      ? this.present
      : this.present - Math.min(this.inService, this.count);
  }

  recordUnfinished(): void {
    // The sum of their ages may be rounded, so both engines add them in the order of arrival.
    for (const job of this.allJobs().toSorted((a, b) => a.arrivedAt - b.arrivedAt))
      this.visitsOf(undefined)?.unfinished(job);
  }

  // ---- internals

  private arrive(): void {
    this.gauge.current().offered++;
    if (this.series !== undefined) this.port.recorder.onArrival?.('station');
  }

  private visitsOf(jobClass: string | undefined): VisitRecorder | undefined {
    const { visits, series } = this;
    for (let i = 0; i < visits.length; i++) if (visits[i]!.jobClass === jobClass) return visits[i];
    return series && visits[visits.push(this.port.recorder.visits(series, jobClass)) - 1];
  }

  /** Admits a job when the queue has room. */
  private admit(job: Job, queueTimeout: Duration | undefined): void {
    if (this.inService < this.slots) {
      this.begin(job);
      this.change(0, 1);
    } else {
      this.queue(job, queueTimeout);
      this.change(1, 0);
    }
  }

  /** Moves a job that found the queue full to the orbit, where it waits to retry. */
  private enterOrbit(job: Job, { retry, queueTimeout = Number.POSITIVE_INFINITY }: JobOptions): void {
    this.visitsOf(undefined)?.foundFull();
    this.orbit.enter(job, retry!, this.kernel.now + queueTimeout);
    this.spans?.waits(job);
    this.changeAway(1);
  }

  private retry(job: Job): void {
    if (this.node.mode === 'paused') {
      this.node.frozen.push(job);
      return;
    }
    job.event = NONE;
    if (this.orbit.hasTimedOut(job)) {
      const { dropped } = job;
      this.leaveOrbit(job, 'reneged');
      if (dropped !== undefined) this.port.done(this.node, dropped);
    } else if (this.present < this.room || this.waiting.makeRoom?.(job)) {
      const queueTimeout = this.orbit.leave(job).until - this.kernel.now;
      this.changeAway(-1);
      this.admit(job, queueTimeout === Number.POSITIVE_INFINITY ? undefined : queueTimeout);
    } else {
      this.visitsOf(undefined)?.foundFull();
      if (this.orbit.again(job)) return;
      const refused = this.leaveOrbit(job, 'full');
      if (refused !== undefined) this.port.done(this.node, refused);
    }
  }

  /** Removes a job that will not retry again. Returns the message to deliver if the job is rejected. */
  private leaveOrbit(job: Job, why: string | undefined): Message | undefined {
    const { refused } = this.orbit.leave(job);
    this.depart(job, why);
    this.changeAway(-1);
    return refused;
  }

  /** Queues a job because all servers are busy. With preemption, the job may take the server of a less urgent job. */
  private queue(job: Job, queueTimeout: Duration | undefined): void {
    const other = this.servers.weaker(job);
    if (other !== undefined) {
      this.servers.stop(other);
      this.endServicePeriod(other);
      other.phase = WAITING;
      this.waiting.push(other);
      this.spans?.waits(other);
      this.begin(job);
      return;
    }
    job.phase = WAITING;
    this.waiting.push(job);
    this.spans?.waits(job);
    if (queueTimeout === undefined) return;
    const until = this.kernel.now + Math.round(queueTimeout);
    const { id, incarnation } = this.node;
    const { event } = this.port;
    job.event = this.kernel.schedule(until, event, id, incarnation, job);
  }

  private begin(job: Job): void {
    invariant(this.inService < this.slots, 'the number of jobs in service is within the limit');
    if (job.event !== NONE) {
      this.kernel.cancel(job.event);
      job.event = NONE;
    }
    job.phase = SERVING;
    job.begunAt = this.kernel.now;
    this.inService++;
    this.spans?.began(job);
    if (this.node.slowness !== 1) noteSlowed(this.node);
    if (job.started !== undefined) {
      this.port.notify(this.node, job.started);
      job.started = undefined;
    }
    this.servers.begin(job);
  }

  private endServicePeriod(job: Job): void {
    if (!this.isQueue) job.served += this.kernel.now - job.begunAt;
    this.inService--;
  }

  private complete(job: Job): void {
    const { done } = job;
    invariant(job.phase === SERVING, 'only a job in service can complete');
    // Allow 1 ns of slack, because processor sharing rounds completion times.
    invariant(
      this.fullSpeed === false || this.kernel.now - job.arrivedAt >= job.work - 1,
      'a job takes at least its service time',
    );
    this.leaveServer(job, undefined);
    if (done !== undefined) this.port.done(this.node, done);
  }

  private renege(job: Job): void {
    const { dropped } = job;
    job.event = NONE;
    this.leaveQueue(job, 'reneged');
    if (dropped !== undefined) this.port.done(this.node, dropped);
  }

  /** A job leaves its server, and the next one begins. */
  private leaveServer(job: Job, why: string | undefined): void {
    this.endServicePeriod(job);
    this.depart(job, why);
    const next = this.waiting.next();
    if (next === undefined) this.change(0, -1);
    else {
      this.begin(next);
      this.change(-1, 0);
    }
  }

  private leaveQueue(job: Job, why: string | undefined): void {
    this.waiting.leave(job);
    if (job.event !== NONE) this.kernel.cancel(job.event);
    this.depart(job, why);
    this.change(-1, 0);
  }

  /** Removes a job. `why` is the reason if the job leaves before its service is complete. */
  private depart(job: Job, why: string | undefined): void {
    if (this.isQueue && job.arrivedAt === this.kernel.now) job.delayed = false;
    const visits = this.visitsOf(job.class);
    if (visits !== undefined && why === undefined) {
      visits.served(job);
      this.gauge.current().completed++;
    } else if (visits !== undefined) {
      visits.dropped(job, why!);
      if (why !== 'cancelled' && why !== 'crash') this.gauge.current().rejected++;
    }
    if (job.arrivedAt < this.awaitedBefore) this.awaited!();
    this.spans?.left(job, why);
    this.jobs.release(job);
  }

  /** Changes the number of retrying jobs, which wait but do not occupy the queue. */
  private changeAway(away: number): void {
    this.shift(away, 0, away);
  }

  /** Changes the numbers of waiting jobs and of jobs in service. */
  private change(waiting: number, serving: number): void {
    const present = waiting + serving;
    this.present += present;
    this.counted += serving;
    if (this.cpu !== undefined && present !== 0) this.cpu.count(present);
    if (this.memory !== undefined && serving !== 0) this.memory.setBusyThreads(this.counted);
    // With more jobs in service than servers, the additional jobs do not count as busy servers.
    const idle = this.slots > this.count && Math.max(this.inService, this.inService - serving) > this.count;
    const busy = idle || this.isStalled ? 0 : serving;
    this.shift(this.isStalled ? present : waiting, busy, present);
  }

  private shift(waiting: number, busy: number, present: number): void {
    if (this.isQueue) this.gauge.shift(present, 0, present);
    else this.gauge.shift(waiting, busy, present);
  }

  /** All jobs, in the queue and in service. */
  private allJobs(): readonly Job[] {
    const served = this.servers.jobs() ?? this.jobs.present().filter(({ phase }) => phase === SERVING);
    invariant(served.length === this.inService, 'the servers hold exactly the jobs in service');
    return [...this.waiting.jobs(), ...served, ...this.orbit.jobs()];
  }
}

/** Adds a node's resource to the record. */
export function recordedStation(recorder: StationPort['recorder'], node: Node, name: string, spec: Resource) {
  const { name: group, members } = node.group;
  if (spec.hasMetrics === false)
    return { series: undefined, gauge: recorder.gauge({ group, name, kind: 'unlisted' }, node.name) };
  const station = {
    nodes: members.length,
    isHeld: spec.isHeld,
    ...(spec.isElastic && { isElastic: spec.isElastic }),
  };
  const series: ResourceSpec = { group, name, kind: 'units', queueLimit: spec.queueLimit, station };
  return { series, gauge: recorder.gauge(series, node.name, spec.servers) };
}

function createServers(
  port: StationPort,
  node: Node,
  index: number,
  spec: Resource,
  discipline: Discipline,
  cpu: NodeCpu | undefined,
): Servers {
  const shares = ['preemptive', 'processor-sharing', 'srpt'].includes(discipline);
  if (cpu !== undefined && !shares && spec.pace === undefined && spec.servers < Infinity)
    return new ServersOnCpu(port.kernel, port.event, node, cpu);
  return shares || spec.pace !== undefined || cpu !== undefined
    ? new SharedServers(port, node, index, spec, discipline, cpu)
    : new PlainServers(port.kernel, port.event, node);
}
