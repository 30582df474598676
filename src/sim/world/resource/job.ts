/**
 * The jobs at one resource, and the tickets that identify them.
 *
 * Job records are reused to avoid allocations. A ticket combines the record's number with the number of its uses, so
 * that old tickets match nothing.
 */
import { invariant } from '../../../kernel/invariant.js';
import type { Json } from '../../../kernel/json.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { ServeOptions, Ticket, WorkOptions } from '../../../model/job.js';
import type { Message } from '../../../model/message.js';

/** A message to the node itself, or a function that resumes a process. */
export type JobCompletion = Message | ((how?: 'shed') => void);

/** The methods of a resource that can be called through one of its jobs. */
export interface JobOwner {
  /** Handles the job's scheduled event, which is its completion, its queue timeout or its retry. */
  onEvent(job: Job): void;
  /** Continues a job whose event occurred during a pause. */
  catchUp(job: Job): void;
  /** Overload control drops a waiting job. */
  shed(job: Job, notice: JobCompletion | undefined): void;
}

/**
 * A job's entry in a heap. It is separate from the job, because the job object may be reused before the entry is
 * removed.
 */
export interface Entry {
  /** The job, or `undefined` if the job has left and the entry is dead. */
  job: Job | undefined;
  readonly priority: number;
  /**
   * The job's remaining work. For a job in service, the value of the attained-work counter at which it completes (see
   * `shared.ts`).
   */
  work: number;
  readonly order: number;
}

/** The properties of an arriving job that decide whether it replaces a waiting job. */
export type Arriving = Pick<WorkOptions, 'priority' | 'key'>;

export interface JobQueue {
  push(job: Job): void;
  /** Removes the next job; `undefined` if the queue is empty. */
  next(): Job | undefined;
  /** Removes a waiting job. */
  leave(job: Job): void;
  /** Called when the queue is full. Sheds a waiting job, if possible, to admit the arriving job. */
  makeRoom?(arriving: Arriving | undefined): boolean;
  clear(): void;
  /** All waiting jobs. */
  jobs(): readonly Job[];
}

export const FREE = 0;
export const WAITING = 1;
export const SERVING = 2;
/** The job found the queue full and will retry. */
export const AWAY = 3;

/** A ticket uses 25 bits for the slot, enough for the maximum number of pending events, and 28 bits for the use count. */
const MAX_JOBS = 2 ** 25;
const MAX_USES = 2 ** 28;

/** A job at a resource. It is a class so that V8 stores its numeric fields unboxed. */
export class Job {
  phase = FREE;
  uses = 0;
  done: JobCompletion | undefined = undefined;
  /** Called or delivered when its service begins. */
  started: JobCompletion | undefined = undefined;
  /** Whether any of `class`, `priority`, `key`, `weight` and `dropped` is set. */
  hasOptions = false;
  class: string | undefined = undefined;
  priority = 0;
  key: Json | undefined = undefined;
  weight = 1;
  dropped: Message | undefined = undefined;
  /** The job's position in the order of arrival. */
  order = 0;
  arrivedAt: Instant = 0;
  /** Its total work. */
  work: Duration = 0;
  /** The job's remaining work as of the last time that its service started or stopped. */
  left: Duration = 0;
  /** When its current service period began. */
  begunAt: Instant = 0;
  /** Total time of its completed service periods. */
  served: Duration = 0;
  /** Its pending event: the end of its service or its queue timeout. */
  event = NONE;
  /** The work time at which the job completes. Used by servers that schedule an event for each job. */
  ends: Duration = 0;
  /** For a job on a CPU, the instant at which `left` remained. */
  since: Instant = 0;
  /** Whether all servers were busy when it arrived. */
  delayed = false;
  /** Neighbours in a queue that is a linked list. */
  before: Job | undefined = undefined;
  behind: Job | undefined = undefined;
  nextFree: Job | undefined = undefined;
  /** Index in a queue that is an array. */
  place = 0;
  /** Entry in a heap. */
  entry: Entry | undefined = undefined;

  constructor(
    readonly station: JobOwner,
    readonly slot: number,
  ) {}

  get ticket(): Ticket {
    return this.uses * MAX_JOBS + this.slot + 1;
  }
}

/** No pending event. */
export const NONE = -1;

export class Jobs {
  private readonly all: Job[] = [];
  private free: Job | undefined = undefined;

  constructor(
    private readonly station: JobOwner,
    private readonly onNewJob: () => void,
  ) {}

  take(): Job {
    const job = this.free ?? this.make();
    this.free = job.nextFree;
    return job;
  }

  private make(): Job {
    invariant(this.all.length < MAX_JOBS, 'more than 2^25 jobs at one resource');
    this.onNewJob();
    const job = new Job(this.station, this.all.length);
    this.all.push(job);
    return job;
  }

  /** Releases a job; its ticket becomes invalid. */
  release(job: Job): void {
    invariant(job.phase !== FREE, 'a job leaves once');
    job.phase = FREE;
    job.uses = (job.uses + 1) & (MAX_USES - 1);
    job.event = NONE;
    job.done = undefined;
    if (job.hasOptions) strip(job);
    job.nextFree = this.free;
    this.free = job;
  }

  /** Returns the job that a ticket identifies, or `undefined` if that job has left. */
  find(ticket: Ticket): Job | undefined {
    const slot = (ticket - 1) & (MAX_JOBS - 1);
    const job = this.all[slot];
    return job !== undefined && job.phase !== FREE && job.ticket === ticket ? job : undefined;
  }

  /** All jobs, in the order of their arrival. */
  present(): readonly Job[] {
    return this.all.filter(({ phase }) => phase !== FREE).sort((a, b) => a.order - b.order);
  }
}

/**
 * Drops a waiting job and notifies its owner. A handler receives the job's `dropped` message, and a process is resumed.
 */
export function shed(job: Job): void {
  const resume = job.done ?? job.started;
  const notice: JobCompletion | undefined = typeof resume === 'function' ? () => resume('shed') : job.dropped;
  job.station.shed(job, notice);
}

export function checkOptions(resource: string, { priority, queueTimeout }: ServeOptions<Message>): void {
  if (Number.isNaN(priority)) throw new Error(`${resource} was given a priority that is not a number`);
  if (queueTimeout !== undefined && !(queueTimeout >= 0))
    throw new Error(`${resource} was given an invalid queue timeout of ${queueTimeout} ns`);
}

export function applyOptions(job: Job, options: ServeOptions<Message>): void {
  const { priority = 0, weight = 1, started } = options;
  job.hasOptions = true;
  job.priority = priority;
  job.key = options.key;
  job.weight = weight;
  job.class = options.class;
  job.dropped = options.dropped;
  if (started !== undefined && job.started === undefined) job.started = started;
}

function strip(job: Job): void {
  job.hasOptions = false;
  job.class = undefined;
  job.priority = 0;
  job.key = undefined;
  job.weight = 1;
  job.dropped = undefined;
}
