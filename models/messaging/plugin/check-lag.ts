/**
 * Checks the lag of a simulated run. The lag of a message that is still waiting is its current age. The lag of a
 * message that will never be acknowledged is infinite.
 */

import { type Duration, formatDuration, type Instant, SECOND } from '../../../src/model/index.js';
import { type Evaluation, evaluation, nothingChecked } from '../../../src/plugin.js';
import {
  describeWait,
  fateOf,
  firstOk,
  formatBeside,
  formatCount,
  formatInstant,
  greatest,
  isGivenUp,
  type MessageHistory,
  overAt,
  type Wait,
  waitsOf,
} from '../../../src/plugin-private.js';
import {
  calmSince,
  type DeliveryCheckOptions,
  type DeliveryRecord,
  flowsOfGroup,
  noFlow,
  tooShort,
} from './check-delivery.js';
import type { Flow } from './history-types.js';
import { stepsOf } from './message-timeline.js';
import { countOf, messageAt, readWait } from './observer/packed.js';

export interface LagCheckOptions extends DeliveryCheckOptions {
  readonly limit: Duration;
  readonly inclusive: boolean;
  /** Leaves out the messages that waited during a fault. */
  readonly outsideFaults?: true;
  /** If set, the result names the time window of this length in which the slowest message was published. */
  readonly window?: Duration;
  /** Whether the result names the key of the slowest message. */
  readonly namesKey?: true;
}

/** It ignores what has happened after `record.endedAt`, so that it can be asked about an earlier period. */
export function evaluateLag(options: LagCheckOptions, record: DeliveryRecord, warmUp: Instant): Evaluation {
  const { limit, inclusive, within, outsideFaults, window } = options;
  const { faults, endedAt } = record;
  const flows = flowsOfGroup(options, record);
  if (flows.length === 0) return noFlow(options);
  const since = within === undefined ? 0 : calmSince(record) + within;
  if (within !== undefined && since > endedAt) return tooShort(within, 0);
  const metFault = ({ from, to }: Wait) => faults.some((each) => each.from <= to && overAt(each) >= from);
  // A run may have millions of messages, so each pass creates their waits anew.
  const forEachWait = (visit: (wait: Wait) => void) => {
    for (const flow of flows)
      visitWaits(flow, endedAt, (wait) => {
        const isInPeriod = wait.from <= endedAt && (wait.from >= warmUp || wait.to === Infinity);
        if (isInPeriod && !(outsideFaults && metFault(wait))) visit(wait);
      });
  };
  const lagOf = ({ from, to }: Wait) => (to < since ? 0 : Math.min(to, endedAt) - from);
  const abandoned: Wait[] = [];
  let count = 0;
  let longest = undefined as Wait | undefined;
  let open = 0;
  forEachWait((wait) => {
    count++;
    if (wait.to === Infinity) open++;
    if (longest === undefined || lagOf(wait) > lagOf(longest))
      longest = wait instanceof PackedWait ? wait.copy() : wait;
    if (!(wait instanceof PackedWait) && wait.to >= since && wait.to < Infinity && isGivenUp(wait.message))
      abandoned.push(wait);
  });
  const unfinished = abandoned.filter(
    ({ message }) => !options.unlessDropped || fateOf(message) === 'missing',
  );
  if (unfinished.length > 0) {
    let longestLag: Duration | undefined;
    forEachWait((wait) => {
      if (wait.to >= since && fateOf(wait.message) === 'acknowledged')
        longestLag = Math.max(longestLag ?? -Infinity, lagOf(wait));
    });
    return neverAcknowledged(unfinished, longestLag, count, record);
  }
  if (longest === undefined)
    return nothingChecked('no confirmed message was in the queue during the checked period');
  const value = lagOf(longest);
  const excused =
    abandoned.length === 0 ? '' : `; ${formatCount(abandoned.length, 'message')} never acknowledged`;
  const start = window && warmUp + Math.floor((longest.from - warmUp) / window) * window;
  const when =
    start === undefined
      ? ''
      : ` among the messages published from ${formatInstant(start)} to ${formatInstant(start + window!)}`;
  const whose = options.namesKey ? ` for key ${JSON.stringify(longest.message.key ?? null)}` : '';
  const isMet = value < limit || (inclusive && value === limit);
  const isLowerBound = !isMet && longest.to === Infinity;
  const observed = `longest lag ${isLowerBound ? 'at least ' : ''}${formatBeside(value, limit, formatDuration)}${whose}${when}${excused}`;
  if (isMet && open === count)
    return nothingChecked('every message was still in the queue at the end of the run');
  if (isMet)
    return evaluateMet(evaluation('pass', observed, count, { value }), forEachWait, open, limit, record);
  const reason = `${observed}: ${describeWait(longest)}`;
  const at = Math.max(since, longest.from + limit);
  return evaluation('fail', observed, count, {
    value,
    ...(isLowerBound && { isLowerBound }),
    reason,
    at,
    steps: stepsOf([longest.message], record),
  });
}

