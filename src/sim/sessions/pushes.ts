/**
 * One-way messages to all sessions of a key.
 *
 * A message goes to each node that holds some of its receivers, and costs that node one job for all of them. The
 * receivers are counted by route, so no event or object exists for a single session. Every session of the key that had
 * begun when the message was pushed either receives it or misses it.
 */
import { put } from '../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import { type Broadcast, broadcasts } from '../../model/connections.js';
import type { Request } from '../../model/message.js';
import { spendCpu } from '../world/listener.js';
import type { Node } from '../world/node.js';
import type { World } from '../world/world.js';
import type { SessionGroup } from './group.js';
import type { Route } from './routes.js';
import { ABSENT } from './table.js';

/** The interval at which a node that is cut off tries to read the log again. */
const FETCH_RETRY = SECOND;
/** The receivers of a long job get their messages at up to this many instants, about one for each millisecond. */
const INSTANTS_MAX = 16;

interface Push {
  readonly id: number;
  readonly group: SessionGroup;
  readonly key: number;
  /** When the action that caused it began. */
  readonly since: Instant;
  readonly sender: Node;
  readonly sentAt: Instant;
  /** Whether the sender has stopped waiting for the broker. */
  isGivenUp: boolean;
}

/** The receivers of a message on one route. */
interface Receivers {
  readonly route: Route;
  readonly count: number;
  readonly departures: number;
}

/** A message on its way to one node, or waiting for its CPU. */
interface Delivery {
  readonly push: Push;
  readonly node: Node;
  readonly receivers: Receivers[];
  count: number;
}

