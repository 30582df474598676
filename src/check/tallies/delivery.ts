/**
 * The delivery checkers on a history of `enqueue`, `dequeue` and `drain`. A value identifies a message. An `enqueue`
 * may have a field `key`, and a `dequeue` a field `redelivered`.
 */
import { groupedBy } from '../../kernel/collect.js';
import { fateOf, firstOk, type MessageHistory, type Transfer } from '../../observe/deliveries.js';
import { formatCount } from '../../observe/format.js';
import type { Operation } from '../../observe/history.js';
import type { DeliveryName } from '../../observe/tally-names.js';
import type { Setting } from '../delivery/checker.js';
import { DELIVERY_CHECKERS, summaryOf } from '../delivery.js';
import { when } from '../explain.js';
import { jsonKey } from '../objects/value.js';
import { faultsBefore } from '../recorded-faults.js';
import { malformedDrain, takenBy } from './queue.js';
import { sorted, type Tally, type TallyChecker, type TallyOptions } from './tally.js';

export const delivery = (name: DeliveryName): TallyChecker => ({
  malformed: malformedDrain,
  knowsKeys: true,
  check(operations, options): Tally {
    const checker = DELIVERY_CHECKERS[name];
    const messages = messagesOf(operations, options);
    const findings = checker.check([...messages.keys()], settingOf(operations, options));
    const { judged, violations } = findings;
    const unknown = (reason: string): Tally => ({
      verdict: 'unknown',
      reason,
      judged,
      map: { error: reason },
      failures: [],
    });
    if (name === 'duplicates-flagged' && operations.every((each) => flagOf(each, options) === undefined))
      return unknown('no dequeue has the field redelivered');
    const values = sorted(violations.map((each) => each.messages[0]!.value!));
    const map = { 'message-count': messages.size, 'violation-count': values.length, violations: values };
    const summary = summaryOf(checker, findings);
    if (summary !== undefined) {
      const window = [...new Set(summary.first.messages.flatMap((each) => messages.get(each)!))];
      window.sort((a, b) => a.start - b.start);
      return { verdict: 'invalid', judged, map, failures: [{ explanation: summary.reason, window }] };
    }
    const open = [...messages.keys()].filter((each) => firstOk(each.publishes) && fateOf(each) === 'held');
    if (name === 'at-least-once' && open.length > 0)
      return unknown(
        `${formatCount(open.length, 'message')} never came out, but may still be in the queue: end the history with an answered drain, or use --checker total-queue if the queue was empty`,
      );
    return judged === 0 ? unknown(checker.nothing) : { verdict: 'valid', judged, map, failures: [] };
  },
});

/** Each message with its operations. */
function messagesOf(
  operations: readonly Operation[],
  options: TallyOptions,
): Map<MessageHistory, Operation[]> {
  const keyOf = ({ key = null }: Operation) => jsonKey(key);
  const emptied = new Map(Array.from(groupedBy(operations, keyOf), ([key, own]) => [key, emptiedAt(own)]));
  const mentions = operations.flatMap((by) =>
    (by.f === 'enqueue' ? [by.input] : takenBy(by)).map((value) => ({ by, value })),
  );
  return new Map(
    Array.from(groupedBy(mentions, ({ by, value }) => jsonKey([by.key ?? null, value])).values(), (own) => {
      const all = own.map(({ by }) => by);
      const puts = all.filter(({ f }) => f === 'enqueue');
      // A consumer may begin to wait long before it gets a message.
      const takes = all.filter(({ f }) => f !== 'enqueue').sort((a, b) => a.end - b.end);
      const message = {
        key: all[0]!.key ?? options.fieldOf?.(puts[0] ?? all[0]!, 'key'),
        value: own[0]!.value,
        publishes: puts.map((each) => transferOf(each, options)),
        deliveries: takes.map((each) => transferOf(each, options)),
        dead: undefined,
        dropped: undefined,
        held: !puts.some((put) => put.outcome === 'ok' && put.end < emptied.get(keyOf(put))!),
      };
      return [message, all];
    }),
  );
}

/** The position at which the queue was last emptied: by a drain, or before a last dequeue that found nothing. */
function emptiedAt(operations: readonly Operation[]): number {
  if (operations.some(({ f, outcome }) => f === 'drain' && outcome === 'info')) return -1;
  const last = operations.findLast(({ f }) => f === 'dequeue');
  const isEmpty = last?.outcome === 'ok' ? last.output === null : /empty|exhausted/.test(String(last?.error));
  const drain = operations.findLast(({ f, outcome }) => f === 'drain' && outcome === 'ok');
  return Math.max(isEmpty ? last!.start : -1, drain?.start ?? -1);
}

const flagOf = (operation: Operation, { fieldOf }: TallyOptions) =>
  fieldOf?.(operation, 'redelivered') ?? fieldOf?.(operation, 'redelivered?');

function transferOf(operation: Operation, options: TallyOptions): Transfer {
  const {
    f,
    process,
    node = 'the queue',
    outcome,
    start,
    end,
    invokedAt,
    completedAt = invokedAt,
  } = operation;
  const client = `process ${process}`;
  return {
    from: f === 'enqueue' ? client : node,
    to: f === 'enqueue' ? node : client,
    sent: { at: f === 'enqueue' ? invokedAt : completedAt, position: start },
    receipts: 1,
    answered: outcome === 'info' ? undefined : { at: completedAt, position: end },
    status: outcome === 'info' ? undefined : outcome,
    error: undefined,
    // A drain has no flag for each of its messages.
    redelivered: f === 'drain' || flagOf(operation, options) === true,
    effects: undefined,
  };
}

function settingOf(operations: readonly Operation[], { faults = [] }: TallyOptions): Setting {
  const timed = operations.some(({ invokedAt }) => invokedAt !== 0);
  return {
    when: ({ at, position }) => when(at, position, timed),
    earliest: ({ sent }) => sent.position,
    // The history does not say which events begin a fault and which end one, so both neighbours are named.
    fault(from, to) {
      const count = faultsBefore(faults, from.position);
      const [before, next] = [faults[count - 1], faults[count]];
      const isBetween = next !== undefined && next.position < (to?.position ?? Infinity);
      const parts = [before && `"${before.text}" came before`, isBetween && `"${next.text}" followed`];
      return parts.filter(Boolean).join(', ') || undefined;
    },
  };
}
