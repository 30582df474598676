/** Operations from other members wait in one queue, and each takes `applyTime` before it is delivered. */
import type { Arrived, Ctx, Op, State } from './types.js';
import { seenOf } from './version-vector.js';

/** Queues the operations that are new to this member. Returns false if the message can be handled immediately. */
export function queueForReplay(state: State, message: Arrived<'ops'>, ctx: Ctx): boolean {
  if (ctx.params.applyTime.isZero) return false;
  const { seen, replaying } = state;
  const fresh = message.ops.filter(({ stamp }) => stamp.number > seenOf(seen, stamp.origin));
  const unqueued = fresh.filter((op) => !replaying.has(opIdOf(op)));
  for (const op of unqueued) {
    replaying.add(opIdOf(op));
    // Only the last operation of a batch requests the next batch.
    const of = { ...message, ops: [op], again: message.again && op === unqueued.at(-1) };
    ctx.serve('replay', ctx.params.applyTime(), { kind: 'replayed', of });
  }
  return fresh.length > 0;
}

export const opIdOf = ({ stamp }: Op): string => `${stamp.origin}/${stamp.number}`;
