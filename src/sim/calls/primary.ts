/**
 * The balancers `primary` and `read-replicas`, for a group in which one node accepts writes.
 *
 * A caller learns of a promotion only after `failoverDelay`, as it would from a DNS record or from the health check of
 * a proxy. A write therefore never follows a redirect. The caller detects failed replicas from its own reads.
 */

import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { NodeId, RequestSpec } from '../../model/message.js';
import type { OperationKinds } from '../../model/operations.js';
import type { Backoff, Balance, Policy, PrimaryBalance } from '../../model/policy.js';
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

export function primaryBalancer(balance: PrimaryBalance, policy: Policy, port: PrimaryPort): Balancer {
  const { members, promotions, now, kinds } = port;
  let known = 0;
  let current = members[0]!;
  const primary = (): NodeId => {
    // The first primary is part of the deployment, so callers know it without a delay.
    while (
      known < promotions.length &&
      (known === 0 || promotions[known]!.at + balance.failoverDelay <= now())
    )
      current = promotions[known++]!.node;
    return current;
  };
  const toPrimary: Balancer = {
    isFinal: true,
    pick: primary,
    // A primary that is busy redirects to itself. Until the first election has ended, writes wait for its result.
    follows: (from, to, request, sentAt) =>
      to === from || sentAt < (promotions[0]?.at ?? Infinity) || isRead(request, kinds),
  };
  return balance.kind === 'primary' ? toPrimary : withReplicas(toPrimary, primary, policy, port);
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
function withReplicas(writes: Balancer, primary: () => NodeId, policy: Policy, port: PrimaryPort): Balancer {
  const { members, now, kinds } = port;
  const ejector = createEjector(policy.eject, members, now);
  const afterRefusal = policy.reconnect.kind === 'none' ? AFTER_REFUSAL : policy.reconnect;
  const outages = new Map<NodeId, Outage>();
  /** By the position of a member, plus 1. A redirect may lead to another node. */
  const respondedAt = [-Infinity, ...members.map(() => -Infinity)];
  const tiers = tiersOf(policy.prefer, port);
  let turn = port.place;

  /** Whether a read may go to the member. If the member has an outage, this read is its probe. */
  const admits = (member: NodeId): boolean => {
    if (ejector?.isOut(member)) return false;
    const outage = outages.size === 0 ? undefined : outages.get(member);
    if (outage === undefined) return true;
    if (outage.until > now()) return false;
    outage.until = now() + outage.pause;
    return true;
  };
  const healthy = (except?: NodeId): NodeId | undefined => {
    const writer = primary();
    for (let k = 0; k < tiers.length; k++) {
      const tier = tiers[k]!;
      for (let i = 0; i < tier.length; i++) {
        const member = tier[turn++ % tier.length]!;
        if (member !== writer && member !== except && admits(member)) return member;
      }
      if (writer !== except && (tier === members || tier.includes(writer)) && admits(writer)) return writer;
    }
    return undefined;
  };
  const responded = (member: NodeId): void => {
    respondedAt[positionOf(members, member) + 1] = now();
    if (outages.size > 0) outages.delete(member);
  };
  const skip = (member: NodeId, backoff: Backoff, sentAt: Instant): void => {
    const outage = outages.get(member);
    // Failures of requests that were sent before the outage began do not lengthen the pause.
    if (outage !== undefined && sentAt < outage.since) return;
    const pauses = outage?.backoff === backoff ? outage.pauses : new Pauses(backoff, port);
    const pause = pauses.next();
    outages.set(member, { backoff, pauses, pause, since: now(), until: now() + pause });
  };

  return {
    isFinal: true,
    // If all nodes seem to be down, reads try them in turn.
    pick: (request) =>
      isRead(request, kinds) ? (healthy() ?? members[turn++ % members.length]!) : primary(),
    next: (last, request) => (isRead(request, kinds) ? (healthy(last) ?? last) : primary()),
    follows(from, to, request, sentAt) {
      if (to !== undefined) responded(from);
      return writes.follows!(from, to, request, sentAt);
    },
    prefer(member) {
      responded(member);
      ejector?.ended(member, true);
    },
    failed(member, cause, request, sentAt) {
      ejector?.ended(member, false);
      if (cause === 'refused') {
        skip(member, afterRefusal, sentAt);
        return isRead(request, kinds) ? healthy(member) : undefined;
      }
      if (cause !== 'timeout') responded(member);
      // A single slow query does not mark the node as unresponsive if the node has answered other requests since.
      else if (respondedAt[positionOf(members, member) + 1]! <= sentAt) skip(member, AFTER_SILENCE, sentAt);
      return undefined;
    },
  };
}
