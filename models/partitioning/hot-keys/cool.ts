/**
 * Ends the mitigation of a key that is no longer hot: merges its parts at its owner, or drops its copies.
 *
 * Copies can be dropped immediately, because the owner has every write. Parts must be merged first. During a merge,
 * writes go to the owner and reads still query all parts. When the last write to a part has completed, the newest cell
 * of all parts is written to the owner. If a shard does not respond, the merge is retried in the next window.
 */
import type { Process } from '../../../src/model/index.js';
import { cooled, track } from './detect.js';
import { ask, store, versionOf } from './request.js';
import { type Ctx, type Heat, placesOf, type State, slotOf } from './state.js';

/** Called at the end of each window. */
export function coolDown(state: State, ctx: Ctx): void {
  for (const [key, heat] of cooled(state, ctx)) {
    if (ctx.params.mitigation === 'split') heat.cooling = true;
    else forget(state, key, heat, ctx);
  }
  for (const [key, { cooling }] of state.hot) if (cooling) mergeSoon(key, ctx);
}

export const mergeSoon = (key: string, ctx: Ctx): void => ctx.after(0, { kind: 'merge', key });

export function* merge(state: State, key: string, ctx: Ctx): Process {
  const heat = state.hot.get(key);
  if (heat === undefined || !heat.cooling || heat.merging || heat.writes > 0) return;
  heat.merging = true;
  const merged = yield* mergeParts(state, key, heat, ctx);
  heat.merging = false;
  if (!merged) return;
  forget(state, key, heat, ctx);
  ctx.sometimes('the parts of a key are merged');
}

/** Returns whether the owner has the newest cell of all parts. */
function* mergeParts(state: State, key: string, heat: Heat, ctx: Ctx): Process<boolean> {
  const places = placesOf(state, key, heat, ctx);
  const { newest, each } = yield* ask(state, places, ctx);
  if ('error' in newest) return false;
  if (versionOf(newest) === versionOf(each[0]!)) return true;
  return (yield* store(state, [places[0]!], newest.cell!, ctx)) === undefined;
}

function forget(state: State, key: string, heat: Heat, ctx: Ctx): void {
  const { mitigation, processes } = ctx.params;
  state.hot.delete(key);
  track(state, ctx);
  if (mitigation === 'split' || mitigation === 'copy') dropOthers(state, key, heat, ctx);
  for (let process = 0; process < processes; process++) state.cache.delete(slotOf(process, key));
  ctx.measure('cooled', ctx.monotonicClock() - heat.hotAt);
  ctx.count('keys cooled down');
  ctx.sometimes('a key cools down');
}

/**
 * Drops the parts or copies at other shards, once no earlier read is in progress: such a read may have queried the owner
 * before the merge, and must not find a part empty after it.
 */
export function dropOthers(state: State, key: string, heat: Heat, ctx: Ctx): void {
  if (heat.reads > 0) return;
  for (const place of placesOf(state, key, heat, ctx).slice(1))
    ctx.send(place.to, { kind: 'drop', key: place.key });
}
