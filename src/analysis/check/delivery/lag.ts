/** Lag: the time from the publish of a message to its acknowledgement. A message that still waits counts with its age. */
import { greatest } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { formatBeside, formatDuration, formatInstant } from '../../format.js';
import { type Wait, waitsOf } from '../../history/deliveries.js';
import { overAt } from '../healing.js';
import { type Judgement, judgedNothing, judgement } from '../judgement.js';
import { type DeliveryChecker, faultSentence, nameOf, type Setting } from './checker.js';
import {
  calmSince,
  type DeliveryQuestion,
  type DeliveryRecord,
  flowsAbout,
  noFlow,
  settingOf,
  tooShort,
} from './run.js';
import { stepsOf } from './steps.js';

export interface LagQuestion extends DeliveryQuestion {
  readonly limit: Duration;
  readonly inclusive: boolean;
  /** Leaves out the messages that waited during a fault. */
  readonly outsideFaults?: true;
}

export function judgeLag(asked: LagQuestion, record: DeliveryRecord, warmUp: Instant): Judgement {
  const { limit, inclusive, within, outsideFaults } = asked;
  const { faults, endedAt } = record;
  const flows = flowsAbout(asked, record);
  if (flows.length === 0) return noFlow(asked);
  const since = within === undefined ? 0 : calmSince(record) + within;
  if (within !== undefined && since > endedAt) return tooShort(within, 0);
  const metFault = ({ from, to }: Wait) => faults.some((each) => each.from <= to && overAt(each) >= from);
  const waits = flows
    .flatMap(({ messages }) => waitsOf(messages))
    .filter((wait) => wait.to >= warmUp && !(outsideFaults && metFault(wait)));
  const lagOf = ({ from, to }: Wait) => (to < since ? 0 : Math.min(to, endedAt) - from);
  const longest = greatest(waits, lagOf);
  if (longest === undefined) return judgedNothing('no confirmed message waited in that time');
  const value = lagOf(longest);
  const observed = `longest lag ${formatBeside(value, limit, formatDuration)}`;
  if (value < limit || (inclusive && value === limit))
    return waits.some(({ to }) => to < Infinity)
      ? judgement('valid', observed, waits.length, { value })
      : judgedNothing('no message has left the queue');
  const reason = `${observed}: ${tellWait(longest, settingOf(record))}`;
  const at = Math.max(since, longest.from + limit);
  return judgement('invalid', observed, waits.length, {
    value,
    reason,
    at,
    steps: stepsOf([longest.message], record),
  });
}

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

function tellWait({ message, from, to }: Wait, setting: Setting): string {
  const { publishes, deliveries } = message;
  const nodes = [...publishes, ...deliveries].map((each) => each.to);
  const fault = setting.fault(publishes[0]!.sent, deliveries.at(-1)?.answered, nodes);
  const end = to === Infinity ? 'still waited at the end' : `waited until ${formatInstant(to)}`;
  return `${nameOf(message)} was published at ${formatInstant(from)} and ${end}.${faultSentence(fault)}`;
}
