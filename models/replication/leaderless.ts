/**
 * Leaderless replication: every node accepts reads and writes, which need a quorum of replicas.
 *
 * Giuseppe DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007: the ring (§4.2), vector
 * clocks (§4.4), quorums (§4.5), hinted handoff and sloppy quorums (§4.6), Merkle trees (§4.7), read repair (§5).
 *
 * The guarantees depend on the parameters. With r + w > N, version vectors, `context: quorum` and no sloppy quorums:
 * - `readRepair: blocking`: each key is linearizable (Attiya, Bar-Noy and Dolev, JACM 1995, with any such quorums);
 * - otherwise reads are regular: a read returns the last write acknowledged before it began, or a concurrent one. Two
 *   reads may see a concurrent write in the wrong order, so reads are not monotonic.
 * All other settings guarantee only that replicas converge once they can communicate (`converges`), given anti-entropy.
 */

import { carriesResponse, defaultRules, sharded } from '../../src/model/index.js';
import { takeConnection, withCapacityParams } from '../kit/capacity.js';
import { itemsIn, withEngine } from '../kit/engine/store.js';
import { startSync } from '../kit/group-commit.js';
import { withMessageCost } from '../kit/message-cost.js';
import { MESSAGE_SIZE_EVENTS, rejectsSize } from '../kit/message-size.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { replayResources } from '../kit/replay.js';
import { withinGroup } from '../kit/rule.js';
import { withStrandedWrites } from '../kit/stranded-writes.js';
import { armExchange, onExchange, onLeaves, onTree } from './leaderless/anti-entropy.js';
import { contents, entries } from './leaderless/contents.js';
import { beginRead, onDigest, onFound, onRequest, onStored, onTimeout } from './leaderless/coordinator.js';
import { leaderlessDemand } from './leaderless/demand.js';
import { AVOIDED } from './leaderless/health.js';
import { armHandoff, onHanded, onHandNext, onHandoff } from './leaderless/hints.js';
import { monitor } from './leaderless/monitor.js';
import { DEFAULTS_LIKE, params } from './leaderless/params.js';
import { quorums } from './leaderless/quorums.js';
import { onKeep, onLook, onReplayed, onServed, onSynced, onWork } from './leaderless/replica.js';
import { onSpeculate, onTimeoutExpired } from './leaderless/silence.js';
import { armPurge, onPurge, start } from './leaderless/store.js';
import { assumes, sometimes } from './leaderless/testing.js';
import {
  type Arrived,
  type Leaderless,
  type LeaderlessMessage,
  measures,
  RULES,
  type State,
} from './leaderless/types.js';
import { writesOf } from './leaderless/writes.js';
import { quorumSystem } from './quorums-trait.js';

