/** Handles consumers that connect, respond and leave. Their messages are acknowledged or requeued. */
import type { NodeId } from '../../../../src/model/index.js';
import { type Channel, type Receipt, TIMED_OUT, type Verdict } from './commands.js';
import { checkAt, dispatch, hold, updateTurn } from './dispatch.js';
import { remove } from './heap.js';
import { deferred, finish, kill, makeReady } from './items.js';
import { dispatchWithinLimit } from './overflow.js';
import { retry, takeBack } from './redelivery.js';
import type { Consumer, Item, Queue, Subscription } from './state.js';

export const isSameChannel = (a: Channel | undefined, b: Channel | undefined): boolean =>
  a?.epoch === b?.epoch && a?.incarnation === b?.incarnation;

export function join(queue: Queue, node: NodeId, channel: Channel): void {
  if (isSameChannel(queue.consumers.get(node)?.channel, channel)) return;
  leave(queue, [node]);
  const { params, seats } = queue.setup;
  const { subscription, prefetch } = seats.get(node)!;
  const consumer: Consumer = {
    kind: 'consumer',
    major: 0,
    minor: 0,
    place: -1,
    node,
    subscription,
    prefetch,
    channel,
    outstanding: new Map(),
    taken: 0,
    credit: 0,
    inTurn: false,
    respondedAt: queue.now,
  };
  queue.consumers.set(node, consumer);
  queue.subscriptions[subscription]!.consumers.push(consumer);
  queue.effects.push({ kind: 'channel', consumer: node });
  if (params.onTimeout !== 'redeliver') check(queue, consumer);
  setCredit(queue, node, params.pull ? 0 : Infinity);
}

/** Removes all these consumers before any of their messages is redelivered. */
export function leave(queue: Queue, nodes: readonly NodeId[]): void {
  const leaving = nodes.flatMap((node) => queue.consumers.get(node) ?? []);
  for (const consumer of leaving) {
    const subscription = queue.subscriptions[consumer.subscription]!;
    const { consumers } = subscription;
    subscription.taken -= consumer.taken;
    consumer.credit = 0;
    updateTurn(queue, consumer);
    remove(queue.timers, consumer);
    consumers.splice(consumers.indexOf(consumer), 1);
    queue.consumers.delete(consumer.node);
    queue.effects.push({ kind: 'channel', consumer: consumer.node });
    for (const item of heldBy(queue, consumer))
      if (queue.setup.params.onDisconnect === 'requeue') takeBack(queue, item);
      else deferred(queue, item, item.deadline);
  }
  for (const { subscription } of leaving) dispatchWithinLimit(queue, queue.subscriptions[subscription]!);
}

export function setCredit(queue: Queue, node: NodeId, credit: number): void {
  const consumer = queue.consumers.get(node);
  if (consumer === undefined) return;
  consumer.credit = credit;
  updateTurn(queue, consumer);
  dispatch(queue, queue.subscriptions[consumer.subscription]!);
}

/** Applies a consumer's response. A duplicate response changes nothing. */
export function settle(queue: Queue, receipt: Receipt, verdict: Verdict): void {
  const { lateAck, onTimeout } = queue.setup.params;
  // A broker without per-message timeouts cannot distinguish a silent failure from work in progress.
  if (verdict === 'ignore' && onTimeout === 'disconnect') return;
  const subscription = queue.subscriptions[receipt.subscription]!;
  const item = subscription.items.get(receipt.position);
  const consumer = queue.consumers.get(receipt.consumer);
  if (
    item !== undefined &&
    (isCurrent(queue, item, receipt.tag) || (verdict === 'ack' && lateAck === 'accept'))
  ) {
    if (verdict === 'requeue') retry(queue, item);
    else if (verdict === 'reject') kill(queue, item, 'rejected');
    else if (verdict === 'ignore') deferred(queue, item, item.deadline);
    else {
      finish(queue, item);
      queue.effects.push({ kind: 'acked', message: item.message, subscription: item.subscription });
    }
  }
  if (consumer?.outstanding.delete(receipt.tag)) vacate(queue, subscription, consumer);
  dispatchWithinLimit(queue, subscription);
}

/** A consumer has responded to a delivery. */
export function vacate(queue: Queue, subscription: Subscription, consumer: Consumer): void {
  subscription.taken--;
  consumer.taken--;
  consumer.respondedAt = queue.now;
  updateTurn(queue, consumer);
}

export function renew(queue: Queue, { subscription, position, tag }: Receipt): void {
  const item = queue.subscriptions[subscription]!.items.get(position);
  if (item !== undefined && isCurrent(queue, item, tag)) hold(queue, item);
}

/** Runs the periodic timeout check that belongs to a consumer's connection. */
export function check(queue: Queue, consumer: Consumer): void {
  const { onTimeout, checkEvery, maxStalls } = queue.setup.params;
  const { now } = queue;
  const subscription = queue.subscriptions[consumer.subscription]!;
  checkAt(queue, consumer, now + checkEvery);
  if (onTimeout === 'disconnect') {
    if (!heldBy(queue, consumer).some(({ deadline }) => deadline < now)) return;
    queue.effects.push({ kind: TIMED_OUT });
    leave(queue, [consumer.node]);
    return;
  }
  // In BullMQ, any worker checks all active jobs, unless another worker has done so within the interval.
  if (now < subscription.checkedAt + checkEvery) return;
  subscription.checkedAt = now;
  for (const item of subscription.items.values()) {
    if (item.status !== 'held') continue;
    if (!item.suspect || item.deadline > now) {
      item.suspect = true;
      continue;
    }
    queue.effects.push({ kind: TIMED_OUT });
    if (++item.stalls > maxStalls) kill(queue, item, 'stalled');
    else makeReady(queue, item, 'first');
  }
}

/**
 * Whether `tag` identifies the item's current delivery. With `onTimeout: stall` (BullMQ), a delivery expires at its
 * deadline even if no timeout check has run yet.
 */
const isCurrent = ({ setup, now }: Queue, item: Item, tag: number): boolean =>
  item.status === 'held' && item.tag === tag && (setup.params.onTimeout !== 'stall' || now < item.deadline);

const heldBy = (queue: Queue, { subscription, outstanding }: Consumer): Item[] =>
  [...outstanding].flatMap(([tag, position]) => {
    const item = queue.subscriptions[subscription]!.items.get(position);
    return item?.status === 'held' && item.tag === tag ? item : [];
  });
