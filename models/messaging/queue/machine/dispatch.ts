/** Delivers ready messages to consumers with free capacity, and expires messages at the head of the queue. */
import { type Duration, type Instant, SECOND } from '../../../../src/model/index.js';
import type { Params } from '../params.js';
import { insert, remove } from './heap.js';
import { detach, finish, kill, promoteDue } from './items.js';
import { advance, groupOf, spendTurn } from './keys.js';
import { type Consumer, type Item, lengthOf, type Queue, type Subscription } from './state.js';

/** A queue with a soft limit accepts publishes again when its length falls to this share of `queueLimit`. */
const REOPEN = 0.8;
/** A RabbitMQ channel that was idle for this long restarts its periodic timeout checks. */
const IDLE = SECOND;

/** Delivers ready messages to consumers. Call this function after each change of the subscription. */
export function dispatch(queue: Queue, subscription: Subscription): void {
  const { queueLimit, softLimit } = queue.setup.params;
  const { ready } = subscription;
  remove(queue.timers, subscription);
  while (ready.length > 0) {
    const item = nextItem(queue, subscription);
    const consumer = item && expiryOf(item) >= queue.now ? takeTurn(queue, subscription) : undefined;
    const head = item ?? ready[0]!;
    if (consumer !== undefined) deliver(queue, subscription, head, consumer);
    else if (expiryOf(head) <= queue.now) kill(queue, head, 'expired');
    else {
      if (head.message.ttl < Infinity) insert(queue.timers, subscription, expiryOf(head), head.position);
      break;
    }
  }
  if (softLimit)
    subscription.isOverLimit =
      lengthOf(queue, subscription) > queueLimit * (subscription.isOverLimit ? REOPEN : 1);
}

const expiryOf = ({ message }: Item): Instant => message.publishedAt + message.delay + message.ttl;

/** Returns the next message to deliver. Once `maxUnacked` is reached, only redeliveries are returned. */
function nextItem({ setup }: Queue, { ready, unacked, returned }: Subscription): Item | undefined {
  if (unacked < setup.params.maxUnacked || ready[0]!.deliveries > 0) return ready[0];
  return returned > 0 ? ready.find(({ deliveries }) => deliveries > 0) : undefined;
}

/** Chooses the consumer of the next delivery. */
export function takeTurn(queue: Queue, { turn, consumers }: Subscription): Consumer | undefined {
  while (turn.length > 0 && !hasRoom(turn[0]!)) turn.shift()!.inTurn = false;
  if (turn.length === 0) return undefined;
  const { dispatch } = queue.setup.params;
  if (dispatch === 'round-robin' || dispatch === 'rotation') return turn.shift();
  if (dispatch === 'random') {
    // Use a linear congruential generator (from Numerical Recipes) whose state is replicated, so that all replicas
    // choose the same consumer.
    queue.randomState = (Math.imul(queue.randomState, 1664525) + 1013904223) >>> 0;
    return turn.splice(Math.floor((queue.randomState / 2 ** 32) * turn.length), 1)[0];
  }
  const active = consumers.find(({ credit, taken }) => credit > 0 || taken > 0)!;
  return active.inTurn ? turn.splice(turn.indexOf(active), 1)[0] : undefined;
}

/** Whether a message is ready, and a consumer cannot take it because of its prefetch limit. */
export const waitsForSlot = ({ subscriptions, setup }: Queue): boolean =>
  subscriptions.some(
    ({ ready, unacked, consumers }) =>
      ready.length > 0 &&
      unacked < setup.params.maxUnacked &&
      consumers.some(({ taken, prefetch }) => taken >= prefetch),
  );

const hasRoom = ({ credit, taken, prefetch }: Consumer): boolean => credit > 0 && taken < prefetch;

/**
 * Updates the list of consumers that wait for a message. A consumer that regains capacity is appended. A consumer at
 * its prefetch limit is removed, except with `dispatch: rotation`, where it stays until it reaches the front.
 */
export function updateTurn(queue: Queue, consumer: Consumer): void {
  const { turn } = queue.subscriptions[consumer.subscription]!;
  const waits = queue.setup.params.dispatch === 'rotation' ? consumer.credit > 0 : hasRoom(consumer);
  if (waits === consumer.inTurn) return;
  consumer.inTurn = waits;
  if (waits) turn.push(consumer);
  else turn.splice(turn.indexOf(consumer), 1);
}

function deliver(queue: Queue, subscription: Subscription, item: Item, consumer: Consumer): void {
  const { ack, maxUnackedPerKey } = queue.setup.params;
  const { message, position, redelivered } = item;
  const { node, channel, outstanding } = consumer;
  if (subscription.due.length > 0) promoteDue(queue, subscription);
  const tag = ++queue.counter;
  queue.effects.push({
    kind: 'deliver',
    consumer: node,
    subscription: subscription.index,
    position,
    tag,
    channel,
    message,
    redelivered,
    isFirst: item.deliveries === 0,
  });
  spendTurn(queue, subscription, item);
  if (ack === 'auto') finish(queue, item);
  else {
    detach(queue, item);
    if (item.deliveries === 0) subscription.unacked++;
    markDelivered(queue, item, tag, queue.now);
    if (maxUnackedPerKey < Infinity) groupOf(subscription, item).held++;
    advance(queue, item);
    outstanding.set(tag, position);
  }
  occupy(queue, subscription, consumer);
}

export function markDelivered(queue: Queue, item: Item, tag: number, at: Instant): void {
  item.deliveries++;
  item.redelivered = true;
  item.tag = tag;
  item.deliveredAt = at;
  hold(queue, item, at);
}

/** A consumer gets a delivery. */
export function occupy(queue: Queue, subscription: Subscription, consumer: Consumer): void {
  const { ack, onTimeout, checkEvery } = queue.setup.params;
  if (ack !== 'auto') {
    if (onTimeout === 'disconnect' && consumer.taken === 0 && queue.now - consumer.respondedAt > IDLE)
      checkAt(queue, consumer, queue.now + checkEvery);
    consumer.taken++;
    subscription.taken++;
  }
  consumer.credit--;
  consumer.inTurn = false;
  updateTurn(queue, consumer);
}

/** Starts or restarts the timeout of the item's delivery. */
export function hold(queue: Queue, item: Item, at = queue.now): void {
  const { params } = queue.setup;
  remove(queue.timers, item);
  item.status = 'held';
  item.suspect = false;
  item.deadline = at + timeoutOf(params, item.deliveries);
  if (params.onTimeout === 'redeliver') insert(queue.timers, item, item.deadline, item.position);
}

/** The timeout of the delivery with this number, from 1. */
export const timeoutOf = (
  { visibilityTimeout, visibilityTimeouts: list }: Params,
  delivery: number,
): Duration => (list.length === 0 ? visibilityTimeout : list[Math.min(delivery, list.length) - 1]!);

export function checkAt(queue: Queue, consumer: Consumer, at: Instant): void {
  remove(queue.timers, consumer);
  insert(queue.timers, consumer, at, consumer.node);
}
