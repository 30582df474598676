/**
 * The policy `resolve`: when a caller looks a name up again.
 *
 * A call to a name service goes to the group that the name stands for. The caller has a separate edge for each such group,
 * as it has separate connections to each address.
 */
import type { Duration, Instant } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { RequestSpec } from '../../model/message.js';
import type { Address, NameService } from '../../model/places.js';
import type { Resolve } from '../../model/policy.js';
import type { Balancer } from './balance.js';
import type { Transport } from './connection/transport.js';

export const RESOLVES: readonly Variant[] = [
  {
    name: 'ttl',
    about: 'Looks the name up again when the TTL of the answer has passed.',
    example: 'ttl',
    arguments: {},
  },
  { name: 'once', about: 'Keeps the first address forever.', example: 'once', arguments: {} },
  {
    name: 'every',
    about:
      'Keeps an address for this interval, regardless of its TTL, and a failed look-up for the duration `negative`. While the name has no address, the old one is used for the duration `hold`. With `cached=false`, the caller asks the authoritative server directly.',
    example: 'every(30s, negative=10s)',
    arguments: {
      interval: { kind: 'duration' },
      negative: { kind: 'duration', default: '1s' },
      hold: { kind: 'duration', default: '0s', unlimited: true },
      cached: { kind: 'flag', default: 'true' },
    },
  },
  {
    name: 'on-connect',
    about:
      'Looks the name up only when a request needs a new connection, or after a connection has closed or failed, and at most once in the interval `min`. The policy `connection` determines when connections close. Without it, they cost nothing, and close after a refusal, a reset or a timeout. With it, the caller also learns only from such a look-up that a group has changed size, as with a headless service.',
    example: 'on-connect(min=30s)',
    arguments: { min: { kind: 'duration', default: '0s' } },
  },
];

export interface NamePort<Edge> {
  readonly kind: NameService['kind'];
  lookUp(request: RequestSpec): Address | undefined;
  /** Returns the caller's edge to a group that the name stands for. */
  edgeTo(group: string): Edge;
}

interface Caller {
  readonly startedAt: Instant;
  now(): Instant;
  uniform(): number;
}

/** The part of an edge that look-ups concern. */
interface Resolved {
  readonly balancer: Balancer;
  readonly transport: Pick<Transport<never, never>, 'closed' | 'isSerial' | 'hasFree'> | undefined;
  resolved(): void;
}

/** One caller's knowledge of a name. */
export class Resolver<Edge extends Resolved> {
  private current: Edge | undefined = undefined;
  /** The entry in the caller's own cache. */
  private cached: { readonly group: string | undefined; readonly until: Instant } | undefined = undefined;
  /** The caller does not ask again before this time. */
  private notBefore: Instant = -Infinity;
  /** When the name last had an address. */
  private resolvedAt: Instant = -Infinity;
  private isPerKey = false;
  /** The number of closed connections to the current address at the last look-up. */
  private closed: number | undefined = undefined;
  /** Former addresses, to which the caller may still have connections. */
  private readonly former = new Set<Edge>();

  constructor(
    private readonly policy: Resolve,
    private readonly port: NamePort<Edge>,
    private readonly caller: Caller,
  ) {}

  get followsConnections(): boolean {
    return this.policy.kind === 'on-connect';
  }

  /** The edge for the next request, or `undefined` if the name has no address. */
  edgeFor(request: RequestSpec): Edge | undefined {
    const { policy } = this;
    const now = this.caller.now();
    if (this.port.kind === 'anycast' || this.isPerKey || policy.kind === 'ttl')
      this.current = this.ask(request, true);
    else if (policy.kind === 'once') this.current ??= this.ask(request, true);
    else if (policy.kind === 'every') this.poll(policy, request, now);
    else return this.connect(policy.min, request, now);
    return this.current;
  }

  private poll(
    { interval, negative, hold, cached }: Resolve & { kind: 'every' },
    request: RequestSpec,
    now: Instant,
  ): void {
    if (now < this.notBefore) return;
    const found = this.ask(request, cached);
    this.notBefore =
      now + this.rest(found === undefined ? negative : interval, this.resolvedAt === -Infinity);
    if (found !== undefined) this.resolvedAt = now;
    if (found !== undefined || now - this.resolvedAt > hold) this.current = found;
  }

  private connect(min: Duration, request: RequestSpec, now: Instant): Edge | undefined {
    // A pool of HTTP/1.1 reuses a connection whatever the name has become.
    for (const edge of this.former) if (edge.transport!.hasFree!()) return edge;
    const { current } = this;
    const pool = current?.transport;
    const isConnected = pool?.hasFree?.() && pool.closed === this.closed && !current!.balancer.isDown?.();
    if (isConnected || now < this.notBefore) return current;
    // A caller that runs from the start is assumed to have connected long before, so `min` has already passed.
    if (this.resolvedAt > -Infinity || this.caller.startedAt > 0) this.notBefore = now + min;
    const found = this.ask(request, true);
    if (pool?.isSerial) this.former.add(current!);
    if (found !== undefined) {
      this.resolvedAt = now;
      this.former.delete(found);
    }
    this.current = found;
    this.closed = found?.transport?.closed;
    return found !== current && pool?.isSerial && pool.hasFree!() ? current : found;
  }

  private ask(request: RequestSpec, mayUseCache: boolean): Edge | undefined {
    const { port } = this;
    const now = this.caller.now();
    const hasCache = mayUseCache && port.kind === 'authority';
    if (!hasCache || this.cached === undefined || now >= this.cached.until) {
      const { group, ttl = 0, isPerKey = false } = port.lookUp(request) ?? {};
      this.isPerKey = isPerKey;
      this.cached = { group, until: now + this.rest(ttl, hasCache && this.cached === undefined) };
    }
    const { group } = this.cached;
    const edge = group === undefined ? undefined : port.edgeTo(group);
    edge?.resolved();
    return edge;
  }

  /**
   * Returns the remaining lifetime of an answer. The first answer has a random age, because real callers do not all
   * start at the same time.
   */
  private rest(lifetime: Duration, isFirst: boolean): Duration {
    return isFirst ? Math.ceil(lifetime * this.caller.uniform()) : lifetime;
  }
}
