/** Lag: the time from the publish of a message to its acknowledgement. A message that still waits counts with its age. */
import { greatest } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { type Wait, waitsOf } from '../../observe/deliveries.js';
import { formatBeside, formatDuration, formatInstant } from '../../observe/format.js';
import { overAt } from '../healing.js';
import { type Judgement, judgedNothing, judgement } from '../judgement.js';
import { faultSentence, nameOf } from './checker.js';
import {
  calmSince,
  type DeliveryQuestion,
  type DeliveryRecord,
  flowsAbout,
  noFlow,
  settingOf,
  tooShort,
} from './run.js';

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
  const { message, from, to } = longest;
  const { publishes, deliveries } = message;
  const nodes = [...publishes, ...deliveries].map((each) => each.to);
  const fault = settingOf(record).fault(publishes[0]!.sent, deliveries.at(-1)?.answered, nodes);
  const end = to === Infinity ? 'still waited at the end' : `waited until ${formatInstant(to)}`;
  const reason = `${observed}: ${nameOf(message)} was published at ${formatInstant(from)} and ${end}.${faultSentence(fault)}`;
  return judgement('invalid', observed, waits.length, { value, reason, at: Math.max(since, from + limit) });
}
