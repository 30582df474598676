/**
 * Failover: a node that suspects the leader requests a new epoch from the others, and promotes one of the granting nodes.
 *
 * With fencing, an epoch needs grants of a majority, and a node that granted it never follows a lower one again, even
 * after a crash (fencing tokens: M. Kleppmann, "How to do distributed locking", 2016; Gray and Cheriton, SOSP 1989, for
 * leases before them). Without fencing, the grants that arrive in time are enough, even none, which allows a split
 * brain. Each epoch number belongs to one node.
 */
import type { NodeId, Received } from '../../../src/model/index.js';
import { watch } from './detector.js';
import { enterEpoch } from './follower.js';
import { lead, stepDown } from './leader.js';
import { isBehind, majorityOf, positionOf, storeEpochs } from './state.js';
import type { Claim, Ctx, Granted, Position, State } from './types.js';

/**
 * Called when the node suspects that the leader has failed. It waits for a short random time, so that not all nodes
 * claim an epoch simultaneously.
 */
export function onSuspect(state: State, ctx: Ctx): void {
  if (state.role === 'leader') return;
  ctx.setTimer({ kind: 'claiming' }, Math.round(ctx.random() * ctx.params.electionWait));
  watch(state, ctx);
}

export function onClaiming(state: State, ctx: Ctx): void {
  if (state.role === 'leader') return;
  const epoch = nextEpoch(state, ctx);
  enterEpoch(state, epoch, ctx);
  state.role = 'claimant';
  state.leader = undefined;
  ctx.track('role', 'claimant');
  state.grants.clear();
  state.grants.set(state.id, positionOf(state));
  ctx.broadcast({ kind: 'claim', epoch });
  ctx.setTimer({ kind: 'decide' }, ctx.params.electionWait);
  watch(state, ctx);
}

/** The next epoch number that belongs to this node. */
function nextEpoch({ highest, id }: State, { members }: Ctx): number {
  const count = members.length;
  return (Math.floor(highest / count) + 1) * count + members.indexOf(id);
}

/** Starts the first leader of a new group, which needs no grants from other nodes. */
export function startLeading(state: State, ctx: Ctx): void {
  enterEpoch(state, ctx.members.length, ctx);
  beginToLead(state, ctx);
}

export function onClaim(state: State, { epoch, from }: Received<Claim>, ctx: Ctx): void {
  const isRefused = state.fencing ? epoch <= state.epoch : state.role === 'leader';
  if (isRefused) {
    ctx.send(from, { kind: 'fenced', epoch: state.epoch });
    return;
  }
  if (state.fencing) {
    enterEpoch(state, epoch, ctx);
    watch(state, ctx);
  }
  ctx.cancelTimer('claiming');
  ctx.send(from, { kind: 'granted', epoch, position: positionOf(state) });
}

export function onGranted(state: State, { epoch, position, from }: Received<Granted>, ctx: Ctx): void {
  if (state.role !== 'claimant' || epoch !== state.epoch) return;
  state.grants.set(from, position);
  if (state.grants.size === ctx.members.length) onDecide(state, ctx);
}

/** Promotes one of the granting nodes, if there are enough. */
export function onDecide(state: State, ctx: Ctx): void {
  if (state.role !== 'claimant') return;
  ctx.cancelTimer('decide');
  if (state.fencing && state.grants.size < majorityOf(ctx.members.length)) {
    ctx.sometimes('a candidate gets no majority');
    stepDown(state, undefined, ctx);
    return;
  }
  const chosen = choose(state.grants, ctx);
  if (chosen === state.id) {
    beginToLead(state, ctx);
    return;
  }
  ctx.sometimes('a node other than the candidate is promoted');
  ctx.send(chosen, { kind: 'promote', epoch: state.epoch });
  stepDown(state, undefined, ctx);
}

function choose(grants: ReadonlyMap<NodeId, Position>, ctx: Ctx): NodeId {
  const answered = ctx.members.filter((id) => grants.has(id));
  if (ctx.params.promote === 'in-order') return answered[0]!;
  return answered.reduce((best, id) => (isBehind(grants.get(best)!, grants.get(id)!) ? id : best));
}

/**
 * Handles this node's promotion to leader. With fencing, the node must have granted the epoch and must not have led it
 * before, because a promotion can be used only once.
 */
export function onPromote(state: State, epoch: number, ctx: Ctx): void {
  const isLate = state.fencing
    ? epoch !== state.epoch || state.leader !== undefined
    : state.role === 'leader';
  if (isLate || epoch <= state.led) return;
  enterEpoch(state, epoch, ctx);
  beginToLead(state, ctx);
}

function beginToLead(state: State, ctx: Ctx): void {
  if (state.highest > ctx.members.length) ctx.sometimes('a follower is promoted');
  state.led = state.epoch;
  storeEpochs(state, ctx);
  lead(state, ctx);
}

/** Handles a refusal, which means that a later epoch exists or, without fencing, the leader is alive. */
export function onFenced(state: State, epoch: number, ctx: Ctx): void {
  if (state.fencing || state.role === 'leader') {
    if (epoch <= state.epoch) return;
    enterEpoch(state, epoch, ctx);
  } else if (state.role === 'claimant') stepDown(state, undefined, ctx);
  watch(state, ctx);
}
