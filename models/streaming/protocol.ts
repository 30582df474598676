/**
 * The protocol between a partitioned log and its consumers. A consumer sends these requests with `ctx.call`, so that
 * timeouts, faults and traces apply to them. Offsets count from 0, and times are in ns.
 */
import { type Duration, defineMeta, type Instant, type Json, type NodeId } from '../../src/model/index.js';

/** A partition, as `topic/number`. */
export type PartitionName = string;

export type LogRecord = {
  /** The `operationSeed` of the request that published it, which identifies the message in delivery checks. */
  readonly id: number;
  readonly key: Json;
  readonly value: Json;
  /** The record's event time: the {@link eventTime} of the publish, or else the leader's wall clock when it arrived. */
  readonly timestamp: Instant;
  readonly producer: NodeId;
  /** Identifies the call with which the producer sent the record. It stands for Kafka's producer id and sequence number. */
  readonly send: number;
  readonly transaction?: Transaction;
  /** Set if the record is not a message, but marks the end of its transaction in this partition. */
  readonly marker?: 'commit' | 'abort';
};

/** A transactional id with an epoch. The pair identifies a transaction, because each one has a new epoch (KIP-890). */
export type Transaction = { readonly producer: string; readonly epoch: number };

export const nameOf = ({ producer, epoch }: Transaction): string => `${producer} in epoch ${epoch}`;

/** The transaction to which a publish belongs. */
export const transactionOf = defineMeta<Transaction>('streaming/transaction');

/** With `read-committed`, a reader gets no records of aborted transactions, and none from the first open one on. */
export type Isolation = 'read-uncommitted' | 'read-committed';

/** Consecutive records. A batch is never changed once it is in a log, so replicas and consumers share it. */
export type Batch = {
  readonly offset: number;
  readonly epoch: number;
  readonly records: readonly LogRecord[];
};

/** The operation `metadata`, which any broker answers. A partition that is offline has the leader `null`. */
export type Metadata = { readonly leaders: Readonly<Record<PartitionName, NodeId | null>> };

/** The operation `fetch`. The broker waits up to `maxWait` until one of the partitions has a record. */
export type Fetch = {
  readonly offsets: Readonly<Record<PartitionName, number | 'earliest' | 'latest'>>;
  readonly maxRecords: number;
  /** Whether `maxRecords` applies to each partition, instead of to the response. */
  readonly isPerPartition?: boolean;
  readonly maxWait: Duration;
  /** Declares the sender as a reader that may return to offset 0, as {@link PartitionView.retain} does. */
  readonly mayReplay?: boolean;
  /** The default is `read-uncommitted`. */
  readonly isolation?: Isolation;
};

/**
 * The result of `fetch` for each partition. The first batch may begin before `offset`, which is the resolved position.
 * The reader must skip the offsets in `hidden`, which are markers and aborted records. With `read-committed`,
 * `highWatermark` is the last stable offset.
 */
export type Fetched = Readonly<
  Record<
    PartitionName,
    | {
        readonly offset: number;
        readonly batches: readonly Batch[];
        readonly highWatermark: number;
        readonly hidden?: readonly number[];
      }
    | { readonly error: 'not-leader' | 'out-of-range' }
  >
>;

/** The partition state that the group coordinator, monitors and metrics may read directly, without a request. */
export interface PartitionView {
  readonly name: PartitionName;
  readonly topic: string;
  /** The first offset that can be fetched. Earlier records were deleted by retention, or no reader needs them. */
  readonly start: number;
  readonly highWatermark: number;
  /** The record at an offset from `start` up to the high watermark. */
  recordAt(offset: number): LogRecord | undefined;
  /** The records that the leader has above the high watermark. With `requiredAcks: 1`, they are already confirmed. */
  unreplicated(): readonly LogRecord[];
  /** The offset up to which a reader can fetch. */
  endFor(isolation: Isolation): number;
  /** The number of offsets from `from` up to `to` that a reader does not skip. */
  countFor(isolation: Isolation, from: number, to: number): number;
  /**
   * Declares that `reader` may still fetch from `offset` on. The simulation frees the records that no declared reader
   * needs, so every reader calls this when it starts and when it commits. A reader that may replay the log passes 0.
   */
  retain(reader: string, offset: number): void;
}

/** The timestamp that a producer gives to the record that it publishes. */
export const eventTime = defineMeta<Instant>('streaming/event-time');

/** The response to a publish. With `requiredAcks: 0`, the response is `null`. */
export type Published = { readonly partition: PartitionName; readonly offset: number };
