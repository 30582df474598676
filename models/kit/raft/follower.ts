/** Handles the entries, heartbeats (§5.3) and snapshots (§7) that a follower receives from its leader. */
import type { Received } from '../../../src/model/index.js';
import { applyCommitted, forgetPending, restore } from './apply.js';
import { termAt } from './log.js';
import type { Append, InstallSnapshot } from './messages.js';
import { acknowledge, followSender, refuse, refuseTerm, takeEntries } from './replication.js';
import type { State } from './state.js';
import { replaceBySnapshot, storeSnapshot } from './storage.js';
import type { Ctx } from './types.js';

export function onAppend(state: State, message: Received<Append>, ctx: Ctx): void {
  if (message.term < state.term) {
    refuseTerm(state, message, ctx);
    return;
  }
  followSender(state, message, ctx);
  const agreed = takeEntries(state, message, ctx);
  if (agreed < 0) {
    refuse(state, message, ctx);
    return;
  }
  // Commit only up to the last entry that is known to match the leader's log (figure 2).
  const commit = Math.min(message.commit, agreed);
  if (commit > state.commitIndex) {
    state.commitIndex = commit;
    applyCommitted(state, ctx);
  }
  acknowledge(state, message, agreed, ctx);
}

export function onInstallSnapshot(state: State, message: Received<InstallSnapshot>, ctx: Ctx): void {
  if (message.term < state.term) {
    refuseTerm(state, message, ctx);
    return;
  }
  followSender(state, message, ctx);
  const { snapshot } = message;
  if (snapshot.index > state.commitIndex) {
    // Keep the entries after the snapshot only if the log contains the snapshot's last entry (figure 13).
    if (termAt(state.log, snapshot.index) === snapshot.term) storeSnapshot(state, snapshot, ctx);
    else {
      forgetPending(state, 0, ctx);
      replaceBySnapshot(state, snapshot, ctx);
    }
    restore(state, snapshot);
    forgetApplied(state, ctx);
    ctx.count('snapshots-installed');
    ctx.sometimes('a snapshot is installed');
  }
  acknowledge(state, message, snapshot.index, ctx);
}

/** Ends the pending requests whose entries the snapshot covers. They took effect, but this node lacks their results. */
function forgetApplied(state: State, ctx: Ctx): void {
  const { pending } = state;
  while (pending.length > 0 && pending.first!.index <= state.lastApplied)
    ctx.unknown(pending.shift()!.request, 'the result was lost when the node installed a snapshot');
}
