/**
 * A relational database as applications use it: a primary with replicas, query times, transactions and an outbox.
 *
 * It combines the transaction engine of `transactions/store` with the protocol of `replication/leader-follower`. The
 * defaults follow PostgreSQL, with Patroni for failovers. See docs/components/databases.md.
 */

import {
  connectionLimit,
  type Demand,
  defaultRules,
  delivers,
  demand,
  followsPlan,
  type Load,
  type MeansOf,
  type Model,
  type Monitor,
  type MonitoredGroup,
  type NodeView,
  type ParamsOf,
  type Resource,
  SECOND,
} from '../../src/model/index.js';
import { CAPACITY_APPLIES, capacityResources, servesItemsAt } from '../kit/capacity.js';
import { ignoredContention, isContended, paceOf } from '../kit/contention.js';
import { withEngine } from '../kit/engine/store.js';
import { fencedBy } from '../kit/fencing.js';
import { keyInData } from '../kit/key-value.js';
import { lagView, monitor as protocolMonitor } from '../kit/leader-follower/monitor.js';
import { type LeaderFollower, RULES } from '../kit/leader-follower/types.js';
import { majorityOf } from '../kit/majority.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { REPLAY } from '../kit/replay.js';
import { withLag } from '../kit/replayed-log.js';
import { replicationCostParams, withReplicationCost } from '../kit/replication-cost.js';
import { heartbeatWork, replicationWork } from '../kit/replication-demand.js';
import { callOneOf } from '../kit/routing-demand.js';
import {
  acksOf,
  connected,
  exchangeOf,
  executed,
  heartbeats,
  replicated,
  transacted,
} from '../kit/store-demand.js';
import { continueWork, engineHandlers } from '../kit/transactions/leader.js';
import { OPERATIONS } from '../kit/transactions/requests.js';
import { broker } from '../messaging/api.js';
import { arbiterOf, hasArbiter } from './database/arbiter.js';
import { onConnectionCheck, onStatementTimeout } from './database/cancel.js';
import { recordsIn, rowsOf } from './database/contents.js';
import { recoveryHandlers, withDroppedTables } from './database/dropped-table.js';
import { onMigrationTimer, onMigrationWorked } from './database/migration/job.js';
import { migrationResources } from './database/migration/table.js';
import { migrationTool, type Tool } from './database/migration/types.js';
import { checkParams, measures, type Params, params, sometimes } from './database/params.js';
import { capture, poll, savePosition, wakeCapture } from './database/relay.js';
import { continueMigration, onAdmitted, onRequest, onServed, publishes } from './database/requests.js';
import { start } from './database/start.js';
import { bytes, heartbeatOf, StreamingLog, streamingHandlers } from './database/streaming.js';
import type { Database, State } from './database/types.js';

const WITH_OUTBOX = { outbox: ['poll', 'cdc'] } as const;

/** Spacing of less than this share of a wave changes the capacity of the relay by less than 10 %. */
const SPACING_MAX = 0.2;

/** The demand of a request to `database`. The caller's `balance` decides which node serves a read. */
const databaseDemand = (p: MeansOf<typeof params>, load: Load): Demand => [
  // How many connections a pool keeps open depends on its bursts. With a connection queue, idle ones do not count.
  p.queueLimit === 0 &&
    load.pooledConnections() > p.maxConnections &&
    demand.ignores('idle pool connections that count towards maxConnections'),
  p.migration?.backfill !== undefined &&
    load.nodes > 1 &&
    demand.ignores('the replication of a backfill', { prices: ['transfer'] }),
  ignoredContention(p),
  served(p, load),
];

function served(p: MeansOf<typeof params>, load: Load): Demand {
  const { nodes } = load;
  if (load.isRead && p.failover !== 'restore')
    return [p.failover === 'automatic' && demand.needs(1), connected(load, executed(load))];
  const acks = acksOf(p, load);
  const elects = p.failover === 'automatic' && nodes > 2;
  const quorum = elects || p.replication === 'sync' ? majorityOf(nodes) : Math.min(nodes, 1 + acks);
  const work = replicationWork(load, {
    heartbeat: heartbeatOf(p.failoverAfter),
    reads: 'any',
    sharesBatches: true,
  });
  return demand.on('primary', [
    demand.needs(hasArbiter(p, nodes) ? 1 : quorum),
    connected(load, transacted(load, [work, replicated(load, acks, exchangeOf(load, true))])),
    !load.isRead && p.outbox !== 'none' && demand.later(relayed(p, load, acks)),
  ]);
}

/**
 * A message holds one place in a full batch of the relay. The batch takes a pause, and then one round of parallel calls
 * for each wave of distinct keys.
 */
