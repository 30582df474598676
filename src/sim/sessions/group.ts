/**
 * The sessions of one client group: clients that stay connected, and reconnect when their connection ends.
 *
 * A session connects with an ordinary call, so balancers, steps and faults treat it like any request. An open connection
 * causes no events. Heartbeats are not sent: when a route falls silent, the instant at which each session would miss
 * one is computed from the time at which it connected.
 */
import { mapped, numbersFrom, put } from '../../kernel/collect.js';
import { mix } from '../../kernel/hash.js';
import type { Stream } from '../../kernel/random.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import { OPEN_SESSION } from '../../model/connections.js';
import type { Meta } from '../../model/extensions.js';
import type { Request } from '../../model/message.js';
import type { Policy, SessionConnection } from '../../model/policy.js';
import { Pauses } from '../calls/backoff.js';
import type { Edge, Operation } from '../calls/edge.js';
import type { OutgoingRequest, Response } from '../calls/outgoing.js';
import type { ClientGroup } from '../workload/client-group.js';
import { listenerOf } from '../world/listener.js';
import type { NoteMany } from '../world/measures.js';
import { type Group, type Node, ownSession, refusesConnections } from '../world/node.js';
import type { World } from '../world/world.js';
import { pathsFrom, proxySlots, type Route, Routes } from './routes.js';
import { SESSION_MEASURES } from './spec.js';
import { ABSENT, DISCONNECTED, SessionTable } from './table.js';
import { SessionTransport } from './transport.js';

/** As in a pool, sessions end at random within this part of `maxAge`. */
const AGE_SPREAD = 0.1;
/** The shortest pause before an attempt, so that time advances even on a network without latency. */
const PAUSE_MIN = MILLISECOND;

/** The call with which a session connects. The node that accepts it fills in its path. */
interface Connecting extends OutgoingRequest {
  readonly number: number;
  path: readonly Node[] | undefined;
  acceptedAt: Instant;
}

export class SessionGroup {
  readonly name: string;
  readonly spec: SessionConnection;
  readonly table: SessionTable;
  readonly routes: Routes;
  readonly transport: SessionTransport;
  readonly measures: Readonly<Record<'reconnected' | 'delivery' | 'missed', NoteMany>>;
  private readonly clients: readonly Node[];
  /** For each client, the edge on which its sessions connect. */
  private readonly edges: readonly Edge[];
  private readonly policy: Partial<Policy>;
  private readonly meta: Meta;
  private readonly random: { uniform: Stream };
  /** The backoff of each session whose last attempt to connect has failed. */
  private readonly backoffs = new Map<number, Pauses>();
  /** The sessions for which the end of the run waits. */
  private awaited: { readonly sessions: Set<number>; readonly ended: () => void } | undefined = undefined;
  private readonly connects: number;
  private readonly steps: number;
  /** The sessions that have begun and not ended, and those of them whose connection works. */
  private present = 0;
  private working = 0;
  /** The integrals of these two numbers since the last sample, up to `countedAt`. */
  private presentArea = 0;
  private workingArea = 0;
  private countedAt: Instant = 0;

  constructor(
    private readonly world: World,
    private readonly group: ClientGroup,
    nodes: Group,
    pickClient: () => number,
  ) {
    const { name, sessions, keys, target } = group;
    const { kernel, callers } = world;
    this.name = name;
    this.spec = group.connection as SessionConnection;
    this.meta = { opens: name };
    this.random = { uniform: world.stream(`sessions/${name}`) };
    this.table = new SessionTable(sessions!.count, keys, world.stream(`sessions/${name}/keys`), pickClient);
    this.routes = new Routes(world, this.spec.memory);
    this.transport = new SessionTransport(callers.calls, this);
    this.clients = mapped(nodes.members, (id) => world.nodes[id]!);
    // A copy of the members separates these edges from those of the operations.
    const members = [...world.groups.get(target)!.members];
    this.policy = connectPolicy(group);
    this.edges = mapped(this.clients, (node) => callers.edge(node, members, this.policy, true));
    world.measures.declare(name, SESSION_MEASURES);
    const note = (key: keyof typeof SESSION_MEASURES) => world.measures.inBulk(name, key);
    this.measures = {
      reconnected: note('reconnect-time'),
      delivery: note('delivery'),
      missed: note('missed'),
    };
    this.connects = kernel.handler((session) => this.connect(session));
    this.steps = kernel.handler((_, __, step) => (step as () => void)());
    kernel.describe(this.connects, { describe: () => `a session of ${name} connects` });
    kernel.describe(this.steps, { describe: () => `sessions of ${name} change` });
    this.at(group.from, () => this.begin());
    if (group.until < Infinity) this.at(group.until, () => this.end());
  }

