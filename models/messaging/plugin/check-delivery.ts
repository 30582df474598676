/** Checks the deliveries of a simulated run. */

import { type Duration, formatDuration, type Instant, type Json } from '../../../src/model/index.js';
import {
  type Evaluation,
  type EvidenceScenario,
  evaluation,
  nothingChecked,
  type RunRecord,
  resultOf,
} from '../../../src/plugin.js';
import {
  calmAt,
  classifier,
  DELIVERY_CHECKERS,
  type DeliverySetting,
  type Fate,
  fateOf,
  firstOk,
  formatCount,
  formatInstant,
  messageName,
  overAt,
  summaryOf,
  sumOf,
  waitsOf,
} from '../../../src/plugin-private.js';
import type { Flow } from './history-types.js';
import { stepsOf } from './message-timeline.js';
import { unpackedFlow } from './observer/packed.js';
import { deliveries } from './observer.js';

export type DeliveryName = keyof typeof DELIVERY_CHECKERS;

export type DeliveryRecord = Pick<RunRecord, 'observed' | 'faults' | 'endedAt'> & {
  /** If set, only the messages with these keys are checked. */
  readonly includes?: (key: Json | undefined) => boolean;
};

export interface DeliveryCheckOptions {
  /** A group of consumers, or a broker. */
  readonly group: string;
  readonly keyClass?: string;
  readonly source?: string;
  /** The time that consumers get to catch up after the last fault. */
  readonly within?: Duration;
  readonly unlessDropped?: true;
}

export function evaluateDelivery(
  name: DeliveryName,
  options: DeliveryCheckOptions,
  record: DeliveryRecord,
): Evaluation {
  const flows = flowsOfGroup(options, record);
  if (flows.length === 0) return noFlow(options);
  const checker = DELIVERY_CHECKERS[name];
  const isLoss = name === 'at-least-once';
  const found = flows.map(({ messages, down }) => {
    const excused = [options.unlessDropped && 'dropped', isLoss && down !== undefined && 'missing'];
    return checker.check(
      messages.filter((each) => !excused.includes(fateOf(each))),
      SIMULATED,
    );
  });
  const checked = sumOf(found, (each) => each.checked);
  for (const [i, findings] of found.entries()) {
    const summary = summaryOf(checker, findings);
    if (summary === undefined) continue;
    const reason = `${flows.length > 1 ? `for ${flows[i]!.consumers.join(', ')}: ` : ''}${summary.reason}`;
    const { moment, isUndated, messages } = summary.first;
    const at = isUndated ? nextUnderFault(record, moment.at) : moment.at;
    return evaluation('fail', summary.observed, checked, { reason, at, steps: stepsOf(messages, record) });
  }
  const open = isLoss ? (overdue(flows, options, record) ?? undecided(flows, checked)) : undefined;
  if (open !== undefined) return open;
  if (checked === 0) return nothingChecked(checker.nothing);
  const unacknowledged = isLoss
    ? UNACKNOWLEDGED_LABELS.map(([fate, description]) => [countOf(flows, fate), description] as const)
    : [];
  const descriptions = unacknowledged.flatMap(([count, description]) =>
    count === 0 ? [] : `${formatCount(count)} ${description}`,
  );
  const unconfirmed = isLoss ? sumOf(flows, neverConfirmed) : 0;
  if (unconfirmed > 0) descriptions.push(`${formatCount(unconfirmed)} more never confirmed`);
  const observed = [formatCount(checked, 'message'), ...descriptions].join(', ');
  // Of several passing runs, the one with the highest `value` (the most unacknowledged messages) is shown.
  const value = sumOf(unacknowledged, ([count]) => count);
  return evaluation('pass', observed, checked, { opensWith: 'checked', value });
}

const UNACKNOWLEDGED_LABELS = [
  ['dead', 'of them dead-lettered'],
  ['rejected', 'of them rejected'],
  ['dropped', 'more dropped'],
  ['held', 'more still queued'],
] as const;

