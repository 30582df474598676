/**
 * Serializable snapshot isolation (Cahill, Röhm and Fekete 2008; Ports and Grittner 2012, §3.3 and §4.1).
 *
 * Under snapshot isolation, every dependency cycle contains three transactions: a reader that misses a write of a
 * pivot, and a third transaction whose write the pivot misses. The third transaction commits first. If the reader is
 * read-only, that commit also precedes the reader's snapshot. To break the cycle, the reader or the pivot aborts,
 * whichever commits later. The timestamp of a transaction in doubt is unknown, so a single conflict with it causes an
 * abort.
 */
import type { Json } from '../../../src/model/index.js';
import { type Commit, latestVersion, versionAfter } from './data.js';
import { isInDoubt, writerOf, written } from './locks.js';
import type { Branch, Conflicts, Ctx, Leader } from './types.js';

export const NO_CONFLICTS: Conflicts = { readAt: 0, overwrittenAt: Infinity };
export const DEPENDENCIES = 'read-write dependencies among transactions';
export const TOO_OLD = 'snapshot too old';
const IN_DOUBT = 'read-write conflict with a prepared transaction';

export const readKeys = ({ reads }: Branch): Iterable<Json> => reads?.keys() ?? [];

export const joined = (a: Conflicts, b: Conflicts): Conflicts => ({
  readAt: Math.max(a.readAt, b.readAt),
  overwrittenAt: Math.min(a.overwrittenAt, b.overwrittenAt),
});

export function isPivot({ readAt, overwrittenAt }: Conflicts, ctx: Ctx): boolean {
  if (overwrittenAt > readAt) return false;
  ctx.sometimes('a pivot aborts');
  return true;
}

/** Whether a writer has just met a conflict at this key that will prevent its commit. */
export function isDoomed(leader: Leader, branch: Branch, key: Json, ctx: Ctx): boolean {
  if (branch.writes.length === 0) return false;
  const conflictAt =
    written(branch, key) !== undefined
      ? (leader.marks.get(key)?.readAt ?? 0)
      : latestVersion(leader.data, key).at;
  if (conflictAt <= branch.snapshot) return false;
  return findConflicts(leader, branch, false, ctx) === DEPENDENCIES || isPivot(branch.conflicts, ctx);
}

/** Sets the conflicts of an active branch, or returns why it cannot commit now. */
export function findConflicts(
  leader: Leader,
  branch: Branch,
  readOnly: boolean,
  ctx: Ctx,
): string | undefined {
  let { readAt, overwrittenAt } = NO_CONFLICTS;
  for (const key of readKeys(branch)) {
    const next = overwriter(leader, key, branch.snapshot);
    if (next === undefined) continue;
    if (typeof next === 'string') return next;
    if (readOnly ? next.overwrittenAt <= branch.snapshot : next.overwrittenAt < Infinity) {
      ctx.sometimes('a reader aborts because the pivot has committed');
      return DEPENDENCIES;
    }
    overwrittenAt = Math.min(overwrittenAt, next.at);
  }
  for (const { key } of branch.writes) {
    const mark = leader.marks.get(key);
    if (mark === undefined) continue;
    if (mark.inDoubt > 0) return IN_DOUBT;
    readAt = Math.max(readAt, mark.readAt);
  }
  branch.conflicts = { readAt, overwrittenAt };
  return undefined;
}

/**
 * Returns the first commit of the key after the snapshot, if there is one. If that cannot be determined, returns the
 * reason.
 */
function overwriter(leader: Leader, key: Json, snapshot: number): Commit | string | undefined {
  const next = versionAfter(leader.data, key, snapshot);
  if (next !== undefined) return next.older === undefined ? TOO_OLD : next;
  const writer = writerOf(leader, key);
  if (writer === undefined || writer.phase === 'active') return undefined;
  return isInDoubt(writer) ? IN_DOUBT : { at: writer.at, overwrittenAt: writer.conflicts.overwrittenAt };
}

/** Records a reader's timestamp on these keys, and updates their number of readers in doubt. */
export function markReads({ marks }: Leader, keys: Iterable<Json>, readAt: number, inDoubt = 0): void {
  for (const key of keys) {
    const mark = marks.get(key);
    if (mark === undefined) marks.set(key, { readAt, inDoubt });
    else {
      mark.readAt = Math.max(mark.readAt, readAt);
      mark.inDoubt += inDoubt;
    }
  }
}
