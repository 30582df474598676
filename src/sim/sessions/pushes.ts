/**
 * One-way messages to all sessions of a key. Work without the key of a client, such as a scheduled job, addresses all.
 *
 * A message goes to each node that holds some of its receivers, and costs that node one job for all of them. The
 * receivers are counted by route, so no event or object exists for a single session. Every session of the key that had
 * begun when the message was pushed either receives it or misses it.
 */

import type { Misfit } from '../../analysis/results/machines.js';
import { put, sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import { type Broadcast, broadcasts } from '../../model/connections.js';
import type { Request } from '../../model/message.js';
import { spendCpu } from '../world/listener.js';
import type { Node } from '../world/node.js';
import { withPayload } from '../world/wire/payloads.js';
import { MESSAGE_BYTES } from '../world/wire/sizes.js';
import type { World } from '../world/world.js';
import type { SessionGroup } from './group.js';
import type { Route } from './routes.js';
import { ABSENT, DISCONNECTED } from './table.js';

/** The interval at which a node that is cut off tries to read the log again. */
const FETCH_RETRY = SECOND;
/** The receivers of a long job get their messages at up to this many instants, about one for each millisecond. */
const INSTANTS_MAX = 16;

interface Push {
  readonly id: number;
  readonly group: SessionGroup;
  /** The sessions that it addresses have the numbers from `first` to before `end`. */
  readonly first: number;
  readonly end: number;
  /** When the action that caused it began. */
  readonly since: Instant;
  readonly sender: Node;
  readonly sentAt: Instant;
  /** The size of its frame, if the scenario has sizes or bandwidths. */
  readonly bytes: number | undefined;
  /** Whether the sender has stopped waiting for the broker. */
  isGivenUp: boolean;
  deliveries: readonly Delivery[];
  /** The number of deliveries in progress, and of sessions that have received the message. */
  open: number;
  delivered: number;
}

/** The receivers of a message on one route. Those at the same node form a list. */
interface Receivers {
  readonly route: Route;
  readonly count: number;
  readonly departures: number;
  readonly next: Receivers | undefined;
}

/** A message on its way to one node, or waiting for its CPU. */
interface Delivery {
  readonly node: Node;
  receivers: Receivers;
  count: number;
  isOver: boolean;
}

/** The messages that one operation of a node group has pushed to one client group. */
interface Origin {
  readonly group: string;
  readonly operation: string;
  readonly sessions: string;
  /** Whether any of them has addressed a session that had begun. */
  hasAudience: boolean;
}

export class Pushes {
  private readonly origins = new Map<string, Origin>();
  /** The messages that no broker has passed on yet, by id. */
  private readonly published = new Map<number, Push>();
  /** Those that their senders have given up, by operation. A retry of the operation takes their place. */
  private readonly failed = new Map<string, Push>();
  private readonly delivering = new Set<Push>();
  /** The messages for which the end of the run waits. */
  private awaited: { readonly all: Set<Push>; readonly ended: () => void } | undefined = undefined;
  private nextId = 1;

  constructor(private readonly world: World) {}

  /** Sends a message from the node itself to the nodes that hold its receivers. */
  push(sender: Node, group: SessionGroup, request: Request): void {
    this.fanOut(this.create(sender, group, request), sender, undefined);
  }

  /** Begins a message that goes through a broker, and returns its id for the request's `meta`. */
  publish(sender: Node, group: SessionGroup, request: Request): number {
    const push = this.create(sender, group, request);
    const earlier = this.failed.size === 0 ? undefined : this.failed.get(operationOf(group, request));
    if (earlier !== undefined && this.failed.delete(operationOf(group, request)))
      this.published.delete(earlier.id);
    return put(this.published, push.id, push).id;
  }

  /** The call to the broker has ended. The broker may still pass the message on. */
  publishEnded(id: number, request: Request): void {
    const push = this.published.get(id);
    if (push === undefined) return;
    push.isGivenUp = true;
    this.failed.set(operationOf(push.group, request), push);
  }

  /** A broker has acknowledged a message. */
  acknowledged(broker: Node, id: number): void {
    const push = this.published.get(id);
    const broadcast = broadcasts.of(broker.group.model);
    if (push === undefined || broadcast === undefined) return;
    this.published.delete(id);
    this.fanOut(push, broker, broadcast);
  }

  private create(sender: Node, group: SessionGroup, request: Request): Push {
    const { id, f, key } = request;
    const { kernel, lineage, payloads } = this.world;
    const { table } = group;
    const [first, end] =
      typeof key === 'number' ? [table.firstOf(key), table.firstOf(key + 1)] : [0, table.count];
    const name = `${sender.group.name} ${f} ${group.name}`;
    const origin =
      this.origins.get(name) ??
      put(this.origins, name, {
        group: sender.group.name,
        operation: f,
        sessions: group.name,
        hasAudience: false,
      });
    for (let session = first; session < end && !origin.hasAudience; session++)
      origin.hasAudience = table.route[session] !== ABSENT;
    return {
      id: this.nextId++,
      group,
      first,
      end,
      since: lineage?.pushed(id, group.name) ?? kernel.now,
      sender,
      sentAt: kernel.now,
      bytes: payloads && Math.max(MESSAGE_BYTES, payloads.ofPush(sender.id, request, group.name)),
      isGivenUp: false,
      deliveries: [],
      open: 0,
      delivered: 0,
    };
  }

  private fanOut(push: Push, from: Node, broker: Broadcast | undefined): void {
    const { deliveries, unreached } = deliveriesOf(push);
    missed(push, unreached);
    if (deliveries.length === 0) return;
    push.deliveries = deliveries;
    push.open = deliveries.length;
    this.delivering.add(push);
    // The broker writes to its subscribers before it takes its next command, so later work waits for this.
    const cpu = deliveries.length * (broker?.perSubscriber?.(from.ctx.params) ?? 0);
    spendCpu(this.world, from, cpu, nothing, true);
    this.send(push, deliveries, from, cpu, broker?.retains === true);
  }

  /** Deliveries that arrive at the same instant share an event. */
  private send(
    push: Push,
    deliveries: readonly Delivery[],
    from: Node,
    delay: Duration,
    isRetained: boolean,
  ): void {
    const { kernel, network } = this.world;
    let arriving: Delivery[] = [];
    let arrival: Instant = -1;
    for (const delivery of deliveries) {
      const { node, isOver } = delivery;
      if (isOver) continue;
      if (node !== from && network.isBlocked(from.id, node.id)) {
        if (!isRetained) this.end(push, delivery, 0);
        else push.group.at(kernel.now + FETCH_RETRY, () => this.send(push, [delivery], from, 0, true));
        continue;
      }
      const at = kernel.now + delay + (node === from ? 0 : network.latency(from.id, node.id));
      if (push.bytes !== undefined) {
        const arrived = (count: number) =>
          count > 0 ? this.arrive(push, [delivery]) : this.end(push, delivery, 0);
        push.group.at(at, () => this.transfer([node, from], push.bytes!, 1, arrived));
        continue;
      }
      if (at !== arrival) {
        arriving = [];
        arrival = at;
        push.group.at(at, this.arrive.bind(this, push, arriving));
      }
      arriving.push(delivery);
    }
  }

  /** Reading the message costs a node as much as writing it to one session. */
  private arrive(push: Push, deliveries: readonly Delivery[]): void {
    const { world } = this;
    for (const delivery of deliveries) {
      const { node, count, isOver } = delivery;
      if (isOver) continue;
      const cpu = (count + 1) * push.group.spec.message;
      const written = () => this.written(push, delivery, cpu);
      if (node.plain) spendCpu(world, node, cpu, written);
      else world.callback(node, () => spendCpu(world, node, cpu, written));
    }
  }

  private written(push: Push, delivery: Delivery, cpu: Duration): void {
    const { group, bytes } = push;
    let delivered = 0;
    let open = 1;
    for (let each: Receivers | undefined = delivery.receivers; each !== undefined; each = each.next) {
      const { route, count, departures } = each;
      if (route.isDead || group.routes.isBlocked(route)) continue;
      const left = route.departures === departures ? count : Math.min(count, countOn(push, route));
      if (bytes === undefined || left === 0) {
        delivered += this.received(push, route, left, cpu);
        continue;
      }
      open++;
      this.transfer(route.path, bytes, left, (arrived) => {
        if (!delivery.isOver) delivered += this.received(push, route, arrived, cpu);
        if (--open === 0) this.end(push, delivery, delivered);
      });
    }
    if (--open === 0) this.end(push, delivery, delivered);
  }

  /** Transfers `count` frames from the last node of a path to its first, and reports how many have arrived. */
  private transfer(
    path: readonly Node[],
    bytes: number,
    count: number,
    ended: (arrived: number) => void,
  ): void {
    const { network, observers } = this.world;
    const from = path.at(-1)!.id;
    const to = path.at(-2)!.id;
    observers?.sent(from, to, withPayload({ kind: 'frame' }, count * bytes));
    network.transferFrames(from, to, bytes, count, (isComplete) => {
      if (isComplete && path.length > 2) this.transfer(path.slice(0, -1), bytes, count, ended);
      else ended(isComplete ? count : 0);
    });
  }

  /** Records the latencies of `count` sessions, and returns their number. */
  private received({ group, since }: Push, route: Route, count: number, cpu: Duration): number {
    const latency = this.world.kernel.now + group.routes.latency(route) - since;
    const instants = Math.min(count, INSTANTS_MAX, Math.max(1, Math.floor(cpu / MILLISECOND)));
    for (let i = 0; i < instants; i++) {
      const part = Math.floor(((i + 1) * count) / instants) - Math.floor((i * count) / instants);
      group.measures.delivery(since, latency - Math.round((i * cpu) / instants), part);
    }
    return count;
  }

  private end(push: Push, delivery: Delivery, delivered: number): void {
    if (delivery.isOver) return;
    delivery.isOver = true;
    push.delivered += delivered;
    missed(push, delivery.count - delivered);
    if (--push.open > 0) return;
    this.delivering.delete(push);
    push.group.measures.missed(push.since, 0, push.delivered);
    if (this.awaited?.all.delete(push)) this.awaited.ended();
  }

  /** The operations whose messages have never had a receiver, so that the run does not show what they cost. */
  unaddressed(): readonly Misfit[] {
    return [...this.origins.values()].flatMap(({ hasAudience, ...origin }) =>
      hasAudience ? [] : { kind: 'no receiver' as const, ...origin },
    );
  }

  crashed(node: Node): void {
    for (const push of this.delivering)
      for (const delivery of push.deliveries)
        if (delivery.node === node && !delivery.isOver) this.end(push, delivery, 0);
  }

  /** Ends the measured period. Returns the number of messages that are being delivered, and calls `ended` for each. */
  close(ended: () => void, duration: Instant): number {
    const all = new Set([...this.delivering].filter(({ since }) => since < duration));
    this.awaited = { all, ended };
    return all.size;
  }

  /**
   * Records the messages that have not reached their receivers by the end of the run. One that has been on its way for
   * the whole duration, as at a node that hangs, is missed. A younger one is undecided in both measures.
   */
  finish(duration: Instant): void {
    const { now } = this.world.kernel;
    const outstanding = (push: Push, count: number) => {
      const { group, since, sentAt } = push;
      if (now - sentAt >= duration) return missed(push, count);
      group.measures.missed(since, 1, count, true);
      group.measures.delivery(since, now - since, count, true);
    };
    for (const push of this.published.values()) {
      const { deliveries, unreached } = deliveriesOf(push);
      const audience = unreached + sumOf(deliveries, ({ count }) => count);
      const { sender, sentAt, isGivenUp } = push;
      if (isGivenUp || sender.mode === 'down' || sender.startedAt > sentAt) missed(push, audience);
      else outstanding(push, audience);
    }
    for (const push of this.delivering) {
      push.group.measures.missed(push.since, 0, push.delivered);
      outstanding(
        push,
        sumOf(push.deliveries, ({ count, isOver }) => (isOver ? 0 : count)),
      );
    }
  }
}

function missed({ group: { measures }, since }: Push, count: number): void {
  if (count === 0) return;
  measures.missed(since, 1, count);
  measures.delivery(since, Infinity, count);
}

const operationOf = ({ name }: SessionGroup, { operationSeed }: Request) => `${name} ${operationSeed}`;

/** Divides the sessions of a message's key by node. `unreached` counts those that have begun and have no node. */
function deliveriesOf({ group: { table, routes }, first, end }: Push) {
  const used: Route[] = [];
  let unreached = 0;
  for (let session = first; session < end; session++) {
    const id = table.route[session]!;
    if (id === DISCONNECTED || (id >= 0 && routes.all[id]!.isDead)) unreached++;
    else if (id >= 0 && routes.all[id]!.receivers++ === 0) used.push(routes.all[id]!);
  }
  const deliveries: Delivery[] = [];
  for (const route of used) {
    const { receivers: count, departures, holder: node } = route;
    route.receivers = 0;
    let at = 0;
    while (at < deliveries.length && deliveries[at]!.node !== node) at++;
    if (at === deliveries.length) {
      deliveries.push({
        node,
        receivers: { route, count, departures, next: undefined },
        count,
        isOver: false,
      });
      continue;
    }
    const known = deliveries[at]!;
    known.receivers = { route, count, departures, next: known.receivers };
    known.count += count;
  }
  return { deliveries, unreached };
}

function countOn({ group: { table }, first, end }: Push, { id }: Route): number {
  let count = 0;
  for (let session = first; session < end; session++) if (table.route[session] === id) count++;
  return count;
}

const nothing = () => undefined;
