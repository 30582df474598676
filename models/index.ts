/** The built-in models, by family. */

import type { AnyModel } from '../src/model/index.js';
import { cache } from './caching/cache.js';
import { httpOrigin } from './caching/http-origin.js';
import { httpProxy } from './caching/http-proxy.js';
import { cachingService } from './caching/service.js';
import { stamps } from './clocks/stamps.js';
import { raft } from './consensus/raft.js';
import { frontend } from './examples/frontend.js';
import { gossip } from './examples/gossip.js';
import { station as exampleStation } from './examples/station.js';
import { database } from './messaging/database.js';
import { queue } from './messaging/queue.js';
import { readModel } from './messaging/read-model.js';
import { hotKeys } from './partitioning/hot-keys.js';
import { placement } from './partitioning/placement.js';
import { secondaryIndex } from './partitioning/secondary-index.js';
import { shard } from './partitioning/shard.js';
import { shardedStore } from './partitioning/sharded-store.js';
import { tablets } from './partitioning/tablets.js';
import { tenants } from './partitioning/tenants.js';
import { dispatcher } from './queueing/dispatcher.js';
import { forkJoin } from './queueing/fork-join.js';
import { source } from './queueing/source.js';
import { station } from './queueing/station.js';
import { chain } from './replication/chain.js';
import { leaderFollower } from './replication/leader-follower.js';
import { leaderless } from './replication/leaderless.js';
import { multiLeader } from './replication/multi-leader.js';
import { service } from './services/service.js';
import { gateway } from './traffic/gateway.js';
import { limiterStore } from './traffic/limiter-store.js';
import { loadBalancer } from './traffic/load-balancer.js';
import { ledger, stock, task } from './transactions/participants.js';
import { saga } from './transactions/saga.js';
import { store } from './transactions/store.js';

export {
  cache,
  cachingService,
  chain,
  database,
  dispatcher,
  exampleStation,
  forkJoin,
  frontend,
  gateway,
  gossip,
  hotKeys,
  httpOrigin,
  httpProxy,
  leaderFollower,
  leaderless,
  ledger,
  limiterStore,
  loadBalancer,
  multiLeader,
  placement,
  queue,
  raft,
  readModel,
  saga,
  secondaryIndex,
  service,
  shard,
  shardedStore,
  source,
  stamps,
  station,
  stock,
  store,
  tablets,
  task,
  tenants,
};

export const builtinModels: readonly AnyModel[] = [
  raft,
  leaderFollower,
  chain,
  multiLeader,
  leaderless,
  stamps,
  shardedStore,
  placement,
  shard,
  hotKeys,
  tablets,
  tenants,
  secondaryIndex,
  saga,
  ledger,
  stock,
  task,
  service,
  cache,
  cachingService,
  loadBalancer,
  gateway,
  limiterStore,
  httpProxy,
  httpOrigin,
  store,
  database,
  readModel,
  queue,
  station,
  source,
  dispatcher,
  forkJoin,
  exampleStation,
  frontend,
  gossip,
];
