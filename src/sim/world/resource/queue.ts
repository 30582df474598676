/**
 * The queue of waiting jobs, with one implementation for each discipline.
 *
 * Operations take constant time, or logarithmic time for priorities. Jobs can leave from any position.
 */
import { invariant } from '../../../kernel/invariant.js';
import type { Stream } from '../../../kernel/random.js';
import type { Discipline } from '../../../model/model.js';
import { byPriority, byWork, type Compare, Entries, entryOf } from './entry.js';
import type { Job } from './job.js';

export interface JobQueue {
  push(job: Job): void;
  /** Removes the next job; `undefined` if the queue is empty. */
  next(): Job | undefined;
  /** Removes a waiting job. */
  leave(job: Job): void;
  /** Called when the queue is full. Sheds a waiting job, if possible, to admit a job with this priority. */
  makeRoom?(priority: number | undefined): boolean;
  clear(): void;
  /** All waiting jobs. */
  jobs(): readonly Job[];
}

/**
 * Creates the queue for a discipline. `draw` creates the random stream, and is called when a job is first chosen at
 * random.
 */
export function createJobQueue(discipline: Discipline, draw: () => Stream): JobQueue {
  switch (discipline) {
    case 'fifo':
    case 'processor-sharing': // no job waits
      return new List(true);
    case 'lifo':
      return new List(false);
    case 'random':
      return new RandomOrder(draw);
    case 'priority':
    case 'preemptive':
      return new Ranking(byPriority);
    case 'srpt':
      return new Ranking(byWork);
  }
}

/** A linked list through the jobs themselves, without allocations. */
class List implements JobQueue {
  private first: Job | undefined = undefined;
  private last: Job | undefined = undefined;

  constructor(private readonly oldestFirst: boolean) {}

  push(job: Job): void {
    const { last } = this;
    job.before = last;
    if (last === undefined) this.first = job;
    else last.behind = job;
    this.last = job;
  }

  next(): Job | undefined {
    const job = this.oldestFirst === true ? this.first : this.last;
    if (job !== undefined) this.leave(job);
    return job;
  }

  leave(job: Job): void {
    const { before, behind } = job;
    if (before === undefined) this.first = behind;
    else before.behind = behind;
    if (behind === undefined) this.last = before;
    else behind.before = before;
    job.before = undefined;
    job.behind = undefined;
  }

  clear(): void {
    for (const job of this.jobs()) this.leave(job);
  }

  jobs(): readonly Job[] {
    const jobs: Job[] = [];
    for (let job = this.first; job !== undefined; job = job.behind) jobs.push(job);
    return jobs;
  }
}

/** Service in random order. */
class RandomOrder implements JobQueue {
  private readonly all: Job[] = [];
  private uniform: Stream | undefined = undefined;

  constructor(private readonly draw: () => Stream) {}

  push(job: Job): void {
    job.place = this.all.push(job) - 1;
  }

  next(): Job | undefined {
    if (this.all.length === 0) return undefined;
    this.uniform ??= this.draw();
    const job = this.all[Math.floor(this.uniform() * this.all.length)]!;
    this.leave(job);
    return job;
  }

  leave(job: Job): void {
    invariant(this.all[job.place] === job, 'a job that leaves a random-order queue is in that queue');
    const last = this.all.pop()!;
    if (last === job) return;
    this.all[job.place] = last;
    last.place = job.place;
  }

  clear(): void {
    this.all.length = 0;
  }

  jobs(): readonly Job[] {
    return this.all.slice();
  }
}

/** Service by priority. */
class Ranking implements JobQueue {
  private readonly entries: Entries;

  constructor(order: Compare) {
    this.entries = new Entries(order);
  }

  push(job: Job): void {
    job.entry = entryOf(job, job.left);
    this.entries.push(job.entry);
  }

  next(): Job | undefined {
    const job = this.entries.peek()?.job;
    if (job !== undefined) this.leave(job);
    return job;
  }

  leave(job: Job): void {
    invariant(job.entry?.job === job, 'a job that leaves a priority queue is in that queue');
    job.entry.job = undefined;
    job.entry = undefined;
    this.entries.died();
  }

  clear(): void {
    this.entries.clear();
  }

  jobs(): readonly Job[] {
    return this.entries.jobs();
  }
}
