/**
 * The brokers of a partitioned, replicated log. docs/components/kafka.md describes its use.
 *
 * Followers fetch from leaders over the network. The controller (`log/cluster.ts`) is abstract.
 */

import {
  broadcasts,
  count,
  dataLossMeasures,
  defaultRules,
  enqueues,
  type Model,
  type NodeView,
  type Router,
  sharded,
} from '../../src/model/index.js';
import { leaderRoles } from '../kit/leaders.js';
import { MESSAGE_SIZE_EVENTS, rejectsSize } from '../kit/message-size.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { broker } from '../messaging/api.js';
import { coordinate, IDLE, isGroupOperation, openDirectory, sampleGroups } from './coordinator/operations.js';
import { logBackground, logDemand } from './demand.js';
import { clusterOf } from './log/cluster.js';
import { entries } from './log/entries.js';
import { onFetch, onMetadata, resumeFetch } from './log/fetch.js';
import { onDiverged, onRecords, onStore } from './log/follower.js';
import { onFollow } from './log/leader.js';
import { monitor } from './log/monitor.js';
import { COMMANDS, checkParams, DEFAULT_TOPIC, DEFAULTS_LIKE, type Params, params } from './log/params.js';
import { closeBatch, onAppend, onPublish } from './log/produce.js';
import { forgetPublishes, RETRY_WINDOW } from './log/retention.js';
import { FENCED, learnRoles, onFlushed, onRebalance, onTick, start } from './log/roles.js';
import { onShutDown, onStopped } from './log/shutdown.js';
import { bytes, payloadBytes } from './log/sizes.js';
import { flush } from './log/storage.js';
import { onTransaction, transactionNameOf, writeMarkers } from './log/transactions.js';
import type { Log, State } from './log/types.js';

const ignore = () => {};

const topicOf = (f: string, { topics }: Params): string =>
  topics ? (topics.find(({ name }) => name === f) ?? topics[0]!).name : DEFAULT_TOPIC;

/** The leader of the first partition of the first topic. */
const firstLeader = (nodes: readonly NodeView<State>[]) =>
  nodes.find(({ state }) => state !== undefined)?.state?.cluster.firstTopic[0]?.leader;

