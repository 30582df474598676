/**
 * The context `ctx` that each handler receives. It provides every effect that a model can have.
 *
 * `src/sim/world` implements this interface. Because all effects pass through the simulator, it can drop them in a
 * crash, replay them from a seed and show them in a trace.
 */

import type { Json } from '../kernel/json.js';
import type { Duration, Instant } from '../kernel/time.js';
import type { CallerConnection, OwnPool, PoolLimits } from './connections.js';
import type { ControlPlane } from './control-plane.js';
import type { Episode, EpisodeSpec } from './episode.js';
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
import type { OperationKinds } from './operations.js';
import type { Caller, Draw, DrawByOperation, ParamSpec, ParamsSpec, Route } from './params.js';
import type { Callee, Policy } from './policy.js';
import type { BackgroundTask, Call, Process } from './process.js';
import type { StructuredSpec } from './structured.js';

/**
 * A node's disk, which stores named values and named append-only logs. The node can read a write immediately, but the
 * write is durable only when a sync that started after it has completed. A crash may lose or tear unsynced writes.
 */
export interface Disk<M extends Message> {
  /** Replaces the value `name` with a copy of this one. */
  write(name: string, value: unknown): void;
  /** Returns the value `name`, or `undefined`. After a crash, this is the version that survived. */
  read(name: string): unknown;
  /** Adds a copy of one record at the end of the log `name`. */
  append(name: string, record: unknown): void;
  /** Cuts the log `name` to its first `length` records. */
  truncate(name: string, length: number): void;
  /** Removes the first `records` records of the log `name`, as after a snapshot. The rest are renumbered from 0. */
  discard(name: string, records: number): void;
  /** Like `discard`, but only saves the simulator's memory: it is not a write. The records must be durable. */
  free(name: string, records: number): void;
  /** Whether `free` may be called. It is false if the run needs a history, and can be false under faults. */
  readonly mayFree: boolean;
  /** Returns the records of the log `name`, oldest first. Do not modify the array. */
  log(name: string): readonly unknown[];
  /**
   * Makes all earlier writes durable, then delivers `done` to this node. Syncs count towards the utilisation of the
   * resource `disk`. Set `isGroupCommit` to exclude them: one group commit covers all waiting writes, so the disk is
   * not a bottleneck even when it is always busy.
   */
  sync(done: M, isGroupCommit?: boolean): void;
}

/** Options of `ctx.measure`. */
export interface MeasureOptions {
  /** The key to which the value belongs, for a measure with `byKey`. */
  readonly key?: Json;
  /** For a stage of a pipeline: the id of the message whose time in the stage this is. See `stageMeasures`. */
  readonly message?: number;
  /** The time since an event, for a measure that is plotted against that time. */
  readonly after?: Duration;
  /** The theoretical mean, which results show next to the measured mean. The last recorded value is used. */
  readonly theory?: number | undefined;
  /**
   * Set if the run ends before the outcome of a share or a duration is known. The value is then `false`, or the time so
   * far. A verdict that depends on the outcome is inconclusive.
   */
  readonly isUndecided?: boolean;
}

/**
 * The interface through which a handler sends messages, sets timers, uses resources and records metrics.
 *
 * @typeParam T the types of the model
 */
export interface Context<T extends ModelTypes> {
  /** This node's id. */
  readonly self: NodeId;
  /** All nodes of this node's group in order, including this node. All members share the same array. */
  readonly members: readonly NodeId[];
  readonly params: ParamsIn<T>;
  /** Tells reads from writes, including the operations that the scenario declares, as in `ctx.kinds.isRead(f)`. */
  readonly kinds: OperationKinds;
  /** The names under `keyClasses` in the scenario, in order. The list is empty if there are none. */
  readonly keyClassNames: readonly string[];
  /** The name of a key's class. Returns `undefined` if there is no key, or if the scenario has no `keyClasses`. */
  keyClass(key: Json | undefined): string | undefined;

