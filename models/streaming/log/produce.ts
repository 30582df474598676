/** Handles publishes at the leader: batches them, deduplicates them and appends them to the log. */
import type { Request } from '../../../src/model/index.js';
import { eventTime, type LogRecord } from '../protocol.js';
import { acknowledge, advance, feed } from './leader.js';
import type { Partition } from './partition.js';
import { costOf, flush, storedEnd } from './storage.js';
import type { Append, Ctx, Publish, Replica, State } from './types.js';

/** A client's operation ids are consecutive, so each producer's ids get a large offset. The sum stays below 2^53. */
const [ID_RANGE, PRODUCER_STEP] = [4_503_599_627_370_496, 1_099_511_627_689];

export const isIdempotent = ({ params }: Ctx): boolean => params.idempotence && params.requiredAcks === 'all';

/** Returns an id that is the same for all attempts of one publish by one producer. */
export const publishOf = ({ id, producer }: LogRecord): number =>
  (id % ID_RANGE) + (producer % 4096) * PRODUCER_STEP;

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
  open.push({ request, record: { id, key, value, timestamp, producer } });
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

export function onAppend(state: State, { partition: name, epoch, publishes }: Append, ctx: Ctx): void {
  const replica = state.replicas.get(name)!;
  const { leading, log, partition } = replica;
  if (leading === undefined || replica.epoch !== epoch) return void turnAway(publishes, replica, ctx);
  const records: LogRecord[] = [];
  const deduplicates = isIdempotent(ctx);
  const offsets = publishes.map(({ record }) => {
    const offset = log.end + records.length;
    if (deduplicates) {
      const id = publishOf(record);
      const earlier = leading.appended.get(id) ?? partition.freed[0].get(id) ?? partition.freed[1].get(id);
      if (earlier !== undefined) return earlier;
      leading.appended.set(id, offset);
    }
    records.push(record);
    return offset;
  });
  if (records.length > 0) log.append({ offset: log.end, epoch, records });
  ctx.measure('batch-size', publishes.length);
  const waiting = { end: log.end, requests: publishes.map(({ request }) => request), offsets };
  if (ctx.params.requiredAcks === 'all') leading.unacknowledged.push(waiting);
  else acknowledge(state, replica, waiting, ctx);
  if (storedEnd(replica, ctx) < log.end) flush([replica], ctx);
  for (const [node, follower] of leading.followers) feed(replica, node, follower, ctx);
  advance(state, replica, ctx);
}

/** Redirects the producers of publishes that were not appended to the new leader. */
export function turnAway(publishes: readonly Publish[], { partition }: Replica, ctx: Ctx): void {
  if (ctx.params.requiredAcks === '0') return;
  for (const { request } of publishes) ctx.redirect(request, partition.leader ?? undefined);
}
