/** Limiters that count requests in a window of time. */
import type { Instant } from '../../../src/model/index.js';
import { Table } from './table.js';
import { decision, type Key, type Limiter, type Quota } from './types.js';

/** A fixed-window limiter. Windows begin at multiples of the period, so twice the limit can pass near a boundary. */
export function fixedWindow({ limit, period, countRefused }: Quota): Limiter {
  const table = new Table(2);
  return (key, now, cost = 1) => {
    const at = table.find(key);
    const { cells } = table;
    const end = (Math.floor(now / period) + 1) * period;
    const before = cells[at] === end ? cells[at + 1]! : 0;
    const allowed = before + cost <= limit;
    const used = allowed || countRefused ? before + cost : before;
    cells[at] = end;
    cells[at + 1] = used;
    return decision(allowed, cost, limit, used, used > 0 ? end - now : 0, end - now);
  };
}

/** An exact sliding window, in which each request counts until it is one period old. Costs must be whole numbers. */
export function slidingLog({ limit, period, countRefused }: Quota): Limiter {
  /** When each request expires. The requests before `first` have already expired. */
  const logs = new Map<Key, { readonly ends: Instant[]; first: number }>();
  return (key, now, cost = 1) => {
    if (!logs.has(key)) logs.set(key, { ends: [], first: 0 });
    const log = logs.get(key)!;
    const { ends } = log;
    while (log.first < ends.length && ends[log.first]! <= now) log.first++;
    if (2 * log.first > ends.length) log.first -= ends.splice(0, log.first).length;
    const allowed = ends.length - log.first + cost <= limit;
    if (allowed || countRefused) for (let i = 0; i < cost; i++) ends.push(now + period);
    const fitsAt = ends.at(cost - limit - 1) ?? now;
    return decision(allowed, cost, limit, ends.length - log.first, (ends.at(-1) ?? now) - now, fitsAt - now);
  };
}

/**
 * Estimates the rate as the current window's count plus the previous window's count, weighted by the share of the
 * current window that remains (Cloudflare, How we built rate limiting capable of scaling to millions of domains, 2017).
 */
export const slidingCounter = (quota: Quota): Limiter => twoCounters(quota, false);

/** Models `http_req_rate` in HAProxy. Unlike `slidingCounter`, it starts a window at a key's first request and rounds down. */
export const haproxy = (quota: Quota): Limiter => twoCounters(quota, true);

function twoCounters({ limit, period, countRefused }: Quota, isHaproxy: boolean): Limiter {
  const table = new Table(3);
  /**
   * The `count` requests of the previous window lose weight as the current window passes. Returns the time that is left
   * in the current window when their weighted count has fallen to `room`.
   */
  const fits = (count: number, room: number) =>
    isHaproxy ? Math.ceil(((room + 1) * period) / count) - 1 : Math.floor((room * period) / count);
  return (key, now, cost = 1) => {
    const at = table.find(key);
    const { cells } = table;
    let end = cells[at]!;
    let current = cells[at + 1]!;
    let last = cells[at + 2]!;
    if (current + last === 0 || now >= end + period)
      [end, current, last] = [(isHaproxy ? now : Math.floor(now / period) * period) + period, 0, 0];
    else if (now >= end) [end, current, last] = [end + period, 0, current];
    const left = end - now;
    const weighted = (last * Math.min(left, period)) / period;
    const carried = isHaproxy ? Math.floor(weighted) : weighted;
    const allowed = current + carried + cost <= limit;
    if (allowed || countRefused) current += cost;
    cells[at] = end;
    cells[at + 1] = current;
    cells[at + 2] = last;
    const room = limit - cost;
    const wait = current <= room ? left - fits(last, room - current) : left + period - fits(current, room);
    const reset = current > 0 ? left + period : last > 0 ? left : 0;
    return decision(allowed, cost, limit, current + carried, reset, wait);
  };
}
