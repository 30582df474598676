/**
 * Versioned keys: an entry is cached under its key and the key's current version, and each write sets a new version.
 * So a slow fill lands under a name that no later read uses. Versions are random: a counter that is lost would repeat.
 */
import type { Json, Process } from '../../../src/model/index.js';
import type { Ctx } from './state.js';

const storeOf = ({ params: { versionStore: versions, upstream: store } }: Ctx) =>
  versions.length > 0 ? versions : store;
const keyOf = (key: Json): string => `version of ${JSON.stringify(key)}`;

/** 0 without versioned keys; `undefined` if the store of versions does not answer. */
export function* versionOf(key: Json, ctx: Ctx): Process<number | undefined> {
  if (ctx.params.invalidation !== 'versioned-keys') return 0;
  const result = yield* ctx.call(storeOf(ctx), { f: 'read', key: keyOf(key) });
  if (!result.ok) return undefined;
  return typeof result.value === 'number' ? result.value : yield* newVersion(key, ctx);
}

/** `undefined` if it may not be stored. */
export function* newVersion(key: Json, ctx: Ctx): Process<number | undefined> {
  const value = 1 + Math.floor(ctx.random() * 2 ** 48);
  const ask = { f: 'write', key: keyOf(key), value };
  // Shared work has its own identity. With that of the request, the store would take a retry's version for a duplicate.
  const stored = yield* ctx.share(`version ${value}`, () => ctx.call(storeOf(ctx), ask));
  return stored.ok ? value : undefined;
}
