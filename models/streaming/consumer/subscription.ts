/** What the nodes of one consumer group share: its coordinator, and its progress in each partition. */
import {
  type Context,
  type Instant,
  MILLISECOND,
  type NodeId,
  type NodeView,
} from '../../../src/model/index.js';
import { Group } from '../coordinator/group.js';
import { directoryOf } from '../coordinator/operations.js';
import { partitionResource } from '../log/params.js';
import { LATE, SILENT } from './defaults.js';
import { Progress } from './progress.js';
import { type Consumer, offsetIn, type State, type Subscription } from './types.js';

/** The part of a context that can be used while its node is not running. */
type Ctx = Pick<
  Context<Consumer>,
  'self' | 'members' | 'params' | 'groupName' | 'controlPlane' | 'count' | 'meter' | 'measure'
>;

/** The interval at which the lag is sampled and the poll timeout is checked. */
export const TICK = 500 * MILLISECOND;

const subscriptions = new WeakMap<readonly NodeId[], Subscription>();

export const subscriptionAt = (members: readonly NodeId[]) => subscriptions.get(members);

export function subscriptionOf(ctx: Ctx): Subscription {
  if (!subscriptions.has(ctx.members)) subscriptions.set(ctx.members, subscribe(ctx));
  return subscriptions.get(ctx.members)!;
}

function subscribe(ctx: Ctx): Subscription {
  const { params, members } = ctx;
  const { retryTopics = [], retryDelays, assignor, sessionTimeout, maxPollInterval } = params;
  const control = ctx.controlPlane();
  const { partitions: all, groups } = directoryOf(params.log[0]!, ctx);
  const main = params.subscribe ?? [all[0]!.topic];
  const topics = [...main, ...retryTopics];
  const retried = new Map<number, Instant>();
  const partitionsByTopic: Record<string, number> = {};
  const partitions = topics.flatMap((topic) => {
    const level = retryTopics.indexOf(topic);
    const named = (level < 0 ? [topic] : [topic, main[0]!]).find((f) =>
      params.operations.operations.includes(f),
    );
    const route = {
      operation: named ?? 'publish',
      delay: retryDelays[level] ?? 0,
      retryTopic: retryTopics[level + 1],
    };
    const views = all.filter((view) => view.topic === topic);
    partitionsByTopic[topic] = views.length;
    return views.map(
      (view) =>
        new Progress(
          view,
          route,
          params.isolationLevel,
          ctx.meter({ name: partitionResource(view.name), partOf: 'partitions', capacity: 1 }),
          retried,
          () => startsAtEnd(view.name),
        ),
    );
  });
  const running = () => members.filter((node) => control.isUp(node)).length;
  const coordinator = new Group({
    assignor,
    partitionsByTopic,
    sessionTimeout,
    rebalanceTimeout: maxPollInterval,
    running,
    expired: (timeout) => ctx.count(timeout === 'session' ? SILENT : LATE),
  });
  // A group that begins without nodes was scaled to zero before the run, so it has committed the empty partitions.
  if (running() === 0) for (const { view } of partitions) coordinator.committed.set(view.name, 0);
  const name = ctx.groupName(ctx.self);
  // Whether a consumer without a committed offset starts at the end of the partition. The first generation does not,
  // because the log was empty when its members started.
  function startsAtEnd(partition: string): boolean {
    return (
      params.autoOffsetReset === 'latest' &&
      coordinator.generation > 0 &&
      !coordinator.committed.has(partition)
    );
  }
  let sampledAt = -Infinity;
  function sample(): void {
    if (control.now() - sampledAt < TICK) return;
    sampledAt = control.now();
    for (const each of partitions) {
      each.sample();
      each.view.retain(
        name,
        Math.min(coordinator.committed.get(each.view.name) ?? 0, ...each.positions.values()),
      );
    }
    ctx.measure('partition-lag', Math.max(...partitions.map(({ lag }) => lag)));
  }
  sample();
  groups.set(name, { coordinator, sample });
  const indices = new Map(partitions.map(({ view }, i) => [view.name, i]));
  return { name, params, coordinator, topics, partitions, indices, dead: [], serial: 0, sample };
}

/** The first offset of a partition that the group would still process if the run went on. */
export function pendingFrom(
  { partitions, coordinator, params }: Subscription,
  index: number,
  states: readonly State[],
) {
  const { view } = partitions[index]!;
  const { name, start } = view;
  const resolve = (at: number | string) =>
    typeof at === 'number' ? at : at === 'earliest' ? start : view.endFor(params.isolationLevel);
  const positions = states.flatMap(({ lanes }) => {
    const { chunks, isOwned, fetchAt, transaction } = lanes[index]!;
    if (transaction !== undefined) return transaction.from;
    return chunks.length > 0 ? offsetIn(chunks[0]!, chunks[0]!.done) : isOwned ? resolve(fetchAt) : [];
  });
  const committed = coordinator.committed.get(name);
  return Math.min(
    ...positions,
    committed ?? (positions.length > 0 ? Infinity : resolve(params.autoOffsetReset)),
  );
}

/** The ids of the records that the group would still process. */
export function* held(subscription: Subscription, nodes: readonly NodeView<State>[]): Iterable<number> {
  const states = subscribed(nodes);
  for (const [index, progress] of subscription.partitions.entries()) {
    yield* progress.idsBetween(pendingFrom(subscription, index, states), progress.view.highWatermark);
    for (const { id } of progress.view.unreplicated()) yield id;
    for (const { lanes } of states)
      for (const { records, done } of lanes[index]!.chunks)
        for (const { id } of records.slice(done)) yield id;
  }
}

/**
 * Yields the id of each record that the group has skipped, or will skip once its partition has an owner, with the
 * reason.
 */
export function* skipped(
  subscription: Subscription,
  nodes: readonly NodeView<State>[],
): Iterable<[number, string]> {
  const { name, params, partitions, coordinator } = subscription;
  for (const [index, progress] of partitions.entries()) {
    const partition = progress.view.name;
    const committed = coordinator.committed.get(partition);
    const early = `${name} skipped it: its offset was committed before the work was done (commitOffsets: ${params.commitOffsets})`;
    for (const [id, offset] of progress.atRisk) if (offset < (committed ?? 0)) yield [id, early];
    const reset = (verb: string) =>
      `${name} ${verb} it: without a valid committed offset, a consumer starts at the end of ${partition} (autoOffsetReset: latest)`;
    if (committed === undefined && params.autoOffsetReset === 'latest')
      for (const id of progress.idsBetween(0, pendingFrom(subscription, index, subscribed(nodes))))
        yield [id, reset('will skip')];
    for (const id of progress.resetPast) yield [id, reset('skipped')];
  }
}

const subscribed = (nodes: readonly NodeView<State>[]): readonly State[] =>
  nodes.flatMap(({ state }) => (state?.lanes.length ? state : []));
