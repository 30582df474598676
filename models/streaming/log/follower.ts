/** The follower's side of replication: it fetches from the leader, and truncates its log where the two differ. */
import { costOf, flush, storedEnd } from './storage.js';
import { endOf } from './stored-log.js';
import type { Ctx, Diverged, Follow, Records, Replica, State } from './types.js';

/** Asks the leader for the records after the end of the log. The request also confirms the records up to there. */
export function follow({ cluster }: State, replica: Replica, ctx: Ctx): void {
  const { partition, leader, epoch, round, log } = replica;
  if (leader === null || leader === ctx.self || replica.isStoring) return;
  if (storedEnd(replica, ctx) < log.end) return void flush([replica], ctx);
  const { starts, phase } = cluster.brokers.get(ctx.self)!;
  if (phase !== 'running') return;
  const { end, lastEpoch } = log;
  ctx.send(leader, { kind: 'follow', partition: partition.name, epoch, starts, round, end, lastEpoch });
}

/** Returns the replica that sent this request, or `undefined` if the request is outdated. */
function waitingFor(state: State, { partition, starts, round }: Follow, ctx: Ctx): Replica | undefined {
  const replica = state.replicas.get(partition)!;
  return round === replica.round && starts === state.cluster.brokers.get(ctx.self)!.starts
    ? replica
    : undefined;
}

export function onRecords(state: State, records: Records, ctx: Ctx): void {
  const replica = waitingFor(state, records.to, ctx);
  if (replica === undefined) return;
  const { to, batches, highWatermark } = records;
  const { kind, partition, epoch, starts, end, lastEpoch } = to;
  const cost = costOf(endOf(batches.at(-1)!) - batches[0]!.offset, ctx);
  // Advance the round now, so that a second response to a resent request is ignored.
  ctx.serve('throughput', cost, {
    kind: 'store',
    to: { kind, partition, epoch, starts, round: ++replica.round, end, lastEpoch },
    batches,
    highWatermark,
  });
  replica.isStoring = true;
}

export function onStore(state: State, { to, batches, highWatermark }: Records, ctx: Ctx): void {
  const replica = waitingFor(state, to, ctx);
  if (replica === undefined) return;
  const { log } = replica;
  const { offset } = batches[0]!;
  // There is a gap if the leader has deleted the records that come next.
  if (offset < log.end) log.truncate(offset);
  if (offset !== log.end) log.restartAt(offset);
  for (const batch of batches) log.append(batch);
  log.highWatermark = Math.max(log.highWatermark, Math.min(highWatermark, log.end));
  replica.isStoring = false;
  state.updated = replica;
  follow(state, replica, ctx);
}

export function onDiverged(state: State, { to, epoch, end }: Diverged, ctx: Ctx): void {
  const replica = waitingFor(state, to, ctx);
  if (replica === undefined) return;
  const { log } = replica;
  log.truncate(ctx.params.flaw === 'kip-279' ? end : Math.min(end, log.endOfEpoch(epoch).end));
  ctx.sometimes('a follower truncates its log');
  replica.round++;
  follow(state, replica, ctx);
}
