/** Publishing: deduplication, a copy for each subscription, and overflow. */
import type { Json } from '../../../../src/model/index.js';
import { keyInData } from '../../../kit/key-value.js';
import type { StoredMessage } from './commands.js';
import { dispatch } from './dispatch.js';
import { add, deadLetter, discard } from './items.js';
import { dropHeads } from './overflow.js';
import { type Item, lengthOf, type Queue, type Subscription } from './state.js';

export function publish(queue: Queue, message: StoredMessage, body?: StoredMessage): void {
  const { overflow, softLimit, deduplicate } = queue.setup.params;
  const { subscriptions, effects, seen } = queue;
  const id = deduplicate > 0 && message.diedIn === undefined ? idOf(queue, message) : undefined;
  while (seen.size > 0 && seen.get(queue.seenInOrder.first!)! + deduplicate <= queue.now)
    seen.delete(queue.seenInOrder.shift()!);
  if (id !== undefined && seen.has(id)) {
    effects.push({ kind: 'deduplicated' });
    return;
  }
  const rejects = overflow === 'reject-publish-dlx' || (overflow === 'reject-publish' && !softLimit);
  const full = rejects ? findFull(queue, 0) : undefined;
  if (full !== undefined) {
    if (overflow === 'reject-publish-dlx') deadLetter(queue, message, full.index, 'overflowed');
    effects.push({ kind: 'refused', message });
    return;
  }
  if (id !== undefined) {
    seen.set(id, queue.now);
    queue.seenInOrder.push(id);
  }
  queue.randomState ^= message.id ^ (message.id / 2 ** 32);
  const stored = body === undefined ? message : { ...message, id: body.id, f: body.f, value: body.value };
  effects.push({ kind: 'published', message: stored });
  for (const subscription of subscriptions) store(queue, subscription, stored);
}

/** Finds a subscription that would be full after `incoming` more messages. */
export function findFull(queue: Queue, incoming: number): Subscription | undefined {
  const { queueLimit } = queue.setup.params;
  return queueLimit === Infinity
    ? undefined
    : queue.subscriptions.find((each) => lengthOf(queue, each) + incoming >= queueLimit);
}

function idOf({ setup }: Queue, { id, key, value }: StoredMessage): Json {
  const by = setup.params.deduplicateBy;
  return by === 'id' ? id : keyInData(by === 'key' ? key : [key, value]);
}

function store(queue: Queue, subscription: Subscription, message: StoredMessage): void {
  const { overflow, queueLimit } = queue.setup.params;
  if (overflow === 'drop-new' && lengthOf(queue, subscription) >= queueLimit) {
    queue.effects.push({ kind: 'discarded', message, subscription: subscription.index, wasDelivered: false });
    deadLetter(queue, message, subscription.index, 'overflowed');
    return;
  }
  add(queue, subscription, message);
  dispatch(queue, subscription);
  dropHeads(queue, subscription);
}

/** Drops the ready messages, the messages blocked behind them, and the messages whose key is at its limit. */
export function purge(queue: Queue, subscription: Subscription): void {
  const { ready, groups, index } = subscription;
  const drop = (item: Item) => {
    const why = 'the queue was purged';
    queue.effects.push({ kind: 'dropped', message: item.message, subscription: index, why });
    discard(queue, item);
  };
  while (ready.length > 0) drop(ready[0]!);
  if (queue.setup.params.ordering === 'none')
    for (const { blocked } of groups.values()) while (blocked.length > 0) drop(blocked[0]!);
  dispatch(queue, subscription);
}
