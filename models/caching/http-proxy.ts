/**
 * A caching HTTP proxy, or one tier of a CDN, in front of any model. docs/components/caches.md describes the parameters.
 *
 * Each node has a separate cache, which is empty after a restart.
 */
import {
  demand,
  duration,
  type Json,
  type Model,
  OWN_QUEUE,
  overTime,
  type Process,
  type Request,
  share,
} from '../../src/model/index.js';
import { MESSAGE_SIZE_EVENTS, rejectsSize } from '../kit/message-size.js';
import { callOneOf } from '../kit/routing-demand.js';
import { allBut, lookedUp, maxAgeOf } from './demand.js';
import { fetchFromOrigin, readWithPlainRatio } from './http-proxy/fetch.js';
import { EXPIRED, lookUp, poll } from './http-proxy/look-up.js';
import { checkParams, DEFAULTS_LIKE, params } from './http-proxy/params.js';
import { PROGRAM_DEFAULTS } from './http-proxy/programs.js';
import { createStore, urlOf } from './http-proxy/store.js';
import type { Ctx, HttpProxy, State } from './http-proxy/types.js';
import { cacheTraits, hasPlainRatio, unlessPlainRatio } from './plain-ratio.js';
import { refillOf } from './refill.js';

export const httpProxy: Model<HttpProxy> = {
  name: 'caching/http-proxy',
  kind: 'cache',
  about:
    'A caching HTTP reverse proxy, or the edge or another tier of a CDN. It can behave like Varnish, nginx, Squid or Traffic Server.',
  source:
    'RFC 9111; RFC 5861; measurements and manuals of Varnish 7.1.1, nginx 1.22.1, Squid 5.7 and Traffic Server 9.2',
  leavesOut:
    'request headers, Vary, conditional requests (a revalidation is a full fetch), streaming of bodies, the CPU time of ' +
    'the proxy, health checks, disk caches that survive a restart; in Traffic Server, races between threads and the caching of a 301 or 410 without cache headers; ' +
    'in Squid and Varnish, repeating a fetch when a reused connection breaks',
  params,
  follows: ['upstream'],
  callees: ['named', 'peers'],
  like: DEFAULTS_LIKE,
  traits: cacheTraits({ timeout: 'timeout', events: () => ({ ttl: EXPIRED, ...MESSAGE_SIZE_EVENTS }) }),
  appliesWhen: unlessPlainRatio(
    params,
    ['like', 'upstream', 'timeout', 'attempts', 'cachedOperations', 'valueSize'],
    {
      lockTimeout: { collapse: [true] },
      lockAge: { collapse: [true] },
      lockPoll: { collapse: [true] },
      rush: { collapse: [true] },
    },
  ),
  checkParams,
  measures: {
    hit: overTime(share('reads served from the cache without waiting')),
    fetch: overTime(share('reads that caused a fetch')),
    wait: overTime(duration('time that a read waits for a fetch')),
    stale: overTime(share('reads that received an expired response')),
    age: duration('age of the content since it left the origin'),
  },
  resources: () => ({ queue: OWN_QUEUE }),
  demand: {
    request(p, load) {
      const fetch = callOneOf(p.upstream, load, { policy: { timeout: p.timeout } });
      if (!load.isRead && !p.cachedOperations.includes(load.operation)) return fetch;
      const cached = ['read', load.operation, ...p.cachedOperations];
      const removal = { removes: allBut(cached), removedCopies: p.invalidate ? 1 : 0 };
      const use = { copies: load.nodes, shards: 1, reads: load.rate(...cached), ...removal };
      // The origin's max-age takes precedence over `ttl`.
      const ttl = maxAgeOf(load.group(p.upstream[0]!).params) ?? p.ttl;
      return lookedUp({ ...p, ttl }, load, use, (missing) => demand.times(missing, fetch));
    },
  },
  init(_durable, ctx, prepared) {
    const { like, eviction, capacity, memory, valueSize, cachedOperations } = ctx.params;
    const programDefaults = PROGRAM_DEFAULTS[like];
    const size = Math.ceil(valueSize / programDefaults.blockBytes) * programDefaults.blockBytes;
    return {
      programDefaults,
      cached: [...ctx.kinds.reads, ...cachedOperations],
      store: createStore({ eviction, capacity, memory, valueSize: size }, ctx, prepared),
      refill: refillOf(prepared, ctx),
      flights: new Map(),
      fetches: new Map(),
      waiters: new Map(),
      nextId: 0,
    };
  },
  on: {
    request(state, request, ctx) {
      if (rejectsSize(request, ctx, 'request')) return;
      if (PURGES.includes(request.f)) return purge(state, request, ctx);
      if (!state.cached.includes(request.f)) return pass(state, request, ctx);
      // Drop the client's deadline and cancellation, because other clients may be waiting for the same fetch.
      const isKept = hasPlainRatio(ctx.params) || (request.until ?? request.revocable) === undefined;
      const url = urlOf(request.f, request.key);
      const read = {
        request: isKept ? request : { ...request, until: undefined, revocable: undefined },
        url,
        arrivedAt: ctx.monotonicClock(),
        rounds: 0,
        mayWait: true,
        waited: false,
        fetched: false,
      };
      if (hasPlainRatio(ctx.params)) return readWithPlainRatio(state, read, ctx);
      return void lookUp(state, read, ctx);
    },
    fetch: (state, { id }, ctx) => fetchFromOrigin(state, id, ctx),
    poll: (state, { id }, ctx) => poll(state, id, ctx),
  },
};

// Operations that remove responses from the cache: purges, and writes that pass through (RFC 9111 §4.4).

/** `purge` applies to all nodes of the group, and `purge-node` only to the node that receives it. */
const PURGES = ['purge', 'purge-node'];

/** Removes one key from the cache, or all entries if no key is given. Admin requests carry the key in `value`. */
function* purge(state: State, request: Request, ctx: Ctx): Process {
  const key = request.key ?? request.value ?? null;
  if (key !== null) forget(state, urlsOf(state, key), ctx);
  else {
    state.store.forgetPast();
    forget(state, [...state.store.entries().map((entry) => String(entry.key)), ...state.flights.keys()], ctx);
  }
  const others = request.f === 'purge' ? ctx.members.filter((member) => member !== ctx.self) : [];
  const results = yield* ctx.callAll(others.map((to) => ({ to, request: { f: 'purge-node', key } })));
  if (results.every(({ ok }) => ok)) ctx.ok(request, null);
  else ctx.unknown(request, 'the purge did not reach every node');
}

function* pass(state: State, request: Request, ctx: Ctx): Process {
  const { upstream: origin, timeout, invalidate } = ctx.params;
  const result = yield* ctx.relay(request, origin, { timeout });
  if (invalidate && (result.ok || result.status === 'unknown'))
    forget(state, urlsOf(state, request.key), ctx);
  ctx.respond(request, result);
}

const urlsOf = ({ cached }: State, key: Json | undefined) => cached.map((f) => urlOf(f, key));

function forget(state: State, urls: readonly string[], ctx: Ctx): void {
  for (const url of urls) {
    state.store.delete(url);
    // Do not cache the results of fetches in progress, because they may be outdated. The real proxies cache them anyway.
    if (ctx.params.like === 'none') state.flights.delete(url);
  }
}