  /** A node's readable name, such as `db/1`. */
  name(node: NodeId): string;
  /** The name of a node's group, such as `db`. */
  groupName(node: NodeId): string;
  /**
   * The text to hash where a real system hashes a node's address or id, as on a hash ring. Each seed draws other
   * addresses. All nodes of a run see the same ones, also after a restart, and they do not depend on the names of groups.
   * An address has the form `NETWORK.HOST`, and each group is one network.
   */
  address(node: NodeId): string;

  /** Sends over the network: the message may arrive late, twice, out of order or never, depending on the link. */
  send(to: NodeId, message: MessagesOf<T> | SentBy<T> | Request | Reply): void;
  /** Whether this node is still transferring a `BulkMessage` to the other node. */
  isSendingBulk(to: NodeId): boolean;
  /** Sends to each other member of the group, in order. */
  broadcast(message: MessagesOf<T>): void;
  /**
   * Opens a persistent connection to another node, like a TCP connection that always reconnects. Messages between the
   * two nodes then arrive in order and exactly once: lost messages are retransmitted, unless either node crashes. Until
   * this node crashes, it receives a `ConnectionEvent` whenever the peer comes up or crashes. To detect pauses and
   * partitions, send a `Ping`. The pauses between retransmissions double. A further call retransmits at once, as if the
   * node had opened a new connection.
   */
  connect(peer: NodeId): void;
  /** For a model that retransmits by itself: how long TCP waits before it sends a segment again, after `count` earlier retransmissions. */
  retransmissionTimeout(phase: 'handshake' | 'data', count: number): Duration;
  /** Returns another member of the group, chosen uniformly at random. Returns this node if it is the only member. */
  randomPeer(): NodeId;
  /**
   * The one of these nodes that should win the first election: that in the group's place `leader`, or else in each place in turn
   * over the seeds. Ask in a timer with the delay 0, when it is known which nodes are up. Returns `undefined` after time 0, and for
   * a cold start without a stated place. The model must declare the trait `takesFirstLeader`.
   */
  firstLeader(members: readonly NodeId[]): NodeId | undefined;
  /**
   * Makes all clients wait until this node calls {@link releaseClients}, but at most this long, and not beyond the start of a
   * temporary fault. It has an effect only at time 0, and if the parameter `start` is `warm`.
   */
  holdClients(atMost: Duration): void;
  releaseClients(): void;

