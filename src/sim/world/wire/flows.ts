/**
 * Transfers of data that share bandwidth, as a fluid model: there are no packets and no congestion control.
 *
 * A flow crosses several channels at once, such as the sender's uplink and the receiver's downlink. Rates are max-min
 * fair, by progressive filling (Bertsekas & Gallager, Data Networks, 2nd ed., §6.5.2). Flows over the same channels
 * have the same rate, so they form a route with one clock, and the cost of a change does not grow with their number.
 */
import { Heap } from 'heap-js';
import { put } from '../../../kernel/collect.js';
import type { Handle, Kernel } from '../../../kernel/kernel.js';
import { type Instant, SECOND } from '../../../kernel/time.js';
import type { Meter } from '../../../model/meter.js';

export class Channel {
  readonly routes = new Set<Route>();
  readonly inlets: Inlet[] = [];
  /** During the filling: the capacity that is left, and the flows that have no rate yet. */
  spare = 0;
  open = 0;

  /** @param capacity in bytes per second */
  constructor(public capacity: number) {}
}

/** The traffic of one node or group on a channel. Its meter shows the utilisation of the whole channel. */
export class Inlet {
  /** The transfers whose bottleneck this is. */
  present = 0;

  constructor(
    readonly id: number,
    readonly channel: Channel,
    readonly meter: Meter,
  ) {
    channel.inlets.push(this);
  }
}

/** `count` equal transfers. */
export interface Flow {
  readonly route: Route;
  readonly bytes: number;
  readonly count: number;
  readonly done: () => void;
  state: 'waiting' | 'running' | 'over';
  /** The value of the route's `sent` at which the flow ends. */
  endsAt: number;
}

class Route {
  readonly flows: { push(flow: Flow): void; pop(): Flow | undefined; peek(): Flow | undefined } =
    new Heap<Flow>((a, b) => a.endsAt - b.endsAt);
  running = 0;
  /** Includes the transfers that have not started. */
  present = 0;
  /** The bytes per second of each transfer, and their integral until `since`. */
  rate = 0;
  sent = 0;
  since: Instant = 0;
  next: Handle | undefined = undefined;

  constructor(
    readonly key: string,
    readonly inlets: readonly Inlet[],
  ) {}
}

/** Shares that differ by less than this factor are equal. */
const ROUNDING = 1 + 1e-9;

export class Flows {
  private readonly routes = new Map<string, Route>();
  private readonly event: number;

  constructor(private readonly kernel: Kernel) {
    this.event = kernel.handler((_a, _b, route) => this.finish(route as Route));
    kernel.describe(this.event, { describe: () => 'a transfer ends' });
  }

  /** Adds a flow, which waits until it is started. */
  add(inlets: readonly Inlet[], bytes: number, count: number, done: () => void): Flow {
    const key = inlets.map(({ id }) => id).join();
    const route = this.routes.get(key) ?? put(this.routes, key, new Route(key, inlets));
    route.present += count;
    for (const { meter } of inlets) meter.offered(count);
    return { route, bytes, count, done, state: 'waiting', endsAt: 0 };
  }

  start(flow: Flow): void {
    const { route } = flow;
    this.advance(route);
    flow.state = 'running';
    flow.endsAt = route.sent + flow.bytes;
    route.flows.push(flow);
    route.running += flow.count;
    for (const { channel } of route.inlets) channel.routes.add(route);
    this.share(route);
  }

  abort(flow: Flow): void {
    if (flow.state !== 'over') this.remove(flow, 'rejected');
  }

  private finish(route: Route): void {
    const flow = route.flows.pop()!;
    route.next = undefined;
    this.remove(flow, 'completed');
    flow.done();
  }

  private remove(flow: Flow, how: 'completed' | 'rejected'): void {
    const { route, count } = flow;
    if (flow.state === 'running') route.running -= count;
    flow.state = 'over';
    route.present -= count;
    if (route.present === 0) this.routes.delete(route.key);
    for (const { channel, meter } of route.inlets) {
      meter[how](count);
      if (route.running === 0) channel.routes.delete(route);
    }
    this.share(route);
  }

  /** Computes the rates of all routes that compete with this one, directly or through others. */
  private share(changed: Route): void {
    const channels = new Set(changed.inlets.map(({ channel }) => channel));
    const open = new Set<Route>();
    for (const channel of channels) {
      channel.spare = channel.capacity;
      channel.open = 0;
      for (const inlet of channel.inlets) inlet.present = 0;
      for (const route of channel.routes) {
        channel.open += route.running;
        open.add(route);
        for (const each of route.inlets) channels.add(each.channel);
      }
    }
    while (open.size > 0) {
      let rate = Infinity;
      for (const each of channels) if (each.open > 0) rate = Math.min(rate, each.spare / each.open);
      for (const each of channels)
        if (each.spare <= rate * each.open * ROUNDING)
          for (const route of each.routes)
            if (open.delete(route)) this.limit(route, rate, each, route === changed);
    }
    if (changed.running === 0 || changed.inlets.length === 0) this.schedule(changed);
    for (const { inlets, spare, capacity } of channels)
      for (const { meter, present } of inlets) {
        meter.inUse(Math.min(1, 1 - spare / capacity));
        meter.queued(Math.max(0, present - 1));
      }
  }

  private limit(route: Route, rate: number, bottleneck: Channel, isChanged: boolean): void {
    for (const inlet of route.inlets) {
      inlet.channel.spare -= rate * route.running;
      inlet.channel.open -= route.running;
      if (inlet.channel === bottleneck) inlet.present += route.present;
    }
    if (rate === route.rate && !isChanged) return;
    this.advance(route);
    route.rate = rate;
    this.schedule(route);
  }

  private advance(route: Route): void {
    route.sent += (route.rate * (this.kernel.now - route.since)) / SECOND;
    route.since = this.kernel.now;
  }

  private schedule(route: Route): void {
    const { kernel, event } = this;
    const { flows, inlets, sent, rate } = route;
    if (route.next !== undefined) kernel.cancel(route.next);
    while (flows.peek()?.state === 'over') flows.pop();
    const first = flows.peek();
    const seconds = first === undefined || inlets.length === 0 ? 0 : Math.max(0, first.endsAt - sent) / rate;
    const at = kernel.now + Math.round(seconds * SECOND);
    route.next = first && at <= Number.MAX_SAFE_INTEGER ? kernel.schedule(at, event, 0, 0, route) : undefined;
  }
}
