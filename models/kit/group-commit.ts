/**
 * Group commit. Only one disk sync runs at a time, and the next sync covers all writes that were issued meanwhile.
 *
 * A model adds 1 to `writes` for each write, calls {@link startSync} after every handler, and passes the message
 * `synced` to {@link finishSync}. Write number `n` is durable when `durableWrites >= n`.
 *
 * A sync on a full disk never completes, so {@link startSync} replaces a sync that has timed out. The timeout is short,
 * so that a node recovers soon after the disk has room again. If a replaced sync completes after all, the disk is slow
 * and not full. The timeout then doubles, because further syncs would only queue behind each other.
 */

import { type Duration, type NodeId, type Received, SECOND } from '../../src/model/index.js';
import { isCommitting, syncDisk } from './engine/store.js';

/** Part of a node's state. Writes are numbered from 1. */
export interface GroupCommit {
  /** The last write that was issued. */
  writes: number;
  /** The last write that is durable. */
  durableWrites: number;
  /** The last write that the sync in progress covers; 0 if there is none. */
  syncingWrites: number;
  /** The start time of the sync in progress, on the monotonic clock. */
  syncingSince: Duration;
  /** The time after which the sync in progress is replaced by a new one. */
  syncTimeout: Duration;
}

/** The message that reports a completed sync. All writes up to number `writes` are durable. */
export type Synced = { readonly kind: 'synced'; readonly writes: number };

/** The parts of `Context` that group commit uses. */
export interface SyncContext {
  readonly self: NodeId;
  readonly disk: { sync(done: Synced, isGroupCommit: boolean): void };
  monotonicClock(): Duration;
}

export const SYNC_TIMEOUT: Duration = SECOND;
const SYNC_TIMEOUT_MAX: Duration = 10 * SECOND;

/** The state of a node that has not written anything. */
export const noWrites = (): GroupCommit => ({
  writes: 0,
  durableWrites: 0,
  syncingWrites: 0,
  syncingSince: 0,
  syncTimeout: SYNC_TIMEOUT,
});

/**
 * Starts a sync if there are unsynced writes, unless a sync is in progress and has not timed out. Returns whether it
 * started one.
 */
export function startSync(commit: GroupCommit, ctx: SyncContext): boolean {
  // This runs after every handler, so it is kept small enough to be inlined.
  return commit.writes !== commit.durableWrites && syncIfDue(commit, ctx);
}

function syncIfDue(commit: GroupCommit, ctx: SyncContext): boolean {
  const now = ctx.monotonicClock();
  if (commit.syncingWrites === 0) commit.syncTimeout = SYNC_TIMEOUT;
  else if (now - commit.syncingSince < commit.syncTimeout || isCommitting(ctx)) return false;
  commit.syncingWrites = commit.writes;
  commit.syncingSince = now;
  // Setting `from` here avoids a copy of the message when it is delivered.
  const done: Received<Synced> = { kind: 'synced', writes: commit.writes, from: ctx.self };
  syncDisk<Synced>(ctx, done, true);
  return true;
}

/**
 * Records that a sync is complete. If that sync had been replaced, returns false and leaves `durableWrites` unchanged.
 */
export function finishSync(commit: GroupCommit, writes: number): boolean {
  if (writes !== commit.syncingWrites) {
    commit.syncTimeout = Math.min(2 * commit.syncTimeout, SYNC_TIMEOUT_MAX);
    return false;
  }
  commit.durableWrites = writes;
  commit.syncingWrites = 0;
  return true;
}
