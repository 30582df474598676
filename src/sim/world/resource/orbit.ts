/**
 * The orbit of a retrial queue: the customers who found the queue full and will try again later.
 *
 * These customers do not occupy the queue, but their time in the orbit counts as waiting time.
 */
import type { Instant } from '../../../kernel/time.js';
import type { JobRetry } from '../../../model/job.js';
import type { Message } from '../../../model/message.js';
import type { Node } from '../node.js';
import { AWAY, type Job } from './job.js';
import type { StationPort } from './port.js';

/** The state of a retrying customer. */
interface Plan {
  readonly retry: JobRetry<Message>;
  /** Number of remaining retries. */
  left: number;
  /** When the queue timeout expires. */
  readonly until: Instant;
}

export class Orbit {
  private readonly plans = new Map<Job, Plan>();

  constructor(
    private readonly port: StationPort,
    private readonly node: Node,
  ) {}

  get size(): number {
    return this.plans.size;
  }

  jobs(): readonly Job[] {
    return [...this.plans.keys()];
  }

  enter(job: Job, retry: JobRetry<Message>, until: Instant): void {
    job.phase = AWAY;
    const plan = { retry, left: retry.times, until };
    this.plans.set(job, plan);
    this.scheduleRetry(job, plan);
  }

  /** Schedules another retry after a failed one. Returns false if no retries are left. */
  again(job: Job): boolean {
    const plan = this.plans.get(job)!;
    if (plan.left === 0) return false;
    this.scheduleRetry(job, plan);
    return true;
  }

  /**
   * Removes a customer. Returns when its queue timeout expires, and the message to deliver if it is finally rejected.
   */
  leave(job: Job): { readonly until: Instant; readonly refused: Message | undefined } {
    const { until, retry } = this.plans.get(job)!;
    this.plans.delete(job);
    return { until, refused: retry.refused };
  }

  hasTimedOut(job: Job): boolean {
    return this.plans.get(job)!.until <= this.port.kernel.now;
  }

  private scheduleRetry(job: Job, plan: Plan): void {
    const { kernel, event, asNode } = this.port;
    const { id, incarnation } = this.node;
    plan.left--;
    const after = asNode(this.node, () => plan.retry.after());
    if (!(after >= 0))
      throw new Error(`the retry delay of a job at ${this.node.name} is ${after} ns; it must be at least 0`);
    const at = Math.min(kernel.now + Math.round(after), plan.until);
    if (at < plan.until) this.port.recorder.deferred.add(this.node.group.name, job.class, after);
    job.event = kernel.schedule(at, event, id, incarnation, job);
  }
}
