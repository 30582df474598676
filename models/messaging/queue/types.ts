/** The state of a broker node, and its messages. */

import type {
  ConnectionEvent,
  Context,
  EndpointsChanged,
  Fifo,
  Instant,
  NodeId,
  Ping,
  Reply,
  Request,
} from '../../../src/model/index.js';
import type { GroupCommit } from '../../kit/group-commit.js';
import type { LogMessage, ReplicatedLog } from '../../kit/replicated-log.js';
import type { Command, Deliver, Effect, StoredMessage } from './machine/commands.js';
import type { Snapshot } from './machine/snapshot.js';
import type { Queue } from './machine/state.js';
import type { QueueMeters } from './meters.js';
import type { params } from './params.js';
import type { Condition } from './testing.js';

/** A command in the log. */
export interface Entry {
  readonly command: Command;
  readonly at: Instant;
  /** Identifies the node that proposed the command and responds to the request. */
  readonly epoch: number;
  readonly request: Request | undefined;
}

/** A publish. For a dead letter, it lists the queues that dead-lettered the message. */
export type Publish = Request & { readonly diedIn?: StoredMessage['diedIn'] };

/** The status that the nodes of a broker send each other, periodically and when it changes. */
export type Status = {
  readonly kind: 'status';
  readonly epoch: number;
  readonly leader: NodeId | undefined;
  readonly term: number;
  readonly index: number;
  readonly mirrors: number;
  /**
   * The epochs that the sender has received from its peers. A status that lacks the receiver's epoch may predate the
   * end of a partition.
   */
  readonly heard: readonly number[];
};

/** A connection to a consumer or to another node of the broker. */
export interface Link {
  /** The incarnation of the other node; -1 while it is down. */
  incarnation: number;
  /** Number of heartbeats since the last message from the other node. */
  silent: number;
  status: Status | undefined;
}

/** The log of a single node, or of a primary or a mirror. */
export interface Journal extends GroupCommit {
  /** False if the node can never restart. Its writes then take their time, but nothing is kept. */
  isKept: boolean;
  /** Name of the log on disk. */
  log: 'even' | 'odd';
  /** The number of applied entries. `snapshotIndex` is the number of entries in the snapshot. */
  index: number;
  snapshotIndex: number;
  /** The number of durable entries, or -1 while no entry is known to be durable. */
  durable: number;
  /** The node's epoch and `index` when the sync in progress began. */
  syncingEpoch: number;
  syncingIndex: number;
  /** For each mirror of this primary, the mirror's epoch and its number of durable entries. */
  readonly mirrors: Map<NodeId, { readonly epoch: number; durable: number }>;
  /** The effects that are delayed until their entry is stored as `confirm` requires. */
  readonly unsafe: Fifo<Unsafe>;
}

export interface Unsafe {
  readonly index: number;
  readonly entry: Entry;
  readonly effects: readonly Effect[];
}

export interface State {
  queue: Queue;
  readonly meters: QueueMeters | undefined;
  /** The node's epoch, which is unique in the run. A new epoch closes all channels and requests of this node. */
  epoch: number;
  role: 'leader' | 'follower';
  term: number;
  leader: NodeId | undefined;
  /** The Raft log. It is `undefined` if the queue uses the journal instead. */
  log: ReplicatedLog<Entry, Snapshot> | undefined;
  readonly journal: Journal;
  readonly peers: Map<NodeId, Link>;
  readonly consumers: Map<NodeId, Link>;
  inMinority: boolean;

  /**
   * `outstanding` holds this node's deliveries that await a response. `unsettled` holds the responses that this node
   * has not yet seen in the log. Both are keyed by delivery tag.
   */
  readonly outstanding: Map<number, Deliver>;
  readonly unsettled: Map<number, Command>;

  // Used only by the leader.
  /** Consumers whose channel may have to change. */
  readonly changed: Set<NodeId>;
  /** Followers that have a delivery to make. */
  readonly delivering: Set<NodeId>;
  /** `waiting` holds the publishes that are not admitted yet. `storing` holds the publishes that are being stored. */
  readonly waiting: Fifo<Publish>;
  readonly storing: Fifo<Entry>;
  /**
   * The time at which the `tick` timer fires. It is -Infinity while a `tick` command is proposed but not yet applied.
   */
  tickAt: Instant;
  /**
   * The node that receives dead letters. `deadOverdue` is the highest number of a dead letter that is overdue at the
   * next `resend`.
   */
  deadTarget: NodeId | undefined;
  deadOverdue: number;

  // For the monitor.
  /** The effects that the current event has applied, and the messages that it has confirmed, if the journal `isKept`. */
  readonly applied: Effect[];
  readonly confirmed: StoredMessage[];

  // For `defect`.
  /** Publishes that were being stored when this node lost leadership. */
  orphans: Entry[];
  readonly deaf: Set<NodeId>;
}

export type QueueMessage =
  | Publish
  | Reply
  | ConnectionEvent
  | EndpointsChanged
  | LogMessage
  | Status
  /** A command that a follower forwards to the leader. */
  | { readonly kind: 'submit'; readonly command: Command }
  /** Messages between a primary and a mirror. `epoch` is the mirror's epoch. */
  | {
      readonly kind: 'copy';
      readonly epoch: number;
      readonly term: number;
      readonly index: number;
      readonly snapshot: Snapshot;
    }
  | { readonly kind: 'mirror'; readonly epoch: number; readonly entry: Entry }
  | { readonly kind: 'mirrored'; readonly epoch: number; readonly index: number }
  /** Timers. */
  | { readonly kind: 'renew'; readonly id: number }
  | { readonly kind: 'tick' }
  | { readonly kind: 'resend' }
  | { readonly kind: 'watch-peers' }
  | { readonly kind: 'watch-consumers' };

export type MessageOfKind<K> = Extract<QueueMessage, { readonly kind: K }> & { readonly from: NodeId };

export interface Broker {
  params: typeof params;
  state: State;
  messages: QueueMessage;
  sends: Ping;
  measures: 'done' | 'end-to-end' | 'wait' | 'length' | 'redelivered';
  conditions: Condition;
}

export type Ctx = Context<Broker>;
