/** The state of a broker node, and its messages. */

import type {
  ConnectionEvent,
  Context,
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
  /** Of the node that proposed it, and that answers the request. */
  readonly epoch: number;
  readonly request: Request | undefined;
}

/** A publish; that of a dead letter tells where it has died. */
export type Publish = Request & { readonly diedIn?: StoredMessage['diedIn'] };

/** What the nodes of a broker tell each other, periodically and when it changes. */
export type Status = {
  readonly kind: 'status';
  readonly epoch: number;
  readonly leader: NodeId | undefined;
  readonly term: number;
  readonly index: number;
  readonly mirrors: number;
  /** The epochs that it has heard from its peers. A status without the receiver's may be from before a partition ended. */
  readonly heard: readonly number[];
};

/** A connection to a consumer or to another node of the broker. */
export interface Link {
  /** Of the other node; -1 while it is down. */
  incarnation: number;
  /** Heartbeats since it was last heard. */
  silent: number;
  status: Status | undefined;
}

/** The log of a single node, or of a primary or a mirror. */
export interface Journal extends GroupCommit {
  /** Name of the log on disk. */
  log: 'even' | 'odd';
  /** Number of entries that were applied, and of those in the snapshot. */
  index: number;
  snapshotIndex: number;
  /** Entries that are durable; -1 while none is known to be. */
  durable: number;
  /** The node's epoch and `index` when the sync in progress began. */
  syncingEpoch: number;
  syncingIndex: number;
  /** For each mirror of this primary: its epoch, and the entries that are durable there. */
  readonly mirrors: Map<NodeId, { readonly epoch: number; durable: number }>;
  /** Effects that wait until their entry is safe. */
  readonly unsafe: Fifo<{
    readonly index: number;
    readonly entry: Entry;
    readonly effects: readonly Effect[];
  }>;
}

export interface State {
  queue: Queue;
  readonly meters: QueueMeters | undefined;
  /** Unique in the run. A new epoch closes all channels and requests of this node. */
  epoch: number;
  role: 'leader' | 'follower';
  term: number;
  leader: NodeId | undefined;
  /** With Raft; otherwise the journal is used. */
  log: ReplicatedLog<Entry, Snapshot> | undefined;
  readonly journal: Journal;
  readonly peers: Map<NodeId, Link>;
  readonly consumers: Map<NodeId, Link>;
  inMinority: boolean;

  /** Deliveries of this node without an answer, and answers that it has not seen in the log yet; by tag. */
  readonly unanswered: Map<number, Deliver>;
  readonly unsettled: Map<number, Command>;

  // The leader's.
  /** Consumers whose channel may have to change. */
  readonly changed: Set<NodeId>;
  /** Followers that have a delivery to make. */
  readonly delivering: Set<NodeId>;
  /** Publishes that wait for room, and those that are being stored. */
  readonly waiting: Fifo<Publish>;
  readonly storing: Fifo<Entry>;
  /** When the timer `tick` fires; -Infinity while its command is on the way. */
  tickAt: Instant;
  /** The node that gets dead letters, and the number up to which they are overdue at the next `resend`. */
  deadTarget: NodeId | undefined;
  deadOverdue: number;

  // For the monitor.
  /** The effects that the current event has applied, and the messages that it has confirmed. */
  readonly applied: Effect[];
  readonly confirmed: StoredMessage[];

  // For `defect`.
  /** Publishes that were being stored when this node lost the lead. */
  orphans: Entry[];
  readonly deaf: Set<NodeId>;
}

export type QueueMessage =
  | Publish
  | Reply
  | ConnectionEvent
  | LogMessage
  | Status
  /** From a follower to the leader. */
  | { readonly kind: 'submit'; readonly command: Command }
  /** Between a primary and a mirror, in that epoch of the mirror. */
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

export type Of<K> = Extract<QueueMessage, { readonly kind: K }> & { readonly from: NodeId };

export interface Broker {
  params: typeof params;
  state: State;
  messages: QueueMessage;
  sends: Ping;
  measures: 'done' | 'wait' | 'length' | 'redelivered';
  conditions: Condition;
}

export type Ctx = Context<Broker>;
