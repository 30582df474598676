/** Traces the jobs at one resource of a node. Their queueing and service times become child spans of the request. */
import type { Kernel } from '../../kernel/kernel.js';
import type { JobObserver } from '../world/observer.js';
import type { Job } from '../world/resource/job.js';
import type { Gauge } from './gauge.js';
import { type Hop, type Span, stepOf } from './span.js';
import type { Visits } from './visits.js';

interface Followed {
  /** 1 while the job is waiting, otherwise 0. */
  waiting: number;
  busy: number;
  visit: Span | undefined;
  step: Span | undefined;
}

export class Jobs implements JobObserver {
  /** The traced jobs, indexed by each job's slot. */
  private readonly jobs: Followed[] = [];

  /** @param gauge `undefined` if the resource is unlimited */
  constructor(
    private readonly kernel: Kernel,
    private readonly visits: Visits,
    private readonly hops: { readonly queue: Hop; readonly work: Hop },
    private readonly gauge: Gauge | undefined,
  ) {}

  waits(job: Job): void {
    this.change(job, 1, 0, this.hops.queue);
  }

  began(job: Job): void {
    if (this.gauge?.size === 0) this.waits(job);
    else if (job.work !== Infinity) this.change(job, 0, 1, this.hops.work);
    // Holding a thread gets no span. Only what the request does while it holds the thread is traced.
    else if (this.gauge !== undefined || this.isPresent(job)) this.change(job, 0, 1, undefined);
  }

  blocked(): void {
    if (this.gauge !== undefined) this.gauge.blocks = true;
  }

  left(job: Job, why: string | undefined): void {
    if (!this.isPresent(job)) return;
    const { step } = this.jobs[job.slot]!;
    this.change(job, 0, 0, undefined);
    if (why === 'cancelled') step?.end(step.to, why);
  }

  private isPresent({ slot }: Job): boolean {
    const job = slot < this.jobs.length ? this.jobs[slot] : undefined;
    return job !== undefined && job.waiting + job.busy > 0;
  }

  private change({ slot }: Job, waiting: number, busy: number, hop: Hop | undefined): void {
    const { now } = this.kernel;
    this.jobs[slot] ??= { waiting: 0, busy: 0, visit: undefined, step: undefined };
    const job = this.jobs[slot];
    if (job.waiting + job.busy === 0) job.visit = this.visits.serving;
    this.gauge?.shift(now, waiting - job.waiting, busy - job.busy);
    job.waiting = waiting;
    job.busy = busy;
    job.step?.end(now);
    if (waiting + busy === 0) job.visit = undefined;
    job.step = hop && job.visit && stepOf(job.visit, hop, now);
  }
}
