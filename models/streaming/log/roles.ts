/**
 * A broker's interaction with the controller: registration, heartbeats, and the assignment of leader and follower
 * roles.
 */
import type { NodeId } from '../../../src/model/index.js';
import { clusterOf } from './cluster.js';
import { resumeFetch } from './fetch.js';
import { follow } from './follower.js';
import { advance, dropLagging } from './leader.js';
import { isIdempotent, publishOf, turnAway } from './produce.js';
import { PublishIndex } from './publish-index.js';
import { RETRY_WINDOW, trim } from './retention.js';
import { flush, storedEnd } from './storage.js';
import { expireTransactions, writeMarkers } from './transactions.js';
import type { Ctx, Flushed, Follower, Leadership, Replica, State } from './types.js';

/** The counter that shows that `nodeTimeout` acted. */
export const FENCED = 'brokers fenced for missed heartbeats';

export function start(ctx: Ctx): State {
  const cluster = clusterOf(ctx);
  const replicas = new Map<string, Replica>();
  for (const partition of cluster.partitions.values()) {
    const log = partition.logs.get(ctx.self);
    if (log === undefined) continue;
    log.truncate(log.flushed);
    const role = { epoch: -1, leader: null, leading: undefined };
    replicas.set(partition.name, {
      partition,
      log,
      ...role,
      round: 0,
      roundAtHeartbeat: -1,
      isStoring: false,
    });
  }
  const state: State = {
    self: ctx.self,
    cluster,
    replicas,
    version: -1,
    seen: new Map(),
    heardAt: cluster.brokers.get(ctx.self)!.starts === 0 ? 0 : -Infinity,
    silentSince: new Map(),
    fetches: new Map(),
    acknowledged: [],
    updated: undefined,
  };
  hide(state, 'cluster', 'acknowledged', 'updated', 'silentSince');
  for (const replica of replicas.values()) hide(replica, 'partition');
  for (const peer of ctx.members) if (peer !== ctx.self) ctx.connect(peer);
  cluster.register(ctx.self);
  announce(state, ctx);
  const { heartbeat, flushInterval, leaderRebalance } = ctx.params;
  ctx.setTimer({ kind: 'tick' }, Math.ceil(heartbeat * ctx.random()));
  if (flushInterval > 0) ctx.setTimer({ kind: 'flush' }, Math.ceil(flushInterval * ctx.random()));
  if (leaderRebalance > 0) ctx.setTimer({ kind: 'rebalance' }, leaderRebalance);
  ctx.setTimer({ kind: 'forget' }, RETRY_WINDOW);
  return state;
}

export function onTick(state: State, ctx: Ctx): void {
  const { cluster, seen } = state;
  const { heartbeat, nodeTimeout } = ctx.params;
  const now = ctx.monotonicClock();
  ctx.setTimer({ kind: 'tick' }, heartbeat);
  ctx.broadcast({ kind: 'heartbeat' });
  cluster.brokers.get(ctx.self)!.hasPeers = now - state.heardAt < 1.5 * heartbeat;
  reconnect(state, now, ctx);
  const { version } = cluster;
  if (cluster.isReachableFrom(ctx.self)) cluster.heartbeat(ctx.self);
  // The controller has no clock, so the brokers measure its timeouts.
  for (const [node, { heartbeats, isLive }] of cluster.brokers) {
    if (seen.get(node)?.heartbeats !== heartbeats) seen.set(node, { heartbeats, at: now });
    else if (isLive && node !== ctx.self && now - seen.get(node)!.at >= nodeTimeout - heartbeat) {
      cluster.fence(node);
      ctx.count(FENCED);
    }
  }
  if (cluster.version !== version) ctx.broadcast({ kind: 'roles-changed' });
  if (cluster.isReachableFrom(ctx.self)) learnRoles(state, ctx);
  expireTransactions(state, ctx);
  for (const replica of state.replicas.values()) {
    dropLagging(state, replica, ctx);
    writeMarkers(state, replica, ctx);
    trim(replica, ctx);
    if (replica.round === replica.roundAtHeartbeat) follow(state, replica, ctx);
    replica.roundAtHeartbeat = replica.round;
  }
}

