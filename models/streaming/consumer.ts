/**
 * A service that consumes a partitioned log. Its node group is one consumer group, and each node contains the client
 * library. docs/components/kafka.md describes its use.
 */
import {
  count,
  duration,
  elapsed,
  type Gauge,
  type Model,
  type Monitor,
  type MonitoredGroup,
  type NodeId,
  overTime,
  pullsFrom,
  type Resource,
  SECOND,
  scalable,
  share,
  stageMeasures,
  startsOperations,
} from '../../src/model/index.js';
import { serve, serviceResources } from '../kit/service.js';
import { puller } from '../messaging/api.js';
import { consumerDefaults } from './consumer/defaults.js';
import { fetchFrom, findLeaders, RESPONSE_TIMEOUT } from './consumer/fetch.js';
import { checkPolls, isMember, isSilent, join, memberId, tell, uncommitted } from './consumer/membership.js';
import {
  appliesWhen,
  CLIENTS,
  checkParams,
  deliveryLimit,
  type Params,
  params,
  recordOperations,
  subscription,
} from './consumer/params.js';
import { held, pendingFrom, skipped, subscriptionAt, subscriptionOf, TICK } from './consumer/subscription.js';
import { initProducers } from './consumer/transaction.js';
import type { Consumer, Ctx, Lane, State } from './consumer/types.js';
import { handle, proceed, resume } from './consumer/work.js';
import { consumerBackground, consumerDemand } from './demand.js';

const ignore = () => {};

const measures = {
  done: {
    ...elapsed(duration('time from publishing until the record is processed or the run ends')),
    isOfStage: true as const,
    whenLost: { items: 'records', fate: 'were skipped or dead-lettered' },
  },
  ...stageMeasures,
  'partition-lag': overTime(count('unprocessed records in the partition with the most')),
  redelivered: share('deliveries of a record that was delivered before'),
  rebalances: count('rebalances in a run, after the first assignment'),
  unassigned: duration('time for which a partition had no consumer'),
  blocked: duration('time for which a failing record blocked its partition'),
};

/** With `processBy: batch`, the handlers are a meter; see `freeHandler`. */
const resources = (p: Params) =>
  ({
    ...(p.processBy !== 'batch' && { handlers: { servers: p.handlers, queueLimit: Infinity } }),
    ...serviceResources(p),
  }) as Record<Consumer['resources'], Resource>;

function buffered({ lanes, busy }: Consumer['state']): number {
  let unfinished = 0;
  for (const { chunks, running } of lanes) {
    for (const { records, done } of chunks) unfinished += records.length - done;
    unfinished -= Math.max(0, running - 1);
  }
  return Math.max(0, unfinished - busy);
}

/** The values that autoscalers and monitoring read. They come from the log, so they exist while any broker is up. */
const gauges: Readonly<Record<string, Gauge<Consumer>>> = {
  lag: {
    kind: 'duration',
    read: (_state, ctx) =>
      progressOf(ctx)?.reduce((most, each) => Math.max(most, each.age(ctx.wallClock())), 0),
    partitions: (ctx) => subscriptionOf(ctx).partitions.length,
  },
  backlog: {
    kind: 'count',
    read: (_state, ctx) => progressOf(ctx)?.reduce((sum, { lag }) => sum + lag, 0),
    partitions: (ctx) => subscriptionOf(ctx).partitions.length,
  },
};

const progressOf = (ctx: Ctx) =>
  ctx.params.log.some((broker) => ctx.controlPlane().isUp(broker))
    ? subscriptionOf(ctx).partitions
    : undefined;

/** Records the work that is unfinished at the end of the run, because a stalled group would otherwise look fast. */
function monitor(group: MonitoredGroup<Consumer>): Monitor<Consumer> {
  const states = new Map<NodeId, State>();
  return {
    began: subscriptionOf,
    after(node, state) {
      if (state.lanes.length > 0 && !states.has(node)) states.set(node, state);
      return undefined;
    },
    crashed(node, now) {
      for (const { progress } of states.get(node)?.lanes ?? []) progress.revoked(node, now);
      states.delete(node);
    },
    ended(now) {
      const subscription = subscriptionAt(group.members);
      group.measure('rebalances', Math.max(0, (subscription?.coordinator.generation ?? 0) - 1));
      for (const [index, progress] of subscription?.partitions.entries() ?? [])
        progress.ended(pendingFrom(subscription!, index, [...states.values()]), now, group);
    },
  };
}

