/**
 * The balancers `primary` and `read-replicas`, for a group in which one node accepts writes.
 *
 * A caller learns of a promotion only after `failoverDelay`, as it would from a DNS record or from the health check of
 * a proxy. A write therefore never follows a redirect. The caller detects failed replicas from its own reads.
 */

import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { NodeId, RequestSpec } from '../../model/message.js';
import type { OperationKinds } from '../../model/operations.js';
import type { Backoff, Balance, Cause, Policy, PrimaryBalance } from '../../model/policy.js';
import { isReadOnlyTransaction } from '../../model/transaction.js';
import { Pauses } from './backoff.js';
import { type BalancePort, type Balancer, positionOf } from './balance.js';
import { createEjector } from './eject.js';
import { tiersOf } from './locality.js';

/** A node began to accept writes; see `ctx.announcePrimary`. */
export interface Promotion {
  readonly node: NodeId;
  readonly term: number;
  readonly at: Instant;
}

export interface PrimaryPort extends BalancePort {
  /** The promotions in the callee's group so far, oldest first. The list grows during the run. */
  readonly promotions: readonly Promotion[];
  readonly kinds: OperationKinds;
}

/** How long a node is skipped for reads after it refused a connection, unless the policy sets `reconnect`. */
const AFTER_REFUSAL: Backoff = { kind: 'constant', base: SECOND };
/** How long an unresponsive node is skipped for reads. The pause grows, because each probe costs a timeout. */
const AFTER_SILENCE: Backoff = { kind: 'exponential', base: SECOND, cap: 8 * SECOND };

export const usesPrimary = (balance: Balance | undefined): balance is PrimaryBalance =>
  balance?.kind === 'primary' || balance?.kind === 'read-replicas';

const isRead = (request: RequestSpec, kinds: OperationKinds): boolean =>
  kinds.isRead(request.f) || isReadOnlyTransaction(request);

export const primaryBalancer = (balance: PrimaryBalance, policy: Policy, port: PrimaryPort): Balancer =>
  balance.kind === 'primary' ? new ToPrimary(balance, port) : new ToReplicas(balance, policy, port);

class ToPrimary implements Balancer {
  readonly isFinal = true;
  /** The number of promotions that the caller knows, and the node of the last one. */
  private known = 0;
  private current: NodeId;

  constructor(
    private readonly balance: PrimaryBalance,
    private readonly port: PrimaryPort,
  ) {
    this.current = port.members[0]!;
  }

  pick(): NodeId {
    const { promotions, now } = this.port;
    // The first primary is part of the deployment, so callers know it without a delay.
    while (
      this.known < promotions.length &&
      (this.known === 0 || promotions[this.known]!.at + this.balance.failoverDelay <= now())
    )
      this.current = promotions[this.known++]!.node;
    return this.current;
  }

  /** A primary that is busy redirects to itself. Until the first election has ended, writes wait for its result. */
  follows(from: NodeId, to: NodeId | undefined, request: RequestSpec, sentAt: Instant): boolean {
    const { promotions, kinds } = this.port;
    return to === from || sentAt < (promotions[0]?.at ?? Infinity) || isRead(request, kinds);
  }
}

/** A node that is skipped for reads until the time `until`. After that, one read per `pause` probes the node. */
interface Outage {
  readonly backoff: Backoff;
  readonly pauses: Pauses;
  readonly pause: Duration;
  readonly since: Instant;
  until: Instant;
}

/** Sends reads to the healthy replicas in turn. Uses the primary if it is nearer than every healthy replica. */
class ToReplicas implements Balancer {
  readonly isFinal = true;
  private readonly writes: ToPrimary;
  private readonly ejector: ReturnType<typeof createEjector>;
  private readonly afterRefusal: Backoff;
  private readonly outages = new Map<NodeId, Outage>();
  /** By the position of a member, plus 1. A redirect may lead to another node. */
  private readonly respondedAt: Instant[];
  private readonly tiers: ReturnType<typeof tiersOf>;
  private turn: number;

  constructor(
    balance: PrimaryBalance,
    policy: Policy,
    private readonly port: PrimaryPort,
  ) {
    this.writes = new ToPrimary(balance, port);
    this.ejector = createEjector(policy.eject, port);
    this.afterRefusal = policy.reconnect.kind === 'none' ? AFTER_REFUSAL : policy.reconnect;
    this.respondedAt = [-Infinity, ...port.members.map(() => -Infinity)];
    this.tiers = tiersOf(policy.prefer, port);
    this.turn = port.place;
  }

  /** If all nodes seem to be down, reads try them in turn. */
  pick(request: RequestSpec): NodeId {
    const { members, kinds } = this.port;
    if (!isRead(request, kinds)) return this.writes.pick();
    return this.healthy(undefined) ?? members[this.turn++ % members.length]!;
  }

  next(last: NodeId, request: RequestSpec): NodeId {
    return isRead(request, this.port.kinds) ? (this.healthy(last) ?? last) : this.writes.pick();
  }

  follows(from: NodeId, to: NodeId | undefined, request: RequestSpec, sentAt: Instant): boolean {
    if (to !== undefined) this.responded(from);
    return this.writes.follows(from, to, request, sentAt);
  }

  prefer(member: NodeId): void {
    this.responded(member);
    this.ejector?.ended(member, true);
  }

  failed(member: NodeId, cause: Cause, request: RequestSpec, sentAt: Instant): NodeId | undefined {
    const { members, kinds } = this.port;
    this.ejector?.ended(member, false);
    if (cause === 'refused') {
      this.skip(member, this.afterRefusal, sentAt);
      return isRead(request, kinds) ? this.healthy(member) : undefined;
    }
    if (cause !== 'timeout') this.responded(member);
    // A single slow query does not mark the node as unresponsive if the node has answered other requests since.
    else if (this.respondedAt[positionOf(members, member) + 1]! <= sentAt)
      this.skip(member, AFTER_SILENCE, sentAt);
    return undefined;
  }

  private healthy(except: NodeId | undefined): NodeId | undefined {
    const { tiers } = this;
    const writer = this.writes.pick();
    for (let k = 0; k < tiers.length; k++) {
      const tier = tiers[k]!;
      for (let i = 0; i < tier.length; i++) {
        const member = tier[this.turn++ % tier.length]!;
        if (member !== writer && member !== except && this.admits(member)) return member;
      }
      if (writer !== except && (tier === this.port.members || tier.includes(writer)) && this.admits(writer))
        return writer;
    }
    return undefined;
  }

  /** Whether a read may go to the member. If the member has an outage, this read is its probe. */
  private admits(member: NodeId): boolean {
    if (this.ejector?.isOut(member)) return false;
    const outage = this.outages.size === 0 ? undefined : this.outages.get(member);
    if (outage === undefined) return true;
    const now = this.port.now();
    if (outage.until > now) return false;
    outage.until = now + outage.pause;
    return true;
  }

  private responded(member: NodeId): void {
    this.respondedAt[positionOf(this.port.members, member) + 1] = this.port.now();
    if (this.outages.size > 0) this.outages.delete(member);
  }

  private skip(member: NodeId, backoff: Backoff, sentAt: Instant): void {
    const { outages, port } = this;
    const outage = outages.get(member);
    // Failures of requests that were sent before the outage began do not lengthen the pause.
    if (outage !== undefined && sentAt < outage.since) return;
    const pauses = outage?.backoff === backoff ? outage.pauses : new Pauses(backoff, port);
    const pause = pauses.next();
    outages.set(member, { backoff, pauses, pause, since: port.now(), until: port.now() + pause });
  }
}
