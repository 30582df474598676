/**
 * The types of Raft's messages, log entries, cluster configurations and snapshots.
 *
 * Entries, configurations and snapshots are immutable, so nodes, messages and disks share them.
 */
import type { BulkMessage, Json, NodeId, Request } from '../../../src/model/index.js';
import type { Synced } from '../group-commit.js';
import type { Operation, Session } from '../key-value.js';

/** A cluster configuration. During joint consensus (§6), `outgoing` holds the old voters. Otherwise it is empty. */
export interface Config {
  readonly voters: readonly NodeId[];
  readonly outgoing: readonly NodeId[];
  /** The members that receive the log, but do not vote (dissertation §4.2.1). */
  readonly learners?: readonly NodeId[];
}

/** An operation of etcd. The member that received request number `attempt` responds when it applies the operation. */
export type Proposal = Operation & { readonly attempt: number };

/** The command of a log entry. */
export type Command =
  | { readonly kind: 'noop' }
  | Operation
  /** A command for the state machine of a `ReplicatedLog`. */
  | { readonly kind: 'custom'; readonly value: unknown }
  | { readonly kind: 'config'; readonly config: Config };

export interface Entry {
  readonly index: number;
  readonly term: number;
  readonly command: Command;
}

/** The state after all entries up to `index`, with everything needed to continue from there (§7). */
export interface Snapshot {
  readonly index: number;
  /** Term of the entry at `index`, for the consistency check of the next entry. */
  readonly term: number;
  readonly config: Config;
  readonly data: readonly (readonly [Json, Json])[];
  readonly sessions: readonly (readonly [number, Session])[];
  readonly fences?: readonly (readonly [string, number])[];
}

export type Vote = {
  readonly kind: 'vote';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Whether the election is part of a leadership transfer. If so, nodes vote even if they have a leader (dissertation §3.10). */
  readonly transfer: boolean;
};

export type PreVote = {
  readonly kind: 'preVote';
  /** The term in which the sender would campaign. A pre-vote does not change any node's term. */
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The number of the sender's pre-vote round, which the reply echoes. */
  readonly attempt: number;
};

export type PreVoteReply = {
  readonly kind: 'preVoteReply';
  readonly term: number;
  readonly granted: boolean;
  readonly attempt: number;
};

export type VoteReply = { readonly kind: 'voteReply'; readonly term: number; readonly granted: boolean };

export type Append = {
  readonly kind: 'append';
  readonly term: number;
  readonly prevIndex: number;
  readonly prevTerm: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  /** The leader's latest heartbeat round. The reply echoes it, which lets the leader confirm its leadership. */
  readonly round: number;
};

export type AppendReply = {
  readonly kind: 'appendReply';
  readonly term: number;
  readonly success: boolean;
  /** On success: the last index known to match. On refusal: the `prevIndex` that did not match. */
  readonly index: number;
  /** After a refusal, where the leader should continue. A `conflictTerm` of 0 means that the follower's log is too short. */
  readonly conflictIndex: number;
  readonly conflictTerm: number;
  readonly round: number;
};

export type InstallSnapshot = BulkMessage & {
  readonly kind: 'installSnapshot';
  readonly term: number;
  readonly snapshot: Snapshot;
  readonly round: number;
};

export type TimeoutNow = { readonly kind: 'timeoutNow'; readonly term: number };

export type RaftMessage =
  | Request
  | PreVote
  | PreVoteReply
  | Vote
  | VoteReply
  | Append
  | AppendReply
  | InstallSnapshot
  /** Instructs the receiver to start an election immediately (dissertation §3.10). */
  | TimeoutNow
  /** The election timer, which fires if no leader has sent a message for one election timeout. */
  | { readonly kind: 'election' }
  /** The leader's heartbeat timer. */
  | { readonly kind: 'heartbeat' }
  | Synced;

/** The further messages of `like: etcd`. */
export type EtcdMessage =
  /** A write that a follower forwards. `name` selects its service time. */
  | { readonly kind: 'propose'; readonly proposal: Proposal; readonly name: string }
  /** The leader has spent the service time of a forwarded write. */
  | { readonly kind: 'proposalServed'; readonly proposal: Proposal }
  /** The follower no longer retransmits this write. */
  | { readonly kind: 'proposalExpired'; readonly attempt: number }
  | { readonly kind: 'readIndex'; readonly batch: number }
  | { readonly kind: 'readIndexReply'; readonly batch: number; readonly index: number }
  /** The timer of a waiting request. */
  | { readonly kind: 'overdue'; readonly attempt: number; readonly waited: number }
  | { readonly kind: 'leaderChanged' };
