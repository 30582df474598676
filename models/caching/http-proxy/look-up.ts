/** Decides whether a read is served from the cache, waits for another read's fetch, or starts a fetch. */

import { isNginx } from '../../kit/proxy-versions.js';
import { livesForTtl } from './freshness.js';
import { VARNISH } from './programs.js';
import { miss, respondWithCopy } from './respond.js';
import { find } from './store.js';
import type { Copy, Ctx, Fetch, Flight, Read, State, Waiter } from './types.js';

/** The counter that shows that `ttl` acted. */
export const EXPIRED = 'responses fetched again after the ttl';

/** Looks up a read, and returns true if it starts a fetch. `waiter` is set if the read is already waiting for a fetch. */
export function lookUp(state: State, read: Read, ctx: Ctx, waiter?: Waiter): boolean {
  const { like, collapse, backgroundUpdate, lockAge, lockTimeout } = ctx.params;
  const now = ctx.monotonicClock();
  const found = find(state, read.url, ctx);
  const flight = state.flights.get(read.url);
  const isLocked = flight !== undefined && flight.locks.size > 0;
  const isFresh = found !== undefined && now < found.freshUntil;
  if (found?.response && (isFresh || (now < found.graceUntil && (isLocked || backgroundUpdate)))) {
    stopWaiting(state, waiter, ctx);
    if (!isFresh && !isLocked) startFetch(state, read, found, 'background', ctx);
    respondWithCopy(state, read, found, ctx);
    return false;
  }
  miss(read, ctx);
  // Reads of a URL that is marked as uncacheable do not wait for each other. In nginx, reads wait only for URLs that are
  // not in the cache at all.
  const passes =
    found !== undefined && (found.response === undefined || (isNginx(like) && !found.response.broken));
  const collapses = isLocked && collapse && read.mayWait && !passes;
  const mustWait = collapses && now < flight.lockedAt + lockAge;
  if (mustWait && now < read.arrivedAt + lockTimeout) {
    wait(state, read, flight, waiter, ctx);
    return false;
  }
  stopWaiting(state, waiter, ctx);
  if (collapses && !mustWait) flight.locks.clear();
  startFetch(state, read, found, mustWait ? 'bypass' : 'foreground', ctx);
  return true;
}

/** Repeats the lookup for a waiting read. */
export function poll(state: State, id: number, ctx: Ctx): void {
  const waiter = state.waiters.get(id);
  if (waiter !== undefined) lookUp(state, waiter.read, ctx, waiter);
}

export function stopWaiting(state: State, waiter: Waiter | undefined, ctx: Ctx): void {
  if (waiter === undefined) return;
  state.waiters.delete(waiter.id);
  waiter.flight.waiters.delete(waiter);
  ctx.release('queue', waiter.ticket, 'finished');
}

function wait(state: State, read: Read, flight: Flight, before: Waiter | undefined, ctx: Ctx): void {
  const { lockPoll, lockTimeout, lockAge } = ctx.params;
  const now = ctx.monotonicClock();
  const id = before?.id ?? state.nextId++;
  const ticket = before?.ticket ?? ctx.serve('queue', Infinity, { kind: 'poll', id, request: read.request })!;
  read.hasQueued = true;
  if (before?.flight !== flight) {
    const waiter = { id, read, flight, ticket };
    before?.flight.waiters.delete(before);
    state.waiters.set(id, waiter);
    flight.waiters.add(waiter);
  }
  const next = Math.min(
    lockPoll > 0 ? now + lockPoll : flight.lockedAt + lockAge,
    read.arrivedAt + lockTimeout,
  );
  if (next < Infinity) ctx.after(next - now, { kind: 'poll', id });
}

function startFetch(state: State, read: Read, found: Copy | undefined, mode: Fetch['mode'], ctx: Ctx): void {
  const { like, collapse } = ctx.params;
  const beganAt = ctx.monotonicClock();
  const flight: Flight = state.flights.get(read.url) ?? {
    fetches: 0,
    locks: new Set(),
    lockedAt: 0,
    waiters: new Set(),
  };
  const fetch = { read, flight, beganAt, mode, found };
  const id = state.nextId++;
  state.flights.set(read.url, flight);
  state.fetches.set(id, fetch);
  flight.fetches++;
  read.fetched = true;
  if (found?.response && livesForTtl(state, found.response, ctx)) ctx.count(EXPIRED);
  const takesLock = flight.locks.size === 0 ? collapse || found !== undefined : like === VARNISH;
  if (takesLock && mode !== 'bypass') {
    flight.locks.add(fetch);
    flight.lockedAt = beganAt;
  }
  ctx.after(0, { kind: 'fetch', id });
}
