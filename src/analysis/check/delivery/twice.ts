/**
 * Checkers for duplicates: messages received twice (Jepsen's `queue`), processed twice, or not flagged `redelivered`.
 */
import { sumOf } from '../../../kernel/collect.js';
import { changesOf, type MessageHistory, type Transfer } from '../../history/deliveries.js';
import { type DeliveryChecker, messageName, outcomeOf, type Setting } from './checker.js';

/** Two deliveries of a message. Both are the same delivery if the network duplicated it. */
interface Repeat {
  readonly first: Transfer;
  readonly second: Transfer;
  /** Text that continues the sentence about the second delivery. */
  readonly detail?: string;
  /** The side effect that was applied twice because the consumer retried a call during a single delivery. */
  readonly retried?: string;
  /** The side effect that both deliveries had. */
  readonly effect?: string;
}

export const atMostOnce: DeliveryChecker = {
  offence: 'received twice',
  nothing: 'no consumer received a message',
  check: repeats(
    (received) => received.length > 0,
    ([first, second]) =>
      first!.receipts > 1 ? { first: first!, second: first! } : second && { first: first!, second },
  ),
};

const ACK = ['an acknowledgement'];

/** If a consumer makes no downstream changes, its acknowledgement counts as processing the message. */
const effectsOf = (delivery: Transfer) => [
  ...(delivery.effects === undefined && delivery.status === 'ok' ? ACK : []),
  ...(changesOf(delivery) ?? []),
];

export const noDuplicates: DeliveryChecker = {
  offence: 'processed twice',
  nothing: 'no consumer processed a message',
  check: repeats(
    (received) => received.some((each) => effectsOf(each).length > 0),
    (received) => {
      const done = new Map<string, Transfer>();
      for (const second of received)
        for (const effect of effectsOf(second)) {
          if (done.get(effect) === second) return { first: second, second, retried: effect };
          const first = second.receipts > 1 && second.effects === undefined ? second : done.get(effect);
          if (first !== undefined) return { first, second, effect, detail: `, and both led to ${effect}` };
          done.set(effect, second);
        }
      return undefined;
    },
  ),
};

export const duplicatesFlagged: DeliveryChecker = {
  offence: 'redelivered without the redelivered flag',
  nothing: 'no message was delivered twice, except for copies that were published again',
  check: repeats(
    ([, ...later], { publishes }) =>
      later.length >= Math.max(1, copiesIn(publishes)) || later.some(({ redelivered }) => redelivered),
    ([first, ...later], { publishes }) => {
      // Each published copy is new to the broker, so one unflagged delivery per copy is allowed.
      const second = later.filter(({ redelivered }) => !redelivered)[Math.max(1, copiesIn(publishes)) - 1];
      return second && { first: first!, second, detail: ' as a new message' };
    },
  ),
};

/** Number of publishes that may have taken effect. */
const copiesIn = (publishes: readonly Transfer[]): number =>
  sumOf(publishes, ({ status = 'unknown', receipts }) =>
    status === 'ok' || status === 'unknown' ? receipts : 0,
  );

function repeats(
  isChecked: (received: readonly Transfer[], message: MessageHistory) => boolean,
  find: (received: readonly Transfer[], message: MessageHistory) => Repeat | undefined,
): DeliveryChecker['check'] {
  return (messages, setting) => {
    let checked = 0;
    const violations = messages.flatMap((message) => {
      const received = message.deliveries.filter(({ receipts }) => receipts > 0);
      if (!isChecked(received, message)) return [];
      checked++;
      const repeat = find(received, message);
      if (repeat === undefined) return [];
      const moment = repeat.second.response ?? repeat.second.sent;
      return [{ messages: [message], moment, explain: () => explain(message, repeat, setting) }];
    });
    return { checked, violations };
  };
}

function explain(message: MessageHistory, repeat: Repeat, setting: Setting): string {
  const { first, second, detail = '' } = repeat;
  const once = `${messageName(message)} was sent to ${first.to} ${setting.when(first.sent)}`;
  if (repeat.retried !== undefined)
    return `${once}, and the consumer applied ${repeat.retried} twice, because it retried that call without an idempotency key that the callee knew.`;
  if (first === second) return `${once}, and the network duplicated it.`;
  const outlasts =
    first.isRolledBack && repeat.effect !== undefined
      ? ` The first transaction never committed, but an abort does not undo ${repeat.effect}, so the receiver of that call must be idempotent.`
      : '';
  return `${once} and again to ${second.to} ${setting.when(second.sent)}${detail}. ${causeOf(message, repeat, setting)}${outlasts}`;
}

function causeOf({ publishes, dead }: MessageHistory, { first, second }: Repeat, setting: Setting): string {
  const [one, again] = publishes.filter((each) => copiesIn([each]) > 0);
  if (
    !second.redelivered &&
    dead !== undefined &&
    first.sent.position < dead.position &&
    dead.position < second.sent.position
  )
    return `It had become a dead letter ${setting.when(dead)}, and was then requeued.`;
  if (!second.redelivered && one !== undefined && one.receipts > 1)
    return 'The network had duplicated the publish request.';
  if (!second.redelivered && again !== undefined && again.sent.position < second.sent.position) {
    const repeated = `${again.from} had published it again ${setting.when(again.sent)}`;
    if (!one!.isUncommitted && !again.isUncommitted) return `${repeated}.`;
    const [copy, reader] = one!.isUncommitted ? ['first', first.to] : ['second', second.to];
    return `${repeated}. The transaction of the ${copy} copy never committed, but ${reader} also reads the records of open and aborted transactions.`;
  }
  return `The first time, ${first.to} ${outcomeOf(first, setting)}.`;
}
