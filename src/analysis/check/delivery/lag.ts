/**
 * Checks lag, the time from publishing a message to its acknowledgement. The lag of a message that is still waiting is
 * its age. A message that the broker has given up on exceeds every limit.
 */
import type { Duration, Instant } from '../../../kernel/time.js';
import { formatDuration, formatInstant } from '../../format.js';
import { fateOf, isGivenUp, type Wait, waitsOf } from '../../history/deliveries.js';
import { type DeliveryChecker, messageName } from './checker.js';

/** Creates the lag checker for a recorded history that ends at `end`. A lag equal to the limit passes. */
export const lagUpTo = (limit: Duration, end: Instant): DeliveryChecker => ({
  offence: `waited longer than ${formatDuration(limit)}`,
  nothing: 'no confirmed message has left the queue',
  check(messages) {
    const waits = waitsOf(messages);
    const violations = waits
      .filter(({ message, from, to }) => isGivenUp(message) || Math.min(to, end) - from > limit)
      .map((wait) => ({
        messages: [wait.message],
        moment: wait.message.publishes[0]!.sent,
        explain: () => describeWait(wait),
      }));
    const isTested = violations.length > 0 || waits.some(({ to }) => to < Infinity);
    return { checked: isTested ? waits.length : 0, violations };
  },
});

export function describeWait(wait: Wait): string {
  const { message, from } = wait;
  return `${messageName(message)} was published at ${formatInstant(from)} and ${endOf(wait)}.`;
}

function endOf({ message, to }: Wait): string {
  const { dead, dropped, skipped } = message;
  if (to === Infinity) return 'was still waiting at the end of the run';
  if (fateOf(message) === 'acknowledged') return `waited until ${formatInstant(to)}`;
  if (dead !== undefined) return `became a dead letter at ${formatInstant(to)}`;
  if (dropped !== undefined) return `was dropped at ${formatInstant(to)}: ${dropped.why}`;
  return skipped === undefined ? 'was lost' : `was lost: ${skipped}`;
}
