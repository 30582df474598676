/**
 * Models: an object of functions over explicit, JSON-shaped state.
 *
 * This is what authors of models write. All effects go through `ctx`.
 * A crash drops the state; `init` receives what was written to disk.
 */

import type { Json } from '../kernel/json.js';
import type { Context, ParamsOf, SettingsOf } from './context.js';
import type { TraitValue } from './extensions.js';
import type { Message, NodeId, Received, Request, RequestSpec } from './message.js';
import type { Monitor, Watched } from './monitor.js';
import type { ConditionsOf, MeasuresOf, MessagesOf, ModelTypes, ResourcesOf, RulesOf } from './names.js';
import type { AppliesWhen, MeasureSpec, ParamProblem, ParamsSpec } from './params.js';
import type { Process } from './process.js';

/** What a handler may return: nothing, or (as a generator function) a process. */
// biome-ignore lint/suspicious/noConfusingVoidType: a handler without a return statement has type void
type Handled = undefined | void | Process;

/** Handles one message; runs to completion. As a generator function it becomes a process instead. */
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
 * Order of service. `priority`: the smallest `priority` first, first come first served within it; `preemptive`: the
 * same, and a more urgent job interrupts the least urgent one in service, which resumes later. `processor-sharing`: all
 * jobs are served at once and share the servers evenly, each at most at the speed of one server. `srpt`: shortest
 * remaining processing time first, preemptive.
 */
export type Discipline =
  | 'fifo'
  | 'lifo'
  | 'random'
  | 'priority'
  | 'preemptive'
  | 'processor-sharing'
  | 'srpt';

/** Overload control of a queue. A job that is shed gets its `gaveUp`; a process goes on as if the queue had been full. */
export interface Overload {
  /** Adaptive LIFO (Maurer, Fail at Scale, 2015): the newest job is served first while the oldest has waited longer, ns. */
  readonly lifoAfter?: number;
  /** RFC 8289, in ns. Evaluates and sheds the oldest job, whatever the discipline. */
  readonly codel?: { readonly target: number; readonly interval: number };
  /** A job that finds the queue full displaces the newest of the least urgent ones, if it is more urgent. */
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
   * Speed of each job while `inService` jobs are in service, 1 being full speed; default 1. For contention: locks,
   * caches, coherence traffic. Called when the number in service changes.
   */
  readonly pace?: (inService: number) => number;
  /** Whether its jobs are reported as waiting instead of in service; see {@link OWN_QUEUE}. */
  readonly isQueue?: boolean;
}

/** The resource of a model that queues requests itself. Hold one job in it for each request while it waits. */
export const OWN_QUEUE: Resource = { servers: Infinity, queueLimit: 0, isQueue: true };

/**
 * The parameters, by name, that make a model a queue with known theory: a station with its first resource, a source of
 * customers, or a node in front of stations. `plain` tells whether all other parameters are compatible with the theory.
 */
export type Queue<P extends ParamsSpec = ParamsSpec> =
  | {
      readonly kind: 'station';
      readonly servers: keyof P & string;
      readonly service: keyof P & string;
      readonly queueLimit: keyof P & string;
      readonly discipline?: keyof P & string;
      readonly patience?: keyof P & string;
      /** The parameter that lists operations, most urgent first. */
      readonly priorities?: keyof P & string;
      readonly next?: keyof P & string;
      /** Parameters for retries when the queue is full: how often, and after how long. */
      readonly retries?: keyof P & string;
      readonly retryAfter?: keyof P & string;
      /** The parameter that tells whether the caller gets an answer. */
      readonly answer?: keyof P & string;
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
      readonly to: keyof P & string;
      readonly spread: (settings: SettingsOf<P>) => Spread | undefined;
    };

/** How a front node distributes requests, for those ways with a known closed form. */
export type Spread =
  | { readonly kind: 'random' | 'in turn' }
  /** To the node with the shortest queue of `of` random ones. */
  | { readonly kind: 'shortest'; readonly of: number }
  /** Copies to `of` random nodes; the first answer counts and the others are cancelled. */
  | { readonly kind: 'first'; readonly of: number }
  /** To `of` random nodes, or all if there are fewer; the last answer counts. */
  | { readonly kind: 'last'; readonly of: number };

