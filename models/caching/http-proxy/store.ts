/** Finds and replaces the cached responses of a URL. */
import type { Duration, Json } from '../../../src/model/index.js';
import type { CacheSettings } from '../../kit/cache.js';
import { StartedCache } from '../start.js';
import { VARNISH } from './programs.js';
import { isError } from './response.js';
import type { Copy, Ctx, Fetch, State } from './types.js';

/** Maximum number of copies and uncacheable markers per URL. Beyond it, the oldest is dropped. */
const COPIES_MAX = 1000;

export const urlOf = (f: string, key: Json = null): string => `${f} ${JSON.stringify(key)}`;

export const createStore = (settings: CacheSettings, ctx: Ctx, prepared: unknown): State['store'] =>
  new StartedCache(
    {
      settings,
      idleMax: ctx.params.inactive,
      refreshAhead: 0,
      inheritsAge: true,
      placeOf(url) {
        const [space, key] = String(url).split(' ');
        return Number.isInteger(Number(key)) ? { space: space!, key: Number(key) } : undefined;
      },
      nameOf: ({ space, key }) => urlOf(space, key),
      renews({ value }, at) {
        const idle = at - value.usedAt;
        value.usedAt = at;
        return idle >= ctx.params.inactive || at >= value.copies.at(-1)!.freshUntil;
      },
      ttlOf({ copies }) {
        const { response, storedAt, freshUntil } = copies.at(-1)!;
        return response === undefined || isError(response) ? 0 : Math.max(0, freshUntil - storedAt);
      },
      restore: ({ value, storedAt, usedAt }) => ({
        value: { copies: [storedEarlier(value.copies.at(-1)!, storedAt, ctx)], usedAt },
        expiresAt: Infinity,
      }),
    },
    ctx,
    prepared,
  );

/** Shifts all timestamps of a copy, as if it had been stored at `storedAt`. */
function storedEarlier(copy: Copy, storedAt: Duration, ctx: Ctx): Copy {
  const by = storedAt - copy.storedAt;
  const { response, took, bornAt, freshUntil, graceUntil, ifErrorUntil, ifDownUntil } = copy;
  const date = ctx.wallClock() - ctx.monotonicClock() + bornAt + by;
  return {
    response: { ...response!, http: { ...response!.http, date } },
    storedAt,
    took,
    bornAt: bornAt + by,
    freshUntil: freshUntil + by,
    graceUntil: graceUntil + by,
    ifErrorUntil: ifErrorUntil + by,
    ifDownUntil: ifDownUntil + by,
  };
}

/**
 * Returns the newest fresh copy or uncacheable marker, or else the newest expired entry. The eviction policy counts the
 * lookup as a use.
 */
export function find({ store }: State, url: string, ctx: Ctx): Copy | undefined {
  const entry = store.get(url)?.value;
  if (entry === undefined) return undefined;
  const now = ctx.monotonicClock();
  if (now - entry.usedAt >= ctx.params.inactive) entry.copies = [];
  entry.usedAt = now;
  return (
    entry.copies.findLast(({ freshUntil }) => now < freshUntil) ??
    entry.copies.findLast(({ graceUntil }) => now < graceUntil) ??
    entry.copies.findLast(({ response }) => response !== undefined)
  );
}

/**
 * Stores the result of a fetch. Varnish replaces only the copy that was found before the fetch began. Concurrent
 * uncacheable responses therefore each leave a marker. When a later response expires, lookups find these markers again.
 */
export function replace({ store }: State, { read, found }: Fetch, copy: Copy, ctx: Ctx): void {
  const now = ctx.monotonicClock();
  const others = (ctx.params.like === VARNISH && store.peek(read.url)?.value.copies) || [];
  const kept = others.filter((other) => other !== found && now < other.graceUntil);
  store.set(read.url, { copies: [...kept, copy].slice(-COPIES_MAX), usedAt: now });
}