export const log: Model<Log> = {
  name: 'streaming/log',
  kind: 'log',
  about:
    'The brokers of a partitioned log like Apache Kafka, with leaders, in-sync replicas, batching, retention and transactions.',
  source:
    'the design chapter of the Apache Kafka 4.0 documentation; KIP-98, KIP-101, KIP-279, KIP-447, KIP-890, KIP-903 and KIP-966',
  leavesOut:
    'compaction, compression, quotas, segments, reassignment of partitions and failures of the controller; ' +
    'batches are collected at the leader from all producers, not in each producer; producers learn of a new leader at once; ' +
    'the transaction coordinator never fails, and takes no time to store its state',
  countMax: 1000,
  params,
  like: DEFAULTS_LIKE,
  checkParams,
  callees: [],
  measures: {
    'batch-size': count('records in a batch'),
    ...dataLossMeasures,
  },
  resources: () => ({ throughput: { servers: 1, queueLimit: Infinity } }),
  rules: ['acknowledged-records-kept', 'replicas-agree'],
  protocolState: PROTOCOL_STATE,
  monitor,
  entries,
  sometimes: ({ replicas }, nodes) =>
    Math.min(replicas, nodes) > 1
      ? [
          'a follower becomes the leader',
          'a follower truncates its log',
          'a replica rejoins the in-sync replicas',
        ]
      : [],
  // A crash loses unflushed records, so one of the replicas that had a record must stay up (KIP-966).
  assumes: ({ flushInterval, minInsyncReplicas }) =>
    flushInterval > 0 ? { downMax: Math.max(1, minInsyncReplicas - 1) } : {},
  isRecovering: ({ replicas, self }) =>
    [...replicas.values()].some(({ partition }) => partition.recovering.includes(self)),
  traits: [
    sharded({ coordinators: 0 }),
    defaultRules({
      events: ({ topics }) => ({ partitions: !topics && IDLE, nodeTimeout: FENCED, ...MESSAGE_SIZE_EVENTS }),
    }),
    enqueues(true),
    broadcasts({ retains: true }),
    broker({
      commands: COMMANDS,
      topicOf,
      transactionOf: transactionNameOf,
      subscriptions: () => [],
      held: () => [],
    }),
  ],
  roles: leaderRoles,
  selectors: {
    leader: (nodes) =>
      nodes.filter(({ id, state }) => state && id === firstLeader(nodes)).map(({ id }) => id),
    follower: (nodes) =>
      nodes.filter(({ id, state }) => state && id !== firstLeader(nodes)).map(({ id }) => id),
  },
  nodeRequests: ['shut-down'],
  isRoutedByKey: true,
  router(group) {
    const cluster = clusterOf(group);
    let turn = 0;
    const router: Router = {
      nodeFor(request) {
        const topic = COMMANDS.includes(request.f) ? undefined : cluster.topicOf(request.f);
        const leader = topic && cluster.partitionFor(topic, request)?.leader;
        if (typeof leader === 'number') return leader;
        const live = group.members.filter((node) => cluster.isLive(node));
        return live[turn++ % live.length] ?? group.members[0]!;
      },
      learn: () => router,
    };
    return router;
  },
  demand: { request: logDemand, perSecond: logBackground },
  bytes,
  payloadBytes,
  init(_durable, ctx) {
    openDirectory(clusterOf(ctx).partitions.values(), ctx);
    return start(ctx);
  },
  before(state) {
    while (state.acknowledged.length > 0) state.acknowledged.pop();
    state.updated = undefined;
  },
  on: {
    request(state, request, ctx) {
      if (request.f === 'fetch') onFetch(state, request, ctx);
      else if (request.f === 'metadata') onMetadata(state, request, ctx);
      else if (isGroupOperation(request.f)) coordinate(request, ctx);
      else if (request.f === 'shut-down') onShutDown(state, request, ctx);
      else if (COMMANDS.includes(request.f)) onTransaction(state, request, ctx);
      else if (!rejectsSize(request, ctx, 'item')) onPublish(state, request, ctx);
    },
    linger(state, { partition, epoch, closed }, ctx) {
      const replica = state.replicas.get(partition)!;
      if (replica.epoch === epoch && replica.leading?.closed === closed) closeBatch(replica, ctx);
    },
    append: onAppend,
    follow(state, request, ctx) {
      // A follower may learn of an election before the new leader does.
      if (request.epoch > state.replicas.get(request.partition)!.epoch) learnRoles(state, ctx);
      onFollow(state, request, ctx);
    },
    records: onRecords,
    store: onStore,
    diverged: onDiverged,
    fetched: (_state, { request, result }, ctx) => ctx.ok(request, result),
    'fetch-expired': (state, { id }, ctx) => resumeFetch(state, id, true, ctx),
    flush(state, _timer, ctx) {
      ctx.setTimer({ kind: 'flush' }, ctx.params.flushInterval);
      flush([...state.replicas.values()], ctx);
    },
    flushed: onFlushed,
    forget(state, _timer, ctx) {
      ctx.setTimer({ kind: 'forget' }, RETRY_WINDOW);
      forgetPublishes(state);
    },
    tick(state, _timer, ctx) {
      sampleGroups(ctx);
      onTick(state, ctx);
    },
    rebalance: (state, _timer, ctx) => onRebalance(state, ctx),
    heartbeat(state, { from }, ctx) {
      state.heardAt = ctx.monotonicClock();
      state.silentSince.set(from, state.heardAt);
    },
    'roles-changed': (state, _message, ctx) => learnRoles(state, ctx),
    connected: ignore,
    disconnected: ignore,
    pong: ignore,
    markers: (state, { partition }, ctx) => writeMarkers(state, state.replicas.get(partition)!, ctx),
    stopped: (state, { request }, ctx) => onStopped(state, request, ctx),
  },
};
