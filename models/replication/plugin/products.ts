/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

export const products: readonly Product[] = [
  {
    names: ['redis', 'valkey'],
    model: 'replication/leader-follower',
    about: 'A primary with asynchronous replicas, for studying failover, lost writes and stale reads.',
    approximation:
      'The model is a key-value store with a generic failover protocol, not that of a specific failover manager.',
    snippet: `db:
  model: replication/leader-follower
  count: 3
  params:
    replication: async
    reads: any`,
  },
  {
    names: ['cassandra', 'scylladb'],
    model: 'replication/leaderless',
    like: 'cassandra',
    about: 'A leaderless store with QUORUM reads and writes, and last-write-wins conflict resolution.',
    approximation:
      'The defaults come from the documentation of Cassandra, and were not compared with a real cluster. The model has no gossip, snitch, lightweight transactions or membership changes. Give its callers balance: round-robin. See docs/components/replication.md.',
    snippet: `db:
  model: replication/leaderless
  count: 5
  params:
    like: cassandra
    replicas: 3
    r: 2
    w: 2`,
  },
  {
    names: ['riak', 'dynamo'],
    model: 'replication/leaderless',
    about: 'A Dynamo-style store with sloppy quorums and version vectors.',
    approximation: 'The model follows the Dynamo paper, without membership changes or virtual nodes.',
    snippet: `db:
  model: replication/leaderless
  count: 5
  params:
    replicas: 3
    r: 2
    w: 2
    sloppy: true`,
  },
  {
    names: ['dynamodb'],
    model: 'replication/leader-follower',
    about:
      'One DynamoDB partition: a leader and two replicas. Use reads: leader for strongly consistent reads.',
    approximation: 'DynamoDB was not measured. This model has no throttling or partition splits.',
    snippet: `table:
  model: replication/leader-follower
  count: 3
  params:
    replication: semi-sync
    reads: any`,
  },
];
