/**
 * Leader-follower replication: one node takes the writes and replicates them; another takes over when it fails.
 *
 * J. Gray, P. Helland, P. O'Neil, D. Shasha, "The dangers of replication and a solution", SIGMOD 1996 (lazy and
 * eager master replication); M. Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 5. Failure
 * detection, fencing and the repair of logs are cited in their files in `kit/leader-follower/`.
 */

import type { Model } from '../../src/model/index.js';
import { withCapacity } from '../kit/capacity.js';
import { lastIndexOf, syncLog } from '../kit/durable-log.js';
import { recordsInCommand, withEngine } from '../kit/engine/store.js';
import { fencedBy } from '../kit/fencing.js';
import { entriesOf, machineEntries, OPERATIONS } from '../kit/key-value.js';
import { applyCommitted } from '../kit/leader-follower/apply.js';
import { executes } from '../kit/leader-follower/client.js';
import { bytes, handlers, start } from '../kit/leader-follower/handlers.js';
import { sendHeld } from '../kit/leader-follower/leader.js';
import { lagView, monitor } from '../kit/leader-follower/monitor.js';
import { params } from '../kit/leader-follower/params.js';
import { respondToReads } from '../kit/leader-follower/reads.js';
import { assumes, sometimes } from '../kit/leader-follower/testing.js';
import { type LeaderFollower, measures, RULES, type State } from '../kit/leader-follower/types.js';
import { leaderRoles, leaderSelectors } from '../kit/leaders.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { replayAfter } from '../kit/replay.js';
import { withReplay } from '../kit/replayed-log.js';
import { withReplicationCost } from '../kit/replication-cost.js';
import { heartbeatWork, replicationWork } from '../kit/replication-demand.js';
import { acksWithinGroup } from '../kit/rule.js';
import { acksOf, exchangeOf, heartbeats, leaderDemand } from '../kit/store-demand.js';

const store: Model<LeaderFollower> = {
  name: 'replication/leader-follower',
  kind: 'store',
  about: 'A key-value store with a leader and followers: synchronous, semi-synchronous or asynchronous.',
  source:
    'Gray, Helland, O\'Neil and Shasha, "The dangers of replication and a solution", SIGMOD 1996; Hayashibara et al., SRDS 2004 (phi accrual); Kleppmann, "How to do distributed locking", 2016 (fencing)',
  leavesOut:
    'There are no snapshots and no membership changes. The first node is the initial leader. A node that ' +
    'returns from a partition starts an election, even if the leader is healthy. With asynchronous ' +
    'replication, a partitioned leader keeps acknowledging writes until it learns of its successor. ' +
    'A node that restarts applies the log on its disk at once. A follower learns of a commit with the next write or heartbeat.',
  operations: OPERATIONS,
  countMax: 1000,
  params,
  callees: [],
  primary: 'optional',
  measures,
  rules: RULES,
  protocolState: PROTOCOL_STATE,
  traits: [fencedBy('fencingTokens')],
  appliesWhen: {
    acks: { replication: ['semi-sync'] },
    syncTimeout: { replication: ['sync'] },
    electionTimeout: { detector: ['timeout'] },
    phiThreshold: { detector: ['phi'] },
  },
  checkParams: ({ replication, acks, heartbeat, syncTimeout }, _groupsOf, _changesSize, _duration, nodes) => [
    acksWithinGroup({ replication, acks }, nodes),
    replication === 'sync' &&
      heartbeat >= syncTimeout && { param: 'heartbeat', problem: 'an interval shorter than syncTimeout' },
  ],
  demand: {
    request: (p, load) =>
      leaderDemand(load, {
        acks: acksOf(p, load),
        reads: p.reads === 'leader' ? 'leader' : 'any',
        work: replicationWork(load, {
          heartbeat: p.heartbeat,
          reads: p.reads === 'leader' && p.fencing && p.replication !== 'async' ? 'quorum' : 'any',
          sharesBatches: true,
        }),
        exchange: exchangeOf(load, false),
      }),
    perSecond: ({ heartbeat }, load) => [heartbeats(heartbeat), heartbeatWork(load, heartbeat)],
  },
  init(durable, ctx) {
    const state = start(durable, ctx);
    state.replay = replayAfter(lastIndexOf(state), ctx);
    return state;
  },
  after: syncLog,
  on: handlers,
  bytes,
  selectors: leaderSelectors(({ epoch }: State) => epoch),
  roles: leaderRoles,
  entries: machineEntries,
  contents: ({ machine }) => entriesOf(machine),
  assumes,
  sometimes,
  monitor,
};

const replicated = withReplay(store, {
  apply(state, ctx) {
    applyCommitted(state, ctx);
    respondToReads(state, ctx);
  },
  ...lagView,
});

const withCost = withReplicationCost(withCapacity(replicated, executes), {
  commit: (state) => state,
  followers: ({ peers }) => peers.size,
  round: ({ round }) => round,
  recordsIn: recordsInCommand,
  afterBatch: sendHeld,
});

export const leaderFollower = withEngine(withCost, recordsInCommand);
