/**
 * Failover. A node that suspects the leader requests a new epoch from the other nodes, and then promotes one of
 * the nodes that granted it. Each epoch number can be claimed by only one node.
 *
 * With fencing, a majority must grant the epoch. A node that has granted an epoch never follows a lower epoch again,
 * even after a crash (fencing tokens: M. Kleppmann, "How to do distributed locking", 2016). Without fencing, the node
 * proceeds however few grants it has received, which allows a split brain.
 */

import type { NodeId, Received } from '../../../src/model/index.js';
import { epochAt, lastIndexOf } from '../durable-log.js';
import { majorityOf } from '../majority.js';
import { armDetector } from './detector.js';
import { enterEpoch } from './follower.js';
import { lead, stepDown } from './leader.js';
import { isBehind, positionOf, storeEpochs } from './state.js';
import type { Claim, Ctx, Granted, Params, Position, State } from './types.js';

const DOUBLINGS_MAX = 4;

/**
 * Called when the node suspects that the leader has failed. It waits for a short random time, so that not all nodes
 * claim an epoch simultaneously.
 */
export function onSuspect(state: State, ctx: Ctx): void {
  if (state.role === 'leader' || !isPromotable(state.id, ctx)) return;
  ctx.setTimer({ kind: 'claiming' }, Math.round(ctx.random() * ctx.params.electionWait));
  armDetector(state, ctx);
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
  ctx.setTimer({ kind: 'decide' }, ctx.params.electionWait * (1 << state.lateElections));
  armDetector(state, ctx);
}

/** The next epoch number that belongs to this node. */
export function nextEpoch({ highest, id }: State, { members }: Ctx): number {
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
    armDetector(state, ctx);
  }
  ctx.cancelTimer('claiming');
  ctx.send(from, { kind: 'granted', epoch, position: positionOf(state) });
}

export function onGranted(state: State, { epoch, position, from }: Received<Granted>, ctx: Ctx): void {
  if (epoch !== state.epoch || state.grants.has(from)) return;
  state.grants.set(from, position);
  if (state.role === 'claimant') {
    if (state.grants.size === ctx.members.length) onDecide(state, ctx);
  } else if (state.fencing && state.grants.size === majorityOf(ctx.members.length))
    // With a fixed wait that is shorter than a round trip, no election would ever succeed.
    state.lateElections = Math.min(DOUBLINGS_MAX, state.lateElections + 1);
}

/**
 * Ends an election by promoting one of the nodes that granted the epoch. With fencing, it gives up unless a majority
 * did.
 */
export function onDecide(state: State, ctx: Ctx): void {
  if (state.role !== 'claimant') return;
  ctx.cancelTimer('decide');
  if (state.fencing && state.grants.size < majorityOf(ctx.members.length)) {
    ctx.sometimes('a candidate gets no majority');
    stepDown(state, undefined, ctx);
    return;
  }
  state.lateElections = 0;
  const chosen = choose(state.grants, ctx);
  if (chosen === state.id) {
    beginToLead(state, ctx);
    return;
  }
  ctx.sometimes('a node other than the candidate is promoted');
  ctx.send(chosen, { kind: 'promote', epoch: state.epoch });
  stepDown(state, undefined, ctx);
}

/** Only the first `promotable` members can become leader. Only the model `database` sets this parameter. */
export function isPromotable(id: NodeId, ctx: Ctx): boolean {
  const { promotable = Infinity }: Params & { promotable?: number } = ctx.params;
  return ctx.members.indexOf(id) < promotable;
}

function choose(grants: ReadonlyMap<NodeId, Position>, ctx: Ctx): NodeId {
  const granters = ctx.members.filter((id) => grants.has(id) && isPromotable(id, ctx));
  if (ctx.params.promote === 'in-order') return granters[0]!;
  return granters.reduce((best, id) => (isBehind(grants.get(best)!, grants.get(id)!) ? id : best));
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
  // A leader that restarts before it is replaced wins an election too, but its log then ends in its own epoch.
  const resumes = state.led > 0 && state.led === epochAt(state, lastIndexOf(state));
  if (state.highest > ctx.members.length && !resumes) ctx.sometimes('a follower is promoted');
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
  armDetector(state, ctx);
}
