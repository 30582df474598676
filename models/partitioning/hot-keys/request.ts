/** Reads from and writes to shards, and selects the newest of several responses. */
import { type CallResult, type Process, type RequestSpec, SECOND } from '../../../src/model/index.js';
import type { Cell } from '../shard.js';
import type { Ctx, Place, State } from './state.js';

/** Policy for calls to shards, unless the scenario sets one. */
const POLICY = { timeout: 5 * SECOND };

type Failure = Extract<CallResult, { readonly ok: false }>;
/** The result of a read: the stored version and value (`undefined` if there is none), or an error. */
export type Found = { readonly cell: Cell | undefined } | Failure;

export function* readShards(
  state: State,
  places: readonly Place[],
  ctx: Ctx,
): Process<{ readonly newest: Found; readonly each: readonly Found[] }> {
  for (const place of places) count(state, place);
  const results = yield* ctx.callAll(
    places.map(({ to, key }) => ({ to, request: { f: 'read', key }, policy: POLICY })),
  );
  const each = results.map(found);
  return { newest: newest(each), each };
}

const found = (result: CallResult): Found =>
  result.ok ? { cell: (result.value as unknown as Cell | null) ?? undefined } : result;

/** Returns the result with the highest version, or the first error if any read failed. */
function newest(each: readonly Found[]): Found {
  let best: Cell | undefined;
  for (const one of each) {
    if ('error' in one) return one;
    if (versionOf(one) > (best?.[0] ?? 0)) best = one.cell;
  }
  return { cell: best };
}

/** Returns the version that a read found, or 0 if it found no value. */
export const versionOf = (found: Found): number => ('error' in found ? 0 : (found.cell?.[0] ?? 0));

/** A write in progress. Its result is an error, or `undefined` on success. */
export type Stored = Process<Failure | undefined>;

export function* store(state: State, places: readonly Place[], cell: Cell, ctx: Ctx): Stored {
  for (const place of places) count(state, place);
  const results = yield* ctx.callAll(
    places.map((place) => ({ to: place.to, request: writeOf(place, cell), policy: POLICY })),
  );
  return results.find((result) => !result.ok);
}

/** Writes a cell without waiting for the response. */
export function copyTo(state: State, place: Place, cell: Cell, ctx: Ctx): void {
  count(state, place);
  ctx.notify(place.to, writeOf(place, cell));
}

const writeOf = ({ key }: Place, [version, value]: Cell): RequestSpec => ({
  f: 'write',
  key,
  value: [version, value],
});

function count({ sent }: State, { to }: Place): void {
  sent.set(to, sent.get(to)! + 1);
}
