/**
 * Multi-leader replication: every member accepts writes and replicates them asynchronously.
 *
 * M. Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 5 (topologies, conflicts); version vectors
 * after Parker et al. 1983; CRDTs after Shapiro et al., INRIA RR-7506, 2011, and Roh et al., JPDC 2011.
 *
 * The member that accepts an operation gives it a number and a timestamp, and responds when it is on disk. The operation
 * then spreads along the topology. Each member applies it once, in causal order, keeps it in a durable log, and
 * forwards it if the topology requires that.
 */

import type { AnyModel, Json, Model } from '../../src/model/index.js';
import { withCapacity } from '../kit/capacity.js';
import { itemsIn, withEngine } from '../kit/engine/store.js';
import { withMessageCost } from '../kit/message-cost.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { replayResources, reportBacklog } from '../kit/replay.js';
import { connected, executed, replicated } from '../kit/store-demand.js';
import { inLog, type Writes, withStrandedWrites } from '../kit/stranded-writes.js';
import type { Stamp } from './crdt/lww-register.js';
import { onRequest } from './multi-leader/client.js';
import { deliver } from './multi-leader/deliver.js';
import {
  acknowledge,
  armAntiEntropy,
  compareWithOne,
  onAck,
  onCompare,
  oweAcknowledgement,
  RESEND_INTERVAL,
  sendAgain,
  sendNew,
} from './multi-leader/exchange.js';
import { monitor } from './multi-leader/monitor.js';
import { params } from './multi-leader/params.js';
import type { Resolve } from './multi-leader/resolution.js';
import { resolutionOf } from './multi-leader/resolutions.js';
import { start } from './multi-leader/state.js';
import { logSynced, store, syncLog } from './multi-leader/storage.js';
import { assumes, sometimes } from './multi-leader/testing.js';
import {
  type Arrived,
  type Ctx,
  type MultiLeader,
  measures,
  type Op,
  RULES,
  type State,
} from './multi-leader/types.js';
import { seenOf } from './multi-leader/version-vector.js';

/** Creates the model with the given implementation of conflict resolution. */
export const multiLeaderWith = (resolve: Resolve): Model<MultiLeader> =>
  withEngine(withMessageCost(withoutEngine(resolve)), itemsIn);

const withoutEngine = (resolve: Resolve): Model<MultiLeader> =>
  withCapacity<MultiLeader>({
    name: 'replication/multi-leader',
    kind: 'store',
    about:
      'A store in which every member accepts writes and replicates them asynchronously. Conflicts are resolved by last-write-wins, merging or CRDTs.',
    source:
      'Kleppmann, Designing Data-Intensive Applications, 2017, ch. 5; Shapiro et al., INRIA RR-7506, 2011; Roh et al., JPDC 71(3), 2011',
    leavesOut:
      'There are no membership changes, multi-key transactions or cas. The operation log and the tombstones' +
      ' of lists are never deleted. A request that a client sends to two members may be executed twice. A ' +
      'ring does not route around a failed member, so operations wait for its return or for anti-entropy. ' +
      'Applying a write does not occupy a core.',
    operations: {
      read: 'returns the value of a key, for any data type',
      write: 'sets a register',
      inc: 'adds a number to a counter (default 1)',
      dec: 'subtracts a number from a counter (default 1)',
      add: 'adds a number to a counter, or an element to a set',
      remove: 'removes an element from a set or a list',
      contains: 'returns whether a set contains an element',
      append: 'appends an element to a list',
      insert: 'inserts an element at a random position of a list',
    },
    countMax: 1000,
    params,
    callees: [],
    measures,
    rules: RULES,
    protocolState: PROTOCOL_STATE,
    resources: replayResources,
    appliesWhen: { timestamps: { conflicts: ['lww'] }, elements: { object: ['set', 'list-append'] } },
    checkParams: ({ conflicts, object, delivery }) => [
      conflicts === 'crdt' &&
        delivery === 'fifo' &&
        (object === 'set' || object === 'list-append') && {
          param: 'delivery',
          problem: `the value causal, because the ${object} CRDT requires causal delivery`,
        },
    ],
    demand: { request: (_, load) => connected(load, [executed(load), !load.isRead && replicated(load, 0)]) },
    init(_durable, ctx) {
      const state = start(resolve(ctx.params), ctx);
      ctx.setTimer({ kind: 'resend' }, RESEND_INTERVAL);
      armAntiEntropy(ctx);
      return state;
    },
    after: finish,
    on: {
      request: (state, request, ctx) => onRequest(state, request, resolve(state), ctx),
      ops: (state, message, ctx) => {
        if (!queueForReplay(state, message, ctx)) receive(state, message, resolve, ctx);
      },
      ack: onAck,
      compare: onCompare,
      resend: (state, _message, ctx) => sendAgain(state, ctx),
      antiEntropy: (state, _message, ctx) => compareWithOne(state, ctx),
      synced: (state, message, ctx) => {
        logSynced(state, message.writes, ctx);
        sendNew(state, ctx);
      },
      replayed: (state, { of }, ctx) => {
        state.replaying.delete(opIdOf(of.ops[0]!));
        reportBacklog(state.backlog, state.replaying.size, ctx);
        receive(state, of, resolve, ctx);
      },
    },
    bytes: (message) => (message.kind === 'ops' ? 64 + 128 * message.ops.length : 64),
    contents: (state) => contentsOf(state, resolve),
    assumes,
    sometimes,
    monitor: monitor(resolve),
  });

