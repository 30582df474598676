/**
 * Typed keys with which a family adds its own data to models, messages and runs, so that the core needs no field for it.
 *
 * Keys are compared by name, so prefix the name with the family, as in `locks/granted`.
 */

import { withField } from '../kernel/collect.js';

/** A stream of events that models report with `ctx.emit`. Expectations and charts read it with `eventsOf`. */
export interface Channel<Event> {
  readonly kind: 'channel';
  readonly name: string;
  /** Returns the key of an event. If the channel is needed only for explanations, a run may skip unchecked keys. */
  keyOf?(event: Event): unknown;
  /** Never set. This field exists only for type inference. */
  readonly event?: Event;
}

/** Defines a channel. Events must be plain data, and must not be changed after they are emitted. */
export const defineChannel = <Event>(name: string, keyOf?: (event: Event) => unknown): Channel<Event> => ({
  kind: 'channel',
  name,
  ...(keyOf && { keyOf }),
});

/** The effect of a family's fault on a node, which the model reads with `ctx.fault`. */
export interface FaultEffect<Value> {
  readonly kind: 'effect';
  readonly name: string;
  /** Never set. This field exists only for type inference. */
  readonly value?: Value;
}

/** Defines the key under which a fault passes its effect to models. */
export const defineFaultEffect = <Value>(name: string): FaultEffect<Value> => ({ kind: 'effect', name });

/** An entry of a model's `traits`. */
export interface TraitValue {
  readonly name: string;
  readonly value: unknown;
}

/** A fact that a model declares about itself, as in `traits: [sagaRole('ledger')]`. */
export interface Trait<Value> {
  (value: Value): TraitValue;
  /** The value that the model declares, or `undefined`. */
  of(model: { readonly traits?: readonly TraitValue[] } | undefined): Value | undefined;
}

export const defineTrait = <Value>(name: string): Trait<Value> =>
  Object.assign((value: Value): TraitValue => ({ name, value }), {
    of: (model: Parameters<Trait<Value>['of']>[0]) =>
      model?.traits?.find((trait) => trait.name === name)?.value as Value | undefined,
  });

/**
 * Declares that the model queues every request, including reads, for later processing. Its reply `ok` only acknowledges
 * the request and carries no result.
 */
export const enqueues = defineTrait<true>('enqueues');

/** Declares that chance decides which node leads. A verdict needs more runs if it depends on that choice. */
export const electsLeader = defineTrait<true>('elects leader');

/** Declares the kinds of message that the model sends without TCP, or retransmits by itself. `packetLoss` loses them. */
export const sendsDatagrams = defineTrait<readonly string[]>('sends datagrams');

/** Declares that the model pulls its work from the queue that this parameter names. Producers do not wait for that work. */
export const pullsFrom = defineTrait<string>('pulls from');

/**
 * Declares that the model pulls only some of the work of that queue, whose parameters are `source`. `takes` tells whether
 * an operation of the queue leads to the model. `sends` lists the operations with which the model itself adds to the queue.
 */
export const subscribes =
  defineTrait<
    (params: Visible, source: Visible) => { takes(f: string): boolean; readonly sends: readonly string[] }
  >('subscribes');

/**
 * Declares that the model does its work without requests, as a controller or a failure detector does. A bound on any
 * other model fails if no client, schedule or consumer leads to its group.
 */
export const worksAlone = defineTrait<true>('works alone');

/**
 * Declares that the model serves no request itself, but passes it on with the same operation. `to` lists the parameters
 * that name the receiving groups, and `except` the operations that the model does serve. The parser uses this to find
 * forwarding loops, and operations that no server accepts.
 */
export const forwards = defineTrait<{
  readonly to: readonly string[];
  readonly except?: readonly string[];
  /** Whether the model gives all nodes of a receiving group equal shares with these parameters, or leaves the choice to its policy. */
  readonly isEven?: (params: Readonly<Record<string, unknown>>) => boolean;
  /** How the model treats connections with these parameters. */
  readonly connections?: (params: Readonly<Record<string, unknown>>) => {
    /** Whether it keeps connections to the receiving groups without a policy under `calls`. */
    readonly opens: boolean;
    /** Whether all requests on a caller's connection go to the same server. */
    readonly binds: boolean;
    /** The number of sessions that it passes to one server. */
    readonly slots: number;
    /** The parameter that takes the place of `connections.idle` for callers without connections, if any. */
    readonly idleParam: string | undefined;
  };
}>('forwards');

/**
 * Declares that a request makes the model send a message later, as a queue does. `to` lists the parameters that name the
 * receiving groups. `as` returns the operation of the message, or `undefined` if the request causes none. The parser
 * uses this to check the calls that the receivers make.
 */
export const delivers = defineTrait<{
  readonly to: readonly string[];
  as(request: { readonly f: string; readonly isRead: boolean }, params: Visible): string | undefined;
}>('delivers');

/** The parameters that name the consumers of a queue. The list is empty for any other model. */
export const consumerParamsOf = (model: Parameters<typeof delivers.of>[0]): readonly string[] =>
  enqueues.of(model) === true ? (delivers.of(model)?.to ?? []) : [];

/** The largest number of requests that a model hands to one node of a group at the same time. */
export interface DeliveryLimit {
  /** The receiving group, or `undefined` for the model's own group. */
  readonly group: string | undefined;
  readonly count: number;
  /** What sets the limit, such as `the prefetch`. */
  readonly what: string;
  /** Advice for the user if a batch is larger than the limit. */
  readonly hint: string;
}