  at(instant: Instant, step: () => void): void {
    this.world.kernel.post(instant, this.steps, 0, 0, step);
  }

  routeOf(session: number): Route | undefined {
    const id = this.table.route[session]!;
    return id < 0 ? undefined : this.routes.all[id];
  }

  // ---- beginning and ending

  /** The sessions begin in random order, so that their nodes and times do not depend on their keys. */
  private begin(): void {
    const { table, random, world } = this;
    const { rampUp } = this.group.sessions!;
    const order = new Int32Array(table.count);
    for (let i = 0; i < order.length; i++) {
      const other = Math.floor(random.uniform() * (i + 1));
      order[i] = order[other]!;
      order[other] = i;
    }
    const { now } = world.kernel;
    if (now === 0 && rampUp === 0) {
      this.beginConnected(order);
      return;
    }
    const next = (i: number) => {
      if (world.kernel.now >= this.group.until) return;
      this.arrive(order[i]!);
      this.connect(order[i]!);
      if (i + 1 < order.length)
        this.at(now + Math.round((rampUp * (i + 1)) / order.length), () => next(i + 1));
    };
    next(0);
  }

  /** Spreads the sessions evenly over the paths of their clients. Those that find no slot connect as usual. */
  private beginConnected(order: Int32Array): void {
    const { world, table, routes, spec, random } = this;
    const targets = world.groups.get(this.group.target)!.members;
    const choices = this.clients.map((client) =>
      pathsFrom(world, [client], targets).map((path) => routes.of(path)),
    );
    const turns = numbersFrom(0, choices.length).slice();
    const added = new Map<Node, number>();
    const hasRoom = (node: Node) => listenerOf(world, node).room > (added.get(node) ?? 0);
    const takeSlots = proxySlots();
    for (const session of order) {
      const client = table.client[session]!;
      const route = choices[client]![turns[client]!++ % choices[client]!.length];
      this.arrive(session);
      if (
        route === undefined ||
        !route.path.every((node, i) => i === 0 || hasRoom(node)) ||
        !takeSlots(route)
      ) {
        world.kernel.post(0, this.connects, session, 0, undefined);
        continue;
      }
      for (const node of route.path) added.set(node, (added.get(node) ?? 0) + 1);
      table.join(session, route);
      this.working++;
      // The sessions have connected at different times in the past.
      table.since[session] = spec.heartbeat === Infinity ? 0 : -Math.ceil(random.uniform() * spec.heartbeat);
      if (spec.maxAge < Infinity) this.expireAfter(session, random.uniform() * spec.maxAge);
    }
    for (const route of routes.active) routes.changed(route, route.members.length);
  }

  /** The number of sessions that are still to begin, and when the last of them will. */
  ramp(): { readonly left: number; readonly endsAt: Instant } {
    const { from, until, sessions } = this.group;
    const endsAt = Math.min(until, from + sessions!.rampUp);
    return { left: this.world.kernel.now < endsAt ? this.table.count - this.present : 0, endsAt };
  }

  private arrive(session: number): void {
    this.count(1, 0);
    this.table.route[session] = DISCONNECTED;
  }

  private end(): void {
    for (const route of this.routes.active) this.dropAll(route, Infinity);
    this.table.route.fill(ABSENT);
    this.count(-this.present, 0);
  }

  // ---- connecting

  private connect(number: number): void {
    const { table, world } = this;
    if (table.route[number] !== DISCONNECTED) return;
    const client = table.client[number]!;
    const node = this.clients[client]!;
    const session = ownSession(node.id, node.taken.sessions++);
    const connecting: Connecting = {
      request: { f: OPEN_SESSION, key: table.key[number]!, value: null, meta: this.meta },
      session,
      sequence: 1,
      operationSeed: mix(session, number),
      tokens: undefined,
      priority: this.group.priority,
      parent: undefined,
      depth: 0,
      until: Infinity,
      number,
      path: undefined,
      acceptedAt: 0,
    };
    node.ctx.count('attempts to connect');
    world.callers.calls.call(this.edges[client]!, connecting, this.responseHandler, this.policy);
  }

