/** The leader of the lock service. Only the leader knows when leases end and which requests are waiting. */
import type { Duration, Request } from '../../../src/model/index.js';
import { KUBERNETES, leaseOf } from './params.js';
import { type Acquire, type Claim, type LeaseRecord, lockKeyOf, type Position } from './protocol.js';
import { type Command, type Entry, isSame, type Table } from './table.js';
import type { Ctx, Leading, Log } from './types.js';
import { Usage } from './usage.js';

const EXPIRED = 'the session has expired';

/** The claim and the id repeat parts of the request, whose shapes vary too much for a quick scan. */
interface Parked {
  readonly request: Request;
  readonly claim: Acquire;
  readonly id: number;
}

export class Leader implements Leading {
  /** The end of each lease on the monotonic clock. A session is removed here when its expiry is proposed. */
  private readonly leases = new Map<number, Duration>();
  /** The requests that wait for a commit, by log index. */
  private readonly pending = new Map<number, Request>();
  /** The requests that wait for each lock. */
  private readonly parked = new Map<string, Parked[]>();
  private readonly usage: Usage;

  constructor(
    private readonly ctx: Ctx,
    private readonly log: Log,
    private readonly table: Table,
  ) {
    this.usage = new Usage(ctx, table);
    for (const session of table.sessions.keys()) this.extend(session, ctx.params.failoverGrace);
    if (ctx.params.defect === 'reuses-tokens') log.propose({ kind: 'reset-tokens' });
    if (ctx.params.like !== KUBERNETES) this.checkExpiry();
  }

  request(request: Request): void {
    const { defect } = this.ctx.params;
    if (request.f === 'open') this.propose({ kind: 'open' }, request);
    else if (request.f === 'renew') this.renew(request);
    else if (request.f === 'acquire') this.acquire(request);
    else if (request.f === 'get' || request.f === 'update')
      this.propose(
        { kind: 'record', lock: lockKeyOf(request.key), record: request.value as LeaseRecord | null },
        request,
      );
    else {
      const kind = defect === 'releases-any-owner' ? 'release-holder' : 'release';
      this.propose({ kind, lock: lockKeyOf(request.key), claim: request.value as Claim }, request);
    }
  }

  /** Responds to the request whose command has just been applied. */
  applied(command: Command, index: number): void {
    const request = this.pending.get(index);
    this.pending.delete(index);
    if (command.kind === 'open') this.extend(index);
    if (command.kind === 'revive') this.extend(command.session);
    if (request === undefined) return;
    if (command.kind === 'acquire') this.respondOrPark(request, command.lock, this.entryOf(request));
    else if (command.kind === 'record') this.ctx.ok(request, this.table.records.get(command.lock) ?? null);
    else this.ctx.ok(request, command.kind === 'open' ? index : null);
  }

  joined(lock: string, entry: Entry, isHolder: boolean): void {
    this.usage.joined(lock, entry, isHolder);
  }

  left(lock: string, entry: Entry, wasHolder: boolean, hasExpired: boolean): void {
    this.usage.left(lock, entry, wasHolder, hasExpired);
    for (const request of this.unpark(lock, (claim) => this.isFirst(lock, claim)))
      this.respond(request, true);
    if (hasExpired && this.ctx.params.defect === 'grants-expired-waiters') return;
    for (const request of this.unpark(lock, (claim) => isSame(claim, entry))) this.ctx.no(request, EXPIRED);
  }

  waitEnds(lock: string, id: number): void {
    for (const request of this.unpark(lock, (_, each) => each === id)) this.respond(request, false);
  }

  /** Expires sessions. It runs at multiples of `expiryCheck`, so an election does not shift the schedule. */
  checkExpiry(): void {
    const { ctx } = this;
    const now = ctx.monotonicClock();
    for (const [session, end] of this.leases) {
      if (end > now) continue;
      this.leases.delete(session);
      this.log.propose({ kind: 'expire', session });
      ctx.count('leases-expired');
    }
    ctx.setTimer({ kind: 'checkExpiry' }, ctx.params.expiryCheck - (now % ctx.params.expiryCheck));
  }

