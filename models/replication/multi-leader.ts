/**
 * Multi-leader replication: every member accepts writes and replicates them asynchronously.
 *
 * M. Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 5 (topologies, conflicts); version vectors
 * after Parker et al. 1983; CRDTs after Shapiro et al., INRIA RR-7506, 2011, and Roh et al., JPDC 2011.
 *
 * The member that accepts an operation gives it a number and a timestamp, and answers when it is on disk. The operation
 * then spreads along the topology. Each member applies it once, in causal order, keeps it in a durable log, and
 * forwards it if the topology requires that.
 */
import type { AnyModel, Model } from '../../src/model/index.js';
import { onRequest } from './multi-leader/client.js';
import { contentsOf } from './multi-leader/contents.js';
import { deliver } from './multi-leader/deliver.js';
import {
  acknowledge,
  armAntiEntropy,
  compareWithOne,
  onAck,
  onCompare,
  owe,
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
import { type Ctx, type MultiLeader, measures, RULES, type State } from './multi-leader/types.js';

/** The model with other implementations of conflict resolution. */
export const multiLeaderWith = (resolve: Resolve): Model<MultiLeader> => ({
  name: 'replication/multi-leader',
  about:
    'Every member accepts writes and sends them to the others later; conflicts are resolved by the chosen method.',
  source:
    'Kleppmann, Designing Data-Intensive Applications, 2017, ch. 5; Shapiro et al., INRIA RR-7506, 2011; Roh et al., JPDC 71(3), 2011',
  leavesOut:
    'Members that join or leave. The log of operations and tombstones of lists are never deleted. A request that ' +
    'a client sends to two members may be done twice. Transactions over several keys; cas, which needs agreement. ' +
    'Rings do not route around failures: operations that a failed member should pass on wait for it, or for ' +
    'anti-entropy.',
  operations: {
    read: 'the value of a key, whatever its object',
    write: 'of a register: sets it',
    inc: 'of a counter: adds a number, 1 if there is none',
    dec: 'of a counter: subtracts a number, 1 if there is none',
    add: 'of a counter: adds a number; of a set: an element',
    remove: 'of a set or a list: removes an element',
    contains: 'of a set: whether it has an element',
    append: 'of a list: adds an element at its end',
    insert: 'of a list: adds an element somewhere',
  },
  countMax: 1000,
  params,
  callees: [],
  measures,
  rules: RULES,
  appliesWhen: { timestamps: { conflicts: ['lww'] }, elements: { object: ['set', 'list-append'] } },
  checkParams: ({ conflicts, object, delivery }) => [
    conflicts === 'crdt' &&
      delivery === 'fifo' &&
      (object === 'set' || object === 'list-append') && {
        param: 'delivery',
        problem: `must be causal for a CRDT ${object}`,
      },
  ],
  init(_durable, ctx) {
    const state = start(resolve(ctx.params), ctx);
    ctx.setTimer({ kind: 'resend' }, ctx.params.resendAfter);
    armAntiEntropy(ctx);
    return state;
  },
  after: finish,
  on: {
    request: (state, request, ctx) => onRequest(state, request, resolve(state), ctx),
    ops: (state, message, ctx) => {
      const before = state.log.length;
      deliver(state, message.ops, resolve(state), ctx);
      store(state.log.slice(before), ctx);
      owe(state, message, ctx);
    },
    ack: onAck,
    compare: onCompare,
    resend: (state, _message, ctx) => sendAgain(state, ctx),
    antiEntropy: (state, _message, ctx) => compareWithOne(state, ctx),
    synced: (state, { writes }, ctx) => {
      logSynced(state, writes, ctx);
      sendNew(state, ctx);
    },
  },
  bytes: (message) => (message.kind === 'ops' ? 64 + 128 * message.ops.length : 64),
  contents: (state) => contentsOf(state, resolve),
  assumes,
  sometimes,
  monitor: monitor(resolve),
});

export const multiLeader: AnyModel = multiLeaderWith(resolutionOf);

/** After each handler: starts disk writes, and answers clients whose writes are durable. */
function finish(state: State, ctx: Ctx): void {
  syncLog(state, ctx);
  acknowledge(state, ctx);
}