  /** A node has received a request to connect. Records its path, unless a caller on the way has given up. */
  reached(holder: Node, request: Request): void {
    const { callers, nodes, kernel } = this.world;
    const path = [holder];
    for (let sent: Request | undefined = request; sent?.kind === 'request';) {
      const outgoing: OutgoingRequest | undefined = callers.calls.attemptOf(sent.from, sent.id)?.operation
        .outgoing;
      const caller = nodes[sent.from]!;
      path.unshift(caller);
      if (outgoing !== undefined && caller.group.model === undefined)
        Object.assign(outgoing, { path, acceptedAt: kernel.now });
      sent = outgoing?.request as Request | undefined;
    }
  }

  private readonly responseHandler = this.onResponse.bind(this);

  private onResponse({ status }: Response, { outgoing }: Operation): void {
    const { number, path, acceptedAt } = outgoing as Connecting;
    if (this.table.route[number] !== DISCONNECTED) return;
    const { world } = this;
    // A node on the path may have stopped, or run out of slots, while the response was on its way.
    const holds = (node: Node, i: number) =>
      i === 0 ||
      (!refusesConnections(node) && node.startedAt <= acceptedAt && listenerOf(world, node).room > 0);
    if (status === 'ok' && path?.every(holds)) this.connected(number, this.routes.of(path));
    else this.retry(number, 0);
  }

  private connected(session: number, route: Route): void {
    const { table, spec, world } = this;
    const { now } = world.kernel;
    const lostAt = table.since[session]!;
    if (!Number.isNaN(lostAt)) this.measures.reconnected(lostAt, now - lostAt, 1);
    this.backoffs.delete(session);
    table.since[session] = now;
    table.join(session, route);
    this.routes.changed(route, 1);
    if (route.isWorking) this.count(0, 1);
    else this.awaitHeartbeat(session, route);
    if (spec.maxAge < Infinity)
      this.expireAfter(session, spec.maxAge * (1 - AGE_SPREAD * this.random.uniform()));
    this.transport.connected(session, route);
    if (this.awaited?.sessions.delete(session)) this.awaited.ended();
  }

  /** Schedules the next attempt. The round trips before its request are waited for, and not sent. */
  private retry(session: number, delay: Duration): void {
    const { reconnect } = this.group;
    const { kernel, network } = this.world;
    if (reconnect.kind === 'none' || delay === Infinity) return;
    const pauses =
      this.backoffs.get(session) ?? put(this.backoffs, session, new Pauses(reconnect, this.random));
    const { caller, members } = this.edges[this.table.client[session]!]!;
    const handshake = 2 * (this.spec.roundTrips - 1) * network.latency(caller, members[0]!);
    const at = kernel.now + Math.max(PAUSE_MIN, delay + pauses.next() + handshake);
    kernel.post(at, this.connects, session, 0, undefined);
  }

  // ---- disconnecting

  /** Ends the connection of a session. Its client learns of that after `delay`, and then reconnects. */
  drop(session: number, route: Route, delay: Duration): void {
    this.disconnect(session, route, delay);
    this.routes.changed(route, -1);
  }

  private dropAll(route: Route, delay: Duration): void {
    const { members } = route;
    this.routes.changed(route, -members.length);
    while (members.length > 0) this.disconnect(members.at(-1)!, route, delay);
    if (route.isDead) this.routes.active.delete(route);
  }

  private disconnect(session: number, route: Route, delay: Duration): void {
    const { table } = this;
    table.leave(session, route);
    table.since[session] = Math.min(this.world.kernel.now, route.silentSince);
    if (route.isWorking) this.count(0, -1);
    this.transport.disconnected(session, delay === Infinity ? 0 : delay);
    this.retry(session, delay);
  }

  private expireAfter(session: number, age: number): void {
    const since = this.table.since[session];
    this.at(this.world.kernel.now + Math.ceil(age), () => {
      const route = this.routeOf(session);
      if (route !== undefined && this.table.since[session] === since) this.drop(session, route, 0);
    });
  }

  /** A node has crashed. Its operating system closes the connections, unless its machine is cut off. */
  crashed(node: Node): void {
    const { routes } = this;
    for (const route of routes.through(node)) {
      const isNoticed = !routes.isBlocked(route);
      if (!isNoticed) this.silence(route);
      routes.changed(route, -route.members.length);
      if (route.isWorking) this.count(0, -route.members.length);
      route.isDead = true;
      if (isNoticed) this.dropAll(route, routes.latency(route));
    }
  }

