/** A request in service at a node. It may hold a thread or a connection, and has work at one other station at a time. */

import { objectList } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Node } from '../world/node.js';
import type { World } from '../world/world.js';
import type { Event } from './queues.js';
import type { Request } from './request.js';

/** What a job needs of a station; see `station.ts`. */
interface Place {
  free(job: Job): void;
  worked(job: Job): boolean;
  catchUp(job: Job): void;
}

/** Work that belongs to no request in service, such as the replay of a log. */
export interface Chore {
  readonly done: () => void;
  readonly jobClass?: string | undefined;
  readonly tracedId?: number | undefined;
}

/** All jobs are of the class `Task`, because V8 is slower where it meets objects of two classes. */
export abstract class Job implements Event {
  /** While it waits at a station, `at` is the length of its work. An unused job leads to the `next` unused one. */
  at: number = -0;
  seq = 0;
  next: Event | undefined = undefined;

  readonly jobs: Jobs;
  request: Request;
  /** If it is set, `request` has no meaning. */
  chore: Chore | undefined = undefined;
  /** The station of its work, and the arrival there. */
  station: Place | undefined = undefined;
  arrivedAt: Instant = -0;
  /** If the node's speed has ever changed, the node's work time at which it is done, and the `seq` of its first event. */
  ends: number | undefined = undefined;
  order: number | undefined = undefined;
  /** The station at which it holds a server. It has arrived there at `request.at`. */
  held: Pick<Place, 'free'> | undefined = undefined;
  /** How long it has waited at each. They are `undefined` if a server was free. */
  waited: Duration | undefined = undefined;
  waitedToHold: Duration | undefined = undefined;
  /** That of its node. It ends with a crash. */
  private readonly incarnation: number;

  constructor(jobs: Jobs, request: Request) {
    this.jobs = jobs;
    this.request = request;
    this.incarnation = jobs.node.incarnation;
  }

  get isMessage(): false {
    return false;
  }

  /** With a station, its work there ends. Without one, it begins: it has got its thread, or is a new branch. */
  run(): void {
    const { node } = this.jobs;
    if (this.incarnation !== node.incarnation) return;
    const { station } = this;
    if (station !== undefined && station.worked(this) === false) return;
    if (node.plain === true && this.chore === undefined) this.proceed(station === undefined);
    else this.jobs.world.callback(node, this.takeRest(station === undefined));
  }

  private takeRest(begins: boolean): () => void {
    const { chore } = this;
    if (chore === undefined) return this.proceed.bind(this, begins);
    this.chore = undefined;
    this.end();
    return chore.done;
  }

  /** The job begins, or else its work is done. */
  abstract proceed(begins: boolean): void;

  /** It has begun without `proceed`, and waits for the work of its first step. */
  abstract passFirstStep(): void;

  /** Releases what it holds. The node then uses it again. */
  end(): void {
    const { jobs, held } = this;
    if (held !== undefined) held.free(this);
    this.next = jobs.free;
    jobs.free = this;
  }
}

export class Jobs {
  free: Job | undefined = undefined;
  all = objectList<Job>();

  constructor(
    readonly node: Node,
    readonly world: World,
    private readonly create: (request: Request) => Job,
  ) {}

  take(request: Request): Job {
    const job = this.free;
    if (job === undefined) return this.add(request);
    this.free = job.next as Job | undefined;
    job.request = request;
    return job;
  }

  /** The events of the jobs that a crash has ended are still scheduled, so these jobs are not used again. */
  clear(): void {
    this.all = objectList();
    this.free = undefined;
  }

  private add(request: Request): Job {
    return this.all[this.all.push(this.create(request)) - 1]!;
  }
}
