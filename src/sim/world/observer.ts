/** What the world reports to an observer, which must not change anything. Implemented in `src/sim/spans`. */

import type { Duration, Instant } from '../../kernel/time.js';
import type { CallResult, Message, NodeId, Request } from '../../model/message.js';
import type { Batching } from '../../model/process.js';
import type { Edge } from '../calls/edge.js';
import type { CallObserver } from '../calls/observer.js';
import type { Node } from './node.js';
import type { Job } from './resource/job.js';

/** A time in which the work that begins may be traced. Each cell between two `borders` has a sample of its own. */
export interface SampledPeriod {
  readonly from: Instant;
  readonly to: Instant;
  readonly borders: readonly Instant[];
}

export interface Observer {
  readonly calls: CallObserver & {
    /** A client dropped an operation, because too many were in progress. */
    shed(edge: Edge, f: string): void;
  };
  readonly requests: RequestObserver;
  readonly batches: BatchObserver;
  readonly journeys: JourneyObserver;
  /** Returns the observer of a node's resource. `servers` is 0 for a queue that the model manages itself. */
  station(node: Node, resource: string, servers: number): JobObserver;
  crashed(node: Node): void;
  /** Called before a run that has been read goes on. Tracing ends, unless `periods` begin with those so far. */
  resume(periods: readonly SampledPeriod[] | undefined): void;
}

export interface RequestObserver {
  /** Called for every message sent. Sending a reply or forwarding a request ends the sender's work on that request. */
  sent(from: NodeId, to: NodeId, message: Message): void;
  /** Called for every message that reaches a node that is down, paused, delayed or failing requests. */
  held(node: Node, message: Message): void;
  /** The node's handler gets a request. */
  received(node: Node, request: Request): void;
  /** A node turns to a request or a response that is not traced. */
  resumed(visit: undefined): void;
  /** The node ends work that it has begun itself. */
  endedOwn(node: Node, id: number, result: CallResult): void;
  /** Reports which request the node's next job belongs to, if the model specifies one. */
  serves(node: Node, request: Pick<Request, 'id'> | undefined): void;
  /** See `ctx.waiting`. */
  waiting(node: Node, id: number, what: string | undefined): void;
  cancelled(node: Node, id: number): void;
}

export interface BatchObserver {
  /** The request with this id begins to wait for a batch. Returns `undefined` if it is not traced. */
  joined(node: Node, id: number, batching: Batching): MemberObserver | undefined;
  /** `id` is the id of the batch's own request. */
  ended(id: number): void;
}

export interface MemberObserver {
  began(batch: number, size: number): void;
  /** `result` is `undefined` if the request was dropped. */
  left(result: CallResult | undefined): void;
}

export interface JobObserver {
  /** A job begins to wait: on arrival, or because it was preempted. */
  waits(job: ObservedJob): void;
  began(job: ObservedJob): void;
  /** The CPU of the jobs is throttled, or continues. */
  stalled?(isStalled: boolean): void;
  /** Called when a job leaves. `why` is the reason if the job was not served. */
  left(job: ObservedJob, why: string | undefined): void;
}

/** An action, or one attempt of a stage to handle a message. All requests that it leads to share this object. */
export interface Cause {
  /** When the action began. */
  readonly since: Instant;
  /** Absent for an action. */
  readonly message?: Stored;
  /** The stage, or for an action, its group and operation. */
  readonly source: string;
  /** The stores that have confirmed a message from it. */
  readonly published: string[];
  /** The stores to which it has sent a message, and which have not answered it. */
  awaited: string[];
  /** Data that the tracing observer attaches, if there is an observer. */
  traced: unknown;
}

/** One message in one store. */
export interface Stored {
  readonly store: string;
  readonly publishedBy: Cause;
  /** The message with the same id in the store that it passed before. */
  readonly earlier: Stored | undefined;
  readonly handledBy: Cause[];
  traced: unknown;
}

/** What the world reports to the lineage of messages; see `lineage.ts`. */
export interface LineageHooks {
  beganOwn(node: Node, request: Request): void;
  endedOwn(request: Request, isOk: boolean): void;
  began(node: Node, request: Request): void;
  batched(id: number, members: readonly Request[]): void;
  ended(request: number): void;
  crashed(node: Node): void;
}

/** What the world reports to the sessions of clients. Implemented in `sim/sessions`. */
export interface SessionHooks {
  /** The node has responded with `ok`. */
  responded(node: Node, request: Request): void;
  crashed(node: Node): void;
  /** The removal of the node has begun. It will stop accepting connections after `preStop`, and end after `gracePeriod`. */
  leaves(node: Node, preStop: Duration, gracePeriod: Duration): void;
  /** The node is being removed, and has stopped accepting connections. */
  drain(node: Node): void;
  /** Records what is unfinished at the end of the run. */
  finish(duration: Instant): void;
}

/** What the world reports about the work that occupies memory. Implemented in `sim/pods/held-work.ts`. */
export interface HeldWorkHooks {
  /** The node holds `count` items for this request. `received` is the same number, or 0 until its handler gets it. */
  hold(node: Node, request: Request, count: number, received: number): void;
  release(request: number): void;
  crashed(node: Node): void;
}

export interface JourneyObserver {
  /** A request with this cause has reached a node. `stored` is the message that it publishes there, if any. */
  reached(node: Node, request: Request, cause: Cause, stored: Stored | undefined): void;
  /** A stage whose measure `end-to-end` is needed has finished with a message. */
  finished(stage: string, message: Stored): void;
}

export type ObservedJob = Pick<Job, 'slot' | 'work'>;

/** For work that belongs to no request. A trace would otherwise count it for one that has arrived at the same instant. */
export const NO_REQUEST = { id: 0 } as const;
