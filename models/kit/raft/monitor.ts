/**
 * Checks Raft's safety properties (figure 3 of the paper) and the rules that they depend on, by inspecting the nodes'
 * states after every handler.
 *
 * For speed, each check covers only the state that the last handler changed.
 */
import { type Instant, type Monitor, type MonitoredGroup, objectList } from '../../../src/model/index.js';
import { ByNode } from './by-node.js';
import type { Entry } from './messages.js';
import {
  checkAcknowledgedKept,
  checkApplied,
  checkCommit,
  checkCommitted,
  checkFollower,
  checkRestored,
  checkSnapshotTerm,
} from './monitor/commits.js';
import {
  checkElectedByMajority,
  checkElectedUpToDate,
  checkElectionSafety,
  checkFirstEntry,
  checkFollowed,
  checkHandover,
  checkLeaderCompleteness,
  checkPreVote,
  checkUndisturbed,
  checkVoteKept,
  checkVotes,
  noteAttempt,
} from './monitor/elections.js';
import { newLedger } from './monitor/ledger.js';
import { checkDurable, checkLog } from './monitor/logs.js';
import { measureElections } from './monitor/measures.js';
import {
  endOf,
  type Found,
  isQuorum,
  type KnownPeer,
  lastOf,
  newSeen,
  type Seen,
  type Tracker,
} from './monitor/tracker.js';
import type { Peer, State } from './state.js';
import type { Raft } from './types.js';

export function monitor({
  members,
  name,
  check,
  checked: evaluated,
  measure,
  isHonest,
}: MonitoredGroup<Raft>): Monitor<Raft> {
  const tracker: Tracker = {
    members,
    name,
    check,
    checked: evaluated,
    measure,
    isHonest,
    nodes: new ByNode(),
    ledger: newLedger(),
    latestTerm: 0,
    leaders: new Map(),
    handovers: new Map(),
    ballots: new Map(),
    variants: [undefined],
  };
  for (const id of members) tracker.nodes.add(newSeen(id));
  const elections = measureElections(measure);
  return {
    crashed: (node, now) => {
      tracker.nodes.get(node)!.up = false;
      if (!isHonest(node)) tracker.nodes.get(node)!.state = undefined;
      elections.crashed(node, now);
    },
    after: (node, state, now) => {
      const seen = tracker.nodes.get(node)!;
      if (isSteady(seen, state)) return checkAfterReplication(tracker, seen, state, now);
      if (state.role !== seen.role || state.term !== seen.term)
        elections.saw(node, state.role, state.term, now);
      const found =
        (seen.state !== state ? started(tracker, seen, state) : undefined) ??
        checkAfterChange(tracker, seen, state, now);
      remember(seen, state);
      return found;
    },
  };
}

const NOTHING: readonly Entry[] = objectList();

/**
 * Whether the handler only replicated entries, without a restart, an election or a snapshot. This is the common case.
 */
const isSteady = (seen: Seen, state: State): boolean =>
  state === seen.state &&
  state.role === seen.role &&
  state.term === seen.term &&
  (state.votedFor ?? NO_NODE) === (seen.votedFor ?? NO_NODE) &&
  (state.leader ?? NO_NODE) === (seen.leader ?? NO_NODE) &&
  state.attempt === seen.attempt &&
  state.votes.size === seen.votes &&
  state.snapshot === seen.snapshot &&
  state.log.snapshotIndex === seen.base;

/** Stands for "no node". A number is used because V8 compares numbers inline, but calls a function for `undefined`. */
const NO_NODE = -1;

/** Checks a node after a handler that only replicated entries. This is the fast path. */
function checkAfterReplication(tracker: Tracker, seen: Seen, state: State, now: Instant): Found {
  noteHeard(seen, state, now);
  const found =
    checkStored(tracker, seen, state) ??
    checkCommits(tracker, seen, state, NOTHING, seen.base) ??
    (state.role === 'leader' ? checkLeading(tracker, seen, state, now) : undefined);
  rememberProgress(seen, state);
  return found;
}

