/** Updates the entries of one node. For leases and hold-offs, see Nishtala et al., NSDI 2013, §3.2.1 and §4.3. */
import type { Json } from '../../../src/model/index.js';
import { hasPlainRatio } from '../plain-ratio.js';
import { type Change, type Ctx, type Item, ok, type State } from './state.js';

export const NO_LEASE = 0;

/**
 * Returns the lease for a key. Misses share one lease until a fill or a write ends it. Lease numbers are random, so
 * that a lease from before a restart is rejected.
 */
export function leaseOf({ leases }: State, name: Json, ctx: Ctx): number {
  if (!ctx.params.leases) return NO_LEASE;
  if (!leases.has(name)) leases.set(name, 1 - ctx.random());
  return leases.get(name)!;
}

/** Stores a fetched response, unless its lease was revoked or the fetch began before the key's `holdOff` period ended. */
export function fill(state: State, name: Json, item: Item, lease: number, ctx: Ctx, ttl?: number): void {
  if (hasPlainRatio(ctx.params)) {
    state.refill?.fill(name as number);
    return;
  }
  if (ctx.params.leases && state.leases.get(name) !== lease) {
    ctx.sometimes('a fill has lost its lease');
    return;
  }
  if (state.entries.isHeldOff(name, item.took ?? 0)) return;
  if (state.leases.size > 0) state.leases.delete(name);
  put(state, name, item, ctx, ttl);
}

export function applyChange(state: State, change: Change, ctx: Ctx): void {
  state.leases.delete(change.name);
  state.entries.changed(change.name);
  if ('value' in change) put(state, change.name, { result: ok(change.value), took: null }, ctx);
  else state.entries.delete(change.name);
}

function put(
  { entries }: State,
  name: Json,
  { result, took }: Item,
  ctx: Ctx,
  maxTtl = ctx.params.ttl,
): void {
  const isNegative = !result.ok || result.value === null;
  const ttl = isNegative ? Math.min(maxTtl, ctx.params.negativeTtl) : maxTtl;
  if (ttl <= 0) entries.delete(name);
  else if (!entries.set(name, { result, took, storedAt: ctx.monotonicClock() }, { ttl }))
    ctx.count('refused');
}
