/** Parameters, isolation levels, measures and conditions of the transaction engine. */

import { change, count, delay, type delays, duration, share, withChanges } from '../../../src/model/index.js';

/** The parameters for locks and the time that a transaction holds them. */
export const lockParams = <const D extends string, const W extends string>(
  deadlockTimeout: D,
  waitTimeout: W,
) =>
  withChanges(
    {
      roundTrip: delay(
        '0ms',
        'Time that the application spends after each read or write of a transaction, while it holds its locks',
      ),
      deadlockTimeout: duration(
        deadlockTimeout,
        'Time that a transaction waits for a lock before deadlock detection starts',
      ),
      waitTimeout: duration(
        waitTimeout,
        'Maximum time that a transaction waits for a lock, a shard or its client before it fails. It does not apply after a participant of two-phase commit has prepared',
        { unlimited: true },
      ),
    },
    {
      roundTrip: change.work(),
      deadlockTimeout: change.less('latency'),
      waitTimeout: [
        change.more('errors'),
        change.less(['faults', 'collapse'], {
          ifStated: true,
          start: '1s',
          givesUp: 'transactions that wait longer for a lock',
        }),
      ],
    },
  );

/** The parameters that the engine reads. */
export type EngineParams = ReturnType<typeof lockParams> &
  Readonly<Record<'service' | 'servicePerItem', ReturnType<typeof delays>>>;

export interface Isolation {
  readonly isolation: keyof typeof READS;
  readonly conflicts: 'first-updater-wins' | 'first-committer-wins' | 'ignored';
}

/** Describes how an isolation level treats reads and writes. */
export interface Level {
  /**
   * What a read sees. `dirty` sees the latest write, `snapshot` sees the state as of the first statement, and the other
   * modes see the latest commit.
   */
  readonly reads: 'dirty' | 'committed' | 'snapshot' | 'locked' | 'validated';
  /** Whether writes take their locks only at the commit. */
  readonly defersLocks: boolean;
  /** Whether the first committer wins: a transaction must not overwrite a version that is newer than its snapshot. */
  readonly firstWins: boolean;
  /** Whether scans lock absent rows too, which prevents phantoms. */
  readonly locksGaps: boolean;
  /** Whether a write by key locks the row before the lookup. Otherwise, it locks only a row that exists. */
  readonly locksAhead: boolean;
  readonly isSsi: boolean;
}

const READS = {
  'read-uncommitted': 'dirty',
  'read-committed': 'committed',
  'repeatable-read': 'locked',
  'snapshot-isolation': 'snapshot',
  'serializable-snapshot': 'snapshot',
  'two-phase-locking': 'locked',
  optimistic: 'validated',
} as const;

export function levelOf({ isolation, conflicts }: Isolation): Level {
  const reads = READS[isolation];
  return {
    reads,
    defersLocks: reads === 'validated' || (reads === 'snapshot' && conflicts === 'first-committer-wins'),
    firstWins: reads === 'snapshot' && conflicts !== 'ignored',
    locksGaps: isolation === 'two-phase-locking',
    locksAhead: reads === 'locked' || reads === 'dirty' || (reads === 'snapshot' && conflicts === 'ignored'),
    isSsi: isolation === 'serializable-snapshot',
  };
}

export const measures = {
  'in-doubt': duration('time that a participant is in doubt'),
  blocked: duration('time waiting for a participant in doubt'),
  victims: count('transactions blocked by a participant in doubt'),
  waited: duration('time waiting for another transaction'),
  distributed: share('commits that need two-phase commit'),
} as const;

export function conditionsOf({ defersLocks, firstWins, isSsi, reads }: Level, isSharded: boolean) {
  return [
    'a repeated request receives its original response',
    isSharded && 'a participant recovers in doubt',
    isSharded && 'a participant learns of a commit by inquiring',
    isSharded && 'an abort is presumed',
    isSharded && 'a participant has lost its locks',
    !defersLocks && 'a deadlock is found within a shard',
    !defersLocks && isSharded && 'a deadlock is found across shards',
    firstWins && 'the second writer aborts',
    reads === 'validated' && 'a read is out of date at the commit',
    isSsi && 'a pivot aborts',
    isSsi && 'a reader aborts because the pivot has committed',
  ] as const;
}
