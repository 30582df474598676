/** The poll loop: it gives batches to handlers, and runs the service's steps for each record. */
import type { CallResult, Process, Request } from '../../../src/model/index.js';
import { perform } from '../../kit/service.js';
import { delivering, handled } from '../../messaging/api.js';
import { ownRequestId } from '../partition-reader.js';
import { type LogRecord, transactionOf } from '../protocol.js';
import { makeReady, startFetches } from './fetch.js';
import { handOut, isHandedOut, pollsQueue } from './hand-out.js';
import { isMember, poll, tell, tellLater, uncommitted } from './membership.js';
import { abort, callerIn, commit } from './transaction.js';
import { type Ctx, type Lane, offsetIn, type State } from './types.js';

/** Lanes use session numbers from this value upwards, so that they do not collide with client sessions. */
const SESSIONS_FROM = 1e12;
const LANES_MAX = 1e5;
/** The number of lanes of all nodes. The ids and sessions of concurrent records of a lane differ by multiples of it. */
const SLOTS_MAX = 1e10;

/** The names of the counters of failed deliveries begin with this text, and end with the error. */
const FAILED_WITH = 'deliveries that failed with: ';

/** Starts all polls, fetches and handlers that can run now. Call this function after each change of the state. */
export function proceed(state: State, ctx: Ctx): void {
  const { ready } = state;
  const isDetached = ctx.params.commitOffsets === 'on-fetch';
  if (
    state.due !== undefined &&
    !state.hasLeft &&
    ((state.busy === 0 && indexInPoll(ready, ctx) < 0) || isDetached)
  ) {
    poll(state, ctx);
    // The first round of an incremental rebalance has revoked partitions, so the second can begin.
    if (state.due === 'join' && !state.isJoining) poll(state, ctx);
  }
  while (ready.length > 0 && state.busy < ctx.params.handlers) {
    const next = state.due === undefined || isDetached ? 0 : indexInPoll(ready, ctx);
    if (next < 0) break;
    const lane = next === 0 ? ready.shift()! : ready.splice(next, 1)[0]!;
    lane.phase = 'idle';
    if (lane.chunks.length === 0 || !isDue(lane, ctx)) continue;
    lane.phase = 'busy';
    if (!isHandedOut(lane, ctx)) lane.polledAt = ctx.monotonicClock();
    state.busy++;
    deliver(state, lane, ctx);
  }
  startFetches(state, state.lanes, ctx);
}

/** The application finishes the records that it has been handed before it takes part in a rebalance. */
const indexInPoll = (ready: readonly Lane[], ctx: Ctx): number =>
  ready.findIndex((lane) => isHandedOut(lane, ctx));

/**
 * Processes a record of the lane's first chunk. With `processBy: batch`, the first record starts the others, and the
 * last one to finish completes all of them.
 */
export function* handle(state: State, lane: Lane, index: number, request: Request, ctx: Ctx): Process {
  const { commitOffsets, commitBy, processBy, log } = ctx.params;
  const { transaction, progress, results } = lane;
  const chunk = lane.chunks[0]!;
  const offset = offsetIn(chunk, index);
  const isFirst = index === chunk.done;
  if (isFirst) {
    if (processBy === 'record') lane.handler = (yield* ctx.acquire('handlers'))!;
    lane.startedAt = ctx.controlPlane().now();
    // The records of a retry topic become due one by one.
    lane.size = processBy === 'batch' && progress.route.delay === 0 ? chunk.records.length - index : 1;
    lane.running = lane.size;
  }
  if (commitOffsets === 'before-work' && (lane.stored ?? 0) <= offset) {
    handOut(state, lane, offset, ctx);
    if (commitBy !== 'timer' && !(yield* tell(state, 'commit-offsets', uncommitted([lane]), ctx))) {
      lane.stored = undefined;
      yield* ctx.sleep(ctx.params.backoff);
      freeHandler(lane, 'cancelled', ctx);
      return release(state, lane, ctx);
    }
  }

  progress.started(offset, chunk.records[index]!, ctx);
  ctx.emit(handled, { broker: log[0]!, request });
  if (isFirst) for (let i = 1; i < lane.size; i++) deliver(state, lane, ctx, i);
  const result = yield* perform(
    request,
    ctx,
    processBy === 'record',
    transaction && callerIn(transaction, ctx),
  );
  results[index - chunk.done] = result;
  if (!result.ok && !transaction?.hasFailed) lane.failures.set(offset, (lane.failures.get(offset) ?? 0) + 1);
  ctx.emit(handled, { broker: log[0]!, request, result });
  if (--lane.running > 0) return;
  const goesOn = yield* complete(state, lane, ctx);
  freeHandler(lane, 'finished', ctx);
  if (goesOn) deliver(state, lane, ctx);
  else release(state, lane, ctx);
}

