/**
 * The monitor's copy of each node's state, and of the group's history.
 *
 * The monitor reads only the nodes' states and calls none of the protocol's functions, so it does not share their bugs.
 */

import {
  type Instant,
  type MonitoredGroup,
  type NodeId,
  objectList,
  type Violation,
} from '../../../../src/model/index.js';
import { ByNode } from '../by-node.js';
import type { Config, Entry, Snapshot } from '../messages.js';
import type { Peer, PendingRead, State } from '../state.js';
import type { Raft, Rule } from '../types.js';
import type { Ledger } from './ledger.js';

/** A node's state when it was last checked. */
export interface Seen {
  readonly id: NodeId;
  /**
   * The node's state or, while it is down, its last state before the crash. It is `undefined` before the first start.
   */
  state: State | undefined;
  up: boolean;
  term: number;
  role: State['role'];
  votedFor: NodeId | undefined;
  leader: NodeId | undefined;
  /** A copy of the node's log. `entries[i]` has the log index `base + 1 + i`. */
  base: number;
  baseTerm: number;
  readonly entries: Entry[];
  /** The number of the disk write that stored each of the latest entries. Entries before these are known to be durable. */
  readonly wrote: number[];
  /** The index of the last entry that was loaded from disk when the node started and has not changed since. */
  foundUpTo: number;
  durableIndex: number;
  commitIndex: number;
  lastApplied: number;
  snapshot: Snapshot | undefined;
  config: Config | undefined;
  /** Number of votes at the last check. */
  votes: number;
  attempt: number;
  /**
   * The last term in which the node became a candidate at its leader's request. The node itself forgets this in a
   * crash.
   */
  transferTerm: number;
  /** For each node of the group, the time of its last contact with a leader before this node's latest pre-vote round. */
  heardByThen: readonly Instant[];
  /** The node's own record of its last contact with a leader, on its own clock. */
  heardNote: number;
  /** The true time of the node's last contact with a leader, as the monitor observed it. */
  heardAt: Instant;
  /** If the node is a leader, its heartbeat rounds within the last lease period. */
  readonly rounds: { readonly round: number; readonly at: Instant }[];
  /** The next three fields are a leader's latest heartbeat round, its latest confirmed round, and its last pending read. */
  round: number;
  confirmedRound: number;
  lastRead: PendingRead | undefined;
  /** If the node is a leader, what it knew about each follower at the last check. */
  readonly followers: ByNode<KnownPeer>;
  /** Number of log changes since the last full comparison. */
  changes: number;
}

export type KnownPeer = Pick<Peer, 'id' | 'match' | 'round'>;

/** An entry that some log has held at an index. `other` links to the entries of other terms at the same index. */
export interface Variant {
  readonly entry: Entry;
  readonly prevTerm: number;
  readonly other: Variant | undefined;
}

/** The monitor's state, which all invariant checks share. */
export interface Tracker
  extends Omit<MonitoredGroup<Raft>, 'params' | 'isBounded' | 'peerMessages' | 'reaches'> {
  readonly nodes: ByNode<Seen>;
  readonly ledger: Ledger;
  /** The highest term that any node has reached. */
  latestTerm: number;
  /** The leader that was elected in each term. */
  readonly leaders: Map<number, NodeId>;
  /** Nodes that the leader of each term selected as targets of a leadership transfer. */
  readonly handovers: Map<number, Set<NodeId>>;
  /** The candidate that each node voted for, by term. */
  readonly ballots: Map<number, Map<NodeId, NodeId>>;
  /** All entries seen at each index, one per term. */
  readonly variants: (Variant | undefined)[];
}

export type Found = Violation<Rule> | undefined;

export const newSeen = (id: NodeId): Seen => ({
  id,
  state: undefined,
  up: false,
  term: 0,
  role: 'follower',
  votedFor: undefined,
  leader: undefined,
  base: 0,
  baseTerm: 0,
  entries: objectList(),
  wrote: [],
  foundUpTo: 0,
  durableIndex: 0,
  commitIndex: 0,
  lastApplied: 0,
  snapshot: undefined,
  config: undefined,
  votes: 0,
  attempt: -Infinity,
  transferTerm: 0,
  heardByThen: [],
  heardNote: -Infinity,
  heardAt: -Infinity,
  rounds: objectList(),
  round: 0,
  confirmedRound: 0,
  lastRead: undefined,
  followers: new ByNode(),
  changes: 0,
});

/** Term of the entry at `index`: -1 if there is none, `undefined` if it was compacted away. */
export function termIn(state: State, index: number): number | undefined {
  const { snapshotIndex, snapshotTerm, entries } = state.log;
  if (index < snapshotIndex) return undefined;
  if (index === snapshotIndex) return snapshotTerm;
  return entries[index - snapshotIndex - 1]?.term ?? -1;
}

/** Returns the last element. It checks for an empty list first, because reading index -1 is slow in V8. */
export const lastOf = <T>(list: readonly T[]): T | undefined =>
  list.length === 0 ? undefined : list[list.length - 1];

export const endOf = (state: State): number => state.log.snapshotIndex + state.log.entries.length;

/** Whether more than half of `voters` satisfy `holds`; true without voters. */
export function moreThanHalf(voters: readonly NodeId[], holds: (voter: NodeId) => boolean): boolean {
  let holding = 0;
  for (let i = 0; i < voters.length; i++) if (holds(voters[i]!)) holding += 1;
  return voters.length === 0 || holding * 2 > voters.length;
}

/** Whether the voters that satisfy `holds` form a quorum. A joint configuration needs a majority of both voter sets. */
export const isQuorum = (config: Config, holds: (voter: NodeId) => boolean): boolean =>
  moreThanHalf(config.voters, holds) && moreThanHalf(config.outgoing, holds);

export const describe = (entry: Entry): string => {
  const { command } = entry;
  if (command.kind === 'noop') return 'no-op';
  if (command.kind === 'config') return `members ${JSON.stringify(command.config)}`;
  if (command.kind === 'custom') return JSON.stringify(command.value);
  return `${command.f} ${JSON.stringify(command.key)} ${JSON.stringify(command.value)}`;
};

/** Whether two entries have the same command. */
export const isSame = (a: Entry, b: Entry): boolean =>
  a === b || a.command === b.command || JSON.stringify(a.command) === JSON.stringify(b.command);
