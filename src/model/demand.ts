/**
 * Demands: what one request asks of the system, in terms of means. `foretell estimate` adds them up without simulating.
 *
 * A demand is a tree, which models and steps build with the functions of {@link demand}. A list runs in order, and
 * `false` does nothing. Times are in ns, rates per second, and sizes in bytes. A capacity may be `Infinity`.
 */
import type { ParamValue } from './context.js';
import type { ParamSpec, ParamsSpec } from './params.js';
import type { Policy } from './policy.js';

export type Demand = false | readonly Demand[] | DemandNode;

export type DemandNode =
  | ({
      readonly kind: 'use';
      readonly resource: string;
      readonly servers: number;
      readonly time: number;
    } & Use)
  | ({ readonly kind: 'limit'; readonly resource: string; readonly perSecond: number } & Limited)
  | { readonly kind: 'wait'; readonly time: number; readonly perItem: number }
  | ({ readonly kind: 'call'; readonly group: string } & Called)
  | { readonly kind: 'push'; readonly sessions: string; readonly via: string | undefined }
  | { readonly kind: 'times'; readonly times: number; readonly each: Demand }
  | { readonly kind: 'one of'; readonly ways: readonly Way[] }
  | {
      readonly kind: 'together';
      readonly branches: readonly Demand[];
      readonly need: number | undefined;
      readonly limit?: number | undefined;
    }
  | { readonly kind: 'later'; readonly each: Demand }
  | { readonly kind: 'job'; readonly each: Demand }
  | { readonly kind: 'on'; readonly nodes: Nodes; readonly each: Demand }
  | { readonly kind: 'partitioned'; readonly busiest: Busiest; readonly each: Demand }
  | { readonly kind: 'batch'; readonly size: number; readonly wait: number; readonly each: Demand }
  | { readonly kind: 'if'; readonly last: 'missing' | 'failed'; readonly each: Demand }
  | ({ readonly kind: 'answer' } & Answer)
  | { readonly kind: 'end'; readonly fails?: true }
  | { readonly kind: 'replicate'; readonly bytes: number; readonly responseBytes: number }
  | { readonly kind: 'fetch' }
  | ({ readonly kind: 'store'; readonly bytes: number } & Stored)
  | ({ readonly kind: 'cache' } & Cached)
  | { readonly kind: 'needs'; readonly nodes: number; readonly of: number | undefined }
  | { readonly kind: 'ignores'; readonly what: string; readonly affects: Affected | undefined };

/**
 * The results that something ignored can change: some resources and prices of one group, by default the current one, or
 * `all` results of this group and of the groups that it calls. `transfer` stands for all prices of data.
 */
export type Affected =
  | 'all'
  | {
      readonly group?: string;
      readonly resources?: readonly string[] | 'all';
      readonly prices?: readonly ('request' | 'execution' | 'transfer' | 'betweenZones' | 'betweenRegions')[];
    };

/** Whose capacity it is: each node has its own (the default), the group shares it, or each key has its own. */
type Scope = 'node' | 'group' | 'key' | 'key at node';

/** The share of the work that the busiest node receives in a group of this size. */
export type Busiest = (nodes: number) => number;

interface Use {
  /** Added to `time` for each item of a batch. */
  readonly perItem?: number;
  /** Work during which the server stays occupied, as a thread does during a call. */
  readonly during?: Demand;
  /** The server stays occupied for this many times the time of `during`, while other requests take their turns; default 1. */
  readonly rounds?: number;
  readonly per?: Scope;
  /** The group that owns the resource, if it is another group, as with a lock. `per` then defaults to `group`. */
  readonly group?: string;
  /** Set this if another group's size determines the number of servers. The nodes needed then refer to that group. */
  readonly growsWith?: { readonly group: string; servers(nodes: number): number } | undefined;
}

interface Limited {
  /** The amount of the limit that one request uses; default 1. */
  readonly amount?: number;
  readonly unit?: 'bytes';
  /** Set this if requests above the limit fail at once. A `sticky` caller then moves on, and uses the limits of all nodes. */
  readonly rejects?: true;
  readonly per?: Scope;
}

export interface Called {
  /** By default, the operation of the current request. */
  readonly operation?: string | undefined;
  /** The nodes that receive the call. By default, the policy's `balance` decides. */
  readonly to?: Nodes;
  /** The model's own policy. The scenario's `calls` override it. */
  readonly policy?: Partial<Policy>;
  /** The size of the request; default 256. */
  readonly bytes?: number;
  /** Set if the call is one of this many that the caller sends at once. Its time is then that of the slowest of them. */
  readonly burst?: number;
}

interface Answer {
  /** The probability that the result is null, which `if missing` tests. */
  readonly missing?: number;
  /** The size of the response; default 256. A larger payload overrides any size but 0, which means that there is no response. */
  readonly bytes?: number;
  /** The data in the request that is answered, which is added to its size; see `Model.payloadBytes`. */
  readonly requestBytes?: number;
}

