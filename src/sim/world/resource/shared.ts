/**
 * Servers with variable speed or preemption, such as processor sharing.
 *
 * All jobs in service progress at the same rate, so one counter (the attained work) tracks them all. A job with `left`
 * remaining work completes when the counter has grown by `left`. This is the virtual time of weighted fair queueing
 * (Demers, Keshav and Shenker, SIGCOMM 1989). Each event costs O(log n), and only the next completion needs a timer.
 *
 * Completion times are rounded to whole ns. The rounding affects only the job that completes.
 */
import type { Discipline } from '../../../kernel/discipline.js';
import { invariant } from '../../../kernel/invariant.js';
import type { Duration } from '../../../kernel/time.js';
import type { Resource } from '../../../model/model.js';
import type { Node, NodeCpu } from '../node.js';
import { lengthOfWork, workTime } from '../slowness.js';
import { byPriority, byWork, Entries, entryOf, reversed } from './entry.js';
import type { Entry, Job } from './job.js';
import type { StationPort } from './port.js';
import type { Servers } from './servers.js';

/** The attained work is reset to 0 at this value, to keep floating-point errors below 2^-20 ns. */
const REBASE_AT = 4_294_967_296;

export class SharedServers implements Servers {
  private attained = 0;
  /** The node's work time at the last update. */
  private at: Duration = 0;
  /** Work per ns for each job in service. */
  private rate = 0;
  private readonly departures = new Entries(byWork);
  /** Jobs by priority, lowest first; `undefined` without preemption. */
  private readonly weakest: Entries | undefined;
  private readonly timer: number;

  constructor(
    private readonly port: StationPort,
    private readonly node: Node,
    index: number,
    private readonly spec: Resource,
    private readonly discipline: Discipline,
    /** Sets the speed of the jobs, in place of the discipline. */
    private readonly cpu: NodeCpu | undefined,
  ) {
    this.timer = port.kernel.timer(port.event, node.id, index);
    if (discipline === 'preemptive') this.weakest = new Entries(reversed(byPriority));
    if (discipline === 'srpt') this.weakest = new Entries(reversed(byWork));
  }

  begin(job: Job): void {
    this.progress();
    const entry = entryOf(job, this.attained + job.left);
    job.entry = entry;
    this.departures.push(entry);
    this.weakest?.push(entry);
    this.change();
  }

  weaker(job: Job): Job | undefined {
    const last = this.weakest?.peek();
    if (last === undefined) return undefined;
    this.progress();
    const left = last.work - this.attained;
    if (left <= 0) return undefined; // complete, and leaves at this instant
    const urgent = this.discipline === 'srpt' ? job.left < left : job.priority < last.priority;
    return urgent ? last.job : undefined;
  }

  stop(job: Job): void {
    this.progress();
    job.left = Math.max(0, job.entry!.work - this.attained);
    this.remove(job);
    this.change();
  }

  onTimer(): Job | undefined {
    if (this.node.mode === 'paused') return undefined;
    this.progress();
    const job = this.departures.peek()?.job;
    invariant(job !== undefined, 'the timer of the servers is set for a job in service');
    this.remove(job);
    this.change();
    return job;
  }

  thaw(): void {
    this.arm();
  }

  changeSpeed(): void {
    this.arm();
  }

  clear(): void {
    this.departures.clear();
    this.weakest?.clear();
    this.change();
  }

  jobs(): readonly Job[] {
    return this.departures.jobs();
  }

  /** Never called, because these servers schedule no events for individual jobs. */
  onEvent(): boolean {
    invariant(false, 'a job in shared service has no completion event');
  }

  catchUp(): void {
    invariant(false, 'a job in shared service has no completion event');
  }

  private remove(job: Job): void {
    const { entry } = job;
    invariant(entry?.job === job, 'a job in service has an entry');
    entry.job = undefined;
    job.entry = undefined;
    this.departures.died();
    this.weakest?.died();
  }

  /** Updates the attained work. */
  private progress(): void {
    const time = workTime(this.node, this.port.kernel.now);
    this.attained += this.rate * (time - this.at);
    this.at = time;
    if (this.attained < REBASE_AT) return;
    this.departures.subtract(this.attained);
    this.attained = 0;
  }

  /** The number of jobs in service has changed, and so has the rate. */
  private change(): void {
    const { size } = this.departures;
    if (size === 0) this.attained = 0;
    const speed = this.cpu === undefined ? this.share(size) : this.cpu.run(size);
    this.rate = size === 0 ? 0 : speed * this.pace(size);
    this.arm();
  }

  /** The speed of the CPU has changed. */
  changeRate(): void {
    const { size } = this.departures;
    if (size === 0) return;
    this.progress();
    this.rate = this.cpu!.speed * this.pace(size);
    this.arm();
  }

  hasFinishedJob(): boolean {
    this.progress();
    const left = (this.departures.peek()?.work ?? Infinity) - this.attained;
    return (
      this.node.mode !== 'paused' &&
      this.rate > 0 &&
      lengthOfWork(this.node, Math.max(0, left) / this.rate) === 0
    );
  }

  private share(size: number): number {
    return this.discipline === 'processor-sharing' && size > this.spec.servers ? this.spec.servers / size : 1;
  }

  private pace(size: number): number {
    const { pace } = this.spec;
    if (pace === undefined) return 1;
    const result = this.port.asNode(this.node, () => pace(size));
    if (!(result >= 0 && result < Number.POSITIVE_INFINITY))
      throw new Error(`the pace of ${size} jobs in service is ${result}; it must be finite and at least 0`);
    return result;
  }

  /**
   * Sets the timer for the next completion. The time may be infinite, until a change of the rate sets the timer again.
   */
  private arm(): void {
    const { kernel } = this.port;
    this.progress();
    const next: Entry | undefined = this.departures.peek();
    const left = next === undefined ? Number.POSITIVE_INFINITY : next.work - this.attained;
    kernel.setTimer(this.timer, kernel.now + (left > 0 ? lengthOfWork(this.node, left / this.rate) : 0));
  }
}
