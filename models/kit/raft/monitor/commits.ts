/**
 * Rules about commitment. A leader commits only entries of its own term that a majority has on disk (§5.4.2). This file
 * also checks state machine safety (§5.4.3), that acknowledged entries survive crashes, how a leader backs up after a
 * refusal (§5.3), and snapshots (§7).
 */
import type { NodeId } from '../../../../src/model/index.js';
import type { Config, Entry } from '../messages.js';
import type { Peer, State } from '../state.js';
import { checkLeadersHold } from './elections.js';
import { enter, isWrittenAgain, keyOf, matches, show } from './ledger.js';
import {
  describe,
  endOf,
  type Found,
  isSame,
  type KnownPeer,
  type Seen,
  termIn,
  type Watch,
} from './watch.js';

/** Replicas drop old sessions beyond this number, so larger session counts are not compared. */
const SESSIONS_COMPARED = 100_000;

/** §5.3, §5.4.2: a leader commits an entry of its own term that a quorum has on disk. */
export function checkCommit(watch: Watch, { role, config }: Seen, state: State): Found {
  const isLeading = role === 'leader' && state.role === 'leader';
  return isLeading && config !== undefined ? checkCounted(watch, state, config) : undefined;
}

function checkCounted(watch: Watch, state: State, config: Config): Found {
  const index = state.commitIndex;
  watch.checked['commit-by-majority'] += 1;
  const term = termIn(state, index);
  if (term !== undefined && term !== state.term) {
    return {
      rule: 'commit-by-majority',
      explanation: `${commitOf(watch, state)}, whose entry is from term ${term}. An entry from an earlier term must not be committed by counting replicas.`,
    };
  }
  const latest = state.configs[state.configs.length - 1]!;
  if (latest.index <= index && !isMember(latest.config, state.id)) {
    return {
      rule: 'membership-by-joint',
      explanation: `${commitOf(watch, state)} and with it a configuration that excludes this node, but did not step down.`,
    };
  }
  const isStored = majorityHas(watch, config.voters, state) && majorityHas(watch, config.outgoing, state);
  return isStored ? undefined : storedByTooFew(watch, state, config);
}

/** Whether more than half of the voters have the leader's last committed entry on disk; true without voters. */
function majorityHas(watch: Watch, voters: readonly NodeId[], { commitIndex, term }: State): boolean {
  let holders = 0;
  for (let i = 0; i < voters.length; i++)
    if (hasOnDisk(watch, voters[i]!, commitIndex, term) && ++holders * 2 > voters.length) return true;
  return voters.length === 0;
}

function storedByTooFew(watch: Watch, state: State, config: Config): Found {
  const holders = watch.nodes.keys().filter((id) => hasOnDisk(watch, id, state.commitIndex, state.term));
  return {
    rule: 'commit-by-majority',
    explanation: `${commitOf(watch, state)}, without a quorum. Nodes with the entry on disk: ${holders.map(watch.name).join(', ') || 'none'}. The voters are ${JSON.stringify(config)}.`,
  };
}

const commitOf = (watch: Watch, { id, term, commitIndex }: State): string =>
  `${watch.name(id)}, leader of term ${term}, committed index ${commitIndex}`;

const isMember = ({ voters, outgoing }: Config, node: NodeId): boolean =>
  voters.includes(node) || outgoing.includes(node);

function hasOnDisk(watch: Watch, id: NodeId, index: number, term: number): boolean {
  const state = watch.nodes.get(id)?.state;
  if (state === undefined || state.durableIndex < index) return false;
  const held = termIn(state, index);
  return held === undefined || held === term;
}

/** §5.4.3: no two nodes ever commit different entries at the same index. */
export function checkCommitted(
  watch: Watch,
  seen: Seen,
  state: State,
  before: readonly Entry[],
  base: number,
): Found {
  const { committed } = watch.ledger;
  if (state.commitIndex < seen.commitIndex) {
    return unsafe(
      `${watch.name(seen.id)} decreased its commit index from ${seen.commitIndex} to ${state.commitIndex}.`,
    );
  }
  for (let index = seen.commitIndex + 1; index <= state.commitIndex; index++) {
    const at = index - state.log.snapshotIndex - 1;
    const entry = (at < 0 ? undefined : state.log.entries[at]) ?? before[index - base - 1];
    const known = committed[index - 1];
    if (known === undefined) {
      if (entry === undefined || index !== committed.length + 1) break;
      enter(watch.ledger, entry, state.term);
      const found = checkLeadersHold(watch, committed[index - 1]!);
      if (found !== undefined) return found;
    } else if (entry !== undefined) {
      watch.checked['state-machine-safety'] += 1;
      if (entry.term === known.entry.term && isSame(entry, known.entry)) continue;
      return unsafe(
        `${watch.name(seen.id)} committed "${describe(entry)}" of term ${entry.term} at index ${index}, where "${describe(known.entry)}" of term ${known.entry.term} was committed before.`,
      );
    }
  }
  return undefined;
}

/** §5.4.3, §8: a replica's store is the result of the committed entries, each applied once and in order. */
export function checkApplied(watch: Watch, seen: Seen, state: State): Found {
  const { committed } = watch.ledger;
  if (state.lastApplied < seen.lastApplied || state.lastApplied > state.commitIndex) {
    return unsafe(
      `${watch.name(seen.id)} applied up to index ${state.lastApplied} after index ${seen.lastApplied}, while its commit index was ${state.commitIndex}.`,
    );
  }
  for (let index = Math.min(state.lastApplied, committed.length); index > seen.lastApplied; index--) {
    const { entry, after } = committed[index - 1]!;
    if (entry.command.kind !== 'operation' || entry.command.f === 'read') continue;
    const key = keyOf(entry.command.key);
    if (isWrittenAgain(watch.ledger, key, index, state.lastApplied)) continue;
    watch.checked['state-machine-safety'] += 1;
    const actual = state.machine.data.get(key) ?? null;
    if (matches(after, actual)) continue;
    return unsafe(
      `after index ${index} ("${describe(entry)}") ${watch.name(seen.id)} has ${JSON.stringify(actual)} under ${JSON.stringify(key)}, but the committed entries result in ${show(after)}.`,
    );
  }
  return undefined;
}

