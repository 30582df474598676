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
import {
  type Instant,
  type Monitor,
  type MonitoredGroup,
  type NodeId,
  objectList,
  type Violation,
} from '../../../src/model/index.js';
import {
  type Entries,
  entriesBetween,
  entryAt,
  epochAt,
  lastIndexOf,
  NOTHING_FREED,
} from '../durable-log.js';
import type { LogView } from '../replayed-log.js';
import { checkSamePast } from '../same-past.js';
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
  const checkLog = logCheckOf(group);
  const ledger = createLedger();
  const failovers = measureFailovers(group);

  const checkNewLeader = (node: NodeId, state: State, now: Instant): Found => {
    const other = leaders.get(state.epoch);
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
      const last = state.log.at(-1);
      // A function that creates a closure allocates memory when it is entered, so each is called only if it has work.
      const found =
        (state.fencing && state.epoch !== was.epoch ? checkEpoch(group, node, was, state) : undefined) ??
        (state.role === 'leader' && leaders.get(state.epoch) !== node
          ? checkNewLeader(node, state, now)
          : undefined) ??
        (last === was.last ? undefined : checkLog(node, was, state)) ??
        (isAppliedInOrder(state)
          ? check('applied-in-order', true, HOLDS)
          : appliedTooMuch(group, node, state)) ??
        checkCommit(node, was, state, now);
      was.epoch = state.epoch;
      was.last = last;
      was.commitIndex = state.commitIndex;
      return found;
    },
  };
}

/** The explanation for a check that holds. */
const HOLDS = () => '';

/** Creates the check of the entries that a node has added or replaced since its last check. */
function logCheckOf({ name, check }: Group) {
  const checkPast = checkSamePast<Entry, NonNullable<Found>>(({ command }) => command);
  let checked: NodeId;
  const differs = (how: string) => check('same-entry-same-past', false, () => `${name(checked)} ${how}`);
  const compared = (holds: boolean, explanation: () => string) =>
    holds ? check('same-entry-same-past', true, HOLDS) : differs(explanation());
  return (node: NodeId, was: Seen, state: State): Found => {
    checked = node;
    return checkPast(state, lastIndexOf(state), was.last?.index ?? 0, compared);
  };
}

const checkEpoch = ({ name, check }: Group, node: NodeId, was: Seen, { epoch }: State): Found =>
  check(
    'epochs-only-grow',
    epoch > was.epoch,
    () =>
      `${name(node)} had granted or followed epoch ${was.epoch}, but now follows the lower epoch ${epoch}.`,
  );

const isAppliedInOrder = (state: State): boolean =>
  state.lastApplied <= state.commitIndex && state.commitIndex <= lastIndexOf(state);

const appliedTooMuch = ({ name, check }: Group, node: NodeId, state: State): Found =>
  check(
    'applied-in-order',
    false,
    () =>
      `${name(node)} has applied ${state.lastApplied} entries and knows ${state.commitIndex} to be acknowledged, but its log has ${lastIndexOf(state)} entries.`,
  );

/** Whether a node has the leader's last committed entry on disk. */
const hasCopy = (other: State | undefined, leader: State): boolean =>
  other !== undefined &&
  other.durableIndex >= leader.commitIndex &&
  epochAt(other, leader.commitIndex) === epochAt(leader, leader.commitIndex);

function checkCopies(group: Group, seen: ReadonlyMap<NodeId, Seen>, node: NodeId, state: State): Found {
  let copies = 0;
  for (const each of seen.values()) if (hasCopy(each.state, state)) copies++;
  return copies >= state.copies
    ? group.check('enough-copies', true, HOLDS)
    : tooFewCopies(group, seen, node, state);
}