/**
 * A handler is also occupied while it waits for a commit, or for the backoff after a failure.
 *
 * Polls shrink with the load, so a handler of batches is nearly always busy. As for a `batch` step, its utilisation is
 * therefore not its busy time: a poll is charged in the proportion in which it is full.
 */
function freeHandler(
  { handler, startedAt, size, progress }: Lane,
  how: 'finished' | 'cancelled',
  ctx: Ctx,
): void {
  const busy = ctx.controlPlane().now() - startedAt;
  if (handler !== undefined) {
    ctx.release('handlers', handler, how);
    progress.occupied(busy);
    return;
  }
  const charged = progress.route.delay > 0 ? busy : Math.round((busy * size) / ctx.params.maxPollRecords);
  const meter = ctx.meter({ name: 'handlers', capacity: ctx.params.handlers });
  meter.offered(size);
  if (how === 'finished') meter.completed(size);
  else meter.rejected(size);
  meter.held(charged, ctx.name(ctx.self));
  progress.occupied(charged);
}

/**
 * Acts on the results in the order of their records. The records after one that must be retried are repeated too.
 * Returns whether the handler goes on to the next record without a poll.
 */
function* complete(state: State, lane: Lane, ctx: Ctx): Process<boolean> {
  const { commitOffsets, commitBy, pollAfter, heartbeats, heartbeat } = ctx.params;
  const { transaction, progress, failures } = lane;
  const chunk = lane.chunks[0]!;
  let next = 0;
  let hasGivenUp = false;
  for (let i = 0; i < lane.size; i++) {
    const offset = offsetIn(chunk, chunk.done);
    const record = chunk.records[chunk.done]!;
    const result = lane.results[i]!;
    const isDone = result.ok && !transaction?.hasFailed;
    const outcome = isDone ? 'done' : yield* afterFailure(state, lane, offset, record, result, ctx);
    if (outcome === 'retry') return false;
    hasGivenUp ||= !isDone;
    progress.finished(offset, record, outcome, ctx);
    chunk.done++;
    next = offset + 1;
    if (commitOffsets === 'after-work') lane.stored = next;
  }
  const isLast = chunk.done === chunk.records.length;
  if (isLast) lane.chunks.shift();
  if (commitOffsets === 'after-work') {
    if (commitBy === 'record') yield* tell(state, 'commit-offsets', uncommitted([lane]), ctx);
    else if (commitBy === 'batch' && isLast) tellLater(state, 'commit-offsets', uncommitted([lane]), ctx);
  }
  if (
    heartbeats === 'between-records' &&
    isMember(state) &&
    ctx.monotonicClock() - state.heartbeatAt >= heartbeat
  )
    yield* tell(state, 'heartbeat', {}, ctx);
  if (pollAfter === 'record') lane.polledAt = ctx.monotonicClock();
  const endsPoll = pollAfter === 'record' || (pollsQueue(ctx) && !isHandedOut(lane, ctx));
  const polls = isLast || (endsPoll && state.due !== undefined) || progress.route.delay > 0;
  // A record that was given up is committed at once, so that a later failure does not bring it back.
  if (transaction !== undefined && (polls || commitBy === 'record' || hasGivenUp))
    yield* commit(state, lane, next, ctx);
  if (failures.size > 0 && lane.transaction === undefined)
    for (const offset of failures.keys()) if (offset < next) failures.delete(offset);
  return !polls && lane.chunks[0] === chunk;
}

