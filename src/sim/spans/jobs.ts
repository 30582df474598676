/** Traces the jobs at one resource of a node. Their queueing and service times become child spans of the request. */
import type { Kernel } from '../../kernel/kernel.js';
import type { Duration } from '../../kernel/time.js';
import type { Node } from '../world/node.js';
import type { JobObserver, ObservedJob } from '../world/observer.js';
import { type Hop, type Span, stepOf } from './span.js';
import type { Visits } from './visits.js';

interface Followed {
  /** 1 while the job is waiting, otherwise 0. */
  waiting: number;
  busy: number;
  visit: Span | undefined;
  step: Span | undefined;
  /** For a job on a CPU, the time that its node had lost to throttling and to collections when its step began. */
  throttledBefore: Duration;
  collectedBefore: Duration;
}

export class Jobs implements JobObserver {
  /** The traced jobs, indexed by each job's slot. */
  protected readonly jobs: Followed[] = [];

  /** @param servers 0 for a queue that the model manages itself */
  constructor(
    protected readonly kernel: Kernel,
    private readonly visits: Visits,
    protected readonly hops: { readonly queue: Hop; readonly work: Hop },
    private readonly servers: number,
  ) {}

  waits(job: ObservedJob): void {
    this.change(job, 1, 0, this.hops.queue);
  }

  began(job: ObservedJob): void {
    if (this.servers === 0) this.waits(job);
    else if (job.work !== Infinity) this.change(job, 0, 1, this.hops.work);
    // Holding a thread gets no span. Only what the request does while it holds the thread is traced.
    else if (this.servers < Infinity || this.isPresent(job)) this.change(job, 0, 1, undefined);
  }

  left(job: ObservedJob, why: string | undefined): void {
    if (!this.isPresent(job)) return;
    const { step } = this.jobs[job.slot]!;
    this.change(job, 0, 0, undefined);
    if (why === 'cancelled') step?.end(step.to, why);
  }

  private isPresent({ slot }: ObservedJob): boolean {
    const job = slot < this.jobs.length ? this.jobs[slot] : undefined;
    return job !== undefined && job.waiting + job.busy > 0;
  }

  private change({ slot }: ObservedJob, waiting: number, busy: number, hop: Hop | undefined): void {
    this.jobs[slot] ??= {
      waiting: 0,
      busy: 0,
      visit: undefined,
      step: undefined,
      throttledBefore: 0,
      collectedBefore: 0,
    };
    const job = this.jobs[slot];
    if (job.waiting + job.busy === 0) job.visit = this.visits.serving;
    job.waiting = waiting;
    job.busy = busy;
    job.step?.end(this.kernel.now);
    if (waiting + busy === 0) job.visit = undefined;
    job.step = hop && job.visit && stepOf(job.visit, hop, this.kernel.now);
  }
}

/**
 * The jobs on a CPU that is limited or shared. A job in service does not always run there. When it leaves, its span is
 * divided into the wait for a core, garbage collection, throttling and its work. Only their sums are exact.
 */
export class JobsOnCpu extends Jobs {
  private isStalled = false;

  constructor(
    private readonly node: Node,
    private readonly stalls: { readonly throttling: Hop; readonly collection: Hop },
    ...rest: ConstructorParameters<typeof Jobs>
  ) {
    super(...rest);
  }

  override waits(job: ObservedJob): void {
    super.waits(job);
    this.jobs[job.slot]!.collectedBefore = this.collectedTime();
  }

  override began(job: ObservedJob): void {
    const before = this.jobs[job.slot];
    const collected = before?.waiting === 1 ? this.collectedTime() - before.collectedBefore : 0;
    if (collected > 0 && before!.step !== undefined) {
      const from = this.kernel.now - collected;
      before!.step.end(from);
      before!.step = stepOf(before!.step.parent!, this.stalls.collection, from);
    }
    super.began(job);
    const own = this.jobs[job.slot]!;
    if (own.step === undefined) return;
    own.throttledBefore = this.throttledTime();
    own.collectedBefore = this.collectedTime();
    // A caller that gives up sees the span before it is divided.
    if (this.isStalled) own.step.hop = this.stalls.throttling;
  }

  override left(job: ObservedJob, why: string | undefined): void {
    const { step, busy, throttledBefore, collectedBefore } = this.jobs[job.slot]!;
    const { now } = this.kernel;
    super.left(job, why);
    if (step === undefined || busy === 0 || why !== undefined) return;
    const throttled = this.throttledTime() - throttledBefore;
    const collected = this.collectedTime() - collectedBefore;
    const worksFrom = Math.max(
      step.from + collected + throttled,
      now - Math.ceil(job.work * this.node.slowness) - 1,
    );
    step.hop = this.hops.work;
    if (worksFrom === step.from) return;
    step.name = this.hops.queue.hop;
    step.hop = this.hops.queue;
    step.end(worksFrom - throttled - collected);
    if (collected > 0) stepOf(step.parent!, this.stalls.collection, step.to).end(worksFrom - throttled);
    if (throttled > 0) stepOf(step.parent!, this.stalls.throttling, worksFrom - throttled).end(worksFrom);
    stepOf(step.parent!, this.hops.work, worksFrom).end(now);
  }

  private collectedTime(): Duration {
    return this.node.gc?.pausedTime() ?? 0;
  }

  /** Throttling during a pause counts as part of the pause. */
  private throttledTime(): Duration {
    return this.node.cpu!.throttledTime() - (this.node.gc?.throttledTime() ?? 0);
  }

  stalled(isStalled: boolean): void {
    this.isStalled = isStalled;
  }
}
