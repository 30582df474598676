/** Translates between HTTP statuses and the results of calls. */

import type { Instant, Json, Relayed } from '../../../src/model/index.js';
import { type HttpHead, httpHead } from '../http-head.js';

export type Response = Relayed & { readonly http: HttpHead };

export const isNotFound = (status: number): boolean => status === 404 || status === 410;

/** Whether the response indicates a problem with the origin rather than with the URL. */
export const isError = ({ http }: Response): boolean => http.status >= 500 || http.status === 429;

/**
 * Builds a response from an HTTP status. "Not found" becomes the negative response `no`, and all other statuses from
 * 400 upwards become failures.
 */
export function withStatus(http: HttpHead, value: Json): Response {
  const { status } = http;
  if (status < 400) return { ok: true, value, degraded: false, http };
  const error = `HTTP ${status}`;
  if (isNotFound(status)) return { ok: false, status: 'no', error, http };
  const kind = status >= 500 ? 'error' : status === 429 ? 'throttled' : 'permanent';
  return { ok: false, status: 'failed', error, failure: { kind }, http };
}

/** Adds a status, but no headers, to the response of a model that does not use HTTP. */
export const responseOf = (result: Relayed, date: Instant): Response =>
  Object.assign({}, result, { http: httpHead.of(result) ?? { status: statusOf(result), headers: {}, date } });

/** Converts the response to the form that `ctx.respond` accepts. */
export const relayedOf = (response: Response): Relayed =>
  Object.assign({}, response, { meta: httpHead.set(response.http, response.meta) });

function statusOf(result: Relayed): number {
  if (result.ok) return 200;
  if (result.status === 'no') return 404;
  if (result.failure?.kind === 'throttled') return 429;
  return result.failure?.kind === 'permanent' ? 400 : 503;
}
