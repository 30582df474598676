/**
 * A key-value store that is replicated with Viewstamped Replication (VR), which keeps its log in memory only.
 *
 * Barbara Liskov and James Cowling, "Viewstamped Replication Revisited", 2012, to which the section numbers in `vr/`
 * refer. The model corrects the paper's state transfer and recovery; see `docs/contributing/errata.md`.
 */
import { newReplica } from './replica/replica.js';
import { LEAVES_OUT, replicatedStore } from './replica/store.js';
import { heartbeat, onCommit, onPrepare, onPrepareOk, onRequest } from './vr/normal.js';
import { askToRecover, onRecovery, onRecoveryResponse } from './vr/recovery.js';
import { onGetState, onNewState } from './vr/state-transfer.js';
import {
  type Ctx,
  conditions,
  type Durable,
  params,
  type State,
  type Vr,
  type VrMessage,
} from './vr/types.js';
import { enter, primaryOf } from './vr/view.js';
import { onDoViewChange, onStartView, onStartViewChange, onTimeout } from './vr/view-change.js';

export const vr = replicatedStore<Vr>(
  {
    name: 'consensus/vr',
    about:
      'A key-value store replicated by Viewstamped Replication. It keeps its log in memory, and stops for good if a majority is down or recovering at once.',
    source: 'Liskov and Cowling, Viewstamped Replication Revisited, 2012, §4 and §5.2',
    leavesOut: `${LEAVES_OUT} View changes and recovery send the whole log. Storing the view number takes no time.`,
    params,
    sometimes: conditions,
    assumes: () => ({ downMax: 'minority' }),
    isRecovering: ({ role }) => role === 'recovering',
    init: (durable, ctx) => start(durable as Durable | undefined, ctx),
    on: {
      prepare: onPrepare,
      prepareOk: onPrepareOk,
      request: onRequest,
      commit: onCommit,
      tick(state, _timer, ctx) {
        if (state.role === 'leader') heartbeat(state, ctx);
        else if (state.role === 'recovering') askToRecover(state, ctx);
      },
      timeout: (state, _timer, ctx) => onTimeout(state, ctx),
      startViewChange: onStartViewChange,
      doViewChange: onDoViewChange,
      startView: onStartView,
      getState: onGetState,
      newState: onNewState,
      recovery: onRecovery,
      recoveryResponse: onRecoveryResponse,
    },
    bytes,
  },
  ({ view }) => view,
  ({ log }, slot) => log[slot - 1],
);

function start(durable: Durable | undefined, ctx: Ctx): State {
  const restarts = durable === undefined ? 0 : durable.restarts + 1;
  const view = durable?.view ?? 0;
  ctx.persist({ restarts, view } satisfies Durable);
  const state: State = {
    role: 'recovering',
    view,
    normalView: 0,
    log: [],
    restarts,
    acknowledged: new Map(),
    early: new Map(),
    changing: new Set(),
    offers: new Map(),
    responses: new Map(),
    ...newReplica(ctx),
  };
  if (restarts === 0) enter(state, 0, primaryOf(0, ctx) === ctx.self ? 'leader' : 'follower', ctx);
  else {
    ctx.track('role', 'recovering');
    askToRecover(state, ctx);
  }
  return state;
}

/** Estimates the size of a message as a 64-byte header plus 64 bytes for each entry. */
function bytes(message: VrMessage): number {
  if (message.kind === 'prepare') return 128;
  return 'log' in message ? 64 + 64 * (message.log?.length ?? 0) : 64;
}
