/** Parameters of Raft. */

import {
  change,
  count,
  type Draw,
  duration,
  flag,
  MILLISECOND,
  orNone,
  withChanges,
} from '../../../src/model/index.js';
import { fencing } from '../fencing.js';
import { start } from '../first-election.js';
import { messageSizeParams } from '../message-size.js';
import { FAILURE_TIMEOUT_CHANGES, HEARTBEAT_CHANGES, IF_STATED, noChanges, shared } from '../params.js';

const ETCD = {
  electionTimeout: 'uniform(1s, 2s)',
  heartbeat: '100ms',
  reads: 'read-index',
  snapshotEvery: 100_000,
  maxMessageSize: '1.5MiB',
};

/** etcd 3.6 lowered the default of `--snapshot-count`. */
const ETCD_3_6 = { ...ETCD, snapshotEvery: 10_000 };

export const DEFAULTS_LIKE = {
  'etcd@3.7': ETCD_3_6,
  'etcd@3.6': ETCD_3_6,
  'etcd@3.5': ETCD,
  'etcd@3.4': { ...ETCD, preVote: false },
};

const LEASE_MS = 150;

/** Election timeouts are usually drawn from T to 2T, so two thirds of their median is the shortest one. */
const derivedLease = ({ like, heartbeat, electionTimeout }: Readonly<Record<string, unknown>>) =>
  like !== 'none' || (heartbeat as number) >= LEASE_MS * MILLISECOND
    ? Math.floor(((electionTimeout as Draw)() * 2) / 3)
    : undefined;

const definitions = {
  like: shared.like(
    ['none', 'etcd@3.7', 'etcd@3.6', 'etcd@3.5', 'etcd@3.4'],
    'none',
    'An etcd member sends and applies nothing while it syncs its disk. Followers serve reads, and forward writes instead of redirecting them. etcd 3.6 and 3.7 were not measured: they are 3.5 with the documented differences. See docs/components/replication.md',
  ),
  electionTimeout: shared.electionTimeout(
    'uniform(150ms, 300ms)',
    'Each node draws a new random timeout for every election (Raft paper §5.2)',
  ),
  heartbeat: shared.heartbeat('50ms', 'The leader sends heartbeats to all followers'),
  lease: {
    ...shared.lease(
      `${LEASE_MS}ms`,
      'After a message from the leader, a node refuses to vote for this long, which makes lease reads safe. The lease must not exceed the shortest election timeout (Raft dissertation §4.2.3, §6.4.1). With `like`, or with a heartbeat of 150ms or more, the default is two thirds of the median election timeout',
    ),
    derive: derivedLease,
  },
  driftBound: shared.driftBound('1%', 'The leader shortens its lease to allow for this much drift'),
  preVote: flag(
    true,
    'Whether a node checks that it could win before it starts an election (dissertation §9.6). The original paper has no pre-vote',
  ),
  checkQuorum: flag(
    true,
    'Whether a leader steps down when no majority has responded for an election timeout (dissertation §6.2). Without this check, a leader that reaches only a minority can keep it from voting',
  ),
  reads: shared.reads(
    ['log', 'read-index', 'lease', 'stale'],
    'log',
    'With `log`, reads go through the log like writes. With `read-index`, the leader first confirms its leadership with a round of heartbeats. With `lease`, the leader responds immediately while it holds a lease. With `stale`, any node responds from its local state, which is not linearizable',
  ),
  fencing,
  maxBatch: shared.maxBatch(64, 'A batch is one AppendEntries message'),
  pipeline: count(16, 'Maximum number of unacknowledged batches per follower', { min: 1 }),
  snapshotEvery: orNone(
    count(10_000, 'Number of entries applied between two snapshots. With none, the log is never compacted'),
    0,
  ),
  initialMembers: shared.initialMembers(
    0,
    'The remaining nodes are spares, which the requests `add-learner`, `add-voter` and `change-membership` can add later. With 0, all nodes are members',
  ),
  start,
  catchUpTimeout: duration(
    '5s',
    'Time after which a membership change is abandoned if the new servers have not caught up',
  ),
  ...messageSizeParams('etcd calls it max-request-bytes'),
} as const;

export const params = withChanges(definitions, {
  electionTimeout: FAILURE_TIMEOUT_CHANGES,
  preVote: change.to(true, 'faults'),
  checkQuorum: change.to(true, 'faults'),
  reads: [
    change.to('read-index', 'safety', { from: ['lease', 'stale'] }),
    change.to('read-index', ['latency', 'overload'], { from: ['log'] }),
    change.to('lease', 'latency', {
      from: ['log', 'read-index'],
      givesUp: 'linearizability if clocks drift',
    }),
  ],
  fencing: change.to(true, 'safety'),
  maxBatch: change.limit('replication'),
  pipeline: change.limit('replication'),
  heartbeat: HEARTBEAT_CHANGES,
  driftBound: change.more('safety', IF_STATED),
  snapshotEvery: [
    change.more(['latency', 'faults', 'overload'], {
      ifStated: true,
      reach: 10000,
      givesUp: 'a short log, which saves disk space and time at a restart',
    }),
    change.less('faults', { from: ['none'], start: 10000 }),
  ],
  catchUpTimeout: change.more('faults', IF_STATED),
  // The lease ends before the election timeout, so it never delays a failover.
  ...noChanges('lease', 'initialMembers'),
});
