/**
 * The `ctx` that each handler receives: all effects that a model can have.
 *
 * An interface only, implemented by `src/sim/world`, which records and carries out the effects. So a crash can drop them, a
 * seed can replay them and a trace can show them.
 */

import type { Json } from '../kernel/json.js';
import type { Duration, Instant } from '../kernel/time.js';
import type { Channel, FaultEffect } from './extensions.js';
import type { Occupancy, ServeOptions, Ticket, WorkOptions } from './job.js';
import type {
  CallResult,
  Failure,
  Message,
  NodeId,
  Relayed,
  Reply,
  Request,
  RequestSpec,
  UnknownOutcome,
} from './message.js';
import type { Meter, MeterSpec } from './meter.js';
import type {
  ConditionsOf,
  IfAny,
  MeasuresOf,
  MessagesOf,
  ModelTypes,
  ResourcesOf,
  SentBy,
  Unknown,
} from './names.js';
import type { Caller, Draw, DrawByOperation, ParamSpec, ParamsSpec, Route } from './params.js';
import type { Callee, Policy } from './policy.js';
import type { Call, Process } from './process.js';

/**
 * A node's disk: named values and named append-only logs. Writes are visible to the node at once but
 * pending until a sync that was started after them completes; a crash may lose or tear what is pending.
 */
export interface Disk<M extends Message> {
  /** Replaces the value `name`. */
  write(name: string, value: unknown): void;
  /** The value `name` as last written (after a crash: as it survived), or `undefined`. */
  read(name: string): unknown;
  /** Adds one record at the end of the log `name`. */
  append(name: string, record: unknown): void;
  /** Cuts the log `name` to its first `length` records. */
  truncate(name: string, length: number): void;
  /** Drops the first `records` records of the log `name` (after a snapshot); later records move down. */
  discard(name: string, records: number): void;
  /** The records of the log `name`, oldest first. Do not change it. */
  log(name: string): readonly unknown[];
  /**
   * Makes all writes so far durable. Sends `done` to this node when that is complete. Syncs count as work of the resource
   * `disk`, unless `isGroupCommit`: such a sync takes all writes that have waited, so a busy disk does not limit their rate.
   */
  sync(done: M, isGroupCommit?: boolean): void;
}

/** Optional data of a value. */
export interface MeasureOptions {
  /** For a curve over time: the time since the event. */
  readonly after?: Duration;
  /** The mean according to a closed form, shown beside the value. The last value noted counts. */
  readonly theory?: number | undefined;
}

/** @typeParam T the types of the model */
export interface Context<T extends ModelTypes> {
  /** This node's id. */
  readonly self: NodeId;
  /** All nodes of this node's group in order, itself included; the same array for all of them. */
  readonly members: readonly NodeId[];
  readonly params: ParamsIn<T>;

  /** A node's readable name, such as `db/1`. */
  name(node: NodeId): string;
  /** The name of a node's group, such as `db`. */
  groupName(node: NodeId): string;

  /** Sends over the network: the message may arrive late, twice, out of order or never, depending on the link. */
  send(to: NodeId, message: MessagesOf<T> | SentBy<T> | Request | Reply): void;
  /** Sends to each other member of the group, in order. */
  broadcast(message: MessagesOf<T>): void;
  /**
   * Keeps a connection to another node, like TCP with a peer that always reconnects. From now on, messages between the
   * two arrive in order and once; lost ones are retransmitted, unless one of the two crashes. Until this node crashes, it
   * gets a `ConnectionEvent` when the peer is up and when it has crashed. Only a `Ping` detects pauses and partitions.
   */
  connect(peer: NodeId): void;
  /** Another member, chosen uniformly at random; this node if there is no other. */
  randomPeer(): NodeId;

