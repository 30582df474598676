/**
 * Checks the invariants about elections: election safety and one vote per term (§5.2), the election restriction (§5.4.1),
 * leader completeness (§5.4.3), and pre-votes (dissertation §9.6).
 */
import type { Instant, NodeId } from '../../../../src/model/index.js';
import type { State } from '../state.js';
import type { Committed } from './ledger.js';
import { describe, endOf, type Found, isQuorum, lastOf, type Seen, type Tracker, termIn } from './tracker.js';

/** §5.2: at most one leader per term. */
export function checkElectionSafety(tracker: Tracker, seen: Seen, state: State): Found {
  const other = tracker.leaders.get(state.term);
  tracker.leaders.set(state.term, seen.id);
  tracker.checked['election-safety'] += 1;
  if (other === undefined || other === seen.id) return undefined;
  return {
    rule: 'election-safety',
    explanation: `${tracker.name(seen.id)} and ${tracker.name(other)} were both elected leader of term ${state.term}.`,
  };
}

/** Checks that each node votes for at most one candidate per term, even across crashes (§5.2). */
export function checkVotes(tracker: Tracker, seen: Seen, state: State): Found {
  let ballots = tracker.ballots.get(state.term);
  if (ballots === undefined) {
    ballots = new Map();
    tracker.ballots.set(state.term, ballots);
  }
  for (const [voter, granted] of state.votes) {
    if (!granted || !tracker.isHonest(voter)) continue;
    tracker.checked['one-vote-per-term'] += 1;
    const other = ballots.get(voter);
    ballots.set(voter, seen.id);
    const casting = tracker.nodes.get(voter)?.state;
    if (casting !== undefined && !hasVotedFor(casting, seen.id, state.term)) {
      return {
        rule: 'one-vote-per-term',
        explanation: `${tracker.name(seen.id)} counts a vote of ${tracker.name(voter)} in term ${state.term} that was never granted. The voter is in term ${casting.term} and voted for ${casting.votedFor === undefined ? 'no candidate' : tracker.name(casting.votedFor)}.`,
      };
    }
    if (casting?.term === state.term && casting.durableWrites < casting.voteWrite) {
      return {
        rule: 'one-vote-per-term',
        explanation: `${tracker.name(seen.id)} counts the vote of ${tracker.name(voter)} in term ${state.term} before it is on disk. A crash would lose the vote.`,
      };
    }
    if (other === undefined || other === seen.id) continue;
    return {
      rule: 'one-vote-per-term',
      explanation: `${tracker.name(voter)} voted in term ${state.term} for ${tracker.name(other)} and for ${tracker.name(seen.id)}.`,
    };
  }
  return undefined;
}

/** Whether `voter` voted for `candidate` in `term`. Also true if the voter is in a later term, because its vote is then unknown. */
const hasVotedFor = (voter: State, candidate: NodeId, term: number): boolean =>
  voter.term > term || (voter.term === term && voter.votedFor === candidate);

/** §5.2: the leader that a node follows was elected in that term. */
export function checkFollowed(tracker: Tracker, seen: Seen, state: State): Found {
  const { leader, term } = state;
  if (leader === undefined || leader === seen.id || tracker.leaders.get(term) === leader) return undefined;
  if (!tracker.isHonest(leader)) return undefined;
  return {
    rule: 'election-safety',
    explanation: `${tracker.name(seen.id)} follows ${tracker.name(leader)} in term ${term}, in which ${tracker.name(leader)} was never elected.`,
  };
}

/** Checks after a restart that the node still remembers every vote that a candidate has counted (§5.2, figure 2). */
export function checkVoteKept(tracker: Tracker, seen: Seen, state: State): Found {
  const logTerm = termIn(state, endOf(state)) ?? 0;
  if (logTerm > state.term) {
    return {
      rule: 'one-vote-per-term',
      explanation: `${tracker.name(seen.id)} restarted in term ${state.term} although its log has entries of term ${logTerm}. It lost its current term and may vote in it again.`,
    };
  }
  for (const other of tracker.nodes.all) {
    const candidate = other.state;
    if (!other.up || candidate === undefined || other.id === seen.id) continue;
    if (candidate.role !== 'candidate' && candidate.role !== 'leader') continue;
    if (candidate.votes.get(seen.id) !== true) continue;
    tracker.checked['one-vote-per-term'] += 1;
    if (state.term > candidate.term) continue;
    if (state.term === candidate.term && state.votedFor === other.id) continue;
    return {
      rule: 'one-vote-per-term',
      explanation: `${tracker.name(seen.id)} restarted in term ${state.term} and lost its vote for ${tracker.name(other.id)} in term ${candidate.term}, so it may vote again.`,
    };
  }
  return undefined;
}

