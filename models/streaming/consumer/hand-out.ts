/**
 * What a poll hands to the application with `commitOffsets: before-work`. These records count as consumed, so the
 * timer can commit them before their work has begun (measured with librdkafka 2.14.1).
 */
import { type Ctx, type Lane, offsetIn, type State } from './types.js';

/** Whether a poll takes the oldest records of one queue, whichever fetch and partition they are from. */
export const pollsQueue = ({ params }: Ctx): boolean =>
  params.fetchAhead === 'one-queue' &&
  params.commitOffsets === 'before-work' &&
  params.commitBy === 'timer' &&
  params.pollAfter === 'batch' &&
  params.processBy === 'record';

/** Stores the offsets of a poll that begins with the record at `offset` in this lane. */
export function handOut(state: State, lane: Lane, offset: number, ctx: Ctx): void {
  const { commitBy, pollAfter } = ctx.params;
  const chunk = lane.chunks[0]!;
  const isWhole = commitBy === 'batch' || (commitBy === 'timer' && pollAfter === 'batch' && !pollsQueue(ctx));
  lane.stored = (isWhole ? offsetIn(chunk, chunk.records.length - 1) : offset) + 1;
  if (!pollsQueue(ctx)) return;
  lane.polledAt = ctx.monotonicClock();
  takeFromQueue(state, ctx.params.maxPollRecords - 1, lane.polledAt);
}

/** Retry topics are left out, because their records become due one by one. */
function takeFromQueue({ lanes }: State, count: number, now: number): void {
  const queue = lanes
    .filter(({ progress }) => progress.route.delay === 0)
    .flatMap((lane) => lane.chunks.slice(0, count + 1).map((chunk) => ({ lane, chunk })))
    .sort((a, b) => a.chunk.serial - b.chunk.serial);
  let left = count;
  for (const { lane, chunk } of queue)
    for (let i = chunk.done; i < chunk.records.length && left > 0; i++) {
      if (offsetIn(chunk, i) < (lane.stored ?? 0)) continue;
      lane.stored = offsetIn(chunk, i) + 1;
      lane.polledAt = now;
      left--;
    }
}

/** Whether the lane's next record belongs to a poll of the queue that is in progress. A failure ends that poll. */
export const isHandedOut = ({ chunks, stored = 0, failures }: Lane, ctx: Ctx): boolean =>
  pollsQueue(ctx) &&
  chunks.length > 0 &&
  offsetIn(chunks[0]!, chunks[0]!.done) < stored &&
  !failures.has(offsetIn(chunks[0]!, chunks[0]!.done));
