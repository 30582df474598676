/**
 * A key-value store that is replicated with the Raft consensus algorithm.
 *
 * Diego Ongaro and John Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended
 * Version)", 2014: elections (§5.2), replication with conflict back-up (§5.3), safety (§5.4), membership
 * by joint consensus (§6), snapshots (§7), clients and ReadIndex (§8). Diego Ongaro, "Consensus: Bridging
 * Theory and Practice", 2014: leadership transfer (§3.10), disruptive servers (§4.2.3), check-quorum
 * (§6.2), read leases (§6.4.1), pre-vote (§9.6), writing to disk in parallel (§10.2.1).
 *
 * The protocol is implemented in `kit/raft/`, where section numbers in comments refer to these two sources.
 * `kit/raft/storage.ts` writes all state that must survive a crash.
 */

import {
  defaultRules,
  electsLeader,
  type Model,
  type NodeId,
  type NodeView,
  takesFirstLeader,
} from '../../src/model/index.js';
import { withCapacity } from '../kit/capacity.js';
import type { EngineSettings } from '../kit/engine/params.js';
import { recordsInCommand, withEngine } from '../kit/engine/store.js';
import { fencedBy } from '../kit/fencing.js';
import { entriesOf, machineEntries, OPERATIONS } from '../kit/key-value.js';
import { leaderRoles, leaderSelectors } from '../kit/leaders.js';
import { majorityOf } from '../kit/majority.js';
import { MESSAGE_SIZE_EVENTS, rejectsSize } from '../kit/message-size.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { applyCommitted, isWrite } from '../kit/raft/apply.js';
import { executes } from '../kit/raft/client.js';
import { advanceMember, etcdHandlers } from '../kit/raft/etcd.js';
import { handlers } from '../kit/raft/handlers.js';
import { isUpToDate, lastIndex, lastTerm } from '../kit/raft/log.js';
import { writes } from '../kit/raft/monitor/writes.js';
import { monitor } from '../kit/raft/monitor.js';
import { DEFAULTS_LIKE, params } from '../kit/raft/params.js';
import { respondToReads } from '../kit/raft/reads.js';
import { start } from '../kit/raft/start.js';
import { configOf, type State } from '../kit/raft/state.js';
import { syncLog } from '../kit/raft/storage.js';
import { admin, assumes, sometimes } from '../kit/raft/testing.js';
import { handOver } from '../kit/raft/transfer.js';
import { measures, type Raft, RULES } from '../kit/raft/types.js';
import { withReplay } from '../kit/replayed-log.js';
import { withReplicationCost } from '../kit/replication-cost.js';
import { heartbeatWork, replicationWork } from '../kit/replication-demand.js';
import { withinGroup } from '../kit/rule.js';
import { heartbeats, leaderDemand } from '../kit/store-demand.js';
import { withStrandedWrites } from '../kit/stranded-writes.js';
import { etcdDemand } from './etcd-demand.js';
import { withMessageCount } from './message-count.js';

const READS = { log: 'log', 'read-index': 'quorum', lease: 'leader', stale: 'any' } as const;