/** §5.2, §6: a leader was elected by a majority, or by both majorities during a membership change. */
export function checkElectedByMajority(tracker: Tracker, seen: Seen, state: State): Found {
  const { config } = seen;
  if (config === undefined) return undefined;
  tracker.checked['elected-by-majority'] += 1;
  if (isQuorum(config, (voter) => state.votes.get(voter) === true)) return undefined;
  const voters = [...state.votes].filter(([, granted]) => granted).map(([voter]) => tracker.name(voter));
  return {
    rule: 'elected-by-majority',
    explanation: `${tracker.name(seen.id)} leads term ${state.term} with the votes of ${voters.join(', ')} alone, which is not a quorum. The voters are ${JSON.stringify(config)}.`,
  };
}

/** §5.4.1: nodes do not vote for a candidate whose log is less up to date than their own. */
export function checkElectedUpToDate(
  tracker: Tracker,
  seen: Seen,
  state: State,
  end: number,
  endTerm: number,
): Found {
  for (const [voter, granted] of state.votes) {
    const other = tracker.nodes.get(voter);
    if (!granted || voter === seen.id || other?.state === undefined || other.term !== state.term) continue;
    tracker.checked['votes-up-to-date'] += 1;
    const voterEnd = endOf(other.state);
    const voterTerm = termIn(other.state, voterEnd) ?? 0;
    if (voterTerm < endTerm || (voterTerm === endTerm && voterEnd <= end)) continue;
    return {
      rule: 'votes-up-to-date',
      explanation: `${tracker.name(voter)}, whose log ends at index ${voterEnd} of term ${voterTerm}, voted in term ${state.term} for ${tracker.name(seen.id)}, whose log ended at index ${end} of term ${endTerm}.`,
    };
  }
  return undefined;
}