  /**
   * Responds to a request: the operation took effect, with this result. The `token`, if any, comes back with the session's
   * next request to any node of this group, for stores that track what a session has seen. It is a number or a list of
   * numbers, compared lexicographically; the larger is the later.
   */
  ok(request: Request, value: Json, token?: Json): void;
  /** Responds to a request with a substitute, such as a default or an old value. Counts as answered, and as degraded. */
  degraded(request: Request, value: Json): void;
  /**
   * Responds to a request negatively in a way that the operation provides for: a failed compare-and-set, a lock already
   * held, a sold-out ticket. Nothing changed, and availability counts it like {@link ok}. Recorded as `fail` in
   * histories.
   */
  no(request: Request, why: string): void;
  /**
   * Responds to a transaction: concurrency control rolled it back, and the client may restart it. With the code
   * `deadlock` it counts in `deadlocks`. Models that call see a `no` with that code and the error `aborted: why`.
   */
  abort(request: Request, why: string, code?: 'aborted' | 'deadlock'): void;
  /**
   * Refuses a request: it had no effect and never will, for example because the queue is full or there is no leader.
   * `failure` gives details for the caller's retries, such as `{ kind: 'throttled', retryAfter: 3 * SECOND }`.
   */
  fail(request: Request, error: string, failure?: Failure): void;
  /** Responds to a request: it may have taken effect. */
  unknown(request: Request, error: string | UnknownOutcome, failure?: Failure): void;
  /** Responds to a request with the result of a call, unchanged. */
  respond(request: Request, result: Relayed): void;
  /**
   * Responds to a request: it had no effect here; the client should ask `to`, or any other node if `undefined`. `news`
   * updates the client's `router`.
   */
  redirect(request: Request, to: NodeId | undefined, news?: Json): void;
  /** Forwards a request unchanged, and answers it with the callee's answer. */
  forward(request: Request, to: Callee, policy?: Partial<Policy>): void;
  /** The `token` that the request's session last received from this group; see {@link ok}. */
  token(request: Request): Json | undefined;
  /**
   * A uniform draw in [0, 1) that is the same for every attempt of this request, on any server. Use it for what decides
   * which operations are done, and {@link random} for how long they take.
   */
  draw(request: Request, purpose: string): number;
  /** Time until the caller's deadline; `Infinity` if it has none. */
  timeLeft(request: Request): Duration;
  /**
   * The effect that a fault of the model's family has on this node now, or `undefined`. Of several, the last to begin
   * applies. Call it once per request, because each result counts as affected by the fault.
   */
  fault<Value>(effect: FaultEffect<Value>): Value | undefined;
  /** Sends a request and ignores the answer. */
  notify(to: Callee, request: RequestSpec): void;

  /** Arms the timer of `message.kind`; setting it again moves it. Runs on the node's monotonic clock. */
  setTimer(message: MessagesOf<T>, after: Duration): void;
  /** Disarms the timer of that kind, if armed. */
  cancelTimer(kind: MessagesOf<T>['kind']): void;
  /** Delivers `message` to this node after a delay; any number may be pending. Monotonic clock. */
  after(delay: Duration, message: MessagesOf<T>): void;
  /**
   * Queues a job of length `service` at the resource, and delivers `done`, if any, to this node when it is complete.
   * Returns a ticket, or `undefined` if the queue is full, which counts as a refusal. Servers stand still while the
   * node is paused. A job of length `Infinity` holds its server until it is released.
   */
  serve(
    resource: ResourcesOf<T>,
    service: Duration,
    done: MessagesOf<T> | undefined,
    options?: ServeOptions<MessagesOf<T>>,
  ): Ticket | undefined;
  /**
   * Ends a job early: `finished` counts as served (as for a server that was held), `cancelled` as withdrawn. Its `done`
   * is not delivered. Returns false if the job is no longer there.
   */
  release(resource: ResourcesOf<T>, ticket: Ticket, how: 'finished' | 'cancelled'): boolean;
  /** Counts a job that left the resource without queueing, with a reason such as `balked`. */
  turnAway(resource: ResourcesOf<T>, why: string): void;
  /** How many jobs are waiting and in service at the resource now. */
  occupancy(resource: ResourcesOf<T>): Occupancy;
  /** This node's meter for a resource that the model implements itself. It is created at the first call with that name. */
  meter(spec: MeterSpec): Meter;

  /** The node's wall clock, which may have an offset, drift and jump. */
  wallClock(): Instant;
  /** The node's monotonic clock, which may drift but never jumps. Starts from 0 with each incarnation. */
  monotonicClock(): Duration;
  /** A uniform draw in [0, 1) from this node's own stream. */
  random(): number;

  readonly disk: Disk<MessagesOf<T>>;
  /**
   * Replaces the whole durable state by a copy of `value`: written and synced in an instant. `init` receives it after a
   * crash.
   */
  persist(value: unknown): void;

