/**
 * Checks the invariants about committed entries: the commit rule (§5.4.2), state machine safety (§5.4.3), the durability
 * of acknowledged entries, the leader's search for the last common entry (§5.3), and snapshots (§7).
 */

import type { NodeId } from '../../../../src/model/index.js';
import { keyInData } from '../../key-value.js';
import type { Config, Entry } from '../messages.js';
import type { Peer, State } from '../state.js';
import { checkLeadersHold } from './elections.js';
import { enter, matches, show } from './ledger.js';
import {
  describe,
  endOf,
  type Found,
  isSame,
  type KnownPeer,
  type Seen,
  type Tracker,
  termIn,
} from './tracker.js';

/** Replicas drop old sessions beyond this number, so larger session counts are not compared. */
const SESSIONS_COMPARED = 100_000;

/** Checks that a leader commits only entries of its own term that a quorum has on disk (§5.3, §5.4.2). */
export function checkCommit(tracker: Tracker, { role, config }: Seen, state: State): Found {
  const isLeading = role === 'leader' && state.role === 'leader';
  return isLeading && config !== undefined ? checkCounted(tracker, state, config) : undefined;
}

function checkCounted(tracker: Tracker, state: State, config: Config): Found {
  const index = state.commitIndex;
  tracker.checked['commit-by-majority'] += 1;
  const term = termIn(state, index);
  if (term !== undefined && term !== state.term) {
    return {
      rule: 'commit-by-majority',
      explanation: `${commitOf(tracker, state)}, whose entry is from term ${term}. An entry from an earlier term must not be committed by counting replicas.`,
    };
  }
  const latest = state.configs[state.configs.length - 1]!;
  if (latest.index <= index && !isMember(latest.config, state.id)) {
    return {
      rule: 'membership-by-joint',
      explanation: `${commitOf(tracker, state)}. This removed it from the cluster configuration, but it did not step down.`,
    };
  }
  const isStored = majorityHas(tracker, config.voters, state) && majorityHas(tracker, config.outgoing, state);
  return isStored ? undefined : storedByTooFew(tracker, state, config);
}

/** Whether more than half of the voters have the leader's last committed entry on disk. True if there are no voters. */
function majorityHas(tracker: Tracker, voters: readonly NodeId[], { commitIndex, term }: State): boolean {
  let holders = 0;
  for (let i = 0; i < voters.length; i++)
    if (hasOnDisk(tracker, voters[i]!, commitIndex, term) && ++holders * 2 > voters.length) return true;
  return voters.length === 0;
}

function storedByTooFew(tracker: Tracker, state: State, config: Config): Found {
  const holders = tracker.nodes.keys().filter((id) => hasOnDisk(tracker, id, state.commitIndex, state.term));
  return {
    rule: 'commit-by-majority',
    explanation: `${commitOf(tracker, state)}, although no quorum had stored it. Nodes with the entry on disk: ${holders.map(tracker.name).join(', ') || 'none'}. The voters are ${JSON.stringify(config)}.`,
  };
}

const commitOf = (tracker: Tracker, { id, term, commitIndex }: State): string =>
  `${tracker.name(id)}, leader of term ${term}, committed index ${commitIndex}`;

const isMember = ({ voters, outgoing }: Config, node: NodeId): boolean =>
  voters.includes(node) || outgoing.includes(node);

function hasOnDisk(tracker: Tracker, id: NodeId, index: number, term: number): boolean {
  const state = tracker.nodes.get(id)?.state;
  // A leader is not to blame for believing a twin.
  if (state === undefined) return !tracker.isHonest(id);
  if (state.durableIndex < index) return false;
  const held = termIn(state, index);
  return held === undefined || held === term;
}

