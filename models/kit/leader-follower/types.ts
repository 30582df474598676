/** Messages and stored records of leader-follower replication. Entries are immutable. */

import {
  type Context,
  type Duration,
  dataLossMeasures,
  duration,
  type NodeId,
  type ParamsOf,
  type Request,
} from '../../../src/model/index.js';
import type { DurableLog } from '../durable-log.js';
import type { Synced } from '../group-commit.js';
import type { Machine, Operation } from '../key-value.js';
import type { Replay } from '../replay.js';
import type { Spending } from '../replication-cost.js';
import type { Streams } from '../replication-meter.js';
import type { params } from './params.js';
import type { Condition } from './testing.js';

/**
 * A log entry. Each leader first appends a `begin` entry. Once that entry is committed, all earlier entries are
 * committed too.
 */
export interface Entry {
  readonly index: number;
  readonly epoch: number;
  /** A `custom` command belongs to a model that has its own state machine. For `freed`, see `sending.ts`. */
  readonly command:
    | Operation
    | { readonly kind: 'begin' }
    | { readonly kind: 'freed' }
    | { readonly kind: 'custom'; readonly value: unknown; readonly isWrite: boolean; readonly bulk?: Bulk };
}

/** The end of a durable log: epoch of its last entry, and its length. */
export interface Position {
  readonly epoch: number;
  readonly index: number;
}

export type Append = {
  readonly kind: 'append';
  readonly epoch: number;
  readonly prevIndex: number;
  readonly prevEpoch: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  /** The leader's latest heartbeat round, repeated in the reply. */
  readonly round: number;
  /**
   * Whether the message is a regular heartbeat. The failure detector computes phi from the intervals between
   * heartbeats.
   */
  readonly beat: boolean;
};

/** The follower's log matches the leader's up to `matched`, and is on disk up to `index`. */
export type Appended = {
  readonly kind: 'appended';
  readonly epoch: number;
  readonly matched: number;
  readonly index: number;
  readonly round: number;
};

/** The follower's log differs at `prevIndex`; the leader should resend from `next`. */
export type Mismatch = {
  readonly kind: 'mismatch';
  readonly epoch: number;
  readonly prevIndex: number;
  readonly next: number;
  readonly round: number;
};

/** The sender suspects its leader and requests a new epoch. */
export type Claim = { readonly kind: 'claim'; readonly epoch: number };
export type Granted = { readonly kind: 'granted'; readonly epoch: number; readonly position: Position };

export type Message =
  | Request
  | Append
  | Appended
  | Mismatch
  /** Rejects a claim or an append. `epoch` is the current epoch of the rejecting node. */
  | { readonly kind: 'fenced'; readonly epoch: number }
  | Claim
  | Granted
  /** The receiver becomes the leader of this epoch. */
  | { readonly kind: 'promote'; readonly epoch: number }
  /** Timers for suspecting the leader, requesting a new epoch, counting the grants, and sending the next heartbeat. */
  | { readonly kind: 'suspect' }
  | { readonly kind: 'claiming' }
  | { readonly kind: 'decide' }
  | { readonly kind: 'beat' }
  | Synced;

/** The leader's knowledge of a follower. */
export interface Peer {
  readonly id: NodeId;
  /** The next entry to send. */
  next: number;
  /**
   * Whether the leader is searching for the last common entry, with one message at a time. Otherwise, it sends entries
   * without waiting for acknowledgements.
   */
  probing: boolean;
  /** The last entry that is known to be on the follower's disk. */
  match: number;
  /** The latest heartbeat round that the follower has confirmed. */
  round: number;
  heardAt: Duration;
}

/** A read that waits until a majority has confirmed `round` and entry `index` is applied. */
export interface WaitingRead {
  readonly request: Request;
  readonly round: number;
  readonly index: number;
}

export interface State extends DurableLog<Entry> {
  readonly id: NodeId;
  /**
   * Whether entries are streamed as in PostgreSQL: the leader sends an entry only after flushing it, and a follower
   * applies an entry as soon as it has flushed it too.
   */
  readonly isStreaming: boolean;
  readonly spending?: Spending;
  readonly fencing: boolean;
  /** Number of nodes that have a write on disk when it is acknowledged. The arbiter of a `database` changes it. */
  copies: number;
  /** Whether acknowledged writes survive every failover. */
  readonly keeps: boolean;
  role: 'follower' | 'claimant' | 'leader';
  /**
   * With fencing, the highest epoch that this node has granted or followed. Without fencing, the epoch of the current
   * leader.
   */
  epoch: number;
  /** The highest known epoch, and the last epoch that this node led. Both are persisted immediately. */
  highest: number;
  led: number;
  leader: NodeId | undefined;
  /**
   * On a follower, `matched` is the last entry known to match the leader's log, and `round` is the last heartbeat
   * round received.
   */
  matched: number;
  round: number;
  commitIndex: number;
  lastApplied: number;
  /** Set if a follower takes time to apply a write. */
  replay: Replay | undefined;
  machine: Machine;
  /** Clients' requests that wait for an entry, by its index. */
  readonly pending: Map<number, Request>;
  // Used while the node is claiming an epoch.
  readonly grants: Map<NodeId, Position>;
  /** The number of this node's last elections in which a majority answered, but too late. */
  lateElections: number;
  // Used while the node is the leader.
  readonly peers: Map<NodeId, Peer>;
  readonly streams: Streams;
  startIndex: number;
  /** If followers receive only backups, the last entry of the latest backup. Otherwise `Infinity`. */
  backupIndex: number;
  confirmedRound: number;
  reads: WaitingRead[];
  // Failure detection
  beatAt: Duration | undefined;
  readonly intervals: Duration[];
}

export type Params = ParamsOf<typeof params>;

export const RULES = [
  'one-leader-per-epoch',
  'epochs-only-grow',
  'same-entry-same-past',
  'enough-copies',
  'applied-in-order',
  'acknowledged-is-kept',
] as const;

export const measures = {
  ...dataLossMeasures,
  'write-outage': { ...duration('time until writes succeed again'), onlyAfter: 'a failover' },
};

export interface LeaderFollower {
  params: typeof params;
  state: State;
  messages: Message;
  measures: keyof typeof measures;
  conditions: Condition;
  rules: (typeof RULES)[number];
}
export type Ctx = Context<LeaderFollower>;

/** The size of a log entry that writes many rows. A replica takes `applyTime` ns for all of them. */
export interface Bulk {
  readonly rows: number;
  readonly applyTime: number;
}
