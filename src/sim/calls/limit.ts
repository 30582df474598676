/** Limits concurrent calls from one caller to one callee: a connection pool, a bulkhead, or an adaptive limit. */
import type { Duration } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { Meter, MeterSpec } from '../../model/meter.js';
import type { AdaptiveLimit, Cause, Limit } from '../../model/policy.js';
import { ADAPTIVE_LIMITS, createAdapt } from './limit/adaptive.js';
import { type Chooser, chooserOf, Waiters } from './limit/waiters.js';

export const FIXED_LIMITS: readonly Variant[] = [
  { name: 'none', about: 'No limit.', example: 'none', arguments: {} },
  {
    name: 'pool',
    about:
      'A pool that allows the given number of concurrent calls. Further calls wait in a queue, which is limited by `queueLimit` and `queueTimeout`. A call that exceeds either limit fails without being sent. A free slot goes to the oldest call with `order=fifo`, to the newest with `lifo`, and to any with `random`.',
    example: 'pool(20, queueLimit=100, queueTimeout=1s)',
    arguments: {
      size: { kind: 'count', positive: true },
      queueLimit: { kind: 'count', default: 'unlimited', unlimited: true },
      queueTimeout: { kind: 'duration', default: 'unlimited', unlimited: true, positive: true },
      order: { kind: 'choice', options: ['fifo', 'lifo', 'random'], default: 'fifo' },
    },
    check: ({ queueLimit, queueTimeout }: { readonly queueLimit: number; readonly queueTimeout: number }) =>
      queueLimit === 0 && queueTimeout < Infinity
        ? {
            expected: 'a queueLimit above 0 when queueTimeout is set',
            hint: 'remove queueTimeout or raise queueLimit, because no call waits when queueLimit=0',
          }
        : undefined,
  },
];

export const LIMITS: readonly Variant[] = [...FIXED_LIMITS, ...ADAPTIVE_LIMITS];

/** A limit on concurrent calls. `W` is the type of the items that wait for a slot. */
export interface Pool<W> {
  /** The present limit. */
  size: number;
  /** Reports to an adaptive limit that an item succeeded, or that it failed with `cause`. */
  adapt?(item: W, latency: Duration, cause?: Cause): void;
  /**
   * Requests a slot. Returns `in` if the item may proceed, `waits` if it was queued, or `refused` if the queue is full.
   */
  enter(item: W): 'in' | 'waits' | 'refused';
  /**
   * Releases a slot and returns the waiting item that gets it. `wasUsed` is false if the slot's call expired before it
   * was sent.
   */
  leave(wasUsed: boolean): W | undefined;
  /** Removes a waiting item; false if it is not waiting. */
  giveUp(item: W): boolean;
}

interface PoolPort {
  /** The node group of the callee. */
  readonly group: string;
  readonly meter: (spec: MeterSpec) => Meter;
}

export function createPool<W extends object>(
  data: Limit,
  uniform: () => number,
  port: PoolPort,
): Pool<W> | undefined {
  if (data.kind === 'none') return undefined;
  if (data.kind !== 'pool') return adaptivePool(data, uniform, port);
  const { size, queueLimit } = data;
  const meter = port.meter({ name: poolNameOf(port.group, false), capacity: size, queueLimit });
  return new FixedPool(size, queueLimit, meter, chooserOf(data, uniform));
}

/** The name of a caller's pool as a resource. */
export const poolNameOf = (callee: string, isAdaptive: boolean): string =>
  `${isAdaptive ? 'concurrency limit' : 'connections'} to ${callee}`;

export type PoolMeter = Omit<Meter, 'held' | 'spent'>;

/** A pool of constant size with a queue, which is FIFO without `choose`. */
export class FixedPool<W> implements Pool<W> {
  taken = 0;
  private waiting: Waiters<W> | undefined = undefined;

  constructor(
    readonly size: number,
    private readonly queueLimit: number,
    private readonly meter: PoolMeter,
    private readonly choose?: Chooser,
  ) {}

  get refuses(): boolean {
    return this.taken === this.size && (this.waiting?.size ?? 0) >= this.queueLimit;
  }

  waiters(): Iterable<W> {
    return this.waiting?.all() ?? [];
  }

  enter(item: W): 'in' | 'waits' | 'refused' {
    const { meter } = this;
    meter.offered();
    if (this.taken < this.size) {
      meter.inUse(++this.taken);
      return 'in';
    }
    this.waiting ??= new Waiters(this.choose);
    if (this.waiting.size >= this.queueLimit) {
      meter.rejected();
      return 'refused';
    }
    this.waiting.add(item);
    meter.queued(this.waiting.size);
    return 'waits';
  }

  leave(wasUsed: boolean): W | undefined {
    const { meter, waiting } = this;
    if (wasUsed) meter.completed();
    else meter.rejected();
    if (waiting !== undefined && waiting.size > 0) {
      const next = waiting.take();
      meter.queued(waiting.size);
      return next;
    }
    meter.inUse(--this.taken);
    return undefined;
  }

  giveUp(item: W): boolean {
    const { meter, waiting } = this;
    if (!waiting?.delete(item)) return false;
    meter.rejected();
    meter.queued(waiting.size);
    return true;
  }
}

/** A pool without a queue. Calls in progress continue if the limit falls. The meter reports the share of the limit in use. */
function adaptivePool<W extends object>(data: AdaptiveLimit, uniform: () => number, port: PoolPort): Pool<W> {
  const meter = port.meter({ name: poolNameOf(port.group, true), capacity: 1 });
  const adapt = createAdapt(data, uniform);
  const inFlight = new WeakMap<W, number>();
  let taken = 0;
  return {
    size: Math.min(data.initial, data.max),
    enter(item) {
      meter.offered();
      if (taken >= this.size) {
        meter.rejected();
        return 'refused';
      }
      inFlight.set(item, ++taken);
      meter.inUse(taken / this.size);
      return 'in';
    },
    adapt(item, latency, cause) {
      // A bad request is not a sign of overload.
      if (cause !== 'permanent') this.size = adapt(latency, inFlight.get(item)!, cause !== undefined);
    },
    leave() {
      meter.completed();
      meter.inUse(Math.min(1, --taken / this.size));
      return undefined;
    },
    giveUp: () => false,
  };
}
