/** The family `coordination`: locks, leases, leader election and membership. */

import { defineFamily } from '../../src/plugin.js';
import { heartbeats } from './heartbeats.js';
import { locks } from './locks.js';
import { holdersChart } from './plugin/holders-chart.js';
import { ifLeader } from './plugin/if-leader.js';
import { leadership } from './plugin/leadership.js';
import { lockHistory } from './plugin/lock-history.js';
import { lockTimes } from './plugin/lock-times.js';
import { products } from './plugin/products.js';
import { fenced, mutualExclusion } from './plugin/safety.js';
import { shortLeaseWarnings } from './plugin/short-lease.js';
import { detectorsChart, failovers } from './plugin/sweep-charts.js';
import { unfencedStores } from './plugin/unfenced.js';
import { withLock } from './plugin/with-lock.js';
import { swim } from './swim.js';

export const coordination = defineFamily({
  name: 'coordination',
  models: [locks, swim, heartbeats],
  charts: [holdersChart],
  sweepCharts: [failovers, detectorsChart],
  steps: [withLock, ifLeader],
  observers: [lockHistory, lockTimes, leadership],
  expectations: [mutualExclusion, fenced],
  ineffective: [unfencedStores],
  warnings: [shortLeaseWarnings],
  products,
});