  /**
   * Responds that the operation took effect, with this result. `token` is an optional session token, such as a log
   * position, that the client includes in its next request to this group. It is a number or a list of numbers. Tokens
   * are compared lexicographically, and a larger token is more recent.
   */
  ok(request: Request, value: Json, token?: Json): void;
  /** Responds with a fallback, such as a default or a stale value. The request counts as successful but degraded. */
  degraded(request: Request, value: Json): void;
  /**
   * Responds with a negative result that is a normal outcome of the operation, such as a failed compare-and-set or a
   * lock that is already held. The operation changed nothing. It counts as available, like {@link ok}, and histories
   * record it as `fail`.
   */
  no(request: Request, why: string): void;
  /**
   * Responds that concurrency control rolled the transaction back, so the client may restart it. With the code
   * `deadlock`, the abort counts in the metric `deadlocks`. A calling model receives a `no` with this code and the
   * error `aborted: why`.
   */
  abort(request: Request, why: string, code?: 'aborted' | 'deadlock'): void;
  /**
   * Refuses a request: it had no effect and never will, for example because the queue is full or there is no leader.
   * `failure` gives details for the caller's retries, such as `{ kind: 'throttled', retryAfter: 3 * SECOND }`.
   */
  fail(request: Request, error: string, failure?: Failure): void;
  /** Responds that the outcome is unknown: the operation may or may not have taken effect. */
  unknown(request: Request, error: string | UnknownOutcome, failure?: Failure): void;
  /** Responds to a request with the result of a call, unchanged. */
  respond(request: Request, result: Relayed): void;
  /**
   * Responds that the request had no effect here, and that the client should send it to the node `to`. If `to` is
   * `undefined`, the client tries any other node. `routing` is passed to the client’s `router`.
   */
  redirect(request: Request, to: NodeId | undefined, routing?: Json): void;
  /**
   * Begins work that no caller has sent, such as a record that the node has pulled, or a scheduled job. Defects, faults,
   * monitoring, autoscalers, prices and traces then treat it as a request, or as `items` requests. The request must be
   * from this node, with a negative id that no other open request has. If a defect or a fault fails the work, the result
   * is that failure, and the work must not be done. Call {@link end} in either case.
   */
  begin(request: Request): CallResult | undefined;
  /** Ends work from {@link begin}. Returns the result to act on, which is `unknown` if a fault has reset the work. */
  end(request: Request, result: CallResult): CallResult;
  /**
   * Announces that this node now accepts the writes of its group; see `Model.primary`. `term` is the number of the
   * election, 0 by default. An announcement with a lower term than an earlier announcement is ignored.
   */
  announcePrimary(term?: number): void;
  /** Forwards a request unchanged, and passes the callee's response back to the caller. */
  forward(request: Request, to: Callee, policy?: Partial<Policy>): void;
  /** The `token` that the request's session last received from this group; see {@link ok}. */
  token(request: Request): Json | undefined;
  /**
   * Returns a uniform random number in [0, 1) that is the same for every attempt of this request, on any server. Use it
   * to decide which work a request causes, and use {@link random} to decide how long the work takes.
   */
  draw(request: Request, purpose: string): number;
  /** Time until the caller's deadline; `Infinity` if it has none. */
  timeLeft(request: Request): Duration;
  /**
   * The connection on which a request has just arrived, or `undefined` if its caller has no policy `connection`. When the
   * connection closes, this node receives the message `{ kind: 'connection-ended', id }`.
   */
  connectionOf(request: Request): CallerConnection | undefined;
  /**
   * Returns the current effect on this node of a fault that the model's family defines, or `undefined`. If several such
   * faults are active, the most recent applies. Call this once per request, because each call that returns an effect
   * counts as one affected request.
   */
  fault<Value>(effect: FaultEffect<Value>): Value | undefined;
  /** Sends a request and ignores the response. */
  notify(to: Callee, request: RequestSpec): void;
  /**
   * Makes this node's calls to `to` use connections with the costs of `connection: postgres`, and returns their pool.
   * Call it before the first call. `policy` must be that of the calls, with `balance: primary`.
   */
  pool(to: Callee, policy: Partial<Policy>, limits: PoolLimits): OwnPool;
  /**
   * Whether the sender still waits for the response, as far as this node can tell. A sender that gives up or crashes
   * closes its connection, which the node notices unless the network is blocked.
   */
  isAwaited(request: Request): boolean;

  /** Sets a timer that delivers `message`, replacing any timer of the same kind. Uses the monotonic clock. */
  setTimer(message: MessagesOf<T>, after: Duration): void;
  /** Cancels the timer of this kind, if one is set. */
  cancelTimer(kind: MessagesOf<T>['kind']): void;
  /** Delivers `message` to this node after a delay on the monotonic clock. Any number of them may be pending. */
  after(delay: Duration, message: MessagesOf<T>): void;
  /**
   * Queues a job with the service time `service` at the resource, and delivers `done` to this node when the job is
   * complete. Returns a ticket, or `undefined` if the queue is full, which counts as a rejection. Jobs make no progress
   * while the node is paused. A job with the service time `Infinity` occupies its server until it is released.
   */
  serve(
    resource: ResourcesOf<T>,
    service: Duration,
    done: MessagesOf<T> | undefined,
    options?: ServeOptions<MessagesOf<T>>,
  ): Ticket | undefined;
  /**
   * Ends a job early, without delivering its `done` message. With `finished`, the job counts as served; use this to free
   * an acquired server. With `cancelled`, it counts as withdrawn. Returns false if the job has already left.
   */
  release(resource: ResourcesOf<T>, ticket: Ticket, how: 'finished' | 'cancelled'): boolean;
  /**
   * Takes a server of the resource, such as a connection, and holds it until this node responds to the request or the
   * sender cancels it. `started` is delivered when the server has been taken. Returns false if the queue is full.
   */
  holdUntilResponse(resource: ResourcesOf<T>, request: Request, started?: MessagesOf<T>): boolean;
  /** Frees the resources that the request holds at this node. Call it if another node sends the response. */
  endHold(request: Request): void;
  /** The bytes of data that a request has carried to this node, for all its items. It is 0 if the scenario states no sizes. */
  requestSize(request: Request): number;
  /** Counts a job that left the resource without queueing, with a reason such as `balked`. */
  recordRejection(resource: ResourcesOf<T>, why: string): void;
  /** How many jobs are waiting and in service at the resource now. */
  occupancy(resource: ResourcesOf<T>): Occupancy;
  /** This node's meter for a resource that the model implements itself. It is created at the first call with that name. */
  meter(spec: MeterSpec): Meter;
  /** Declares something rare that this node implies, so that a verdict can force it. Call it once after each start. */
  episode(spec: EpisodeSpec): Episode;
  /**
   * Bounds the memory of a backlog that the modelled system does not limit. Call it with the size of the backlog whenever
   * that grows. Beyond a million items, the run stops after this event, and names `what`, such as `waiting reads`.
   */
  guard(count: number, what: string): void;

