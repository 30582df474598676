/**
 * `in-order`: if message A was confirmed before message B with the same key was published, A must be acknowledged first.
 * Concurrent publishes have no order. Only the first acknowledgement counts. Other checkers find duplicates and losses.
 */
import { firstOk, type MessageHistory, type Transfer } from '../../history/deliveries.js';
import { jsonKey } from '../objects/value.js';
import { type DeliveryChecker, messageName, outcomeOf, type Setting, type Violation } from './checker.js';

/** An acknowledged message, with the positions of its events. */
interface Done {
  readonly message: MessageHistory;
  readonly ack: Transfer;
  readonly published: number;
  readonly confirmed: number;
  readonly earliest: number;
  readonly latest: number;
}

export const inOrder: DeliveryChecker = {
  offence: 'overtaken',
  nothing: 'no two acknowledged messages with the same key were published one after the other',
  check(messages, setting) {
    const all = messages.flatMap((message) => doneOf(message, setting));
    const violations: Violation[] = [];
    let checked = 0;
    for (const own of Map.groupBy(all, ({ message }) => jsonKey(message.key ?? null)).values()) {
      const later = own.toSorted((a, b) => a.published - b.published);
      // Scan the confirmations backwards in time. Of the messages published after the current confirmation, `fastest`
      // was acknowledged first.
      let fastest: Done | undefined;
      for (const one of own.toSorted((a, b) => b.confirmed - a.confirmed)) {
        while (later.length > 0 && later.at(-1)!.published > one.confirmed) {
          const next = later.pop()!;
          if (fastest === undefined || next.latest < fastest.latest) fastest = next;
        }
        if (fastest === undefined) continue;
        checked++;
        if (fastest.latest < one.earliest) violations.push(overtaken(one, fastest, setting));
      }
    }
    return { checked, violations };
  },
};

function doneOf(message: MessageHistory, setting: Setting): Done[] {
  const { publishes, deliveries } = message;
  const ack = firstOk(deliveries);
  if (ack === undefined || publishes.length === 0) return [];
  const acks = deliveries.filter(({ status }) => status === 'ok');
  return [
    {
      message,
      ack,
      published: publishes[0]!.sent.position,
      confirmed: firstOk(publishes)?.response?.position ?? Number.MAX_SAFE_INTEGER,
      earliest: acks.reduce((least, each) => Math.min(least, setting.earliest(each)), Infinity),
      latest: ack.response!.position,
    },
  ];
}

function overtaken({ message, ack }: Done, by: Done, setting: Setting): Violation {
  const { when } = setting;
  const explain = () => {
    const first = message.deliveries[0]!;
    const confirmed = firstOk(message.publishes)!.response!;
    const overlap =
      ack.sent.position < by.latest
        ? 'Both were processed concurrently'
        : 'The broker sent them in that order';
    const cause =
      first === ack
        ? overlap
        : `The earlier one was first sent to ${first.to}, which ${outcomeOf(first, setting)}`;
    return (
      `${messageName(message)} was confirmed ${when(confirmed)}, before ${messageName(by.message)} was published. But ` +
      `${by.ack.to} acknowledged the later one ${when(by.ack.response!)}, and ${ack.to} the earlier one ${when(ack.response!)}. ` +
      `${cause}.`
    );
  };
  return { messages: [message, by.message], moment: ack.response!, explain };
}