export const consumer: Model<Consumer> = {
  name: 'streaming/consumer',
  kind: 'consumer',
  about:
    'A service that consumes topics of a partitioned log as one consumer group, with rebalances, committed offsets, transactions and retry topics; it can behave like librdkafka or KafkaJS.',
  source:
    'the Kafka documentation on consumers, KIP-62, KIP-98, KIP-345, KIP-429 and KIP-447; measurements of librdkafka 2.14.1 and KafkaJS 2.2.4',
  leavesOut:
    'the group protocol of KIP-848, failover of the coordinator, the time that the assignor and rebalance callbacks take, ' +
    'members with different subscriptions, batches that span partitions, limits in bytes, transactions that span polls',
  params,
  like: CLIENTS,
  appliesWhen,
  checkParams,
  callees: ['named'],
  traits: [
    consumerDefaults,
    scalable(true),
    startsOperations((p) => recordOperations(p as Params)),
    pullsFrom('log'),
    subscription,
    deliveryLimit,
    puller<State>((members, nodes) => {
      const group = subscriptionAt(members);
      return (
        group && {
          ...group,
          broker: group.params.log[0]!,
          held: held(group, nodes),
          skipped: skipped(group, nodes),
        }
      );
    }),
  ],
  resources,
  measures,
  sometimes: ({ commitOffsets }) => [commitOffsets === 'in-transaction' && 'a commit is fenced'],
  gauges,
  buffered,
  monitor,
  demand: { request: consumerDemand, perSecond: consumerBackground },
  init: (_durable, ctx) => initialState(ctx),
  on: {
    subscribe: (state, _message, ctx) => subscribe(state, ctx),
    request: (_state, request, ctx) => serve(request, ctx),
    record: (state, { lane, index, request }, ctx) => handle(state, state.lanes[lane]!, index, request, ctx),
    resume: (state, { lane }, ctx) => resume(state, state.lanes[lane]!, ctx),
    *fetch(state, { leader, lanes }, ctx) {
      yield* fetchFrom(state, leader, lanes, ctx);
      proceed(state, ctx);
    },
    *'find-leaders'(state, _message, ctx) {
      yield* findLeaders(state, ctx);
      proceed(state, ctx);
    },
    *join(state, _message, ctx) {
      yield* join(state, ctx);
      proceed(state, ctx);
    },
    *tell(state, { f, offsets, member }, ctx) {
      yield* tell(state, f, offsets, ctx, member);
      if (state.due !== undefined) proceed(state, ctx);
    },
    *heartbeat(state, timer, ctx) {
      ctx.setTimer(timer, ctx.params.heartbeat);
      if (!isMember(state) || isSilent(state, ctx)) return;
      yield* tell(state, 'heartbeat', {}, ctx);
      proceed(state, ctx);
    },
    *'auto-commit'(state, timer, ctx) {
      ctx.setTimer(timer, ctx.params.autoCommitInterval);
      const offsets = uncommitted(state.lanes);
      if (!isMember(state) || Object.keys(offsets).length === 0) return;
      yield* tell(state, 'commit-offsets', offsets, ctx);
      proceed(state, ctx);
    },
    tick(state, timer, ctx) {
      ctx.setTimer(timer, TICK);
      checkPolls(state, ctx);
      state.group.sample();
    },
    connected: ignore,
    disconnected: ignore,
    pong: ignore,
    instance(state, { node, group }, ctx) {
      if (node !== ctx.self || state.lanes.length === 0) return;
      const instances = ctx.controlPlane().deployment(group)!.instances();
      if (!instances.some((each) => each.node === node && each.phase === 'terminating')) return;
      state.due = 'leave';
      proceed(state, ctx);
    },
    *'init-producers'(state, _message, ctx) {
      yield* initProducers(state, ctx);
      ctx.after(0, { kind: 'join' });
    },
  },
};

function subscribe(state: State, ctx: Ctx): void {
  const { heartbeat, commitBy, autoCommitInterval } = ctx.params;
  const group = subscriptionOf(ctx);
  for (const broker of ctx.params.log) ctx.connect(broker);
  ctx.after(0, ctx.params.commitOffsets === 'in-transaction' ? { kind: 'init-producers' } : { kind: 'join' });
  ctx.setTimer({ kind: 'tick' }, TICK);
  // Randomise the first heartbeat, so that consumers that start together do not send their heartbeats simultaneously.
  ctx.setTimer({ kind: 'heartbeat' }, Math.ceil(heartbeat * ctx.random()));
  if (commitBy === 'timer') ctx.setTimer({ kind: 'auto-commit' }, autoCommitInterval);
  const lanes = group.partitions.map(
    (progress, index): Lane => ({
      index,
      name: progress.view.name,
      progress,
      isOwned: false,
      epoch: 0,
      fetchAt: 0,
      isFetching: false,
      chunks: [],
      phase: 'idle',
      polledAt: 0,
      handler: undefined,
      startedAt: 0,
      size: 0,
      running: 0,
      results: [],
      failures: new Map(),
      transaction: undefined,
      stored: undefined,
      committed: undefined,
    }),
  );
  Object.assign(state, { group, lanes, member: memberId(ctx, ++group.serial) });
}

/** The fields that depend on the log are set by `subscribe`, because the brokers may start after this node. */
function initialState(ctx: Ctx): State {
  ctx.after(0, { kind: 'subscribe' });
  return {
    group: undefined as never,
    lanes: [],
    ready: [],
    busy: 0,
    fetches: 0,
    producers: [],
    leaders: {},
    isAskingForLeaders: false,
    toAnyBroker: { timeout: SECOND, attempts: ctx.params.log.length },
    toLeader: { timeout: ctx.params.fetchMaxWait + RESPONSE_TIMEOUT },
    member: '',
    generation: 0,
    due: undefined,
    isJoining: true,
    hasLeft: false,
    isOriginal: ctx.controlPlane().now() === 0,
    heartbeatAt: 0,
  };
}
