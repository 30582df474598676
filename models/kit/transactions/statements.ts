/**
 * Executes reads and writes at a shard under each isolation level (Berenson et al. 1995, §2.3 and §4.2), and
 * validates them at commit.
 */

import { type Access, isWrite, type Json, valueAfter } from '../../../src/model/index.js';
import { serviceTime } from '../capacity.js';
import { readsFromDisk } from '../engine/store.js';
import { continued, open, refuse } from './branch.js';
import { latestVersion, versionAt } from './data.js';
import { onWaiting } from './deadlocks.js';
import { beginWait, countBlocked, isInDoubt, measureUnblocked, tryLock, writerOf, written } from './locks.js';
import { coordinatorOf, send, witness } from './shards.js';
import { DEPENDENCIES, findConflicts, isDoomed, TOO_OLD } from './ssi.js';
import type { Branch, Ctx, Leader, Sent, Wait } from './types.js';

const CONCURRENT_UPDATE = 'concurrent update';

export function onExecute(leader: Leader, statement: Sent<'execute'>, ctx: Ctx): void {
  const { id, step, snapshot } = statement;
  const branch =
    statement.branch === undefined
      ? (leader.branches.get(id) ?? open(leader, id, snapshot, ctx))
      : continued(leader, id, statement.branch, ctx);
  if (branch?.phase !== 'active') return;
  branch.heardAt = ctx.monotonicClock();
  witness(leader, snapshot); // gives later commits on this shard a timestamp above the snapshot
  if (step > (branch.statement?.step ?? -1)) {
    branch.statement = statement;
    execute(leader, branch, ctx);
  } else if (branch.result?.step === step) send(leader, coordinatorOf(leader, id), branch.result, ctx);
  else if (branch.wait !== undefined && branch.heardAt - branch.wait.since >= ctx.params.deadlockTimeout)
    onWaiting(leader, statement, ctx); // probe again, in case the first deadlock probe was lost
}

/** Carries out the branch's statement, or makes it wait, or aborts. Called again after a wait. */
export function execute(leader: Leader, branch: Branch, ctx: Ctx): void {
  if (branch.statement === undefined) return;
  const { id, step, op, name, items } = branch.statement;
  const key = op[1];
  const lock = lockFor(leader, op);
  const checksKey = purposeOf(op) === 'insert' && !leader.level.defersLocks;
  if (lock === 'exclusive' && !checksKey && isSecondWriter(leader, branch, key, ctx)) {
    refuse(leader, id, CONCURRENT_UPDATE, ctx);
    return;
  }
  const held = branch.locks.length;
  if (
    lock === 'outcome'
      ? needsOutcome(leader, branch, key)
      : !tryLock(leader, branch, key, lock === 'exclusive')
  ) {
    beginWait(leader, branch, key, lock, ctx);
    // In its first step, a transaction holds no lock, and is in no deadlock.
    if (lock !== 'outcome' && step > 0) ctx.after(ctx.params.deadlockTimeout, { kind: 'waiting', id, step });
    return;
  }
  // After a wait, the branch already holds the lock.
  if (branch.locks.length > held) {
    ctx.measure('waited', 0);
    measureUnblocked(leader, ctx);
  }
  const current = op[0] === 'w' ? null : read(leader, branch, key, lock === 'exclusive' || checksKey);
  if (current === undefined || (leader.level.reads === 'snapshot' && branch.snapshot < leader.snapshotMin)) {
    refuse(leader, id, TOO_OLD, ctx);
    return;
  }
  const value = valueAfter(op, current, []);
  if (writes(leader, op)) write(branch, items === undefined ? { key, value } : { key, value, items });
  if (leader.level.isSsi && isDoomed(leader, branch, key, ctx)) {
    refuse(leader, id, DEPENDENCIES, ctx);
    return;
  }
  const result = { kind: 'executed', id, step, branch: branch.number, value, from: ctx.self } as const;
  // Attach the request for tracing, unless it can be cancelled. That would cancel the job and leave the locks held.
  const request = leader.transactions.get(id)?.request;
  const worked = {
    kind: 'worked',
    result,
    request: request?.revocable ? undefined : request,
    from: ctx.self,
  } as const;
  if (name === undefined) ctx.send(ctx.self, worked);
  else {
    const time = serviceTime(ctx.params, name, items);
    if (isWrite(op) || !readsFromDisk(ctx, items ?? 1, time, worked))
      branch.job = ctx.serve('cores', time, worked);
  }
}

