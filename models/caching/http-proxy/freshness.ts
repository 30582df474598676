/** Decides whether a response is cacheable, and how long it may be served fresh or stale (RFC 9111 §3, §4.2; RFC 5861). */
import { type Duration, type Instant, SECOND } from '../../../src/model/index.js';
import { isNginx } from '../../kit/proxy-versions.js';
import type { HttpHeaders } from '../http-head.js';
import { SQUID, VARNISH } from './programs.js';
import { isNotFound, type Response } from './response.js';
import type { Copy, Ctx, State } from './types.js';

export const ignores = ({ programDefaults }: State, name: string, ctx: Ctx): boolean =>
  programDefaults.ignores.includes(name) || ctx.params.ignoreHeaders.includes(name);

/** The headers that the proxy obeys. */
export const obeyed = (state: State, { http }: Response, ctx: Ctx): HttpHeaders =>
  Object.fromEntries(Object.entries(http.headers).filter(([name]) => !ignores(state, name, ctx)));

/** Whether the response must not be shared between clients. As in most proxies, this includes responses that set a cookie. */
export const isPersonal = (headers: HttpHeaders): boolean =>
  (headers.private ?? headers['no-store'] ?? headers['set-cookie']) === true;

/** Returns the copy to store for a response that has just arrived, or `undefined` if it is uncacheable. */
export function copyOf(state: State, response: Response, beganAt: Duration, ctx: Ctx): Copy | undefined {
  const headers = obeyed(state, response, ctx);
  const { like } = ctx.params;
  const { status } = response.http;
  const lifetime = headers['no-cache'] ? 0 : (lifetimeOf(state, status, headers, ctx) ?? ctx.params.ttl);
  const { staleWhileRevalidate, ifError, ifDown } = staleTimesOf(headers, ctx);
  const { countsFetch, expires, statuses } = state.programDefaults;
  const keepsExpired =
    like === SQUID
      ? statuses!.includes(status)
      : like === 'none' && headers['max-age'] === 0 && staleWhileRevalidate + ifError + ifDown > 0;
  if (isPersonal(headers) || (lifetime === 0 && !keepsExpired)) return undefined;
  const now = ctx.monotonicClock();
  const age = seconds(headers.age, 0) + (countsFetch && status < 500 ? now - beganAt : 0);
  if (like === VARNISH && age >= lifetime) return undefined;
  const bornAt = now - age - (expires === 'exactly' ? 0 : partOfSecond(ctx.wallClock() - age));
  const freshUntil = bornAt + lifetime + (expires === 'second ends' ? SECOND : 0);
  return {
    response,
    storedAt: now,
    took: now - beganAt,
    bornAt,
    freshUntil,
    graceUntil: freshUntil + staleWhileRevalidate,
    ifErrorUntil: freshUntil + ifError,
    ifDownUntil: freshUntil + ifDown,
  };
}

/** Creates a cache entry that is fresh for `ttl` from now. Without a response, the entry marks the URL as uncacheable. */
export function copyFor(
  response: Response | undefined,
  ttl: Duration,
  staleWhileRevalidate: Duration,
  ctx: Ctx,
): Copy {
  const now = ctx.monotonicClock();
  return {
    response,
    storedAt: now,
    took: 0,
    bornAt: now,
    freshUntil: now + ttl,
    graceUntil: now + ttl + staleWhileRevalidate,
    ifErrorUntil: now,
    ifDownUntil: now,
  };
}

/** Whether the parameter `ttl` decides how long the response stays fresh. */
export function livesForTtl(state: State, response: Response, ctx: Ctx): boolean {
  const headers = obeyed(state, response, ctx);
  return !headers['no-cache'] && lifetimeOf(state, response.http.status, headers, ctx) === undefined;
}

/** The lifetime that follows from the status and the headers, or `undefined` if `ttl` applies. */
function lifetimeOf(
  { programDefaults }: State,
  status: number,
  headers: HttpHeaders,
  ctx: Ctx,
): Duration | undefined {
  const { negativeTtl, errorTtl } = ctx.params;
  const ofFailure = status >= 500 ? errorTtl : isNotFound(status) ? negativeTtl : 0;
  if (programDefaults.statuses?.includes(status) === false) return ofFailure;
  const stated = headers['s-maxage'] ?? headers['max-age'];
  if (stated !== undefined || !programDefaults.byDefault.includes(status)) return seconds(stated, ofFailure);
  const unchanged = headers['last-modified'];
  return unchanged && seconds(unchanged * programDefaults.heuristic, 0);
}

/**
 * Computes how long a copy may be served stale. Normally a response header overrides the corresponding parameter. Squid
 * uses the shorter of the two times instead. nginx uses the longer time, and ignores the header after a 5xx response.
 */
function staleTimesOf(headers: HttpHeaders, { params }: Ctx) {
  const { like, staleWhileRevalidate, staleIfError, staleIfDown } = params;
  const { 'stale-while-revalidate': whileRevalidate, 'stale-if-error': ifError } = headers;
  if (headers['must-revalidate'] || headers['no-cache'])
    return { staleWhileRevalidate: 0, ifError: 0, ifDown: 0 };
  const limit = seconds(ifError, Infinity);
  if (like === SQUID)
    return {
      staleWhileRevalidate,
      ifError: Math.min(staleIfError, limit),
      ifDown: Math.min(staleIfDown, limit),
    };
  if (isNginx(like))
    return {
      staleWhileRevalidate: Math.max(staleWhileRevalidate, seconds(whileRevalidate, 0)),
      ifError: staleIfError,
      ifDown: Math.max(staleIfDown, seconds(ifError ?? whileRevalidate, 0)),
    };
  return {
    staleWhileRevalidate: seconds(whileRevalidate, staleWhileRevalidate),
    ifError: seconds(ifError, staleIfError),
    ifDown: seconds(ifError, staleIfDown),
  };
}

const seconds = (header: number | undefined, otherwise: Duration): Duration =>
  header === undefined ? otherwise : Math.round(header * SECOND);

const partOfSecond = (instant: Instant): Duration => instant - Math.floor(instant / SECOND) * SECOND;
