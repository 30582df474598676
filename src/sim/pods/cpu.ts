/**
 * The CPU of one node, under a quota and in competition with the other nodes of its machine.
 *
 * The quota follows "CFS Bandwidth Control" in the Linux documentation: the threads may use `limit` × 100 ms of CPU time
 * in each period of 100 ms, and all of them stop when it is spent. Periods count from the start of the process. Slices
 * per core and bursts are left out. Between changes, all runnable threads have the same speed, so an event is needed
 * only when the quota runs out and when a throttled node continues.
 */
import type { Kernel } from '../../kernel/kernel.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import type { Meter } from '../../model/meter.js';
import type { CpuHost, CpuJobs, Node, NodeCpu } from '../world/node.js';
import { CORES } from './resources.js';

export const PERIOD: Duration = 100 * MILLISECOND;

/** Amounts of work below this are errors of rounding. */
const NO_WORK = 0.5;
/** The weight of a node without a request, which is the 2 of 1,024 shares that Kubernetes gives it. */
const WEIGHT_MIN = 2 / 1024;

export interface CpuSettings {
  /** In cores; `Infinity` for no limit. */
  readonly limit: number;
  readonly request: number | undefined;
  /** With time slicing, the cores that all threads share. Otherwise `Infinity`: each thread that runs has a core. */
  readonly sharedCores: number;
}

export interface CpuPort {
  readonly kernel: Kernel;
  /** The timer that calls {@link Cpu.onTimer}. */
  readonly timer: number;
  /** The meter of the limit, if there is one. */
  readonly meter: Meter | undefined;
  /** Reports a period in which the node had work. */
  periodUsed(isThrottled: boolean): void;
}

/** Work of the process itself, such as garbage collection. */
interface Background {
  left: Duration;
  readonly threads: number;
  readonly done: (() => void) | undefined;
}

export class Cpu implements NodeCpu {
  readonly resource = CORES;
  speed = 1;
  isThrottled = false;
  jobs: CpuJobs | undefined = undefined;
  /** The cores that the runnable threads could use. */
  demand = 0;
  readonly weight: number;
  private host: CpuHost | undefined = undefined;
  private running = 0;
  private threads = 0;
  private background: Background[] = [];
  /** The cores in use. */
  private rate = 0;
  private at: Instant = 0;
  private wakesAt: Instant = Infinity;
  private usedBefore = 0;
  private throttledBefore: Duration = 0;
  private readonly quota: number;
  private quotaLeft: number;
  private periodEnd: Instant = 0;
  /** Whether the present period has had work, and has not been reported yet. */
  private isUnreported = false;

  constructor(
    private readonly port: CpuPort,
    private readonly node: Pick<Node, 'mode'>,
    private readonly settings: CpuSettings,
  ) {
    this.quota = settings.limit * PERIOD;
    this.quotaLeft = this.quota;
    this.weight = settings.request ?? WEIGHT_MIN;
  }

  get limit(): number {
    return this.settings.limit;
  }

  get isTimeSliced(): boolean {
    return this.settings.sharedCores < Infinity;
  }

  count(jobs: number): void {
    if (jobs > 0) {
      this.port.meter?.offered();
      this.host?.meter?.offered();
    } else {
      this.port.meter?.completed();
      this.host?.meter?.completed();
    }
  }

  used(): number {
    return this.usedBefore + this.rate * (this.port.kernel.now - this.at);
  }

  throttledTime(): Duration {
    return this.throttledBefore + (this.isThrottled ? this.port.kernel.now - this.at : 0);
  }

  run(jobs: number): number {
    this.advance();
    this.running = jobs;
    this.update();
    return this.speed;
  }

  spend(work: Duration, threads: number, done?: () => void): void {
    this.advance();
    this.background.push({ left: work, threads, done });
    this.changed();
  }

  moveTo(host: CpuHost | undefined): void {
    this.advance();
    const { demand } = this;
    this.demand = 0;
    this.host?.share(this, -demand);
    this.host = host;
    this.changed();
  }

  changed(): void {
    this.advance();
    this.update();
    this.jobs?.changeRate();
  }

  restart(): void {
    this.advance();
    this.background = [];
    this.setThrottled(false);
    this.periodEnd = this.port.kernel.now + PERIOD;
    this.quotaLeft = this.quota;
    this.changed();
  }

  grant(cores: number): void {
    if (cores === this.rate) return;
    this.advance();
    this.use(cores);
    this.jobs?.changeRate();
  }

  onTimer(): void {
    this.wakesAt = Infinity;
    this.advance();
    // A job that ends just as the quota does must not wait for the next period.
    if (this.jobs?.hasFinishedJob() === true) {
      this.wakeBy(this.at);
      return;
    }
    const finished = this.background.filter(({ left }) => left < NO_WORK);
    if (finished.length > 0) this.background = this.background.filter(({ left }) => left >= NO_WORK);
    else if (this.quotaLeft < NO_WORK && this.rate > 0) this.throttle();
    this.changed();
    for (const { done } of finished) done?.();
  }

