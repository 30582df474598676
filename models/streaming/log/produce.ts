/** Handles publishes at the leader: batches them, deduplicates them and appends them to the log. */
import type { Request } from '../../../src/model/index.js';
import { eventTime, type LogRecord, transactionOf } from '../protocol.js';
import { acknowledge, advance, feed } from './leader.js';
import type { Partition } from './partition.js';
import type { PublishId } from './publish-index.js';
import { costOf, flush, storedEnd } from './storage.js';
import { TransactionIndex } from './transaction-index.js';
import type { Append, Ctx, Publish, Replica, State } from './types.js';

/** The ids of calls are unique in a run, but the administrator numbers its requests separately. */
const PRODUCER_RANGE = 65_536;

export const isIdempotent = ({ params }: Ctx): boolean => params.idempotence && params.requiredAcks === 'all';

/**
 * Returns an id that is the same for all attempts of one send (KIP-98). A producer that sends a message again, for
 * example after a restart or for a repeated request, makes a new publish, which idempotence does not recognise.
 */
export const publishOf = ({ send, producer }: LogRecord): PublishId =>
  send * PRODUCER_RANGE + (producer % PRODUCER_RANGE);

export function onPublish(state: State, request: Request, ctx: Ctx): void {
  const { cluster } = state;
  const { requiredAcks, linger, batchSize, recordSize } = ctx.params;
  const topic = cluster.topicOf(request.f);
  if (topic === undefined)
    return void ctx.fail(request, `there is no topic ${request.f}`, { kind: 'permanent' });
  const partition = cluster.partitionFor(topic, request) ?? spread(topic, request);
  const replica = state.replicas.get(partition.name);
  if (replica?.leading === undefined) return void ctx.redirect(request, partition.leader ?? undefined);
  if (requiredAcks === 'all' && !partition.hasEnoughInSync)
    return void ctx.fail(request, 'not enough in-sync replicas');
  if (requiredAcks === '0') ctx.ok(request, null);
  const { open, closed } = replica.leading;
  const { operationSeed: id, key = null, value = null, from: producer } = request;
  const timestamp = eventTime.of(request) ?? ctx.wallClock() - ctx.params.eventAge();
  const record = { id, key, value, timestamp, producer, send: request.firstId ?? request.id };
  const transaction = transactionOf.of(request);
  open.push({ request, record: transaction === undefined ? record : { ...record, transaction } });
  if (linger === 0 || (open.length + 1) * recordSize > batchSize) closeBatch(replica, ctx);
  else if (open.length === 1)
    ctx.after(linger, { kind: 'linger', partition: partition.name, epoch: replica.epoch, closed });
}

/**
 * Chooses the partition for a record without a key. Retries get the same partition, so that they can be deduplicated.
 */
const spread = (topic: readonly Partition[], { operationSeed }: Request): Partition =>
  topic[operationSeed % topic.length]!;

export function closeBatch({ leading, partition, epoch }: Replica, ctx: Ctx): void {
  const publishes = leading!.open;
  leading!.open = [];
  leading!.closed++;
  ctx.serve('throughput', costOf(publishes.length, ctx), {
    kind: 'append',
    partition: partition.name,
    epoch,
    publishes,
  });
}

export function onAppend(state: State, { partition: name, epoch, publishes: all }: Append, ctx: Ctx): void {
  const replica = state.replicas.get(name)!;
  const { leading, log, partition } = replica;
  if (leading === undefined || replica.epoch !== epoch) return void turnAway(all, replica, ctx);
  const publishes = all.some(isTransactional)
    ? all.filter((each) => admit(state, partition, each, ctx))
    : all;
  const records: LogRecord[] = [];
  const deduplicates = isIdempotent(ctx);
  const offsets = publishes.map(({ record }) => {
    const offset = log.end + records.length;
    if (deduplicates) {
      const id = publishOf(record);
      const { freed } = partition;
      const earlier = leading.appended.offsetOf(id) ?? freed[0].offsetOf(id) ?? freed[1].offsetOf(id);
      if (earlier !== undefined) return earlier;
      leading.appended.add(id, offset);
    }
    records.push(record);
    return offset;
  });
  // The copy has no spare capacity, and a log keeps many batches of one record.
  if (records.length > 0) log.append({ offset: log.end, epoch, records: records.slice() });
  ctx.measure('batch-size', publishes.length);
  const waiting = { end: log.end, requests: publishes.map(({ request }) => request), offsets };
  if (ctx.params.requiredAcks === 'all') leading.unacknowledged.push(waiting);
  else acknowledge(state, replica, waiting, ctx);
  replicate(state, replica, ctx);
}

/** Called after the leader has appended a batch. */
export function replicate(state: State, replica: Replica, ctx: Ctx): void {
  if (storedEnd(replica, ctx) < replica.log.end) flush([replica], ctx);
  for (const [node, follower] of replica.leading!.followers) feed(replica, node, follower, ctx);
  advance(state, replica, ctx);
}

const isTransactional = ({ record }: Publish): boolean => record.transaction !== undefined;

/** Refuses a record whose transaction has ended. No marker would follow it, so it would block readers for ever. */
function admit({ cluster }: State, partition: Partition, { request, record }: Publish, ctx: Ctx): boolean {
  if (record.transaction === undefined) return true;
  partition.transactions ??= new TransactionIndex();
  if (cluster.transactions.addPartition(record.transaction, partition.name, ctx.controlPlane().now()))
    return true;
  ctx.fail(request, 'the producer was fenced', { kind: 'permanent' });
  return false;
}

/** Redirects the producers of publishes that were not appended to the new leader. */
export function turnAway(publishes: readonly Publish[], { partition }: Replica, ctx: Ctx): void {
  if (ctx.params.requiredAcks === '0') return;
  for (const { request } of publishes) ctx.redirect(request, partition.leader ?? undefined);
}
