/** Applies `drop-head` after a publish and after messages have been requeued. */
import { dispatch } from './dispatch.js';
import { deadLetter, discard } from './items.js';
import { type Item, lengthOf, type Queue, type Subscription } from './state.js';

/**
 * Dispatches messages, and drops messages to keep the subscription within `queueLimit`. The order was measured on
 * RabbitMQ 3.10. A classic queue drops messages before it serves idle consumers. A quorum queue (`softLimit`) drops
 * them afterwards, and forwards its dead letters in reverse order.
 */
export function dispatchWithinLimit(queue: Queue, subscription: Subscription): void {
  if (queue.setup.params.softLimit) dispatch(queue, subscription);
  dropHeads(queue, subscription);
  dispatch(queue, subscription);
}

export function dropHeads(queue: Queue, subscription: Subscription): void {
  const { overflow, queueLimit, softLimit } = queue.setup.params;
  if (overflow !== 'drop-head' || lengthOf(queue, subscription) <= queueLimit) return;
  const dropped: Item[] = [];
  while (lengthOf(queue, subscription) > queueLimit) {
    dropped.push(headOf(queue, subscription));
    discard(queue, dropped.at(-1)!);
  }
  if (softLimit) dropped.reverse();
  for (const { message } of dropped) deadLetter(queue, message, subscription.index, 'overflowed');
  dispatch(queue, subscription);
}

/**
 * Returns the message to drop, which is normally the next ready message. It is the oldest message if all messages count
 * towards the limit, or if no message is ready.
 */
const headOf = ({ setup }: Queue, { ready, items }: Subscription): Item =>
  setup.params.queueLimitCounts === 'ready' && ready.length > 0 ? ready[0]! : items.values().next().value!;