  private throttle(): void {
    this.isUnreported = false;
    this.port.periodUsed(true);
    this.setThrottled(true);
  }

  private setThrottled(isThrottled: boolean): void {
    if (isThrottled === this.isThrottled) return;
    this.isThrottled = isThrottled;
    this.jobs?.stall(isThrottled);
  }

  /** Accounts for the time since the last change. */
  private advance(): void {
    const { now } = this.port.kernel;
    const time = now - this.at;
    if (time === 0) return;
    this.at = now;
    this.usedBefore += this.rate * time;
    if (this.isThrottled) this.throttledBefore += time;
    if (this.background.length > 0)
      for (const each of this.background) each.left -= this.speed * each.threads * time;
    if (now < this.periodEnd) this.quotaLeft -= this.rate * time;
    else this.beginPeriod(now);
  }

  private beginPeriod(now: Instant): void {
    const { port, rate } = this;
    const skipped = Math.floor((now - this.periodEnd) / PERIOD);
    const start = this.periodEnd + skipped * PERIOD;
    if (port.meter !== undefined)
      for (let left = Number(this.isUnreported) + (rate > 0 ? skipped : 0); left > 0; left--)
        port.periodUsed(false);
    this.isUnreported = rate > 0 && now > start;
    this.periodEnd = start + PERIOD;
    this.quotaLeft = this.quota - rate * (now - start);
    this.setThrottled(false);
  }

  private update(): void {
    // A pause stops the work on requests, and not the garbage collection that causes it.
    let threads = this.node.mode === 'paused' ? 0 : this.running;
    if (this.background.length > 0) for (const each of this.background) threads += each.threads;
    this.threads = threads;
    const before = this.demand;
    this.demand = this.isThrottled ? 0 : Math.min(threads, this.settings.sharedCores);
    this.use(this.host === undefined ? this.demand : this.host.share(this, this.demand - before));
  }

  private use(cores: number): void {
    const { meter } = this.port;
    this.rate = cores;
    this.speed = this.threads > 0 ? cores / this.threads : 1;
    if (cores > 0) this.isUnreported = true;
    meter?.inUse(cores);
    meter?.queued(this.isThrottled ? this.threads : 0);
    this.wakeBy(this.nextChange());
  }

  /** Most jobs end long before the quota does, so a timer that rings too early is cheaper than moving it for each job. */
  private wakeBy(time: Instant): void {
    if (time >= this.wakesAt) return;
    this.wakesAt = time;
    this.port.kernel.setTimer(this.port.timer, time);
  }

  /** When the quota runs out or returns, or background work ends. */
  private nextChange(): Instant {
    const { rate, periodEnd, at: now } = this;
    if (this.isThrottled) return periodEnd;
    if (rate === 0) return Infinity;
    let next = now + timeFor(this.quotaLeft, rate);
    if (next >= periodEnd)
      next = rate > this.settings.limit ? periodEnd + timeFor(this.quota, rate) : Infinity;
    if (this.background.length > 0)
      for (const { left, threads } of this.background)
        next = Math.min(next, now + timeFor(left, this.speed * threads));
    return next;
  }
}

/** The whole number of ns after which less than `NO_WORK` remains. */
const timeFor = (work: number, rate: number): Duration => Math.max(0, Math.ceil((work - NO_WORK / 2) / rate));

/**
 * The cores of a machine. If its nodes want more than it has, they share the cores in proportion to their requests, and
 * what one of them does not need goes to the others. This is weighted max-min fairness, as with `cpu.weight` in Linux.
 */
export class Machine implements CpuHost {
  private readonly active = new Set<NodeCpu>();
  private demand = 0;

  constructor(
    private readonly cores: number,
    readonly meter: Meter | undefined = undefined,
  ) {}

  share(cpu: NodeCpu, by: number): number {
    const wasShort = this.demand > this.cores;
    this.demand += by;
    if (by !== 0 && cpu.demand > 0) this.active.add(cpu);
    else if (by !== 0) this.active.delete(cpu);
    // Fractions of threads leave errors of rounding in the sum.
    if (this.active.size === 0) this.demand = 0;
    this.meter?.inUse(Math.min(this.demand, this.cores));
    this.meter?.queued(Math.max(0, this.demand - this.cores));
    if (this.demand <= this.cores && !wasShort) return cpu.demand;
    const all = [...this.active].sort((a, b) => a.demand / a.weight - b.demand / b.weight);
    let cores = this.cores;
    let weights = all.reduce((sum, { weight }) => sum + weight, 0);
    let own = 0;
    for (const each of all) {
      const granted = Math.min(each.demand, cores, (cores * each.weight) / weights);
      cores -= granted;
      weights -= each.weight;
      if (each === cpu) own = granted;
      else each.grant(granted);
    }
    return own;
  }
}
