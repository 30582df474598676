/** Saves and restores snapshots of a queue, which are written to disk and sent to other replicas. */
import type { Deliver } from './commands.js';
import { groupOf, isKeyed } from './keys.js';
import { emptyQueue, type Queue, type Setup } from './state.js';

export type Snapshot = ReturnType<typeof save>;

export const save = ({ now, counter, randomState, subscriptions, seen, dead }: Queue) => ({
  numbers: { now, counter, randomState },
  seen: [...seen],
  dead: [...dead],
  subscriptions: subscriptions.map(({ items, consumers, turn, ready, groups, due, waiting, ...numbers }) => ({
    numbers,
    due: [...due],
    waiting: [...waiting],
    groups: Array.from(groups.values(), ({ blocked, head, ...group }) => group),
    items: Array.from(items.values(), (item) => ({ ...item })),
    consumers: consumers.map((consumer) => ({ ...consumer, outstanding: [...consumer.outstanding] })),
    turn: turn.map(({ node }) => node),
  })),
});

export function restore(setup: Setup, snapshot: Snapshot): Queue {
  const queue = Object.assign(emptyQueue(setup), snapshot.numbers);
  for (const [id, at] of snapshot.seen) {
    queue.seen.set(id, at);
    queue.seenInOrder.push(id);
  }
  for (const [number, dead] of snapshot.dead) queue.dead.set(number, dead);
  for (const saved of snapshot.subscriptions) {
    const subscription = Object.assign(queue.subscriptions[saved.numbers.index]!, saved.numbers, {
      due: [...saved.due],
      waiting: [...saved.waiting],
    });
    const { items, consumers, turn, ready, groups } = subscription;
    for (const group of saved.groups) groups.set(group.key, { ...group, blocked: [], head: undefined });
    for (const { ...item } of saved.items) {
      items.set(item.position, item);
      if (item.status === 'blocked') groupOf(subscription, item).blocked[item.place] = item;
      else if (item.place >= 0) (item.status === 'ready' ? ready : queue.timers)[item.place] = item;
      if (item.status === 'ready' && isKeyed(setup.params)) groupOf(subscription, item).head = item;
    }
    for (const each of saved.consumers) consumers.push({ ...each, outstanding: new Map(each.outstanding) });
    for (const consumer of consumers) queue.consumers.set(consumer.node, consumer);
    for (const node of saved.turn) turn.push(queue.consumers.get(node)!);
    for (const timer of [subscription, ...consumers]) if (timer.place >= 0) queue.timers[timer.place] = timer;
  }
  return queue;
}

/**
 * Returns the unacknowledged deliveries with a tag above `counter`, on the channels of the given epoch. Returns
 * `undefined` if one of these deliveries was revoked.
 */
export function deliveriesSince(
  queue: Queue,
  counter: number,
  epoch: number,
): readonly Deliver[] | undefined {
  const deliveries: Deliver[] = [];
  for (const { node: consumer, subscription, channel, outstanding } of queue.consumers.values())
    for (const [tag, position] of outstanding) {
      if (channel.epoch !== epoch || tag <= counter) continue;
      const item = queue.subscriptions[subscription]!.items.get(position);
      if (item?.tag !== tag || item.status !== 'held') return undefined;
      const isFirst = item.deliveries + item.stalls === 1;
      const receipt = { consumer, subscription, position, tag };
      deliveries.push({
        kind: 'deliver',
        ...receipt,
        channel,
        message: item.message,
        redelivered: !isFirst,
        isFirst,
      });
    }
  return deliveries;
}
