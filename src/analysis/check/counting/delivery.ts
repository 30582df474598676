/**
 * Runs the delivery checkers on a history of `enqueue`, `dequeue` and `drain` operations. A value identifies a message.
 * Optional fields and operations are described in `docs/components/queues.md`.
 */
import { formatCount } from '../../format.js';
import type { DeliveryName } from '../../history/counting-names.js';
import { fateOf, firstOk, type MessageHistory, type Transfer } from '../../history/deliveries.js';
import type { Json, Operation } from '../../history/history.js';
import type { Setting, Violation } from '../delivery/checker.js';
import { lagUpTo } from '../delivery/lag.js';
import { DELIVERY_CHECKERS, summaryOf } from '../delivery.js';
import { momentText } from '../explain.js';
import { isList, jsonKey, nameOfJson } from '../objects/value.js';
import { faultsBefore } from '../recorded-faults.js';
import { type CountingChecker, type CountingOptions, type CountingResult, sorted } from './checker.js';
import { malformedDrain, takenBy } from './queue.js';

export const delivery = (name: DeliveryName | 'lag'): CountingChecker => ({
  malformed: malformedDrain,
  knowsKeys: true,
  hint: 'if a scenario has a delivery expectation, foretell run --history writes a suitable history to the messages folder',
  check(operations, options): CountingResult {
    const { lagMax = Infinity } = options;
    const end = operations.reduce((last, each) => Math.max(last, each.completedAt ?? each.invokedAt), 0);
    const checker = name === 'lag' ? lagUpTo(lagMax, end) : DELIVERY_CHECKERS[name];
    const messages = messagesOf(operations, options);
    const findings = checker.check([...messages.keys()], settingOf(operations, options));
    const { checked, violations } = findings;
    const unknown = (reason: string): CountingResult => ({
      verdict: 'inconclusive',
      reason,
      checked,
      map: { error: reason },
      failures: [],
    });
    if (name === 'lag' && lagMax === Infinity) return unknown('the lag check requires a time limit');
    if (name === 'lag' && end === 0) return unknown('the history has no timestamps');
    if (name === 'duplicates-flagged' && operations.every((each) => flagOf(each, options) === undefined))
      return unknown('no dequeue has the field redelivered');
    const values = sorted(violations.map((each) => each.messages[0]!.value!));
    const map = { 'message-count': messages.size, 'violation-count': values.length, violations: values };
    const summary = summaryOf(checker, findings);
    if (summary !== undefined) {
      const window = [...new Set(summary.first.messages.flatMap((each) => messages.get(each)!))];
      window.sort((a, b) => a.start - b.start);
      const explanation = summary.reason + faultsAround(summary.first, options);
      return { verdict: 'fail', checked, map, failures: [{ explanation, window }] };
    }
    const open = [...messages].filter(
      ([each, own]) => firstOk(each.publishes) && fateOf(each) === 'held' && !own.some(isListing),
    );
    if (name === 'at-least-once' && open.length > 0)
      return unknown(
        `${formatCount(open.length, 'message')} never left the queue, but may still be in it: end the history with a successful drain, or use --expect total-queue if the queue was empty`,
      );
    return checked === 0 ? unknown(checker.nothing) : { verdict: 'pass', checked, map, failures: [] };
  },
});

/** Groups the operations by the message that they concern. */
function messagesOf(
  operations: readonly Operation[],
  options: CountingOptions,
): Map<MessageHistory, Operation[]> {
  const keyOf = ({ key = null }: Operation) => jsonKey(key);
  const emptied = new Map(Array.from(Map.groupBy(operations, keyOf), ([key, own]) => [key, emptiedAt(own)]));
  const mentions = operations.flatMap((by) => valuesOf(by).map((value) => ({ by, value })));
  return new Map(
    Array.from(Map.groupBy(mentions, ({ by, value }) => jsonKey([by.key ?? null, value])).values(), (own) => {
      const all = own.map(({ by }) => by);
      const puts = all.filter(({ f }) => f === 'enqueue');
      // A consumer may begin to wait long before it gets a message.
      const receipt = (each: Operation) => (ackOf(each, options) === undefined ? each.end : each.start);
      const takes = all
        .filter(({ f }) => f === 'dequeue' || f === 'drain')
        .sort((a, b) => receipt(a) - receipt(b));
      const [dead, drop] = ['dead-letter', 'drop'].map((name) => {
        const by = all.find(({ f }) => f === name);
        return by && transferOf(by, options).response;
      });
      const isGone =
        drop !== undefined || puts.some((put) => put.outcome === 'ok' && put.end < emptied.get(keyOf(put))!);
      const message = {
        key: all[0]!.key ?? options.fieldOf?.(puts[0] ?? all[0]!, 'key'),
        value: own[0]!.value,
        publishes: puts.map((each) => transferOf(each, options)),
        deliveries: takes.map((each) => transferOf(each, options)),
        dead,
        dropped: drop && { ...drop, node: 'the queue', why: 'the history records a drop' },
        held: !isGone || all.some(isListing),
      };
      return [message, all];
    }),
  );
}

