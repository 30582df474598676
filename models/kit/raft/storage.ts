/**
 * Writes Raft's persistent state to disk, and holds back messages until that state is durable.
 *
 * A crash may lose or tear unsynced writes, so `sendDurably` delays a message until the state that it depends on is
 * durable (figure 2: "updated on stable storage before responding").
 */

import type { NodeId } from '../../../src/model/index.js';
import { noteWritten } from '../engine/store.js';
import { finishSync, startSync } from '../group-commit.js';
import { compact, type Log, lastIndex } from './log.js';
import type { Entry, Snapshot } from './messages.js';
import type { Held, State } from './state.js';
import type { Ctx } from './types.js';

const HARD = 'term-and-vote';
const SNAPSHOT = 'snapshot';
const LOG = 'log';

/** Writes the term and the vote. */
export function storeVote(state: State, ctx: Ctx): void {
  ctx.disk.write(HARD, { term: state.term, votedFor: state.votedFor ?? null });
  state.writes += 1;
  state.voteWrite = state.writes;
}

/** Appends an entry to the log. */
export function storeEntry(state: State, entry: Entry, ctx: Ctx): void {
  state.log.entries.push(entry);
  if (entry.command.kind === 'config') {
    state.configs.push({ index: entry.index, config: entry.command.config });
  }
  ctx.disk.append(LOG, entry);
  noteWritten(ctx, entry);
  state.writes += 1;
}

/** Removes the entry at `index` and all later ones. */
export function truncateFrom(state: State, index: number, ctx: Ctx): void {
  state.log.entries.length = index - state.log.snapshotIndex - 1;
  ctx.disk.truncate(LOG, index - state.diskFirst);
  state.writes += 1;
  state.durableIndex = Math.min(state.durableIndex, index - 1);
  state.syncingIndex = Math.min(state.syncingIndex, index - 1);
  // §6: if a truncated entry held a cluster configuration, the previous configuration applies again.
  while (state.configs.length > 1 && state.configs[state.configs.length - 1]!.index >= index) {
    state.configs.pop();
    ctx.sometimes('a configuration is removed from a log');
  }
}

/** Replaces the snapshot and removes the entries that it covers. They stay on disk until the snapshot is durable. */
export function storeSnapshot(state: State, snapshot: Snapshot, ctx: Ctx): void {
  ctx.disk.write(SNAPSHOT, snapshot);
  state.writes += 1;
  state.snapshotWrite = state.writes;
  state.snapshot = snapshot;
  compact(state.log, snapshot.index, snapshot.term);
  while (state.configs.length > 1 && state.configs[1]!.index <= snapshot.index) state.configs.shift();
}

/**
 * Replaces the whole log by a snapshot. Writes the snapshot first, so that a torn write cannot lose both.
 */
export function replaceBySnapshot(state: State, snapshot: Snapshot, ctx: Ctx): void {
  storeSnapshot(state, snapshot, ctx);
  state.log.entries.length = 0;
  ctx.disk.truncate(LOG, 0);
  state.diskFirst = snapshot.index + 1;
  state.durableIndex = Math.min(state.durableIndex, snapshot.index);
  state.syncingIndex = Math.min(state.syncingIndex, snapshot.index);
  state.configs.length = 0;
  state.configs.push({ index: snapshot.index, config: snapshot.config });
}

/** Sends `message` when everything that this node has written so far is durable. */
export function sendDurably(state: State, to: NodeId, message: Held['message'], ctx: Ctx): void {
  if (state.durableWrites === state.writes) ctx.send(to, message);
  else state.outbox.push({ writes: state.writes, to, message });
}

/** Whether the node waits for its disk. etcd syncs, sends and applies in one loop, so a sync holds up the other two. */
export const isBlocked = (state: State): boolean => state.etcd !== undefined && state.syncingWrites > 0;

/** Sends a message of the leader, which need not wait until its entries are durable (dissertation §10.2.1). */
export function sendAsLeader(state: State, to: NodeId, message: Held['message'], ctx: Ctx): void {
  if (isBlocked(state)) state.outbox.push({ writes: state.syncingWrites, to, message });
  else ctx.send(to, message);
}

/** Starts a sync if one is due. Called after every handler. */
export function syncLog(state: State, ctx: Ctx): void {
  if (startSync(state, ctx)) state.syncingIndex = lastIndex(state.log);
}

/** Handles a completed disk sync by sending the messages that were waiting for it. */
export function logSynced(state: State, writes: number, ctx: Ctx): void {
  if (!finishSync(state, writes)) return;
  state.durableIndex = Math.max(state.durableIndex, state.syncingIndex);
  if (state.snapshot.index >= state.diskFirst) dropCovered(state, ctx);
  const { outbox } = state;
  while (outbox.length > 0 && outbox.first!.writes <= writes) {
    const held = outbox.shift()!;
    ctx.send(held.to, held.message);
  }
}

/** Removes entries from disk that a durable snapshot covers. */
function dropCovered(state: State, ctx: Ctx): void {
  const covered = state.snapshot.index + 1 - state.diskFirst;
  if (state.durableWrites < state.snapshotWrite) return;
  ctx.disk.discard(LOG, covered);
  state.diskFirst += covered;
}

export interface Stored {
  readonly term: number;
  readonly votedFor: NodeId | undefined;
  readonly snapshot: Snapshot | undefined;
  readonly log: Log;
  /** Index of the first record of the log on disk. */
  readonly diskFirst: number;
  /** Number of valid records in the log on disk; later ones are removed. */
  readonly usable: number;
}

/**
 * Reads the persistent state when a node starts. The log is cut off at the first gap, which a crash may have caused. If
 * the log does not continue the snapshot, the whole log is discarded.
 */
export function load(ctx: Ctx): Stored {
  const hard = ctx.disk.read(HARD) as { term: number; votedFor: NodeId | null } | undefined;
  const snapshot = ctx.disk.read(SNAPSHOT) as Snapshot | undefined;
  const records = ctx.disk.log(LOG) as readonly Entry[];
  const base = snapshot?.index ?? 0;
  const diskFirst = records[0]?.index ?? base + 1;
  const gap = records.findIndex(({ index }, i) => index !== diskFirst + i);
  let usable = gap < 0 ? records.length : gap;
  const covering = base < diskFirst ? undefined : records[base - diskFirst];
  const fits = diskFirst === base + 1 || (base > 0 && covering?.term === snapshot?.term);
  if (!fits || base - diskFirst >= usable) usable = 0;
  const entries = records.slice(Math.max(0, base + 1 - diskFirst), usable);
  const log: Log = { snapshotIndex: base, snapshotTerm: snapshot?.term ?? 0, entries };
  return { term: hard?.term ?? 0, votedFor: hard?.votedFor ?? undefined, snapshot, log, diskFirst, usable };
}

/** Removes the records that {@link load} found to be invalid. */
export function dropUnusable(state: State, stored: Stored, ctx: Ctx): void {
  if (ctx.disk.log(LOG).length === stored.usable) return;
  ctx.disk.truncate(LOG, stored.usable);
  if (stored.usable === 0) state.diskFirst = state.log.snapshotIndex + 1;
  state.writes += 1;
}
