/**
 * Versioned keys: an entry is cached under its key and the key's current version, and each write sets a new version.
 * A slow fill is therefore stored under a name that no later read uses. Versions are random, because a lost counter
 * would repeat.
 */
import type { Json, Process } from '../../../src/model/index.js';
import type { Ctx } from './state.js';

const storeOf = ({ params: { versionStore: versions, upstream: store } }: Ctx) =>
  versions.length > 0 ? versions : store;
const keyOf = (key: Json): string => `version of ${JSON.stringify(key)}`;

/** Returns the key's version: 0 without versioned keys, and `undefined` if the version store does not respond. */
export function* versionOf(key: Json, ctx: Ctx): Process<number | undefined> {
  if (ctx.params.invalidation !== 'versioned-keys') return 0;
  const result = yield* ctx.call(storeOf(ctx), { f: 'read', key: keyOf(key) });
  if (!result.ok) return undefined;
  return typeof result.value === 'number' ? result.value : yield* newVersion(key, ctx);
}

/** Returns `undefined` if the new version may not have been stored. */
export function* newVersion(key: Json, ctx: Ctx): Process<number | undefined> {
  const value = 1 + Math.floor(ctx.random() * 2 ** 48);
  const ask = { f: 'write', key: keyOf(key), value };
  // This write needs its own identity. With the request's identity, the store would discard a retry's version as a
  // duplicate.
  const stored = yield* ctx.share(`version ${value}`, () => ctx.call(storeOf(ctx), ask));
  return stored.ok ? value : undefined;
}
