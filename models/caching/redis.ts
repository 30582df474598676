/**
 * Redis 7.0, which programs reach over TCP with their own client libraries. See docs/how-to/run-real-code.md.
 *
 * Commands take no time. A second node is an asynchronous replica.
 */
import {
  demand,
  type Json,
  type Model,
  type NodeView,
  type Request,
  tcpServer,
} from '../../src/model/index.js';
import { accept, endWait, resumeWaiting } from './redis/connection.js';
import { Database } from './redis/keyspace.js';
import { afterSync, commit, replicationHandlers, restore } from './redis/replication.js';
import { type Ctx, params, type Redis, type State } from './redis/types.js';

export const redis: Model<Redis> = {
  name: 'caching/redis-server',
  about:
    'Redis 7.0 for programs: the wire protocol, transactions, Lua scripts, streams, blocking commands, and a replica with failover.',
  source: 'Redis 7.0 documentation: commands, RESP, scripting, replication and Sentinel',
  leavesOut:
    'The time that commands take, memory limits, eviction, authentication, publish and subscribe, consumer groups of streams, and Redis Cluster. ' +
    'There are no Sentinel nodes: the replica promotes itself, and the name of the group then resolves to it.',
  kind: 'cache',
  operations: { read: 'returns the value of a key, or null', write: 'sets the value of a key' },
  countMax: 2,
  params,
  primary: 'default',
  callees: [],
  sometimes: (_, nodes) => [nodes > 1 && 'the replica is promoted'],
  traits: [tcpServer({ port: 6379, accept })],
  demand: { request: () => [demand.needs(1), demand.ignores('the time that commands take', 'all')] },
  init: restore,
  on: {
    ...replicationHandlers,
    request,
    acknowledged(state, { link, offset }, ctx) {
      if (link !== state.link) return;
      state.acknowledged = offset;
      resumeWaiting(state, ctx);
    },
    'wait-timeout': (state, { session, wait }, ctx) => endWait(state, session, wait, ctx),
  },
  roles: (_, nodes) => ({ primary: 'the primary', replica: nodes > 1 && 'the replicas' }),
  selectors: {
    primary: (nodes) => primaryOf(nodes),
    leader: (nodes) => primaryOf(nodes),
    replica: (nodes) => nodes.filter(({ state }) => state?.keyspace.isPrimary === false).map(({ id }) => id),
  },
  contents: ({ keyspace }) =>
    [...keyspace.entries]
      .filter(([, entry]) => entry.expiresAt === undefined)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
};

/** The primary that was promoted last, or nothing during a failover. */
const primaryOf = (nodes: readonly NodeView<State>[]) =>
  nodes
    .filter(({ state }) => state?.keyspace.isPrimary)
    .sort((a, b) => b.state!.term - a.state!.term)
    .slice(0, 1)
    .map(({ id }) => id);

/** Serves a call from a model or a client as GET or SET, with the value as JSON. */
function request(state: State, call: Request, ctx: Ctx): void {
  const db = new Database(state.keyspace.at(ctx.wallClock()), 0);
  const key = typeof call.key === 'string' ? call.key : JSON.stringify(call.key ?? null);
  if (call.f !== 'read' && call.f !== 'write') ctx.fail(call, `unknown operation ${call.f}`);
  else if (call.f === 'read') {
    const entry = db.entry(key);
    const value = entry?.type === 'string' ? parsed(entry.value) : null;
    afterSync(state, () => ctx.ok(call, value));
  } else if (state.keyspace.isPrimary) {
    db.put(key, { type: 'string', value: JSON.stringify(call.value ?? null) });
    commit(state, ctx);
    afterSync(state, () => ctx.ok(call, null));
  } else ctx.redirect(call, undefined);
}

function parsed(text: string): Json {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return text;
  }
}
