/**
 * Limits the concurrent calls of each key from one caller to one callee.
 *
 * A key has a pool only while it has calls in progress. All pools share one meter, which reports the utilisation of the
 * busiest key and the total length of the queues.
 */
import { put } from '../../../kernel/collect.js';
import { type Json, mapKeyOf } from '../../../kernel/json.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { Meter, MeterSpec } from '../../../model/meter.js';
import type { Limit } from '../../../model/policy.js';
import { FixedPool, type PoolMeter } from '../limit.js';
import type { Chooser } from './waiters.js';

interface KeyPoolsPort {
  /** The node group of the callee. */
  readonly group: string;
  /** Index of the caller in its group. */
  readonly place: number;
  readonly keyClass: (key: Json | undefined) => string | undefined;
  readonly now: () => Instant;
  readonly meter: (spec: MeterSpec) => Meter;
}

export class KeyPools<W> {
  readonly queueTimeout: Duration;
  private readonly pools = new Map<string | number, FixedPool<W>>();
  /** The time at which each current holder got its slot. */
  private readonly holders = new Map<W, Instant>();
  private readonly meter: Meter;
  /** The meter to which the pools of all keys add their counts. */
  private readonly counts: PoolMeter;
  private waiting = 0;

  constructor(
    private readonly limit: Extract<Limit, { kind: 'pool' }>,
    private readonly port: KeyPoolsPort,
    private readonly choose?: Chooser,
  ) {
    const meter = port.meter({
      name: `limit per key to ${port.group}`,
      capacity: limit.size,
    });
    this.queueTimeout = limit.queueTimeout;
    this.meter = meter;
    this.counts = {
      offered: () => meter.offered(),
      completed: () => meter.completed(),
      rejected: () => meter.rejected(),
      queued() {},
      inUse() {},
    };
  }

  /** The number of keys that have calls in progress. */
  get size(): number {
    return this.pools.size;
  }

  /** Requests a slot; see `Pool.enter`. */
  enter(item: W, given: Json | undefined): 'in' | 'waits' | 'refused' {
    const key = mapKeyOf(given);
    const { size, queueLimit } = this.limit;
    const pool =
      this.pools.get(key) ??
      put(this.pools, key, new FixedPool<W>(size, queueLimit, this.counts, this.choose));
    const place = pool.enter(item);
    if (place === 'in') this.holders.set(item, this.port.now());
    else if (place === 'waits') this.meter.queued(++this.waiting);
    return place;
  }

  hasSlot(item: W): boolean {
    return this.holders.has(item);
  }

  /** Removes an item that waits or has a slot. Returns the waiting item that gets the slot. */
  leave(item: W, given: Json | undefined, wasUsed: boolean): W | undefined {
    const key = mapKeyOf(given);
    const pool = this.pools.get(key);
    if (pool === undefined) return undefined;
    const since = this.holders.get(item);
    if (since === undefined) {
      if (pool.giveUp(item)) this.meter.queued(--this.waiting);
      return undefined;
    }
    const { place, keyClass } = this.port;
    const now = this.port.now();
    this.holders.delete(item);
    // The nodes of a group share the keys of a meter, but each node has its own limit.
    this.meter.held(now - since, place === 0 ? key : `${place} ${key}`, keyClass(given));
    const next = pool.leave(wasUsed);
    if (next !== undefined) {
      this.holders.set(next, now);
      this.meter.queued(--this.waiting);
    } else if (pool.taken === 0) this.pools.delete(key);
    return next;
  }
}
