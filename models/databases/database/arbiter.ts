/**
 * The arbiter of a primary with one synchronous standby, such as the etcd cluster of Patroni or the control plane of
 * Amazon RDS. It records which node is the primary, and whether the standby has every acknowledged commit.
 *
 * The rules are those of `synchronous_mode` (Patroni manual, "Replication modes"). The primary commits alone only after
 * the arbiter has recorded that the standby is out of sync, and such a standby is never promoted. The arbiter is not a
 * node: it never fails and responds at once. In a partition, it is on the side of most of the database's callers.
 */
import type { NodeId } from '../../../src/model/index.js';
import { isPromotable, nextEpoch, onFenced, onPromote } from '../../kit/leader-follower/failover.js';
import { enterEpoch } from '../../kit/leader-follower/follower.js';
import { lastToSend } from '../../kit/leader-follower/sending.js';
import type { Ctx, State } from '../../kit/leader-follower/types.js';
import type { Params } from './params.js';

export const hasArbiter = (p: Pick<Params, 'replication' | 'strictSync'>, nodes: number): boolean =>
  nodes === 2 && p.replication !== 'async' && !p.strictSync;

export class Arbiter {
  /** The nodes that have sent requests to the database. */
  readonly callers = new Set<NodeId>();
  /** Whether no partition separates two nodes. The monitor of the group provides this function. */
  reaches: (from: NodeId, to: NodeId) => boolean = () => true;
  private epoch = 0;
  private isStandbyInSync = true;

  constructor(private primary: NodeId) {}

  /** Replaces the election of a node that has not heard from a primary. */
  requestPromotion(state: State, ctx: Ctx): void {
    if (state.role === 'leader' || !isPromotable(state.id, ctx)) return;
    const hasAllCommits = state.id === this.primary || this.isStandbyInSync;
    if (!hasAllCommits || !this.isReachableFrom(state.id)) {
      ctx.setTimer({ kind: 'suspect' }, ctx.params.heartbeat);
      return;
    }
    enterEpoch(state, Math.max(state.epoch, this.epoch), ctx);
    enterEpoch(state, nextEpoch(state, ctx), ctx);
    onPromote(state, state.epoch, ctx);
  }

  /** Decides whether a primary waits for its standby. Call it before each message of the protocol. */
  supervise(state: State, ctx: Ctx): void {
    if (state.role !== 'leader') return;
    if (state.epoch < this.epoch) {
      // Until a replaced primary learns of this, its commits wait for its successor, which rejects them.
      if (this.isReachableFrom(state.id)) onFenced(state, this.epoch, ctx);
      return;
    }
    const [standby] = state.peers.values();
    const { heardAt, match, next, probing } = standby!;
    if (ctx.monotonicClock() - heardAt > ctx.params.syncTimeout) {
      if (state.copies === 1 || (this.isStandbyInSync && !this.isReachableFrom(state.id))) return;
      this.isStandbyInSync = false;
      state.copies = 1;
    } else if (!this.isStandbyInSync && match >= state.startIndex && !probing && next > lastToSend(state)) {
      // Commits must wait first, because the standby would otherwise always lack the latest one.
      state.copies = 2;
      this.isStandbyInSync = match >= state.commitIndex && this.isReachableFrom(state.id);
    }
  }

  /** Records a promotion, which may also be a failback. Call it after each message of the protocol. */
  register(state: State): void {
    if (state.role !== 'leader') state.copies = 2;
    if (state.role !== 'leader' || state.epoch <= this.epoch) return;
    this.isStandbyInSync &&= state.id === this.primary;
    this.primary = state.id;
    this.epoch = state.epoch;
    state.copies = this.isStandbyInSync ? 2 : 1;
  }

  private isReachableFrom(node: NodeId): boolean {
    const reached = [...this.callers].filter((each) => this.reaches(node, each) && this.reaches(each, node));
    return 2 * reached.length >= this.callers.size;
  }
}

const arbiters = new WeakMap<readonly NodeId[], Arbiter>();

export function arbiterOf(members: readonly NodeId[], params: Params): Arbiter | undefined {
  if (!hasArbiter(params, members.length)) return undefined;
  if (!arbiters.has(members)) arbiters.set(members, new Arbiter(members[0]!));
  return arbiters.get(members);
}
