/** The family `replication`, which contains leader-follower, chain, multi-leader and leaderless stores. */
import { defineFamily } from '../../src/plugin.js';
import { chain } from './chain.js';
import { leaderFollower } from './leader-follower.js';
import { leaderless } from './leaderless.js';
import { multiLeader } from './multi-leader.js';
import { products } from './plugin/products.js';
import { quorumTheory } from './plugin/quorum-theory.js';
import { tVisibility } from './plugin/t-visibility.js';

export const replication = defineFamily({
  name: 'replication',
  models: [leaderFollower, chain, multiLeader, leaderless],
  predictions: [quorumTheory],
  sweepCharts: [tVisibility],
  products,
});
