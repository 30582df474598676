/**
 * A sharded, replicated store whose nodes join, leave and fail while it serves clients.
 *
 * Keys are hashed to slots, and a partitioner computes the target nodes of each slot. A coordinator records which
 * nodes currently store a slot in a numbered view. A view lists the holders (replicas), one of which is the owner
 * (primary). The owner serves clients. It replicates each operation to all holders before committing it. Before a
 * read, it confirms with the holders that its view is current. The coordinator is the first node of the group and
 * stores no keys.
 *
 * Every change of holders, such as the removal of a failed node, creates a new view. A new holder first receives a
 * rate-limited copy of the slot, and must then acknowledge every operation. At most one owner can therefore commit at
 * any time, despite crashes and lost, late or duplicate messages, and without relying on clocks. Client sessions move
 * with their keys, so that a retried request is applied only once.
 *
 * Sources: W. Lin et al., "PacificA: Replication in Log-Based Distributed Storage Systems", MSR-TR-2008-25 (primary,
 * prepared lists, numbered configurations); L. Lamport, D. Malkhi and L. Zhou, "Vertical Paxos and Primary-Backup
 * Replication", PODC 2009; A. Adya et al., "Slicer", OSDI 2016 (a coordinator outside the data path); Redis Cluster
 * specification (slots, MOVED); C. Clark et al., NSDI 2005 (pre-copy); C. Lee et al., "RIFL", SOSP 2015 (completion
 * records move with the data).
 */

import {
  type Demand,
  type Duration,
  defaultRules,
  demand,
  type Load,
  type MeansOf,
  type NodeId,
  type NodeView,
  SECOND,
  sharded,
} from '../../src/model/index.js';
import { withCapacityParams } from '../kit/capacity.js';
import { withEngine } from '../kit/engine/store.js';
import { noWrites, startSync } from '../kit/group-commit.js';
import { lookUp, OPERATIONS } from '../kit/key-value.js';
import { withMessageCost } from '../kit/message-cost.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { replayResources } from '../kit/replay.js';
import { withinGroup } from '../kit/rule.js';
import { connected, copied, executed, replayed, written } from '../kit/store-demand.js';
import { withStrandedWrites } from '../kit/stranded-writes.js';
import { firstConfig, memberCount } from './sharded-store/assignment.js';
import { detectFailures, onReport, sendConfig } from './sharded-store/coordinator.js';
import { continueCopy, onPacked, onTook, sendCopyAgain } from './sharded-store/copying.js';
import { onAppend, onReplayed } from './sharded-store/following.js';
import type { Durable, Record } from './sharded-store/messages.js';
import { monitor } from './sharded-store/monitor.js';
import { params } from './sharded-store/params.js';
import { emptySlot, replay } from './sharded-store/records.js';
import { advanceAll, onAppended } from './sharded-store/replication.js';
import { router } from './sharded-store/router.js';
import { onAdmitted, onRequest, onServed, route } from './sharded-store/routing.js';
import { sendAgain } from './sharded-store/sending.js';
import type { State } from './sharded-store/state.js';
import { logSynced, recordsIn } from './sharded-store/storage.js';
import { onChunk, onUnpacked } from './sharded-store/taking.js';
import { admin, assumes, sometimes } from './sharded-store/testing.js';
import { type Ctx, measures, RULES, type ShardedStore } from './sharded-store/types.js';
import { onConfig, report } from './sharded-store/views.js';
import { writes } from './sharded-store/writes.js';

const EXCESS_SLOTS = 'slots of the fullest node beyond an even share';

