/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

export const products: readonly Product[] = [
  {
    names: ['etcd'],
    model: 'consensus/raft',
    like: 'etcd',
    about:
      'A key-value store replicated by Raft, with the measured behaviour of etcd 3.5 and the documented defaults of later versions. For graceful stops, learners and the replacement of a member, see docs/components/replication.md.',
    approximation:
      'The model has no watches or multi-key transactions. For locks and leases, use coordination/locks.',
    snippet: `db:
  model: consensus/raft
  count: 3
  params:
    like: etcd@3.7`,
  },
  {
    names: ['consul'],
    model: 'consensus/raft',
    about:
      'A key-value store replicated by Raft, with linearizable reads. The timeouts are the defaults of etcd.',
    approximation:
      'The model follows the Raft dissertation. It has no watches or multi-key transactions. For locks and leases, use coordination/locks.',
    snippet: `db:
  model: consensus/raft
  count: 3
  params:
    electionTimeout: uniform(1s, 2s)
    heartbeat: 100ms
    reads: read-index`,
  },
  {
    names: ['byzantine', 'bft', 'twin'],
    model: 'consensus/pbft',
    about:
      'A key-value store that tolerates f Byzantine nodes among 3f + 1. The fault `twin` makes a node Byzantine. See docs/how-to/hunt.md.',
    approximation: 'Cryptography takes no time, and no message is forged.',
    snippet: `db:
  model: consensus/pbft
  count: 4`,
  },
  {
    names: ['zookeeper'],
    model: 'consensus/zab',
    about: 'A coordination service whose writes are ordered by ZAB.',
    approximation:
      'The model follows the published protocol, and its reads go through the log. It has no watches. For sessions and locks, use coordination/locks.',
    snippet: `db:
  model: consensus/zab
  count: 3`,
  },
  {
    names: ['zookeeper'],
    model: 'consensus/raft',
    about: 'A coordination service with ordered writes and local reads, which may be stale.',
    approximation: 'ZooKeeper uses ZAB, not Raft. Use this model if the question is about local reads.',
    snippet: `db:
  model: consensus/raft
  count: 3
  params:
    reads: stale`,
  },
];
