/** Writes the queues and the log of a traced system, and connects their consumers. */
import { formatCount, formatRatio } from '../../analysis/format.js';
import { numbersFrom, sumOf } from '../../kernel/collect.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';
import { Commented, type Draft } from '../draft.js';
import {
  type Operation,
  type Service,
  type Subscription,
  type System,
  servicesOf,
  type Topic,
  topicsAt,
} from './system.js';

/** The number of partitions of a topic whose spans name none. */
const PARTITIONS = 12;
/** Counts of messages that differ by less than this factor are taken as equal, because recordings cut traces off. */
const SAME = 1.2;

/** Call it after the services have been written. */
export function writeBroker(draft: Draft, system: System, broker: Service): void {
  const topics = topicsAt(system, broker);
  if (broker.broker === 'log') writeLog(draft, broker.name, topics);
  else writeQueue(draft, broker.name, topics[0]!);
}

function writeQueue(draft: Draft, name: string, topic: Topic): void {
  const subscriptions = [...topic.subscriptions.values()];
  const groups = subscriptions.map(({ operation }) => operation.service.name);
  const areCompeting = sumOf(subscriptions, ({ messages }) => messages) <= SAME * topic.published;
  const key = groups.length <= 1 || areCompeting ? 'consumers' : 'subscribers';
  draft.set(['nodes', name], {
    model: 'messaging/queue',
    params: {
      [key]: groups,
      prefetch: new Commented('unlimited', 'the threads of the consumers limit the work in progress'),
      visibilityTimeout: 'unlimited',
      onFailure: new Commented('reject', 'each traced delivery counts as work, so none is repeated'),
      confirm: new Commented('memory', 'the latency of the link holds the time to publish'),
    },
  });
  for (const group of groups)
    draft.unknown.set(`nodes.${group}.params.threads`, {
      what: `the messages that each node of ${group} processes at once`,
      option: `--threads ${group}=N`,
    });
  guessDeliveries(draft, ['nodes', name, 'params', key], topic, key === 'consumers');
}

function writeLog(draft: Draft, name: string, topics: readonly Topic[]): void {
  const subscriptions = topics.flatMap(({ subscriptions }) => [...subscriptions.values()]);
  draft.set(['nodes', name], {
    model: 'streaming/log',
    params: { linger: new Commented('0s', 'the latency of the link holds the time to publish') },
  });
  let concurrency = 0;
  for (const [service, own] of Map.groupBy(subscriptions, ({ operation }) => operation.service)) {
    const params = ['nodes', service.name, 'params'];
    const handlers = concurrencyOf(own.map(({ operation }) => operation));
    concurrency = Math.max(concurrency, handlers * service.instances.size);
    draft.set(['nodes', service.name, 'model'], 'streaming/consumer');
    draft.set([...params, 'log'], name);
    draft.set(
      [...params, 'subscribe'],
      own.map(({ operation }) => operation.name),
    );
    draft.set([...params, 'maxDeliveries'], 1, 'each traced delivery counts as work, so none is repeated');
    draft.set([...params, 'handlers'], handlers);
    draft.guess(
      [...params, 'handlers'],
      `A node of ${service.name} processes ${formatCount(handlers, 'record')} at a time, the most that the traces show.`,
    );
  }
  for (const topic of topics) {
    const path = ['nodes', name, 'params', 'topics', topic.operation.name];
    // Spare partitions keep the collisions of keys from limiting the concurrency that was traced.
    const partitions = topic.partitions || Math.min(10_000, Math.max(PARTITIONS, 4 * concurrency));
    draft.set(
      path,
      partitions,
      topic.partitions > 0 ? 'from the highest partition in the traces' : undefined,
    );
    if (topic.partitions === 0 && topic.subscriptions.size > 0)
      draft.guess(
        path,
        `The spans name no partitions, so ${topic.operation.name} is assumed to have ${partitions}.`,
      );
    guessDeliveries(draft, path, topic, false);
  }
}

/** Missing deliveries may be filtered, not sampled or still waiting. The scenario assumes the most work. */
function guessDeliveries(draft: Draft, path: readonly string[], topic: Topic, areCompeting: boolean): void {
  const { name } = topic.operation;
  const all = [...topic.subscriptions.values()];
  if (all.length === 0)
    draft.guess(path, `No consumer of ${name} was traced, so its messages cause no work.`);
  for (const each of areCompeting ? all.slice(0, 1) : all) {
    const share = sumOf(areCompeting ? all : [each], ({ messages }) => messages) / topic.published;
    if (SAME * share < 1)
      draft.guess(
        path,
        `${each.operation.service.name} is assumed to process every message of ${name}, although the traces show only ${formatRatio(share)} of them.`,
      );
  }
}

/** The most visits that one instance had open at once. */
function concurrencyOf(operations: readonly Operation[]): number {
  const visits = operations.flatMap(({ starts, durations, instances }) =>
    numbersFrom(0, starts.length).map((i) => ({
      start: starts[i]!,
      duration: durations[i]!,
      at: instances[i],
    })),
  );
  let most = 1;
  for (const own of Map.groupBy(visits, ({ at }) => at).values()) {
    let ends: number[] = [];
    for (const { start, duration } of own.sort((a, b) => a.start - b.start)) {
      ends = [...ends.filter((end) => end > start + 1.05 * MILLISECOND), start + duration];
      most = Math.max(most, ends.length);
    }
  }
  return most;
}

/** How often a consumer runs its steps for each published message: less than once for batches, more if it repeats. */
export function runsPerMessage({ topics }: System, operation: Operation): number {
  const topic = topics.get(operation.name);
  const subscription = topic?.subscriptions.get(operation.service);
  if (subscription === undefined) return 1;
  const runs = subscription.deliveries / Math.min(subscription.messages, topic!.published || Infinity);
  return Math.abs(runs - 1) < 0.1 ? 1 : runs;
}

/** The node groups that have the measure `done`, with the traced times from publishing to the end of processing. */
export function completionsOf(system: System) {
  const topics = servicesOf(system).flatMap((service) => topicsAt(system, service));
  const all = topics.flatMap(({ operation: { service }, subscriptions }) =>
    Array.from(subscriptions, ([consumer, each]): [string, Subscription] => [
      service.broker === 'log' ? consumer.name : service.name,
      each,
    ]),
  );
  return Array.from(
    Map.groupBy(all, ([group]) => group),
    ([group, own]) => ({
      group,
      operations: own.map(([, { operation }]) => operation),
      times: own.flatMap(([, { done }]): readonly Duration[] => done),
      failed: sumOf(own, ([, { failed }]) => failed),
    }),
  ).filter(({ times }) => times.length > 0);
}