const isListing = ({ f }: Operation) => f === 'remaining';

/** The messages that an operation is about. */
function valuesOf(operation: Operation): readonly Json[] {
  const { f, outcome, input, output } = operation;
  if (f === 'enqueue') return [input];
  if (f === 'dead-letter' || f === 'drop') return outcome === 'ok' ? [output ?? input] : [];
  return isListing(operation) && isList(output) ? output : takenBy(operation);
}

/**
 * Finds the last position in the history at which the queue's contents are known. They are known after a `drain`, a
 * `remaining`, or a final `dequeue` that found the queue empty.
 */
function emptiedAt(operations: readonly Operation[]): number {
  if (operations.some(({ f, outcome }) => f === 'drain' && outcome === 'info')) return -1;
  const last = operations.findLast(({ f }) => f === 'dequeue');
  const isEmpty = last?.outcome === 'ok' ? last.output === null : /empty|exhausted/.test(String(last?.error));
  const drain = operations.findLast(
    ({ f, outcome }) => (f === 'drain' || f === 'remaining') && outcome === 'ok',
  );
  return Math.max(isEmpty ? last!.start : -1, drain?.start ?? -1);
}

const flagOf = (operation: Operation, { fieldOf }: CountingOptions) =>
  fieldOf?.(operation, 'redelivered') ?? fieldOf?.(operation, 'redelivered?');

/** The `acknowledged` field. A `dequeue` that has it lasts from the delivery to the consumer's acknowledgement. */
const ackOf = (operation: Operation, { fieldOf }: CountingOptions) => fieldOf?.(operation, 'acknowledged');

function transferOf(operation: Operation, options: CountingOptions): Transfer {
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
  const ack = ackOf(operation, options);
  const isOpen = outcome === 'info' || ack === 'never';
  const effects = options.fieldOf?.(operation, 'effects') ?? null;
  return {
    from: f === 'enqueue' ? client : node,
    to: f === 'enqueue' ? node : client,
    sent: { at: f === 'enqueue' || ack !== undefined ? invokedAt : completedAt, position: start },
    receipts: 1,
    response: isOpen ? undefined : { at: completedAt, position: end },
    status: isOpen ? undefined : ack === false ? 'fail' : outcome,
    error: undefined,
    // A drain has no per-message `redelivered` flag, so all its messages count as flagged.
    redelivered: f === 'drain' || flagOf(operation, options) === true,
    effects: isList(effects) ? effects.map(nameOfJson) : undefined,
  };
}

/** The history does not record which events begin or end a fault, so the text names the fault events on both sides. */
function faultsAround({ moment }: Violation, { faults = [] }: CountingOptions): string {
  const count = faultsBefore(faults, moment.position);
  const before = faults[count - 1];
  const next = faults[count];
  const parts = [before && `"${before.text}" came before`, next && `"${next.text}" followed`];
  return faults.length === 0 ? '' : ` Fault events: ${parts.filter(Boolean).join(', ')}.`;
}

function settingOf(operations: readonly Operation[], options: CountingOptions): Setting {
  const acks = new Set(operations.filter((each) => ackOf(each, options) === true).map(({ end }) => end));
  const timed = operations.some(({ invokedAt }) => invokedAt !== 0);
  return {
    when: ({ at, position }) => `at ${momentText(at, position, timed)}`,
    earliest: ({ sent, response }) => (acks.has(response!.position) ? response! : sent).position,
  };
}
