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
