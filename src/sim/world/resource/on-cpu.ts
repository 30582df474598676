/**
 * A fixed number of cores on a CPU that is limited or shared. Each job in service has a completion event, which moves
 * when the speed of the CPU changes. That is rare, so this is faster than the general servers of `shared.ts`.
 */
import type { Kernel } from '../../../kernel/kernel.js';
import { type Instant, wholeNs } from '../../../kernel/time.js';
import type { Node, NodeCpu } from '../node.js';
import { type Job, NONE } from './job.js';
import type { Servers } from './servers.js';

export class ServersOnCpu implements Servers {
  private readonly running: Job[] = [];
  /** Work per ns for each job. `job.left` is the work that remained at the instant `job.since`. */
  private rate = 1;

  constructor(
    private readonly kernel: Kernel,
    private readonly event: number,
    private readonly node: Node,
    private readonly cpu: NodeCpu,
  ) {}

  begin(job: Job): void {
    this.cpu.run(this.running.length + 1);
    this.changeRate();
    job.place = this.running.push(job) - 1;
    this.schedule(job);
  }

  stop(job: Job): void {
    this.interrupt(job);
    this.remove(job);
  }

  onEvent(job: Job): boolean {
    this.remove(job);
    return true;
  }

  changeRate(): void {
    const { node, running } = this;
    const rate = node.mode === 'paused' ? 0 : this.cpu.speed / node.slowness;
    if (rate === this.rate) return;
    for (const job of running) this.interrupt(job);
    this.rate = rate;
    for (const job of running) this.schedule(job);
  }

  hasFinishedJob(): boolean {
    return this.running.some((job) => this.endOf(job) <= this.kernel.now);
  }

  changeSpeed(): void {
    this.changeRate();
  }

  thaw(): void {
    this.changeRate();
  }

  clear(): void {
    this.running.length = 0;
    this.cpu.run(0);
  }

  jobs(): readonly Job[] {
    return this.running.slice();
  }

  weaker(): undefined {}
  onTimer(): undefined {}
  catchUp(): void {}

  private remove({ place }: Job): void {
    const { running } = this;
    const last = running.pop()!;
    if (place < running.length) {
      running[place] = last;
      last.place = place;
    }
    this.cpu.run(running.length);
    this.changeRate();
  }

  private endOf({ since, left }: Job): Instant {
    return this.rate === 0 ? Infinity : since + wholeNs(left / this.rate);
  }

  private schedule(job: Job): void {
    const { kernel, node } = this;
    job.since = kernel.now;
    const at = this.endOf(job);
    job.event = at < Infinity ? kernel.schedule(at, this.event, node.id, node.incarnation, job) : NONE;
  }

  private interrupt(job: Job): void {
    if (job.event !== NONE) this.kernel.cancel(job.event);
    job.event = NONE;
    job.left = Math.max(0, job.left - this.rate * (this.kernel.now - job.since));
  }
}
