/** Parameters of leader-follower replication. */
import { change, choice, count, duration, flag, withChanges } from '../../../src/model/index.js';
import { FAILURE_TIMEOUT_CHANGES, HEARTBEAT_CHANGES, IF_STATED, noChanges, shared } from '../params.js';

const definitions = {
  replication: shared.replication(
    ['sync', 'semi-sync', 'async'],
    'sync',
    '`sync` acknowledges a write when it is on disk at a majority and at all responsive followers. `semi-sync` waits for `acks` followers. `async` waits only for the leader’s disk',
  ),
  acks: count(
    1,
    'Number of followers that must have a write on disk before it is acknowledged. With fencing, a failover loses no write if these followers and the leader form a majority',
    { min: 1 },
  ),
  reads: shared.reads(
    ['leader', 'any', 'token'],
    'leader',
    'With `leader`, only the leader serves reads. With `any`, every node serves reads, possibly with stale data. With `token`, a node serves a read only if it has applied everything that the client’s session has already seen',
  ),
  fencing: shared.fencing(
    true,
    'This applies to the store’s own leaders, which are fenced by epoch numbers; for lock holders, see `fencingTokens`. With fencing, a majority must grant a new leader its epoch, and nodes reject leaders with lower epochs. Without fencing, any node that suspects the leader takes over, and nodes follow any leader',
  ),
  fencingTokens: flag(
    false,
    'Whether the store rejects reads and writes with a stale fencing token of a lock, as other stores do with `fencing`',
  ),
  promote: choice(
    ['most-up-to-date', 'in-order'],
    'most-up-to-date',
    'Which reachable node becomes leader in a failover. `most-up-to-date`: the node with the longest log of the latest epoch. `in-order`: the node with the lowest number',
  ),
  detector: shared.detector(
    ['timeout', 'phi'],
    'timeout',
    '`timeout`: a follower suspects the leader after `electionTimeout`. `phi`: it uses a phi accrual detector, which adapts to past heartbeat intervals',
  ),
  electionTimeout: shared.electionTimeout('uniform(150ms, 300ms)'),
  phiThreshold: shared.phiThreshold(),
  heartbeat: shared.heartbeat('50ms'),
  electionWait: duration(
    '20ms',
    'Time that a candidate waits for the other nodes to report their log positions. It doubles, up to four times, if a majority answers too late',
  ),
  syncTimeout: duration(
    '500ms',
    'Time without a response after which synchronous writes stop waiting for a follower, until it responds again',
  ),
} as const;

export const REPLICATION_CHANGES = [
  change.to('semi-sync', 'safety', { from: ['async'] }),
  change.to('sync', 'safety'),
  change.to('semi-sync', 'latency', { from: ['sync'], givesUp: 'durability if several nodes fail' }),
  change.to('async', 'latency', { givesUp: 'durability in a failover' }),
];

export const params = withChanges(definitions, {
  replication: REPLICATION_CHANGES,
  acks: [change.more('safety'), change.less('latency', { givesUp: 'durability if several nodes fail' })],
  reads: [
    change.to('token', 'safety', { from: ['any'] }),
    change.to('leader', 'safety'),
    change.to('token', 'overload', { from: ['leader'], givesUp: 'the freshness of reads' }),
  ],
  fencing: change.to(true, 'safety'),
  fencingTokens: change.to(true, 'safety'),
  promote: change.to('most-up-to-date', 'safety'),
  electionTimeout: FAILURE_TIMEOUT_CHANGES,
  syncTimeout: change.less('faults'),
  phiThreshold: FAILURE_TIMEOUT_CHANGES,
  heartbeat: HEARTBEAT_CHANGES,
  electionWait: [change.less('faults', IF_STATED), change.more('errors', IF_STATED)],
  ...noChanges('detector'),
});
