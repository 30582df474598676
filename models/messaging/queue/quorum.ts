/**
 * Replicates the queue with Raft. Every replica applies an entry once it is committed. This file also implements the
 * broker bugs that the parameter `defect` selects.
 */
import { ReplicatedLog } from '../../kit/replicated-log.js';
import { applyEntry, deliverAll, perform } from './effects.js';
import { deliveriesSince, restore, type Snapshot, save } from './machine/snapshot.js';
import { submit } from './propose.js';
import { lead, newEpoch, resign } from './role.js';
import type { Ctx, Entry, State } from './types.js';

type Log = ReplicatedLog<Entry, Snapshot>;

/**
 * The probability of keeping exactly one unconfirmed message. A former leader of NATS 2.9.10 kept exactly one after
 * five of nine measured partitions, and more after the other four.
 */
const KEEPS_ONE = 5 / 9;

export const openLog = (state: State, ctx: Ctx): Log =>
  new ReplicatedLog<Entry, Snapshot>(ctx, ctx.members, {
    apply(entry) {
      const effects = applyEntry(state, state.orphans.length > 0 ? replaced(state, entry, ctx) : entry, ctx);
      perform(state, entry, effects, ctx);
      deliverAll(state, effects, ctx);
    },
    save: () => save(state.queue),
    restore(snapshot) {
      const { counter } = state.queue;
      state.queue = restore(state.queue.setup, snapshot);
      // The skipped entries may contain deliveries that this node had to make.
      const skipped = deliveriesSince(state.queue, counter, state.epoch);
      if (skipped === undefined) newEpoch(state, ctx);
      else deliverAll(state, skipped, ctx);
    },
    lead() {
      state.orphans = [];
      state.deaf.clear();
      lead(state, state.log!.term, ctx);
    },
    resign() {
      const { storing, orphans } = state;
      while (ctx.params.defect !== 'none' && storing.length > 0) orphans.push(storing.shift()!);
      if (ctx.params.defect === 'keeps-uncommitted')
        orphans.splice(ctx.random() < KEEPS_ONE ? 1 : Math.ceil(ctx.random() * orphans.length));
      resign(state, ctx);
    },
  });

export function flushLog(state: State, log: Log, ctx: Ctx): void {
  log.flush();
  if (state.delivering.size > 0) {
    if (log.isLeader) for (const follower of state.delivering) log.announceCommit(follower);
    state.delivering.clear();
  }
  const leader = log.leader === ctx.self && !log.isLeader ? undefined : log.leader;
  if (leader === state.leader) return;
  state.leader = leader;
  for (const command of state.unsettled.values()) submit(state, command, ctx);
  log.flush();
}

/**
 * Implements the defect `keeps-uncommitted`: the former leader replaces the body of a committed publish by one of its
 * own uncommitted messages.
 */
function replaced(state: State, entry: Entry, ctx: Ctx): Entry {
  if (entry.command.kind !== 'publish') return entry;
  const { command } = state.orphans.shift()!;
  if (ctx.params.defect !== 'keeps-uncommitted' || command === entry.command || command.kind !== 'publish')
    return entry;
  ctx.count('replaced');
  return { ...entry, command: { ...entry.command, body: command.message } };
}

/**
 * Implements the defect `deaf-publishers`: a node that notices a partition permanently ignores the publishers that have
 * a pending publish.
 */
export function deafen({ orphans, deaf }: State, { params }: Ctx): void {
  if (params.defect === 'deaf-publishers' && params.partitionHandling === 'ignore')
    for (const { request } of orphans) deaf.add(request!.from);
}
