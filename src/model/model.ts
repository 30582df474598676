/**
 * The definition of a model: an object of functions that operate on explicit, JSON-compatible state.
 *
 * All effects go through `ctx`. A crash discards the state, and `init` rebuilds it from what was written to disk.
 */

import type { Discipline } from '../kernel/discipline.js';
import type { Json } from '../kernel/json.js';
import type { Context, ParamsOf, SettingsOf } from './context.js';
import type { ModelDemand } from './demand.js';
import type { TraitValue } from './extensions.js';
import type { Message, NodeId, Received, Reply, Request, RequestSpec } from './message.js';
import type { Monitor, MonitoredGroup } from './monitor.js';
import type { ConditionsOf, MeasuresOf, MessagesOf, ModelTypes, ResourcesOf, RulesOf } from './names.js';
import type { AppliesWhen, MeasureSpec, ParamProblem, ParamsSpec } from './params.js';
import type { Process } from './process.js';
import type { Program } from './program.js';

/** What a handler may return: nothing, or (as a generator function) a process. */
// biome-ignore lint/suspicious/noConfusingVoidType: a handler without a return statement has type void
export type Handled = undefined | void | Process;

/** Handles one message and runs to completion. A handler that is a generator function starts a process instead. */
export type Handler<T extends ModelTypes, M extends Message = MessagesOf<T>> = (
  state: T['state'],
  message: Received<M>,
  ctx: Context<T>,
) => Handled;

/** A node as selectors and monitors see it. `state` is absent while the node is down. */
export interface NodeView<State> {
  readonly id: NodeId;
  readonly state: State | undefined;
}

/**
 * Overload control for a queue. When a job is shed, its `dropped` message is delivered. A process whose job is shed
 * resumes as if the queue had been full.
 */
export interface Overload {
  /**
   * Adaptive LIFO (Maurer, Fail at Scale, 2015): serves the newest job first while the oldest job has waited longer
   * than this many ns.
   */
  readonly lifoAfter?: number;
  /** CoDel (RFC 8289), with times in ns. It always examines and sheds the oldest job, whatever the discipline. */
  readonly codel?: { readonly target: number; readonly interval: number };
  /** If the queue is full, a more urgent arriving job replaces the newest job of the lowest priority. */
  readonly byPriority?: boolean;
}

export interface Resource {
  /** Number of parallel servers; `Infinity` for no queueing. */
  readonly servers: number;
  /** Maximum number of waiting jobs, not counting those in service; `Infinity` for no limit. */
  readonly queueLimit: number;
  /** Order of service; default `fifo`. */
  readonly discipline?: Discipline;
  readonly overload?: Overload | undefined;
  /**
   * Returns the speed of each job when `inService` jobs are in service. Full speed is 1, which is the default. Use it to
   * model contention for locks or caches. It is called whenever the number of jobs in service changes.
   */
  readonly pace?: (inService: number) => number;
  /** Whether jobs in this resource are reported as waiting instead of in service. See {@link OWN_QUEUE}. */
  readonly isQueue?: boolean;
  /**
   * Set this to false for an unlimited resource that only lets time pass. Its jobs are still paused, slowed and
   * traced, but it has no metrics, which makes runs faster.
   */
  readonly hasMetrics?: boolean;
  /**
   * Whether a job holds this resource while it uses the node's other resources, as with a connection. The test for a
   * steady state needs this. Declare a held resource after the resources that only its holders use.
   */
  readonly isHeld?: boolean;
  /** Whether some jobs are batches that grow while they wait. The servers can then be always busy without being overloaded. */
  readonly isElastic?: true;
  /** See `MeterSpec.isInternal`. */
  readonly isInternal?: true;
}

/**
 * A resource for a model that implements its own request queue. Hold one job in it for each waiting request. For a request
 * that need not wait, release the job at once, so that the metrics count all requests.
 */
export const OWN_QUEUE: Resource = { servers: Infinity, queueLimit: 0, isQueue: true };