/**
 * Starts a process for the lane's first record, or for the one `ahead` of it. Each delivery is a new request, so its
 * calls do not count as retries.
 */
function deliver(state: State, lane: Lane, ctx: Ctx, ahead = 0): void {
  const chunk = lane.chunks[0]!;
  const index = chunk.done + ahead;
  const offset = offsetIn(chunk, index);
  const { id, key, value } = chunk.records[index]!;
  if (ctx.params.commitOffsets === 'in-transaction')
    lane.transaction ??= { id: state.producers.pop()!, from: offset, hasFailed: false };
  const meta = delivering({ id, redelivered: lane.progress.hasStarted(offset) });
  const request: Request = {
    kind: 'request',
    from: ctx.self,
    id: ownRequestId(ctx.self, lane.index) - ahead * SLOTS_MAX,
    f: lane.progress.route.operation,
    key,
    value,
    session: SESSIONS_FROM + ctx.self * LANES_MAX + lane.index + ahead * SLOTS_MAX,
    sequence: ++state.group.serial,
    operationSeed: id,
    meta: lane.transaction === undefined ? meta : transactionOf.set(lane.transaction.id, meta),
  };
  ctx.after(0, { kind: 'record', lane: lane.index, index, request });
}

function release(state: State, lane: Lane, ctx: Ctx): void {
  state.busy--;
  resume(state, lane, ctx);
}

export function resume(state: State, lane: Lane, ctx: Ctx): void {
  makeReady(state, lane, ctx);
  proceed(state, ctx);
}

/** If the first record of a retry topic is not due yet, its partition pauses without occupying a handler. */
function isDue(lane: Lane, ctx: Ctx): boolean {
  const { records, done } = lane.chunks[0]!;
  const { delay } = lane.progress.route;
  const left = delay === 0 ? 0 : Math.ceil(records[done]!.timestamp + delay - ctx.wallClock());
  if (left <= 0) return true;
  lane.phase = 'delayed';
  ctx.after(left, { kind: 'resume', lane: lane.index });
  return false;
}

/**
 * Decides what happens to a record that has failed. A negative response is final, so the record then skips its
 * remaining deliveries and the retry topics. A failed transaction does not count against the record.
 */
function* afterFailure(
  state: State,
  lane: Lane,
  offset: number,
  { id, key, value }: LogRecord,
  result: CallResult,
  ctx: Ctx,
): Process<'retry' | 'moved' | 'given up'> {
  const { maxDeliveries, backoff, retryTopics = [], retryDelays, deadLetterTopic, log } = ctx.params;
  const isFinal = !result.ok && result.status === 'no';
  const { transaction } = lane;
  if (!transaction?.hasFailed && (isFinal || lane.failures.get(offset)! >= maxDeliveries)) {
    const retryTopic = isFinal ? undefined : lane.progress.route.retryTopic;
    const topic = retryTopic ?? deadLetterTopic;
    if (topic === undefined) {
      ctx.emit(handled, { broker: log[0]!, skipped: id });
      ctx.count('records skipped');
      return 'given up';
    }
    const request = { f: topic, key, value, meta: delivering({ id, redelivered: true }) };
    if ((yield* (transaction ? callerIn(transaction, ctx) : ctx).call(log, request)).ok) {
      ctx.count(retryTopic === undefined ? 'dead letters' : 'records retried later');
      if (retryTopic !== undefined) {
        const delay = retryDelays[retryTopics.indexOf(retryTopic)]!;
        ctx.countDeferred(ctx.self, lane.progress.route.operation, delay);
        return 'moved';
      }
      state.group.dead.push(id);
      return 'given up';
    }
  }
  lane.progress.blocked(ctx.controlPlane().now());
  if (!result.ok) ctx.count(`${FAILED_WITH}${result.error}`);
  if (transaction !== undefined) yield* abort(state, lane, ctx);
  yield* ctx.sleep(backoff);
  return 'retry';
}