/** §5.4.3: no two nodes ever commit different entries at the same index. */
export function checkCommitted(
  tracker: Tracker,
  seen: Seen,
  state: State,
  before: readonly Entry[],
  base: number,
): Found {
  const { committed } = tracker.ledger;
  if (state.commitIndex < seen.commitIndex) {
    return unsafe(
      `${tracker.name(seen.id)} decreased its commit index from ${seen.commitIndex} to ${state.commitIndex}.`,
    );
  }
  for (let index = seen.commitIndex + 1; index <= state.commitIndex; index++) {
    const at = index - state.log.snapshotIndex - 1;
    const entry = (at < 0 ? undefined : state.log.entries[at]) ?? before[index - base - 1];
    const known = committed[index - 1];
    if (known === undefined) {
      if (entry === undefined || index !== committed.length + 1) break;
      enter(tracker.ledger, entry, state.term);
      const found = checkLeadersHold(tracker, committed[index - 1]!);
      if (found !== undefined) return found;
    } else if (entry !== undefined) {
      tracker.checked['state-machine-safety'] += 1;
      if (entry.term === known.entry.term && isSame(entry, known.entry)) continue;
      return unsafe(
        `${tracker.name(seen.id)} committed "${describe(entry)}" of term ${entry.term} at index ${index}, where "${describe(known.entry)}" of term ${known.entry.term} was committed before.`,
      );
    }
  }
  return undefined;
}

/** Checks that a replica's store equals the result of applying each committed entry once, in order (§5.4.3, §8). */
export function checkApplied(tracker: Tracker, seen: Seen, state: State): Found {
  const { committed } = tracker.ledger;
  if (state.lastApplied < seen.lastApplied || state.lastApplied > state.commitIndex) {
    return unsafe(
      `${tracker.name(seen.id)} moved its last applied index from ${seen.lastApplied} to ${state.lastApplied}. That index must never decrease or exceed the commit index, which was ${state.commitIndex}.`,
    );
  }
  // Only the last write of each key is compared.
  const compared = state.lastApplied > seen.lastApplied + 1 ? new Set<unknown>() : undefined;
  for (let index = Math.min(state.lastApplied, committed.length); index > seen.lastApplied; index--) {
    const { entry, after } = committed[index - 1]!;
    if (entry.command.kind !== 'operation' || entry.command.f === 'read') continue;
    const key = keyInData(entry.command.key);
    if (compared?.has(key)) continue;
    compared?.add(key);
    tracker.checked['state-machine-safety'] += 1;
    const actual = state.machine.data.get(key) ?? null;
    if (matches(after, actual)) continue;
    return unsafe(
      `${tracker.name(seen.id)} applied index ${index} ("${describe(entry)}") and now stores ${JSON.stringify(actual)} under the key ${JSON.stringify(key)}, but the committed entries result in ${show(after)}.`,
    );
  }
  return undefined;
}

/** Checks that a snapshot's last index and term match a real log entry (§7). Other checks rely on this, so it runs first. */
export function checkSnapshotTerm(tracker: Tracker, seen: Seen, { snapshot }: State): Found {
  const variants = tracker.variants[snapshot.index];
  let same = variants;
  while (same !== undefined && same.entry.term !== snapshot.term) same = same.other;
  if (variants === undefined || same !== undefined) return undefined;
  return {
    rule: 'snapshot-complete',
    explanation: `${tracker.name(seen.id)} has a snapshot that ends at index ${snapshot.index} with an entry of term ${snapshot.term}, but the entry there is of term ${variants.entry.term}.`,
  };
}