/**
 * An age is only a lower limit of a lag. As for the measures of a queue, the bound stays open if more messages have
 * reached some age than have been acknowledged after a quarter of that age, since the last fault that is still in effect.
 * It also stays open if an age is the maximum, and has grown from the longest lag a quarter of the way to the bound. In a
 * queue that moves, the oldest message is hardly older than the last one that was acknowledged.
 */
function evaluateMet(
  passed: Evaluation,
  forEachWait: (visit: (wait: Wait) => void) => void,
  open: number,
  limit: Duration,
  { faults, endedAt }: DeliveryRecord,
): Evaluation {
  const since =
    greatest(
      faults.filter((each) => each.nodes.length > 0 && each.to >= endedAt),
      ({ from }) => from,
    )?.from ?? 0;
  if (open === 0) return passed;
  const oldest = new Largest(open);
  const slowest = new Largest(open);
  forEachWait(({ from, to }) => {
    if (to === Infinity) oldest.add(endedAt - from);
    else if (to >= since) slowest.add(to - from);
  });
  const ages = oldest.descending();
  const lags = slowest.descending();
  const longest = lags[0] ?? 0;
  const isGrowing = (age: Duration) => age - longest > (limit - longest) / 4;
  const overdue =
    1 + ages.findLastIndex((age, i) => (lags[i] ?? -1) < age / 4 || (longest < limit && isGrowing(age)));
  if (overdue === 0) return passed;
  const waiting = `${formatCount(overdue, 'message')} had been waiting unusually long when the run ended`;
  const reason = `${waiting}. To see whether they finish in time, use --set duration=${Math.ceil((endedAt + limit) / SECOND)}s`;
  return { ...passed, verdict: 'inconclusive', reason, durationNeeded: endedAt + limit };
}

/** Keeps the largest of many numbers. */
class Largest {
  private readonly values: Float64Array;
  private size = 0;
  private threshold = -Infinity;

  constructor(private readonly count: number) {
    this.values = new Float64Array(2 * count);
  }

  add(value: number): void {
    if (value <= this.threshold) return;
    this.values[this.size++] = value;
    if (this.size === this.values.length) this.threshold = this.descending().at(-1)!;
  }

  descending(): Float64Array {
    const all = this.values.subarray(0, this.size).sort().reverse();
    this.size = Math.min(this.size, this.count);
    return all.subarray(0, this.size);
  }
}

/** The wait of a message that is acknowledged or held. It does not keep the message in memory. */
class PackedWait implements Wait {
  constructor(
    private readonly flow: Flow,
    public position = 0,
    public from: Instant = Number.NaN,
    public to: Instant = Number.NaN,
  ) {}

  copy(): PackedWait {
    return new PackedWait(this.flow, this.position, this.from, this.to);
  }

  get message(): MessageHistory {
    return messageAt(this.flow, this.position);
  }
}

/**
 * Visits the waits, and then the confirmed messages that have disappeared. Those count as lost at the end of the run, unless a
 * node that is down may hold them. All packed messages share one {@link PackedWait}, so a visitor must copy it to keep it.
 */
function visitWaits(flow: Flow, endedAt: Instant, visit: (wait: Wait) => void): void {
  const missing: Wait[] = [];
  const plain = new PackedWait(flow);
  for (let i = 0; i < countOf(flow); i++) {
    if (readWait(flow, i, plain)) {
      plain.position = i;
      if (plain.to > endedAt) plain.to = Infinity;
      visit(plain);
      continue;
    }
    const message = messageAt(flow, i);
    for (const { from, to } of waitsOf([message])) visit({ message, from, to: to > endedAt ? Infinity : to });
    const from = firstOk(message.publishes)?.sent.at;
    if (from !== undefined && message.dead === undefined && fateOf(message) === 'missing')
      missing.push({ message, from, to: flow.down === undefined ? endedAt : Infinity });
  }
  for (const wait of missing) visit(wait);
}

/**
 * Reports the messages that will never be acknowledged. `longestLag` is the longest lag of an acknowledged message, if
 * there is one.
 */
function neverAcknowledged(
  unfinished: readonly Wait[],
  longestLag: Duration | undefined,
  checked: number,
  record: DeliveryRecord,
): Evaluation {
  const first = greatest(unfinished, ({ to }) => -to)!;
  const lagNote =
    longestLag === undefined
      ? ''
      : `; longest lag of the acknowledged messages: ${formatDuration(longestLag)}`;
  const observed = `${formatCount(unfinished.length)} of ${formatCount(checked, 'message')} never acknowledged${lagNote}`;
  return evaluation('fail', observed, checked, {
    value: Infinity,
    reason: `${observed}. The first of them: ${describeWait(first)}`,
    at: first.to,
    steps: stepsOf([first.message], record),
  });
}