/** A node group that a parameter of the kind `nodes` names. `isOwn`: it is the group that has the parameter. */
export interface NamedGroup {
  readonly name: string;
  /** `undefined` if the file's count is wrong. */
  readonly count: number | undefined;
  readonly isOwn: boolean;
  /** Whether its model has the trait `enqueues`. */
  readonly isQueue: boolean;
  /** The operations that its model declares or that the file has steps for; `undefined` if it accepts any. */
  readonly operations?: readonly string[] | undefined;
  /** Its model, for traits; `undefined` if unknown. */
  readonly model?: Pick<AnyModel, 'name' | 'operations' | 'traits'> | undefined;
}

/** Faults of nodes and messages that some protocols do not tolerate. */
export type FaultKind =
  | 'crash'
  | 'pause'
  | 'message-lost'
  | 'message-duplicated'
  | 'message-reordered'
  /** Delivered with altered content. With a checksum, which is the default of links, such a message counts as lost. */
  | 'message-altered'
  | 'clock-jump'
  /** Synced records are gone at the next restart. */
  | 'record-lost';

/** Assumptions of a protocol. Its guarantees hold only under them, so hunts draw no fault that violates them. */
export interface Assumptions {
  /** Faults that never happen; default `message-altered` and `record-lost`. */
  readonly never?: readonly FaultKind[];
  /** Largest relative error of a clock's rate; no limit if omitted. */
  readonly clockDriftMax?: number;
  /** How many members may fail permanently while the others still make progress and agree; default a minority. */
  readonly goneMax?: number;
}

/** A request that an administrator may send at any time, as in `{ request: leader(db), f: transfer }`. */
export interface AdminRequest {
  readonly f: string;
  /** The node that receives it: a selector of the model such as `leader`; default any member. */
  readonly of?: string;
  /** The minimum number of members to name in the request; none are named if omitted. */
  readonly nodesMin?: number;
}

/**
 * A client's view of the data layout, to find the node for a key with `balance: by-key`. It may be out of date.
 * Immutable: an update returns a new one.
 */
export interface Router {
  readonly whom: (request: RequestSpec) => NodeId;
  /** The router updated with the `news` of a redirect, which may arrive late. */
  readonly learn: (news: Json) => Router;
}

/**
 * @typeParam T the types of the model, see {@link ModelTypes}
 * @typeParam P its parameters, repeated because {@link defineModel} infers them first
 */
