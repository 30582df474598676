/**
 * Checks Raft's safety properties (figure 3 of the paper) and the rules that they depend on, by inspecting the nodes'
 * states after every handler.
 *
 * Checks only what changed since the last handler.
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
  beginLeading,
  checkForfeited,
  checkQuorumHeard,
  checkReadRounds,
  checkRoundAcknowledged,
  noteResponse,
  noteRounds,
  roundNotBegun,
} from './monitor/rounds.js';
import { endOf, type Found, lastOf, newSeen, type Seen, type Watch } from './monitor/watch.js';
import type { State } from './state.js';
import type { Raft } from './types.js';

export function monitor({
  members,
  name,
  check,
  checked: evaluated,
  measure,
}: MonitoredGroup<Raft>): Monitor<Raft> {
  const watch: Watch = {
    members,
    name,
    check,
    checked: evaluated,
    measure,
    nodes: new ByNode(),
    ledger: newLedger(),
    latestTerm: 0,
    leaders: new Map(),
    handovers: new Map(),
    ballots: new Map(),
    variants: [undefined],
  };
  for (const id of members) watch.nodes.add(newSeen(id));
  const elections = measureElections(measure);
  return {
    crashed: (node, now) => {
      watch.nodes.get(node)!.up = false;
      elections.crashed(node, now);
    },
    after: (node, state, now) => {
      const seen = watch.nodes.get(node)!;
      if (isSteady(seen, state)) return replicated(watch, seen, state, now);
      if (state.role !== seen.role || state.term !== seen.term)
        elections.saw(node, state.role, state.term, now);
      const found =
        (seen.state !== state ? started(watch, seen, state) : undefined) ?? handled(watch, seen, state, now);
      remember(seen, state);
      return found;
    },
  };
}

const NOTHING: readonly Entry[] = objectList();

/** Whether the step changed nothing that the rules about starts, elections and snapshots depend on. Most steps do not. */
const isSteady = (seen: Seen, state: State): boolean =>
  state === seen.state &&
  state.role === seen.role &&
  state.term === seen.term &&
  (state.votedFor ?? NOBODY) === (seen.votedFor ?? NOBODY) &&
  (state.leader ?? NOBODY) === (seen.leader ?? NOBODY) &&
  state.attempt === seen.attempt &&
  state.votes.size === seen.votes &&
  state.snapshot === seen.snapshot &&
  state.log.snapshotIndex === seen.base;

/** Stands for "no node". A number is used because V8 compares numbers inline, but calls a function for `undefined`. */
const NOBODY = -1;

/** Checks a step that affects none of the rules about starts, elections and snapshots. */
function replicated(watch: Watch, seen: Seen, state: State, now: Instant): Found {
  noteHeard(seen, state, now);
  const found =
    checkStored(watch, seen, state) ??
    checkCommits(watch, seen, state, NOTHING, seen.base) ??
    (state.role === 'leader' ? checkLeading(watch, seen, state, now) : undefined);
  rememberProgress(seen, state);
  return found;
}

/** Checks a node that has just started with the state from its disk. */
function started(watch: Watch, seen: Seen, state: State): Found {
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
  return checkVoteKept(watch, seen, state) ?? checkAcknowledgedKept(watch, seen, state);
}

/** Checks a step that may affect the rules about elections or snapshots. */
function handled(watch: Watch, seen: Seen, state: State, now: Instant): Found {
  noteHeard(seen, state, now);
  watch.latestTerm = Math.max(watch.latestTerm, state.term);
  if (state.attempt !== seen.attempt) noteAttempt(watch, seen, state, now);
  if (state.role === 'candidate' && state.byTransfer) seen.transferTerm = state.term;
  const { base } = seen;
  const end = base + seen.entries.length;
  const endTerm = lastOf(seen.entries)?.term ?? seen.baseTerm;
  const isCommitting = state.commitIndex !== seen.commitIndex;
  // Entries that were compacted away in the same step remain only in the monitor's copy of the log.
  const before = isCommitting ? compactedAway(seen, state) : NOTHING;
  const hasNewTerm = state.role !== seen.role || state.term !== seen.term;
  if (hasNewTerm && state.role === 'leader') beginLeading(watch, seen);
  return (
    (state.snapshot !== seen.snapshot ? checkSnapshotTerm(watch, seen, state) : undefined) ??
    checkStored(watch, seen, state) ??
    (hasNewTerm && state.role === 'candidate' ? checkCampaign(watch, seen, state, now) : undefined) ??
    (hasNewTerm || state.votes.size !== seen.votes ? checkBallots(watch, seen, state) : undefined) ??
    (hasNewTerm && state.role === 'leader' ? checkElected(watch, seen, state, end, endTerm) : undefined) ??
    checkCommits(watch, seen, state, before, base) ??
    (state.snapshot !== seen.snapshot ? checkRestored(watch, seen, state) : undefined) ??
    (hasVoted(seen, state) ? checkUndisturbed(watch, seen, state, now) : undefined) ??
    (state.leader !== seen.leader ? checkFollowed(watch, seen, state) : undefined) ??
    (state.role === 'leader' ? checkLeading(watch, seen, state, now) : undefined)
  );
}

