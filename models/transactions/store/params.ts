/** Parameters, isolation levels, measures and conditions of the transactional store. */
import { choice, count, delay, duration, type SettingsOf, share } from '../../../src/model/index.js';
import { logParams } from '../../kit/replicated-log.js';

export const params = {
  isolation: choice(
    [
      'read-uncommitted',
      'read-committed',
      'repeatable-read',
      'snapshot-isolation',
      'serializable-snapshot',
      'two-phase-locking',
      'optimistic',
    ],
    'two-phase-locking',
    'The concurrency control of all transactions. The last three are serializable. repeatable-read locks the rows that it reads; PostgreSQL’s level of that name is snapshot-isolation',
  ),
  conflicts: choice(
    ['first-updater-wins', 'first-committer-wins', 'ignored'],
    'first-updater-wins',
    'With snapshots, when two transactions write a key: the second waits and aborts (PostgreSQL), aborts at its commit, or waits and overwrites (MySQL’s repeatable read)',
  ),
  replicas: count(
    1,
    'Nodes of each shard, replicated by Raft if more than one. There are count / replicas shards',
    { min: 1 },
  ),
  service: delay(
    'exponential(100us)',
    'Processor time of one read or write, and of announcing a commit to other shards',
  ),
  cores: count('unlimited', 'Processor cores of each node', { min: 1, unlimited: true }),
  roundTrip: delay(
    '0ms',
    'Time that the application takes after each read or write of a txn, while it holds its locks',
  ),
  deadlockTimeout: duration('0ms', 'How long a transaction waits for a lock before it looks for a deadlock'),
  timeout: duration(
    '5s',
    'A transaction fails if it waits this long for a lock, a shard or its client. A prepared participant waits for ever',
  ),
  resendAfter: duration(
    '100ms',
    'Coordinators repeat unanswered messages, and participants ask for the decision, after one to two of these intervals',
  ),
  ...logParams,
} as const;

type Settings = SettingsOf<typeof params>;

/** How a level treats reads and writes. */
export interface Level {
  /** `dirty`: the latest write; `snapshot`: as of the first statement; the others: the latest commit. */
  readonly reads: 'dirty' | 'committed' | 'snapshot' | 'locked' | 'validated';
  /** Whether writes take their locks only at the commit. */
  readonly defersLocks: boolean;
  /** Whether a transaction must not overwrite a version that its snapshot lacks. */
  readonly firstWins: boolean;
  /** Whether scans lock absent rows too, which prevents phantoms. */
  readonly locksGaps: boolean;
  /** Whether a write by key locks the row as it looks for it. Otherwise it locks only a row that it has found. */
  readonly locksAhead: boolean;
  readonly isSsi: boolean;
}

const READS: Record<Settings['isolation'], Level['reads']> = {
  'read-uncommitted': 'dirty',
  'read-committed': 'committed',
  'repeatable-read': 'locked',
  'snapshot-isolation': 'snapshot',
  'serializable-snapshot': 'snapshot',
  'two-phase-locking': 'locked',
  optimistic: 'validated',
};

export function levelOf({ isolation, conflicts }: Settings): Level {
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
  doubt: duration('time of a participant in doubt'),
  blocked: duration('waits for a participant in doubt'),
  victims: count('transactions that meet the locks of a participant in doubt'),
  waited: duration('waits for another transaction'),
  distributed: share('commits that need two-phase commit'),
} as const;

export function sometimes(settings: Settings, nodes: number) {
  const isSharded = nodes >= 2 * settings.replicas;
  const { defersLocks, firstWins, isSsi, reads } = levelOf(settings);
  return [
    'a repeated request gets its first answer',
    isSharded && 'a participant recovers in doubt',
    isSharded && 'a participant asks and learns of a commit',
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
