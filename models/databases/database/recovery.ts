/**
 * What a primary does for disaster recovery: it takes backups, and it returns its role to the first node.
 *
 * A failback is a planned switchover, like a leadership transfer in Raft (Ongaro 2014, §3.10). The primary stops serving,
 * waits until the first node has its whole log, and then tells that node to take over.
 */

import { type Duration, SECOND } from '../../../src/model/index.js';
import { lastIndexOf } from '../../kit/durable-log.js';
import { nextEpoch, onClaiming, onPromote } from '../../kit/leader-follower/failover.js';
import { stepDown } from '../../kit/leader-follower/leader.js';
import type { Ctx, State } from '../../kit/leader-follower/types.js';
import type { Params } from './params.js';

/** The primary of `epoch` has stopped serving, and the receiver has its whole log. */
export type Handover = { readonly kind: 'handover'; readonly epoch: number };

/** The state of a primary during one epoch. */
export interface Tenure {
  readonly epoch: number;
  backupAt: Duration;
  /** The end of the primary's log at the time `at`. The first node has not yet confirmed this index. */
  mark: { readonly index: number; readonly at: Duration };
  caughtUpSince: Duration | undefined;
  isHandingOver: boolean;
}

/** The first node counts as caught up while its disk is at most this far behind. */
const LAG_MAX = SECOND;

export function newTenure(state: State, ctx: Ctx): Tenure {
  const now = ctx.monotonicClock();
  const mark = { index: lastIndexOf(state), at: now };
  return { epoch: state.epoch, backupAt: now, mark, caughtUpSince: undefined, isHandingOver: false };
}

/** Called before each heartbeat of a primary. */
export function maintain(
  tenure: Tenure,
  state: State,
  { failover, backupEvery, failback }: Params,
  ctx: Ctx,
  send: (message: Handover) => void,
): void {
  if (failback < Infinity && state.id !== ctx.members[0]) {
    // Release the whole durable log, because periodic backups would never let the first node catch up.
    if (failover === 'restore') state.backupIndex = state.durableIndex;
    prepareFailback(tenure, state, failback, ctx, send);
  } else if (failover === 'restore' && ctx.monotonicClock() >= tenure.backupAt + backupEvery) {
    tenure.backupAt += backupEvery;
    state.backupIndex = state.durableIndex;
  }
}

function prepareFailback(
  tenure: Tenure,
  state: State,
  delay: Duration,
  ctx: Ctx,
  send: (message: Handover) => void,
): void {
  const now = ctx.monotonicClock();
  const { match, heardAt } = state.peers.get(ctx.members[0]!)!;
  const isLate = now - tenure.mark.at > LAG_MAX;
  if (isLate) tenure.caughtUpSince = undefined;
  if (match >= tenure.mark.index && heardAt > tenure.mark.at) {
    if (!isLate) tenure.caughtUpSince ??= now;
    tenure.mark = { index: lastIndexOf(state), at: now };
  }
  if (!tenure.isHandingOver) tenure.isHandingOver = now - (tenure.caughtUpSince ?? Infinity) >= delay;
  else if (isLate) {
    // A handover may still be in flight, so this node can serve again only in a new epoch.
    stepDown(state, undefined, ctx);
    onClaiming(state, ctx);
  } else if (match === lastIndexOf(state)) send({ kind: 'handover', epoch: state.epoch });
}

export function onHandover(state: State, { epoch }: Handover, ctx: Ctx): void {
  if (epoch !== state.epoch || state.role !== 'follower') return;
  if (state.fencing) onClaiming(state, ctx);
  else onPromote(state, nextEpoch(state, ctx), ctx);
}
