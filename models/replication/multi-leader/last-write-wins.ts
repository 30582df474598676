/**
 * Last-write-wins conflict resolution (Johnson and Thomas, "The maintenance of duplicate databases", RFC 677, 1975).
 * A write carries the whole value, and the write with the later timestamp is kept.
 *
 * The other write is lost, although it was acknowledged. With skewed wall clocks, a write can even lose to an earlier
 * write that it had read.
 */
import type { Json, RequestSpec } from '../../../src/model/index.js';
import { isLater, mergeLww } from '../crdt/lww-register.js';
import { changed, emptyOf } from './plain.js';
import type { Loss, Prepared, Resolution, Ticket } from './resolution.js';
import type { Op, Params } from './types.js';
import { includes } from './version-vector.js';

/** The write with the latest timestamp so far. Its `effect` holds the value of the key. */
type Winner = Op | undefined;

export function lastWriteWins(object: Params['object']): Resolution<Winner, Json> {
  const read = (winner: Winner): Json => (winner === undefined ? emptyOf(object) : (winner.effect as Json));
  return {
    empty: undefined,
    prepare: (winner: Winner, request: RequestSpec, { random }: Ticket): Prepared<Json> =>
      changed(object, read(winner), request, random),
    apply: (winner: Winner, op: Op): Winner => mergeLww(winner, op),
    read,
    loss: lossOf,
  };
}

/** Returns which of the two writes is lost, if any. */
function lossOf(winner: Winner, op: Op): Loss | undefined {
  if (winner === undefined) return undefined;
  const [won, lost] = isLater(op.stamp, winner.stamp) ? [op, winner] : [winner, op];
  return includes(won.deps, lost.stamp) ? undefined : { lost, hadSeenWinner: includes(lost.deps, won.stamp) };
}
