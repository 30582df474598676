/** The life cycle of a message in one subscription: added, ready, requeued, and acknowledged or dead-lettered. */
import { Fifo, type Instant } from '../../../../src/model/index.js';
import { keyInData } from '../../../kit/key-value.js';
import { DEATHS, type Death, type StoredMessage } from './commands.js';
import { insert, remove } from './heap.js';
import type { Item, Queue, Subscription } from './state.js';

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

export function add(queue: Queue, subscription: Subscription, message: StoredMessage): void {
  const position = ++queue.counter;
  const item: Item = {
    kind: 'item',
    major: 0,
    minor: 0,
    place: -1,
    message,
    subscription: subscription.index,
    position,
    status: 'moving',
    rank: position,
    deliveries: 0,
    stalls: 0,
    redelivered: false,
    tag: 0,
    deadline: Infinity,
    suspect: false,
  };
  subscription.items.set(position, item);
  if (queue.setup.params.ordering === 'key') {
    const group = subscription.groups.get(keyInData(message.key));
    if (group !== undefined) {
      item.status = 'blocked';
      subscription.blocked++;
      group.push(item);
      return;
    }
    subscription.groups.set(keyInData(message.key), new Fifo());
  }
  release(queue, item);
}

function release(queue: Queue, item: Item): void {
  const due = item.message.publishedAt + item.message.delay;
  if (due > queue.now) delayUntil(queue, item, due);
  else makeReady(queue, item, 'in-place');
}

/** Takes the item out of its heap. */
export function detach(queue: Queue, item: Item): void {
  const subscription = queue.subscriptions[item.subscription]!;
  if (item.status === 'ready' && item.deliveries > 0) subscription.returned--;
  remove(item.status === 'ready' ? subscription.ready : queue.timers, item);
  item.status = 'moving';
}

export function delayUntil(queue: Queue, item: Item, due: Instant): void {
  detach(queue, item);
  item.status = 'delayed';
  insert(queue.timers, item, due, item.position);
}

export function makeReady(queue: Queue, item: Item, where: 'in-place' | keyof typeof RANKS): void {
  detach(queue, item);
  item.status = 'ready';
  if (where !== 'in-place') item.rank = RANKS[where](++queue.counter);
  const subscription = queue.subscriptions[item.subscription]!;
  if (item.deliveries > 0) subscription.returned++;
  if (where === 'last') subscription.due.push(item.position);
  insert(subscription.ready, item, where === 'first' ? -1 : item.message.priority, item.rank);
}

/**
 * Moves the messages whose delay has ended to the back of the queue. With `delayEnds: on-fetch`, this happens only
 * when a consumer takes a message.
 */
export function promoteDue(queue: Queue, { due, items }: Subscription): void {
  for (const position of due.splice(0)) {
    const item = items.get(position);
    if (item?.status === 'ready') makeReady(queue, item, 'back');
  }
}

/** Deletes an item that is not blocked, and releases the next one of its FIFO group. */
export function finish(queue: Queue, item: Item): void {
  const subscription = queue.subscriptions[item.subscription]!;
  detach(queue, item);
  subscription.items.delete(item.position);
  if (item.deliveries > 0) subscription.unacked--;
  if (queue.setup.params.ordering === 'none') return;
  const key = keyInData(item.message.key);
  const next = subscription.groups.get(key)!.shift();
  if (next === undefined) subscription.groups.delete(key);
  else {
    subscription.blocked--;
    release(queue, next);
  }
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
  effects.push({ kind: death });
  if (target === undefined || diedIn.includes(target)) {
    const why = target === undefined ? DEATHS[death] : `${DEATHS[death]}, in a cycle of dead letters`;
    effects.push({ kind: 'dropped', message, subscription, why });
    return;
  }
  const number = ++queue.counter;
  queue.dead.set(number, { message: { ...message, diedIn }, subscription });
  effects.push({ kind: 'dead-lettered', number });
}
