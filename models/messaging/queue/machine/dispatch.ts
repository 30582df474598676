/** Delivers ready messages to consumers with free capacity, and expires messages at the head of the queue. */
import { type Instant, SECOND } from '../../../../src/model/index.js';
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

function takeTurn(queue: Queue, { turn, consumers }: Subscription): Consumer | undefined {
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
  const active = consumers.find(({ credit, outstanding }) => credit > 0 || outstanding.size > 0)!;
  return active.inTurn ? turn.splice(turn.indexOf(active), 1)[0] : undefined;
}

/** Whether a message is ready, and a consumer cannot take it because of its prefetch limit. */
export const waitsForSlot = ({ subscriptions, setup }: Queue): boolean =>
  subscriptions.some(
    ({ ready, unacked, consumers }) =>
      ready.length > 0 &&
      unacked < setup.params.maxUnacked &&
      consumers.some(({ outstanding, prefetch }) => outstanding.size >= prefetch),
  );

const hasRoom = ({ credit, outstanding, prefetch }: Consumer): boolean =>
  credit > 0 && outstanding.size < prefetch;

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
  const { ack, onTimeout, checkEvery, maxUnackedPerKey } = queue.setup.params;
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
    if (onTimeout === 'disconnect' && outstanding.size === 0 && queue.now - consumer.respondedAt > IDLE)
      checkAt(queue, consumer, queue.now + checkEvery);
    detach(queue, item);
    if (item.deliveries++ === 0) subscription.unacked++;
    item.redelivered = true;
    item.tag = tag;
    item.deliveredAt = queue.now;
    hold(queue, item);
    if (maxUnackedPerKey < Infinity) groupOf(subscription, item).held++;
    advance(queue, item);
    outstanding.set(tag, position);
    subscription.taken++;
  }
  consumer.credit--;
  consumer.inTurn = false;
  updateTurn(queue, consumer);
}

/** Starts or restarts the timeout of the item's delivery. */
export function hold(queue: Queue, item: Item): void {
  const { visibilityTimeout, visibilityTimeouts: list, onTimeout } = queue.setup.params;
  remove(queue.timers, item);
  item.status = 'held';
  item.suspect = false;
  item.deadline =
    queue.now + (list.length === 0 ? visibilityTimeout : list[Math.min(item.deliveries, list.length) - 1]!);
  if (onTimeout === 'redeliver') insert(queue.timers, item, item.deadline, item.position);
}

export function checkAt(queue: Queue, consumer: Consumer, at: Instant): void {
  remove(queue.timers, consumer);
  insert(queue.timers, consumer, at, consumer.node);
}
