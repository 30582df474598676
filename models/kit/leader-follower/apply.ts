/**
 * Applies acknowledged entries in log order, and responds to the clients that wait for them.
 *
 * If a failover removes an applied entry, the state is rebuilt from the checkpoint.
 */

import type { Json } from '../../../src/model/index.js';
import { entryAt, epochAt, lastIndexOf } from '../durable-log.js';
import { reportWrite } from '../fencing.js';
import { applyAndReport, copyOfMachine, emptyMachine, respondWithOutcome } from '../key-value.js';
import { replayUpTo } from '../replay.js';
import { checkpointOf } from './checkpoint.js';
import { isWrite } from './state.js';
import type { Ctx, Entry, State } from './types.js';

export function applyCommitted(state: State, ctx: Ctx): void {
  const last = lastReplayed(state, ctx);
  if (state.lastApplied < Math.min(last, state.freed.length)) {
    if (state.lastApplied === 0) state.machine = copyOfMachine(checkpointOf(ctx).machine);
    state.lastApplied = Math.min(last, state.freed.length);
  }
  while (state.lastApplied < last) {
    const { index, epoch, command } = entryAt(state, state.lastApplied + 1)!;
    state.lastApplied = index;
    if (command.kind !== 'operation') continue;
    const { outcome, left } = applyAndReport(state.machine, command);
    if (left !== undefined) ctx.version(command.key, left, [epoch, index]);
    if (left !== undefined) reportWrite(command, epoch, index, ctx);
    const request = state.pending.get(index);
    if (request === undefined) continue;
    state.pending.delete(index);
    respondWithOutcome(request, outcome, ctx, tokenOf(state, ctx));
  }
}

/** The last committed entry whose `applyTime` has elapsed. A leader's own writes need no further time. */
function lastReplayed(state: State, ctx: Ctx): number {
  const { replay, commitIndex } = state;
  if (replay === undefined) return commitIndex;
  if (replay.queued >= commitIndex) return Math.min(commitIndex, replay.done);
  return replayUpTo(replay, commitIndex, takesTime.bind(undefined, state), ctx);
}

const takesTime = (state: State, index: number) =>
  (state.role !== 'leader' || index < state.startIndex) && replayOf(entryAt(state, index)!);

const replayOf = (entry: Entry) =>
  (entry.command.kind === 'custom' ? entry.command.bulk?.applyTime : undefined) ?? isWrite(entry);

/**
 * Called after the log was truncated. The removed entries no longer count as acknowledged or applied, and their clients
 * receive the outcome `unknown`.
 */
export function undo(state: State, ctx: Ctx): void {
  const length = lastIndexOf(state);
  for (const [index, request] of state.pending) {
    if (index <= length) continue;
    state.pending.delete(index);
    ctx.unknown(request, 'replaced by another leader');
  }
  state.commitIndex = Math.min(state.commitIndex, length);
  if (state.lastApplied <= length) return;
  state.machine = emptyMachine();
  state.lastApplied = 0;
  applyCommitted(state, ctx);
}

/** The session token for a response, which identifies the last applied entry. */
export const tokenOf = (state: State, { params }: Ctx): Json | undefined =>
  params.reads === 'token' ? [epochAt(state, state.lastApplied), state.lastApplied] : undefined;