  /** Closes the sessions that pass through a node, at an even rate over `period`. */
  drain(node: Node, period: Duration): void {
    const { routes, world } = this;
    const sessions = routes
      .through(node)
      .flatMap((route) => route.members.map((session) => ({ session, route })));
    const began = world.kernel.now;
    const close = (i: number): void => {
      const { session, route } = sessions[i]!;
      if (this.routeOf(session) === route && !routes.isBlocked(route))
        this.drop(session, route, routes.latency(route));
    };
    const next = (i: number): void => {
      if (i === sessions.length || node.mode === 'down') return;
      this.at(began + Math.round((period * (i + 1)) / sessions.length), () => {
        close(i);
        next(i + 1);
      });
    };
    if (period > 0) next(0);
    else for (let i = 0; i < sessions.length; i++) close(i);
  }

  // ---- silence

  /** Finds the routes that have fallen silent or recovered. */
  watch(): void {
    const { routes } = this;
    for (const route of routes.active) {
      if (route.members.length > 0 && routes.isSilent(route)) this.silence(route);
      else if (route.isDead) this.dropAll(route, 0);
      else if (!route.isWorking) {
        route.silentSince = Infinity;
        this.count(0, route.members.length);
      }
    }
  }

  private silence(route: Route): void {
    if (!route.isWorking) return;
    this.count(0, -route.members.length);
    route.silentSince = this.world.kernel.now;
    for (const session of route.members) this.awaitHeartbeat(session, route);
  }

  private awaitHeartbeat(session: number, route: Route): void {
    const { heartbeat, heartbeatTimeout } = this.spec;
    if (heartbeat === Infinity) return;
    const { silentSince } = route;
    const since = this.table.since[session]!;
    const pings = Math.max(0, Math.floor((silentSince - since) / heartbeat));
    this.at(since + (pings + 1) * heartbeat + heartbeatTimeout, () => {
      const isSame = this.routeOf(session) === route && this.table.since[session] === since;
      if (isSame && route.silentSince === silentSince) this.drop(session, route, 0);
    });
  }

  // ---- measures

  private count(present: number, working: number): void {
    const { now } = this.world.kernel;
    this.presentArea += this.present * (now - this.countedAt);
    this.workingArea += this.working * (now - this.countedAt);
    this.countedAt = now;
    this.present += present;
    this.working += working;
  }

  /** The share of the sessions that were connected since the last call, or `NaN` if there were none. */
  takeConnected(): number {
    this.count(0, 0);
    const share = this.workingArea / this.presentArea;
    this.presentArea = this.workingArea = 0;
    return share;
  }

  /** Returns the number of sessions that are trying to reconnect, and calls `ended` when each of them has. */
  close(ended: () => void, duration: Instant): number {
    const { table, group } = this;
    const sessions = new Set<number>();
    for (let session = 0; session < table.count && group.reconnect.kind !== 'none'; session++)
      if (this.lostAt(session) < duration) sessions.add(session);
    this.awaited = { sessions, ended };
    return sessions.size;
  }

  /** When the connection of a session stopped working. It is not finite if it works, or if the session never had one. */
  private lostAt(session: number): Instant {
    if (this.table.route[session] === DISCONNECTED) return this.table.since[session]!;
    return this.routeOf(session)?.silentSince ?? Infinity;
  }

  /** Records the sessions that have not reconnected by the end of the run. */
  finish(): void {
    const { table, world } = this;
    for (let session = 0; session < table.count; session++) {
      const lostAt = this.lostAt(session);
      if (!Number.isFinite(lostAt)) continue;
      const isOver = this.group.reconnect.kind === 'none' && table.route[session] === DISCONNECTED;
      this.measures.reconnected(lostAt, isOver ? Infinity : world.kernel.now - lostAt, 1, !isOver);
    }
  }
}

/** One attempt, because the session has its own backoff. Each attempt may go to another node. */
const connectPolicy = ({ connection, timeout, balance, prefer, resolve }: ClientGroup): Partial<Policy> => {
  const { connectTimeout } = connection as SessionConnection;
  return {
    connection,
    timeout: connectTimeout === Infinity ? timeout : connectTimeout,
    balance: balance.kind === 'sticky' ? { kind: 'random' } : balance,
    prefer,
    resolve,
  };
};