const withoutEngine = withCapacityParams<Leaderless>({
  name: 'replication/leaderless',
  kind: 'store',
  about: 'A key-value store without a leader: quorums, read repair, hinted handoff and anti-entropy.',
  source:
    'DeCandia et al. 2007 (Dynamo); Bailis et al. 2012 (PBS) for the delays and measures; the documentation of Apache Cassandra for `sendTo: quorum`, which was not compared with a real cluster',
  leavesOut:
    'There are no membership changes and no virtual nodes. Clients pass no version context: a write ' +
    'supersedes the versions that its coordinator reads or stores (see `context`), so concurrent writes ' +
    'through one coordinator do not become siblings. Requests are not deduplicated, so a retried request ' +
    'is executed again. The coordinator holds the connection, but only replicas spend service time, and ' +
    'comparing Merkle trees takes none. Hints never expire, and those for one key are merged. A replica drops no write that ' +
    'has waited too long; instead, the delivery of hints slows down while they queue. There is no gossip: each coordinator detects ' +
    'dead replicas from its own reads, still sends them writes, and does not rank live replicas by latency or distance.',
  operations: {
    read: 'returns the value or values of a key, in the form set by `readResult`',
    write: 'sets the value of a key',
    delete: 'deletes a key',
  },
  countMax: 1000,
  params,
  like: DEFAULTS_LIKE,
  callees: [],
  measures,
  rules: RULES,
  protocolState: PROTOCOL_STATE,
  resources: replayResources,
  appliesWhen: {
    context: { conflicts: ['version-vector'] },
    handoffEvery: { hintedHandoff: [true] },
    handoffThrottle: { hintedHandoff: [true] },
    speculativeRetry: { sendTo: ['quorum'] },
    nodeTimeout: { sendTo: ['quorum'] },
  },
  checkParams: (
    { like, replicas, r, w, replicaTimeout, timeout, sloppy, hintedHandoff },
    _groupsOf,
    _changesSize,
    _duration,
    nodes,
  ) => [
    withinGroup('replicas', replicas, nodes, 'the number of nodes'),
    (replicas === 0 || r <= replicas) && withinGroup('r', r, nodes, 'the number of nodes'),
    (replicas === 0 || w <= replicas) && withinGroup('w', w, nodes, 'the number of nodes'),
    replicas > 0 && r > replicas && { param: 'r', problem: `at most the number of replicas (${replicas})` },
    replicas > 0 && w > replicas && { param: 'w', problem: `at most the number of replicas (${replicas})` },
    replicaTimeout >= timeout && {
      param: 'replicaTimeout',
      problem: 'a duration shorter than the parameter timeout',
      // The preset must not forbid a short timeout.
      ...(like !== 'none' && timeout > 1 && { fitted: Math.floor(timeout / 2) }),
    },
    sloppy &&
      !hintedHandoff && {
        param: 'sloppy',
        problem:
          'false, unless hintedHandoff is true (writes on fallback nodes would otherwise never reach the replicas)',
      },
  ],
  demand: { request: leaderlessDemand },
  init(durable, ctx) {
    const state = start(durable, ctx);
    armHandoff(state, ctx);
    armExchange(ctx);
    armPurge(ctx);
    return state;
  },
  before: forgetNotes,
  after: startSync,
  on: {
    request: (state, request, ctx) => {
      if (!rejectsSize(request, ctx, 'item') && takeConnection(request, ctx)) onRequest(state, request, ctx);
    },
    get: onWork,
    look: (state, { get }, ctx) => onLook(state, get, ctx),
    found: onFound,
    digest: onDigest,
    put: onWork,
    keep: (state, { put }, ctx) => onKeep(state, put, ctx),
    synced: (state, { writes }, ctx) => onSynced(state, writes, ctx),
    stored: onStored,
    depart: (_state, { to, message }, ctx) => ctx.send(to, message),
    hand: onWork,
    handed: onHanded,
    'hand-next': (state, { owner }, ctx) => onHandNext(state, owner, ctx),
    tree: onTree,
    leaves: onLeaves,
    'replica-timeout': (state, { id, phase }, ctx) => onTimeoutExpired(state, id, phase, ctx),
    speculate: (state, { id }, ctx) => onSpeculate(state, id, ctx),
    timeout: (state, { id }, ctx) => onTimeout(state, id, ctx),
    handoff: (state, _message, ctx) => onHandoff(state, ctx),
    exchange: (state, _message, ctx) => onExchange(state, ctx),
    purge: (state, _message, ctx) => onPurge(state, ctx),
    probe: (state, { slot, after }, ctx) =>
      beginRead(state, slot, { request: undefined, probedAfter: after }, ctx),
    admitted: (state, { request }, ctx) => onRequest(state, request, ctx),
    served: (state, { of }, ctx) => onServed(state, of, ctx),
    replayed: (state, { of }, ctx) => onReplayed(state, of, ctx),
  },
  bytes,
  contents,
  entries,
  quorum: ({ r, w }) => Math.max(r, w),
  assumes,
  traits: [
    sharded({ coordinators: 0 }),
    defaultRules({
      events: ({ like }) => ({
        // In Cassandra, each client chooses these as its consistency level.
        ...(like !== 'none' && { r: true, w: true }),
        timeout: 'a quorum does not respond in time',
        nodeTimeout: AVOIDED,
        ...MESSAGE_SIZE_EVENTS,
      }),
    }),
    carriesResponse((message) => (message.kind === 'found' ? (message as Arrived<'found'>).read : undefined)),
    quorumSystem(quorums),
  ],
  sometimes,
  monitor,
});

export const leaderless = withEngine(withMessageCost(withStrandedWrites(withoutEngine, writesOf)), itemsIn);

/** Clears the events of the previous step, which the monitor has already read. */
function forgetNotes(state: State): void {
  if (state.notes.length > 0) state.notes = [];
}

/** Estimates the size of a message: a 64-byte header, plus 64 bytes per version or 12 bytes per hash. */
function bytes(message: LeaderlessMessage): number {
  if (message.kind === 'tree') return 64 + 12 * message.hashes.length;
  if (message.kind === 'leaves')
    return 64 + 64 * message.share.reduce((sum, [, versions]) => sum + versions.length, 0);
  return 'versions' in message ? 64 + 64 * message.versions.length : 64;
}
