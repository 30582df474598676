/**
 * The follower: appends the leader's entries, truncates its log where it differs, and acknowledges durable entries.
 *
 * A former leader finds out here that it was replaced, and drops the entries that its successor does not have, by
 * comparing epochs as in Kafka's KIP-101.
 */
import type { NodeId, Received } from '../../../src/model/index.js';
import { cut, epochAt, lastIndexOf, store } from '../durable-log.js';
import { applyCommitted, undo } from './apply.js';
import { heardLeader } from './detector.js';
import { stepDown } from './leader.js';
import { storeEpochs } from './state.js';
import type { Append, Appended, Ctx, Entry, State } from './types.js';

export function onAppend(state: State, message: Received<Append>, ctx: Ctx): void {
  const { from, epoch, prevIndex, prevEpoch, entries, commit, round, beat } = message;
  if (!obeys(state, epoch)) {
    ctx.sometimes('an old leader is refused');
    ctx.send(from, { kind: 'fenced', epoch: state.epoch });
    return;
  }
  if (prevIndex < state.freed.length && contradictsFreed(state, entries)) return;
  follow(state, epoch, from, ctx);
  heardLeader(state, beat, ctx);
  state.round = Math.max(state.round, round);
  if (epochAt(state, prevIndex) !== prevEpoch) {
    ctx.send(from, {
      kind: 'mismatch',
      epoch,
      prevIndex,
      next: nextWanted(state, prevIndex),
      round: state.round,
    });
    return;
  }
  takeOver(state, entries, ctx);
  state.matched = Math.max(state.matched, prevIndex + entries.length);
  state.commitIndex = Math.max(state.commitIndex, Math.min(commit, state.matched));
  if (state.isStreaming) applyFlushed(state, ctx);
  else applyCommitted(state, ctx);
  acknowledge(state, ctx);
}

/** With streaming, a follower applies the entries on its disk without waiting for the leader to commit them. */
export function applyFlushed(state: State, ctx: Ctx): void {
  if (state.role !== 'follower') return;
  state.commitIndex = Math.max(state.commitIndex, Math.min(state.matched, state.durableIndex));
  applyCommitted(state, ctx);
}

/** Fencing: a node ignores leaders of epochs lower than one it granted or followed. */
const obeys = (state: State, epoch: number): boolean =>
  state.fencing ? epoch >= state.epoch : state.role !== 'leader' || epoch > state.epoch;

/** Whether a message is so late that all nodes, including its sender, have replaced its entries and freed the new ones. */
const contradictsFreed = (state: State, entries: readonly Entry[]): boolean =>
  entries.some(({ index, epoch }) => index <= state.freed.length && epoch !== epochAt(state, index));

function follow(state: State, epoch: number, leader: NodeId, ctx: Ctx): void {
  enterEpoch(state, epoch, ctx);
  if (state.role !== 'follower' || state.leader !== leader) stepDown(state, leader, ctx);
}

export function enterEpoch(state: State, epoch: number, ctx: Ctx): void {
  if (epoch === state.epoch) return;
  if (state.role !== 'follower') stepDown(state, undefined, ctx);
  state.leader = undefined;
  state.epoch = epoch;
  state.matched = 0;
  state.round = 0;
  state.beatAt = undefined;
  if (epoch > state.highest) {
    state.highest = epoch;
    storeEpochs(state, ctx);
  }
}

/**
 * Returns the index from which the leader should resend after a mismatch. If this log is too short, that is the index
 * after its end. Otherwise it is the first index of the conflicting epoch.
 */
function nextWanted(state: State, prevIndex: number): number {
  if (prevIndex > lastIndexOf(state)) return lastIndexOf(state) + 1;
  let next = prevIndex;
  while (next > 1 && epochAt(state, next - 1) === epochAt(state, prevIndex)) next -= 1;
  return next;
}

/**
 * Appends new entries. If an existing entry conflicts with a new entry, it is replaced, and all later entries are
 * removed.
 */
function takeOver(state: State, entries: readonly Entry[], ctx: Ctx): void {
  for (const entry of entries) {
    const held = epochAt(state, entry.index);
    if (held === entry.epoch) continue;
    if (held >= 0) {
      cut(state, entry.index - 1, ctx);
      undo(state, ctx);
    }
    store(state, entry, ctx);
  }
}

/** Reports to the leader how many of its entries are on disk here. */
export function acknowledge(state: State, ctx: Ctx): void {
  if (state.role !== 'follower' || state.leader === undefined) return;
  const { epoch, matched, durableIndex, round } = state;
  const index = Math.min(matched, durableIndex);
  const appended: Received<Appended> = { kind: 'appended', epoch, matched, index, round, from: ctx.self };
  ctx.send(state.leader, appended);
}