/** §7: after installing a snapshot, a node has the right term, data and sessions. */
export function checkRestored(tracker: Tracker, seen: Seen, state: State): Found {
  const { log, machine, snapshot } = state;
  const known = tracker.ledger.committed[snapshot.index - 1];
  if (known === undefined) return undefined;
  tracker.checked['snapshot-complete'] += 1;
  const broken = (explanation: string): Found => ({
    rule: 'snapshot-complete',
    explanation: `${tracker.name(seen.id)} has a wrong snapshot at index ${snapshot.index}: ${explanation}`,
  });
  const term = known.entry.term;
  if (snapshot.term !== term || log.snapshotIndex !== snapshot.index || log.snapshotTerm !== term) {
    return broken(`the last entry is of term ${term}, not ${snapshot.term} (log: ${log.snapshotTerm}).`);
  }
  const sessions = snapshot.sessions.length;
  if (known.sessions < SESSIONS_COMPARED && sessions !== known.sessions) {
    return broken(
      `it has ${sessions} client sessions instead of ${known.sessions}, so retried requests would be applied again.`,
    );
  }
  if (snapshot.data.length !== known.keys) {
    return broken(`it has ${snapshot.data.length} keys instead of ${known.keys}.`);
  }
  if (state.lastApplied !== snapshot.index) return undefined;
  if (known.sessions < SESSIONS_COMPARED && machine.sessions.size !== known.sessions) {
    return broken(`the node restored ${machine.sessions.size} client sessions instead of ${known.sessions}.`);
  }
  for (const value of tracker.ledger.values.values()) {
    if (value.index > snapshot.index) continue;
    const actual = machine.data.get(value.key) ?? null;
    if (matches(value, actual)) continue;
    return broken(`${JSON.stringify(value.key)} is ${JSON.stringify(actual)}, not ${show(value)}.`);
  }
  return undefined;
}

/** Checks a leader's record of a follower (§5.3). The match index must be true, and a refused index is not tried again. */
export function checkFollower(tracker: Tracker, state: State, peer: Peer, known: KnownPeer): Found {
  if (peer.probing && peer.next > peer.refused) {
    return {
      rule: 'back-up',
      explanation: `${tracker.name(peer.id)} refused the entries after index ${peer.refused}, but the leader ${tracker.name(state.id)} continues from index ${peer.next} instead of going back. It will never find the last common entry.`,
    };
  }
  if (peer.refused !== Infinity) tracker.checked['back-up'] += 1;
  const before = known.match;
  if (before === peer.match) return undefined;
  known.match = peer.match;
  if (peer.match === 0) return undefined; // the follower was removed from the cluster and added again
  if (peer.match < before) {
    return {
      rule: 'back-up',
      explanation: `${tracker.name(state.id)}, leader of term ${state.term}, decreased its match index for ${tracker.name(peer.id)} from ${before} to ${peer.match} after a late response. The match index must only increase.`,
    };
  }
  const follower = tracker.nodes.get(peer.id);
  if (follower?.state === undefined || !follower.up) return undefined;
  return checkAcknowledged(tracker, state.id, state, peer.id, follower.state);
}

/** Figure 2: entries that a node has acknowledged survive a crash. */
export function checkAcknowledgedKept(tracker: Tracker, seen: Seen, state: State): Found {
  for (const other of tracker.nodes.all) {
    if (!other.up || other.state?.role !== 'leader' || other.id === seen.id) continue;
    const found = checkAcknowledged(tracker, other.id, other.state, seen.id, state);
    if (found !== undefined) return found;
  }
  return undefined;
}

function checkAcknowledged(
  tracker: Tracker,
  leader: NodeId,
  leading: State,
  follower: NodeId,
  following: State,
): Found {
  const match = leading.peers.get(follower)?.match ?? 0;
  // A leader of a later term may have replaced entries that were acknowledged in this one.
  if (match === 0 || following.term > leading.term) return undefined;
  tracker.checked['acknowledged-is-stored'] += 1;
  const held = termIn(following, match);
  const expected = termIn(leading, match);
  const isHeld = held === undefined || expected === undefined ? endOf(following) >= match : held === expected;
  if (isHeld && following.term === leading.term) return undefined;
  return {
    rule: 'acknowledged-is-stored',
    explanation: `${tracker.name(leader)}, leader of term ${leading.term}, has match index ${match} for ${tracker.name(follower)}, but the follower's log (term ${following.term}) ends at ${endOf(following)} and holds ${held === undefined || held < 0 ? 'nothing' : `term ${held}`} there.`,
  };
}

const unsafe = (explanation: string): Found => ({ rule: 'state-machine-safety', explanation });