/**
 * Maps the parameters of a model to queueing theory, so that results can be compared with formulas. A `station` serves
 * jobs at its first resource, a `source` generates arrivals, and a `front` distributes requests to other nodes.
 * `plain` returns whether the remaining parameters meet the assumptions of the theory. Rates come from `demand`, so a
 * model that sends or forwards requests also needs a demand whose calls do not depend on the load.
 */
export type Queue<P extends ParamsSpec = ParamsSpec> =
  | {
      readonly kind: 'station';
      readonly servers: keyof P & string;
      readonly service: keyof P & string;
      readonly queueLimit: keyof P & string;
      readonly discipline?: keyof P & string;
      readonly queueTimeout?: keyof P & string;
      /** The parameter that lists operations, most urgent first. */
      readonly priorities?: keyof P & string;
      readonly next?: keyof P & string;
      /** The parameters that set the number of retries when the queue is full, and the delay before each retry. */
      readonly retries?: keyof P & string;
      readonly retryAfter?: keyof P & string;
      /** The parameter that determines whether the caller receives a response. */
      readonly reply?: keyof P & string;
      readonly plain: (settings: SettingsOf<P>) => boolean;
    }
  | {
      readonly kind: 'source';
      readonly interarrival: keyof P & string;
      readonly batch: keyof P & string;
      readonly targets: keyof P & string;
      readonly plain: (settings: SettingsOf<P>) => boolean;
    }
  | {
      /** Takes no time itself, and forwards requests to nodes of other groups. */
      readonly kind: 'front';
      readonly spread: (settings: SettingsOf<P>) => Spread | undefined;
    };

/** How a front node distributes requests. Only strategies with a known formula are listed. */
export type Spread =
  | { readonly kind: 'random' | 'in turn' }
  /** Samples `of` random nodes and picks the one with the shortest queue. */
  | { readonly kind: 'shortest'; readonly of: number }
  /** Sends copies to `of` random nodes, uses the first response and cancels the other copies. */
  | { readonly kind: 'first'; readonly of: number }
  /** Sends copies to `of` random nodes, or to all if there are fewer, and waits for every response. */
  | { readonly kind: 'last'; readonly of: number };

/**
 * A node group named by a parameter of the kind `nodes`. `isOwn` is true if this is the group that the parameter
 * belongs to.
 */
export interface NamedGroup {
  readonly name: string;
  /** The number of nodes, or `undefined` if the count in the scenario file is invalid. */
  readonly count: number | undefined;
  readonly isOwn: boolean;
  /** Whether the group changes size during a run. If so, `count` is the maximum number of its nodes. */
  readonly changesSize?: true | undefined;
  /** Whether its model has the trait `enqueues`. */
  readonly isQueue: boolean;
  /** The operations that its model declares or that the scenario defines steps for. `undefined` if it accepts any. */
  readonly operations?: readonly string[] | undefined;
  /** The group's model, from which traits can be read. `undefined` if the model was not found. */
  readonly model?: Pick<AnyModel, 'name' | 'operations' | 'traits'> | undefined;
  /** Returns the group's parameters, or `undefined` if they are invalid or cannot be read yet. */
  readonly params?: (() => Readonly<Record<string, unknown>> | undefined) | undefined;
}

type ComponentKind =
  'client' | 'balancer' | 'proxy' | 'service' | 'function' | 'consumer' | 'cache' | 'store' | 'queue' | 'log';

/** Faults of nodes and messages that some protocols do not tolerate. */
export type FaultKind =
  | 'crash'
  | 'pause'
  | 'message-lost'
  | 'message-duplicated'
  | 'message-reordered'
  /** A message is delivered with corrupted content. Links have checksums by default, which turn corruption into loss. */
  | 'message-altered'
  | 'clock-jump'
  /** Records that were synced to disk are missing after the next restart. */
  | 'record-lost';

