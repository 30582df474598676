/**
 * Invariants of leader-follower replication, checked after every step from the nodes' states, and the costs of
 * failovers.
 *
 * - one-leader-per-epoch: no two nodes ever lead the same epoch;
 * - epochs-only-grow: with fencing, no node goes back to an epoch below one that it granted or followed;
 * - same-entry-same-past: if two entries have the same index and epoch, the logs are equal up to that index;
 * - enough-copies: when a write is acknowledged, the configured number of nodes has it on disk;
 * - applied-in-order: no node applies entries that it does not have or that it does not know to be acknowledged;
 * - acknowledged-is-kept: the leader of a later epoch has every write acknowledged before; checked where copies,
 *   majority and fencing guarantee it, otherwise lost writes are measured.
 */
import type { Instant, Monitor, MonitoredGroup, NodeId, Violation } from '../../../src/model/index.js';
import { entriesBetween, entryAt, epochAt, lastIndexOf } from '../durable-log.js';
import type { LogView } from '../replayed-log.js';
import { checkSamePast } from '../same-past.js';
import { createLedger } from './monitor/ledger.js';
import { measureFailovers } from './monitor/measures.js';
import { isWrite } from './state.js';
import type { Entry, LeaderFollower, RULES, State } from './types.js';

type Found = Violation<(typeof RULES)[number]> | undefined;
type Group = MonitoredGroup<LeaderFollower>;

/** A node's state when it was last checked. */
interface Seen {
  state: State | undefined;
  epoch: number;
  /** The last entry checked. */
  last: Entry | undefined;
  commitIndex: number;
}

export function monitor(group: Group): Monitor<LeaderFollower> {
  const { members, name, check } = group;
  const seen = new Map<NodeId, Seen>(
    members.map((id) => [id, { state: undefined, epoch: 0, last: undefined, commitIndex: 0 }]),
  );
  const leaders = new Map<number, NodeId>();
  const checkPast = checkSamePast<Entry, NonNullable<Found>>(({ command }) => command);
  const ledger = createLedger();
  const failovers = measureFailovers(group);

  const checkLeader = (node: NodeId, state: State, now: Instant): Found => {
    const other = leaders.get(state.epoch);
    if (state.role !== 'leader' || other === node) return undefined;
    const found = check(
      'one-leader-per-epoch',
      other === undefined,
      () => `${name(node)} leads epoch ${state.epoch}, which ${name(other!)} has already led.`,
    );
    if (found !== undefined) return found;
    leaders.set(state.epoch, node);
    failovers.promoted(node, state.epoch, now);
    return checkKept(ledger.promoted(state.epoch, state), node, state);
  };

  /**
   * Checks that no acknowledged write was lost. `lost` lists the acknowledged writes that the leader of the latest
   * epoch lacks.
   */
  const checkKept = (lost: readonly Entry[], node: NodeId, state: State): Found => {
    if (lost.length > 0) failovers.lost(lost);
    return state.keeps ? checkNoneLost(group, lost, node, state) : undefined;
  };

  /**
   * Checks the entries that were added or replaced since the last check. Comparing the last entry shows whether the log
   * has changed.
   */
  const checkLog = (node: NodeId, was: Seen, state: State): Found =>
    state.log.at(-1) === was.last
      ? undefined
      : checkPast(state, lastIndexOf(state), was.last?.index ?? 0, (holds, explanation) =>
          check('same-entry-same-past', holds, () => `${name(node)} ${explanation()}`),
        );

  const checkCommit = (node: NodeId, was: Seen, state: State, now: Instant): Found => {
    if (state.role !== 'leader' || state.commitIndex <= was.commitIndex) return undefined;
    const index = state.commitIndex;
    const newlyCommitted = entriesBetween(state, was.commitIndex, index).filter(isWrite);
    // A new leader also commits the entries that it inherited, which does not show that clients can write again. It
    // responds only after it has applied those entries.
    if (newlyCommitted.at(-1)?.epoch === state.epoch && state.lastApplied >= state.startIndex)
      failovers.acknowledged(state.epoch, now);
    failovers.forget(ledger.settled(state));
    failovers.committed(newlyCommitted, now);
    const missing = ledger.acknowledged(newlyCommitted);
    return checkCopies(group, seen, node, state) ?? checkKept(missing, node, state);
  };

  return {
    ended: failovers.ended,
    crashed(node, now) {
      const was = seen.get(node)!;
      failovers.crashed(node, now);
      // Keep `was.state`, because the durable part of a crashed node's log still counts as a copy.
      was.commitIndex = 0;
      was.last = undefined;
    },
    after(node, state, now) {
      const was = seen.get(node)!;
      was.state = state;
      const found =
        checkEpoch(group, node, was, state) ??
        checkLeader(node, state, now) ??
        checkLog(node, was, state) ??
        checkApplied(group, node, state) ??
        checkCommit(node, was, state, now);
      was.epoch = state.epoch;
      was.last = state.log.at(-1);
      was.commitIndex = state.commitIndex;
      return found;
    },
  };
}

const checkEpoch = ({ name, check }: Group, node: NodeId, was: Seen, { fencing, epoch }: State): Found =>
  fencing && epoch !== was.epoch
    ? check(
        'epochs-only-grow',
        epoch > was.epoch,
        () =>
          `${name(node)} had granted or followed epoch ${was.epoch}, but now follows the lower epoch ${epoch}.`,
      )
    : undefined;

const checkApplied = ({ name, check }: Group, node: NodeId, state: State): Found =>
  check(
    'applied-in-order',
    state.lastApplied <= state.commitIndex && state.commitIndex <= lastIndexOf(state),
    () =>
      `${name(node)} has applied ${state.lastApplied} entries and knows ${state.commitIndex} to be acknowledged, but its log has ${lastIndexOf(state)} entries.`,
  );

function checkCopies(
  { members, name, check }: Group,
  seen: ReadonlyMap<NodeId, Seen>,
  node: NodeId,
  state: State,
): Found {
  const index = state.commitIndex;
  const holds = (other: State | undefined) =>
    other !== undefined && other.durableIndex >= index && epochAt(other, index) === epochAt(state, index);
  const holders = members.filter((id) => holds(seen.get(id)!.state));
  return check(
    'enough-copies',
    holders.length >= state.copies,
    () =>
      `${name(node)}, leader of epoch ${state.epoch}, acknowledged entry ${index}, which ${holders.map(name).join(', ') || 'no node'} had on disk. Copies required: ${state.copies}.`,
  );
}

const checkNoneLost = (
  { name, check }: Group,
  lost: readonly Entry[],
  node: NodeId,
  { epoch }: State,
): Found =>
  check('acknowledged-is-kept', lost.length === 0, () => {
    const [first] = lost as readonly [Entry];
    return `${name(node)} leads epoch ${epoch} without the acknowledged entry ${first.index} of epoch ${first.epoch}. Acknowledged entries lost: ${lost.length}.`;
  });

/** How the replication lag is read from a node's state. */
export const lagView: LogView<State> = {
  term: ({ epoch }) => epoch,
  inherited: ({ role, startIndex }) => (role === 'leader' ? startIndex - 1 : undefined),
  applied: ({ role, lastApplied, matched }) =>
    role === 'leader' ? lastApplied : Math.min(lastApplied, matched),
  isWrite: (state, index) => index > state.freed.length && isWrite(entryAt(state, index)!),
};
