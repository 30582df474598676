/** Parameters of Raft. */
import { count, duration, flag, orNone } from '../../../src/model/index.js';
import { shared } from '../params.js';

export const params = {
  electionTimeout: shared.electionTimeout('uniform(150ms, 300ms)', 'A new value is drawn each time (§5.2)'),
  heartbeat: shared.heartbeat('50ms', 'The leader sends them to all followers'),
  lease: shared.lease(
    '150ms',
    'A node grants no vote for this long after a message from a leader, which makes lease reads safe. It must not exceed the shortest election timeout (dissertation §4.2.3, §6.4.1)',
  ),
  driftBound: shared.driftBound('1%', 'Leases are shortened accordingly'),
  preVote: flag(
    true,
    'Whether a node checks that it could win before it starts an election (dissertation §9.6). The original paper has no pre-vote',
  ),
  reads: shared.reads(
    ['log', 'read-index', 'lease', 'stale'],
    'log',
    'log: through the log. read-index: after a round of heartbeats. lease: by the leader, under a lease. stale: by any node from its local state, which is not linearizable',
  ),
  maxBatch: shared.maxBatch(64, 'A batch is one AppendEntries message'),
  pipeline: count(16, 'Maximum number of unacknowledged batches per follower', { min: 1 }),
  snapshotEvery: orNone(
    count(10_000, 'Number of entries applied between two snapshots. With none, the log is never compacted'),
    0,
  ),
  initialMembers: shared.initialMembers(
    0,
    'The first nodes of the group are voters, and the rest are spares. 0 means all nodes',
  ),
  catchUpTimeout: duration(
    '5s',
    'Time after which a membership change is abandoned if the new servers have not caught up',
  ),
} as const;
