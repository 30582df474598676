/**
 * The monitor's copy of each node's state, and of the group's history.
 *
 * It uses only the nodes' states and none of the handlers' functions, so that it does not share their bugs.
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
  /** A copy of its log: `entries[i]` has index `base + 1 + i`. */
  base: number;
  baseTerm: number;
  readonly entries: Entry[];
  /** For each recent entry, the node's count of disk writes when the entry was written. Earlier entries are on disk. */
  readonly wrote: number[];
  /** The last entry that was on disk at the start and has not changed since. */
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
  /** When its latest pre-vote round began, and when each node had last heard from a leader at that time. */
  attemptAt: Instant;
  heardByThen: readonly Instant[];
  /**
   * The node's own record of when it last heard from a leader, and the true time of that contact. The true time is when
   * the record changed, or when a leader's state showed the contact.
   */
  heardNote: number;
  heardAt: Instant;
  /** If the node is a leader, its heartbeat rounds within the last lease period. */
  readonly rounds: { readonly round: number; readonly at: Instant }[];
  /** For a leader: the latest round, the latest complete one, and the last read. */
  round: number;
  confirmedRound: number;
  lastRead: PendingRead | undefined;
  /** If the node is a leader, what it knew about each follower at the last check. */
  readonly followers: ByNode<KnownPeer>;
  /** Number of log changes since the last full comparison. */
  changes: number;
}

export type KnownPeer = Pick<Peer, 'id' | 'match' | 'round'>;

/** An entry, the term of the previous one, and other data about its index. */
export interface Variant {
  readonly entry: Entry;
  readonly prevTerm: number;
  readonly other: Variant | undefined;
}

/** State that all rules share. */
export interface Watch extends MonitoredGroup<Raft> {
  readonly nodes: ByNode<Seen>;
  readonly ledger: Ledger;
  /** The highest term that any node has reached. */
  latestTerm: number;
  /** Leader by term. */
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
  attemptAt: -Infinity,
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

/** The last element. An index of -1 would be slow: V8 looks it up as a name. */
export const lastOf = <T>(list: readonly T[]): T | undefined =>
  list.length === 0 ? undefined : list[list.length - 1];

export const endOf = (state: State): number => state.log.snapshotIndex + state.log.entries.length;

/** Whether more than half of `voters` satisfy `holds`; true without voters. */
export function moreThanHalf(voters: readonly NodeId[], holds: (voter: NodeId) => boolean): boolean {
  let holding = 0;
  for (let i = 0; i < voters.length; i++) if (holds(voters[i]!)) holding += 1;
  return voters.length === 0 || holding * 2 > voters.length;
}

/** A quorum of the configuration: more than half of each of its sets. */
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
