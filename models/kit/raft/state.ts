/**
 * The state of a Raft node in memory (figure 2 of the paper, and the extensions).
 *
 * `storage.ts` writes everything that must survive a crash.
 */

import type { Duration, Fifo, NodeId, Request } from '../../../src/model/index.js';
import type { GroupCommit } from '../group-commit.js';
import type { Machine } from '../key-value.js';
import type { Replay } from '../replay.js';
import type { Streams } from '../replication-meter.js';
import type { ByNode } from './by-node.js';
import type { Log } from './log.js';
import type { Config, EtcdMessage, Proposal, RaftMessage, Snapshot } from './messages.js';
import { quorumReached } from './quorum.js';

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** A leader's knowledge of another server. */
export interface Peer {
  readonly id: NodeId;
  /** The index of the next entry to send. Batches are pipelined, so it can be far ahead of `match`. */
  next: number;
  /** Index of the last entry that the follower is known to have stored. */
  match: number;
  /** Whether the leader is searching for the last common entry. */
  probing: boolean;
  /** The last `prevIndex` that the follower refused during the current search, or `Infinity` if there is none. */
  refused: number;
  /** The last round in which a snapshot was being sent; 0 if none is in progress. */
  snapshotRound: number;
  /** The latest heartbeat round that the follower has acknowledged. */
  round: number;
}

/** A read that waits until the leader has confirmed that it still leads (§8, dissertation §6.4). */
export interface PendingRead {
  readonly request: Request;
  /** Index of the entry that must be applied before the read is served. */
  readonly index: number;
  /** The heartbeat round that a quorum must acknowledge before the read is served. */
  readonly round: number;
}

/** A membership change in progress. */
export interface Change {
  request: Request;
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** The servers that must catch up first. */
  readonly awaited: readonly NodeId[];
  /** Monotonic time at which the change is given up if new servers have not caught up. */
  readonly deadline: Duration;
  /** Whether the joint configuration has been appended to the log. It is false while the new servers catch up. */
  logged: boolean;
}

/** A leadership transfer in progress (dissertation §3.10). */
export interface Transfer {
  /** `undefined` if the leader began the transfer by itself. */
  request: Request | undefined;
  readonly target: NodeId;
  readonly deadline: Duration;
  /** Client requests that arrived during the transfer. */
  readonly held: Request[];
  sent: boolean;
}

/** A message to send when the first `writes` disk writes are durable. */
export interface Held {
  readonly writes: number;
  readonly to: NodeId;
  readonly message: RaftMessage | EtcdMessage;
}

/** A client's request at a member of etcd. */
export interface Waiting {
  readonly request: Request;
  /** `undefined` for a read that bypasses the log. */
  readonly proposal: Proposal | undefined;
  /** The term to whose leader the proposal was passed; 0 while no leader is known. */
  term: number;
}

/** The further state of `like: etcd`. Requests are referred to by their ids. */
export interface EtcdState {
  readonly waiting: Map<number, Waiting>;
  /** The reads that share one read index, which is `Infinity` until the leader has responded. */
  batch: { readonly id: number; readonly reads: readonly number[]; index: number } | undefined;
  /** The reads of the next batch. */
  readonly reads: Set<number>;
  /** The last term in which this member knew a leader. */
  ledTerm: number;
  /** The last entries that the snapshot covers. */
  retained: Log | undefined;
  /** The forwarded writes that this leader has received, by which it recognises retransmissions. */
  readonly received: Set<number>;
  /** The read indices that this leader sends when their heartbeat round is confirmed. */
  readonly unconfirmed: {
    readonly to: NodeId;
    readonly batch: number;
    readonly index: number;
    readonly round: number;
  }[];
  /** Monotonic time of each follower's last reply. */
  readonly repliedAt: Map<NodeId, Duration>;
}

export interface State extends GroupCommit {
  readonly id: NodeId;
  /** A copy of `params.lease`, because the monitor can read only the state. */
  readonly lease: Duration;
  /** Current election timeout. */
  electionTimeout: Duration;
  /** A copy of `params.preVote`, because the monitor can read only the state. */
  readonly preVote: boolean;
  /** Likewise a copy of `params.checkQuorum`. */
  readonly checkQuorum: boolean;

  readonly etcd: EtcdState | undefined;

  // Persistent (figure 2).
  term: number;
  votedFor: NodeId | undefined;
  readonly log: Log;
  snapshot: Snapshot;

  // Volatile, all servers.
  role: Role;
  /** The leader of this term, if known. */
  leader: NodeId | undefined;
  /** Monotonic time of the last message from a leader, or of the node's start if that is later. */
  heardAt: Duration;
  commitIndex: number;
  lastApplied: number;
  /** Set if a follower takes time to apply a write. */
  replay: Replay | undefined;
  readonly machine: Machine;
  /**
   * The cluster configurations in the log, oldest first. The first applies at the start of the log, and the last is current.
   */
  readonly configs: { readonly index: number; readonly config: Config }[];
  /** Requests for which this node appended an entry as leader, in the order of the log. */
  readonly pending: Fifo<{ readonly index: number; readonly request: Request }>;

  // Candidates.
  /** Number of the latest pre-vote round. */
  attempt: number;
  readonly preVotes: Map<NodeId, boolean>;
  readonly votes: Map<NodeId, boolean>;
  /** Whether this node became a candidate through a leadership transfer. */
  byTransfer: boolean;

  // Leaders.
  readonly peers: ByNode<Peer>;
  readonly streams: Streams;
  /** Index of the first entry of this leader's term. */
  noopIndex: number;
  /** The number of the latest heartbeat round. */
  round: number;
  /** The number of the latest heartbeat round that a quorum has acknowledged. */
  confirmedRound: number;
  /** The start times of the rounds after `confirmedRound`. */
  readonly roundBegan: Duration[];
  /** The start time of the latest round that a quorum acknowledged. */
  quorumAt: Duration;
  /** How long this leader continues without responses from a quorum. */
  quorumTimeout: Duration;
  readonly reads: PendingRead[];
  change: Change | undefined;
  transfer: Transfer | undefined;
  /** True once the leader has sent `timeoutNow`. Another node may then win at any time, so lease reads are unsafe. */
  leaseForfeited: boolean;

  // Storage.
  /** Number of the write that stored the current term and vote. */
  voteWrite: number;
  /** The index of the last durable entry. `syncingIndex` is the last index that the sync in progress covers. */
  durableIndex: number;
  syncingIndex: number;
  /** Index of the first record of the log on disk. */
  diskFirst: number;
  /** Number of the write that stored `snapshot`; the entries that it covers stay on disk until it is durable. */
  snapshotWrite: number;
  readonly outbox: Fifo<Held>;
}

/** Returns the current cluster configuration, which is the latest one in the log even if it is uncommitted (§6). */
export const configOf = (state: State): Config => state.configs[state.configs.length - 1]!.config;

/** The last entry that `node` is known to have stored; the leader's own entries count only when they are durable. */
export function matchOf(state: State, node: NodeId): number {
  if (node === state.id) return state.durableIndex;
  return state.peers.get(node)?.match ?? 0;
}

/** The latest heartbeat round that `node` has acknowledged. */
export function roundOf(state: State, node: NodeId): number {
  if (node === state.id) return state.round;
  return state.peers.get(node)?.round ?? 0;
}

/** The last entry that a quorum has stored. */
export const quorumMatch = (state: State): number => quorumReached(configOf(state), state, matchOf);

/** The latest heartbeat round that a quorum has acknowledged. */
export const quorumRound = (state: State): number => quorumReached(configOf(state), state, roundOf);