export interface Model<T extends ModelTypes, P extends ParamsSpec = T['params']> {
  /** `family/name`, as in scenario files. */
  readonly name: string;
  /** What it models, in one sentence. */
  readonly about: string;
  /** Its source: paper and section. */
  readonly source: string;
  /** What it omits. */
  readonly leavesOut: string;
  /** Operations that clients and services may request, with descriptions; any if omitted. */
  readonly operations?: Readonly<Record<string, string>>;
  /** Maximum number of nodes in a group; no limit if omitted. */
  readonly countMax?: number;
  readonly params: P;
  /** Other defaults, in scenario notation, by the value of the parameter `like`: those of a real program. */
  readonly like?: Readonly<Record<string, Readonly<Record<string, string | number | boolean>>>>;
  /** When parameters have an effect, as in `{ beta: { stampede: ['xfetch'] } }`. Writing one that has none is an error. */
  readonly appliesWhen?: AppliesWhen<NoInfer<P>>;
  /**
   * Checks what the kinds of parameters cannot express; returns a problem or `false` for each rule. A problem with
   * `causes` says that `param` has no effect because of these parameters. If an experiment varies one of them, `param`
   * gets its default instead of an error.
   */
  readonly checkParams?: (
    params: ParamsOf<P>,
    groupsOf: (param: string) => readonly NamedGroup[],
  ) => readonly (false | ParamProblem<keyof P & string>)[];
  /**
   * The groups that it calls: the groups that its parameters and steps have `named`, and the `peers` in its own group. A policy
   * under `calls` for another group is an error. If omitted, it may call any group.
   */
  readonly callees?: readonly ('named' | 'peers')[];
  /** Its measures, recorded by `ctx.measure` or by its monitor, in the order of tables. */
  readonly measures?: Readonly<Record<MeasuresOf<T>, MeasureSpec>>;
  /** Resources of each node, by name. */
  readonly resources?: (params: ParamsOf<P>) => Readonly<Record<ResourcesOf<T>, Resource>>;
  /**
   * Conditions that tests should reach at least once, in words: `a snapshot is installed`. Recorded by `ctx.sometimes`;
   * a hunt reports those that it never reached. A function if parameters or the number of nodes make some impossible,
   * with `false` in their place.
   */
  readonly sometimes?:
    | readonly ConditionsOf<T>[]
    | ((params: SettingsOf<P>, nodes: number) => readonly (ConditionsOf<T> | false)[]);
  /** Invariants of the group, checked by its `monitor`: names for `expect: - invariant(db.NAME)`. */
  readonly rules?: readonly RulesOf<T>[];
  /** Facts that families read, each made by a trait; see `defineTrait`. */
  readonly traits?: readonly TraitValue[];
  /** Describes the model to queueing theory. */
  readonly queue?: Queue<P>;
  /** Creates the state when a node starts or restarts. `durable` is what it last persisted, if anything. */
  readonly init: (durable: unknown, ctx: Context<T>) => T['state'];
  /** One handler per message kind; a missing one is a compile error. */
  readonly on: {
    readonly [K in MessagesOf<T>['kind']]: Handler<T, Extract<MessagesOf<T>, { readonly kind: K }>>;
  };
  /** Run before and after each handler and each step of a process, for example to sync writes. */
  readonly before?: (state: T['state'], ctx: Context<T>) => void;
  readonly after?: (state: T['state'], ctx: Context<T>) => void;
  /** Size of a message in bytes, for links with limited bandwidth; default 256. */
  readonly bytes?: (message: MessagesOf<T>) => number;
  /** Selectors for fault plans, such as `leader(db)`. */
  readonly selectors?: Readonly<
    Record<string, (nodes: readonly NodeView<T['state']>[]) => readonly NodeId[]>
  >;
  /** The router that clients start with; without it, clients cannot use `balance: by-key`. */
  readonly router?: (group: Pick<Context<T>, 'params' | 'members' | 'name'>) => Router;
  /** The assumptions under which its guarantees hold; hunts respect them. */
  readonly assumes?: (params: SettingsOf<P>) => Assumptions;
  /** Requests of administrators that a hunt may send. */
  readonly admin?: readonly AdminRequest[];
  /** The data that clients could read at this node, JSON-shaped: replicas with equal contents have converged. */
  readonly contents?: (state: T['state']) => unknown;
  /** The nodes that currently hold a copy, if not all do: spare and removed nodes need not converge. */
  readonly replicas?: (nodes: readonly NodeView<T['state']>[]) => readonly NodeId[];
  /** Creates the monitor of a group, for each run. */
  readonly monitor?: (group: Watched<T>) => Monitor<T>;
}

/** A model of any type, as registries hold them. */
// biome-ignore lint/suspicious/noExplicitAny: a registry holds models of different types; the world pairs each state with its own model
export type AnyModel = Model<any>;

/**
 * Defines a model: checks its shape and the names in it, and returns it unchanged. A model with messages of its own
 * states its types instead: `const cache: Model<Cache> = { … }`. Write declarations before `init` and `on`, because
 * names are inferred in that order.
 */
export const defineModel = <
  const P extends ParamsSpec,
  State,
  Measure extends string = never,
  Resource extends string = never,
  Condition extends string = never,
  Rule extends string = never,
>(
  model: Model<
    {
      readonly params: P;
      readonly state: State;
      readonly messages: Request;
      readonly measures: Measure;
      readonly resources: Resource;
      readonly conditions: Condition;
      readonly rules: Rule;
    },
    P
  >,
) => model;

/** The `sometimes` conditions that are possible with these parameters. */
export const conditionsOf = (
  { sometimes = [] }: AnyModel,
  params: Readonly<Record<string, unknown>>,
  nodes = Infinity,
): readonly string[] =>
  (typeof sometimes === 'function' ? sometimes(params, nodes) : sometimes).filter((each) => each !== false);