  /** Increments a counter of this node. */
  count(name: string, by?: number): void;
  /**
   * Records a value of one of the model's `measures`: ns for a duration, a number for a count, a boolean for a share.
   * Values of the warm-up are left out, unless the measure is recorded only at time 0.
   * The duration of work that will never finish is `Infinity`; it counts as slower than any bound.
   */
  measure(measure: MeasuresOf<T>, value: number | boolean, options?: MeasureOptions): void;
  /** Reports an event on a channel. Does nothing unless an expectation or a chart needs the channel. */
  emit<Event>(channel: Channel<Event>, event: NoInfer<Event>): void;
  /** Records that one of the model's `sometimes` conditions was reached. */
  sometimes(condition: ConditionsOf<T>): void;
  /**
   * Records that this version of the key took effect, and its position in the order of versions: ranks are compared
   * lexicographically, such as `[term, index]` or a timestamp. Several nodes may report the same version. Used to
   * measure staleness; free if no expectation needs it.
   */
  version(key: Json, value: Json, rank: readonly number[]): void;
  /**
   * Starts a wait of request `id` in traces and critical paths; `cause` names it, as in `a lock`. A call without `cause`
   * ends the wait. The request may be at another node. Changes nothing in the run.
   */
  waiting(id: number, cause?: string): void;
  /** Records the current value of a series of this node: a role, a term, a queue length. */
  track(name: string, value: number | string): void;

  /** In a process: waits for `duration`. */
  sleep(duration: Duration): Process;
  /**
   * In a process: sends a request and waits for the result. The scenario's `calls` policy for the callee takes
   * precedence over `policy`. What applies to the callee as a whole (budget, hedge, breaker, limit, balance) is taken
   * from the first call.
   */
  call(to: Callee, request: RequestSpec, policy?: Partial<Policy>): Process<CallResult>;
  /**
   * In a process: passes a request on unchanged, as {@link forward} does, but returns the result instead of answering.
   * For proxies: if the server crashes meanwhile, the connection is reset and the result is `unknown` at once.
   */
  relay(request: Request, to: Callee, policy?: Partial<Policy>): Process<Relayed>;
  /** In a process: makes several calls concurrently and waits for all; results in the same order. */
  callAll(calls: readonly Call[]): Process<readonly CallResult[]>;
  /**
   * In a process: makes several calls concurrently and continues when `need` of them were answered `ok`, or no longer
   * can be. Calls still outstanding then have the result `unknown`.
   */
  firstOf(need: number, calls: readonly Call[]): Process<readonly CallResult[]>;
  /**
   * In a process: runs several processes concurrently and waits for all. With `need` it continues when that many were
   * `ok`, or no longer can be, and stops the others, but not requests that they have sent.
   */
  together(work: readonly Process<CallResult>[], need?: number): Process<readonly CallResult[]>;
  /**
   * In a process: runs `work`, unless another process of this node is running it under the same key; both get its
   * result.
   */
  share<R>(key: string, work: () => Process<R>): Process<R>;
  /** In a process: occupies a server of the resource for `service`; false at once if the queue is full. */
  work(resource: ResourcesOf<T>, service: Duration, options?: WorkOptions): Process<boolean>;
  /** In a process: waits for a server and holds it until `release`; `undefined` at once if the queue is full. */
  acquire(resource: ResourcesOf<T>, options?: WorkOptions): Process<Ticket | undefined>;
}

// ---- the type of `ctx.params`, which refers back to `Context` because steps run with a `ctx`

/** The parameters as the model sees them. */
export type ParamsIn<T extends ModelTypes> = IfAny<T, Unknown, ParamsOf<T['params']>>;

/**
 * The value of one parameter as the model sees it: durations in ns, rates per second, ratios 0..1, sizes in bytes,
 * bandwidths in bytes per second; `Infinity` for `unlimited`.
 */
export type ParamValue<S extends ParamSpec> = S extends { kind: 'choice'; options: readonly (infer O)[] }
  ? O
  : S extends { kind: infer K extends keyof ValueOfKind }
    ? ValueOfKind[K]
    : number;

interface ValueOfKind {
  readonly delay: Draw;
  readonly delays: DrawByOperation;
  readonly flag: boolean;
  readonly nodes: readonly NodeId[];
  readonly routes: readonly Route[];
  readonly names: readonly string[];
  readonly list: readonly string[];
  readonly steps: StepsByOperation;
  readonly durations: readonly Duration[];
  readonly counts: readonly number[];
}

/** The values of all parameters as the model sees them. */
export type ParamsOf<S extends ParamsSpec> = { readonly [K in keyof S]: ParamValue<S[K]> };

/** The parameters as data, before a run: delays and groups of nodes are not resolved yet. */
export type SettingsOf<S extends ParamsSpec> = {
  readonly [K in keyof S]: ParamValue<S[K]> extends number | string | boolean ? ParamValue<S[K]> : unknown;
};

/** Runs the scenario's steps for a request, and returns the result to answer with: `ctx.respond(request, result)`. */
export interface StepsByOperation {
  // biome-ignore lint/suspicious/noExplicitAny: steps work for every model that has the resources they name
  (request: Request, ctx: Context<any>, caller?: Caller): Process<CallResult>;
  readonly operations: readonly string[];
}