function noteHeard(seen: Seen, state: State, now: Instant): void {
  if (state.heardAt === seen.heardNote) return;
  seen.heardNote = state.heardAt;
  seen.heardAt = now;
}

const checkStored = (watch: Watch, seen: Seen, state: State): Found =>
  (hasLogChanged(seen, state) ? checkLog(watch, seen, state) : undefined) ??
  (state.durableIndex > seen.durableIndex ? checkDurable(watch, seen, state) : undefined);

const checkCommits = (
  watch: Watch,
  seen: Seen,
  state: State,
  before: readonly Entry[],
  base: number,
): Found =>
  (state.commitIndex !== seen.commitIndex
    ? (checkCommit(watch, seen, state) ?? checkCommitted(watch, seen, state, before, base))
    : undefined) ?? (state.lastApplied !== seen.lastApplied ? checkApplied(watch, seen, state) : undefined);

/** A new term must begin with pre-votes, or at the request of a leader. */
function checkCampaign(watch: Watch, seen: Seen, state: State, now: Instant): Found {
  return state.byTransfer ? checkHandover(watch, seen, state) : checkPreVote(watch, seen, state, now);
}

/** Whether the node has voted since the last check: its vote changed, or is for another term. */
const hasVoted = (seen: Seen, { term, votedFor }: State): boolean =>
  votedFor !== seen.votedFor || (term !== seen.term && votedFor !== undefined);

/**
 * The entries that this step compacted away, taken from the monitor's copy. Empty if a snapshot replaced a diverged
 * log.
 */
function compactedAway(seen: Seen, state: State): readonly Entry[] {
  const { snapshotIndex, snapshotTerm } = state.log;
  if (snapshotIndex === seen.base) return NOTHING;
  const covered = seen.entries[snapshotIndex - seen.base - 1];
  return covered?.term === snapshotTerm ? seen.entries.slice() : NOTHING;
}

/** Checks what a leader knows about its followers, and its heartbeat rounds. */
function checkLeading(watch: Watch, seen: Seen, state: State, now: Instant): Found {
  if (state.round !== seen.round) noteRounds(seen, state, now);
  const peers = state.peers.all;
  let found: Found;
  for (let i = 0; i < peers.length; i++) {
    const peer = peers[i]!;
    const known = seen.followers.get(peer.id)!;
    if (peer.match !== known.match || peer.refused !== Infinity)
      found ??= checkFollower(watch, state, peer, known);
    if (peer.round !== known.round) noteResponse(watch, seen, peer, known);
    if (peer.round > state.round) found ??= roundNotBegun(watch, state, peer);
  }
  const { reads, confirmedRound } = state;
  const isRequested = reads.length > 0 && reads[reads.length - 1] !== seen.lastRead;
  found ??=
    (state.transfer !== undefined ? checkForfeited(watch, seen, state) : undefined) ??
    (state.roundBegan.length > 1 ? checkQuorumHeard(watch, seen, state) : undefined) ??
    (confirmedRound > seen.confirmedRound ? checkRoundAcknowledged(watch, seen, state) : undefined) ??
    (isRequested ? checkReadRounds(watch, seen, state) : undefined);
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

/** Checks the votes of a candidate, or those that elected a leader. */
function checkBallots(watch: Watch, seen: Seen, state: State): Found {
  const isStanding = state.role === 'candidate' || state.role === 'leader';
  return isStanding ? checkVotes(watch, seen, state) : undefined;
}

function checkElected(watch: Watch, seen: Seen, state: State, end: number, endTerm: number): Found {
  return (
    checkElectionSafety(watch, seen, state) ??
    checkElectedByMajority(watch, seen, state) ??
    checkFirstEntry(watch, seen, state) ??
    checkElectedUpToDate(watch, seen, state, end, endTerm) ??
    checkLeaderCompleteness(watch, seen, state)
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
