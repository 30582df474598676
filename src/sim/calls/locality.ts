/**
 * The policy `prefer`: a caller uses the nearest nodes, and spills over to more distant ones.
 *
 * The members are divided into tiers by distance, and each tier has a balancer of its own. This resembles the priority
 * levels of Envoy, but a caller knows only what its own requests have shown.
 */

import type { Duration, Instant } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { NodeId, RequestSpec } from '../../model/message.js';
import { tiersByRank } from '../../model/places.js';
import type { Cause, Prefer } from '../../model/policy.js';
import { type BalancePort, type Balancer, positionOf } from './balance.js';

const ARGUMENTS: Variant['arguments'] = {
  pending: { kind: 'count', default: 'unlimited', positive: true, unlimited: true },
  pause: { kind: 'duration', default: '5s' },
};

export const PREFERS: readonly Variant[] = [
  { name: 'none', about: 'Uses all nodes, wherever they are.', example: 'none', arguments: {} },
  {
    name: 'zone',
    about:
      'Uses the nodes in the caller’s zone, then those in its region, and then the nearest other region. A node is skipped while it has `pending` requests of this caller in progress, and for the duration `pause` after it has refused a connection or timed out. A retry goes to another node.',
    example: 'zone(pending=20)',
    arguments: ARGUMENTS,
  },
  {
    name: 'region',
    about: 'Like `zone`, but all zones of a region count as equally near.',
    example: 'region',
    arguments: ARGUMENTS,
  },
];

/** Divides the members by their distance from the caller, the nearest first. */
export const tiersOf = (prefer: Prefer, { members, rankOf }: BalancePort): readonly (readonly NodeId[])[] =>
  prefer.kind === 'none' ? [members] : tiersByRank(members, (member) => rankOf(member, prefer.kind));

/** `create` returns the balancer for some of the members. */
export function withLocality(
  prefer: Prefer,
  port: BalancePort,
  create: (members: readonly NodeId[]) => Balancer,
): Balancer {
  const lists = tiersOf(prefer, port);
  if (prefer.kind === 'none' || lists.length === 1) return create(port.members);
  return new Nearest(prefer, port, lists, create);
}

/** What a caller knows of a member. */
class Known {
  pending = 0;
  skippedUntil: Instant = -0;

  constructor(
    readonly member: NodeId,
    readonly balancer: Balancer,
  ) {}
}

class Nearest implements Balancer {
  readonly isFinal = true;
  declare readonly isDown?: () => boolean;
  private readonly tiers: readonly { readonly known: readonly Known[]; readonly balancer: Balancer }[];
  /** By the position of a member, plus 1. A balancer may follow a redirect to another node, such as a leader. */
  private readonly byPosition: (Known | undefined)[] = [undefined];
  private readonly members: readonly NodeId[];
  private turn: number;

  constructor(
    private readonly limits: Exclude<Prefer, { kind: 'none' }>,
    private readonly port: BalancePort,
    lists: readonly (readonly NodeId[])[],
    create: (members: readonly NodeId[]) => Balancer,
  ) {
    this.members = port.members;
    this.tiers = lists.map((members) => {
      const balancer = create(members);
      return { balancer, known: members.map((member) => new Known(member, balancer)) };
    });
    const all = new Map(this.tiers.flatMap(({ known }) => known.map((each) => [each.member, each])));
    for (const member of this.members) this.byPosition.push(all.get(member));
    this.turn = port.place;
    if (this.tiers[0]!.balancer.isDown) this.isDown = this.areAllDown.bind(this);
  }

  private areAllDown(): boolean {
    return this.tiers.every(({ balancer }) => balancer.isDown!());
  }

  pick(request: RequestSpec): NodeId {
    return this.next(-1, request);
  }

  next(except: NodeId, request: RequestSpec): NodeId {
    for (let k = 0; k < this.tiers.length; k++) {
      const { known, balancer } = this.tiers[k]!;
      if (balancer.isDown?.()) continue;
      let first = 0;
      while (first < known.length && !this.isUsable(known[first], except)) first++;
      if (first === known.length) continue;
      for (let i = 0; i < known.length; i++) {
        const member = balancer.pick(request);
        if (this.isUsable(this.knownOf(member), except)) return member;
      }
      return known[first]!.member;
    }
    return this.any(except);
  }

  private isUsable(known: Known | undefined, except: NodeId): boolean {
    if (known === undefined || known.member === except || known.pending >= this.limits.pending) return false;
    return known.skippedUntil === 0 || known.skippedUntil <= this.port.now();
  }

  /** If all nodes are busy or have failed, distance no longer matters. */
  private any(except: NodeId): NodeId {
    const { members, port } = this;
    const working = members.filter(
      (each) => each !== except && this.knownOf(each)!.skippedUntil <= port.now(),
    );
    return working.length > 0
      ? working[this.turn++ % working.length]!
      : members[this.turn++ % members.length]!;
  }

  private knownOf(member: NodeId): Known | undefined {
    return this.byPosition[positionOf(this.members, member) + 1];
  }

  sent(to: NodeId): void {
    const known = this.knownOf(to);
    if (known === undefined) return;
    known.pending++;
    known.balancer.sent?.(to);
  }

  ended(by: NodeId, latency: Duration | undefined, now: Instant): void {
    const known = this.knownOf(by);
    if (known === undefined) return;
    known.pending--;
    known.balancer.ended?.(by, latency, now);
  }

  named(member: NodeId, request: RequestSpec): void {
    this.tiers[0]!.balancer.named?.(member, request);
  }

  prefer(member: NodeId): void {
    this.knownOf(member)?.balancer.prefer?.(member);
  }

  avoid(member: NodeId): void {
    for (const { balancer } of this.tiers) balancer.avoid?.(member);
  }

  failed(member: NodeId, cause: Cause, request: RequestSpec, sentAt: Instant): NodeId | undefined {
    const known = this.knownOf(member);
    if (known === undefined) return undefined;
    if (cause === 'refused' || cause === 'timeout') known.skippedUntil = this.port.now() + this.limits.pause;
    return known.balancer.failed?.(member, cause, request, sentAt);
  }
}
