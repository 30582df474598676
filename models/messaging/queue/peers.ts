/** Failure detection between the nodes of a broker. */
import type { NodeId } from '../../../src/model/index.js';
import { BEATS, isAlive } from './link.js';
import { reviewPrimary } from './mirrors.js';
import { deafen } from './quorum.js';
import { announce, newEpoch, reviewChannels } from './role.js';
import type { Ctx, MessageOfKind, State } from './types.js';

export function checkPeers(state: State, ctx: Ctx): void {
  for (const link of state.peers.values()) link.silent++;
  review(state, ctx);
  announce(state, ctx);
  if (state.peers.size > 0) ctx.setTimer({ kind: 'watch-peers' }, Math.ceil(ctx.params.nodeTimeout / BEATS));
}

export function onStatus(state: State, status: MessageOfKind<'status'>, ctx: Ctx): void {
  const isNew = state.peers.get(status.from)!.status?.epoch !== status.epoch;
  state.peers.set(status.from, { incarnation: 0, silent: 0, status });
  review(state, ctx);
  if (isNew && state.log === undefined) announce(state, ctx);
}

export function peerCrashed(state: State, peer: NodeId, ctx: Ctx): void {
  state.peers.set(peer, { incarnation: -1, silent: 0, status: undefined });
  const timeout = state.leader === peer ? ctx.params.electionAfterCrash() : Infinity;
  if (timeout < Infinity) state.log?.replaceLeader(timeout);
  review(state, ctx);
}

function review(state: State, ctx: Ctx): void {
  const isMinority = 1 + [...state.peers.values()].filter(isAlive).length <= ctx.members.length / 2;
  const pauses = isMinority && ctx.params.partitionHandling === 'pause-minority';
  if (state.log !== undefined && pauses && !state.inMinority) newEpoch(state, ctx);
  state.inMinority = pauses;
  if (isMinority) deafen(state, ctx);
  if (state.log === undefined) reviewPrimary(state, ctx);
  if (ctx.params.connectTo === 'any') reviewChannels(state);
}
