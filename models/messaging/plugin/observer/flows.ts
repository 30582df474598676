/**
 * Builds the message history of each subscription at the end of a run, including the messages that are still queued.
 */

import type { ObservedGroup, ObservedRun } from '../../../../src/plugin.js';
import { firstOk, type MessageHistory, type Transfer } from '../../../../src/plugin-private.js';
import { type Broker, brokerTrait, type Pulled, pullerTrait } from '../../contract.js';
import type { Flow, Packed } from '../history-types.js';
import { followDeadLetters } from './dead-letters.js';
import { isDeliveredOnlyTo, NOT_PACKED, topicOf, unpacked } from './packed.js';
import type { Entries, Entry, Seen } from './types.js';

interface Traced extends Flow {
  readonly messages: readonly (MessageHistory & Pick<Entry, 'origin'>)[];
}

/** What shows where a message may still be on its way. */
interface Traffic {
  readonly inProgress: readonly Seen[];
  /** The consumer nodes whose work on a message has led to a publish. */
  readonly relays: ReadonlySet<string>;
}

/**
 * Returns one message history (`Flow`) per subscription. For each group named in a `from GROUP` clause, it adds
 * histories that start at the writes to that group.
 */
export function flowsOf(
  run: ObservedRun,
  entries: ReadonlyMap<ObservedGroup, Entries>,
  packed: Packed,
  sources: readonly string[],
  traffic: Traffic,
): readonly Flow[] {
  const open = new Set<Transfer>(traffic.inProgress.map(({ transfer }) => transfer));
  const flows = followDeadLetters(
    [...entries].flatMap(([group, own]) => ofBroker(run, group, own, packed, open)),
  );
  const sourced = [...entries]
    .filter(([{ name }]) => sources.includes(name))
    .flatMap(([{ name }, writes]) =>
      flows.map((flow) => fromSource(flow, name, new Set(writes.values as Entry[]), flows, traffic)),
    );
  return [...flows, ...sourced];
}

/** One subscription of a broker at the end of the run. A group that pulls its messages gets only those of its `topics`. */
interface Subscription {
  readonly id: number | string;
  readonly nodes: readonly number[];
  readonly topics?: readonly string[];
  readonly held: Iterable<number>;
  readonly dead: Iterable<number> | undefined;
  readonly skipped?: Pulled['skipped'];
}

function subscriptionsOf(
  { nodes, groups }: ObservedRun,
  { model, members }: ObservedGroup,
): readonly Subscription[] {
  const broker = brokerTrait.of(model) as Broker<unknown, unknown> | undefined;
  if (broker === undefined) return [];
  const own = members.map((id) => nodes[id]!);
  const pushed = broker
    .subscriptions(own[0]!.ctx.params, (id) => nodes[id]!.name)
    .map((nodes, id) => ({ id, nodes, held: broker.held(own, id), dead: broker.dead?.(own, id) }));
  const pulled = [...groups.values()].flatMap((group) => {
    const views = group.members.map((id) => nodes[id] as never);
    const found = pullerTrait.of(group.model)?.(group.members, views);
    return found !== undefined && members.includes(found.broker)
      ? { ...found, id: group.name, nodes: group.members }
      : [];
  });
  return [...pushed, ...pulled];
}

const isAmong = (topics: Subscription['topics'], topic: string | undefined): boolean =>
  topics === undefined || topic === undefined || topics.includes(topic);

/** A backlog may have millions of packed messages, so those are marked by their place instead of being collected. */
function heldAmong(entries: Entries, ids: Iterable<number>) {
  const isHeldAt = new Uint8Array(entries.values.length);
  const held = new Set<Entry | number>();
  for (const id of ids) {
    const place = entries.find(id);
    if (place < 0) continue;
    const kept = entries.values[place]!;
    if (typeof kept === 'number') isHeldAt[place] = 1;
    else held.add(kept);
  }
  return { isHeldAt, held };
}

