/**
 * Invariants of chain replication, checked after every step from the nodes' states.
 *
 * - same-entry-same-past: if two durable entries have the same index and epoch, the logs are equal up to that index;
 * - predecessor-has-more: in one configuration, each node's durable log is a prefix of its predecessor's (the paper's
 *   Update Propagation Invariant);
 * - committed-by-all: entries that the tail applies are on disk at all nodes of its configuration;
 * - committed-is-kept: members of later configurations have all committed entries;
 * - applied-is-committed: nodes apply only entries that a tail has committed.
 */
import type { Monitor, MonitoredGroup, NodeId, Violation } from '../../../src/model/index.js';
import { epochAt } from '../../kit/durable-log.js';
import { SamePast } from '../../kit/same-past.js';
import { isMember, isTail, predecessorOf } from './state.js';
import type { Chain, Entry, RULES, State } from './types.js';

type Found = Violation<(typeof RULES)[number]> | undefined;
type Group = MonitoredGroup<Chain>;

/** A node's state when it was last checked. */
interface Seen {
  state: State | undefined;
  epoch: number;
  last: Entry | undefined;
  durableIndex: number;
  committed: number;
}

export function monitor(group: Group): Monitor<Chain> {
  const { members, name, check } = group;
  const seen = new Map<NodeId, Seen>(
    members.map((id) => [id, { state: undefined, epoch: 0, last: undefined, durableIndex: 0, committed: 0 }]),
  );
  const past = new SamePast<Entry>(({ operation: { f, key, value } }) => [f, key, value], group.checked);
  /** The epoch of each committed entry, by index. */
  const committed: number[] = [0];
  /** The epoch of the master's configuration. A node that receives an earlier configuration late has no lease. */
  let latest = 0;

  /**
   * Checks a node's durable entries. Later entries are skipped, because no other node has seen them and a crash may
   * lose them.
   */
  const checkLog = (node: NodeId, was: Seen, state: State): Found => {
    if (state.log[state.durableIndex - 1] === was.last) return undefined;
    const difference = past.differenceIn(state, state.durableIndex, was.last?.index ?? 0);
    return difference === undefined
      ? undefined
      : { rule: 'same-entry-same-past', explanation: `${name(node)} ${difference}` };
  };

  const checkCommitted = (node: NodeId, was: Seen, state: State): Found => {
    if (state.committed <= was.committed) return undefined;
    const index = state.committed;
    const epoch = epochAt(state, index);
    if (isTail(state)) {
      const found = checkHeldByAll(group, seen, node, state);
      if (found !== undefined) return found;
      for (let at = committed.length; at <= index; at++) committed.push(epochAt(state, at));
    }
    return check(
      'applied-is-committed',
      committed[index] === epoch,
      () => `${name(node)} applied entry ${index} of epoch ${epoch}, which no tail has committed.`,
    );
  };

  const checkKept = (node: NodeId, was: Seen, state: State): Found => {
    const epoch = state.config?.epoch;
    if (epoch !== latest || latest === was.epoch || !isMember(state)) return undefined;
    const index = committed.length - 1;
    return check(
      'committed-is-kept',
      epochAt(state, index) === committed[index],
      () => `${name(node)} is in the chain of epoch ${epoch} without entry ${index}, which was committed.`,
    );
  };

  return {
    crashed(node) {
      const was = seen.get(node)!;
      Object.assign(was, { epoch: 0, last: undefined, committed: 0 });
    },
    after(node, state) {
      const was = seen.get(node)!;
      was.state = state;
      if (state.isMaster) {
        latest = state.config!.epoch;
        return undefined;
      }
      const found =
        checkLog(node, was, state) ??
        checkNeighbours(group, seen, node, was, state) ??
        checkCommitted(node, was, state) ??
        checkKept(node, was, state);
      was.epoch = state.config?.epoch ?? 0;
      was.last = state.log[state.durableIndex - 1];
      was.durableIndex = state.durableIndex;
      was.committed = state.committed;
      return found;
    },
  };
}

function checkNeighbours(
  { name, check }: Group,
  seen: ReadonlyMap<NodeId, Seen>,
  node: NodeId,
  was: Seen,
  state: State,
): Found {
  const hasChanged = state.durableIndex !== was.durableIndex || state.config?.epoch !== was.epoch;
  const before = predecessorOf(state);
  if (!hasChanged || before === undefined || !isMember(state)) return undefined;
  const above = seen.get(before)!.state;
  if (above?.config?.epoch !== state.config?.epoch || above === undefined) return undefined;
  const index = state.durableIndex;
  return check(
    'predecessor-has-more',
    above.durableIndex >= index && epochAt(above, index) === epochAt(state, index),
    () => `${name(node)} has entry ${index} on disk, which its predecessor ${name(before)} does not have.`,
  );
}

/** Checks that all nodes of the tail's configuration have its last committed entry on disk. */
function checkHeldByAll(
  { name, check }: Group,
  seen: ReadonlyMap<NodeId, Seen>,
  node: NodeId,
  state: State,
): Found {
  const index = state.committed;
  const epoch = epochAt(state, index);
  const lacking = state.config!.chain.filter((id) => {
    const other = seen.get(id)!.state;
    if (other === undefined || other.config?.epoch !== state.config!.epoch) return false;
    return other.durableIndex < index || epochAt(other, index) !== epoch;
  });
  return check(
    'committed-by-all',
    lacking.length === 0,
    () =>
      `${name(node)}, the tail, applied entry ${index}, which ${lacking.map(name).join(', ')} did not have on disk.`,
  );
}
