/** Implements write-around, write-through and write-behind, and the invalidation that follows a write. */

import {
  type CallResult,
  isWrite,
  type Json,
  keysOf,
  microOpsOf,
  type Process,
  type Request,
  type RequestSpec,
  TXN,
  unknownOutcome,
} from '../../../src/model/index.js';
import { cacheHits } from '../api.js';
import { hasPlainRatio } from '../plain-ratio.js';
import { applyChange } from './entries.js';
import { fetch } from './read.js';
import { changeAll } from './replicas.js';
import { type Change, type Ctx, entryNameOf, isSet, ok, type State } from './state.js';
import { isVersioned, newVersion, versionOf } from './versions.js';

const UNCONFIRMED: CallResult = {
  ok: false,
  status: 'unknown',
  error: unknownOutcome('the invalidation was not confirmed'),
};

/** The resource that reports the write-behind backlog. A write counts as queued only once its flush is due. */
const BUFFER = { name: 'write-behind buffer' };

const UNFLUSHED: CallResult = {
  ok: false,
  status: 'failed',
  error: 'an earlier write of this key has not been flushed to the store yet',
};

export function* write(state: State, spec: RequestSpec, request: Request, ctx: Ctx): Process<CallResult> {
  if (hasPlainRatio(ctx.params)) return yield* ctx.call(ctx.params.upstream, spec);
  if (spec.f === TXN && Array.isArray(spec.value)) return yield* transact(state, spec, ctx);
  const name = entryNameOf(spec.key);
  const earlier = state.unflushed?.get(name);
  if (state.unflushed === undefined || !isSet(spec, ctx)) {
    if (earlier === undefined) return yield* writeToStore(state, spec, ctx);
    return UNFLUSHED;
  }
  state.unflushed.set(name, { request: spec, writes: (earlier?.writes ?? 0) + 1 });
  if (earlier === undefined) ctx.after(ctx.params.flushAfter, { kind: 'flush', name });
  ctx.emit(cacheHits, { request: { ...request, f: 'write' }, value: spec.value ?? null, age: 0, took: null });
  return ok();
}

/** Sends a transaction directly to the store, and then invalidates each key that the transaction writes. */
function* transact(state: State, request: RequestSpec, ctx: Ctx): Process<CallResult> {
  if (keysOf(request).some((key) => state.unflushed?.has(entryNameOf(key)))) return UNFLUSHED;
  let outcome = yield* ctx.call(ctx.params.upstream, request);
  if (ctx.params.invalidation === 'ttl' || !(outcome.ok || outcome.status === 'unknown')) return outcome;
  for (const key of keysOf({ ...request, value: microOpsOf(request).filter(isWrite) }))
    if (!(yield* invalidate(state, key, { name: entryNameOf(key) }, false, ctx)).ok) outcome = UNCONFIRMED;
  return outcome;
}

/** Sends the last write of a key to the store. At most one flush per key is in progress at a time. */
export function* flush(state: State, name: Json, ctx: Ctx): Process {
  const unflushed = state.unflushed!;
  const { request, writes } = unflushed.get(name)!;
  const { overdue } = state;
  const meter = ctx.meter(BUFFER);
  if (!overdue.has(name)) meter.offered();
  meter.queued(overdue.add(name).size);
  const result = yield* writeToStore(state, request, ctx);
  const latest = unflushed.get(name)!;
  if (result.ok || result.status === 'no') {
    latest.writes -= writes;
    overdue.delete(name);
    meter.completed();
    meter.queued(overdue.size);
  }
  if (latest.writes === 0) unflushed.delete(name);
  else ctx.after(ctx.params.flushAfter, { kind: 'flush', name });
}

function* writeToStore(state: State, request: RequestSpec, ctx: Ctx): Process<CallResult> {
  const { upstream: store, writePolicy: writes, leases, invalidation, cachedOperations: reads } = ctx.params;
  const { key = null, value = null } = request;
  const result = yield* ctx.call(store, request);
  if (!result.ok && result.status !== 'unknown') return result;
  const caches = writes !== 'around' && result.ok && !result.degraded;
  // With leases or versioned keys, cache the result of a new read instead of the written value. Responses to concurrent
  // writes can arrive out of order, so only a read shows which write the store applied last. Operations such as `append`
  // also need the read, because the request does not contain the resulting value.
  const readsBack = caches && (leases || invalidation === 'versioned-keys' || !isSet(request, ctx));
  const change = caches && !readsBack ? { name: entryNameOf(key), value } : { name: entryNameOf(key) };
  if (invalidation !== 'ttl') {
    const done = yield* invalidate(state, key, change, writes !== 'around', ctx);
    if (!done.ok) return done;
  } else if (writes !== 'around') applyChange(state, change, ctx);
  const version = !readsBack ? undefined : isVersioned(ctx) ? yield* versionOf(key, ctx) : 0;
  if (version !== undefined)
    yield* fetch(state, { f: reads[0] ?? 'read', key }, entryNameOf(key, version), ctx);
  return result;
}

/**
 * Propagates a change to the nodes that hold the key. If `localFirst` is true, this node applies the change immediately,
 * even with `invalidation: event`.
 */
export function* invalidate(
  state: State,
  key: Json,
  change: Change,
  localFirst: boolean,
  ctx: Ctx,
): Process<CallResult> {
  const { invalidation, eventDelay, eventLoss } = ctx.params;
  if (hasPlainRatio(ctx.params)) return ok();
  if (invalidation === 'versioned-keys')
    return (yield* newVersion(key, ctx)) === undefined ? UNCONFIRMED : ok();
  if (invalidation !== 'event') return (yield* changeAll(state, key, change, ctx)) ? ok() : UNCONFIRMED;
  for (const to of state.placement.holders(key)) {
    if (localFirst && to === ctx.self) applyChange(state, change, ctx);
    else if (ctx.random() >= eventLoss) ctx.after(eventDelay(), { kind: 'event-due', to, change });
  }
  return ok();
}
