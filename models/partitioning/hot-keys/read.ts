/** Serves reads. A read of a hot key uses the configured mitigation, and any other read goes to the key's owner. */
import type { Process, Request } from '../../../src/model/index.js';
import { dropOthers } from './cool.js';
import { copyTo, type Found, readShards, store, versionOf } from './request.js';
import { firstMissed } from './staleness.js';
import {
  type Ctx,
  type HotKey,
  isClean,
  ownerOf,
  type Place,
  placesOf,
  processOf,
  type State,
  slotOf,
} from './state.js';

export function* read(state: State, request: Request, key: string, ctx: Ctx): Process {
  const since = ctx.monotonicClock();
  const { waitForCopies } = ctx.params;
  const hotKey = state.hot.get(key);
  const mitigation = hotKey === undefined ? 'none' : ctx.params.mitigation;
  const slot = slotOf(processOf(request, ctx), key);
  const respond = (found: Found, mayMiss: boolean) =>
    respondToRead(state, request, key, since, found, mayMiss, ctx);
  switch (mitigation) {
    case 'none':
      return respond(yield* fromOwner(state, key, ctx), false);
    case 'split':
      return respond(yield* fromParts(state, key, hotKey!, ctx), false);
    case 'copy':
      return respond(yield* fromCopy(state, key, hotKey!, ctx), !waitForCopies);
    case 'coalesce':
      // Concurrent reads of the key in this process share one response, which may be stale for the later reads.
      return respond(yield* ctx.share(slot, () => fromOwner(state, key, ctx)), true);
    case 'near-cache':
      return respond(yield* throughCache(state, key, slot, ctx), true);
  }
}

function* fromOwner(state: State, key: string, ctx: Ctx): Process<Found> {
  return (yield* readShards(state, [ownerOf(state, key)], ctx)).newest;
}

function* throughCache(state: State, key: string, slot: string, ctx: Ctx): Process<Found> {
  const now = ctx.monotonicClock();
  const cached = state.cache.get(slot);
  if (cached !== undefined && cached.until > now) return cached;
  const found = yield* fromOwner(state, key, ctx);
  if ('cell' in found) state.cache.set(slot, { cell: found.cell, until: now + ctx.params.ttl });
  return found;
}

/**
 * Reads all parts of a split key and returns the newest version. During a merge, that version is first written to the
 * owner, because later reads may query only the owner. This is needed because a write that timed out can still reach
 * a part at any time.
 */
function* fromParts(state: State, key: string, hotKey: HotKey, ctx: Ctx): Process<Found> {
  const places = placesOf(state, key, hotKey, ctx);
  const { newest, each } = yield* readHotKey(state, key, hotKey, places, ctx);
  if (!hotKey.cooling || !('cell' in newest) || versionOf(newest) === versionOf(each[0]!)) return newest;
  return (yield* store(state, [places[0]!], newest.cell!, ctx)) ?? newest;
}

/**
 * Reads parts or copies of a hot key. They are not dropped while such a read is in progress, because a write that timed
 * out could arrive after the drop and be mistaken for the newest version.
 */
function* readHotKey(
  state: State,
  key: string,
  hotKey: HotKey,
  places: readonly Place[],
  ctx: Ctx,
): ReturnType<typeof readShards> {
  hotKey.reads += 1;
  const found = yield* readShards(state, places, ctx);
  hotKey.reads -= 1;
  if (state.hot.get(key) !== hotKey) dropOthers(state, key, hotKey, ctx);
  return found;
}

/**
 * Reads a random copy of a hot key. With `cleanReads`, it reads from the owner instead whenever the copies may
 * differ. An empty copy is filled from the owner.
 */
function* fromCopy(state: State, key: string, hotKey: HotKey, ctx: Ctx): Process<Found> {
  if (ctx.params.cleanReads && !isClean(state, key)) return yield* fromOwner(state, key, ctx);
  const places = placesOf(state, key, hotKey, ctx);
  const chosen = places[Math.floor(ctx.random() * places.length)]!;
  const { newest } = yield* readHotKey(state, key, hotKey, [chosen], ctx);
  if (chosen === places[0] || !('cell' in newest) || newest.cell !== undefined) return newest;
  return yield* fill(state, key, chosen, ctx);
}

/**
 * Reads a key from its owner and stores the result in an empty copy. The result is not stored if a write was in
 * progress. That write may have begun before the key became hot, in which case it would never reach the copy.
 */
function* fill(state: State, key: string, place: Place, ctx: Ctx): Process<Found> {
  const clean = isClean(state, key);
  const found = yield* fromOwner(state, key, ctx);
  if (clean && 'cell' in found && found.cell !== undefined) copyTo(state, place, found.cell, ctx);
  return found;
}

function respondToRead(
  state: State,
  request: Request,
  key: string,
  since: number,
  found: Found,
  mayMiss: boolean,
  ctx: Ctx,
): void {
  if ('error' in found) {
    ctx.respond(request, found);
    return;
  }
  const acknowledged = state.acknowledged.get(key);
  if (acknowledged !== undefined) {
    const missed = firstMissed(acknowledged, versionOf(found), since);
    ctx.measure('stale', missed !== undefined);
    if (missed !== undefined) ctx.measure('staleness', since - missed);
    if (!mayMiss) {
      state.reads.strict += 1;
      if (missed !== undefined) state.reads.missed += 1;
    }
  }
  ctx.ok(request, found.cell?.[1] ?? null);
}