/** The assumptions on which a protocol's guarantees depend. Hunts generate no faults that violate them. */
export interface Assumptions {
  /** Faults that are assumed never to happen. The default is `message-altered` and `record-lost`. */
  readonly never?: readonly FaultKind[];
  /** Largest relative error of a clock's rate; no limit if omitted. */
  readonly clockDriftMax?: number;
  /**
   * How many members may fail permanently while the rest still make progress and agree. The default is a minority. State 0
   * if the protocol needs every member, so that hunts of `eventually` and `progress` leave none down.
   */
  readonly goneMax?: number | 'minority';
  /**
   * How many members may be down or recovering at the same time; see `Model.isRecovering`. `minority` is f of 2f + 1
   * members. There is no limit if it is omitted.
   */
  readonly downMax?: number | 'minority';
  /** The longest time in ns for which the group waits for a silent caller. Hunts stall callers for longer. */
  readonly lease?: number;
  /** The longest time in ns for which the group refuses work by design after a fault. Hunts do not count it as stuck. */
  readonly recovery?: number;
}

/** A request that an administrator may send at any time, as in `{ request: leader(db), f: transfer }`. */
export interface AdminRequest {
  readonly f: string;
  /** A selector of the model, such as `leader`, for the node that receives the request. The default is any member. */
  readonly of?: string;
  /** The minimum number of members to name in the request; none are named if omitted. */
  readonly nodesMin?: number;
}

/**
 * A client's view of the data layout, which `balance: by-key` uses to find the node for a key. The view may be stale.
 * A router is immutable, so `learn` returns a new router.
 */
export interface Router {
  readonly nodeFor: (request: RequestSpec) => NodeId;
  /** Returns a router updated with the routing information from a redirect. Redirects may arrive late. */
  readonly learn: (routing: Json) => Router;
}

/** A value that autoscalers and monitoring read from each node. */
export interface Gauge<T extends ModelTypes, P extends ParamsSpec = T['params']> {
  readonly kind: 'duration' | 'count';
  /**
   * Called for each node. `state` is `undefined` unless the node is up. If the gauge of a queue is read on behalf
   * of a group of its consumers, `consumers` lists the nodes of that group.
   */
  read(state: T['state'] | undefined, ctx: Context<T>, consumers?: readonly NodeId[]): number | undefined;
  /** The number of partitions of the work, if a partition has only one consumer at a time. */
  partitions?(ctx: Context<T>): number;
  /** Whether the gauge exists with these parameters. By default it always does. */
  exists?(params: SettingsOf<P>): boolean;
}

/** The value of a key at one node. `expiresIn` is the time in ns for which the node will serve it, if that is limited. */
export interface StoredEntry {
  readonly value: Json;
  readonly expiresIn?: number;
}

/** Access by key to the records of clients that a node holds. */
export interface Entries<State, Params = unknown> {
  /**
   * Returns the node's own copy, for the expectation `erasure`. Siblings and messages are returned as a list, oldest first. The value `null` stands
   * for the record from before the run. It must change nothing.
   */
  get(state: State, key: Json, ctx: Pick<Context<ModelTypes>, 'disk'>): StoredEntry | undefined;
  /** Updates an index that `get` reads. It is called after each step of a node, if `erasure` is checked, and must leave the state alone. */
  update?(state: State): void;
  /** Whether `get` is meaningful with these parameters. By default it always is. */
  isReadable?(params: Params): boolean;
  /** The number of entries in memory. Each uses `runtime.memory.perEntry`, or else the parameter `valueSize`. */
  count?(state: State): number;
}

/** One handler for each kind of message. */
export type Handlers<T extends ModelTypes> = {
  readonly [K in MessagesOf<T>['kind']]: Handler<T, Extract<MessagesOf<T>, { readonly kind: K }>>;
};

/** Finds invalid combinations of parameters. See `Model.checkParams`. */
export type ParamsCheck<P extends ParamsSpec> = (
  params: ParamsOf<P>,
  groupsOf: (param: string) => readonly NamedGroup[],
  changesSize: boolean,
  duration: number,
  nodes?: number,
) => readonly (false | ParamProblem<keyof P & string>)[];