const store: Model<Raft> = {
  name: 'consensus/raft',
  kind: 'store',
  about: 'A key-value store replicated by Raft, with elections, snapshots and membership changes.',
  source: 'Ongaro and Ousterhout 2014 (extended version); Ongaro, dissertation, 2014',
  leavesOut:
    'Snapshots are sent whole, not in chunks. Only the leader serves reads, except with `reads: stale` or' +
    ' `like`. Unlike etcd, `like: etcd` applies a retried write only once. Clients do not register sessions,' +
    ' and at most 100,000 sessions are kept. If a record in the middle of the log is lost, the node ' +
    'truncates its log there and may vote before the log is repaired. Snapshots use no processor time.',
  operations: OPERATIONS,
  countMax: 1000,
  params,
  like: DEFAULTS_LIKE,
  // Every member of etcd accepts any number of requests, and its leader always checks its quorum.
  appliesWhen: { maxConnections: { like: ['none'] }, checkQuorum: { like: ['none'] } } as object,
  callees: [],
  primary: 'optional',
  measures,
  rules: RULES,
  protocolState: PROTOCOL_STATE,
  traits: [
    fencedBy('fencing'),
    electsLeader(true),
    takesFirstLeader(true),
    defaultRules({ events: () => MESSAGE_SIZE_EVENTS }),
  ],
  checkParams: (
    { heartbeat, lease, initialMembers, like, reads },
    _groupsOf,
    _changesSize,
    _duration,
    nodes,
  ) => [
    withinGroup('initialMembers', initialMembers, nodes, 'the number of nodes'),
    heartbeat >= lease && { param: 'heartbeat', problem: 'a time shorter than the parameter "lease"' },
    like !== 'none' &&
      reads === 'lease' && { param: 'reads', problem: 'read-index or stale, because etcd has no read lease' },
  ],
  demand: {
    request({ reads: mode, heartbeat, like }, load) {
      const reads = READS[mode];
      const commitsWithoutLeader = like === 'none' && load.nodes > 2;
      const work = replicationWork(load, { heartbeat, reads, sharesBatches: false, commitsWithoutLeader });
      return like === 'none'
        ? leaderDemand(load, { acks: majorityOf(load.nodes) - 1, reads, work })
        : etcdDemand(load, reads, work);
    },
    perSecond: ({ heartbeat }, load) => [heartbeats(heartbeat), heartbeatWork(load, heartbeat)],
  },
  init: (_durable, ctx) => start(ctx),
  after(state, ctx) {
    if (state.etcd !== undefined) advanceMember(state, state.etcd, ctx);
    syncLog(state, ctx);
  },
  on: {
    ...handlers,
    ...etcdHandlers,
    request: (state, request, ctx) =>
      rejectsSize(request, ctx, 'request') ? undefined : handlers.request(state, request, ctx),
  },
  shutDown: (state, ctx) => !state.etcd?.waiting.size && handOver(state, ctx),
  bytes,
  selectors: leaderSelectors(({ term }: State) => term),
  roles: leaderRoles,
  entries: machineEntries,
  contents: ({ machine }) => entriesOf(machine),
  replicas,
  quorum: (_, voters) => majorityOf(voters),
  isAheadOf: (voter, { log }) => !isUpToDate(voter.log, lastIndex(log), lastTerm(log)),
  assumes,
  admin,
  sometimes,
  monitor,
};

const replicated = withReplay(store, {
  apply(state, ctx) {
    applyCommitted(state, ctx);
    respondToReads(state, ctx);
  },
  term: ({ term }) => term,
  inherited: ({ role, noopIndex }) => (role === 'leader' ? noopIndex - 1 : undefined),
  applied: ({ lastApplied }) => lastApplied,
  isWrite,
  isReplica: (state) =>
    configOf(state).voters.includes(state.id) || configOf(state).learners?.includes(state.id) === true,
});

const withoutEngine = withCapacity(
  withMessageCount(withStrandedWrites(replicated, writes), ({ commitIndex }) => commitIndex),
  executes,
);

const withCost = withReplicationCost(withoutEngine, {
  commit: (state) => state,
  followers: ({ role, peers }) => (role === 'leader' ? peers.all.length : 0),
  round: ({ round }) => round,
  recordsIn: recordsInCommand,
});

export const raft = withEngine(withCost, recordsInCommand);

/** Returns the voters of the latest cluster configuration. Spare and removed servers do not count as replicas. */
function replicas(nodes: readonly NodeView<State>[]): readonly NodeId[] {
  const states = nodes.flatMap(({ state }) => state ?? []);
  if (states.length === 0) return [];
  const latest = states.reduce((a, b) => (configIndex(b) > configIndex(a) ? b : a));
  return configOf(latest).voters;
}

const configIndex = ({ configs }: State): number => configs[configs.length - 1]!.index;

/** Estimates the size of a message as a 64-byte header plus 64 bytes for each entry, key or session. */
function bytes(message: Raft['messages'], params: object): number {
  if (message.kind === 'append') return 64 + 64 * message.entries.length;
  if (message.kind !== 'installSnapshot') return 64;
  const stored = (params as { engine?: EngineSettings }).engine?.stored ?? 0;
  return stored + 64 + 64 * (message.snapshot.data.length + message.snapshot.sessions.length);
}
