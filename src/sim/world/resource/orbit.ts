/**
 * Customers who found the queue full and will retry. They do not occupy the queue.
 *
 * Their waiting time continues. A retry has its own event, unless the customer's queue timeout expires first.
 */
import type { Instant } from '../../../kernel/time.js';
import type { ComesBack } from '../../../model/job.js';
import type { Message } from '../../../model/message.js';
import type { Node } from '../node.js';
import { AWAY, type Job } from './job.js';
import type { StationPort } from './port.js';

/** The state of a retrying customer. */
interface Plan {
  readonly comesBack: ComesBack<Message>;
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

  enter(job: Job, comesBack: ComesBack<Message>, until: Instant): void {
    job.phase = AWAY;
    const plan = { comesBack, left: comesBack.times, until };
    this.plans.set(job, plan);
    this.stayAway(job, plan);
  }

  /** A retry failed. Returns false if it was the last one. */
  again(job: Job): boolean {
    const plan = this.plans.get(job)!;
    if (plan.left === 0) return false;
    this.stayAway(job, plan);
    return true;
  }

  /** Removes a customer; returns its queue deadline, and the message for a final refusal. */
  leave(job: Job): { readonly until: Instant; readonly refused: Message | undefined } {
    const { until, comesBack } = this.plans.get(job)!;
    this.plans.delete(job);
    return { until, refused: comesBack.refused };
  }

  hasTimedOut(job: Job): boolean {
    return this.plans.get(job)!.until <= this.port.kernel.now;
  }

  private stayAway(job: Job, plan: Plan): void {
    const { kernel, event, asNode } = this.port;
    const { id, incarnation } = this.node;
    plan.left--;
    const after = asNode(this.node, () => plan.comesBack.after());
    if (!(after >= 0))
      throw new Error(`the retry delay of a job at ${this.node.name} is ${after} ns; it must be at least 0`);
    const at = Math.min(kernel.now + Math.round(after), plan.until);
    job.event = kernel.schedule(at, event, id, incarnation, job);
  }
}
