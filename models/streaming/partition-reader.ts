/** Fetches the records of one partition, for models that read a log without a consumer group. */

import {
  type Context,
  MILLISECOND,
  type NamedGroup,
  type NodeId,
  type Process,
  SECOND,
} from '../../src/model/index.js';
import { rule } from '../kit/rule.js';
import type { Fetch, Fetched, LogRecord, Metadata, PartitionName } from './protocol.js';

type Caller = Pick<Context<never>, 'call'>;

// The defaults of Kafka's max.poll.records, fetch.max.wait.ms and retry.backoff.ms.
const RECORDS_MAX = 500;
export const WAIT_MAX = 500 * MILLISECOND;
export const BACKOFF = 100 * MILLISECOND;
const POLICY = { timeout: 2 * SECOND, attempts: 1 };

interface Records {
  /** The offset of the first record. */
  readonly offset: number;
  readonly records: readonly LogRecord[];
  readonly highWatermark: number;
}

/** Requires that the parameter `upstream` names one log. */
export function checkUpstream([log, ...others]: readonly NamedGroup[]) {
  const isLog = log !== undefined && (log.model?.name ?? 'streaming/log') === 'streaming/log';
  return rule(!isLog || others.length > 0, 'upstream', 'exactly one group of the model streaming/log');
}

/** Asks the log for the leader of each partition. Returns `undefined` if the call fails. */
export function* askLeaders(log: readonly NodeId[], ctx: Caller): Process<Metadata['leaders'] | undefined> {
  const found = yield* ctx.call(log, { f: 'metadata' }, POLICY);
  return found.ok ? (found.value as Metadata).leaders : undefined;
}

/** Sends one fetch. After `failed`, the reader should wait for `BACKOFF` and look up the leader again. */
export function* fetchRecords(
  leader: NodeId | null,
  partition: PartitionName,
  from: Fetch['offsets'][PartitionName],
  options: Pick<Fetch, 'maxWait' | 'mayReplay'>,
  ctx: Caller,
): Process<Records | 'out-of-range' | 'failed'> {
  if (leader === null) return 'failed';
  const value: Fetch = { offsets: { [partition]: from }, maxRecords: RECORDS_MAX, ...options };
  const reply = yield* ctx.call(leader, { f: 'fetch', value }, POLICY);
  const fetched = reply.ok ? (reply.value as Fetched)[partition] : undefined;
  if (fetched === undefined) return 'failed';
  if ('error' in fetched) return fetched.error === 'out-of-range' ? 'out-of-range' : 'failed';
  const { offset, batches, highWatermark } = fetched;
  const records = batches.flatMap((batch) => batch.records.slice(Math.max(0, offset - batch.offset)));
  return { offset, records, highWatermark };
}