/** The acknowledged writes, for `rpo`. A member acknowledges each of its own operations when it is on disk. */
const writes: Writes<State, Stamp> = {
  follow: inLog(
    ({ durableSeen, self }) => seenOf(durableSeen, self),
    ({ byOrigin, self }, number) => ({ ...byOrigin[self]![number - 1]!.stamp, slot: `${self}/${number}` }),
  ),
  has: ({ byOrigin }, { origin, number, time }) => byOrigin[origin]![number - 1]?.stamp.time === time,
  continuesWithout: true,
};

export const multiLeader: AnyModel = withStrandedWrites(multiLeaderWith(resolutionOf), writes);

function receive(state: State, message: Arrived<'ops'>, resolve: Resolve, ctx: Ctx): void {
  const before = state.log.length;
  deliver(state, message.ops, resolve(state), ctx);
  store(state.log.slice(before), ctx);
  oweAcknowledgement(state, message, ctx);
}

/** After each handler: starts disk writes, and sends the acknowledgements that are due. */
function finish(state: State, ctx: Ctx): void {
  syncLog(state, ctx);
  acknowledge(state, ctx);
}

/** The readable data of a member: keys and values, in the same order on every member. */
function contentsOf(state: State, resolve: Resolve): readonly (readonly [Json, Json])[] {
  const resolution = resolve(state);
  const names = [...state.entries.keys()].sort();
  return names.map((name) => {
    const { key, content } = state.entries.get(name)!;
    return [key, resolution.read(content)] as const;
  });
}

/** Queues the operations that are new to this member. Returns false if the message can be handled immediately. */
function queueForReplay(state: State, message: Arrived<'ops'>, ctx: Ctx): boolean {
  if (ctx.params.applyTime.isZero) return false;
  const { seen, replaying } = state;
  const fresh = message.ops.filter(({ stamp }) => stamp.number > seenOf(seen, stamp.origin));
  const unqueued = fresh.filter((op) => !replaying.has(opIdOf(op)));
  for (const op of unqueued) {
    replaying.add(opIdOf(op));
    // Only the last operation of a batch requests the next batch.
    const of = { ...message, ops: [op], again: message.again && op === unqueued.at(-1) };
    ctx.serve('replay', ctx.params.applyTime(), { kind: 'replayed', of });
  }
  return fresh.length > 0;
}

const opIdOf = ({ stamp }: Op): string => `${stamp.origin}/${stamp.number}`;