  /** Observes and resizes groups. Get it again in each handler, and do not keep it in the state. */
  controlPlane(): ControlPlane;

  /** The node's wall clock, which may have an offset, drift and jump. */
  wallClock(): Instant;
  /** The node's monotonic clock, which may drift but never jumps. It starts from 0 after each restart. */
  monotonicClock(): Duration;
  /** Returns a uniform random number in [0, 1) from this node's random stream. */
  random(): number;

  readonly disk: Disk<MessagesOf<T>>;
  /**
   * Replaces the node's durable state with a copy of `value`. The write is durable immediately and takes no simulated
   * time. After a crash, `init` receives the value. It may consist of primitive values, arrays, plain objects, `Map` and
   * `Set`. An object that occurs twice in it comes back as two objects.
   */
  persist(value: unknown): void;

  /**
   * Increments a counter of this node. The rate of the whole group is a series with the label `name`. The counter whose
   * rate changes most can get a row in the table of phases and a panel of the dashboard.
   */
  count(name: string, by?: number): void;
  /** Counts uses of a time whose `Fact` has this name in `seenIn`, if no resource or measure records them. No result shows it. */
  countUse(name: string, by: number): void;
  /**
   * Counts work that a timer has put off, such as a delayed redelivery: after `delay`, the group of `node` gets this operation.
   * A verdict then continues a run until such work has come back. The retries of a call policy are counted without this.
   */
  countDeferred(node: NodeId, operation: string, delay: Duration): void;
  /**
   * Records a value of one of the model's `measures`: ns for a duration, a number for a count, a boolean for a share.
   * Values recorded during the warm-up are ignored, unless the measure is recorded only at time 0.
   * For work that will never finish, record the duration `Infinity`, which exceeds every bound.
   * The values of the whole group are a series, labelled with the measure's description. The table of phases and the
   * dashboard show the measures that an expectation bounds, and then those that change.
   */
  measure(measure: MeasuresOf<T>, value: number | boolean, options?: MeasureOptions): void;
  /** Reports an event on a channel. Does nothing unless an expectation or a chart needs the channel. */
  emit<Event>(channel: Channel<Event>, event: NoInfer<Event>): void;
  /** Records that one of the model's `sometimes` conditions was reached. */
  sometimes(condition: ConditionsOf<T>): void;
  /**
   * Records that this version of the key took effect, so that staleness can be measured. `rank` orders the versions
   * and is compared lexicographically; examples are `[term, index]` and a timestamp. Several nodes may report the same
   * version. The call does nothing unless an expectation needs it.
   */
  version(key: Json, value: Json, rank: readonly number[]): void;
  /**
   * Returns the current value of the key in the store behind this node, or `null`, without sending a request. The
   * current value is the newest version that the store has acknowledged or returned. No real node can do this, so use it
   * only for idealised components. The model must declare the trait `readsStoredValues`.
   */
  storedValue(key: Json): Json;
  /**
   * Marks request `id` as waiting, for traces and critical paths. `cause` names what it waits for, such as `a lock`. A
   * call without `cause` ends the wait. The request may be at another node. This does not affect the simulation.
   */
  waiting(id: number, cause?: string): void;
  /**
   * Records a state of this node, which holds until the next call or a crash. A number is a level, such as a queue length.
   * It can get a row in the table of phases and a panel of the dashboard, unless it is named `term` or `epoch`.
   * Each change of a text after time 0 is an event, which `run` lists and the dashboard marks. A change of `role` is an
   * event only if the node becomes `leader`, `primary`, `master` or `coordinator`.
   */
  track(name: string, value: number | string): void;

