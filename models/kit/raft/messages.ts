/**
 * Messages of Raft, log entries, configurations and snapshots.
 *
 * Entries, configurations and snapshots are immutable, so nodes, messages and disks share them.
 */
import type { Json, NodeId, Request } from '../../../src/model/index.js';
import type { Synced } from '../group-commit.js';
import type { Operation, Session } from '../key-value.js';

/** The voters. `outgoing` is C_old during a membership change (joint consensus, §6), else empty. */
export interface Config {
  readonly voters: readonly NodeId[];
  readonly outgoing: readonly NodeId[];
}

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
}

export type Vote = {
  readonly kind: 'vote';
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Whether the leader requested the election: voters then do not wait for an election timeout (dissertation §3.10). */
  readonly transfer: boolean;
};

export type PreVote = {
  readonly kind: 'preVote';
  /** The term in which the sender would campaign. A pre-vote does not change any node's term. */
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Number of the sender's attempt, repeated in the reply. */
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
  /** The leader's latest heartbeat round, repeated in the reply (ReadIndex, leases, check-quorum). */
  readonly round: number;
};

export type AppendReply = {
  readonly kind: 'appendReply';
  readonly term: number;
  readonly success: boolean;
  /** On success: the last index known to match. On refusal: the `prevIndex` that did not match. */
  readonly index: number;
  /** On refusal: the index and term at which the leader should continue (term 0: the log is too short). */
  readonly conflictIndex: number;
  readonly conflictTerm: number;
  readonly round: number;
};

export type InstallSnapshot = {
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
  /** Timer: no message from a leader for an election timeout. */
  | { readonly kind: 'election' }
  /** Timer of the leader. */
  | { readonly kind: 'heartbeat' }
  | Synced;