/**
 * A model defines the behaviour of the nodes in a group: their parameters, initial state and message handlers.
 *
 * @typeParam T the types of the model, see {@link ModelTypes}
 * @typeParam P its parameters, repeated because {@link defineModel} infers them first
 */
export interface Model<T extends ModelTypes, P extends ParamsSpec = T['params']> {
  /** `family/name`, as in scenario files. They may omit the family if no other model has the same name. */
  readonly name: string;
  /** Further names that scenario files may use. They change no default, unlike the `products` of a family. */
  readonly aliases?: readonly string[];
  /** A one-sentence description of the modelled system. */
  readonly about: string;
  /** The paper or specification that the model follows, with the section. */
  readonly source: string;
  /** The aspects of the real system that are not modelled. */
  readonly leavesOut: string;
  /**
   * The names of the fields of the state and of messages that a counterexample shows on a terminal, such as `role`, `term`
   * and `log`. The default is all fields. Reports and `--trace` always show all of them.
   */
  readonly protocolState?: readonly string[];
  /** The kind of component, which selects the icon and colour in the system diagram. The default is `service`. */
  readonly kind?: ComponentKind | ((settings: SettingsOf<P>) => ComponentKind);
  /** The operations that the model accepts, with descriptions. If omitted, it accepts any operation. */
  readonly operations?: Readonly<Record<string, string>>;
  /** Maximum number of nodes in a group; no limit if omitted. */
  readonly countMax?: number;
  readonly params: P;
  /** Presets that imitate real programs. The parameter `like` selects one, and its values replace the defaults. */
  readonly like?: Readonly<Record<string, Readonly<Record<string, string | number | boolean>>>>;
  /**
   * Selects the preset for a `like` that can mean several. `nodes` is the size of the group, and `stated` returns a
   * parameter as the file has it. By default, a name without a version means the newest one.
   */
  readonly presetOf?: (like: string, nodes: number, stated: (param: string) => unknown) => string;
  /**
   * The conditions under which each parameter has an effect, as in `{ beta: { stampede: ['xfetch'] } }`. Setting a
   * parameter that has no effect is an error.
   */
  readonly appliesWhen?: AppliesWhen<NoInfer<P>>;
  /**
   * Checks constraints between parameters. Returns one entry per constraint: a problem, or `false` if it is met. A
   * problem may list `causes`, the parameters that leave `param` without effect, or `count` for the size of the group. If
   * an experiment varies one of those, `param` is reset to its default and no error is reported. `changesSize` refers to
   * the model's own group. `duration` is the length of the run in ns, or `Infinity` if it is unknown. `nodes` is the size
   * of the group, if known.
   */
  readonly checkParams?: ParamsCheck<P>;
  /**
   * The groups that the model calls. `named` stands for the groups named in its parameters and steps, and `peers` for its
   * own group. A policy under `calls` for any other group is an error. If omitted, the model may call any group.
   */
  readonly callees?: readonly ('named' | 'peers')[];
  /**
   * The parameters that may name a group that changes size. Such a parameter also lists nodes that do not exist at
   * present. The model must pass the whole list to its calls, or consult `ControlPlane.isListed`.
   */
  readonly follows?: readonly (keyof NoInfer<P> & string)[];
  /** The metrics that `ctx.measure` or the monitor records. Tables show them in this order. */
  readonly measures?: Readonly<Record<MeasuresOf<T>, MeasureSpec>>;
  /** Values that autoscalers and monitoring read with `ControlPlane.gauge`, such as the age of the oldest message in ns. */
  readonly gauges?: Readonly<Record<string, Gauge<T, P>>>;
  /** The number of records that a node has fetched and not yet begun. They count towards `runtime.memory`. */
  buffered?(state: T['state']): number;
  /** Resources of each node, by name. */
  readonly resources?: (params: ParamsOf<P>) => Readonly<Record<ResourcesOf<T>, Resource>>;
  /**
   * Conditions that testing should reach at least once, such as `a snapshot is installed`. `ctx.sometimes` records them,
   * and a hunt reports the conditions that it never reached. If the parameters or the number of nodes can make a
   * condition impossible, use a function that returns `false` in its place.
   */
  readonly sometimes?:
    | readonly ConditionsOf<T>[]
    | ((params: SettingsOf<P>, nodes: number) => readonly (ConditionsOf<T> | false)[]);
  /** The names of the invariants that the `monitor` checks. Scenarios refer to them as `invariant(db.NAME)`. */
  readonly rules?: readonly RulesOf<T>[];
  /** The names of the `monitor`'s liveness conditions. Scenarios check them with `eventually(db.NAME) within 5s`. */
  readonly eventually?: readonly string[];
  /** Properties that the model declares for its family's code to read; see `defineTrait`. */
  readonly traits?: readonly TraitValue[];
  /** Maps the model to queueing theory, so that results can be compared with formulas. */
  readonly queue?: Queue<P>;
  /** Describes the mean work of a request, for `foretell estimate`. Without it, an estimate stops at this group. */
  readonly demand?: ModelDemand<NoInfer<P>>;
  /**
   * Creates the state when a node starts or restarts. `durable` is what it last persisted, if anything. `prepared` is
   * the node's value from one of the family's `preparations`: its `initial` at time 0, and else its `later`.
   */
  readonly init: (durable: unknown, ctx: Context<T>, prepared?: unknown) => T['state'];
  /** One handler for each message kind. A missing handler is a compile error. */
  readonly on: Handlers<T>;
  /** Hooks that run before and after each handler and each step of a process, for example to sync writes. */
  readonly before?: (state: T['state'], ctx: Context<T>) => void;
  readonly after?: (state: T['state'], ctx: Context<T>) => void;
  /**
   * Prepares a graceful stop, for the fault `crash` with `graceful: true`. It is called repeatedly until it returns true,
   * and the process then exits.
   */
  readonly shutDown?: (state: T['state'], ctx: Context<T>) => boolean;
  /** Size of a message in bytes, for links with limited bandwidth; default 256. */
  readonly bytes?: (message: MessagesOf<T>, params: ParamsOf<T['params']>) => number;
  /** The bytes of data in a request to this model, or in its response. They are added to the size of the message. */
  readonly payloadBytes?: (message: Request | Reply, params: ParamsOf<T['params']>) => number;
  /**
   * The CPU time in ns and the bytes that a caller's `connection: postgres` costs here, if the node starts no backend
   * process for it. They replace the defaults of that policy. A caller's own `cpu` and `memory` still apply.
   */
  readonly connectionCosts?: { readonly postgres: { readonly cpu: number; readonly memory: number } };
  /** Node selectors that faults can use, such as `leader` in `leader(db)`. */
  readonly selectors?: Readonly<
    Record<string, (nodes: readonly NodeView<T['state']>[]) => readonly NodeId[]>
  >;
  /**
   * The selectors that match some node for as long as the group is healthy, each with its name in a sentence, as in
   * `{ leader: 'the leader', follower: nodes > 1 && 'the followers' }`. The browser page offers them as targets of faults.
   */
  readonly roles?: (params: SettingsOf<P>, nodes: number) => Readonly<Record<string, string | false>>;
  /** Creates the initial router of a client. Clients can use `balance: by-key` only if the model defines this. */
  readonly router?: (
    group: Pick<Context<T>, 'params' | 'members' | 'name' | 'address' | 'controlPlane'>,
  ) => Router;
  /**
   * Whether callers that set no `balance` use `by-key`. This requires a `router`. A function decides for each group,
   * from its size and from those parameters that are plain numbers, flags or choices.
   */
  readonly isRoutedByKey?: true | ((params: Readonly<Record<string, unknown>>, nodes: number) => boolean);
  /**
   * Declares that one node at a time accepts writes and calls `ctx.announcePrimary`. Callers can then use
   * `balance: primary` and `balance: read-replicas`. With `default`, callers that set no `balance` use `primary`.
   */
  readonly primary?: 'optional' | 'default';
  /** Returns the assumptions under which the model's guarantees hold. Hunts generate no faults that violate them. */
  readonly assumes?: (params: SettingsOf<P>) => Assumptions;
  /** Whether a node that has restarted has yet to rejoin the protocol. Such a node counts towards `downMax`. */
  readonly isRecovering?: (state: T['state']) => boolean;
  /**
   * The only requests that the fault `request` may send, if each of them acts on just the node that receives it. The
   * fault must then select one node. If omitted, the fault may send any request to any member.
   */
  readonly nodeRequests?: readonly string[];
  /** Administrative requests that a hunt may send. */
  readonly admin?: readonly AdminRequest[];
  /** Returns the data that clients could read at this node, as JSON. Replicas with equal contents have converged. */
  readonly contents?: (state: T['state']) => unknown;
  /** Like `contents`, but for one key at a time. `none` declares that a store or cache holds no records of clients. */
  readonly entries?: Entries<T['state'], SettingsOf<P>> | 'none';
  /** Returns the nodes that currently hold a replica, by default all. Spare and removed nodes need not converge. */
  readonly replicas?: (nodes: readonly NodeView<T['state']>[]) => readonly NodeId[];
  /** The number of replicas that must reach each other for all operations to succeed. Reports say when fewer did. */
  readonly quorum?: (params: Context<T>['params'], replicas: number) => number;
  /** Whether a replica must refuse a candidate its vote, because the candidate's log is behind. Reports say when that prevents an election. */
  readonly isAheadOf?: (voter: T['state'], candidate: T['state']) => boolean;
  /** The real code that the nodes run. Foretell sets it for a file that a scenario names as `code` or `driver`. */
  readonly program?: Program;
  /** The sequential specification that the model's file exports. Foretell sets it, for a file that a scenario names as `object`. */
  readonly specification?: { readonly functions: readonly string[] };
  /** Creates the monitor that checks the group's invariants. It is called once per run. */
  readonly monitor?: (group: MonitoredGroup<T>) => Monitor<T>;
}

