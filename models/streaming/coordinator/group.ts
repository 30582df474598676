/**
 * The coordinator's state machine for one consumer group. It follows Kafka's classic group protocol, with incremental
 * rebalances (KIP-429), static members (KIP-345) and transactional commits (KIP-447). It has no timers: each request
 * first applies the expired timeouts.
 */
import { type Duration, type Instant, SECOND } from '../../../src/model/index.js';
import { type AssignorKind, assign } from '../assignors.js';
import type { PartitionName } from '../protocol.js';

export type GroupOperation = 'join-group' | 'heartbeat' | 'commit-offsets' | 'leave-group';

export type Offsets = Readonly<Record<PartitionName, number>>;

/** What a member sends with every request. */
export type GroupRequest = {
  readonly member: string;
  /** Grows with each request, so that a request that was overtaken can be ignored. */
  readonly sequence: number;
  /** Offsets to commit before the request is handled. */
  readonly offsets: Offsets;
  /** For `join-group`: the last generation that the member has seen, and the partitions that it still holds. */
  readonly generation?: number;
  readonly owned?: readonly PartitionName[];
};

export type GroupResponse =
  | { readonly status: 'stable' | 'rebalancing' | 'unknown-member' }
  | {
      readonly status: 'assigned';
      readonly generation: number;
      /** Whether the next rebalance has begun already. */
      readonly isOutdated: boolean;
      /** The member's partitions with their committed offsets. */
      readonly partitions: Readonly<Record<PartitionName, number | null>>;
    };

export interface GroupSettings {
  readonly assignor: AssignorKind;
  readonly partitionsByTopic: Readonly<Record<string, number>>;
  readonly sessionTimeout: Duration;
  readonly rebalanceTimeout: Duration;
  /** The number of consumers that are running. An empty group waits briefly for all of them. */
  running(): number;
  /** Called when a timeout removes a member. */
  expired?(timeout: 'session' | 'rebalance'): void;
}

interface Member {
  readonly rank: number;
  /** Whether the member has not yet been part of any generation. */
  isNew: boolean;
  seenAt: Instant;
  sequence: number;
  /** The partitions that the member still holds. It is set once the member has joined the current rebalance. */
  owned: readonly PartitionName[] | undefined;
}

/** Kafka's `group.initial.rebalance.delay.ms`. */
const INITIAL_DELAY_MAX = 3 * SECOND;

export class Group {
  generation = 0;
  readonly committed = new Map<PartitionName, number>();
  /** The offsets of open transactions. */
  private readonly pending = new Set<Offsets>();
  private readonly members = new Map<string, Member>();
  /** The member that may commit each partition. A partition in `moving` is not in any member's assignment. */
  private owners = new Map<PartitionName, string>();
  private readonly moving = new Set<PartitionName>();
  /** Every member has been heard at or after this time. */
  private heardSince = -Infinity;
  private rebalance: { readonly since: Instant; readonly isFirst: boolean } | undefined;

  constructor(private readonly settings: GroupSettings) {}

  /** A member repeats this request until it has its assignment. `rank` orders the members for the assignor. */
  join(request: GroupRequest, rank: number, now: Instant): GroupResponse {
    const { member: id, generation = 0, owned = [], sequence } = request;
    let member = this.hear(request, now);
    if (member === undefined) {
      if (generation > 0) return { status: 'unknown-member' };
      this.begin(now);
      member = { rank, isNew: true, seenAt: now, sequence, owned };
      this.members.set(id, member);
    } else if (generation === this.generation) this.begin(now);
    const isWaiting = () => member.isNew || generation === this.generation;
    if (isWaiting() && sequence === member.sequence) member.owned = owned;
    this.advance(now);
    if (isWaiting()) return { status: 'rebalancing' };
    const own = [...this.owners].filter(([name, owner]) => owner === id && !this.moving.has(name));
    // A new owner cannot know where to start while a transaction may still commit an offset (KIP-447).
    if (own.some(([name]) => !owned.includes(name) && this.isPending(name))) return { status: 'rebalancing' };
    const partitions = Object.fromEntries(own.map(([name]) => [name, this.committed.get(name) ?? null]));
    return {
      status: 'assigned',
      generation: this.generation,
      isOutdated: this.rebalance !== undefined,
      partitions,
    };
  }

