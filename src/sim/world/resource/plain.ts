/**
 * Servers that schedule a completion event for each job in service. They are used for disciplines without preemption.
 *
 * A pause of the node stops the work. If a completion event then fires too early, it is rescheduled. When the speed of
 * the node changes, all completion events are rescheduled.
 */

import type { Kernel } from '../../../kernel/kernel.js';
import type { Duration } from '../../../kernel/time.js';
import type { Node } from '../node.js';
import { lengthOfWork, workTime } from '../slowness.js';
import { type Job, NONE, SERVING } from './job.js';
import type { Servers } from './servers.js';

export class PlainServers implements Servers {
  constructor(
    private readonly kernel: Kernel,
    private readonly event: number,
    private readonly node: Node,
  ) {}

  begin(job: Job): void {
    const { kernel, node } = this;
    if (node.fullSpeed === true) {
      job.ends = kernel.now + job.left;
      if (job.left < Infinity)
        job.event = kernel.schedule(kernel.now + job.left, this.event, node.id, node.incarnation, job);
      return;
    }
    job.ends = workTime(node, kernel.now) + job.left;
    if (job.left < Infinity) this.schedule(job, job.left);
  }

  stop(job: Job): void {
    if (job.event === NONE) return;
    this.kernel.cancel(job.event);
    job.event = NONE;
    job.left = this.leftOf(job);
  }

  onEvent(job: Job): boolean {
    const { node } = this;
    if (node.fullSpeed === true) return true;
    if (node.mode === 'paused') {
      node.frozen.push(job);
      return false;
    }
    if (this.leftOf(job) < 0.5) return true;
    this.catchUp(job);
    return false;
  }

  weaker(): undefined {}

  catchUp(job: Job): void {
    this.schedule(job, this.leftOf(job));
  }

  changeSpeed(present: readonly Job[]): void {
    for (const job of present) {
      if (job.phase !== SERVING || job.event === NONE) continue;
      this.kernel.cancel(job.event);
      if (this.node.mode === 'paused') this.node.frozen.push(job);
      else this.catchUp(job);
    }
  }

  onTimer(): undefined {}
  thaw(): void {}
  clear(): void {}
  jobs(): undefined {}

  private schedule(job: Job, left: Duration): void {
    const { kernel, node } = this;
    const at = kernel.now + Math.max(0, lengthOfWork(node, left));
    job.event = kernel.schedule(at, this.event, node.id, node.incarnation, job);
  }

  private leftOf(job: Job): Duration {
    return job.ends - workTime(this.node, this.kernel.now);
  }
}