export class Pushes {
  /** The messages that no broker has passed on yet, by id. */
  private readonly published = new Map<number, Push>();
  /** Those that their senders have given up, by operation. A retry of the operation takes their place. */
  private readonly failed = new Map<string, Push>();
  private readonly deliveries = new Set<Delivery>();
  /** The deliveries for which the end of the run waits. */
  private awaited: { readonly all: Set<Delivery>; readonly ended: () => void } | undefined = undefined;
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
    const [push, broadcast] = [this.published.get(id), broadcasts.of(broker.group.model)];
    if (push === undefined || broadcast === undefined) return;
    this.published.delete(id);
    this.fanOut(push, broker, broadcast);
  }

  private create(sender: Node, group: SessionGroup, { id, key }: Request): Push {
    const { kernel, lineage } = this.world;
    return {
      id: this.nextId++,
      group,
      key: typeof key === 'number' ? key : -1,
      since: lineage?.sinceOf(id) ?? kernel.now,
      sender,
      sentAt: kernel.now,
      isGivenUp: false,
    };
  }

  private fanOut(push: Push, from: Node, broker: Broadcast | undefined): void {
    const { receivers, audience } = receiversOf(push);
    const deliveries: Delivery[] = [];
    let reached = 0;
    for (const each of receivers) {
      const node = each.route.holder;
      if (each.route.isDead) continue;
      let delivery = deliveries.find((known) => known.node === node);
      if (delivery === undefined) {
        delivery = { push, node, receivers: [], count: 0 };
        deliveries.push(delivery);
      }
      delivery.receivers.push(each);
      delivery.count += each.count;
      reached += each.count;
    }
    this.missed(push, audience - reached);
    if (deliveries.length === 0) return;
    // The broker writes to its subscribers before it takes its next command, so later work waits for this.
    const cpu = deliveries.length * (broker?.perSubscriber?.(from.ctx.params) ?? 0);
    spendCpu(this.world, from, cpu, nothing);
    for (const delivery of deliveries) {
      this.deliveries.add(delivery);
      this.send(delivery, from, cpu, broker?.retains === true);
    }
  }

  private send(delivery: Delivery, from: Node, delay: Duration, isRetained: boolean): void {
    const { kernel, network } = this.world;
    const { node, push } = delivery;
    if (!this.deliveries.has(delivery)) return;
    if (node === from) this.write(delivery);
    else if (!network.isBlocked(from.id, node.id))
      push.group.at(kernel.now + delay + network.latency(from.id, node.id), () => {
        if (this.deliveries.has(delivery)) this.world.callback(node, () => this.write(delivery));
      });
    else if (isRetained) push.group.at(kernel.now + FETCH_RETRY, () => this.send(delivery, from, 0, true));
    else this.end(delivery, 0);
  }

  /** Reading the message costs as much as writing it to one session. */
  private write(delivery: Delivery): void {
    const { push, node, count, receivers } = delivery;
    const { group, since } = push;
    const cpu = (count + 1) * group.spec.message;
    spendCpu(this.world, node, cpu, () => {
      const { kernel, measures } = this.world;
      let delivered = 0;
      for (const each of receivers) {
        const { route } = each;
        if (route.isDead || group.routes.isBlocked(route)) continue;
        const left =
          route.departures === each.departures ? each.count : Math.min(each.count, countOn(push, route));
        const latency = kernel.now + group.routes.latency(route) - since;
        const instants = Math.min(left, INSTANTS_MAX, Math.max(1, Math.floor(cpu / MILLISECOND)));
        for (let i = 0; i < instants; i++) {
          const part = Math.floor(((i + 1) * left) / instants) - Math.floor((i * left) / instants);
          measures.noteMany(group.name, 'delivery', since, latency - Math.round((i * cpu) / instants), part);
        }
        delivered += left;
      }
      this.end(delivery, delivered);
    });
  }

  private end(delivery: Delivery, delivered: number): void {
    const { push, count } = delivery;
    this.deliveries.delete(delivery);
    this.world.measures.noteMany(push.group.name, 'missed', push.since, 0, delivered);
    this.missed(push, count - delivered);
    if (this.awaited?.all.delete(delivery)) this.awaited.ended();
  }

  private missed({ group, since }: Push, count: number): void {
    const { measures } = this.world;
    if (count === 0) return;
    measures.noteMany(group.name, 'missed', since, 1, count);
    measures.noteMany(group.name, 'delivery', since, Infinity, count);
  }

  crashed(node: Node): void {
    for (const delivery of this.deliveries) if (delivery.node === node) this.end(delivery, 0);
  }

  /** Ends the measured period. Returns the number of deliveries in progress, and calls `ended` as each one ends. */
  close(ended: () => void): number {
    this.awaited = { all: new Set(this.deliveries), ended };
    return this.deliveries.size;
  }

  /** Records the messages that have not reached their receivers by the end of the run. */
  finish(): void {
    const { kernel, measures } = this.world;
    const undecided = ({ group, since }: Push, count: number) =>
      measures.noteMany(group.name, 'delivery', since, kernel.now - since, count, true);
    for (const push of this.published.values()) {
      const { audience } = receiversOf(push);
      const { sender, sentAt, isGivenUp } = push;
      if (isGivenUp || sender.mode === 'down' || sender.startedAt > sentAt) this.missed(push, audience);
      else undecided(push, audience);
    }
    for (const { push, count } of this.deliveries) undecided(push, count);
  }
}

const operationOf = ({ name }: SessionGroup, { operationSeed }: Request) => `${name} ${operationSeed}`;

/** Counts the sessions of a message's key that have begun, and those of them on each route. */
function receiversOf({ group: { table, routes }, key }: Push) {
  const used: Route[] = [];
  let audience = 0;
  for (let session = table.firstOf(key); table.key[session] === key; session++) {
    const id = table.route[session]!;
    if (id !== ABSENT) audience++;
    if (id >= 0 && routes.all[id]!.receivers++ === 0) used.push(routes.all[id]!);
  }
  const receivers = used.map((route): Receivers => {
    const count = route.receivers;
    route.receivers = 0;
    return { route, count, departures: route.departures };
  });
  return { receivers, audience };
}

function countOn({ group: { table }, key }: Push, { id }: Route): number {
  let count = 0;
  for (let session = table.firstOf(key); table.key[session] === key; session++)
    if (table.route[session] === id) count++;
  return count;
}

const nothing = () => undefined;
