/** The state and the messages of a broker. */
import type { ConnectionEvent, Context, Duration, NodeId, Request } from '../../../src/model/index.js';
import type { Batch, Fetched, LogRecord, PartitionName } from '../protocol.js';
import type { Cluster } from './cluster.js';
import type { params } from './params.js';
import type { Partition } from './partition.js';
import type { PublishIndex } from './publish-index.js';
import type { StoredLog } from './stored-log.js';

/** A publish that waits for its batch. */
export interface Publish {
  readonly request: Request;
  readonly record: LogRecord;
}

/** Publishes that wait for the high watermark to reach `end`. */
export interface Unacknowledged {
  readonly end: number;
  readonly requests: readonly Request[];
  readonly offsets: readonly number[];
}

/** What a leader knows about a follower. */
export interface Follower {
  /** The offset up to which the follower's log is known to match the leader's. */
  end: number;
  caughtUpAt: Duration;
  /** The end of the leader's log at the last response, and the time of that response. */
  offered: { readonly end: number; readonly at: Duration };
  /** The follower's pending request, which waits until there are records to send. */
  waiting: Follow | undefined;
}

/** A consumer's fetch that waits for records. */
export interface WaitingFetch {
  readonly request: Request;
  readonly names: readonly PartitionName[];
  readonly offsets: readonly number[];
}

export interface Leadership {
  /** The end of the log when the epoch began. */
  readonly epochStart: number;
  readonly followers: ReadonlyMap<NodeId, Follower>;
  /** The batch that is being filled. */
  open: Publish[];
  /** The number of batches that were closed. */
  closed: number;
  readonly unacknowledged: Unacknowledged[];
  /** The offset of each publish in the log, if publishes are idempotent. */
  readonly appended: PublishIndex;
  /** The due markers that this leader has appended. */
  markers: ReadonlySet<LogRecord>;
  /** The ids of the waiting fetches. */
  readonly fetches: Set<number>;
}

/** A broker's role in a partition. `epoch` and `leader` may be out of date. */
export interface Replica {
  readonly partition: Partition;
  readonly log: StoredLog;
  epoch: number;
  leader: NodeId | null;
  leading: Leadership | undefined;
  /** The number of the follower's current fetch request, and that number as of the last heartbeat. */
  round: number;
  roundAtHeartbeat: number;
  /** Whether fetched records wait for the resource `throughput`. */
  isStoring: boolean;
}

export interface State {
  readonly self: NodeId;
  readonly cluster: Cluster;
  readonly replicas: ReadonlyMap<PartitionName, Replica>;
  /** The controller's version that the roles reflect. */
  version: number;
  /** When each broker's count of heartbeats last changed. */
  readonly seen: Map<NodeId, { readonly heartbeats: number; readonly at: Duration }>;
  heardAt: Duration;
  /** For each other broker, the time of its last heartbeat or of the last attempt to reconnect. */
  readonly silentSince: Map<NodeId, number>;
  readonly fetches: Map<number, WaitingFetch>;
  /** For the monitor: the publishes that the current handler acknowledged, and the replica that it updated. */
  readonly acknowledged: (Unacknowledged & { readonly partition: Partition })[];
  updated: Replica | undefined;
}

interface InEpoch {
  readonly partition: PartitionName;
  readonly epoch: number;
}

/** A follower asks for the records after its log. `starts` and `round` identify the request. */
export interface Follow extends InEpoch {
  readonly kind: 'follow';
  readonly starts: number;
  readonly round: number;
  readonly end: number;
  readonly lastEpoch: number;
}

export interface Records {
  readonly kind: 'records' | 'store';
  readonly to: Follow;
  readonly batches: readonly Batch[];
  readonly highWatermark: number;
}

/** The follower's log does not match. The leader's closest epoch is `epoch`, which ends at `end`. */
export interface Diverged {
  readonly kind: 'diverged';
  readonly to: Follow;
  readonly epoch: number;
  readonly end: number;
}

export interface Append extends InEpoch {
  readonly kind: 'append';
  readonly publishes: readonly Publish[];
}

export interface Flushed {
  readonly kind: 'flushed';
  readonly logs: readonly {
    readonly partition: PartitionName;
    readonly end: number;
    readonly truncations: number;
  }[];
}

export interface Log {
  params: typeof params;
  state: State;
  messages:
    | Request
    | ConnectionEvent
    | Follow
    | (Records & { readonly kind: 'records' })
    | (Records & { readonly kind: 'store' })
    | Diverged
    | Append
    | Flushed
    | (InEpoch & { readonly kind: 'linger'; readonly closed: number })
    | { readonly kind: 'fetch-expired'; readonly id: number }
    | { readonly kind: 'fetched'; readonly request: Request; readonly result: Fetched }
    | { readonly kind: 'markers'; readonly partition: PartitionName }
    | { readonly kind: 'stopped'; readonly request: Request }
    | { readonly kind: 'tick' }
    | { readonly kind: 'flush' }
    | { readonly kind: 'rebalance' }
    | { readonly kind: 'forget' }
    | { readonly kind: 'heartbeat' }
    | { readonly kind: 'roles-changed' };
  resources: 'throughput';
  measures: 'batch-size' | 'lost-writes' | 'data-loss';
  rules: 'acknowledged-records-kept' | 'replicas-agree';
  conditions:
    | 'a follower becomes the leader'
    | 'a follower truncates its log'
    | 'a replica rejoins the in-sync replicas';
}

export type Ctx = Context<Log>;