/** Checks a node that has just started with the state from its disk. */
function started(tracker: Tracker, seen: Seen, state: State): Found {
  seen.state = state;
  seen.up = true;
  seen.role = 'follower';
  seen.votedFor = state.votedFor;
  seen.term = state.term;
  seen.base = state.log.snapshotIndex;
  seen.baseTerm = state.log.snapshotTerm;
  seen.entries.length = 0;
  seen.wrote.length = 0;
  seen.foundUpTo = endOf(state);
  seen.durableIndex = state.durableIndex;
  seen.commitIndex = state.log.snapshotIndex;
  seen.lastApplied = state.log.snapshotIndex;
  seen.leader = undefined;
  seen.votes = 0;
  seen.attempt = state.attempt;
  seen.heardNote = state.heardAt;
  seen.snapshot = undefined;
  return checkVoteKept(tracker, seen, state) ?? checkAcknowledgedKept(tracker, seen, state);
}

/** Checks a node after a handler that may have changed its term, role, vote or snapshot. */
function checkAfterChange(tracker: Tracker, seen: Seen, state: State, now: Instant): Found {
  noteHeard(seen, state, now);
  tracker.latestTerm = Math.max(tracker.latestTerm, state.term);
  if (state.attempt !== seen.attempt) noteAttempt(tracker, seen, state);
  if (state.role === 'candidate' && state.byTransfer) seen.transferTerm = state.term;
  const { base } = seen;
  const end = base + seen.entries.length;
  const endTerm = lastOf(seen.entries)?.term ?? seen.baseTerm;
  const isCommitting = state.commitIndex !== seen.commitIndex;
  // Entries that were compacted away in the same step remain only in the monitor's copy of the log.
  const before = isCommitting ? compactedAway(seen, state) : NOTHING;
  const hasNewTerm = state.role !== seen.role || state.term !== seen.term;
  if (hasNewTerm && state.role === 'leader') beginLeading(tracker, seen);
  return (
    (state.snapshot !== seen.snapshot ? checkSnapshotTerm(tracker, seen, state) : undefined) ??
    checkStored(tracker, seen, state) ??
    (hasNewTerm && state.role === 'candidate' ? checkCampaign(tracker, seen, state, now) : undefined) ??
    (hasNewTerm || state.votes.size !== seen.votes ? checkBallots(tracker, seen, state) : undefined) ??
    (hasNewTerm && state.role === 'leader' ? checkElected(tracker, seen, state, end, endTerm) : undefined) ??
    checkCommits(tracker, seen, state, before, base) ??
    (state.snapshot !== seen.snapshot ? checkRestored(tracker, seen, state) : undefined) ??
    (hasVoted(seen, state) ? checkUndisturbed(tracker, seen, state, now) : undefined) ??
    (state.leader !== seen.leader ? checkFollowed(tracker, seen, state) : undefined) ??
    (state.role === 'leader' ? checkLeading(tracker, seen, state, now) : undefined)
  );
}

function noteHeard(seen: Seen, state: State, now: Instant): void {
  if (state.heardAt === seen.heardNote) return;
  seen.heardNote = state.heardAt;
  seen.heardAt = now;
}

const checkStored = (tracker: Tracker, seen: Seen, state: State): Found =>
  (hasLogChanged(seen, state) ? checkLog(tracker, seen, state) : undefined) ??
  (state.durableIndex > seen.durableIndex ? checkDurable(tracker, seen, state) : undefined);

const checkCommits = (
  tracker: Tracker,
  seen: Seen,
  state: State,
  before: readonly Entry[],
  base: number,
): Found =>
  (state.commitIndex !== seen.commitIndex
    ? (checkCommit(tracker, seen, state) ?? checkCommitted(tracker, seen, state, before, base))
    : undefined) ?? (state.lastApplied !== seen.lastApplied ? checkApplied(tracker, seen, state) : undefined);

/** Checks that a new candidate either won a pre-vote or is the target of a leadership transfer. */
function checkCampaign(tracker: Tracker, seen: Seen, state: State, now: Instant): Found {
  return state.byTransfer ? checkHandover(tracker, seen, state) : checkPreVote(tracker, seen, state, now);
}

/** Whether the node has cast a new vote since the last check. */
const hasVoted = (seen: Seen, { term, votedFor }: State): boolean =>
  votedFor !== seen.votedFor || (term !== seen.term && votedFor !== undefined);

/**
 * Returns the monitor's copy of the log if the last handler compacted the log. Returns no entries if a snapshot replaced
 * a diverged log.
 */