function relayed(p: MeansOf<typeof params>, load: Load, acks: number): Demand {
  const waves = load.keys.distinctRuns(p.maxBatch);
  const burst = p.maxBatch / waves;
  // Two writes of a key are at least this many rows apart, because the first holds its lock until it has committed.
  const apart =
    ((load.rate() - load.rate('read')) * (load.syncTime + (acks > 0 ? load.roundTrip() : 0))) / SECOND;
  return [
    waves > 1 + SPACING_MAX &&
      apart > SPACING_MAX * burst &&
      demand.ignores('that row locks space out the writes of a hot key, which lets the relay publish more', {
        resources: ['outbox'],
      }),
    demand.use('outbox', p.maxBatch, p.outbox === 'poll' ? p.pollEvery : 0, {
      per: 'group',
      during: callOneOf(p.upstream, load, { operation: 'publish', burst }),
      rounds: waves,
    }),
  ];
}

function resources(p: Params) {
  const { cores, connections } = capacityResources(p);
  return {
    // Each query has its own process. All active ones share the cores, and so all count towards the contention.
    cores: isContended(p) ? { ...cores, discipline: 'processor-sharing', pace: paceOf(p) } : cores,
    connections,
    replay: { ...REPLAY, hasMetrics: !p.applyTime.isZero },
    ...(p.migration && migrationResources(p.migration)),
  } as Record<Database['resources'], Resource>;
}

const store: Model<Database> = {
  name: 'database',
  kind: 'store',
  about:
    'A database (DB) such as PostgreSQL: a primary with read replicas and failover, query times, transactions, and an outbox and inbox for messages.',
  source:
    'PostgreSQL 17 manual, chapters 13 (concurrency control) and 26 (high availability); Patroni manual; Richardson, Microservices Patterns, 2018, §3.3.6 and §3.3.7',
  leavesOut:
    'SQL, indexes and vacuum: their cost belongs in `service`. Connections cost nothing and stay open, ' +
    'unless the caller’s policy has a `connection`. The nodes elect the primary among themselves, so an automatic failover needs a majority. With two nodes ' +
    'or a manual failover, no majority is needed, and a partition can leave two primaries. A synchronous pair without `strictSync` has an arbiter instead, which never fails and is on the side of most callers in a partition. A partitioned primary serves its clients until it learns ' +
    'of its successor. Replay never cancels queries. Only the table of the `migration` has a table lock. The outbox relay runs inside the primary and adds no load.',
  operations: OPERATIONS,
  countMax: 100,
  params,
  like: {
    'postgres@18': { maxConnections: 100 },
    // Each is the longest time that the manual calls typical, so that no pass rests on a quick failover.
    rds: { failoverAfter: '120s' },
    aurora: { failoverAfter: '60s' },
    'cloud-sql': { failoverAfter: '60s' },
  },
  primary: 'default',
  follows: ['upstream'],
  callees: ['named'],
  appliesWhen: {
    ...CAPACITY_APPLIES,
    acks: { replication: ['semi-sync'] },
    strictSync: { replication: ['semi-sync', 'sync'] },
    pollEvery: { outbox: ['poll'] },
    captureDelay: { outbox: ['cdc'] },
    checkpointEvery: { outbox: ['cdc'] },
    maxBatch: WITH_OUTBOX,
    backoff: WITH_OUTBOX,
    inboxSize: { inbox: [true] },
  },
  checkParams: (p, _groupsOf, _changesSize, _duration, nodes) => checkParams(p, nodes),
  measures,
  gauges: {
    backlog: {
      kind: 'count',
      read: (state) => state?.relay && state.contents.outbox.length,
      exists: ({ outbox }) => outbox !== 'none',
    },
  },
  sometimes,
  rules: RULES,
  protocolState: PROTOCOL_STATE,
  resources,
  traits: [
    followsPlan(() => ({ name: 'migration', starts: [], phases: ['migration-time'] })),
    defaultRules({
      events: () => ({
        failoverAfter: 'a replica is promoted',
        deadlockTimeout: 'a deadlock is found within a shard',
        queueLimit: { queueOf: 'maxConnections' },
      }),
    }),
    delivers({
      to: ['upstream'],
      as: ({ isRead }, { outbox }) => (isRead || outbox === 'none' ? undefined : 'publish'),
    }),
    servesItemsAt('cores'),
    // A queue for connections stands for an ideal pooler, with which idle callers hold none.
    connectionLimit(({ queueLimit, maxConnections }) => (queueLimit > 0 ? Infinity : maxConnections)),
    fencedBy('fencing'),
    broker<ParamsOf<typeof params>, State>({
      publishes,
      subscriptions: ({ outbox, upstream }) => (outbox === 'none' ? [] : [upstream]),
      held: (nodes) =>
        mayPublish(nodes).flatMap(({ state }) => state?.contents.outbox.map(({ id }) => id) ?? []),
    }),
  ],
  demand: {
    request: databaseDemand,
    // The resource `replay` is idle without replicas or writes.
    perSecond: (p, load) => [
      heartbeats(heartbeatOf(p.failoverAfter)),
      heartbeatWork(load, heartbeatOf(p.failoverAfter)),
      demand.use('replay', 1, 0),
    ],
  },
  init: start,
  after(state, ctx) {
    state.log.flush();
    if (state.migration !== undefined) {
      continueMigration(state, state.migration, ctx);
      state.log.flush();
    }
    if (state.leader !== undefined) continueWork(state.leader, ctx);
    wakeCapture(state, ctx);
  },
  on: {
    request: onRequest,
    served: onServed,
    ...engineHandlers,
    ...streamingHandlers(({ log }: State) => log),
    admitted: onAdmitted,
    poll: (state, _timer, ctx) => poll(state, ctx),
    capture: (state, _timer, ctx) => capture(state, ctx),
    checkpoint(state, timer, ctx) {
      savePosition(state);
      ctx.setTimer(timer, ctx.params.checkpointEvery);
    },
    handover: ({ log }, message) => log.receive(message),
    statementTimeout: onStatementTimeout,
    connectionCheck: onConnectionCheck,
    migrate({ migration }, _message, ctx) {
      if (migration !== undefined) migration.tool = ctx.fault(migrationTool);
    },
    migrationTimer: ({ migration }, _timer, ctx) => onMigrationTimer(migration!, ctx),
    migrationWorked: (state, _message, ctx) => onMigrationWorked(state, state.migration!, ctx),
    // The hook `after` continues the migration.
    migrationPoll() {},
    lockTimeout({ migration }, { request }, ctx) {
      migration!.table.waiters.delete(request.id);
      ctx.fail(request, 'waited too long for a lock');
    },
    ...recoveryHandlers,
  },
  bytes,
  roles: (_, nodes) => ({ primary: 'the primary', replica: nodes > 1 && 'the replicas' }),
  selectors: {
    primary: (nodes) => primaryOf(nodes).map(({ id }) => id),
    replica: (nodes) => nodes.flatMap(({ id, state }) => (state && state.leader === undefined ? [id] : [])),
  },
  contents: ({ contents }) => rowsOf(contents),
  entries: {
    // A node that replays its log passes through old values, but serves no reads.
    get: ({ contents, leader, log }, key) =>
      leader !== undefined || (log instanceof StreamingLog && log.hasRecovered)
        ? (contents.data.rows.get(keyInData(key)) ?? { value: null })
        : undefined,
    count: ({ contents }) => contents.data.rows.size,
  },
  monitor,
};