function ofBroker(
  run: ObservedRun,
  group: ObservedGroup,
  entries: Entries,
  packed: Packed,
  open: ReadonlySet<Transfer>,
): readonly Traced[] {
  const { nodes } = run;
  const { name } = group;
  const own = group.members.map((id) => nodes[id]!);
  const subscriptions = subscriptionsOf(run, group);
  const namesOf = (ids: readonly number[]) => new Set(ids.map((id) => nodes[id]!.name));
  const entriesOf = (ids: Iterable<number> = []) => new Set(Array.from(ids, (id) => entries.get(id)));
  const subscribers = namesOf(subscriptions.flatMap((each) => each.nodes));
  return subscriptions.map(({ id: index, nodes: ids, topics, ...stored }) => {
    const consumers = namesOf(ids);
    const { isHeldAt, held } = heldAmong(entries, stored.held);
    const dead = entriesOf(stored.dead);
    const skipped = new Map(Array.from(stored.skipped ?? [], ([id, why]) => [entries.get(id), why]));
    const publishesOf = (entry: Entry) =>
      topics === undefined || entry.topics === undefined
        ? entry.publishes
        : entry.publishes.filter((_, i) => topics.includes(entry.topics![i]!));
    const isSubscribed = (kept: Entry | number) =>
      typeof kept === 'number'
        ? isAmong(topics, topicOf(packed, kept))
        : kept.topics === undefined || publishesOf(kept).length > 0;
    const isPlain = (kept: number) =>
      (dead.size + skipped.size === 0 || !(dead.has(kept) || skipped.has(kept))) &&
      isDeliveredOnlyTo(subscribers, packed, kept);
    const order = new Int32Array(entries.values.length);
    let count = 0;
    const subscribed = new Map<Entry | number, Entry>();
    for (let place = 0; place < order.length; place++) {
      const kept = entries.values[place]!;
      if (!isSubscribed(kept)) continue;
      if (typeof kept === 'number' && isPlain(kept)) order[count++] = isHeldAt[place] ? ~kept : kept;
      else if (!subscribed.has(kept)) {
        if (isHeldAt[place]) held.add(kept);
        order[count++] = NOT_PACKED + subscribed.size;
        subscribed.set(kept, typeof kept === 'number' ? unpacked(packed, kept) : kept);
      }
    }
    const messages = Array.from(subscribed, ([kept, entry]) => {
      const { key, value, origin, drops } = entry;
      const publishes = publishesOf(entry);
      const deliveries = entry.deliveries.filter(({ to }) => consumers.has(to));
      const moves = entry.deliveries.filter(({ to }) => !subscribers.has(to));
      const last = (deliveries.at(-1) ?? publishes.at(-1) ?? entry.deliveries.at(-1))!;
      const dropped = drops.findLast(({ subscription = index }) => subscription === index);
      const moved = firstOk(moves);
      // Ignore open deliveries that were sent before the broker discarded the message. Otherwise a consumer that
      // never responds would make the message count as still held.
      const discardedAt = Math.max(dropped?.position ?? -1, moved?.sent.position ?? -1);
      const isUnderWay = (each: Transfer) => open.has(each) && each.sent.position > discardedAt;
      return {
        key,
        value,
        origin,
        publishes,
        deliveries,
        dead: dead.has(kept) ? (last.response ?? last.sent) : moved?.response,
        moves: moved && moves.filter(({ status }) => status === 'ok'),
        dropped,
        ...(skipped.has(kept) && { skipped: skipped.get(kept) }),
        held: held.has(kept) || [...deliveries, ...moves].some(isUnderWay),
      };
    });
    return {
      broker: name,
      consumers: [...new Set(ids.map((id) => nodes[id]!.group.name))],
      source: undefined,
      messages,
      ...(count > messages.length && {
        packed: { ...packed, order: order.subarray(0, count), consumers },
      }),
      down: own.find(({ mode }) => mode === 'down')?.name,
    };
  });
}

/**
 * Replaces the publishes of a flow by the writes to a source database. A write and a message match if the same client
 * operation caused both.
 */
function fromSource(
  flow: Traced,
  source: string,
  writes: Iterable<Entry>,
  flows: readonly Traced[],
  { inProgress, relays }: Traffic,
): Flow {
  // One broker can carry several stages of a pipeline, each in its own topic.
  const others = flows.filter(
    (each) => each.broker !== flow.broker || (each !== flow && mayRelay(each, relays)),
  );
  const elsewhere = others.flatMap(({ messages }) => messages.filter(({ held }) => held));
  const underWay = new Set([...inProgress, ...elsewhere].map(({ origin }) => origin));
  const caused = Map.groupBy(flow.messages, ({ origin }) => origin);
  const messages = [...Map.groupBy(writes, ({ origin }) => origin)].flatMap(([origin, own]) => {
    const { key, value } = own[0]!;
    const publishes = own.flatMap((each) => each.publishes);
    return (caused.get(origin) ?? [NEVER_SENT]).map(
      (message): MessageHistory => ({
        ...message,
        key,
        value,
        publishes,
        ...(firstOk(message.publishes) === undefined && {
          unpublished: message.publishes,
          held: message.held || underWay.has(origin),
        }),
      }),
    );
  });
  return {
    ...flow,
    source,
    messages,
    down: flow.down ?? others.find(({ down }) => down !== undefined)?.down,
  };
}

/** Consumers that have finished messages without ever publishing one are a last stage, so their backlog reaches no other. */
function mayRelay({ messages }: Flow, relays: Traffic['relays']): boolean {
  const deliveries = messages.flatMap((each) => each.deliveries);
  return firstOk(deliveries) === undefined || deliveries.some(({ to }) => relays.has(to));
}

const NEVER_SENT = { publishes: [], deliveries: [], dead: undefined, dropped: undefined, held: false };
