/**
 * A key-value store that is replicated with ZAB, the atomic broadcast protocol of ZooKeeper.
 *
 * Flavio Junqueira, Benjamin Reed and Marco Serafini, "Zab: High-performance broadcast for primary-backup systems",
 * 2011, to which the phases in `zab/` refer. The names of variables and messages are those of André Medeiros,
 * "ZooKeeper's atomic broadcast protocol: Theory and practice", 2012.
 */

import { Fifo } from '../../src/model/index.js';
import { recordsInCommand, withEngine } from '../kit/engine/store.js';
import { electsAtOnce, firstElectionDelay } from '../kit/first-election.js';
import { noWrites, startSync } from '../kit/group-commit.js';
import { onSynced } from './replica/outbox.js';
import { newReplica } from './replica/replica.js';
import { LEAVES_OUT, replicatedStore } from './replica/store.js';
import { onAck, onCommit, onPropose, onRequest, onTick } from './zab/broadcast.js';
import { infoOf, onAckEpoch, onFollowerInfo, onNewEpoch, onTimeout } from './zab/discovery.js';
import { awaitLeader, leads, load } from './zab/peer.js';
import { onNewLeader, sendHistory } from './zab/synchronisation.js';
import { type Ctx, conditions, params, type State, type Zab, type ZabMessage } from './zab/types.js';

const withoutEngine = replicatedStore<Zab>(
  {
    name: 'consensus/zab',
    about: 'A key-value store replicated by ZAB, the atomic broadcast protocol of ZooKeeper.',
    source:
      'Junqueira, Reed and Serafini, Zab: High-performance broadcast for primary-backup systems, 2011; Medeiros, ZooKeeper’s atomic broadcast protocol: Theory and practice, 2012',
    leavesOut: `${LEAVES_OUT} A random timeout replaces the fast leader election of ZooKeeper, so discovery sends whole histories. Transactions are operations, not state changes. The epochs and the history share one disk, which keeps the order of writes.`,
    params,
    sometimes: conditions,
    init: (_durable, ctx) => start(ctx),
    after: (state, ctx) => void startSync(state, ctx),
    on: {
      propose: onPropose,
      ack: onAck,
      commit: onCommit,
      synced: (state, { writes }, ctx) => onSynced(state, writes, ctx),
      request: onRequest,
      tick: (state, _timer, ctx) => onTick(state, ctx),
      timeout(state, timer, ctx) {
        const delay = firstElectionDelay(ctx.members, ctx);
        if (delay === undefined) onTimeout(state, ctx);
        else ctx.setTimer(timer, delay);
      },
      elect: (state, { from }, ctx) => ctx.send(from, infoOf(state)),
      followerInfo: onFollowerInfo,
      newEpoch: onNewEpoch,
      ackEpoch: onAckEpoch,
      newLeader: onNewLeader,
      catchUp(state, { epoch, last, from }, ctx) {
        if (leads(state, epoch)) sendHistory(state, from, last, ctx);
      },
    },
    bytes,
  },
  ({ acceptedEpoch }) => acceptedEpoch,
  ({ history }, slot) => history[slot - 1]?.command,
  // The leader sends a proposal and a commit.
  { appends: 2, responses: 1 },
);

export const zab = withEngine(withoutEngine, recordsInCommand);

function start(ctx: Ctx): State {
  const durable = load(ctx);
  if (electsAtOnce(ctx)) ctx.setTimer({ kind: 'timeout' }, 0);
  else awaitLeader(ctx);
  ctx.track('role', 'follower');
  ctx.track('term', durable.acceptedEpoch);
  return {
    role: 'follower',
    ...durable,
    outbox: new Fifo(),
    early: new Map(),
    epochs: new Map(),
    promises: new Map(),
    acknowledged: new Map(),
    ...newReplica(ctx),
    ...noWrites(),
  };
}

/** Estimates the size of a message as a 64-byte header plus 64 bytes for each transaction. */
function bytes(message: ZabMessage): number {
  if (message.kind === 'propose') return 128;
  return 'history' in message ? 64 + 64 * message.history.length : 64;
}
