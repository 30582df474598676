/** Builds a log of all message events in a run, and derives the order in which each consumer received messages. */

import { SECOND } from '../../../src/model/index.js';
import { firstOk, type MessageHistory, type Moment, type Transfer } from '../../../src/plugin-private.js';
import type { Flow } from './history-types.js';

export interface DeliveryEvent {
  readonly time_s: number;
  readonly queue: string;
  /** The consumer groups of the subscription. */
  readonly consumers: string;
  /**
   * The message's number, counted from 1 in order of publishing over the whole run. Messages that one operation caused
   * have the same number.
   */
  readonly message: number;
  readonly key: string;
  /** The kind of event. `left` means that the message was still in the queue at the end of the run. */
  readonly event: 'confirmed' | 'unconfirmed' | 'delivered' | 'dead letter' | 'dropped' | 'left';
  /** The consumer of a delivery. */
  readonly node: string | undefined;
  readonly redelivered: boolean;
  /** The response, or the reason why the message was dropped. */
  readonly outcome: string | undefined;
  readonly responded_s: number | undefined;
}

export interface DeliveryOrder {
  readonly queue: string;
  /** The label of the row: either a kind of event (such as `delivered`) or a consumer (such as `to workers/1`). */
  readonly of: string;
  readonly count: number;
  /**
   * The message numbers in order, such as `11..40 1*..10* 41`. A star marks a delivery that was flagged as redelivered.
   */
  readonly order: string;
}

/** Maximum number of ranges shown in one `order`. */
const RANGES_MAX = 60;

/**
 * Returns the events up to the time `end` (in ns), sorted by time. A delivery is listed at the time when it was sent,
 * and only if it arrived.
 */
export function deliveryLog(flows: readonly Flow[], end: number): readonly DeliveryEvent[] {
  const own = flows.filter(({ source }) => source === undefined);
  const first = ({ publishes, deliveries }: MessageHistory) =>
    (publishes[0] ?? deliveries[0])?.sent.position ?? 0;
  const inOrder = own.flatMap(({ messages }) => messages).sort((a, b) => first(a) - first(b));
  const numbers = new Map(
    [...new Set(inOrder.map(({ origin }) => origin))].map((origin, i) => [origin, i + 1]),
  );
  const events: [position: number, DeliveryEvent][] = [];
  for (const { broker, consumers, messages } of own)
    for (const { origin, key, publishes, deliveries, dead, moves, dropped, held } of messages) {
      const add = (
        event: DeliveryEvent['event'],
        { at, position }: Moment,
        transfer?: Transfer,
        why?: string,
      ) =>
        events.push([
          position,
          {
            time_s: at / SECOND,
            queue: broker,
            consumers: consumers.join(' '),
            message: numbers.get(origin)!,
            key: JSON.stringify(key ?? null),
            event,
            node: event === 'delivered' ? transfer!.to : undefined,
            redelivered: transfer?.redelivered === true,
            outcome: why ?? transfer?.error ?? transfer?.status,
            responded_s: transfer?.response && transfer.response.at / SECOND,
          },
        ]);
      const publish = firstOk(publishes) ?? publishes.at(-1);
      if (publish !== undefined)
        add(publish.status === 'ok' ? 'confirmed' : 'unconfirmed', publish.sent, publish);
      for (const delivery of deliveries) if (delivery.receipts > 0) add('delivered', delivery.sent, delivery);
      for (const death of moves?.map(({ response }) => response) ?? [dead])
        if (death !== undefined) add('dead letter', death);
      if (dropped !== undefined) add('dropped', dropped, undefined, dropped.why);
      const gone = firstOk(deliveries)?.response ?? dead ?? dropped;
      const isLeft = held || (gone !== undefined && gone.at > end);
      if (isLeft && publish !== undefined && publish.sent.at <= end)
        add('left', { at: end, position: Number.MAX_SAFE_INTEGER });
    }
  return events
    .sort(([a], [b]) => a - b)
    .map(([, event]) => event)
    .filter(({ time_s }) => time_s <= end / SECOND);
}

export function ordersOf(log: readonly DeliveryEvent[]): readonly DeliveryOrder[] {
  const subscriptions = Map.groupBy(log, ({ queue, consumers }) =>
    consumers === '' ? queue : `${queue} → ${consumers}`,
  );
  return [...subscriptions].flatMap(([queue, events]) => {
    const kinds = Map.groupBy(events, ({ event }) => event);
    const nodes = Map.groupBy(kinds.get('delivered') ?? [], ({ node }) => `to ${node}`);
    return [...kinds, ...(nodes.size > 1 || events[0]!.consumers.includes(' ') ? nodes : [])].map(
      ([of, some]) => ({ queue, of, count: some.length, order: rangesOf(some) }),
    );
  });
}

export function rangesOf(events: readonly Pick<DeliveryEvent, 'message' | 'redelivered'>[]): string {
  const text = (i: number) => `${events[i]!.message}${events[i]!.redelivered ? '*' : ''}`;
  const ranges: string[] = [];
  for (let from = 0, to = 0; from < events.length; from = ++to) {
    if (ranges.length === RANGES_MAX) return `${ranges.join(' ')} …`;
    const { message, redelivered } = events[from]!;
    while (events[to + 1]?.message === message + to + 1 - from && events[to + 1]!.redelivered === redelivered)
      to++;
    ranges.push(to === from ? text(from) : `${text(from)}${to === from + 1 ? ' ' : '..'}${text(to)}`);
  }
  return ranges.join(' ');
}
