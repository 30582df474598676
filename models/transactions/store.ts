/**
 * A transactional key-value store, which can be replicated, sharded, or both.
 *
 * A transaction is coordinated by the leader of the shard that owns the request's key. The part of a transaction that
 * runs at one shard is called a branch. Locks and uncommitted writes are kept in the leader's memory. Only prepare
 * records and decisions are written to the shard's log.
 */

import {
  demand,
  type Model,
  type NodeId,
  type NodeView,
  type Request,
  type Router,
  SECOND,
  takesFirstLeader,
} from '../../src/model/index.js';
import { CAPACITY_APPLIES, capacityResources, servesItemsAt, takeConnection } from '../kit/capacity.js';
import { keyInData } from '../kit/key-value.js';
import { LocalLog } from '../kit/local-log.js';
import { majorityOf } from '../kit/majority.js';
import { withMessageCost } from '../kit/message-cost.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { logHandlers, ReplicatedLog, type StateMachine } from '../kit/replicated-log.js';
import { withinGroup } from '../kit/rule.js';
import { connected, transacted } from '../kit/store-demand.js';
import { withStrandedWrites } from '../kit/stranded-writes.js';
import { apply, copyOf, type Data, emptyData, type LogRecord } from '../kit/transactions/data.js';
import { continueWork, engineHandlers, logged, newLeader, resign } from '../kit/transactions/leader.js';
import { conditionsOf, levelOf, measures } from '../kit/transactions/params.js';
import { recover } from '../kit/transactions/participant.js';
import { OPERATIONS, onRequest } from '../kit/transactions/requests.js';
import { shardOfKey, shardOfNode, shardsOf } from '../kit/transactions/shards.js';
import type { Leader, Transaction } from '../kit/transactions/types.js';
import { monitor } from './store/monitor.js';
import { params } from './store/params.js';
import type { Ctx, State, Store } from './store/types.js';
import { writes } from './store/writes.js';

/** Interval at which a leader announces itself, so that all nodes can redirect clients to it. */
const ADVERTISE_EVERY = SECOND;

const withoutCost: Model<Store> = {
  name: 'transactions/store',
  kind: 'store',
  about:
    'A transactional key-value store with seven isolation levels, two-phase commit across shards, and Raft replication within each shard.',
  source:
    'Berenson et al., A Critique of ANSI SQL Isolation Levels, 1995; Kung and Robinson 1981; Ports and Grittner, ' +
    'Serializable Snapshot Isolation in PostgreSQL, 2012; Mohan et al., Transaction Management in R*, 1986',
  leavesOut:
    'isolation levels that differ by transaction, indexes, lock escalation, savepoints, resharding, parallel operations ' +
    'within a transaction, reads from followers, processor time for locks and validation, the read-only and unlogged-abort ' +
    'optimisations of two-phase commit, cooperative termination between participants in doubt, validation of a ' +
    'transaction that its own condition rolls back',
  operations: OPERATIONS,
  entries: { get: ({ data }, key) => data.rows.get(keyInData(key)), count: ({ data }) => data.rows.size },
  countMax: 1000,
  params,
  callees: [],
  appliesWhen: {
    ...CAPACITY_APPLIES,
    conflicts: { isolation: ['snapshot-isolation', 'serializable-snapshot'] },
    electionTimeout: { replicas: { above: 1 } },
    heartbeat: { replicas: { above: 1 } },
    zoneAware: { replicas: { above: 1 } },
  },
  checkParams: (
    { isolation, conflicts, backoff, heartbeat, waitTimeout, replicas },
    _groupsOf,
    _changesSize,
    _duration,
    nodes,
  ) => [
    withinGroup('replicas', replicas, nodes, 'the number of nodes'),
    isolation === 'serializable-snapshot' &&
      conflicts === 'ignored' && {
        param: 'conflicts',
        problem:
          'first-updater-wins or first-committer-wins, because serializable-snapshot must detect write conflicts',
      },
    backoff === 0 && { param: 'backoff', problem: 'more than 0s' },
    heartbeat === 0 && { param: 'heartbeat', problem: 'more than 0s' },
    waitTimeout === 0 && { param: 'waitTimeout', problem: 'more than 0s' },
  ],
  measures,
  sometimes: (settings, nodes) => conditionsOf(levelOf(settings), nodes >= 2 * settings.replicas),
  rules: ['atomic-commit', 'timestamps-ascend'],
  protocolState: PROTOCOL_STATE,
  traits: [takesFirstLeader(true), servesItemsAt('cores')],
  resources: (params) => ({
    ...capacityResources(params),
    cores: { servers: params.cores, queueLimit: Infinity },
  }),
  demand: {
    request(p, load) {
      const commit = demand.wait(load.syncTime + (p.replicas > 1 ? load.roundTrip() : 0));
      return demand.on('key', [
        demand.needs(majorityOf(p.replicas), p.replicas),
        load.nodes > p.replicas && demand.ignores('two-phase commit', 'all'),
        p.replicas > 1 &&
          demand.ignores('that only the leader of a shard serves requests', { resources: 'all' }),
        connected(load, transacted(load, commit, !levelOf(p).defersLocks)),
      ]);
    },
  },
  init: (restarts, ctx) => start(Number(restarts ?? 0), ctx),
  before(state) {
    if (state.applied.length > 0) state.applied = [];
  },
  after(state, ctx) {
    state.log.flush();
    if (state.leader !== undefined) continueWork(state.leader, ctx);
  },
  on: {
    request(state, request, ctx) {
      if (!coordinates(state, request) || takeConnection(request, ctx)) route(state, request, ctx);
    },
    ...engineHandlers,
    ...logHandlers(({ log }: State) => log),
    admitted: (state, { request }, ctx) => route(state, request, ctx),
    advertise({ leader }, timer, ctx) {
      if (leader === undefined) return;
      ctx.broadcast({ kind: 'leading' });
      ctx.setTimer(timer, ADVERTISE_EVERY);
    },
    leading({ shards, leaders }, { from }) {
      leaders[shardOfNode(from, shards)] = from;
    },
  },
  selectors: {
    leader: first(() => true),
    executing: coordinating('executing'),
    preparing: coordinating('preparing'),
    deciding: coordinating('deciding'),
    committing: coordinating('committing'),
    prepared: first(({ data }) => data.prepared.size > 0),
  },
  router(group) {
    const shards = shardsOf(group, group.params.replicas);
    return routerTo(
      shards,
      shards.map((each) => each[0]!),
    );
  },
  assumes: ({ replicas }) => ({ goneMax: Math.ceil(replicas / 2) - 1 }),
  monitor,
};