/** A model with any types. Registries store models under this type. */
// biome-ignore lint/suspicious/noExplicitAny: a registry holds models of different types; the simulator pairs each state with its own model
export type AnyModel = Model<any>;

/** Declares the messages of a model for {@link defineModel}: `messages: messages<{ kind: 'vote'; term: number } | { kind: 'tick' }>()`. */
export const messages = <M extends Message>(): readonly M[] => [];

/**
 * Type-checks a model and returns it unchanged. Put the declarations before `init` and `on`, because TypeScript infers
 * the names in that order. A model whose helper functions take `ctx` declares its types instead:
 * `const cache: Model<Cache> = { … }`.
 */
export const defineModel = <
  const P extends ParamsSpec,
  State,
  Measure extends string = never,
  Resource extends string = never,
  Condition extends string = never,
  Rule extends string = never,
  Own extends Message = never,
>(
  model: Model<
    {
      readonly params: P;
      readonly state: State;
      readonly messages: Request | NoInfer<Own>;
      readonly measures: Measure;
      readonly resources: Resource;
      readonly conditions: Condition;
      readonly rules: Rule;
    },
    P
  > & { readonly messages?: readonly Own[] },
) => model;

/** The `sometimes` conditions that are possible with these parameters. */
export const conditionsOf = (
  { sometimes = [] }: AnyModel,
  params: Readonly<Record<string, unknown>>,
  nodes = Infinity,
): readonly string[] =>
  (typeof sometimes === 'function' ? sometimes(params, nodes) : sometimes).filter((each) => each !== false);