function compactedAway(seen: Seen, state: State): readonly Entry[] {
  const { snapshotIndex, snapshotTerm } = state.log;
  if (snapshotIndex === seen.base) return NOTHING;
  const covered = seen.entries[snapshotIndex - seen.base - 1];
  return covered?.term === snapshotTerm ? seen.entries.slice() : NOTHING;
}

/** Checks what a leader knows about its followers, and its heartbeat rounds. */
function checkLeading(tracker: Tracker, seen: Seen, state: State, now: Instant): Found {
  if (state.round !== seen.round) noteRounds(seen, state, now);
  const peers = state.peers.all;
  let found: Found;
  for (let i = 0; i < peers.length; i++) {
    const peer = peers[i]!;
    const known = seen.followers.get(peer.id)!;
    if (peer.match !== known.match || peer.refused !== Infinity)
      found ??= checkFollower(tracker, state, peer, known);
    if (peer.round !== known.round) noteResponse(tracker, seen, peer, known);
    if (peer.round > state.round) found ??= roundNotBegun(tracker, state, peer);
  }
  const { reads, confirmedRound } = state;
  const isRequested = reads.length > 0 && reads[reads.length - 1] !== seen.lastRead;
  found ??=
    (state.transfer !== undefined ? checkForfeited(tracker, seen, state) : undefined) ??
    (state.roundBegan.length > 1 ? checkQuorumHeard(tracker, seen, state) : undefined) ??
    (confirmedRound > seen.confirmedRound ? checkRoundAcknowledged(tracker, seen, state) : undefined) ??
    (isRequested ? checkReadRounds(tracker, seen, state) : undefined);
  seen.round = state.round;
  seen.confirmedRound = confirmedRound;
  if (isRequested) seen.lastRead = reads[reads.length - 1];
  return found;
}

function hasLogChanged(seen: Seen, state: State): boolean {
  const { snapshotIndex, entries } = state.log;
  if (snapshotIndex !== seen.base || entries.length !== seen.entries.length) return true;
  const last = entries.length - 1;
  return last >= 0 && entries[last] !== seen.entries[last];
}

/** Checks the votes that a candidate or a new leader has received. */
function checkBallots(tracker: Tracker, seen: Seen, state: State): Found {
  const isStanding = state.role === 'candidate' || state.role === 'leader';
  return isStanding ? checkVotes(tracker, seen, state) : undefined;
}

function checkElected(tracker: Tracker, seen: Seen, state: State, end: number, endTerm: number): Found {
  return (
    checkElectionSafety(tracker, seen, state) ??
    checkElectedByMajority(tracker, seen, state) ??
    checkFirstEntry(tracker, seen, state) ??
    checkElectedUpToDate(tracker, seen, state, end, endTerm) ??
    checkLeaderCompleteness(tracker, seen, state)
  );
}

function remember(seen: Seen, state: State): void {
  seen.term = state.term;
  seen.role = state.role;
  seen.votedFor = state.votedFor;
  seen.leader = state.leader;
  seen.votes = state.votes.size;
  seen.snapshot = state.snapshot;
  rememberProgress(seen, state);
}

function rememberProgress(seen: Seen, state: State): void {
  seen.durableIndex = state.durableIndex;
  seen.commitIndex = state.commitIndex;
  seen.lastApplied = state.lastApplied;
  seen.config = state.configs[state.configs.length - 1]!.config;
}

// Checks the invariants about heartbeat rounds, on which reads and leases depend (dissertation §6.2, §6.4).

/** Resets the records for a new leader, which numbers its rounds from 1 and knows nothing about its followers. */
function beginLeading(tracker: Tracker, seen: Seen): void {
  seen.rounds.length = 0;
  seen.round = 0;
  seen.confirmedRound = 0;
  seen.lastRead = undefined;
  seen.followers.clear();
  for (const id of tracker.members) seen.followers.add({ id, match: 0, round: 0 });
}

/** Records when the leader's new rounds began. */
function noteRounds({ rounds }: Seen, state: State, now: Instant): void {
  for (let round = (lastOf(rounds)?.round ?? 0) + 1; round <= state.round; round++)
    rounds.push({ round, at: now });
  while (rounds.length > 1 && now - rounds[0]!.at > state.lease) rounds.shift();
}