  /** In a process: waits for `duration`. */
  sleep(duration: Duration): Process;
  /**
   * In a process: sends a request and waits for the result. The scenario's `calls` policy for the callee takes
   * precedence over `policy`. Settings that all calls to a callee share (budget, hedge, breaker, limit and balance) are
   * taken from the first call.
   */
  call(to: Callee, request: RequestSpec, policy?: Partial<Policy>): Process<CallResult>;
  /**
   * In a process: forwards a request as {@link forward} does, but returns the result instead of responding with it. Use
   * it in proxies. The result's `broken` states whether the connection was refused, was reset or timed out.
   */
  relay(request: Request, to: Callee, policy?: Partial<Policy>): Process<Relayed>;
  /** In a process: makes several calls concurrently, waits for all of them, and returns the results in call order. */
  callAll(calls: readonly Call[]): Process<readonly CallResult[]>;
  /**
   * In a process: makes several calls concurrently, and resumes when `need` of them have returned `ok` or when that has
   * become impossible. Calls that are still outstanding at that time have the result `unknown`.
   */
  firstOf(need: number, calls: readonly Call[]): Process<readonly CallResult[]>;
  /**
   * In a process: runs several processes concurrently and waits for all of them. With `need`, it resumes when that many
   * have returned `ok` or when that has become impossible. It then stops the remaining processes, but does not cancel
   * the requests that they have sent.
   */
  together(work: readonly Process<CallResult>[], need?: number): Process<readonly CallResult[]>;
  /**
   * In a process: runs `work` and returns its result. If another process of this node is already running work under
   * the same key, waits for that result instead (request coalescing).
   */
  share<R>(key: string, work: () => Process<R>): Process<R>;
  /** In a process: occupies a server of the resource for `service`. Returns false immediately if the queue is full. */
  work(resource: ResourcesOf<T>, service: Duration, options?: WorkOptions): Process<boolean>;
  /** In a process: waits for a server and holds it until `release`. Returns `undefined` if the queue is full. */
  acquire(resource: ResourcesOf<T>, options?: WorkOptions): Process<Ticket | undefined>;
}

// The type of `ctx.params` is defined in this file because parameters of the kind `steps` refer to `Context`.

/** The parameters as the model sees them. */
export type ParamsIn<T extends ModelTypes> = IfAny<T, Unknown, ParamsOf<T['params']>>;

/**
 * The value of one parameter as the model sees it: durations in ns, rates per second, ratios 0..1, sizes in bytes,
 * bandwidths in bytes per second; `Infinity` for `unlimited`.
 */
export type ParamValue<S extends ParamSpec> = S extends { kind: 'choice'; options: readonly (infer O)[] }
  ? O
  : S extends StructuredSpec<infer Value>
    ? Value | undefined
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

/** The parameter values before a run starts. Delays and node groups are not resolved yet, so their type is `unknown`. */
export type SettingsOf<S extends ParamsSpec> = {
  readonly [K in keyof S]: ParamValue<S[K]> extends number | string | boolean ? ParamValue<S[K]> : unknown;
};

/**
 * Runs the steps of the scenario for a request. Pass the returned result to `ctx.respond(request, result)`. `work` gives
 * the options of the jobs that the steps queue.
 */
export interface StepsByOperation {
  // biome-ignore lint/suspicious/noExplicitAny: steps work for every model that has the resources they name
  (request: Request, ctx: Context<any>, caller?: Caller, work?: WorkOptions): Process<CallResult>;
  readonly operations: readonly string[];
  /** The simulator starts these tasks with the node. */
  readonly tasks: readonly BackgroundTask[];
}