  /** A heartbeat or a commit. */
  heartbeat(request: GroupRequest, now: Instant): GroupResponse {
    if (this.hear(request, now) === undefined) return { status: 'unknown-member' };
    return { status: this.rebalance === undefined ? 'stable' : 'rebalancing' };
  }

  leave(request: GroupRequest, now: Instant): GroupResponse {
    if (this.hear(request, now) !== undefined) this.remove(request.member, now);
    return { status: 'unknown-member' };
  }

  /** Adds the offsets of an open transaction. Returns false if the member has lost one of the partitions (KIP-447). */
  prepare(member: string, offsets: Offsets, now: Instant): boolean {
    this.advance(now);
    if (Object.keys(offsets).some((name) => this.owners.get(name) !== member)) return false;
    this.pending.add(offsets);
    return true;
  }

  /** Called when the transaction of prepared offsets ends. */
  settle(offsets: Offsets, isCommitted: boolean): void {
    this.pending.delete(offsets);
    if (isCommitted) for (const name in offsets) this.committed.set(name, offsets[name]!);
  }

  /** Whether the member has no partition, because the group has more members than partitions. */
  isSurplus(id: string): boolean {
    const { members, owners, rebalance } = this;
    if (rebalance !== undefined || members.size <= owners.size) return false;
    return members.has(id) && ![...owners.values()].includes(id);
  }

  private isPending(name: PartitionName): boolean {
    for (const offsets of this.pending) if (name in offsets) return true;
    return false;
  }

  private hear({ member: id, sequence, offsets }: GroupRequest, now: Instant): Member | undefined {
    this.advance(now);
    const member = this.members.get(id);
    if (member === undefined || sequence < member.sequence) return member;
    member.seenAt = now;
    member.sequence = sequence;
    for (const name in offsets) if (this.owners.get(name) === id) this.committed.set(name, offsets[name]!);
    return member;
  }

  private begin(now: Instant): void {
    if (this.rebalance === undefined || this.members.size === 0)
      this.rebalance = { since: now, isFirst: this.members.size === 0 };
  }

  private remove(id: string, now: Instant): void {
    this.begin(now);
    this.members.delete(id);
    for (const [name, owner] of this.owners) if (owner === id) this.owners.delete(name);
  }

  private expire(now: Instant): void {
    const { members, settings } = this;
    this.heardSince = now;
    for (const [id, { seenAt }] of members) {
      if (now - seenAt <= settings.sessionTimeout) this.heardSince = Math.min(this.heardSince, seenAt);
      else {
        this.remove(id, now);
        settings.expired?.('session');
      }
    }
  }

  private advance(now: Instant): void {
    const { members, settings } = this;
    if (now - this.heardSince > settings.sessionTimeout) this.expire(now);
    if (this.rebalance === undefined) return;
    const waited = now - this.rebalance.since;
    if (this.rebalance.isFirst && waited < INITIAL_DELAY_MAX && members.size < settings.running()) return;
    for (const [id, { owned }] of members) {
      if (owned !== undefined) continue;
      if (waited <= settings.rebalanceTimeout) return;
      this.remove(id, now);
      settings.expired?.('rebalance');
    }
    if (members.size > 0) this.complete();
  }

  /** Starts the next generation. A partition that another member still holds is assigned only in the next round. */
  private complete(): void {
    const { assignor, partitionsByTopic } = this.settings;
    const members = [...this.members].sort(([, a], [, b]) => a.rank - b.rank);
    const topics = Object.keys(partitionsByTopic);
    const subscribers = members.map(([id]) => ({ id, topics }));
    const previous = this.owners;
    this.owners = new Map(assign(assignor, subscribers, partitionsByTopic, previous));
    this.moving.clear();
    for (const [id, member] of members) {
      for (const name of member.owned!) {
        if (previous.get(name) !== id || this.owners.get(name) === id) continue;
        this.owners.set(name, id);
        this.moving.add(name);
      }
      member.owned = undefined;
      member.isNew = false;
    }
    this.generation++;
    this.rebalance = undefined;
  }
}
