/** Checks the lag of a simulated run. A message that still waits counts with its age. */

import type { Wait } from '../../../src/analysis/toolkit.js';
import { formatBeside, formatDuration, overAt, tellWait, waitsOf } from '../../../src/analysis/toolkit.js';
import type { Duration, Instant } from '../../../src/model/index.js';
import type { Judgement } from '../../../src/plugin.js';
import { greatest, judgedNothing, judgement } from '../../../src/plugin.js';
import {
  calmSince,
  type DeliveryQuestion,
  type DeliveryRecord,
  flowsAbout,
  noFlow,
  settingOf,
  tooShort,
} from './check-delivery.js';
import { stepsOf } from './message-timeline.js';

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
    .filter((wait) => (wait.from >= warmUp || wait.to === Infinity) && !(outsideFaults && metFault(wait)));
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