/** §7: a snapshot ends with an entry that exists. Checked first, because other rules depend on its term. */
export function checkSnapshotTerm(watch: Watch, seen: Seen, { snapshot }: State): Found {
  const variants = watch.variants[snapshot.index];
  let same = variants;
  while (same !== undefined && same.entry.term !== snapshot.term) same = same.other;
  if (variants === undefined || same !== undefined) return undefined;
  return {
    rule: 'snapshot-complete',
    explanation: `${watch.name(seen.id)} has a snapshot that ends at index ${snapshot.index} with an entry of term ${snapshot.term}, but the entry there is of term ${variants.entry.term}.`,
  };
}

/** §7: after installing a snapshot, a node has the right term, data and sessions. */
export function checkRestored(watch: Watch, seen: Seen, state: State): Found {
  const { log, machine, snapshot } = state;
  const known = watch.ledger.committed[snapshot.index - 1];
  if (known === undefined) return undefined;
  watch.checked['snapshot-complete'] += 1;
  const broken = (explanation: string): Found => ({
    rule: 'snapshot-complete',
    explanation: `${watch.name(seen.id)}, at its snapshot of index ${snapshot.index}: ${explanation}`,
  });
  const term = known.entry.term;
  if (snapshot.term !== term || log.snapshotIndex !== snapshot.index || log.snapshotTerm !== term) {
    return broken(`the last entry is of term ${term}, not ${snapshot.term} (log: ${log.snapshotTerm}).`);
  }
  const sessions = snapshot.sessions.length;
  if (known.sessions < SESSIONS_COMPARED && sessions !== known.sessions) {
    return broken(
      `it has ${sessions} client sessions instead of ${known.sessions}: retries would be applied again.`,
    );
  }
  if (snapshot.data.length !== known.keys) {
    return broken(`it has ${snapshot.data.length} keys instead of ${known.keys}.`);
  }
  if (state.lastApplied !== snapshot.index) return undefined;
  if (known.sessions < SESSIONS_COMPARED && machine.sessions.size !== known.sessions) {
    return broken(`the node restored ${machine.sessions.size} client sessions instead of ${known.sessions}.`);
  }
  for (const value of watch.ledger.values.values()) {
    if (value.index > snapshot.index) continue;
    const actual = machine.data.get(value.key) ?? null;
    if (matches(value, actual)) continue;
    return broken(`${JSON.stringify(value.key)} is ${JSON.stringify(actual)}, not ${show(value)}.`);
  }
  return undefined;
}

/** §5.3: a leader counts no entry that its follower does not have, and does not repeat a refused probe. */
export function checkFollower(watch: Watch, state: State, peer: Peer, known: KnownPeer): Found {
  if (peer.probing && peer.next > peer.refused) {
    return {
      rule: 'back-up',
      explanation: `${watch.name(state.id)} was refused by ${watch.name(peer.id)} after index ${peer.refused} but continues from index ${peer.next}, so it will never find the last common entry.`,
    };
  }
  if (peer.refused !== Infinity) watch.checked['back-up'] += 1;
  const before = known.match;
  if (before === peer.match) return undefined;
  known.match = peer.match;
  if (peer.match === 0) return undefined; // it was removed and is a member again
  if (peer.match < before) {
    return {
      rule: 'back-up',
      explanation: `${watch.name(state.id)}, leader of term ${state.term}, decreased its match index for ${watch.name(peer.id)} from ${before} to ${peer.match} after a late response. The match index must only increase.`,
    };
  }
  const follower = watch.nodes.get(peer.id);
  if (follower?.state === undefined || !follower.up) return undefined;
  return checkAcknowledged(watch, state.id, state, peer.id, follower.state);
}

/** Figure 2: entries that a node has acknowledged survive a crash. */
export function checkAcknowledgedKept(watch: Watch, seen: Seen, state: State): Found {
  for (const other of watch.nodes.all) {
    if (!other.up || other.state?.role !== 'leader' || other.id === seen.id) continue;
    const found = checkAcknowledged(watch, other.id, other.state, seen.id, state);
    if (found !== undefined) return found;
  }
  return undefined;
}

function checkAcknowledged(
  watch: Watch,
  leader: NodeId,
  leading: State,
  follower: NodeId,
  following: State,
): Found {
  const match = leading.peers.get(follower)?.match ?? 0;
  // A leader of a later term may have replaced entries that were acknowledged in this one.
  if (match === 0 || following.term > leading.term) return undefined;
  watch.checked['acknowledged-is-stored'] += 1;
  const held = termIn(following, match);
  const expected = termIn(leading, match);
  const isHeld = held === undefined || expected === undefined ? endOf(following) >= match : held === expected;
  if (isHeld && following.term === leading.term) return undefined;
  return {
    rule: 'acknowledged-is-stored',
    explanation: `${watch.name(leader)}, leader of term ${leading.term}, has match index ${match} for ${watch.name(follower)}, but the follower's log (term ${following.term}) ends at ${endOf(following)} and holds ${held === undefined || held < 0 ? 'nothing' : `term ${held}`} there.`,
  };
}

const unsafe = (explanation: string): Found => ({ rule: 'state-machine-safety', explanation });
