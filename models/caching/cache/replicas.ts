/** Requests between the nodes of a cache: applying a change, granting a lease, and sharing an entry. */
import {
  type CallResult,
  type Json,
  MILLISECOND,
  type NodeId,
  type Process,
  type Request,
  type RequestSpec,
} from '../../../src/model/index.js';
import { applyChange, fill, leaseOf, NO_LEASE } from './entries.js';
import { type Change, type Ctx, type Item, ok, type State } from './state.js';

/** The call policy for requests to replicas during a miss. The timeout is short, because the client is waiting. */
const SHORT_TIMEOUT = { timeout: 50 * MILLISECOND };

/** A cache entry with its remaining time to live, which is `null` if the entry never expires. */
type Shared = Item & { readonly left: number | null };

/** Responds to a request from another node of the cache. Returns false for all other requests. */
export function respondToPeer(state: State, request: Request, ctx: Ctx): boolean {
  const { f, key: name = null, value } = request;
  if (f === 'peer-lease') ctx.ok(request, leaseOf(state, name, ctx));
  else if (f === 'peer-read') ctx.ok(request, sharedEntry(state, name, ctx) as Json);
  else if (f === 'peer-invalidate') {
    applyChange(state, value as Change, ctx);
    ctx.ok(request, null);
  } else return false;
  return true;
}

function sharedEntry({ entries }: State, name: Json, ctx: Ctx): Shared | null {
  const entry = entries.get(name);
  if (entry === undefined) return null;
  return {
    ...entry.value,
    left: entry.expiresAt === Infinity ? null : entry.expiresAt - ctx.monotonicClock(),
  };
}

/** Sends a request to the given nodes, and returns their responses in order. `own` is this node's response. */
function* sendToAll(
  nodes: readonly NodeId[],
  request: RequestSpec,
  own: Json,
  ctx: Ctx,
  policy = {},
): Process<readonly CallResult[]> {
  const calls = nodes.filter((to) => to !== ctx.self).map((to) => ({ to, request, policy }));
  const results = calls.length === 0 ? [] : yield* ctx.callAll(calls);
  return results.toSpliced(nodes.indexOf(ctx.self), 0, ok(own));
}

/**
 * Applies a change on all nodes that hold the key. Returns false if some node may still hold the old entry. A crashed
 * node counts as updated, because it restarts with an empty cache.
 */
export function* changeAll(state: State, key: Json, change: Change, ctx: Ctx): Process<boolean> {
  applyChange(state, change, ctx);
  const results = yield* sendToAll(
    state.placement.holders(key),
    { f: 'peer-invalidate', key, value: change },
    null,
    ctx,
  );
  return results.every((each) => each.ok || each.code === 'refused');
}

/** Obtains a lease on the key from each replica. Call this before the fetch starts, so that later writes revoke the leases. */
export function* takeLeases(state: State, key: Json, name: Json, ctx: Ctx): Process<readonly number[]> {
  if (!ctx.params.leases) return [];
  const own = leaseOf(state, name, ctx);
  const results = yield* sendToAll(
    state.placement.replicas(key),
    { f: 'peer-lease', key: name },
    own,
    ctx,
    SHORT_TIMEOUT,
  );
  return results.map((each) => (each.ok ? (each.value as number) : NO_LEASE));
}

export function fillAll(
  state: State,
  key: Json,
  name: Json,
  item: Item,
  leases: readonly number[],
  ctx: Ctx,
): void {
  state.placement.replicas(key).forEach((to, i) => {
    const lease = leases[i] ?? NO_LEASE;
    if (to === ctx.self) fill(state, name, item, lease, ctx);
    else ctx.send(to, { kind: 'copy', name, item, lease });
  });
}

/** Copies the entry from a replica, if one has it (Nishtala et al., §4.3). The copy expires with the original. */
export function* warm(state: State, key: Json, name: Json, ctx: Ctx): Process {
  const results = yield* sendToAll(
    state.placement.replicas(key),
    { f: 'peer-read', key: name },
    null,
    ctx,
    SHORT_TIMEOUT,
  );
  const [shared] = results.flatMap((each) =>
    each.ok && each.value !== null ? [each.value as unknown as Shared] : [],
  );
  if (shared !== undefined) fill(state, name, shared, NO_LEASE, ctx, shared.left ?? Infinity);
}
