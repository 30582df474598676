/** Limiters that allow a steady rate and a burst. A refused request does not count towards the limit. */
import { MILLISECOND, SECOND } from '../../../src/model/index.js';
import { Table } from './table.js';
import { decision, type Limiter, type Quota } from './types.js';

/** A token bucket that starts full and refills continuously (Turner, New Directions in Communications, 1986). */
export const tokenBucket = (quota: Quota): Limiter =>
  bucket(quota, quota.burst || Math.max(1, quota.limit), Infinity);

/** The leaky bucket as a queue: up to `burst` requests wait, and leave evenly spaced. */
export const leakyBucket = (quota: Quota): Limiter => bucket(quota, (quota.burst ?? 0) + 1, quota.delay ?? 0);

/**
 * Creates a bucket limiter. To keep the arithmetic in integers, the level is scaled by `period`: each request adds
 * `period`, and `limit` drains away per ns.
 */
function bucket({ limit, period }: Quota, size: number, undelayed: number): Limiter {
  const table = new Table(2);
  return (key, now, cost = 1) => {
    const at = table.find(key);
    const { cells } = table;
    const before = Math.max(0, cells[at]! - Math.max(0, now - cells[at + 1]!) * limit);
    const excess = before + (cost - size) * period;
    const allowed = excess <= 0;
    const level = allowed ? before + cost * period : before;
    cells[at] = level;
    cells[at + 1] = now;
    const delay = (before - undelayed * period) / limit;
    return decision(allowed, cost, size, level / period, level / limit, excess / limit, delay);
  };
}

/** The generic cell rate algorithm (ITU-T I.371, annex A). Stores one theoretical arrival time for each key. */
export function gcra({ limit, period, burst = 0 }: Quota): Limiter {
  const table = new Table(1);
  const interval = Math.max(1, Math.floor(period / limit));
  const size = burst + 1;
  return (key, now, cost = 1) => {
    const at = table.find(key);
    const ahead = Math.max(0, table.cells[at]! - now);
    const early = ahead + (cost - size) * interval;
    const allowed = early <= 0;
    const reset = allowed ? ahead + cost * interval : ahead;
    table.cells[at] = now + reset;
    return decision(allowed, cost, size, reset / interval, reset, early);
  };
}

/** Models `limit_req` in nginx, a leaky bucket that rounds times down to ms and levels down to 0.001 requests. */
export function nginx({ limit, period, burst = 0, delay = 0 }: Quota): Limiter {
  const table = new Table(2);
  const perS = Math.max(1, Math.floor((1000 * limit * SECOND) / period));
  return (key, now, cost = 1) => {
    const at = table.find(key);
    const { cells } = table;
    const ms = Math.floor(now / MILLISECOND);
    const before = Math.max(0, cells[at]! - Math.floor((perS * (ms - cells[at + 1]!)) / 1000));
    const most = 1000 * (burst + 1 - cost);
    const allowed = before <= most;
    if (allowed && cost > 0) [cells[at], cells[at + 1]] = [before + 1000 * cost, ms];
    const until = (level: number) =>
      Math.max(0, (cells[at + 1]! + Math.ceil((1000 * (cells[at]! - level)) / perS)) * MILLISECOND - now);
    const held = Math.floor((1000 * (before - 1000 * delay)) / perS) * MILLISECOND;
    return decision(
      allowed,
      cost,
      burst + 1,
      before / 1000 + (allowed ? cost : 0),
      until(0),
      until(most),
      held,
    );
  };
}
