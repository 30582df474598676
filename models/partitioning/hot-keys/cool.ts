/**
 * Ends the mitigation of a key that is no longer hot, by merging its parts or dropping its copies.
 *
 * Copies can be dropped immediately, because the key's owner has every write. Parts must be merged first. During a
 * merge, writes go to the owner and reads still query all parts. When the last write to a part has completed, the
 * newest version among the parts is written to the owner. If a shard does not respond, the merge is retried in the
 * next window.
 */
import type { Process } from '../../../src/model/index.js';
import { cooled, track } from './detect.js';
import { readShards, store, versionOf } from './request.js';
import { type Ctx, type HotKey, placesOf, type State, slotOf } from './state.js';

/** Ends the mitigation of the keys that are no longer hot. It is called at the end of each counting window. */
export function coolDown(state: State, ctx: Ctx): void {
  for (const [key, hotKey] of cooled(state, ctx)) {
    if (ctx.params.mitigation === 'split') hotKey.cooling = true;
    else forget(state, key, hotKey, ctx);
  }
  for (const [key, { cooling }] of state.hot) if (cooling) mergeSoon(key, ctx);
}

export const mergeSoon = (key: string, ctx: Ctx): void => ctx.after(0, { kind: 'merge', key });

export function* merge(state: State, key: string, ctx: Ctx): Process {
  const hotKey = state.hot.get(key);
  if (hotKey === undefined || !hotKey.cooling || hotKey.merging || hotKey.writes > 0) return;
  hotKey.merging = true;
  const merged = yield* mergeParts(state, key, hotKey, ctx);
  hotKey.merging = false;
  if (!merged) return;
  forget(state, key, hotKey, ctx);
  ctx.sometimes('the parts of a key are merged');
}

/** Writes the newest version among the parts to the key's owner. Returns false if a shard did not respond. */
function* mergeParts(state: State, key: string, hotKey: HotKey, ctx: Ctx): Process<boolean> {
  const places = placesOf(state, key, hotKey, ctx);
  const { newest, each } = yield* readShards(state, places, ctx);
  if ('error' in newest) return false;
  if (versionOf(newest) === versionOf(each[0]!)) return true;
  return (yield* store(state, [places[0]!], newest.cell!, ctx)) === undefined;
}

function forget(state: State, key: string, hotKey: HotKey, ctx: Ctx): void {
  const { mitigation, processes } = ctx.params;
  state.hot.delete(key);
  track(state, ctx);
  if (mitigation === 'split' || mitigation === 'copy') dropOthers(state, key, hotKey, ctx);
  for (let process = 0; process < processes; process++) state.cache.delete(slotOf(process, key));
  ctx.measure('cooled', ctx.monotonicClock() - hotKey.hotAt);
  ctx.count('keys cooled down');
  ctx.sometimes('a key cools down');
}

/**
 * Drops a key's parts or copies on all shards except the owner. It does nothing while a read is in progress, because
 * that read may have queried the owner before the merge and would then miss the newest version.
 */
export function dropOthers(state: State, key: string, hotKey: HotKey, ctx: Ctx): void {
  if (hotKey.reads > 0) return;
  for (const place of placesOf(state, key, hotKey, ctx).slice(1))
    ctx.send(place.to, { kind: 'drop', key: place.key });
}