function tooFewCopies(
  { members, name, check }: Group,
  seen: ReadonlyMap<NodeId, Seen>,
  node: NodeId,
  state: State,
): Found {
  const holders = members.filter((id) => hasCopy(seen.get(id)!.state, state));
  return check(
    'enough-copies',
    false,
    () =>
      `${name(node)}, leader of epoch ${state.epoch}, acknowledged entry ${state.commitIndex}, which ${holders.map(name).join(', ') || 'no node'} had on disk. Copies required: ${state.copies}.`,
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

const NONE: readonly Entry[] = [];

interface Ledger {
  /** Adds newly acknowledged writes; returns those that are already lost. */
  acknowledged(entries: readonly Entry[]): readonly Entry[];
  /** Records that a node became leader with the given log. Returns the acknowledged writes that this log lacks. */
  promoted(epoch: number, log: Entries<Entry>): readonly Entry[];
  /** Removes and returns the writes that the log has freed. They can no longer be lost. */
  settled(log: Entries<Entry>): readonly Entry[];
}

/**
 * Records all acknowledged writes, and finds those that the newest leader lacks.
 *
 * A write that an old leader acknowledges after a failover is lost unless the new leader has it. Each lost write is
 * reported only once.
 */
function createLedger(): Ledger {
  let known = objectList<Entry>();
  let freed = 0;
  const reported = new Set<string>();
  let latest: { readonly epoch: number; readonly log: Entries<Entry> } = {
    epoch: 0,
    log: { freed: NOTHING_FREED, log: [] },
  };
  const losing = (entries: readonly Entry[]): readonly Entry[] =>
    entries.filter(({ index, epoch }) => {
      if (epochAt(latest.log, index) === epoch || reported.has(`${index}/${epoch}`)) return false;
      reported.add(`${index}/${epoch}`);
      return true;
    });
  return {
    acknowledged(entries) {
      for (const entry of entries) known.push(entry);
      // Epochs rise along a log.
      if (entries.length === 0 || entries[0]!.epoch >= latest.epoch) return NONE;
      return losing(entries.filter(({ epoch }) => epoch < latest.epoch));
    },
    promoted(epoch, log) {
      if (epoch < latest.epoch) return [];
      latest = { epoch, log: { freed: log.freed, log: [...log.log] } };
      const lost = losing(known);
      known = known.filter((entry) => epochAt(log, entry.index) === entry.epoch);
      return lost;
    },
    settled: (log) => (log.freed.length === freed ? NONE : settle(log)),
  };

  function settle(log: Entries<Entry>): readonly Entry[] {
    freed = log.freed.length;
    const isSettled = ({ index, epoch }: Entry) => index <= freed && epochAt(log, index) === epoch;
    const settled = known.filter(isSettled);
    known = known.filter((entry) => !isSettled(entry));
    return settled;
  }
}

const keyOf = ({ index, epoch }: Entry): string => `${index}/${epoch}`;

/**
 * Costs of failovers: how many acknowledged writes each one lost, the time that they span, and how long no write
 * was acknowledged.
 *
 * A failover begins a higher epoch than any before. The outage starts when the old leader crashed or, if it did
 * not crash, at the last acknowledged write, and ends with the first write that the new leader acknowledges. If an old
 * leader acknowledges writes in between, the outage is the longest gap between acknowledgements. Those writes,
 * and later ones, count as lost in the last failover.
 */
function measureFailovers({
  measure,
  isBounded,
}: Pick<MonitoredGroup<LeaderFollower>, 'measure' | 'isBounded'>) {
  /**
   * The number of writes lost in the latest failover, which may still increase. It is `undefined` before the first
   * failover.
   */
  let lost: number | undefined;
  let leader: NodeId | undefined;
  let latest = 0;
  let since: Instant | undefined;
  let longest = 0;
  let respondedAt: Instant = 0;
  let crashedAt: Instant | undefined;
  let lastCrashAt: Instant = 0;
  /** When each write was first acknowledged. It is kept only if an expectation needs it. */
  const acknowledgedAt = new Map<string, Instant>();
  /** The times at which the first and the last write lost in the latest failover were acknowledged. */
  let firstLost = Infinity;
  let lastLost = -Infinity;
  /** The crash time of the leader that the latest failover replaced, or `-Infinity` if it did not crash. */
  let failedAt = -Infinity;
  let hasWrites = false;
  let spanMax = 0;
  // Report at least 1 ns, so that the loss of a single write differs from no loss.
  const longestLoss = () => (lost ? Math.max(spanMax, Math.max(lastLost, failedAt) - firstLost, 1) : spanMax);
  const failoverEnds = (): void => {
    spanMax = longestLoss();
    [firstLost, lastLost] = [Infinity, -Infinity];
    if (lost !== undefined) measure('lost-writes', lost);
  };
  return {
    promoted(node: NodeId, epoch: number, now: Instant): void {
      if (epoch < latest) return;
      if (leader !== undefined) {
        failoverEnds();
        lost = 0;
        failedAt = crashedAt !== undefined && respondedAt <= lastCrashAt ? lastCrashAt : -Infinity;
        // Several promotions before a write is acknowledged count as one outage.
        since ??= Math.min(crashedAt ?? respondedAt, now);
      }
      leader = node;
      latest = epoch;
      crashedAt = undefined;
    },
    acknowledged(epoch: number, now: Instant): void {
      respondedAt = now;
      if (since === undefined) return;
      longest = Math.max(longest, now - since);
      since = now;
      if (epoch !== latest) return;
      measure('write-outage', longest);
      since = undefined;
      longest = 0;
    },
    committed(writes: readonly Entry[], now: Instant): void {
      if (!isBounded('data-loss')) return;
      hasWrites ||= writes.length > 0;
      for (const key of writes.map(keyOf)) if (!acknowledgedAt.has(key)) acknowledgedAt.set(key, now);
    },
    forget(writes: readonly Entry[]): void {
      if (hasWrites) for (const write of writes) acknowledgedAt.delete(keyOf(write));
    },
    lost(writes: readonly Entry[]): void {
      if (lost === undefined) return;
      lost += writes.length;
      for (const write of writes) {
        const at = acknowledgedAt.get(keyOf(write));
        if (at !== undefined) [firstLost, lastLost] = [Math.min(firstLost, at), Math.max(lastLost, at)];
      }
    },
    crashed(node: NodeId, now: Instant): void {
      if (node !== leader) return;
      crashedAt ??= now;
      lastCrashAt = now;
    },
    ended(now: Instant): void {
      if (lost !== undefined) measure('lost-writes', lost);
      // The loss is unknown while a crashed leader has been neither replaced nor restored.
      const isKnown = crashedAt === undefined || respondedAt > lastCrashAt;
      // Shorter failovers before it must not let a bound pass while the last one is incomplete.
      const began = since ?? (isKnown ? undefined : lastCrashAt);
      if (began !== undefined && isBounded('write-outage'))
        measure('write-outage', Math.max(longest, now - began), { isUndecided: true });
      if (hasWrites && isKnown) measure('data-loss', longestLoss());
    },
  };
}
