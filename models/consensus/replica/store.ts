/**
 * Builds a key-value store on a consensus protocol, with the same operations, measures and server parameters as Raft.
 */

import {
  electsLeader,
  type Model,
  type ModelTypes,
  type Monitor,
  type MonitoredGroup,
  type NodeId,
  takesFirstLeader,
  type Violation,
} from '../../../src/model/index.js';
import { withCapacity } from '../../kit/capacity.js';
import { fencedBy } from '../../kit/fencing.js';
import { entriesOf, machineEntries, OPERATIONS } from '../../kit/key-value.js';
import { leaderRoles, leaderSelectors } from '../../kit/leaders.js';
import { majorityOf } from '../../kit/majority.js';
import { withMessageCost } from '../../kit/message-cost.js';
import { PROTOCOL_STATE } from '../../kit/protocol-state.js';
import { measureElections } from '../../kit/raft/monitor/measures.js';
import { measures } from '../../kit/raft/types.js';
import { withReplay } from '../../kit/replayed-log.js';
import { type Exchange, heartbeats, leaderDemand } from '../../kit/store-demand.js';
import { withStrandedWrites } from '../../kit/stranded-writes.js';
import { withMessageCount } from '../message-count.js';
import { applyDecided, type Command, isSameCommand, isWrite, type Replica } from './replica.js';
import { decidedWrites } from './writes.js';

/** What all these protocols leave out. */
export const LEAVES_OUT =
  'There is no reconfiguration, and there are no snapshots, so the log grows without limit. Reads go through the' +
  ' log. Each request is sent in a message of its own, without batching or flow control. A leader that is cut' +
  ' off does not step down, and a node that rejoins may depose a working leader.';

/**
 * @param term the ballot, view or epoch of a node
 * @param accepted the command that a node holds for a slot
 * @param exchange the messages for one entry between the leader and each follower
 */
export function replicatedStore<T extends Monitored & { readonly state: Replica }>(
  protocol: Model<T>,
  term: (state: T['state']) => number,
  accepted: (state: T['state'], slot: number) => Command | undefined,
  exchange: Exchange = { appends: 1, responses: 1 },
): Model<T> {
  const store = {
    kind: 'store',
    operations: OPERATIONS,
    countMax: 1000,
    callees: [],
    primary: 'optional',
    measures: { failover: measures.failover },
    traits: [
      fencedBy('fencing'),
      electsLeader(true),
      ...('start' in protocol.params ? [takesFirstLeader(true)] : []),
    ],
    rules: ['agreement'],
    protocolState: PROTOCOL_STATE,
    selectors: leaderSelectors(term),
    roles: leaderRoles,
    entries: machineEntries,
    contents: ({ machine }: Replica) => entriesOf(machine),
    quorum: (_, replicas) => majorityOf(replicas),
    monitor: agreementMonitor,
    demand: {
      request: (_, load) => leaderDemand(load, { acks: majorityOf(load.nodes) - 1, reads: 'log', exchange }),
      perSecond: (_, { params }) => heartbeats(params.heartbeat as number, 0),
    },
    ...protocol,
  } as Model<T>;
  const replicated = withReplay(withStrandedWrites(store, decidedWrites(accepted)), {
    apply: applyDecided,
    term,
    inherited: ({ role, inherited }) => (role === 'leader' ? inherited : undefined),
    applied: ({ applied }) => applied,
    isWrite,
  });
  return withCapacity(
    withMessageCount(withMessageCost(replicated), ({ decided }) => decided.length),
    ({ role }) => role === 'leader',
  );
}

interface Monitored extends ModelTypes {
  readonly state: Pick<Replica, 'role' | 'decided' | 'ahead'>;
  readonly measures: 'failover';
  readonly rules: 'agreement';
}

/** Checks that all nodes decide the same command for each slot, over the whole run, and measures the failover time. */
export function agreementMonitor({
  members,
  name,
  checked,
  measure,
}: MonitoredGroup<Monitored>): Monitor<Monitored> {
  /** The first decision for each slot. */
  const first = new Map<number, { readonly node: NodeId; readonly command: Command }>();
  const unseen = () => ({ decided: 0, ahead: 0, role: '' });
  const seen = new Map(members.map((id) => [id, unseen()]));
  const elections = measureElections((what, value) => {
    if (what === 'failover') measure(what, value);
  });

  function check(node: NodeId, slot: number, command: Command): Violation<'agreement'> | undefined {
    checked.agreement++;
    const known = first.get(slot);
    if (known === undefined) first.set(slot, { node, command });
    if (known === undefined || isSameCommand(known.command, command)) return undefined;
    const earlier = `${name(known.node)} had decided ${describe(known.command)}`;
    const explanation = `${name(node)} decided ${describe(command)} for slot ${slot}, but ${earlier}`;
    return { rule: 'agreement', explanation };
  }

  return {
    crashed(node, now) {
      seen.set(node, unseen());
      elections.crashed(node, now);
    },
    after(node, { role, decided, ahead }, now) {
      const last = seen.get(node)!;
      if (role !== last.role && role === 'leader') elections.saw(node, role, 0, now);
      last.role = role;
      let found: Violation<'agreement'> | undefined;
      for (; last.decided < decided.length; last.decided++)
        found ??= check(node, last.decided + 1, decided[last.decided]!);
      for (; last.ahead < ahead.length; last.ahead++)
        found ??= check(node, ahead[last.ahead]!.slot, ahead[last.ahead]!.command);
      return found;
    },
  };
}

function describe(command: Command): string {
  if (command.kind === 'noop') return 'a no-op';
  const { f, key, value, client, sequence } = command;
  const inputs = (f === 'read' ? [key] : [key, value]).map((each) => JSON.stringify(each)).join(', ');
  return `${f}(${inputs}) (operation ${sequence} of session ${client})`;
}
