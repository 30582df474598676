/** Finds and replaces the cached responses of a URL. */
import type { Json } from '../../../src/model/index.js';
import { VARNISH } from './programs.js';
import type { Copy, Ctx, Fetch, State } from './types.js';

/** Maximum number of copies and uncacheable markers per URL. Beyond it, the oldest is dropped. */
const COPIES_MAX = 1000;

export const urlOf = (f: string, key: Json = null): string => `${f} ${JSON.stringify(key)}`;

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
