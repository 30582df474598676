/**
 * Persistence, asynchronous replication and failover.
 *
 * The primary sends a snapshot whenever either node has started, and then each commit. So a primary that restarts
 * without its data also empties the replica, as in Redis. A replica that hears nothing for `failoverAfter` promotes
 * itself. The old primary serves its open connections until it learns of that, and its writes are then lost.
 */
import { type Handlers, MILLISECOND, type Received } from '../../../src/model/index.js';
import { type Change, Keyspace } from './keyspace.js';
import type { Ctx, Redis, State, Stream } from './types.js';

/** The role survives a restart, because Sentinel rewrites the configuration file. */
interface Role {
  readonly term: number;
  readonly isPrimary: boolean;
}

const LOG = 'append-only file';
const HEARTBEATS_PER_FAILOVER = 4;

export function restore(durable: unknown, ctx: Ctx): State {
  const { term, isPrimary } = (durable as Role | undefined) ?? {
    term: 0,
    isPrimary: ctx.self === ctx.members[0],
  };
  const keyspace = new Keyspace(isPrimary);
  for (const [name, entry] of ctx.disk.log(LOG).flat() as Change[]) keyspace.set(name, entry);
  keyspace.changes = [];
  const state: State = {
    keyspace,
    sessions: new Map(),
    blocked: new Map(),
    accepted: 0,
    scripts: new Map(),
    lua: undefined,
    term,
    link: undefined,
    offset: 0,
    acknowledged: -1,
    syncs: [],
  };
  if (ctx.members.length > 1) ctx.connect(peerOf(ctx));
  takeRole(state, { term, isPrimary }, ctx);
  // A replica that has lost its data is not promoted before it has a snapshot.
  if (!isPrimary && (durable === undefined || ctx.params.persistence)) awaitPrimary(ctx);
  return state;
}

/** Makes the changes of a command, a transaction or a script durable, and sends them to the replica as one unit. */
export function commit(state: State, ctx: Ctx): void {
  const { changes, isPrimary } = state.keyspace;
  if (changes.length === 0) return;
  state.keyspace.changes = [];
  state.offset++;
  if (ctx.params.persistence) {
    ctx.disk.append(LOG, changes);
    state.syncs.push([]);
    ctx.disk.sync({ kind: 'synced' }, true);
  }
  if (isPrimary) send(state, 'changes', changes, ctx);
}

/** Holds output back until all earlier commits are durable. */
export function afterSync({ syncs }: State, output: () => void): void {
  if (syncs.length === 0) output();
  else syncs.at(-1)!.push(output);
}

export const replicationHandlers: Omit<Handlers<Redis>, 'request' | 'acknowledged' | 'wait-timeout'> = {
  connected(state, _, ctx) {
    if (state.keyspace.isPrimary) sendSnapshot(state, ctx);
  },
  disconnected(state) {
    if (!state.keyspace.isPrimary) return;
    state.link = undefined;
    state.acknowledged = -1;
  },
  pong() {},
  heartbeat(state, _, ctx) {
    if (!state.keyspace.isPrimary) return;
    send(state, 'changes', [], ctx);
    scheduleHeartbeat(ctx);
  },
  failover(state, _, ctx) {
    ctx.sometimes('the replica is promoted');
    takeRole(state, { term: state.term + 1, isPrimary: true }, ctx);
    sendSnapshot(state, ctx);
  },
  snapshot(state, message, ctx) {
    if (message.term < state.term) return;
    if (message.term > state.term) takeRole(state, { term: message.term, isPrimary: false }, ctx);
    state.link = message.link;
    for (const name of [...state.keyspace.entries.keys()]) state.keyspace.set(name, undefined);
    apply(state, message, ctx);
  },
  changes(state, message, ctx) {
    if (message.link === state.link) apply(state, message, ctx);
  },
  synced(state) {
    for (const output of state.syncs.shift()!) output();
  },
};

function takeRole(state: State, role: Role, ctx: Ctx): void {
  state.term = role.term;
  state.keyspace.isPrimary = role.isPrimary;
  ctx.persist(role);
  // Sentinel disconnects the clients of a node whose role changes.
  for (const session of state.sessions.values()) {
    state.keyspace.unwatch(session);
    session.socket.close();
  }
  state.sessions.clear();
  state.blocked.clear();
  if (role.isPrimary) ctx.announcePrimary(role.term);
  if (ctx.members.length === 1) return;
  ctx.track('role', role.isPrimary ? 'primary' : 'replica');
  if (role.isPrimary) scheduleHeartbeat(ctx);
}

function sendSnapshot(state: State, ctx: Ctx): void {
  state.link = ctx.random();
  state.acknowledged = -1;
  send(state, 'snapshot', [...state.keyspace.entries], ctx);
}

function send(state: State, kind: Stream['kind'], changes: readonly Change[], ctx: Ctx): void {
  const { term, link, offset } = state;
  if (link !== undefined)
    afterSync(state, () => ctx.send(peerOf(ctx), { kind, term, link, offset, changes }));
}

function apply(state: State, { kind, from, link, offset, changes }: Received<Stream>, ctx: Ctx): void {
  awaitPrimary(ctx);
  if (kind === 'changes' && changes.length === 0) return;
  for (const [name, entry] of changes) state.keyspace.set(name, entry);
  commit(state, ctx);
  afterSync(state, () => ctx.send(from, { kind: 'acknowledged', link, offset }));
}

const peerOf = ({ members, self }: Ctx) => members.find((member) => member !== self)!;
const awaitPrimary = (ctx: Ctx) => ctx.setTimer({ kind: 'failover' }, ctx.params.failoverAfter);
const scheduleHeartbeat = (ctx: Ctx) =>
  ctx.setTimer(
    { kind: 'heartbeat' },
    Math.max(MILLISECOND, Math.floor(ctx.params.failoverAfter / HEARTBEATS_PER_FAILOVER)),
  );