/** Returns the group's subscriptions if it is a broker, and otherwise the subscriptions that the group consumes. */
export function flowsOfGroup(
  { group, source }: DeliveryCheckOptions,
  record: DeliveryRecord,
): readonly Flow[] {
  const all = resultOf(record, deliveries).filter((each) => each.source === source);
  const own = all.filter(({ broker }) => broker === group);
  const flows = own.length > 0 ? own : all.filter(({ consumers }) => consumers.includes(group));
  const { includes } = record;
  if (includes === undefined) return flows;
  return flows
    .map(unpackedFlow)
    .map((flow) => ({ ...flow, messages: flow.messages.filter(({ key }) => includes(key)) }));
}

/** Restricts a record to the class of keys that an expectation selects. */
export function ofKeyClass(
  { keyClass }: DeliveryCheckOptions,
  record: DeliveryRecord,
  { keyClasses = [] }: Pick<EvidenceScenario, 'keyClasses'>,
): DeliveryRecord {
  if (keyClass === undefined) return record;
  const classOf = classifier(keyClasses);
  return { ...record, includes: (key) => classOf(key) === keyClass };
}

export const noFlow = ({ group }: DeliveryCheckOptions): Evaluation =>
  nothingChecked(`${group} is neither a broker with consumers nor a consumer of a broker`);

/** The time at which the last fault ended, or the end of the run if a fault is still active. */
export const calmSince = ({ faults }: DeliveryRecord): Instant =>
  faults.reduce((last, fault) => (fault.notReached ? last : Math.max(last, calmAt(fault))), 0);

const countOf = (flows: readonly Flow[], fate: Fate): number =>
  sumOf(
    flows,
    ({ messages }) => messages.filter((each) => firstOk(each.publishes) && fateOf(each) === fate).length,
  );

/**
 * Counts the messages whose publish failed or timed out and that were never seen again. They are not lost, because
 * the broker never confirmed them.
 */
const neverConfirmed = ({ messages }: Flow): number =>
  messages.filter((each) => !firstOk(each.publishes) && fateOf(each) === 'missing').length;

/**
 * Returns an inconclusive verdict if messages are missing while a node is down, because they may be on that node's
 * disk.
 */
function undecided(flows: readonly Flow[], checked: number): Evaluation | undefined {
  const flow = flows.find((each) => each.down !== undefined && countOf([each], 'missing') > 0);
  if (flow === undefined) return undefined;
  const observed = `${formatCount(countOf([flow], 'missing'), 'message')} missing`;
  const reason = `${observed}, but ${flow.down} is down at the end of the run and may have them on disk; end the fault on that node earlier`;
  return evaluation('inconclusive', observed, checked, { reason, idle: 'too short' });
}

function overdue(
  flows: readonly Flow[],
  { within }: DeliveryCheckOptions,
  record: DeliveryRecord,
): Evaluation | undefined {
  if (within === undefined) return undefined;
  const calm = calmSince(record);
  const waits = flows.flatMap(({ messages }) => waitsOf(messages));
  const late = waits.filter(({ from, to }) => Math.min(to, record.endedAt) > Math.max(from, calm) + within);
  if (late.length === 0)
    return waits.some(({ from, to }) => from < calm && to === Infinity)
      ? tooShort(within, waits.length)
      : undefined;
  const { message, from } = late[0]!;
  const at = Math.max(from, calm) + within;
  const observed = `${formatCount(late.length)} of ${formatCount(waits.length, 'message')} late`;
  const reason = `${observed}: ${messageName(message)}, published at ${formatInstant(from)}, was still waiting at ${formatInstant(at)}, after ${formatDuration(within)} without faults.`;
  return evaluation('fail', observed, waits.length, { reason, at, steps: stepsOf([message], record) });
}

export function tooShort(within: Duration, checked: number): Evaluation {
  const reason = `the run ends less than ${formatDuration(within)} after the last fault`;
  return evaluation('inconclusive', reason, checked, { reason, idle: 'too short' });
}

const SIMULATED: DeliverySetting = {
  when: ({ at }) => `at ${formatInstant(at)}`,
  earliest: ({ response }) => response!.position,
};

/** The first instant from `since` on at which a fault is active, or else `since`. */
function nextUnderFault({ faults }: DeliveryRecord, since: Instant): Instant {
  const starts = faults.filter((each) => each.affected > 0 && overAt(each) >= since).map(({ from }) => from);
  return starts.length === 0 ? since : Math.max(since, Math.min(...starts));
}
