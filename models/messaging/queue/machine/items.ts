/** The life cycle of a message in one subscription: added, ready, requeued, and acknowledged or dead-lettered. */
import type { Instant } from '../../../../src/model/index.js';
import { keyInData } from '../../../kit/key-value.js';
import { DEATHS, type Death, type StoredMessage } from './commands.js';
import { insert, remove } from './heap.js';
import { advance, block, dequeue, enqueue, groupOf } from './keys.js';
import { type Item, isWaiting, type Queue, type Subscription } from './state.js';

/** An offset that exceeds the rank of every ordinary message. */
const FAR = 2 ** 51;

/**
 * Computes the sort key for each requeue position from an increasing counter. `front` puts a message at the head,
 * behind other requeued messages. `first` puts it before all messages, whatever their priority. `last` puts it behind
 * all messages, including those that arrive later.
 */
const RANKS = {
  first: (n: number) => -n,
  front: (n: number) => n - FAR,
  back: (n: number) => n,
  last: (n: number) => n + FAR,
};

export function createItem(
  queue: Queue,
  subscription: Subscription,
  message: StoredMessage,
  position: number,
): Item {
  const item: Item = {
    kind: 'item',
    major: 0,
    minor: 0,
    place: -1,
    message,
    subscription: subscription.index,
    position,
    keyClass: queue.setup.classOf(message.key),
    status: 'moving',
    rank: position,
    deliveries: 0,
    stalls: 0,
    redelivered: false,
    tag: 0,
    deliveredAt: 0,
    deadline: Infinity,
    suspect: false,
  };
  subscription.items.set(position, item);
  return item;
}

export function add(queue: Queue, subscription: Subscription, message: StoredMessage): void {
  const item = createItem(queue, subscription, message, ++queue.counter);
  if (queue.setup.params.ordering === 'key') {
    const isFirst = !subscription.groups.has(keyInData(message.key));
    const group = groupOf(subscription, item);
    if (!isFirst) {
      block(subscription, group, item, 0);
      return;
    }
  }
  release(queue, item);
}

function release(queue: Queue, item: Item): void {
  const due = item.message.publishedAt + item.message.delay;
  if (due > queue.now) delayUntil(queue, item, due);
  else makeReady(queue, item, 'in-place');
}

/** Takes the item out of its heap. If it was delivered, it no longer counts towards the limit of its key. */
export function detach(queue: Queue, item: Item): void {
  const subscription = queue.subscriptions[item.subscription]!;
  if (isWaiting(item)) dequeue(queue, subscription, item);
  else remove(queue.timers, item);
  if (item.status === 'held' && queue.setup.params.maxUnackedPerKey < Infinity) {
    groupOf(subscription, item).held--;
    queue.effects.push({
      kind: 'released',
      message: item.message,
      subscription: item.subscription,
      after: queue.now - item.deliveredAt,
    });
  }
  item.status = 'moving';
}

export function delayUntil(queue: Queue, item: Item, due: Instant): void {
  detach(queue, item);
  item.status = 'delayed';
  insert(queue.timers, item, due, item.position);
  advance(queue, item);
  deferred(queue, item, due);
}

/** Reports that no consumer will work on the item before `due`. */
export function deferred({ effects, now }: Queue, { message, subscription }: Item, due: Instant): void {
  effects.push({ kind: 'deferred', f: message.f, subscription, delay: due - now });
}

export function makeReady(queue: Queue, item: Item, where: 'in-place' | keyof typeof RANKS): void {
  detach(queue, item);
  if (where !== 'in-place') item.rank = RANKS[where](++queue.counter);
  const subscription = queue.subscriptions[item.subscription]!;
  if (where === 'last') subscription.due.push(item.position);
  enqueue(queue, subscription, item, where === 'first' ? -1 : item.message.priority);
}

/**
 * Moves the messages whose delay has ended to the back of the queue. With `delayEnds: on-fetch`, this happens only
 * when a consumer takes a message.
 */
export function promoteDue(queue: Queue, { due, items }: Subscription): void {
  for (const position of due.splice(0)) {
    const item = items.get(position);
    if (item !== undefined && isWaiting(item)) makeReady(queue, item, 'back');
  }
}

/** Deletes an item, and releases the next one of its key. An item that is blocked in a FIFO group cannot be deleted. */
export function finish(queue: Queue, item: Item): void {
  const subscription = queue.subscriptions[item.subscription]!;
  detach(queue, item);
  subscription.items.delete(item.position);
  if (item.deliveries > 0) subscription.unacked--;
  advance(queue, item);
  if (queue.setup.params.ordering === 'none') return;
  const { key, blocked } = groupOf(subscription, item);
  const next = blocked[0];
  if (next === undefined) subscription.groups.delete(key);
  else release(queue, next);
}

/** Deletes an item that was not acknowledged. */
export function discard(queue: Queue, item: Item): void {
  const { message, subscription, deliveries } = item;
  finish(queue, item);
  queue.effects.push({ kind: 'discarded', message, subscription, wasDelivered: deliveries > 0 });
}

export function kill(queue: Queue, item: Item, death: Death): void {
  discard(queue, item);
  deadLetter(queue, item.message, item.subscription, death);
}

/**
 * Turns a message into a dead letter. As in RabbitMQ, the message is dropped if it would return to a queue that has
 * already dead-lettered it, unless a consumer has rejected it since.
 */
export function deadLetter(queue: Queue, message: StoredMessage, subscription: number, death: Death): void {
  const { setup, effects } = queue;
  const [target] = setup.params.deadLetters;
  const diedIn = death === 'rejected' ? [] : [...(message.diedIn ?? []), setup.id];
  effects.push({ kind: death, message });
  if (target === undefined || diedIn.includes(target)) {
    const why = target === undefined ? DEATHS[death] : `${DEATHS[death]}, in a cycle of dead letters`;
    effects.push({ kind: 'dropped', message, subscription, why });
    return;
  }
  const number = ++queue.counter;
  queue.dead.set(number, { message: { ...message, diedIn }, subscription });
  effects.push({ kind: 'dead-lettered', number });
}
