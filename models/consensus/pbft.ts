/**
 * A key-value store that is replicated with Practical Byzantine Fault Tolerance (PBFT).
 *
 * Miguel Castro and Barbara Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, to which the section numbers in `pbft/`
 * refer. As in their "Practical Byzantine Fault Tolerance and Proactive Recovery", TOCS 2002, clients send each request to
 * all nodes, and status messages recover from loss.
 */

import { demand, electsLeader, type Model, needsEqualReplies } from '../../src/model/index.js';
import { withCapacity } from '../kit/capacity.js';
import { emptyMachine, entriesOf, machineEntries, OPERATIONS } from '../kit/key-value.js';
import { leaderRoles, leaderSelectors } from '../kit/leaders.js';
import { withMessageCost } from '../kit/message-cost.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { measures } from '../kit/raft/types.js';
import { connected, executed } from '../kit/store-demand.js';
import { withStrandedWrites } from '../kit/stranded-writes.js';
import { withMessageCount } from './message-count.js';
import { countCheckpoint } from './pbft/execution.js';
import { admit, onPrePrepare, onRequest, onVote, propose } from './pbft/normal.js';
import { onState, onStatus, onTick } from './pbft/retransmission.js';
import {
  type Ctx,
  conditions,
  type Pbft,
  params,
  primaryOf,
  quorumOf,
  type State,
  toleratedOf,
} from './pbft/types.js';
import { moveTo, onNewView, onTimeout, onViewChange } from './pbft/view-change.js';
import { agreementMonitor } from './replica/store.js';
import { decidedWrites } from './replica/writes.js';

const protocol: Model<Pbft> = {
  name: 'consensus/pbft',
  kind: 'store',
  about:
    'A key-value store replicated by Practical Byzantine Fault Tolerance (PBFT). With 3f + 1 nodes, it tolerates f Byzantine nodes. Clients send each request to all nodes, and wait for f + 1 equal replies.',
  source: 'Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999, §4',
  leavesOut:
    'Signatures use no processor time beyond servicePerReplica, and all messages between nodes have the same size. There is no batching, tentative execution, read-only optimisation, reconfiguration or proactive recovery. A state transfer sends the missing commands. The state is in memory, so a node that has restarted counts as one of the f faulty nodes, and hunts generate no crashes.',
  operations: OPERATIONS,
  countMax: 100,
  callees: [],
  params,
  measures: { failover: measures.failover },
  traits: [electsLeader(true), needsEqualReplies((nodes) => toleratedOf(nodes) + 1)],
  rules: ['agreement'],
  protocolState: PROTOCOL_STATE,
  sometimes: conditions,
  // Twins may use up the f faulty nodes, so no other node may fail for good.
  assumes: () => ({ never: ['crash', 'message-altered', 'record-lost'], goneMax: 0 }),
  selectors: leaderSelectors(({ view }: State) => view),
  roles: leaderRoles,
  entries: machineEntries,
  contents: ({ machine }) => entriesOf(machine),
  quorum: (_, nodes) => quorumOf(nodes),
  monitor: agreementMonitor,
  demand: {
    request: (_, load) => [
      demand.needs(quorumOf(load.nodes)),
      // Every node serves every request.
      connected(load, executed(load)),
      demand.later(demand.times(load.nodes - 1, connected(load, executed(load)))),
      load.nodes > 1 && demand.wait(1.5 * load.roundTrip()),
      demand.ignores('the traffic of PBFT'),
    ],
  },
  init: (_, ctx) => start(ctx),
  on: {
    commit: onVote,
    prepare: onVote,
    prePrepare: onPrePrepare,
    request: onRequest,
    status: onStatus,
    tick: (state, _timer, ctx) => onTick(state, ctx),
    relay: (state, { operation }, ctx) => admit(state, operation, undefined, ctx),
    checkpoint(state, message, ctx) {
      countCheckpoint(state, message.from, message, ctx);
      propose(state, ctx);
    },
    state: onState,
    timeout: (state, _timer, ctx) => onTimeout(state, ctx),
    viewChange: onViewChange,
    newView: onNewView,
  },
};

const writes = decidedWrites(({ log }: State, slot) => log.get(slot)?.command);

export const pbft = withCapacity(
  withMessageCount(withMessageCost(withStrandedWrites(protocol, writes)), ({ decided }) => decided.length),
);

function start(ctx: Ctx): State {
  const state: State = {
    role: 'follower',
    view: 0,
    log: new Map(),
    prepared: new Map(),
    assigned: 0,
    waiting: new Map(),
    decided: [],
    ahead: [],
    machine: emptyMachine(),
    digest: 0,
    stable: { slot: 0, digest: 0 },
    checkpoints: new Map(),
    viewChanges: new Map(),
    newView: undefined,
    attempts: 0,
    isTimerSet: false,
    executedAtTick: 0,
  };
  moveTo(state, 0, primaryOf(0, ctx) === ctx.self ? 'leader' : 'follower', ctx);
  ctx.setTimer({ kind: 'tick' }, ctx.params.heartbeat);
  return state;
}