/**
 * Records that a follower has acknowledged a heartbeat round, which shows that it heard from the leader after that round
 * began. The monitor does not rely on the follower's own `heardAt`, because a bug could make it wrong.
 */
function noteResponse(tracker: Tracker, { rounds }: Seen, { id, round }: Peer, known: KnownPeer): void {
  known.round = round;
  const first = rounds[0]?.round ?? Infinity;
  const began = round < first ? undefined : rounds[round - first];
  const follower = tracker.nodes.get(id)!;
  if (began !== undefined && began.at > follower.heardAt) follower.heardAt = began.at;
}

/** Reports that a leader has counted an acknowledgement for a heartbeat round that it has not started. */
const roundNotBegun = (tracker: Tracker, state: State, { id, round }: Peer): Found => ({
  rule: 'check-quorum',
  explanation: `${tracker.name(state.id)}, leader of term ${state.term}, has begun ${state.round} heartbeat rounds, but treats round ${round} as acknowledged by ${tracker.name(id)}.`,
});

/**
 * Dissertation §3.10, §6.4.1: a leader that has started a leadership transfer has no lease, because it may be
 * replaced at any time. Also records the target of the transfer.
 */
function checkForfeited(tracker: Tracker, seen: Seen, state: State): Found {
  if (!state.transfer?.sent) return undefined;
  const requested = tracker.handovers.get(state.term) ?? new Set();
  tracker.handovers.set(state.term, requested.add(state.transfer.target));
  tracker.checked['undisturbed-leader'] += 1;
  if (state.leaseForfeited) return undefined;
  return {
    rule: 'undisturbed-leader',
    explanation: `${tracker.name(seen.id)}, leader of term ${state.term}, began to transfer leadership to ${tracker.name(state.transfer.target)}, but still relies on its lease.`,
  };
}

/** Checks that a leader stops sending heartbeats once a quorum has been silent for an election timeout (dissertation §6.2). */
function checkQuorumHeard(tracker: Tracker, seen: Seen, state: State): Found {
  const { roundBegan, quorumTimeout } = state;
  if (!state.checkQuorum || roundBegan.length < 2) return undefined;
  tracker.checked['check-quorum'] += 1;
  const silent = roundBegan[roundBegan.length - 1]! - roundBegan[0]!;
  if (silent <= quorumTimeout) return undefined;
  return {
    rule: 'check-quorum',
    explanation: `${tracker.name(seen.id)} still leads term ${state.term} although no quorum has responded for ${Math.round(silent / 1e6)} ms.`,
  };
}

/** Dissertation §6.4: a round is complete when a quorum of voters has acknowledged it. */
function checkRoundAcknowledged(tracker: Tracker, seen: Seen, state: State): Found {
  const round = state.confirmedRound;
  tracker.checked['check-quorum'] += 1;
  const hasResponded = (voter: number) => voter === seen.id || (state.peers.get(voter)?.round ?? 0) >= round;
  const { config } = state.configs[state.configs.length - 1]!;
  // Membership may have changed in the same step, after the round was complete.
  if (isQuorum(config, hasResponded) || (seen.config !== undefined && isQuorum(seen.config, hasResponded))) {
    return undefined;
  }
  const who = state.peers.keys().filter(hasResponded).map(tracker.name);
  return {
    rule: 'check-quorum',
    explanation: `${tracker.name(seen.id)}, leader of term ${state.term}, treated heartbeat round ${round} as complete without a quorum. Nodes that acknowledged it: ${who.join(', ') || 'none'}. The voters are ${JSON.stringify(config)}.`,
  };
}

/** Checks that each read waits for a heartbeat round that begins after the read arrived (dissertation §6.4). */
function checkReadRounds(tracker: Tracker, seen: Seen, state: State): Found {
  const { reads } = state;
  for (let i = reads.length - 1; i >= 0 && reads[i] !== seen.lastRead; i--) {
    tracker.checked['read-round'] += 1;
    if (reads[i]!.round > seen.round) continue;
    return {
      rule: 'read-round',
      explanation: `${tracker.name(seen.id)}, leader of term ${state.term}, lets a read wait for heartbeat round ${reads[i]!.round}, which began before the read arrived. That round does not prove that there is no other leader.`,
    };
  }
  return undefined;
}