const withCost = withReplicationCost(
  withDroppedTables(store),
  {
    commit: ({ log }) => log.commit,
    followers: ({ log }) => (log instanceof StreamingLog ? log.protocol.peers.size : 0),
    round: ({ log }) => (log instanceof StreamingLog ? log.protocol.round : 0),
    recordsIn,
  },
  replicationCostParams(
    'It is 0 by default, because only the general engine simulates it. A verdict must still hold over its ordinary range',
  ),
);

export const database = withEngine(withCost, recordsIn);

/** Selects the most recently promoted primary, or no node during a failover. */
const primaryOf = (nodes: readonly NodeView<State>[]): readonly NodeView<State>[] =>
  nodes
    .filter(({ state }) => state?.leader !== undefined)
    .sort((a, b) => b.state!.log.term - a.state!.log.term)
    .slice(0, 1);

/** The nodes whose outbox can still be published. A former primary goes on with that until it learns of its successor. */
function mayPublish(nodes: readonly NodeView<State>[]): readonly NodeView<State>[] {
  const [primary] = primaryOf(nodes);
  if (primary === undefined) return nodes;
  return nodes.filter((node) => node === primary || node.state?.relay?.isFailing === false);
}

/** Checks the invariants of replication, and measures its lag and the costs of failovers. */
function monitor(group: MonitoredGroup<Database>): Monitor<Database> {
  const protocolGroup = group as unknown as MonitoredGroup<LeaderFollower>;
  const protocol = withLag(protocolMonitor(protocolGroup), protocolGroup, lagView);
  const arbiter = arbiterOf(group.members, group.params());
  if (arbiter !== undefined) arbiter.reaches = group.reaches;
  /** In the order of the members, whose ids are consecutive. */
  const seenSteps = group.members.map(() => -1);
  const first = group.members[0]!;
  let latest: State['contents'] | undefined;
  let tool: Tool | undefined;
  return {
    hasNoRules: group.members.length === 1,
    after(node, state, now) {
      const { log, relay, contents, migration } = state;
      tool ??= migration?.tool;
      if (relay !== undefined) latest = contents;
      if (!(log instanceof StreamingLog) || seenSteps[node - first] === log.steps) return undefined;
      seenSteps[node - first] = log.steps;
      return protocol.after(node, log.protocol, now);
    },
    crashed(node, now) {
      seenSteps[node - first] = -1;
      protocol.crashed?.(node, now);
    },
    ended(now) {
      protocol.ended?.(now);
      if (tool?.isDone === false) group.measure('migration-time', tool.elapsed(), { isUndecided: true });
      for (const { id } of latest?.outbox ?? []) group.measure('end-to-end', 0, { message: id });
    },
  };
}
