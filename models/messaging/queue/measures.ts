/** The measures of a queue. Times are read from the clocks of the queue's nodes. */
import {
  count,
  duration,
  elapsed,
  type Gauge,
  type Instant,
  type Monitor,
  type MonitoredGroup,
  type NodeId,
  share,
  stageMeasures,
} from '../../../src/model/index.js';
import { balancesOf, Ledger, messagesIn } from './ledger.js';
import type { StoredMessage } from './machine/commands.js';
import { lengthOf, type Queue, type Subscription } from './machine/state.js';
import type { Broker, State } from './types.js';

const OF_STAGE = { byKey: true, isOfStage: true } as const;

export const measures = {
  done: {
    ...elapsed(duration('time from publishing to the acknowledgement')),
    ...OF_STAGE,
    whenLost: { items: 'messages', fate: 'were lost or dead-lettered' },
  },
  wait: { ...elapsed(duration('time from publishing to the first delivery')), ...OF_STAGE },
  ...stageMeasures,
  length: count('length of the longest subscription after a publish'),
  redelivered: share('deliveries flagged as redelivered'),
};

/** The values that autoscalers and monitoring read. With several subscriptions, the largest value counts. */
export const gauges: Readonly<Record<string, Gauge<Broker>>> = {
  lag: {
    kind: 'duration',
    read: (state, ctx, consumers) =>
      largestOf(state, consumers, ({ items }) => {
        const [oldest] = items.values();
        return oldest === undefined ? 0 : Math.max(0, ctx.wallClock() - oldest.message.publishedAt);
      }),
  },
  backlog: {
    kind: 'count',
    read: (state, _ctx, consumers) => largestOf(state, consumers, ({ items }) => items.size),
  },
  undelivered: {
    kind: 'count',
    read: (state, _ctx, consumers) =>
      largestOf(state, consumers, ({ ready, blocked }) => ready.length + blocked),
  },
};

/** With `consumers`, only their subscriptions count. */
function largestOf(
  state: State | undefined,
  consumers: readonly NodeId[] | undefined,
  of: (subscription: Subscription) => number,
): number | undefined {
  if (state?.role !== 'leader') return undefined;
  const { subscriptions, setup } = state.queue;
  const own = consumers && new Set(consumers.map((node) => setup.seats.get(node)?.subscription));
  return Math.max(...subscriptions.filter(({ index }) => own?.has(index) ?? true).map(of));
}

type Recorder = Pick<MonitoredGroup<Broker>, 'measure'>;

export function measureAge(
  to: Recorder,
  name: 'done' | 'wait',
  queue: Queue,
  message: StoredMessage,
  now: Instant,
): void {
  const { measuredOperations: measured, ack } = queue.setup.params;
  // Without acknowledgements there is no `done`, but a message that is never delivered still counts from end to end.
  const measure = name === 'done' && ack === 'auto' ? 'end-to-end' : name;
  const { id, f, key, publishedAt } = message;
  if (measured.length === 0 || measured.includes(f))
    to.measure(measure, Math.max(0, now - publishedAt), name === 'done' ? { key, message: id } : { key });
}

/**
 * Records an infinite time for a message that will never be acknowledged. A queue without consumers records nothing.
 */
export function measureUnfinished(
  to: Recorder,
  queue: Queue,
  message: StoredMessage,
  wasDelivered: boolean,
): void {
  if (queue.setup.seats.size === 0) return;
  measureAge(to, 'done', queue, message, Infinity);
  if (!wasDelivered) measureAge(to, 'wait', queue, message, Infinity);
}

/** The length of the longest subscription. */
export function longestOf(queue: Queue): number {
  let length = 0;
  for (const subscription of queue.subscriptions) length = Math.max(length, lengthOf(queue, subscription));
  return length;
}

/**
 * Records the measures of unfinished messages. A message that remains at the end of the run counts with its age,
 * because a stalled queue would otherwise look fast. A lost message counts as never finished.
 *
 * @param mayLose false for one node that never restarts
 */
export function monitor(group: MonitoredGroup<Broker>, mayLose = true): Monitor<Broker> {
  const ledger = mayLose ? new Ledger() : undefined;
  /** The last state of each node, including nodes that are down. */
  const states = new Map<NodeId, State>();
  let queue: Queue | undefined;
  return {
    after(node, state) {
      if (state.role === 'leader') queue = state.queue;
      if (states.get(node) !== state) states.set(node, state);
      ledger?.read(state);
      return undefined;
    },
    ended(now) {
      if (queue === undefined || queue.setup.seats.size === 0) return;
      for (const { items } of queue.subscriptions)
        for (const { message, deliveries } of items.values()) {
          measureAge(group, 'done', queue, message, now);
          if (deliveries === 0) measureAge(group, 'wait', queue, message, now);
        }
      const replicas = Array.from(states.values(), (state) => state.queue);
      for (const { index } of queue.subscriptions) {
        const missing = ledger?.missingFrom(queue, index) ?? [];
        if (missing.length === 0) continue;
        // A message that another replica holds may still be delivered.
        const elsewhere = messagesIn(replicas, index);
        for (const [message, { wasDelivered }] of missing) {
          const end = elsewhere.has(message) ? now : Infinity;
          measureAge(group, 'done', queue, message, end);
          if (!wasDelivered) measureAge(group, 'wait', queue, message, end);
        }
      }
    },
    balances: () => [...states.values()].flatMap((state) => balancesOf(state.queue)),
  };
}