const withoutEngine = withCapacityParams<ShardedStore>({
  name: 'partitioning/sharded-store',
  kind: 'store',
  about: 'A replicated key-value store partitioned into slots, which move between nodes during operation.',
  source:
    'Lin et al., "PacificA", MSR-TR-2008-25; Lamport et al., "Vertical Paxos and Primary-Backup Replication", PODC 2009; Adya et al., "Slicer", OSDI 2016; Redis Cluster specification; Clark et al., NSDI 2005 (pre-copy); Lee et al., "RIFL", SOSP 2015',
  leavesOut:
    'The coordinator is a single node with a disk. While it is down, owners keep serving, but slots ' +
    'cannot move and an owner that restarts cannot serve. A slot is unavailable while all its replicas ' +
    'are down. There are no leases, so each read contacts all replicas. Only the owner spends service ' +
    'time on requests and serves reads, and applying a write does not occupy a core. Slots have equal weight and never split or merge. A node copies ' +
    'one slot at a time. Logs are never compacted.',
  operations: OPERATIONS,
  entries: {
    get: ({ slots }, key) => ({ value: Array.from(slots.values(), ({ machine }) => lookUp(machine, key)) }),
    count: ({ slots }) => [...slots.values()].reduce((sum, { machine }) => sum + machine.data.size, 0),
  },
  traits: [sharded({ coordinators: 1 }), defaultRules({ events: () => ({ slots: EXCESS_SLOTS }) })],
  countMax: 1000,
  params,
  callees: [],
  measures,
  rules: RULES,
  protocolState: PROTOCOL_STATE,
  appliesWhen: { virtualNodes: { partitioner: ['ring', 'bounded', 'ketama'] } },
  checkParams: (
    { moveRate, heartbeat, nodeTimeout, ...p },
    _groupsOf,
    _changesSize,
    _duration,
    nodes = Infinity,
  ) => [
    ...(['replicas', 'initialMembers'] as const).map((param) =>
      withinGroup(
        param,
        p[param],
        memberCount(nodes, { initialMembers: 0 }),
        'the number of nodes that store data',
      ),
    ),
    moveRate <= 0 && { param: 'moveRate', problem: 'a bandwidth above 0, so that copies can finish' },
    nodeTimeout < 2 * heartbeat && {
      param: 'nodeTimeout',
      problem: 'at least two heartbeat intervals, so that healthy nodes are not considered dead',
    },
  ],
  resources: replayResources,
  demand: { request: shardedDemand },
  init(durable, ctx) {
    const state = createState(durable as Durable | undefined, ctx);
    onTick(state, ctx);
    return state;
  },
  before: forgetEvents,
  after: startSync,
  on: {
    request: onRequest,
    forward: (state, forward, ctx) => route(state, forward, ctx),
    config: (state, { config }, ctx) => onConfig(state, config, ctx),
    report: onReport,
    append: onAppend,
    appended: onAppended,
    chunk: onChunk,
    took: (state, took, ctx) => {
      if (onTook(state, took, ctx)) report(state, ctx);
    },
    tick: (state, _, ctx) => onTick(state, ctx),
    pace: (state, _, ctx) => continueCopy(state, ctx),
    served: (state, served, ctx) => onServed(state, served, ctx),
    packed: (state, { attempt }, ctx) => onPacked(state, attempt, ctx),
    unpacked: onUnpacked,
    admitted: onAdmitted,
    replayed: onReplayed,
    synced: (state, { writes }, ctx) => {
      logSynced(state, writes, ctx);
      advanceAll(state, ctx);
    },
  },
  bytes: (message) => {
    if (message.kind === 'config') return 64 + 16 * message.config.views.length;
    return 'bytes' in message ? 64 + message.bytes : 256;
  },
  router,
  roles: () => ({ coordinator: 'the coordinator' }),
  selectors: {
    coordinator: (nodes) => nodes.slice(0, 1).map(({ id }) => id),
    owner: having((state) => [...state.slots.values()].some(({ tenure }) => tenure !== undefined)),
    giving: having((state) => state.copy !== undefined),
    taking: having((state) => [...state.slots.values()].some(({ arriving }) => arriving !== undefined)),
  },
  assumes,
  admin,
  sometimes,
  monitor,
});

export const shardedStore = withEngine(withMessageCost(withStrandedWrites(withoutEngine, writes)), recordsIn);

function onTick(state: State, ctx: Ctx): void {
  ctx.setTimer({ kind: 'tick' }, ctx.params.heartbeat);
  if (state.lead !== undefined) {
    detectFailures(state, state.lead, ctx);
    sendConfig(state, state.lead, ctx);
  }
  if (state.lead !== undefined && ctx.members.length > 1) return;
  report(state, ctx);
  sendAgain(state, ctx);
  sendCopyAgain(state, ctx);
  trackLoad(state, ctx);
}

/** Clears the events after the monitor has read them. */
function forgetEvents(state: State): void {
  if (state.events.length > 0) state.events = [];
}

/** A selector for the nodes that are up and satisfy a condition. */
function having(holds: (state: State) => boolean): (nodes: readonly NodeView<State>[]) => readonly NodeId[] {
  return (nodes) => nodes.filter(({ state }) => state !== undefined && holds(state)).map(({ id }) => id);
}

