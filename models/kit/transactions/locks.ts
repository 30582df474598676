/** Shared and exclusive locks on keys, granted in order of arrival; upgrades go first (Gray and Reuter 1993, ch. 8). */
import type { Json } from '../../../src/model/index.js';
import type { Branch, Ctx, Leader, Lock, Wait } from './types.js';

export const isInDoubt = ({ phase }: Branch): boolean => phase !== 'active' && phase !== 'committing';

export const written = ({ writes }: Branch, key: Json): Json | undefined =>
  writes.find((write) => write.key === key)?.value;

/** The branch that has locked and written the key. */
export function writerOf({ locks }: Leader, key: Json): Branch | undefined {
  const lock = locks.get(key);
  return lock?.isExclusive === true && written(lock.holders[0]!, key) !== undefined
    ? lock.holders[0]
    : undefined;
}

/** Takes the lock if it is available without waiting. */
export function tryLock(
  { locks, lockUse }: Leader,
  branch: Branch,
  key: Json,
  isExclusive: boolean,
): boolean {
  const lock = locks.get(key);
  if (lock === undefined) {
    const exclusiveAt = isExclusive ? lockUse.now() : 0;
    const fresh: Lock = {
      key,
      holders: [branch],
      isExclusive,
      exclusiveAt,
      racedAt: 0,
      queue: [],
      readers: [],
    };
    locks.set(key, fresh);
    branch.locks.push(fresh);
  } else if (lock.holders.includes(branch)) return grant(lock, branch, isExclusive, lockUse);
  else if (lock.queue.length > 0 || !grant(lock, branch, isExclusive, lockUse)) return false;
  lockUse.meter.offered();
  lockUse.meter.completed();
  return true;
}

function grant(lock: Lock, branch: Branch, isExclusive: boolean, { now }: Leader['lockUse']): boolean {
  const holds = lock.holders.includes(branch);
  const others = lock.holders.length - (holds ? 1 : 0);
  if (others > 0 && (isExclusive || lock.isExclusive)) return false;
  if (isExclusive && !lock.isExclusive) lock.exclusiveAt = now();
  lock.isExclusive ||= isExclusive;
  if (holds) return true;
  lock.holders.push(branch);
  branch.locks.push(lock);
  return true;
}

/** Makes the branch wait at a locked key. It is added to `ready` when it can proceed. */
export function beginWait(leader: Leader, branch: Branch, key: Json, wants: Wait['wants'], ctx: Ctx): void {
  const lock = leader.locks.get(key)!;
  const since = ctx.monotonicClock();
  branch.wait = {
    lock,
    wants,
    since,
    probes: new Set(),
    blockedSince: countBlocked(lock) ? since : undefined,
    wasBlocked: false,
  };
  ctx.waiting(branch.statement!.requestId, 'a lock');
  leader.lockUse.meter.offered();
  leader.lockUse.meter.queued(++leader.lockUse.waiting);
  if (wants === 'outcome') lock.readers.push(branch);
  else if (lock.holders.includes(branch)) lock.queue.unshift(branch);
  else lock.queue.push(branch);
}

/**
 * Increments the count of blocked transactions (`victims`) on each lock holder that is in doubt. Returns whether any
 * holder is in doubt.
 */
export function countBlocked({ holders }: Lock): boolean {
  for (const holder of holders) if (isInDoubt(holder)) holder.victims++;
  return holders.some(isInDoubt);
}

/** Records that the transactions waiting for this branch's locks are now blocked by a participant in doubt. */
export function blockWaiters(branch: Branch, ctx: Ctx): void {
  for (const { queue } of branch.locks) {
    branch.victims += queue.length;
    for (const { wait } of queue) wait!.blockedSince ??= ctx.monotonicClock();
  }
}

function unblock(wait: Wait, ctx: Ctx): void {
  if (wait.blockedSince === undefined) return;
  ctx.measure('blocked', ctx.monotonicClock() - wait.blockedSince);
  wait.blockedSince = undefined;
  wait.wasBlocked = true;
}

/** Records a request for a lock that no participant in doubt has delayed. A single shard has no such participants. */
export function measureUnblocked({ shards }: Leader, ctx: Ctx): void {
  if (shards.length > 1) ctx.measure('blocked', 0);
}

function endWait(leader: Leader, branch: Branch, ctx: Ctx): void {
  const { lockUse } = leader;
  lockUse.meter.queued(--lockUse.waiting);
  ctx.measure('waited', ctx.monotonicClock() - branch.wait!.since);
  unblock(branch.wait!, ctx);
  if (!branch.wait!.wasBlocked) measureUnblocked(leader, ctx);
  ctx.waiting(branch.statement!.requestId);
  branch.wait = undefined;
}

/** Ends the branch's wait and releases its locks. */
export function unlock(leader: Leader, branch: Branch, ctx: Ctx): void {
  if (branch.wait !== undefined) {
    const { lock, wants } = branch.wait;
    const waiters = wants === 'outcome' ? lock.readers : lock.queue;
    waiters.splice(waiters.indexOf(branch), 1);
    endWait(leader, branch, ctx);
    leader.lockUse.meter.rejected();
    admit(leader, lock, ctx);
  }
  while (branch.locks.length > 0) {
    const lock = branch.locks.pop()!;
    if (lock.holders.length === 1) lock.holders.pop();
    else lock.holders.splice(lock.holders.indexOf(branch), 1);
    if (lock.isExclusive) reportHeld(leader, lock);
    lock.isExclusive = false;
    if (isInDoubt(branch) && !lock.holders.some(isInDoubt))
      for (const { wait } of lock.queue) unblock(wait!, ctx);
    while (lock.readers.length > 0) wake(leader, lock.readers.shift()!, ctx);
    if (lock.queue.length > 0 && branch.phase === 'committing' && written(branch, lock.key) !== undefined)
      race(leader, lock);
    admit(leader, lock, ctx);
  }
}

/** Moves the winner of a race for a changed row to the front of the queue. */
function race({ race: choose, lockUse }: Leader, lock: Lock): void {
  if (choose === undefined) return;
  if (lock.queue.length > 1) lock.queue.unshift(...lock.queue.splice(choose(lock.queue.length), 1));
  lock.racedAt = lockUse.now();
}

/**
 * Reports how long a lock was held. Only exclusive time counts as use, because a shared lock admits any number of
 * readers.
 */
function reportHeld({ lockUse }: Leader, { key, exclusiveAt }: Lock): void {
  lockUse.meter.held(
    lockUse.now() - exclusiveAt,
    typeof key === 'number' || typeof key === 'string' ? key : JSON.stringify(key),
  );
}

function admit(leader: Leader, lock: Lock, ctx: Ctx): void {
  const { queue } = lock;
  while (queue.length > 0 && grant(lock, queue[0]!, queue[0]!.wait!.wants === 'exclusive', leader.lockUse))
    wake(leader, queue.shift()!, ctx);
  if (lock.holders.length === 0) leader.locks.delete(lock.key);
}

function wake(leader: Leader, branch: Branch, ctx: Ctx): void {
  endWait(leader, branch, ctx);
  leader.lockUse.meter.completed();
  leader.ready.push(branch);
}