interface Stored {
  /** Added to `bytes` for each item of a batch. */
  readonly perItem?: number;
  /** The number of copies that `bytes` includes; default 1. A larger payload is stored that many times instead. */
  readonly copies?: number;
  /** Old data is deleted when it is older than `time`, or when the whole group's data exceeds `bytes`. */
  readonly retention?: { readonly time: number; readonly bytes: number };
}

interface Cached {
  readonly hitRatio: number;
  /** The capacity of the whole group, and the mean size of an entry, if they are known. */
  readonly entries?: number | undefined;
  readonly entryBytes?: number | undefined;
  /** Whether a run starts with the cache filled. */
  readonly start?: 'warm' | 'cold' | undefined;
}

type Way = readonly [share: number, each: Demand];

/**
 * Nodes of a group. `any` spreads the work evenly, and `key` gives it to the node that owns the key. `replica` is any
 * node but the primary. With `every` and `every replica`, each of these nodes does the whole work, in parallel.
 */
export type Nodes = 'any' | 'key' | 'primary' | 'replica' | 'every' | 'every replica';

/** Builds the parts of a demand. */
export const demand = {
  /** Occupies one of the `servers` of a resource. Use the name under which a run reports the resource. */
  use: (resource: string, servers: number, time: number, more: Use = {}): Demand => ({
    kind: 'use',
    resource,
    servers,
    time,
    ...more,
  }),
  /** Counts against a rate limit or a bandwidth, and takes no time. */
  limit: (resource: string, perSecond: number, more: Limited = {}): Demand => ({
    kind: 'limit',
    resource,
    perSecond,
    ...more,
  }),
  /** Lets time pass. */
  wait: (time: number, perItem = 0): Demand => ({ kind: 'wait', time, perItem }),
  /** Calls a group and waits. The estimate adds the round trip, the links and the pools of the call policy. */
  call: (group: string, more: Called = {}): Demand => ({ kind: 'call', group, ...more }),
  /** Repeats `each` in sequence, `times` times on average. A number below 1 is a probability. */
  times: (times: number, each: Demand): Demand => ({ kind: 'times', times, each }),
  /** Takes one of several branches. If the shares add up to less than 1, the remaining requests take none. */
  oneOf: (ways: readonly Way[]): Demand => ({ kind: 'one of', ways }),
  /**
   * Runs branches in parallel, and waits for `need` of them, by default all. A `need` below 1 is a share. With a `limit`,
   * only so many run at a time, and the time is that of all branches.
   */
  together: (branches: readonly Demand[], need?: number, limit?: number): Demand => ({
    kind: 'together',
    branches,
    need,
    limit,
  }),
  /** Work that the request causes but neither waits for nor depends on, as behind a queue. */
  later: (each: Demand): Demand => ({ kind: 'later', each }),
  /** Work that a node starts by itself, and that is billed as a request, such as a scheduled run. */
  job: (each: Demand): Demand => ({ kind: 'job', each }),
  /** Moves work to other nodes of the same group. By default, it runs on the node that received the request. */
  on: (nodes: Nodes, each: Demand): Demand => ({ kind: 'on', nodes, each }),
  /** Divides the work unevenly among the nodes, as when each node owns whole partitions. */
  partitioned: (busiest: Busiest, each: Demand): Demand => ({ kind: 'partitioned', busiest, each }),
  /** Runs `each` once for up to `size` requests, which wait up to `wait` for each other. Capacity assumes full batches. */
  batch: (size: number, wait: number, each: Demand): Demand => ({ kind: 'batch', size, wait, each }),
  /**
   * Runs `each` if the last call returned null (`missing`) or failed (`failed`). A `failed` branch adds no load, but
   * makes that call optional.
   */
  ifLast: (last: 'missing' | 'failed', each: Demand): Demand => ({ kind: 'if', last, each }),
  /** Describes the response. Without it, the request returns the result of its last call. */
  answer: (answer: Answer): Demand => ({ kind: 'answer', ...answer }),
  /** Ends the request here. */
  end: { kind: 'end' } as Demand,
  /** Ends the request with an error. */
  fail: { kind: 'end', fails: true } as Demand,
  /**
   * Sends bytes to each other node of the group, which sends `responseBytes` back. It takes no time. Unless a model is
   * `scalable`, the cost of its transfer counts as unknown until `perSecond` describes its heartbeats in this way.
   */
  replicate: (bytes: number, responseBytes = 0): Demand => ({ kind: 'replicate', bytes, responseBytes }),
  /** Receives the data of the response from another node of the group; see the trait `carriesResponse`. It takes no time. */
  fetch: { kind: 'fetch' } as Demand,
  /** Adds bytes to the stored data. Inside `on('every', …)`, each node stores them. */
  store: (bytes: number, more: Stored = {}): Demand => ({ kind: 'store', bytes, ...more }),
  /** Reports a look-up in a cache. It has no effect on the load. */
  cache: (cached: Cached): Demand => ({ kind: 'cache', ...cached }),
  /**
   * The request succeeds if this many of `of` nodes are up; `of` defaults to the whole group. Without it, a balanced
   * call needs any one node, and a call to the primary or by key needs that particular node.
   */
  needs: (nodes: number, of?: number): Demand => ({ kind: 'needs', nodes, of }),
  /** Names something that the estimate leaves out, as a noun phrase such as `compaction`. The output lists it with the results that it `affects`. */
  ignores: (what: string, affects?: Affected): Demand => ({ kind: 'ignores', what, affects }),
};

