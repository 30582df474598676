/** Responds to a read and records its measures. */

import { SECOND } from '../../../src/model/index.js';
import { passQueue } from '../../kit/own-queue.js';
import { cacheHits } from '../api.js';
import { ignores } from './freshness.js';
import { type Response, relayedOf } from './response.js';
import type { Copy, Ctx, Read, State } from './types.js';

/** Counts a miss when the read begins to wait, because it may never get a response. */
export function miss(read: Read, ctx: Ctx): void {
  if (!read.waited) ctx.measure('hit', false);
  read.waited = true;
}

export function respondTo(read: Read, response: Response, isStale: boolean, ctx: Ctx): void {
  const { request, waited, fetched, arrivedAt } = read;
  if (!waited) ctx.measure('hit', true);
  if (!read.hasQueued) passQueue('queue', ctx);
  ctx.measure('fetch', fetched);
  ctx.measure('wait', waited ? ctx.monotonicClock() - arrivedAt : 0);
  ctx.measure('stale', isStale);
  if (response.ok) ctx.measure('age', Math.max(0, ctx.wallClock() - response.http.date));
  ctx.respond(request, relayedOf(response));
}

/**
 * Responds with a stored copy, and sets the header `age` (RFC 9111 §5.1). Real proxies round the age down. A proxy that
 * ignores the header forwards it unchanged.
 */
export function respondWithCopy(state: State, read: Read, copy: Copy, ctx: Ctx): void {
  const response = copy.response!;
  const now = ctx.monotonicClock();
  const exact = (now - copy.bornAt) / SECOND;
  const age = ctx.params.like === 'none' ? exact : Math.floor(exact);
  const http = { ...response.http, headers: { ...response.http.headers, age } };
  if (response.ok)
    ctx.emit(cacheHits, {
      request: read.request,
      value: response.value,
      age: now - copy.storedAt,
      took: copy.took,
    });
  respondTo(read, ignores(state, 'age', ctx) ? response : { ...response, http }, now >= copy.freshUntil, ctx);
}