type Visible = Readonly<Record<string, unknown>>;

/**
 * Declares delivery limits, so that the parser can reject a batch that can never fill. `groupsIn` returns the groups
 * that a parameter names.
 */
export const limitsDeliveries =
  defineTrait<
    (
      params: Visible,
      groupsIn: (param: string) => readonly { name: string; model: string; params: Visible }[],
    ) => readonly DeliveryLimit[]
  >('limits deliveries');

/**
 * Declares that a job at the resource takes a fixed delay plus a delay for each item. `fixed` and `perItem` are the
 * names of the parameters that hold these delays.
 */
export const costsPerItem =
  defineTrait<Readonly<Record<'resource' | 'fixed' | 'perItem', string>>>('costs per item');

/** Declares for which parameter values the model calls `ctx.storedValue`. Other runs do not track stored values. */
export const readsStoredValues =
  defineTrait<(params: Readonly<Record<string, unknown>>) => boolean>('reads stored values');

/** Declares the operations that the model starts by itself. The parser then checks the calls in their steps. */
export const startsOperations =
  defineTrait<(params: Readonly<Record<string, unknown>>) => readonly string[]>('starts operations');

/**
 * Declares the operations that each node begins with `ctx.begin` at every multiple of a period, and those periods in ns.
 * Costs and verdicts then take into account how many whole periods a run covers.
 */
export const followsSchedule =
  defineTrait<(params: Readonly<Record<string, unknown>>) => Readonly<Record<string, number>>>(
    'follows a schedule',
  );

/** A change that a model carries out once and that takes time, such as a release. */
export interface Plan {
  /** A noun, such as `release`. */
  readonly name: string;
  /** The times in ns at which it begins, in ascending order. The list is empty if a fault begins it. */
  readonly starts: readonly number[];
  /** The measures whose finite values add up to its length. While it is in progress, one of them is undecided. */
  readonly phases: readonly string[];
}

/** Declares the plan of a group with these parameters. A run does not discard it as warm-up, and follows it to its end. */
export const followsPlan = defineTrait<(params: Readonly<Record<string, unknown>>) => Plan>('follows a plan');

/** The tokens or credits whose spent share a meter reports with `spent`, or any other number of things that work uses up. */
export interface BurstAllowance {
  /** The name of that meter. */
  readonly meter: string;
  /** The parameter that states their number, or a field of it, as in `engine.disk.burstCredits`. */
  readonly path: string;
  /** Their number, and how many are added in a second. */
  readonly size: number;
  readonly refill: number;
  /** Set if the meter reports their use as its own: with `inUse`, or with `completed` if it has a `rate`. */
  readonly isCapacity?: true;
  /** Set if each is restored within a time after its use: the parameter that states that time, and its value in ns. */
  readonly window?: { readonly path: string; readonly length: number };
}

/** Declares the burst allowance of a group with these parameters. If it would run out long after a run, a verdict tests a smaller one. */
export const allowsBursts =
  defineTrait<(params: Readonly<Record<string, unknown>>) => BurstAllowance | undefined>('allows bursts');

/** Family-specific data in a request or a reply. `ctx.forward`, `ctx.relay` and `ctx.respond` pass it on. */
export interface Meta {
  /** The `operationSeed` of the original request, if this request replays one. It is kept under every call policy. */
  readonly operationSeed?: number;
  /** Set on a delivery if the sender has already forgotten the message. Its stage then ends with the response. */
  readonly isOnlyAttempt?: true;
  /** Set on the request with which a session connects: the name of its client group. */
  readonly opens?: string;
  /** Set on a request that travels on a session's connection: the nodes from the client to the server. */
  readonly path?: readonly number[];
  /** Set on a request that publishes a message for sessions: the id of that message. */
  readonly push?: number;
  /** The entries that a service copies to the calls that its steps make; see {@link defineInheritedMeta}. */
  readonly inherited?: Readonly<Record<string, unknown>>;
  readonly [slot: string]: unknown;
}

/** One typed entry of {@link Meta}. */
export interface MetaSlot<Value> {
  /** The entry of a request, reply or result, or `undefined`. */
  of(message: { readonly meta?: Meta | undefined }): Value | undefined;
  /** Returns `meta` with this entry added or replaced. */
  set(value: Value, meta?: Meta): Meta;
}

export const defineMeta = <Value>(name: string): MetaSlot<Value> => ({
  of: ({ meta }) => meta?.[name] as Value | undefined,
  set: (value, meta) => withField(meta, name, value),
});

/** Like {@link defineMeta}, but the calls that the steps of a service make for a request inherit its entry. */
export const defineInheritedMeta = <Value>(name: string): MetaSlot<Value> => ({
  of: ({ meta }) => meta?.inherited?.[name] as Value | undefined,
  set: (value, meta) => withField(meta, 'inherited', withField(meta?.inherited, name, value)),
});

/**
 * Declares that callers trust no single node of the group. They send each request to all nodes, and wait for this number of
 * equal replies. Refusals and resets do not count, so a call without enough replies times out.
 */
export const needsEqualReplies = defineTrait<(nodes: number) => number>('needs equal replies');

/**
 * Declares the messages between a model's nodes that carry the data for the response to a request. The function returns
 * the id of that request, and the message then has the size of the response.
 */
export const carriesResponse =
  defineTrait<(message: { readonly kind: string }) => number | undefined>('carries a response');
