/**
 * Replicas: return or store versions, after the delays of the WARS model.
 *
 * Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", VLDB 2012, §5.1: the write
 * request (W), its acknowledgement (A), the read request (R) and its response (S), in addition to network latency.
 */

import type { Duration, NodeId } from '../../../src/model/index.js';
import { serviceTime } from '../../kit/capacity.js';
import { readsFromDisk } from '../../kit/engine/store.js';
import { armHandoff, onHand } from './hints.js';
import { keep, lookUp, showKept, takeSynced } from './store.js';
import type { Arrived, Ctx, LeaderlessMessage, State, Work } from './types.js';
import { digestOf } from './versions.js';

/** Queues a message from a coordinator for a core, if it has a service time. */
export function onWork(state: State, of: Work, ctx: Ctx): void {
  const asked = of.kind === 'hand' || of.name === undefined ? undefined : of;
  const time = serviceTime(ctx.params, asked?.name ?? (of.kind === 'get' ? 'read' : 'write'), asked?.items);
  if (of.kind === 'get' && readsFromDisk(ctx, of.items ?? 1, time, { kind: 'served', of })) return;
  if (time > 0) ctx.serve('cores', time, { kind: 'served', of });
  else onServed(state, of, ctx);
}

export function onServed(state: State, of: Work, ctx: Ctx): void {
  if (of.kind === 'get') onGet(state, of, ctx);
  else if (ctx.params.applyTime.isZero) onReplayed(state, of, ctx);
  else ctx.serve('replay', ctx.params.applyTime(), { kind: 'replayed', of });
}

export function onReplayed(state: State, of: Exclude<Work, { kind: 'get' }>, ctx: Ctx): void {
  if (of.kind === 'put') onPut(state, of, ctx);
  else onHand(state, of, ctx);
}

function onGet(state: State, get: Arrived<'get'>, ctx: Ctx): void {
  const delay = ctx.params.readDelay();
  if (delay > 0) ctx.after(delay, { kind: 'look', get });
  else onLook(state, get, ctx);
}

export function onLook(state: State, { from, id, slot, wantsDigest, read }: Arrived<'get'>, ctx: Ctx): void {
  const versions = lookUp(state, slot);
  const response: LeaderlessMessage = wantsDigest
    ? { kind: 'digest', id, digest: digestOf(versions) }
    : { kind: 'found', id, versions, ...(read !== undefined && { read }) };
  sendAfter(ctx.params.responseDelay(), from, response, ctx);
}

function onPut(state: State, put: Arrived<'put'>, ctx: Ctx): void {
  const delay = ctx.params.writeDelay();
  if (delay > 0) ctx.after(delay, { kind: 'keep', put });
  else onKeep(state, put, ctx);
}

export function onKeep(
  state: State,
  { from, id, slot, owner, versions, items }: Arrived<'put'>,
  ctx: Ctx,
): void {
  keep(state, { slot, owner }, versions, from, { kind: 'stored', id }, ctx, items);
}

export function onSynced(state: State, writes: number, ctx: Ctx): void {
  for (const filing of takeSynced(state, writes)) {
    showKept(state, filing, ctx);
    const { receipt, to } = filing;
    if (receipt !== undefined && receipt.kind !== 'reconciled')
      sendAfter(ctx.params.ackDelay(), to, receipt, ctx);
  }
  armHandoff(state, ctx);
}

function sendAfter(delay: Duration, to: NodeId, message: LeaderlessMessage, ctx: Ctx): void {
  if (delay > 0) ctx.after(delay, { kind: 'depart', to, message });
  else ctx.send(to, message);
}