  resign(): void {
    const parked = [...this.parked.values()].flat().map(({ request }) => request);
    for (const request of [...this.pending.values(), ...parked])
      this.ctx.unknown(request, 'the leader has changed');
    this.usage.end();
    this.ctx.cancelTimer('checkExpiry');
  }

  private propose(command: Command, request: Request): void {
    this.pending.set(this.log.propose(command), request);
  }

  private extend(session: number, extra = 0): void {
    this.leases.set(session, this.ctx.monotonicClock() + leaseOf(this.ctx.params) + extra);
  }

  /** The commit proves that no newer leader has expired the session. */
  private renew(request: Request): void {
    const session = request.value as number;
    if (this.leases.has(session)) {
      this.extend(session);
      this.propose({ kind: 'renew', session }, request);
    } else if (this.ctx.params.defect === 'renews-expired')
      this.propose({ kind: 'revive', session }, request);
    else this.ctx.no(request, EXPIRED);
  }

  private acquire(request: Request): void {
    const { ctx, table } = this;
    const lock = lockKeyOf(request.key);
    const { session, id, slot, token, isElection } = request.value as Acquire;
    const entry = this.entryOf(request);
    if (entry !== undefined || token > 0) {
      this.respondOrPark(request, lock, entry);
      return;
    }
    const claim = { session, id, slot, isElection, keyClass: ctx.keyClass(request.key) };
    const isFree = !table.queues.has(lock) && this.pending.size === 0 && this.leases.has(session);
    this.propose({ kind: 'acquire', lock, claim }, request);
    if (isFree && ctx.params.defect === 'grants-before-commit')
      ctx.ok(request, { isGranted: true, token: table.lastToken + 1 } satisfies Position);
  }

  private entryOf({ key, value }: Request): Entry | undefined {
    const { id, session } = value as Acquire;
    return this.table.queues
      .get(lockKeyOf(key))
      ?.find((entry) => entry.id === id && entry.session === session);
  }

  private respondOrPark(received: Request, lock: string, entry: Entry | undefined): void {
    const { ctx } = this;
    const asked = received.value as Acquire;
    const { session, id, slot, wait, isElection } = asked;
    const claim = { session, id, slot, wait, token: entry?.token ?? asked.token, isElection };
    const request = { ...received, value: claim };
    if (entry === undefined && (claim.token === 0 || ctx.params.defect !== 'grants-expired-waiters'))
      ctx.no(request, EXPIRED);
    else if (this.isFirst(lock, claim)) this.respond(request, true);
    else {
      if (!this.parked.has(lock)) this.parked.set(lock, []);
      this.parked.get(lock)!.push({ request, claim, id: request.id });
      ctx.waiting(request.id, 'a lock');
      ctx.after(claim.wait, { kind: 'waitEnds', lock, id: request.id });
    }
  }

  /** etcd waits until no older claim is left, and does not check that the waiter's own claim still exists. */
  private isFirst(lock: string, claim: Acquire): boolean {
    const holder = this.table.queues.get(lock)?.[0];
    if (this.ctx.params.defect !== 'grants-expired-waiters')
      return holder !== undefined && isSame(holder, claim);
    return holder === undefined || holder.token >= claim.token;
  }

  /** Removes and returns the waiting requests that match. */
  private unpark(lock: string, matches: (claim: Acquire, id: number) => boolean): readonly Request[] {
    const all = this.parked.get(lock) ?? [];
    const found = all.filter(({ claim, id }) => matches(claim, id));
    for (const each of found) {
      all.splice(all.indexOf(each), 1);
      this.ctx.waiting(each.id);
    }
    if (all.length === 0) this.parked.delete(lock);
    return found.map(({ request }) => request);
  }

  private respond(request: Request, isGranted: boolean): void {
    this.ctx.ok(request, { isGranted, token: (request.value as Acquire).token } satisfies Position);
  }
}
