/**
 * `at-least-once`: no confirmed message is lost, and only published ones are delivered. These are the rules of Jepsen's
 * `total-queue`, except that the broker's final contents replace the final drain.
 */
import { fateOf, firstOk, type MessageHistory } from '../../history/deliveries.js';
import { type DeliveryChecker, messageName, outcomeOf, type Setting, type Violation } from './checker.js';

export const atLeastOnce: DeliveryChecker = {
  offence: 'lost',
  nothing: 'no confirmed message has left the queue',
  check(messages, setting) {
    const confirmed = messages.filter(
      (each) => firstOk(each.publishes) !== undefined && fateOf(each) !== 'held',
    );
    const lost = confirmed.filter((each) => ['missing', 'dropped'].includes(fateOf(each)));
    const unexpected = messages.filter((each) => each.publishes.length === 0 && each.deliveries.length > 0);
    return {
      checked: confirmed.length + unexpected.length,
      ...(unexpected.length > 0 && { offence: 'lost or never published' }),
      violations: [
        ...lost.map((each) => loss(each, setting)),
        ...unexpected.map((each) => unpublishedDelivery(each, setting)),
      ],
    };
  },
};

function loss(message: MessageHistory, setting: Setting): Violation {
  const { publishes, deliveries, onward, unpublished } = message;
  const { dropped } = onward ?? message;
  const { from: producer, to: broker, response } = firstOk(publishes)!;
  const last = onward?.last ?? deliveries.at(-1) ?? unpublished?.at(-1);
  const moment = dropped ?? last?.sent ?? response!;
  const cause = () => {
    if (dropped !== undefined) return `${dropped.node} dropped it ${setting.when(dropped)}: ${dropped.why}`;
    if (message.skipped !== undefined) return message.skipped;
    if (onward !== undefined)
      return `it went to ${onward.last.to} as a dead letter ${setting.when(moment)}, and no broker has it`;
    if (last === undefined)
      return unpublished
        ? 'it was never published'
        : 'it was never delivered, and the broker no longer has it';
    const end = deliveries.length === 0 ? 'It was never published again' : 'No broker has it any more';
    return `it was last sent ${setting.when(last.sent)}, to ${last.to}, which ${outcomeOf(last, setting)}. ${end}`;
  };
  const explain = () =>
    `${broker} confirmed ${messageName(message)} to ${producer} ${setting.when(response!)}, but ${cause()}.`;
  return { messages: [message], moment, isUndated: dropped === undefined, explain };
}

function unpublishedDelivery(message: MessageHistory, { when }: Setting): Violation {
  const { to, sent } = message.deliveries[0]!;
  return {
    messages: [message],
    moment: sent,
    explain: () => `${messageName(message)} was delivered to ${to} ${when(sent)}, but never published.`,
  };
}
