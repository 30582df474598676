/** Lag: the time from the publish of a message to its acknowledgement. A message that still waits counts with its age. */
import type { Duration, Instant } from '../../../kernel/time.js';
import { formatDuration, formatInstant } from '../../format.js';
import { type Wait, waitsOf } from '../../history/deliveries.js';
import { type DeliveryChecker, faultSentence, nameOf, type Setting } from './checker.js';

/** The checker for a recorded history that ends at `end`. The limit itself is allowed. */
export const lagUpTo = (limit: Duration, end: Instant): DeliveryChecker => ({
  offence: `waited longer than ${formatDuration(limit)}`,
  nothing: 'no confirmed message has left the queue',
  check(messages, setting) {
    const waits = waitsOf(messages);
    const violations = waits
      .filter(({ from, to }) => Math.min(to, end) - from > limit)
      .map((wait) => ({
        messages: [wait.message],
        moment: wait.message.publishes[0]!.sent,
        explain: () => tellWait(wait, setting),
      }));
    const isTested = violations.length > 0 || waits.some(({ to }) => to < Infinity);
    return { judged: isTested ? waits.length : 0, violations };
  },
});

export function tellWait({ message, from, to }: Wait, setting: Setting): string {
  const { publishes, deliveries } = message;
  const nodes = [...publishes, ...deliveries].map((each) => each.to);
  const fault = setting.fault(publishes[0]!.sent, deliveries.at(-1)?.answered, nodes);
  const end = to === Infinity ? 'still waited at the end' : `waited until ${formatInstant(to)}`;
  return `${nameOf(message)} was published at ${formatInstant(from)} and ${end}.${faultSentence(fault)}`;
}
