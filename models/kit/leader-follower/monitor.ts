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
import { SamePast } from '../same-past.js';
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
  const checks = new Checks(group);
  return {
    ended: checks.failovers.ended,
    crashed: checks.crashed.bind(checks),
    after: checks.after.bind(checks),
  };
}

class Checks {
  readonly failovers: ReturnType<typeof measureFailovers>;
  /** In the order of the members, whose ids are consecutive. */
  private readonly seen: readonly Seen[];
  private readonly leaders = new Map<number, NodeId>();
  private readonly past: SamePast<Entry>;
  private readonly ledger = createLedger();

  constructor(private readonly group: Group) {
    this.seen = group.members.map(() => ({ state: undefined, epoch: 0, last: undefined, commitIndex: 0 }));
    this.past = new SamePast(({ command }) => command, group.checked);
    this.failovers = measureFailovers(group);
  }

  crashed(node: NodeId, now: Instant): void {
    const was = this.seen[node - this.group.members[0]!]!;
    this.failovers.crashed(node, now);
    // Keep `was.state`, because the durable part of a crashed node's log still counts as a copy.
    was.commitIndex = 0;
    was.last = undefined;
  }

  after(node: NodeId, state: State, now: Instant): Found {
    const { group } = this;
    const was = this.seen[node - group.members[0]!]!;
    const isLeader = state.role === 'leader';
    const last = state.log.at(-1);
    was.state = state;
    // A function that creates a closure allocates memory when it is entered, so each is called only if it has work.
    const found =
      (state.fencing && state.epoch !== was.epoch ? checkEpoch(group, node, was, state) : undefined) ??
      (isLeader && this.leaders.get(state.epoch) !== node
        ? this.checkNewLeader(node, state, now)
        : undefined) ??
      (last === was.last ? undefined : this.checkLog(node, was, state)) ??
      checkApplied(group, node, state) ??
      (isLeader && state.commitIndex > was.commitIndex ? this.checkCommit(node, was, state, now) : undefined);
    was.epoch = state.epoch;
    was.last = last;
    was.commitIndex = state.commitIndex;
    return found;
  }

  private checkNewLeader(node: NodeId, state: State, now: Instant): Found {
    const { name, check } = this.group;
    const other = this.leaders.get(state.epoch);
    const found = check(
      'one-leader-per-epoch',
      other === undefined,
      () => `${name(node)} leads epoch ${state.epoch}, which ${name(other!)} has already led.`,
    );
    if (found !== undefined) return found;
    this.leaders.set(state.epoch, node);
    this.failovers.promoted(node, state.epoch, now);
    return this.checkKept(this.ledger.promoted(state.epoch, state), node, state);
  }

  /** Checks the entries that a node has added or replaced since its last check. */
  private checkLog(node: NodeId, was: Seen, state: State): Found {
    const difference = this.past.differenceIn(state, lastIndexOf(state), was.last?.index ?? 0);
    return difference === undefined
      ? undefined
      : { rule: 'same-entry-same-past', explanation: `${this.group.name(node)} ${difference}` };
  }

  private checkCommit(node: NodeId, was: Seen, state: State, now: Instant): Found {
    const { failovers, ledger } = this;
    const newlyCommitted = writesIn(entriesBetween(state, was.commitIndex, state.commitIndex));
    // A new leader also commits the entries that it inherited, which does not show that clients can write again. It
    // responds only after it has applied those entries.
    if (newlyCommitted.at(-1)?.epoch === state.epoch && state.lastApplied >= state.startIndex)
      failovers.acknowledged(state.epoch, now);
    failovers.forget(ledger.settled(state));
    failovers.committed(newlyCommitted, now);
    const missing = ledger.acknowledged(newlyCommitted);
    return checkCopies(this.group, this.seen, node, state) ?? this.checkKept(missing, node, state);
  }

  /**
   * Checks that no acknowledged write was lost. `lost` lists the acknowledged writes that the leader of the latest
   * epoch lacks.
   */
  private checkKept(lost: readonly Entry[], node: NodeId, state: State): Found {
    if (lost.length > 0) this.failovers.lost(lost);
    if (!state.keeps) return undefined;
    this.group.checked['acknowledged-is-kept']++;
    return lost.length === 0 ? undefined : lostWrites(this.group, lost, node, state);
  }
}

const writesIn = (entries: readonly Entry[]) => (entries.every(isWrite) ? entries : entries.filter(isWrite));

const checkEpoch = ({ name, check }: Group, node: NodeId, was: Seen, { epoch }: State): Found =>
  check(
    'epochs-only-grow',
    epoch > was.epoch,
    () =>
      `${name(node)} had granted or followed epoch ${was.epoch}, but now follows the lower epoch ${epoch}.`,
  );

function checkApplied({ name, checked }: Group, node: NodeId, state: State): Found {
  checked['applied-in-order']++;
  if (state.lastApplied <= state.commitIndex && state.commitIndex <= lastIndexOf(state)) return undefined;
  return {
    rule: 'applied-in-order',
    explanation: `${name(node)} has applied ${state.lastApplied} entries and knows ${state.commitIndex} to be acknowledged, but its log has ${lastIndexOf(state)} entries.`,
  };
}

/** Whether a node has the leader's last committed entry on disk. */
const hasCopy = (other: State | undefined, leader: State): boolean =>
  other !== undefined &&
  other.durableIndex >= leader.commitIndex &&
  epochAt(other, leader.commitIndex) === epochAt(leader, leader.commitIndex);

function checkCopies(group: Group, seen: readonly Seen[], node: NodeId, state: State): Found {
  let copies = 0;
  for (let i = 0; i < seen.length; i++) if (hasCopy(seen[i]!.state, state)) copies++;
  group.checked['enough-copies']++;
  return copies >= state.copies ? undefined : tooFewCopies(group, seen, node, state);
}

function tooFewCopies({ members, name }: Group, seen: readonly Seen[], node: NodeId, state: State): Found {
  const holders = members.filter((_, i) => hasCopy(seen[i]!.state, state));
  return {
    rule: 'enough-copies',
    explanation: `${name(node)}, leader of epoch ${state.epoch}, acknowledged entry ${state.commitIndex}, which ${holders.map(name).join(', ') || 'no node'} had on disk. Copies required: ${state.copies}.`,
  };
}

const lostWrites = ({ name }: Group, lost: readonly Entry[], node: NodeId, { epoch }: State): Found => ({
  rule: 'acknowledged-is-kept',
  explanation: `${name(node)} leads epoch ${epoch} without the acknowledged entry ${lost[0]!.index} of epoch ${lost[0]!.epoch}. Acknowledged entries lost: ${lost.length}.`,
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
