/**
 * Versioned keys: an entry is cached under its key and the key's current version, and each write sets a new version.
 * A value from a slow fetch is therefore stored under an old version, which no later read uses. Versions are random
 * numbers, because a counter would repeat old versions if the version store lost it.
 */
import type { Json, Process } from '../../../src/model/index.js';
import type { Ctx } from './state.js';

const storeOf = ({ params: { versionStore: versions, upstream: store } }: Ctx) =>
  versions.length > 0 ? versions : store;

const PREFIX = 'version of ';

/**
 * The key under which the version of `key` is stored. A key that already has the prefix is not quoted again: if the version
 * store calls the cache, its escapes would otherwise double in each round of that loop.
 */
const keyOf = (key: Json): string =>
  PREFIX + (typeof key === 'string' && key.startsWith(PREFIX) ? key : JSON.stringify(key));

export const isVersioned = ({ params }: Ctx): boolean => params.invalidation === 'versioned-keys';

/** Returns the version of a versioned key, or `undefined` if the version store does not respond. */
export function* versionOf(key: Json, ctx: Ctx): Process<number | undefined> {
  const result = yield* ctx.call(storeOf(ctx), { f: 'read', key: keyOf(key) });
  if (!result.ok) return undefined;
  return typeof result.value === 'number' ? result.value : yield* newVersion(key, ctx);
}

/** Writes a new version of the key to the version store and returns it. Returns `undefined` if the write is not confirmed. */
export function* newVersion(key: Json, ctx: Ctx): Process<number | undefined> {
  const value = 1 + Math.floor(ctx.random() * 2 ** 48);
  const write = { f: 'write', key: keyOf(key), value };
  // `ctx.share` gives this write its own request id. If it used the id of the incoming request, the store would discard
  // the new version from a retry as a duplicate.
  const stored = yield* ctx.share(`version ${value}`, () => ctx.call(storeOf(ctx), write));
  return stored.ok ? value : undefined;
}
