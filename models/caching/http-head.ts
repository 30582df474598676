/** HTTP status and cache headers (RFC 9111, RFC 5861), which origins, proxies and the fault `respond` share. */
import { type Duration, defineFaultEffect, defineMeta, type Instant } from '../../src/model/index.js';

/** Headers whose value is in whole seconds, as in `max-age=60`. `last-modified` is the time since the last change. */
const TIMES = [
  'max-age',
  's-maxage',
  'stale-while-revalidate',
  'stale-if-error',
  'age',
  'last-modified',
] as const;
const FLAGS = ['public', 'private', 'no-store', 'no-cache', 'must-revalidate', 'set-cookie'] as const;
export const HEADERS: readonly string[] = [...TIMES, ...FLAGS];

/** Headers, and directives of `Cache-Control`. Times are in seconds, as in HTTP. */
export type HttpHeaders = { readonly [Name in (typeof TIMES)[number]]?: number } & {
  readonly [Name in (typeof FLAGS)[number]]?: true;
};

/** The status and headers of a response. `ctx.forward`, `ctx.relay` and `ctx.respond` preserve them. */
export interface HttpHead {
  readonly status: number;
  readonly headers: HttpHeaders;
  /** The time at which the origin sent the response, by the origin's wall clock. */
  readonly date: Instant;
}

export const httpHead = defineMeta<HttpHead>('http');

/** How an origin responds during the fault `respond`. */
export interface InjectedResponse {
  readonly status: number;
  readonly headers: readonly string[];
  /** Closes the connection instead of responding. */
  readonly close: boolean;
  /** The service time during the fault. If `undefined`, the origin keeps its normal service time. */
  readonly service: Duration | undefined;
}

export const injectedResponse = defineFaultEffect<InjectedResponse>('caching/respond');

export const takesSeconds = (name: string): boolean => TIMES.some((time) => time === name);

/** Converts validated header tokens, such as `max-age=60` and `private`, to a headers object. */
export const headersOf = (tokens: readonly string[]): HttpHeaders =>
  Object.fromEntries(
    tokens
      .map((token) => token.split('='))
      .map(([name, seconds]) => [name, seconds === undefined || Number(seconds)]),
  );
