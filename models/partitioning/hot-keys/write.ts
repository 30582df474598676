/** Serves writes. A write goes to the key's owner, to one part of a split key, or to all copies of a copied key. */
import type { Process, Request } from '../../../src/model/index.js';
import type { Cell } from '../shard.js';
import { mergeSoon } from './cool.js';
import { copyTo, type Stored, store } from './request.js';
import { noteWrite } from './staleness.js';
import { type Ctx, type HotKey, ownerOf, placesOf, processOf, type State, slotOf } from './state.js';

export function* write(state: State, request: Request, key: string, ctx: Ctx): Process {
  const version = Math.max(state.version + 1, ctx.wallClock());
  state.version = version;
  const cell: Cell = [version, request.value ?? null];
  state.writing.set(key, (state.writing.get(key) ?? 0) + 1);
  const failure = yield* put(state, key, cell, ctx);
  const left = state.writing.get(key)! - 1;
  if (left === 0) state.writing.delete(key);
  else state.writing.set(key, left);
  const unknownWrite = state.unknownWrite.get(key) ?? 0;
  if (failure !== undefined) {
    state.unknownWrite.set(key, Math.max(unknownWrite, version));
    // Report an unknown outcome, because some shards may have stored the write despite the failure.
    ctx.unknown(request, failure.error);
    return;
  }
  if (version > unknownWrite) state.unknownWrite.delete(key);
  // Only the cache of the writing process is invalidated.
  state.cache.delete(slotOf(processOf(request, ctx), key));
  noteWrite(state.acknowledged, key, version, ctx.monotonicClock());
  ctx.ok(request, request.value ?? null);
}

/** Writes a hot key to all its copies or to one of its parts, and any other key to its owner. Returns the error, if any. */
function* put(state: State, key: string, cell: Cell, ctx: Ctx): Stored {
  const hotKey = state.hot.get(key);
  const { mitigation } = ctx.params;
  if (hotKey !== undefined && mitigation === 'copy') return yield* toCopies(state, key, hotKey, cell, ctx);
  if (hotKey !== undefined && mitigation === 'split' && !hotKey.cooling)
    return yield* toPart(state, key, hotKey, cell, ctx);
  return yield* store(state, [ownerOf(state, key)], cell, ctx);
}

function* toPart(state: State, key: string, hotKey: HotKey, cell: Cell, ctx: Ctx): Stored {
  const parts = placesOf(state, key, hotKey, ctx);
  hotKey.writes += 1;
  const failure = yield* store(state, [parts[Math.floor(ctx.random() * parts.length)]!], cell, ctx);
  hotKey.writes -= 1;
  if (hotKey.cooling) mergeSoon(key, ctx);
  return failure;
}

function* toCopies(state: State, key: string, hotKey: HotKey, cell: Cell, ctx: Ctx): Stored {
  const { waitForCopies, cleanReads } = ctx.params;
  const places = placesOf(state, key, hotKey, ctx);
  const others = places.slice(1);
  if (!waitForCopies) for (const place of others) copyTo(state, place, cell, ctx);
  if (waitForCopies && !cleanReads) return yield* store(state, places, cell, ctx);
  const failure = yield* store(state, [ownerOf(state, key)], cell, ctx);
  if (failure !== undefined || !waitForCopies) return failure;
  return yield* store(state, others, cell, ctx);
}
