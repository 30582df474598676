/** The locks of one independent node: `SET name owner NX PX lease` in Redis, whose keys expire by the wall clock. */
import type { Duration, Instant, Request } from '../../../src/model/index.js';
import { lockKeyOf, type Owner } from './protocol.js';
import { type Ctx, LOCK } from './types.js';
import { recordEnd } from './usage.js';

interface Held {
  readonly owner: Owner;
  readonly until: Instant;
  /** On the monotonic clock. */
  readonly since: Duration;
}

export class IndependentLocks {
  private readonly locks: Map<string, Held>;

  constructor(
    private readonly ctx: Ctx,
    saved: readonly (readonly [string, Held])[] = [],
  ) {
    this.locks = new Map(saved.map(([lock, held]) => [lock, { ...held, since: 0 }]));
  }

  request(request: Request): void {
    const { ctx, locks } = this;
    const lock = lockKeyOf(request.key);
    const owner = request.value as Owner;
    if ((locks.get(lock)?.until ?? Infinity) <= ctx.wallClock()) this.free(request, true);
    const held = locks.get(lock);
    if (request.f === 'release') {
      if (held !== undefined && (held.owner === owner || ctx.params.defect === 'releases-any-owner'))
        this.free(request, false);
      ctx.ok(request, null);
    } else if (held === undefined) {
      locks.set(lock, { owner, until: ctx.wallClock() + ctx.params.lease, since: ctx.monotonicClock() });
      this.save();
      ctx.ok(request, null);
    } else if (held.owner === owner) ctx.ok(request, null);
    else {
      ctx.sometimes('a client finds a lock taken');
      ctx.no(request, 'the lock is taken');
    }
  }

  private free({ key }: Request, hasExpired: boolean): void {
    const { ctx, locks } = this;
    const lock = lockKeyOf(key);
    const duration = Math.min(ctx.monotonicClock() - locks.get(lock)!.since, ctx.params.lease);
    // Divide by the number of nodes, because each node reports the same lock and the meter adds up the reports.
    ctx.meter(LOCK).held(duration / ctx.members.length, lock, ctx.keyClass(key));
    ctx.meter(LOCK).offered(1 / ctx.members.length);
    ctx.meter(LOCK).completed(1 / ctx.members.length);
    recordEnd(hasExpired, ctx);
    if (hasExpired) ctx.count('leases-expired');
    locks.delete(lock);
    this.save();
  }

  private save(): void {
    if (this.ctx.params.persistence) this.ctx.persist([...this.locks]);
  }
}