export const store = withMessageCost(withStrandedWrites(withoutCost, writes));

const coordinates = ({ shard, shards, leader }: State, { key }: Request): boolean =>
  leader !== undefined && shardOfKey(key, shards) === shard;

/** Executes the request, or redirects it to the leader of its shard. */
function route({ shard, shards, leaders, leader, log }: State, request: Request, ctx: Ctx): void {
  const home = shardOfKey(request.key, shards);
  if (home === shard && leader !== undefined) onRequest(leader, request, ctx);
  else {
    const replicas = shards[home]!;
    const known = home === shard ? (log.leader ?? ctx.self) : leaders[home];
    const to = known ?? replicas[Math.floor(ctx.random() * replicas.length)]!;
    ctx.redirect(request, to, to);
  }
}

/** Selects the first leader that matches. */
function first(matches: (leader: Leader) => boolean) {
  return (nodes: readonly NodeView<State>[]): readonly NodeId[] => {
    const found = nodes.find(({ state }) => state?.leader !== undefined && matches(state.leader));
    return found === undefined ? [] : [found.id];
  };
}

/** Selects a node that is coordinating a cross-shard transaction in the given phase. */
function coordinating(phase: Transaction['phase']) {
  return first(({ transactions, shard }) =>
    [...transactions.values()].some(
      (each) => each.phase === phase && each.participants.some((other) => other.shard !== shard),
    ),
  );
}

function routerTo(shards: Leader['shards'], leaders: readonly NodeId[]): Router {
  return {
    nodeFor: ({ key }) => leaders[shardOfKey(key, shards)]!,
    learn: (node) => routerTo(shards, leaders.with(shardOfNode(node as NodeId, shards), node as NodeId)),
  };
}

/**
 * Starts a node. Connects the shard's log to its data and, while the node is the leader, to the two-phase commit logic.
 */
function start(restarts: number, ctx: Ctx): State {
  ctx.persist(restarts + 1);
  const shards = shardsOf(ctx, ctx.params.replicas);
  const shard = shardOfNode(ctx.self, shards);
  const level = levelOf(ctx.params);
  const machine: StateMachine<LogRecord, Data> = {
    apply(record, index) {
      if (state.leader !== undefined) logged(state.leader, record, ctx);
      apply(state.data, record);
      state.applied.push({ record, index });
    },
    save: () => copyOf(state.data),
    restore(saved) {
      state.data = copyOf(saved);
    },
    lead() {
      state.leader = newLeader({ ...state, level, backoff: ctx.params.backoff, token }, ctx);
      for (const record of state.data.prepared.values()) recover(state.leader, record, ctx);
      if (shards.length > 1 && replicas.length > 1) ctx.setTimer({ kind: 'advertise' }, 0);
    },
    resign() {
      resign(state.leader!, ctx);
      state.leader = undefined;
    },
  };
  const replicas = shards[shard]!;
  const log =
    replicas.length > 1
      ? new ReplicatedLog(ctx, replicas, machine)
      : new LocalLog(ctx, restarts, machine, () => ctx.params.snapshotEvery);
  const state: State = {
    shard,
    shards,
    leaders: [],
    log,
    data: emptyData(shards.length, level.reads === 'snapshot'),
    leader: undefined,
    applied: [],
  };
  if (log instanceof LocalLog) log.recover();
  ctx.setTimer({ kind: 'tick' }, 0);
  return state;
}

/** The session token makes the session's next snapshot include this commit. */
const token = ({ level, clock }: Leader) => (level.reads === 'snapshot' ? clock : undefined);
