/**
 * A key-value store that is replicated with Multi-Paxos. Every node is a proposer, an acceptor and a learner.
 *
 * Leslie Lamport, "Paxos Made Simple", 2001, to which the section numbers in `paxos/` refer. The paper leaves the
 * election open. Here, a node starts a new ballot when it has not heard from a leader for a random time.
 */

import { Fifo } from '../../src/model/index.js';
import { recordsInCommand, withEngine } from '../kit/engine/store.js';
import { electsAtOnce, firstElectionDelay } from '../kit/first-election.js';
import { noWrites, startSync } from '../kit/group-commit.js';
import { accept, load, promise, rejects } from './paxos/acceptor.js';
import { follow, onCatchUp, onDecisions } from './paxos/learner.js';
import {
  awaitLeader,
  campaign,
  hear,
  onAccepted,
  onPromise,
  onRequest,
  onTick,
  yieldTo,
} from './paxos/proposer.js';
import { type Ctx, conditions, type Paxos, type PaxosMessage, params, type State } from './paxos/types.js';
import { onSynced } from './replica/outbox.js';
import { newReplica } from './replica/replica.js';
import { LEAVES_OUT, replicatedStore } from './replica/store.js';

const withoutEngine = replicatedStore<Paxos>(
  {
    name: 'consensus/paxos',
    about: 'A key-value store replicated by Multi-Paxos, with a stable leader and durable acceptors.',
    source: 'Lamport, Paxos Made Simple, 2001, §2 and §3',
    leavesOut: `${LEAVES_OUT} Decisions are not stored on disk, so a restarted node learns them again.`,
    params,
    sometimes: conditions,
    init: (_durable, ctx) => start(ctx),
    after: (state, ctx) => void startSync(state, ctx),
    on: {
      accept(state, request, ctx) {
        if (accept(state, request, request.from, ctx)) follow(state, request, ctx);
      },
      accepted: onAccepted,
      synced: (state, { writes }, ctx) => onSynced(state, writes, ctx),
      request: onRequest,
      heartbeat(state, heartbeat, ctx) {
        if (!rejects(state, heartbeat.ballot, heartbeat.from, ctx)) follow(state, heartbeat, ctx);
      },
      tick: (state, _timer, ctx) => onTick(state, ctx),
      timeout(state, timer, ctx) {
        const delay = firstElectionDelay(ctx.members, ctx);
        if (delay === undefined) campaign(state, ctx);
        else ctx.setTimer(timer, delay);
      },
      prepare(state, request, ctx) {
        hear(state, request.ballot, ctx);
        if (promise(state, request, request.from, ctx)) awaitLeader(ctx);
      },
      promise: onPromise,
      reject: (state, { promised }, ctx) => yieldTo(state, promised, ctx),
      catchUp: onCatchUp,
      decisions: onDecisions,
    },
    bytes,
  },
  ({ role, ballot, highest }) => (role === 'leader' ? ballot : highest),
  ({ votes }, slot) => votes[slot - 1]?.command,
);

export const paxos = withEngine(withoutEngine, recordsInCommand);

function start(ctx: Ctx): State {
  const { promised, votes } = load(ctx);
  if (electsAtOnce(ctx)) ctx.setTimer({ kind: 'timeout' }, 0);
  else awaitLeader(ctx);
  ctx.track('role', 'follower');
  ctx.track('term', promised);
  return {
    role: 'follower',
    highest: promised,
    promised,
    votes,
    outbox: new Fifo(),
    ballot: 0,
    promises: new Map(),
    proposals: new Map(),
    ...newReplica(ctx),
    ...noWrites(),
  };
}

/** Estimates the size of a message as a 64-byte header plus 64 bytes for each command. */
function bytes(message: PaxosMessage): number {
  if (message.kind === 'promise') return 64 + 64 * message.votes.length;
  return 'commands' in message ? 64 + 64 * message.commands.length : 64;
}
