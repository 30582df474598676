/** Fetches records from the leaders of a consumer's partitions, as far ahead of the handlers as `fetchAhead` allows. */
import { MILLISECOND, type NodeId, type Process, SECOND } from '../../../src/model/index.js';
import { visibleIn } from '../partition-reader.js';
import type { Fetch, Fetched, Metadata } from '../protocol.js';
import { WAITED } from './defaults.js';
import { tellLater, uncommitted } from './membership.js';
import { type Chunk, type Ctx, type Lane, offsetIn, type State } from './types.js';

/** Kafka's `retry.backoff.ms`. */
const RETRY_BACKOFF = 100 * MILLISECOND;
/** The time that a broker gets for a response, in addition to `fetchMaxWait`. */
export const RESPONSE_TIMEOUT = 5 * SECOND;
/** With `on-fetch`, a consumer stops fetching from a partition once it holds this many of its batches. */
const TAKEN_MAX = 100_000;
/** librdkafka's `queued.min.messages`. */
const QUEUED_MAX = 100_000;

/** Starts one fetch per leader for the partitions that have room for more records. */
export function startFetches(state: State, lanes: readonly Lane[], ctx: Ctx): void {
  let byLeader: Map<NodeId, number[]> | undefined;
  const { fetchAhead, commitOffsets } = ctx.params;
  if (fetchAhead === 'one-queue' && commitOffsets !== 'on-fetch' && queued(lanes) >= QUEUED_MAX) return;
  for (const lane of fetchAhead === 'by-broker' ? ofIdleBrokers(state) : lanes) {
    if (!lane.isOwned || lane.isFetching) continue;
    const isEager = commitOffsets === 'on-fetch' || (fetchAhead === 'one-queue' && lane.phase !== 'delayed');
    const room = isEager ? TAKEN_MAX : lane.phase === 'busy' ? 2 : 1;
    if (lane.chunks.length - (isFilling(lane, ctx) ? 1 : 0) >= room) continue;
    const leader = state.leaders[lane.name] ?? null;
    if (leader === null) {
      if (!state.isAskingForLeaders) ctx.after(0, { kind: 'find-leaders' });
      state.isAskingForLeaders = true;
      continue;
    }
    lane.isFetching = true;
    byLeader ??= new Map();
    if (!byLeader.has(leader)) byLeader.set(leader, []);
    byLeader.get(leader)!.push(lane.index);
  }
  if (byLeader === undefined) return;
  for (const [leader, lanes] of byLeader) ctx.after(0, { kind: 'fetch', leader, lanes });
}

/** The number of offsets that are fetched but not processed, except in paused partitions. */
function queued(lanes: readonly Lane[]): number {
  let sum = 0;
  for (const { chunks, fetchAt, phase } of lanes)
    if (chunks.length > 0 && phase !== 'delayed' && typeof fetchAt === 'number')
      sum += fetchAt - offsetIn(chunks[0]!, chunks[0]!.done);
  return sum;
}

/**
 * The lanes of the brokers whose records are all processed. The order in which KafkaJS takes the partitions of a response
 * is not known, so the one that has waited longest comes first.
 */
function ofIdleBrokers({ lanes, leaders }: State): readonly Lane[] {
  const isAtWork = ({ isFetching, chunks, phase }: Lane) =>
    isFetching || (chunks.length > 0 && phase !== 'delayed');
  const busy = new Set(lanes.filter(isAtWork).flatMap(({ name }) => leaders[name] ?? []));
  return lanes.filter(({ name }) => !busy.has(leaders[name]!)).sort((a, b) => a.polledAt - b.polledAt);
}

export function* findLeaders(state: State, ctx: Ctx): Process {
  const result = yield* ctx.call(ctx.params.log, { f: 'metadata' }, state.toAnyBroker);
  if (result.ok) state.leaders = (result.value as Metadata).leaders;
  startFetches(state, state.lanes, ctx);
  yield* ctx.sleep(RETRY_BACKOFF);
  state.isAskingForLeaders = false;
}