/** The parameters as a demand sees them: delays are means in ns, and node groups are names. */
export type MeansOf<S extends ParamsSpec> = { readonly [K in keyof S]: MeanOf<S[K]> };

type MeanOf<S extends ParamSpec> = S extends { kind: infer K extends keyof MeanOfKind }
  ? MeanOfKind[K]
  : ParamValue<S>;

interface MeanOfKind {
  readonly delay: number;
  readonly delays: (operation: string) => number;
  readonly nodes: readonly string[];
  readonly routes: readonly { readonly group: string; readonly share: number }[];
  /** Returns the demand of the operation's steps. `listed` has the operations with steps of their own. */
  readonly steps: ((operation: string) => Demand) & { readonly listed: readonly string[] };
}

/** A node group, as a demand sees it. */
export interface Sized {
  readonly name: string;
  readonly nodes: number;
  /** See {@link MeansOf}. */
  readonly params: Readonly<Record<string, unknown>>;
}

/**
 * A set of keys that all receive the same load from two sources: the current clients, and other requests such as
 * invalidations.
 */
export interface KeyOverlap {
  /** The number of keys in the set. */
  readonly keys: number;
  /** The share of the current clients' requests for one key. */
  readonly share: number;
  /** The other requests per second for one key. */
  readonly rate: number;
}

/** The work that arrives at a group, and the group's surroundings. */
export interface Load extends Sized {
  readonly operation: string;
  /** `read` or `write` if the scenario declares the operation as such. Otherwise the operation itself. */
  readonly kind: string;
  readonly isRead: boolean;
  /** The `burst` of the call that brought the request, or 0. */
  readonly burst: number;
  /** The share of such requests that their callers send to the primary, from 0 to 1. A sticky caller may stay with any node. */
  readonly primaryShare: number;
  /** Requests per second at the whole group, of the listed operations or kinds, or of all. It is 0 in the first pass. */
  rate(...operations: readonly string[]): number;
  /** Like `rate`, but a batch counts once for each of its items. */
  itemRate(...operations: readonly string[]): number;
  /** Splits `keys` into sets, and returns the rate per key of the selected operations, summed over all clients. */
  rateByKey(isSelected: (operation: string, kind: string) => boolean): readonly KeyOverlap[];
  /** The keys of the clients that caused the request. */
  readonly keys: {
    readonly count: number;
    /** Ranges of equally popular keys: the first key after the range, and the share of the requests for one key. */
    readonly bands: readonly { readonly end: number; readonly each: number }[];
    /** The share of the requests for the keys of each class under `keyClasses`. */
    readonly classes: Readonly<Record<string, number>>;
    /**
     * The hit ratio of an LRU cache with this many entries, by Che's approximation. If entries are also removed, pass
     * the result of `rateByKey` for the removals, and the reads per second.
     */
    hitRatio(
      entries: number,
      removed?: { readonly byKey: readonly KeyOverlap[]; readonly reads: number },
    ): number;
    /**
     * The share of the requests for each of `parts` parts. `hash` assigns a key to a part, and results are cached by its
     * name. Without it, the first part gets the hottest key, and the other keys are spread evenly. `isRough` is true if
     * the keys that were spread evenly are so few that the real shares are likely to differ by several percent.
     */
    spreadOver(
      parts: number,
      hash?: { readonly name: string; partOf(key: number): number },
    ): { readonly shares: readonly number[]; readonly isRough: boolean };
    /** The mean number of runs into which `length` consecutive requests fall, if a repeated key begins a new run. */
    distinctRuns(length: number): number;
    /** Whether each client has a key that no other client uses. */
    readonly areOwn: boolean;
  };
  /** The mean round trip to a group, by default between two nodes of this group. In a burst, the slowest one. */
  roundTrip(group?: string): number;
  /** The mean time of a sync of this group's disk. */
  readonly syncTime: number;
  /** The groups whose models pull their work from this group; see the trait `pullsFrom`. */
  readonly pulledBy: readonly string[];
  /** The number of connections that the pools of all callers can keep open to this group. */
  pooledConnections(): number;
  group(name: string): Sized;
}

/** The key `demand` of a model. */
export interface ModelDemand<P extends ParamsSpec> {
  /** What one request does. */
  request(params: MeansOf<P>, load: Load): Demand;
  /** The group's background work per second, such as scheduled jobs. `load.operation` is `other` for this work. */
  perSecond?(params: MeansOf<P>, load: Load): Demand;
  /** The number of keys over which that work is spread evenly. By default, all of it has the same key. */
  backgroundKeys?(params: MeansOf<P>): number;
}
