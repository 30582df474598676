/** The state and the messages of one node of a cache. */
import type {
  CallResult,
  Context,
  Duration,
  Json,
  NodeId,
  Request,
  RequestSpec,
} from '../../../src/model/index.js';
import { keyInData } from '../../kit/key-value.js';
import { type Refill, refillOf } from '../refill.js';
import { type Behaviour, StartedCache } from '../start.js';
import type { measures, patternParams } from './params.js';

/** A response to cache. `took` is the duration of its fetch, or `null` if it comes from a write. */
export interface Item {
  readonly result: CallResult;
  readonly took: Duration | null;
}

/** The latest write of a key that the store has not confirmed, and the number of writes that it coalesces. */
interface Unflushed {
  request: RequestSpec;
  writes: number;
}

/** Determines which nodes cache a key. */
export interface Placement {
  /** The nodes that may cache the key, and so must be notified of writes to it. */
  holders(key: Json): readonly NodeId[];
  /** The nodes that receive the values that this node fetches, including this node. */
  replicas(key: Json): readonly NodeId[];
  /** Time after a node starts during which it looks for a missing key on the replicas before it fetches from the store. */
  readonly warmFor: Duration;
  readonly sharding?: Behaviour['sharding'];
}

/** The state of a cache node. The maps are keyed by {@link entryNameOf}, and times are on the node's monotonic clock. */
export interface State {
  readonly placement: Placement;
  readonly entries: StartedCache<Item & { readonly storedAt: Duration }>;
  /** Set if the node has a plain hit ratio, and has begun empty. */
  readonly refill: Refill | undefined;
  readonly leases: Map<Json, number>;
  /** The expiry time of each key's fetch lock. */
  readonly locks: Map<Json, Duration>;
  /** The writes that the store has not confirmed yet. Defined only with `writePolicy: behind`. */
  readonly unflushed: Map<Json, Unflushed> | undefined;
  /** Keys whose flush is due and not confirmed yet. */
  readonly overdue: Set<Json>;
}

/** A write to a key. The entry is set to `value` if there is one, and is dropped otherwise. */
export type Change = { readonly name: Json } | { readonly name: Json; readonly value: Json };

export interface Caching {
  params: typeof patternParams;
  state: State;
  messages:
    | Request
    | { readonly kind: 'event'; readonly change: Change }
    | { readonly kind: 'event-due'; readonly to: NodeId; readonly change: Change }
    | { readonly kind: 'copy'; readonly name: Json; readonly item: Item; readonly lease: number }
    | { readonly kind: 'refresh'; readonly name: Json; readonly request: RequestSpec }
    | { readonly kind: 'flush'; readonly name: Json };
  measures: keyof typeof measures;
  conditions: 'a read hits' | 'a fill has lost its lease';
}

/** The context of a cache node. `Omit` makes the type structural, so that models with more parameters can pass theirs. */
export type Ctx = Omit<Context<Caching>, 'work'>;

export const createState = (ctx: Ctx, prepared: unknown, placement = unsharded(ctx)): State => ({
  placement,
  entries: createEntries(ctx, prepared, placement),
  refill: refillOf(prepared, ctx, placement.sharding && placement.sharding.replicas / ctx.members.length),
  leases: new Map(),
  locks: new Map(),
  unflushed: ctx.params.writePolicy === 'behind' ? new Map() : undefined,
  overdue: new Set(),
});

/** With xfetch, about one read in 160,000 refreshes an entry this many fetch durations early. */
const XFETCH_REACH = 12;

const createEntries = (ctx: Ctx, prepared: unknown, { sharding }: Placement): State['entries'] =>
  new StartedCache(
    {
      settings: ctx.params,
      idleMax: Infinity,
      refreshAhead: ctx.params.refreshAhead,
      holdOff: ctx.params.holdOff,
      sharding,
      placeOf: (key) => (typeof key === 'number' ? { space: '', key } : undefined),
      nameOf: ({ key }) => key,
      renews: ({ expiresAt }, at) => expiresAt - at < ctx.params.refreshAhead,
      ttlOf: (_value, ttl) => ttl!,
      earlyBy: ({ took }) =>
        ctx.params.stampede === 'xfetch' ? XFETCH_REACH * ctx.params.beta * (took ?? 0) : 0,
      restore: ({ value, storedAt, expiresAt }) => ({
        value: { result: value.result, took: value.took, storedAt },
        expiresAt,
      }),
    },
    ctx,
    prepared,
  );

/** The placement without a partitioner, in which any node can cache any key. */
const unsharded = (ctx: Ctx): Placement => ({
  holders: () => runningMembers(ctx),
  replicas: () => [ctx.self],
  warmFor: 0,
});

/**
 * Returns the nodes that have started, in a group that changes size. A node may hold entries before callers know it.
 */
function runningMembers(ctx: Ctx): readonly NodeId[] {
  const instances = ctx.controlPlane().deployment(ctx.groupName(ctx.self))?.instances();
  return (
    instances?.flatMap(({ node, phase }) => (phase === 'pending' || phase === 'starting' ? [] : node)) ??
    ctx.members
  );
}

/** The name of a key's entry. Unversioned keys use version 0. */
export const entryNameOf = (key: Json = null, version = 0): Json =>
  keyInData(version === 0 ? key : [key, version]);

export const isRead = ({ f }: RequestSpec, { params: { cachedOperations: reads }, kinds }: Ctx): boolean =>
  reads.length > 0 ? kinds.isIn(reads, f) : kinds.isRead(f) || f === 'request';

/** Whether the operation simply overwrites the key with the request's value, unlike `cas` or `append`. */
export const isSet = ({ f }: RequestSpec, { params: { setOperations: sets }, kinds }: Ctx): boolean =>
  kinds.kindOf(f) === 'write' || f === 'put' || f === 'set' || sets.includes(f);

/** Most keys were never written, so their entries share one result. */
const OK_NULL: CallResult = { ok: true, value: null, degraded: false };

export const ok = (value: Json = null): CallResult =>
  value === null ? OK_NULL : { ok: true, value, degraded: false };