export function* fetchFrom(state: State, leader: NodeId, indices: readonly number[], ctx: Ctx): Process {
  const { maxPollRecords, fetchMaxWait, autoOffsetReset, isolationLevel, fetchAhead } = ctx.params;
  const lanes = indices.map((index) => state.lanes[index]!).filter(({ isFetching }) => isFetching);
  const epochs = lanes.map(({ epoch }) => epoch);
  const offsets: Record<string, Lane['fetchAt']> = {};
  for (const { name, fetchAt } of lanes) offsets[name] = fetchAt;
  const value: Fetch = {
    offsets,
    maxRecords: maxPollRecords,
    isPerPartition: fetchAhead === 'by-broker',
    maxWait: fetchMaxWait,
    isolation: isolationLevel,
  };
  const result = yield* ctx.call(leader, { f: 'fetch', value }, state.toLeader);
  for (let i = 0; i < lanes.length; i++) {
    const lane = lanes[i]!;
    if (lane.epoch !== epochs[i]) continue;
    lane.isFetching = false;
    const part = result.ok ? (result.value as Fetched)[lane.name] : NOT_LEADER;
    if (part === undefined || lane.fetchAt !== offsets[lane.name]) continue;
    if (!('error' in part)) receive(state, lane, part, ctx);
    else if (part.error === 'not-leader') state.leaders = { ...state.leaders, [lane.name]: null };
    else {
      ctx.count('offset resets');
      lane.fetchAt = autoOffsetReset;
    }
  }
}

const NOT_LEADER = { error: 'not-leader' } as const;

function receive(state: State, lane: Lane, part: Parameters<typeof visibleIn>[0], ctx: Ctx): void {
  const { offset } = part;
  const { commitOffsets, commitBy } = ctx.params;
  if (lane.fetchAt === 'latest') lane.progress.reset(offset);
  if (lane.chunks.length === 0) lane.progress.fetched(offset, ctx);
  const { records, offsets, end } = visibleIn(part);
  if (records.length > 0) enqueue(lane, { offset, records, offsets, serial: ++state.fetches, done: 0 }, ctx);
  lane.fetchAt = end;
  lane.progress.positions.set(ctx.self, lane.fetchAt);
  if (records.length === 0) return;
  if (commitOffsets === 'before-work' || commitOffsets === 'on-fetch')
    for (const [i, { id }] of records.entries()) lane.progress.atRisk.set(id, offsets?.[i] ?? offset + i);
  if (commitOffsets === 'on-fetch') {
    lane.stored = lane.fetchAt;
    if (commitBy !== 'timer') tellLater(state, 'commit-offsets', uncommitted([lane]), ctx);
  }
  if (lane.phase === 'idle') makeReady(state, lane, ctx);
}

/** With `processBy: batch`, the size of a poll matters, so a poll that has not begun takes the records of later fetches. */
function isFilling({ chunks, phase }: Lane, { params }: Ctx): boolean {
  if (params.processBy === 'record' || chunks.length <= (phase === 'busy' ? 1 : 0)) return false;
  const { records, done } = chunks.at(-1)!;
  return done === 0 && records.length < params.maxPollRecords;
}

/** Divides fetched records into polls. */
function enqueue(lane: Lane, fetched: Chunk, ctx: Ctx): void {
  const { maxPollRecords } = ctx.params;
  const all = isFilling(lane, ctx) ? joined(lane.chunks.pop()!, fetched) : fetched;
  for (let from = 0; from < all.records.length; from += maxPollRecords)
    lane.chunks.push({
      offset: offsetIn(all, from),
      records: all.records.slice(from, from + maxPollRecords),
      offsets: all.offsets?.slice(from, from + maxPollRecords),
      serial: all.serial,
      done: 0,
    });
}

const joined = (...chunks: readonly [Chunk, Chunk]): Chunk => ({
  ...chunks[0],
  records: chunks.flatMap(({ records }) => records),
  offsets: chunks.flatMap((chunk) => chunk.records.map((_, i) => offsetIn(chunk, i))),
});

export function makeReady({ ready, busy }: State, lane: Lane, ctx: Ctx): void {
  lane.phase = lane.chunks.length > 0 ? 'ready' : 'idle';
  if (lane.phase === 'idle') return;
  if (busy + ready.length >= ctx.params.handlers) ctx.count(WAITED);
  if (ctx.params.fetchAhead !== 'one-queue') return void ready.push(lane);
  const { serial } = lane.chunks[0]!;
  ready.splice(ready.findLastIndex(({ chunks }) => (chunks[0]?.serial ?? 0) < serial) + 1, 0, lane);
}