/**
 * Reopens silent connections. After a network partition, retransmission backoff could otherwise stall a connection for
 * as long again as the partition lasted.
 */
function reconnect({ silentSince }: State, now: number, ctx: Ctx): void {
  for (const peer of ctx.members) {
    if (peer === ctx.self) continue;
    const since = silentSince.get(peer);
    if (since !== undefined && now - since < ctx.params.replicaLagTime) continue;
    if (since !== undefined) ctx.connect(peer);
    silentSince.set(peer, now);
  }
}

/** Takes over the partitions for which this broker is the preferred leader. */
export function onRebalance(state: State, ctx: Ctx): void {
  ctx.setTimer({ kind: 'rebalance' }, ctx.params.leaderRebalance);
  const { cluster } = state;
  if (!cluster.isReachableFrom(ctx.self)) return;
  for (const { partition } of state.replicas.values())
    if (partition.replicas[0] === ctx.self) cluster.transfer(partition, ctx.self);
  if (state.version !== cluster.version) announce(state, ctx);
}

export function onFlushed(state: State, { logs }: Flushed, ctx: Ctx): void {
  for (const { partition, end, truncations } of logs) {
    const replica = state.replicas.get(partition)!;
    const { log } = replica;
    if (truncations === log.truncations) log.flushed = Math.max(log.flushed, end);
    if (ctx.params.flushInterval > 0) continue;
    advance(state, replica, ctx);
    follow(state, replica, ctx);
  }
}

/** Tells all brokers that the controller has changed their roles. */
export function announce(state: State, ctx: Ctx): void {
  if (state.cluster.version > 0) ctx.broadcast({ kind: 'roles-changed' });
  learnRoles(state, ctx);
}

/** Brings the broker's roles up to date with the controller. */
export function learnRoles(state: State, ctx: Ctx): void {
  if (state.version === state.cluster.version) return;
  state.version = state.cluster.version;
  for (const replica of state.replicas.values()) {
    if (replica.epoch !== replica.partition.epoch) changeRole(state, replica, ctx);
    advance(state, replica, ctx);
  }
}

function changeRole(state: State, replica: Replica, ctx: Ctx): void {
  const { partition, log, leading } = replica;
  const { epoch, leader } = partition;
  Object.assign(replica, { epoch, leader, leading: undefined, round: replica.round + 1, isStoring: false });
  if (leading !== undefined) {
    turnAway(leading.open, replica, ctx);
    for (const { requests } of leading.unacknowledged)
      for (const request of requests)
        ctx.unknown(request, 'the leader changed before the record was committed');
    for (const id of leading.fetches) resumeFetch(state, id, true, ctx);
  }
  if (leader === ctx.self) {
    replica.leading = lead(replica, ctx);
    if (storedEnd(replica, ctx) < log.end) flush([replica], ctx);
    writeMarkers(state, replica, ctx);
    if (epoch > 0 && partition.replicas.length > 1) ctx.sometimes('a follower becomes the leader');
  } else if (leader !== null) {
    if (ctx.params.flaw === 'kip-101') log.truncate(log.highWatermark);
    follow(state, replica, ctx);
  }
}

function lead({ partition, log }: Replica, ctx: Ctx): Leadership {
  const at = ctx.monotonicClock();
  const followers = new Map<NodeId, Follower>();
  for (const node of partition.replicas)
    if (node !== ctx.self)
      followers.set(node, { end: 0, caughtUpAt: at, offered: { end: log.end, at }, waiting: undefined });
  const appended = new PublishIndex();
  if (isIdempotent(ctx))
    for (const { offset, records } of log.read(log.start, log.end, Infinity))
      for (const [i, record] of records.entries()) appended.add(publishOf(record), offset + i);
  return {
    epochStart: log.end,
    followers,
    open: [],
    closed: 0,
    unacknowledged: [],
    appended,
    markers: new Set(),
    fetches: new Set(),
  };
}

/** Hides shared fields from traces. Otherwise a trace would attribute other brokers' changes to this broker. */
function hide<T>(owner: T, ...fields: (keyof T)[]): void {
  for (const field of fields) Object.defineProperty(owner, field, { enumerable: false });
}