/**
 * Whether an operation counts as a write. If locks are taken only at commit, a read for update writes the same value
 * again, so that it conflicts at the commit.
 */
export const writes = ({ level }: Leader, op: Access): boolean =>
  isWrite(op) || (level.defersLocks && op[0] === 'r-for-update');

function lockFor(leader: Leader, op: Access): Wait['wants'] {
  const { level, data } = leader;
  if (isWrite(op) || op[0] === 'r-for-update') return level.defersLocks ? 'outcome' : 'exclusive';
  const purpose = purposeOf(op);
  // The check for a duplicate key waits for a writer, but not for a row that is only locked.
  if (purpose === 'insert' && !level.locksAhead && !level.defersLocks)
    return writerOf(leader, op[1]) === undefined ? 'outcome' : 'exclusive';
  const locksAhead = purpose !== null && level.locksAhead;
  if (level.reads !== 'locked' && !locksAhead) return 'outcome';
  const isGap =
    op[0] === 'scan' && latestVersion(data, op[1]).value === null && writerOf(leader, op[1]) === undefined;
  if (isGap && !level.locksGaps && level.reads !== 'snapshot') return 'outcome';
  return locksAhead ? 'exclusive' : 'shared';
}

const purposeOf = (op: Access) => (op[0] === 'scan' ? op[2] : null);

/**
 * Whether a read must wait until the key's writer has committed or aborted. It must wait if the writer's commit could
 * fall within the snapshot (Du et al., "Clock-SI", 2013), or if the writer may already have committed at another
 * shard.
 */
function needsOutcome(leader: Leader, { snapshot }: Branch, key: Json): boolean {
  const writer = writerOf(leader, key);
  if (writer === undefined || leader.level.reads === 'dirty') return false;
  return leader.level.reads === 'snapshot' ? writer.at <= snapshot : isInDoubt(writer);
}

/** Returns the value that the branch sees, or `undefined` if that version has been discarded. */
function read(leader: Leader, branch: Branch, key: Json, isForUpdate: boolean): Json | undefined {
  const { level, data } = leader;
  const writer = level.reads === 'dirty' ? writerOf(leader, key) : branch;
  const uncommitted = writer && written(writer, key);
  if (uncommitted !== undefined) return uncommitted;
  const version =
    level.reads === 'snapshot' && !isForUpdate
      ? versionAt(data, key, branch.snapshot)
      : (branch.reads?.get(key) ?? latestVersion(data, key));
  if (version !== undefined && (level.isSsi || level.reads === 'validated'))
    branch.reads = (branch.reads ?? new Map()).set(key, version);
  return version?.value;
}

function write(branch: Branch, row: Branch['writes'][number]): void {
  const at = branch.writes.findIndex((each) => each.key === row.key);
  branch.writes = branch.writes.toSpliced(at < 0 ? branch.writes.length : at, 1, row);
}

function isSecondWriter({ level, data }: Leader, { snapshot }: Branch, key: Json, ctx: Ctx): boolean {
  if (!level.firstWins || latestVersion(data, key).at <= snapshot) return false;
  ctx.sometimes('the second writer aborts');
  return true;
}

/**
 * Returns the reason why the branch cannot commit, if any. It never waits for a lock here, so commits cannot
 * deadlock.
 */
export function validate(leader: Leader, branch: Branch, readOnly: boolean, ctx: Ctx): string | undefined {
  const { level, data } = leader;
  if (level.defersLocks)
    for (const { key } of branch.writes)
      if (isSecondWriter(leader, branch, key, ctx) || !lockNow(leader, branch, key, true))
        return CONCURRENT_UPDATE;
  if (level.isSsi) return findConflicts(leader, branch, readOnly, ctx);
  if (branch.reads === undefined) return undefined;
  // Validate the reads (Kung and Robinson 1981). A lock keeps each read valid until all other shards have validated.
  for (const [key, version] of branch.reads) {
    if (latestVersion(data, key) === version && lockNow(leader, branch, key, false)) continue;
    ctx.sometimes('a read is out of date at the commit');
    return 'a read is out of date';
  }
  return undefined;
}

function lockNow(leader: Leader, branch: Branch, key: Json, isExclusive: boolean): boolean {
  if (tryLock(leader, branch, key, isExclusive)) return true;
  countBlocked(leader.locks.get(key)!);
  return false;
}
