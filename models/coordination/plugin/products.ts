/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

export const products: readonly Product[] = [
  {
    names: ['lock', 'lease', 'leader-election'],
    model: 'coordination/locks',
    about:
      'A lock service with leases and fencing tokens. Services use it with the steps "with lock" and "if leader".',
    approximation:
      'This is a generic service. Set like to etcd@3.4, zookeeper@3.8 or kubernetes@1.34 for measured behaviour.',
    snippet: `locks:
  model: coordination/locks
  count: 3
  params:
    lease: 10s`,
  },
  {
    names: ['serf'],
    model: 'coordination/swim',
    like: 'serf',
    about: 'Membership and failure detection by gossip.',
    snippet: `cluster:
  model: coordination/swim
  count: 10
  params: { like: serf }`,
  },
  {
    names: ['redlock'],
    model: 'coordination/locks',
    about: 'Locks on a majority of independent Redis nodes. Services use them with the step "with lock".',
    approximation: 'The model follows the published algorithm. It does not extend locks.',
    snippet: `locks:
  model: coordination/locks
  count: 5
  params:
    replication: independent
    lease: 10s`,
  },
];