/** The demand of a request to a sharded store. Only the members do work, not the coordinator or the spare nodes. */
function shardedDemand(p: MeansOf<typeof params>, load: Load): Demand {
  const members = memberCount(load.nodes, p);
  const replicas = Math.min(p.replicas, members);
  const hottest = Math.max(...load.keys.bands.map(({ each }) => each));
  /** One member gets the share `own` of the work, and the rest is divided evenly among all members. */
  const onMembers = (own: number, each: Demand) =>
    demand.partitioned((nodes) => own + (1 - own) / memberCount(nodes, p), each);
  const write = written({ ...load, nodes: members }, replicas / members);
  // The owner of the hottest key counts as the busiest writer, but only its other replicas replay its writes.
  const replaying = (nodes: number) =>
    hottest / Math.max(1, replicas - 1) + (1 - hottest) / memberCount(nodes, p);
  const copy = [onMembers(0, write), demand.partitioned(replaying, replayed(load))];
  const copies = demand.later(demand.times(replicas - 1, demand.on('any', copy)));
  const sent = demand.times((replicas - 1) / Math.max(1, load.nodes - 1), copied);
  const served = connected(load, [
    executed(load),
    !load.isRead && [write, demand.wait(load.syncTime), sent, copies],
    replicas > 1 && demand.wait(load.roundTrip()),
  ]);
  return demand.on('key', [
    demand.needs(1, replicas),
    demand.ignores('uneven slots', { resources: 'all' }),
    onMembers(hottest, served),
  ]);
}

/** The state of a node when it starts, rebuilt from its disk. */
function createState(durable: Durable | undefined, ctx: Ctx): State {
  const first = firstConfig(ctx);
  const coordinator = ctx.members[0]!;
  const state: State = {
    id: ctx.self,
    coordinator,
    config: first.config,
    slots: new Map(),
    open: new Set(),
    left: new Set(),
    ...noWrites(),
    outbox: [],
    waiting: new Map(),
    copy: undefined,
    attempts: 0,
    replaying: new Map(),
    unpacking: new Set(),
    nextChunkAt: 0,
    lead: undefined,
    events: [],
    served: 0,
    forwarded: 0,
    movedBytes: 0,
    reportedAt: 0,
    reportedServed: 0,
  };
  if (ctx.self === coordinator)
    state.lead = { durable: durable ?? first, heardAt: new Map(), checkedAt: 0, request: undefined };
  for (const [slot, { number, holders }] of first.config.views.entries())
    if (holders.includes(ctx.self)) state.slots.set(slot, emptySlot(number));
  replay(state, ctx.disk.log('log') as readonly Record[]);
  noteStart(state, ctx);
  if (ctx.self === coordinator && durable === undefined) countExcess(first, ctx);
  return state;
}

/** Slots are placed by their hashes, so a few slots load the nodes unevenly. */
function countExcess({ config: { views }, wanted }: Durable, ctx: Ctx): void {
  const owned = new Map<number, number>();
  for (const { owner } of views) owned.set(owner, (owned.get(owner) ?? 0) + 1);
  const excess = Math.max(...owned.values()) - Math.ceil(views.length / wanted.length);
  if (excess > 0) ctx.count(EXCESS_SLOTS, excess);
}

/** Reports the coverage conditions that describe the state in which a node restarts. */
function noteStart({ slots, lead }: State, ctx: Ctx): void {
  if ([...slots.values()].some(({ arriving }) => arriving !== undefined))
    ctx.sometimes('a node crashes while it receives a copy');
  if (lead?.durable.config.complete === false)
    ctx.sometimes('the coordinator crashes in the middle of a change');
}

const EVERY: Duration = SECOND / 2;
const KIB = 1024;

/** Records a node's request rate, number of keys and bytes copied, for charts. */
function trackLoad(state: State, ctx: Ctx): void {
  const now = ctx.monotonicClock();
  const passed = now - state.reportedAt;
  if (passed < EVERY) return;
  let keys = 0;
  for (const { machine } of state.slots.values()) keys += machine.data.size;
  ctx.track('requests/s', Math.round(((state.served - state.reportedServed) * SECOND) / passed));
  ctx.track('keys', keys);
  ctx.track('KiB sent in moves', Math.round(state.movedBytes / KIB));
  state.reportedAt = now;
  state.reportedServed = state.served;
}
