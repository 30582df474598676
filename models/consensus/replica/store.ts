/**
 * Builds a key-value store on a consensus protocol, with the same operations, measures and server parameters as Raft.
 */

import type { Model } from '../../../src/model/index.js';
import { electsLeader } from '../../../src/model/index.js';
import { withCapacity } from '../../kit/capacity.js';
import { fencedBy } from '../../kit/fencing.js';
import { entriesOf, OPERATIONS } from '../../kit/key-value.js';
import { leaderSelectors } from '../../kit/leaders.js';
import { majorityOf } from '../../kit/majority.js';
import { measures } from '../../kit/raft/types.js';
import { withReplay } from '../../kit/replayed-log.js';
import { leaderDemand } from '../../kit/store-demand.js';
import { withMessageCount } from '../message-count.js';
import { type Monitored, monitor } from './monitor.js';
import { applyDecided, isWrite, type Replica } from './replica.js';

/** What both protocols leave out. */
export const LEAVES_OUT =
  'There is no reconfiguration, and there are no snapshots, so the log grows without limit. Reads go through the' +
  ' log. Each request is sent in a message of its own, without batching or flow control. A leader that is cut' +
  ' off does not step down, and a node that rejoins may depose a working leader. Replication messages use no' +
  ' processor time.';

/** @param term the ballot or view of a node */
export function replicatedStore<T extends Monitored>(
  protocol: Model<T>,
  term: (state: T['state']) => number,
): Model<T> {
  const store = {
    kind: 'store',
    operations: OPERATIONS,
    countMax: 1000,
    callees: [],
    primary: 'optional',
    measures: { failover: measures.failover },
    traits: [fencedBy('fencing'), electsLeader(true)],
    rules: ['agreement'],
    selectors: leaderSelectors(term),
    contents: ({ machine }: Replica) => entriesOf(machine),
    monitor,
    demand: { request: (_, load) => leaderDemand(load, { acks: majorityOf(load.nodes) - 1, reads: 'log' }) },
    ...protocol,
  } as Model<T>;
  const replicated = withReplay(store, {
    apply: applyDecided,
    term,
    inherited: ({ role, inherited }) => (role === 'leader' ? inherited : undefined),
    applied: ({ applied }) => applied,
    isWrite,
  });
  return withCapacity(
    withMessageCount(replicated, ({ decided }) => decided.length),
    ({ role }) => role === 'leader',
  );
}
