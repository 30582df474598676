/** Serves a read from the key's owner, from all its parts, from one copy, from a concurrent read, or from a cache. */
import type { Process, Request } from '../../../src/model/index.js';
import { dropOthers } from './cool.js';
import { ask, copyTo, type Found, store, versionOf } from './request.js';
import { firstMissed } from './staleness.js';
import {
  type Ctx,
  type Heat,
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
  const heat = state.hot.get(key);
  const mitigation = heat === undefined ? 'none' : ctx.params.mitigation;
  const slot = slotOf(processOf(request, ctx), key);
  const answer = (found: Found, mayMiss: boolean) =>
    respondToRead(state, request, key, since, found, mayMiss, ctx);
  switch (mitigation) {
    case 'none':
      return answer(yield* fromOwner(state, key, ctx), false);
    case 'split':
      return answer(yield* fromParts(state, key, heat!, ctx), false);
    case 'copy':
      return answer(yield* fromCopy(state, key, heat!, ctx), !waitForCopies);
    case 'coalesce':
      // Concurrent reads of the key in this process share one response, which may be stale for the later reads.
      return answer(yield* ctx.share(slot, () => fromOwner(state, key, ctx)), true);
    case 'near-cache':
      return answer(yield* throughCache(state, key, slot, ctx), true);
  }
}

function* fromOwner(state: State, key: string, ctx: Ctx): Process<Found> {
  return (yield* ask(state, [ownerOf(state, key)], ctx)).newest;
}

function* throughCache(state: State, key: string, slot: string, ctx: Ctx): Process<Found> {
  const now = ctx.monotonicClock();
  const kept = state.cache.get(slot);
  if (kept !== undefined && kept.until > now) return kept;
  const found = yield* fromOwner(state, key, ctx);
  if ('cell' in found) state.cache.set(slot, { cell: found.cell, until: now + ctx.params.ttl });
  return found;
}

/**
 * Returns the newest cell of all parts. During a merge, a newer cell found in a part is first written to the owner,
 * because later reads may query only the owner, and a write that timed out may reach a part at any time.
 */
function* fromParts(state: State, key: string, heat: Heat, ctx: Ctx): Process<Found> {
  const places = placesOf(state, key, heat, ctx);
  const { newest, each } = yield* askHot(state, key, heat, places, ctx);
  if (!heat.cooling || !('cell' in newest) || versionOf(newest) === versionOf(each[0]!)) return newest;
  return (yield* store(state, [places[0]!], newest.cell!, ctx)) ?? newest;
}

/**
 * Reads parts or copies of a hot key. They are not dropped while such a read is in progress, because a write that timed
 * out could arrive after the drop and be mistaken for the newest version.
 */
function* askHot(
  state: State,
  key: string,
  heat: Heat,
  places: readonly Place[],
  ctx: Ctx,
): ReturnType<typeof ask> {
  heat.reads += 1;
  const found = yield* ask(state, places, ctx);
  heat.reads -= 1;
  if (state.hot.get(key) !== heat) dropOthers(state, key, heat, ctx);
  return found;
}

/**
 * Reads one copy of a hot key. If so configured, it does so only while all copies are equal. An empty copy is filled
 * from the owner.
 */
function* fromCopy(state: State, key: string, heat: Heat, ctx: Ctx): Process<Found> {
  if (ctx.params.cleanReads && !isClean(state, key)) return yield* fromOwner(state, key, ctx);
  const places = placesOf(state, key, heat, ctx);
  const chosen = places[Math.floor(ctx.random() * places.length)]!;
  const { newest } = yield* askHot(state, key, heat, [chosen], ctx);
  if (chosen === places[0] || !('cell' in newest) || newest.cell !== undefined) return newest;
  return yield* fill(state, key, chosen, ctx);
}

/**
 * Fills a copy with the owner's cell, unless a write was in progress when the owner was read. A write that began before
 * the key was hot goes only to the owner, and may complete after that read. Later writes also reach the copy.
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
