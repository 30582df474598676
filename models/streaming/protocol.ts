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
};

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
  readonly maxWait: Duration;
  /** Declares the sender as a reader that may return to offset 0, as {@link PartitionView.retain} does. */
  readonly mayReplay?: boolean;
};

/** The result of `fetch` for each partition. The first batch may begin before `offset`, which is the resolved position. */
export type Fetched = Readonly<
  Record<
    PartitionName,
    | { readonly offset: number; readonly batches: readonly Batch[]; readonly highWatermark: number }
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
