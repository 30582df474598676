/**
 * Messages between neighbours in the chain. Entries travel towards the tail, and acknowledgements towards the head
 * (van Renesse and Schneider, §2).
 *
 * Each node's log contains its successor's log (the paper's Update Propagation Invariant). Messages from another
 * epoch of the chain are ignored.
 */

import type { Received } from '../../../src/model/index.js';
import { cut, epochAt, store } from '../../kit/durable-log.js';
import { reportWrite } from '../../kit/fencing.js';
import { applyAndReport, respondWithOutcome } from '../../kit/key-value.js';
import { replayUpTo } from '../../kit/replay.js';
import { isHead, isTail, predecessorOf, successorOf } from './state.js';
import type { Ctx, Entry, Forward, Have, State } from './types.js';

export function onForward(state: State, message: Received<Forward>, ctx: Ctx): void {
  const { from, epoch, prevIndex, prevEpoch, entries, committed, complete } = message;
  if (epoch !== state.config?.epoch || from !== predecessorOf(state)) return;
  if (epochAt(state, prevIndex) !== prevEpoch) return; // earlier entries are missing, and will be resent
  for (const entry of entries) {
    const held = epochAt(state, entry.index);
    if (held === entry.epoch) continue;
    if (held >= 0) discardAfter(state, entry.index - 1, ctx);
    store(state, entry, ctx);
  }
  state.matched = Math.max(state.matched, prevIndex + entries.length);
  if (state.config.joining === state.id) state.complete = complete;
  advance(state, Math.min(committed, state.matched), false, ctx);
  settle(state, ctx);
}

/**
 * Updates a joining node by dropping the entries that the chain does not have. The node has caught up once all
 * entries of the chain are on its disk.
 */
function catchUp(state: State, ctx: Ctx): void {
  const { matched, durableWrites, writes, complete, log } = state;
  if (complete < 0 || matched < complete) return;
  if (log.length > matched) discardAfter(state, matched, ctx);
  else if (readyIndex(state, ctx) >= complete && durableWrites === writes) state.joined = state.config!.epoch;
}

export function onHave(state: State, have: Received<Have>, ctx: Ctx): void {
  const { from, epoch, index, entryEpoch, committed, tick } = have;
  if (epoch !== state.config?.epoch || from !== successorOf(state)) return;
  if (epochAt(state, index) !== entryEpoch) {
    if (tick) forward(state, 0, ctx); // the successor's log differs, so resend from the start
    return;
  }
  const isStuck = tick && index === state.had;
  state.sent = isStuck ? index : Math.max(state.sent, index);
  if (tick) state.had = index;
  advance(state, Math.min(committed, state.durableIndex), false, ctx);
  if (tick) forward(state, state.sent, ctx);
}

/**
 * Forwards and applies the entries that have become durable. It is called after a disk sync or a change of the chain.
 */
export function settle(state: State, ctx: Ctx): void {
  if (isHead(state)) state.matched = state.log.length;
  const ready = readyIndex(state, ctx);
  const index = Math.min(state.matched, ready);
  if (isTail(state)) advance(state, index, true, ctx);
  else if (state.sent >= 0 && state.sent < ready) forward(state, state.sent, ctx);
  if (state.config?.joining === state.id) catchUp(state, ctx);
  acknowledge(state, false, ctx);
}

/**
 * The index of the last entry that is on disk and whose `applyTime` has elapsed. The head needs no `applyTime`, because
 * it has already spent the service time.
 */
function readyIndex(state: State, ctx: Ctx): number {
  const { replay, log, durableIndex } = state;
  if (replay === undefined) return durableIndex;
  return Math.min(
    durableIndex,
    replayUpTo(replay, log.length, () => !isHead(state), ctx),
  );
}

/** Truncates the log. A former head frees the connections of the writes that the chain has dropped. */
function discardAfter(state: State, length: number, ctx: Ctx): void {
  for (const { request } of state.log.slice(length)) ctx.endHold(request);
  cut(state, length, ctx);
}

/** Sends the durable entries after `from`. */
function forward(state: State, from: number, ctx: Ctx): void {
  const { config, log, committed, complete } = state;
  const ready = readyIndex(state, ctx);
  const to = successorOf(state);
  if (to === undefined || config === undefined) return;
  const entries: readonly Entry[] = log.slice(from, ready);
  const { epoch } = config;
  ctx.send(to, {
    kind: 'forward',
    epoch,
    prevIndex: from,
    prevEpoch: epochAt(state, from),
    entries,
    committed,
    complete,
  });
  state.sent = Math.max(state.sent, ready);
}

export function acknowledge(state: State, tick: boolean, ctx: Ctx): void {
  const to = predecessorOf(state);
  const { config, durableIndex: index, committed } = state;
  if (to === undefined || config === undefined) return;
  const { epoch } = config;
  ctx.send(to, { kind: 'have', epoch, index, entryEpoch: epochAt(state, index), committed, tick });
}

/** Commits the entries up to `index`, which the tail has stored. The tail also responds to their clients. */
export function advance(state: State, index: number, responds: boolean, ctx: Ctx): void {
  const before = state.committed;
  while (state.committed < index) {
    const { operation, request, index: at } = state.log[state.committed]!;
    state.committed += 1;
    const { outcome, left } = applyAndReport(state.machine, operation);
    if (left !== undefined) ctx.version(operation.key, left, [at]);
    if (left !== undefined) reportWrite(operation, 0, at, ctx);
    if (responds) respondWithOutcome(request, outcome, ctx);
    else ctx.endHold(request); // the head holds the connection until it learns that the tail has responded
  }
  if (state.committed > before && !responds) acknowledge(state, false, ctx);
}