/** §5.4.3: a new leader holds all entries that were committed in earlier terms. */
export function checkLeaderCompleteness(tracker: Tracker, seen: Seen, state: State): Found {
  const { committed } = tracker.ledger;
  for (let index = Math.max(1, state.log.snapshotIndex); index <= committed.length; index++) {
    const found = checkHolds(tracker, seen.id, state, committed[index - 1]!);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Checks leader completeness (§5.4.3) for an entry whose commit is observed after leaders of later terms were elected.
 */
export function checkLeadersHold(tracker: Tracker, committed: Committed): Found {
  if (committed.inTerm >= tracker.latestTerm) return undefined;
  for (const other of tracker.nodes.all) {
    if (!other.up || other.state?.role !== 'leader') continue;
    const found = checkHolds(tracker, other.id, other.state, committed);
    if (found !== undefined) return found;
  }
  return undefined;
}

function checkHolds(tracker: Tracker, id: NodeId, state: State, committed: Committed): Found {
  const { entry, inTerm } = committed;
  if (inTerm >= state.term) return undefined;
  tracker.checked['leader-completeness'] += 1;
  const term = termIn(state, entry.index);
  if (term === undefined || term === entry.term) return undefined;
  const instead = term < 0 ? 'nothing' : `an entry of term ${term}`;
  return {
    rule: 'leader-completeness',
    explanation: `"${describe(entry)}" was committed at index ${entry.index} in term ${inTerm}, but ${tracker.name(id)}, leader of term ${state.term}, holds ${instead} there. A committed entry has been lost.`,
  };
}

/** Records when a pre-vote round began, and when each node had last heard from a leader. */
export function noteAttempt(tracker: Tracker, seen: Seen, state: State): void {
  seen.attempt = state.attempt;
  seen.heardByThen = tracker.nodes.all.map((node) => node.heardAt);
}

/**
 * Checks that a new candidate has pre-votes from a quorum (dissertation §9.6). No pre-vote may come from a node that heard
 * from its leader within the lease. Only the first half of the lease is enforced, because clocks may run fast.
 */
export function checkPreVote(tracker: Tracker, seen: Seen, state: State, now: Instant): Found {
  if (!state.preVote) return undefined;
  tracker.checked['pre-vote'] += 1;
  const config = state.configs[state.configs.length - 1]!.config;
  if (!isQuorum(config, (voter) => state.preVotes.get(voter) === true)) {
    return {
      rule: 'pre-vote',
      explanation: `${tracker.name(seen.id)} began term ${state.term} without pre-votes from a quorum.`,
    };
  }
  let i = 0;
  for (const voter of tracker.nodes.keys()) {
    const heardAt = seen.heardByThen[i++] ?? -Infinity;
    if (voter === seen.id || state.preVotes.get(voter) !== true) continue;
    if (now - heardAt >= state.lease / 2 || !tracker.isHonest(voter)) continue;
    return {
      rule: 'pre-vote',
      explanation: `${tracker.name(seen.id)} began term ${state.term} with a pre-vote of ${tracker.name(voter)}, which had received a message from its leader ${Math.round((now - heardAt) / 1e6)} ms earlier.`,
    };
  }
  return undefined;
}

/** Dissertation §3.10: a node skips the pre-votes only if the leader of that term transferred leadership to it. */
export function checkHandover(tracker: Tracker, seen: Seen, { term }: State): Found {
  tracker.checked['undisturbed-leader'] += 1;
  if (tracker.handovers.get(term - 1)?.has(seen.id) || !tracker.members.every(tracker.isHonest))
    return undefined;
  return {
    rule: 'undisturbed-leader',
    explanation: `${tracker.name(seen.id)} began term ${term} as a leadership transfer, but the leader of term ${term - 1} had not requested a transfer.`,
  };
}

/** Checks that a new leader begins its term with a no-op entry (§8). */
export function checkFirstEntry(tracker: Tracker, seen: Seen, state: State): Found {
  tracker.checked['no-op-first'] += 1;
  const last = lastOf(state.log.entries);
  if (last?.term === state.term && last.command.kind === 'noop') return undefined;
  return {
    rule: 'no-op-first',
    explanation: `${tracker.name(seen.id)}, elected leader of term ${state.term}, did not begin the term with a no-op.`,
  };
}

/**
 * Checks a newly cast vote. A node must not change its vote within a term (§5.2), or vote shortly after it has heard from
 * its leader (dissertation §4.2.3). Only the first half of the lease is enforced, because clocks may run fast.
 */
export function checkUndisturbed(tracker: Tracker, seen: Seen, state: State, now: Instant): Found {
  const { votedFor } = state;
  if (seen.votedFor !== undefined && seen.term === state.term) {
    return {
      rule: 'one-vote-per-term',
      explanation: `${tracker.name(seen.id)} withdrew its vote for ${tracker.name(seen.votedFor)} in term ${state.term}, so it may vote again.`,
    };
  }
  const standing = votedFor === undefined ? undefined : tracker.nodes.get(votedFor);
  const candidate = standing?.state;
  if (standing === undefined || candidate === undefined || votedFor === seen.id) return undefined;
  if (candidate.term < state.term) {
    return {
      rule: 'one-vote-per-term',
      explanation: `${tracker.name(seen.id)} voted in term ${state.term} for ${tracker.name(candidate.id)}, which was a candidate only in earlier terms.`,
    };
  }
  if (candidate.term !== state.term || standing.transferTerm === state.term) return undefined;
  tracker.checked['undisturbed-leader'] += 1;
  if (now - seen.heardAt >= state.lease / 2) return undefined;
  return {
    rule: 'undisturbed-leader',
    explanation: `${tracker.name(seen.id)} voted for ${tracker.name(candidate.id)} in term ${state.term}, ${Math.round((now - seen.heardAt) / 1e6)} ms after it received a message from its leader.`,
  };
}
