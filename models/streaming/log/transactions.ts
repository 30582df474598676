/** A broker's part in transactions: it answers for the coordinator, and writes markers to the partitions that it leads. */
import type { Request } from '../../../src/model/index.js';
import { handled } from '../../messaging/api.js';
import { directoryOf } from '../coordinator/operations.js';
import type { TransactionRequest } from '../coordinator/transactions.js';
import { nameOf, transactionOf } from '../protocol.js';
import { replicate } from './produce.js';
import { costOf } from './storage.js';
import type { Ctx, Replica, State } from './types.js';

/** A marker is not a message, so no publish has its id. */
const MARKER_ID = -1;

/** The names of the counters of transactions. Those that time out are also aborted. */
const COMMITTED = 'transactions committed';
const ABORTED = 'transactions aborted';
const TIMED_OUT = 'transactions timed out';

export function onTransaction(state: State, request: Request, ctx: Ctx): void {
  const { transactions } = state.cluster;
  const given = request.value as TransactionRequest;
  const group = directoryOf(ctx.self, ctx).groups.get(ctx.groupName(request.from))?.coordinator;
  if (group === undefined) ctx.fail(request, 'the sender is not a member of a consumer group');
  else if (request.f === 'init-producer') ctx.ok(request, transactions.init(given.producer, given.timeout!));
  else if (request.f === 'commit-transaction') ctx.ok(request, transactions.commit(given));
  else ctx.ok(request, transactions.addOffsets(given, group, ctx.controlPlane().now()));
  requestMarkers(state, ctx);
}

export function transactionNameOf(request: Request): string | undefined {
  const transaction = transactionOf.of(request);
  return transaction && nameOf(transaction);
}

export function expireTransactions(state: State, ctx: Ctx): void {
  const expired = state.cluster.transactions.expire(ctx.controlPlane().now());
  if (expired === 0) return;
  ctx.count(TIMED_OUT, expired);
  requestMarkers(state, ctx);
}

/** If the message to a leader is lost, or the leader changes, the leader finds the marker at its next heartbeat. */
function requestMarkers(state: State, ctx: Ctx): void {
  const { cluster } = state;
  for (const { transaction, marker, partitions } of cluster.transactions.ended.splice(0)) {
    ctx.count(marker === 'commit' ? COMMITTED : ABORTED);
    if (marker === 'commit') ctx.emit(handled, { broker: ctx.self, committed: nameOf(transaction) });
    for (const name of partitions) {
      const { dueMarkers, leader } = cluster.partitions.get(name)!;
      const timestamp = ctx.wallClock();
      dueMarkers.add({
        id: MARKER_ID,
        key: null,
        value: null,
        timestamp,
        producer: ctx.self,
        send: MARKER_ID,
        transaction,
        marker,
      });
      if (leader === ctx.self) writeMarkers(state, state.replicas.get(name)!, ctx);
      else if (leader !== null) ctx.send(leader, { kind: 'markers', partition: name });
    }
  }
}

/** Each leader appends the markers that are not committed yet. A second marker for a transaction has no effect. */
export function writeMarkers(state: State, replica: Replica, ctx: Ctx): void {
  const { leading, log, partition, epoch } = replica;
  if (partition.dueMarkers.size === 0 || leading === undefined || epoch !== partition.epoch) return;
  const records = [...partition.dueMarkers].filter((marker) => !leading.markers.has(marker));
  if (records.length === 0) return;
  leading.markers = new Set(partition.dueMarkers);
  ctx.serve('throughput', costOf(0, ctx), undefined);
  log.append({ offset: log.end, epoch, records });
  replicate(state, replica, ctx);
}
