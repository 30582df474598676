/**
 * Chain replication. Writes enter at the head and pass down to the tail, which acknowledges them and serves all
 * reads. The first node of the group is the master, which stores no data. The other nodes form the chain.
 *
 * R. van Renesse and F. Schneider, "Chain replication for supporting high throughput and availability", OSDI 2004.
 * `reads: any` selects CRAQ (J. Terrace and M. Freedman, "Object storage on CRAQ", USENIX ATC 2009).
 *
 * The paper assumes fail-stop nodes, but here a failure shows only as missing messages. Nodes therefore serve under
 * leases, and the master removes a node only after its lease has expired (Gray and Cheriton, SOSP 1989).
 */

import { demand, type NodeId, type NodeView } from '../../src/model/index.js';
import { spendServiceTime, withCapacityParams } from '../kit/capacity.js';
import { epochAt, logSynced, syncLog } from '../kit/durable-log.js';
import { itemsIn, withEngine } from '../kit/engine/store.js';
import { fencedBy } from '../kit/fencing.js';
import { entriesOf, machineEntries, OPERATIONS } from '../kit/key-value.js';
import { withMessageCost } from '../kit/message-cost.js';
import { PROTOCOL_STATE } from '../kit/protocol-state.js';
import { replayResources } from '../kit/replay.js';
import { reportReplication } from '../kit/replication-meter.js';
import { connected, executed, replicated } from '../kit/store-demand.js';
import { inLog, type Writes, withStrandedWrites } from '../kit/stranded-writes.js';
import { acknowledge, onForward, onHave, settle } from './chain/links.js';
import { dropSilent, onRenew, startMaster } from './chain/master.js';
import { monitor } from './chain/monitor.js';
import { askAgain, onArrival, onRenewed, onRequest, onVersion, onVersionQuery, renew } from './chain/node.js';
import { params } from './chain/params.js';
import { createState, isHead, isMember } from './chain/state.js';
import { assumes, sometimes } from './chain/testing.js';
import { type Chain, type Config, type Ctx, RULES, type State } from './chain/types.js';

const withoutEngine = withCapacityParams<Chain>({
  name: 'replication/chain',
  kind: 'store',
  about:
    'A key-value store with chain replication. The first node of the group is the master, which manages the chain’s membership.',
  source:
    'van Renesse and Schneider, "Chain replication for supporting high throughput and availability", OSDI 2004; Terrace and Freedman, "Object storage on CRAQ", USENIX ATC 2009',
  leavesOut:
    'The master is a single node. While it is down, the chain cannot change and leases expire. Logs are ' +
    'never compacted. No request completes while a joining node catches up. Clients do not know the head ' +
    'and the tail, so other nodes forward their requests. With CRAQ, a node keeps only the committed ' +
    'version of a key. Reordering slows the chain down, because a message that arrives early is dropped ' +
    'and resent one heartbeat later. Applying a write does not occupy a core.',
  operations: OPERATIONS,
  countMax: 1000,
  params,
  callees: [],
  rules: RULES,
  protocolState: PROTOCOL_STATE,
  traits: [fencedBy('fencing')],
  resources: replayResources,
  checkParams: ({ heartbeat, lease }) => [
    heartbeat >= lease && {
      param: 'heartbeat',
      problem: 'an interval shorter than lease, so that leases are renewed before they expire',
    },
  ],
  demand: {
    request(p, load) {
      // The first node is the master. The head and the tail are different nodes, but both count as the primary here.
      const links = Math.max(0, load.nodes - 2);
      const passed = [replicated(load, 0), demand.wait(links * (load.syncTime + load.roundTrip()))];
      const served = connected(load, [demand.needs(1, links + 1), executed(load), !load.isRead && passed]);
      return load.isRead && p.reads === 'any'
        ? served
        : [
            demand.ignores(
              'that the head and the tail are separate nodes',
              load.nodes > 1 ? { resources: 'all' } : undefined,
            ),
            demand.on('primary', served),
          ];
    },
  },
  init(durable, ctx) {
    const state = createState(durable as Config | undefined, ctx);
    if (state.isMaster) startMaster(state, ctx);
    onTick(state, ctx);
    syncLog(state, ctx);
    return state;
  },
  after: syncLog,
  on: {
    request: (state, request, ctx) => onArrival(state, request, request.from, ctx),
    passedOn: (state, { request, from }, ctx) => onArrival(state, request, from, ctx),
    forward: onForward,
    have: onHave,
    renew: onRenew,
    renewed: onRenewed,
    nudge: (state, _, ctx) => renew(state, ctx),
    ask: onVersionQuery,
    version: onVersion,
    tick: (state, _, ctx) => onTick(state, ctx),
    synced: (state, { writes }, ctx) => {
      if (logSynced(state, writes)) settle(state, ctx);
    },
    // If the node's role has changed while the request waited, the client is redirected.
    admitted: (state, { request }, ctx) => {
      if (spendServiceTime(request, ctx)) onRequest(state, request, ctx.self, ctx);
    },
    served: (state, { request }, ctx) => onRequest(state, request, ctx.self, ctx),
    replayed: (state, _, ctx) => {
      state.replay!.done++;
      settle(state, ctx);
    },
  },
  bytes: (message) => (message.kind === 'forward' ? 64 + 64 * message.entries.length : 64),
  roles: () => ({ master: 'the master', head: 'the head', tail: 'the tail' }),
  selectors: {
    master: (nodes) => nodes.slice(0, 1).map(({ id }) => id),
    head: (nodes) => latest(nodes)?.chain.slice(0, 1) ?? [],
    tail: (nodes) => latest(nodes)?.chain.slice(-1) ?? [],
  },
  entries: {
    ...machineEntries,
    get: (state, key, ctx) => (isMember(state) ? machineEntries.get(state, key, ctx) : undefined),
  },
  contents: (state) => (isMember(state) ? entriesOf(state.machine) : undefined),
  assumes,
  sometimes,
  monitor,
});

/** The committed writes, for `rpo`. */
const writes: Writes<State, { readonly slot: number; readonly epoch: number }> = {
  follow: inLog(
    ({ committed }) => committed,
    ({ log }, slot) =>
      log[slot - 1]!.operation.f === 'read' ? undefined : { slot, epoch: log[slot - 1]!.epoch },
  ),
  has: (state, { slot, epoch }) => epochAt(state, slot) === epoch,
  continuesWithout: false,
};

export const chain = withEngine(
  withMessageCost(withStrandedWrites(withoutEngine, writes)),
  ({ request }: { request: { items?: number } }) => itemsIn(request),
);

function onTick(state: State, ctx: Ctx): void {
  ctx.setTimer({ kind: 'tick' }, ctx.params.heartbeat);
  // The head reports the backlog of the whole chain, which consists of the entries that the tail has not confirmed.
  const position = { id: 0, end: state.log.length, confirmed: state.committed };
  reportReplication(state.streams, isHead(state) ? [position] : [], ctx);
  if (state.isMaster) dropSilent(state, ctx);
  else {
    renew(state, ctx);
    acknowledge(state, true, ctx);
    askAgain(state, ctx);
  }
}

/** The latest configuration among the nodes that are up. */
function latest(nodes: readonly NodeView<State>[]): { readonly chain: readonly NodeId[] } | undefined {
  let found: Config | undefined;
  for (const { state } of nodes)
    if (state?.config !== undefined && state.config.epoch > (found?.epoch ?? 0)) found = state.config;
  return found;
}
