/**
 * Outages: periods in which operations were in progress but none succeeded.
 *
 * This file computes them from the whole history of a run, and `record/outages.ts` during the run. Times are in ns.
 *
 * Definitions:
 * - A success is `ok`, `no` or a fallback response. An outage lies between two consecutive successes. It begins at the
 *   first success or at the start of the next operation, whichever is later. It ends at the second success or at the
 *   end of the run.
 * - An operation is in progress from its intended start (`intendedAt`, else `invokedAt`) until its client receives a
 *   response or gives up.
 * - A pause, in which no operation is in progress, shows neither an outage nor a recovery. It is part of an outage only
 *   if the next operation also fails, or waits for longer than the pause lasted. Otherwise the last failure ends it.
 * - An operation is ignored if one that started later succeeded sooner, because its delay may be due to one lost message.
 * - The time before the first success is start-up and counts only after the first fault. If no operation succeeds, the
 *   outage lasts from the first operation to the end.
 * - Only the time between the end of the warm-up and the scenario's duration counts.
 */

import type { Instant } from '../../kernel/time.js';
import { hasResponse, type Operation } from '../history/history.js';
import type { Outage } from '../run-record.js';

export type { Outage };

/** The times from a request to the next success, in order. They include pauses and the start-up. */
export function findGaps(operations: readonly Operation[], endedAt: Instant): readonly Outage[] {
  const from = new Float64Array(operations.map(startOf));
  const to = new Float64Array(operations.map((operation) => endOf(operation, endedAt)));
  const witnesses = orderBy(from);
  const successes = orderBy(to).filter((i) => hasResponse(operations[i]!));
  const gaps: Outage[] = [];
  let last = -1;
  let overtaken = -1;
  let next = 0;
  const upTo = (end: Instant) => {
    while (next < witnesses.length) {
      const i = witnesses[next]!;
      // An operation that is skipped here stays irrelevant, because completion times only increase.
      if (from[i]! >= overtaken && to[i]! > last) break;
      next++;
    }
    const first = next < witnesses.length ? from[witnesses[next]!]! : end;
    const start = Math.max(first, last);
    if (start < end) gaps.push({ from: start, to: end });
  };
  for (const i of successes) {
    upTo(to[i]!);
    last = to[i]!;
    overtaken = Math.max(overtaken, from[i]!);
  }
  upTo(endedAt);
  return gaps;
}

/** Indices sorted by value, stable. Histories are almost sorted, which makes this fast. */
function orderBy(values: Float64Array): number[] {
  return Array.from(values, (_, i) => i).sort((a, b) => values[a]! - values[b]! || a - b);
}

/** When the operation should have started. */
const startOf = ({ intendedAt, invokedAt }: Operation): Instant => intendedAt ?? invokedAt;

/** When the operation completed or was abandoned, or else when the run ended. */
const endOf = (operation: Operation, endedAt: Instant): Instant =>
  Math.max(operation.completedAt ?? endedAt, startOf(operation));
