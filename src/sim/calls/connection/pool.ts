/**
 * The connections that one caller holds to one callee.
 *
 * The pool opens a connection when an attempt finds none with a free stream, and closes it when it is idle, old or
 * broken. It has no maximum of its own: the policy `limit` bounds the attempts, and so the connections.
 */

import { put } from '../../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import type { OwnPool } from '../../../model/connections.js';
import { CONNECT, type Failure, type NodeId } from '../../../model/message.js';
import type { Meter, MeterSpec } from '../../../model/meter.js';
import type { PooledConnection } from '../../../model/policy.js';
import { memberAfter } from '../balance.js';
import { FREE_CONNECTION } from '../connection.js';
import type { Attempt, Edge, Operation } from '../edge.js';
import { type Engine, RESET, UNREACHABLE } from '../engine.js';
import type { Response } from '../outgoing.js';
import { FreeConnections, without } from './free.js';
import { Opener } from './opener.js';
import { Streams, streamsNameOf } from './streams.js';
import type { Release, Transport } from './transport.js';

/** Connections end at random within this part of `maxAge`, so that they do not all reopen together. */
const AGE_SPREAD = 0.1;
/** A caller that follows the server's announcement closes this much earlier than the server. */
const HINT_MARGIN = SECOND;
/** The key of the opener that follows the primary. */
const PRIMARY = -1;

/** The connections that a pool of calls keeps if the policy states none. They hold a slot at the server, and cost nothing. */
export const FREE: PooledConnection = { ...FREE_CONNECTION, roundTrips: 0 };

/** The servers, as a pool sees them. Implemented in `sim/world/handshakes.ts`. */
export interface Servers {
  /** Numbers a new connection and begins its handshake, which ends with the pool's `opened` or `refused`. */
  open(connection: Connection): void;
  close(connection: Connection): void;
  /** Sends a test of an open connection. A response leads to the pool's `tested`. */
  test(connection: Connection): void;
  /** The meter of a resource that the caller has once for each node. */
  meter(edge: Edge, to: NodeId, spec: MeterSpec): Meter;
  /** Whether a ping would get no response now. */
  isSilent(connection: Connection): boolean;
}

/** The server's end of a connection. */
export interface ServerEnd {
  serving(isAtCallee: boolean): void;
  close(): void;
  onClose: (() => void) | undefined;
}

export class Connection {
  id = 0;
  /** As the caller knows it. A `retired` connection takes no new requests, and closes after its last one. */
  state: 'opening' | 'open' | 'testing' | 'retired' | 'closed' = 'opening';
  /** The attempts that use it or wait for it. */
  readonly attempts: Attempt[] = [];
  idleTimeout: Duration;
  idleSince: Instant = -0;
  expiresAt: Instant = Infinity;
  /** When the pool next checks whether it is idle or old. */
  checkAt: Instant = Infinity;
  /** Its neighbours among the free connections. */
  older: Connection | undefined = undefined;
  newer: Connection | undefined = undefined;
  /** Set while the server holds it. */
  server: ServerEnd | undefined = undefined;
  /** The last round trip of the handshake that the caller has begun, and that the server has received and answered. */
  tripSent = 0;
  tripReceived = 0;
  tripAnswered = 0;
  /** Learns how the handshake ends, if a model has begun it. */
  settled: ((isOpen: boolean) => void) | undefined = undefined;

  constructor(
    readonly pool: ConnectionPool,
    readonly to: NodeId,
  ) {
    this.idleTimeout = pool.spec.idle;
  }
}

const isIdle = ({ state, attempts }: Connection): boolean => state === 'open' && attempts.length === 0;
const isAccepted = ({ server }: Connection): boolean => server !== undefined;

export class ConnectionPool implements Transport<Attempt, Operation> {
  readonly connectTimeout: Duration;
  readonly isSerial: boolean;
  closed = 0;
  private readonly all = new Set<Connection>();
  private readonly free = new FreeConnections<Connection>();
  /** The number of attempts that a connection takes. For a single connection, `streams` applies the limit instead. */
  private readonly attemptsEach: number;
  private readonly streams: Streams | undefined;
  /** Set with `keepTrying`. */
  private readonly openers: Map<NodeId, Opener> | undefined;
  private ownMax: number | undefined = undefined;

  constructor(
    readonly edge: Edge,
    readonly spec: PooledConnection,
    private readonly engine: Engine,
    private readonly servers: Servers,
  ) {
    this.connectTimeout = spec.connectTimeout;
    this.attemptsEach = spec.single ? Infinity : spec.streams;
    this.isSerial = this.attemptsEach === 1;
    this.openers = spec.keepTrying ? new Map() : undefined;
    const capacity = spec.streams;
    this.streams =
      capacity < this.attemptsEach
        ? new Streams(capacity, (to) =>
            servers.meter(edge, to, { name: streamsNameOf(edge.group), capacity }),
          )
        : undefined;
  }

  /** Takes an idle connection that the server knows, for a direct call of the compiled tier. The pool must be `FREE`. */
  borrow(to: NodeId): Connection | undefined {
    return this.free.take(to, isAccepted);
  }

  giveBack(connection: Connection): void {
    this.free.push(connection);
  }

  hasFree(): boolean {
    return this.find(undefined) !== undefined;
  }

  /** The largest number of attempts that can need a connection at the same time. */
  get attemptsMax(): number {
    return this.ownMax ?? this.edge.pool?.size ?? Infinity;
  }

  /** Implements `ctx.pool`. */
  own(max: number): OwnPool {
    const { all, edge, engine, connectTimeout } = this;
    this.ownMax = max;
    return {
      count() {
        const to = edge.balancer.pick(CONNECT);
        const count = { open: 0, idle: 0 };
        for (const connection of all) {
          if (connection.to !== to || connection.state === 'opening') continue;
          count.open++;
          if (connection.attempts.length === 0) count.idle++;
        }
        return count;
      },
      add: (done) => {
        const connection = this.open(edge.balancer.pick(CONNECT));
        connection.settled = done;
        engine.later(edge, connectTimeout, () => {
          if (connection.state === 'opening') this.abort(connection);
        });
      },
      abandon: ({ id }) => {
        const connection = [...all].find(({ attempts }) => attempts[0]?.operation.outgoing.parent === id);
        if (connection !== undefined) this.refused(connection, { ...RESET, failure: { kind: 'error' } });
      },
    };
  }

  /** With `balance: sticky`, a node is chosen for each connection, at random, as by a balancer of TCP connections. */
  choose({ policy, lastTarget, outgoing }: Operation): NodeId | undefined {
    if (policy.balance.kind !== 'sticky' || policy.connection.kind === 'none' || outgoing.receivers)
      return undefined;
    if (outgoing.request.meta?.path !== undefined) return undefined;
    const { members } = this.edge;
    const reused = this.find(undefined);
    if (reused !== undefined) return reused.to;
    const drawn = members[Math.floor(this.edge.uniform() * members.length)]!;
    return drawn === lastTarget ? memberAfter(members, drawn) : drawn;
  }

  acquire(attempt: Attempt): boolean {
    const { outgoing, policy } = attempt.operation;
    // A proxy passes the request on over the connection of its session, and a probe is a handshake itself.
    if (outgoing.request.meta?.path !== undefined || outgoing.request === CONNECT) return true;
    // A model may make some of its calls, such as health checks, without the policy. Its own pool needs none.
    if (policy.connection.kind === 'none' && this.spec.roundTrips > 0 && this.ownMax === undefined)
      return true;
    if (this.spec.keepTrying) attempt.waitsSince ??= this.engine.port.kernel.now;
    return (this.streams === undefined || this.streams.enter(attempt)) && this.attach(attempt);
  }

  /** Gives the attempt a connection, or makes it wait for one. Returns whether its request can be sent. */
  private attach(attempt: Attempt): boolean {
    const found = this.find(attempt.to);
    const opener = found === undefined ? this.openerOf(attempt.to) : undefined;
    if (opener !== undefined) {
      opener.waiting.add(attempt);
      opener.wake();
      return false;
    }
    const connection = found ?? this.open(attempt.to);
    attempt.connection = connection;
    if (connection.attempts.push(attempt) === this.attemptsEach) this.free.remove(connection);
    if (this.spec.validateAfter < Infinity) this.testIfIdle(connection);
    return connection.state === 'open';
  }

  /** Continues an attempt that has waited. */
  private resume(attempt: Attempt, writtenAt?: Instant): void {
    if (this.attach(attempt)) this.engine.connected(attempt, writtenAt);
    else this.engine.keepWaiting(attempt);
  }

  waitLeft(attempt: Attempt): Duration {
    const { connectTimeout, edge, engine } = this;
    const isTesting = (attempt.connection as Connection | undefined)?.state === 'testing';
    if (isTesting || this.streams?.hasStream(attempt) === false) return Infinity;
    if (!this.spec.keepTrying) return connectTimeout;
    return Math.max(0, connectTimeout - edge.clock.onClock(engine.port.kernel.now - attempt.waitsSince!));
  }

  serving({ connection }: Attempt, isAtCallee: boolean): void {
    (connection as Connection | undefined)?.server?.serving(isAtCallee);
  }

  release(attempt: Attempt, how: Release): void {
    const connection = attempt.connection as Connection | undefined;
    if (connection === undefined) this.openerOf(attempt.to)?.waiting.delete(attempt);
    else this.detach(attempt, connection, how);
    const next = this.streams?.leave(attempt);
    // An attempt whose time is up passes the stream on when its timeout is handled.
    if (next !== undefined && this.engine.port.kernel.now < next.endsAt) this.resume(next, next.sentAt);
  }

  private detach(attempt: Attempt, connection: Connection, how: Release): void {
    const { attempts, state } = connection;
    const wasFull = attempts.length === this.attemptsEach;
    const wasFirst = attempts[0] === attempt;
    attempt.connection = undefined;
    if (attempt.isAtCallee) connection.server?.serving(false);
    without(attempts, attempt);
    if (state === 'closed') return;
    if (state === 'opening' && wasFirst) {
      this.abort(connection);
      return;
    }
    // Without streams, closing the connection is the only way to stop waiting for a response.
    const isSpoilt =
      how === 'broken' || (how === 'cancelled' ? this.isSerial : how === 'error' && this.spec.closeOnError);
    if (state === 'retired' || state === 'testing' || isSpoilt) {
      this.retire(connection);
      return;
    }
    if (wasFull) this.free.push(connection);
    this.offer(connection);
  }

  /** Gives a free connection to the attempts that wait for any, or else lets it rest. */
  private offer(connection: Connection): void {
    const { to } = connection;
    const opener = this.openerOf(to);
    connection.idleSince = this.engine.port.kernel.now;
    if (opener?.target() === to)
      for (const attempt of opener.waiting) {
        if (this.find(to) === undefined) break;
        opener.waiting.delete(attempt);
        if (attempt.to === to) this.resume(attempt);
        else this.engine.reroute(attempt, to, 'cancelled');
      }
    if (connection.state === 'open' && connection.attempts.length === 0) this.rest(connection);
  }

  crash(): void {
    for (const connection of this.all) this.servers.close(connection);
  }

  // ---- events from the server

  /** The handshake has succeeded. `announced` is the idle timeout that the server has announced, if any. */
  opened(connection: Connection, announced: Duration): void {
    const { maxAge, heartbeat, hint, idle } = this.spec;
    const { edge, engine } = this;
    connection.state = 'open';
    connection.settled?.(true);
    if (hint) connection.idleTimeout = Math.max(0, Math.min(idle, announced - HINT_MARGIN));
    if (maxAge < Infinity)
      connection.expiresAt = engine.inTime(edge, Math.round(maxAge * (1 - AGE_SPREAD * edge.uniform())));
    if (heartbeat < Infinity) engine.later(edge, heartbeat, () => this.ping(connection));
    if (this.spec.roundTrips === 0) return;
    for (const attempt of connection.attempts) engine.connected(attempt);
    // Older connections are used first.
    if (this.spec.keepTrying) this.free.unshift(connection);
    this.offer(connection);
    this.openerOf(connection.to)?.reset();
    this.fill(connection.to);
  }

  /** The handshake has failed, or the connection has broken. */
  refused(connection: Connection, response: Response & { readonly failure: Failure }): void {
    const { state, to } = connection;
    if (state === 'testing') {
      this.tested(connection, false);
      return;
    }
    const opener = state === 'opening' ? this.openerOf(to) : undefined;
    this.close(connection);
    if (opener !== undefined && (response.failure.kind === 'error' || this.isOnlyChoice(to))) {
      opener.pause();
      return;
    }
    // If one of several servers is down, the balancer must learn of it, so that it can choose another.
    const failed = [...(opener?.waiting ?? connection.attempts)];
    opener?.waiting.clear();
    opener?.reset();
    for (const attempt of failed) this.engine.broke(attempt, response);
  }

  /** The test of a connection has ended. After a failure, its attempt tries another connection if it has time left. */
  tested(connection: Connection, isAlive: boolean): void {
    if (connection.state !== 'testing') return;
    const attempt = connection.attempts[0]!;
    if (isAlive) {
      connection.state = 'open';
      this.engine.connected(attempt);
      return;
    }
    attempt.connection = undefined;
    this.close(connection);
    if (this.waitLeft(attempt) > 0) this.resume(attempt);
    else this.engine.keepWaiting(attempt);
  }

  /** The server has closed the connection, or asks the caller to do so. */
  hungUp(connection: Connection): void {
    if (connection.state === 'testing') this.tested(connection, false);
    else if (!this.isDeadUnnoticed(connection)) this.retire(connection);
  }

  /** A caller that tests its connections does not watch them in between. */
  private isDeadUnnoticed({ server }: Connection): boolean {
    return this.spec.validateAfter < Infinity && server === undefined;
  }

  /** Sends no further request on the connection, and closes it when those in progress have ended. */
  private retire(connection: Connection): void {
    if (connection.state === 'closed' || connection.state === 'opening') return;
    connection.state = 'retired';
    this.free.remove(connection);
    if (connection.attempts.length === 0) this.close(connection);
  }

  // ---- opening and closing

  /** The most recently freed connection to this node, or to any node. */
  private find(to: NodeId | undefined): Connection | undefined {
    for (;;) {
      const connection = this.free.last(to);
      if (connection === undefined || this.engine.port.kernel.now < connection.expiresAt) return connection;
      this.retire(connection);
    }
  }

  private open(to: NodeId): Connection {
    const connection = new Connection(this, to);
    this.all.add(connection);
    // A connection that is ready is preferred.
    if (!this.spec.keepTrying) this.free.unshift(connection);
    this.servers.open(connection);
    return connection;
  }

  isBelowMin(): boolean {
    return this.all.size < Math.min(this.spec.min, this.attemptsMax);
  }

  private fill(to: NodeId): void {
    if (this.spec.keepTrying) this.openerOf(to)!.wake();
    else while (this.isBelowMin()) this.open(to);
  }

  /** Each node has its own opener, but a caller of the primary has one, which follows a failover. */
  private openerOf(to: NodeId): Opener | undefined {
    const { openers, edge } = this;
    if (openers === undefined) return undefined;
    const key = edge.shared.balance.kind === 'primary' ? PRIMARY : to;
    return (
      openers.get(key) ?? put(openers, key, new Opener(this, this.engine, this.targetOf.bind(this, key)))
    );
  }

  private targetOf(key: NodeId): NodeId {
    return key === PRIMARY ? this.edge.balancer.pick(CONNECT) : key;
  }

  private isOnlyChoice(to: NodeId): boolean {
    const { shared, members } = this.edge;
    return shared.balance.kind === 'primary' || members.every((member) => member === to);
  }

  logIn(to: NodeId): void {
    const connection = this.open(to);
    this.engine.later(this.edge, this.spec.loginTimeout, () => {
      if (connection.state === 'opening') this.refused(connection, UNREACHABLE);
    });
  }

  private testIfIdle(connection: Connection): void {
    const { edge, engine, spec } = this;
    const { state, idleSince } = connection;
    if (state !== 'open' || edge.clock.onClock(engine.port.kernel.now - idleSince) <= spec.validateAfter)
      return;
    connection.state = 'testing';
    this.servers.test(connection);
    engine.later(edge, spec.validationTimeout, () => {
      if (connection.idleSince === idleSince) this.tested(connection, false);
    });
  }

  /** Gives up a handshake, because the attempt that began it has ended. Other attempts begin another. */
  private abort(connection: Connection): void {
    this.close(connection);
    for (const attempt of connection.attempts) if (this.attach(attempt)) this.engine.connected(attempt);
  }

  private close(connection: Connection): void {
    if (connection.state === 'opening') connection.settled?.(false);
    connection.state = 'closed';
    this.closed++;
    this.all.delete(connection);
    this.free.remove(connection);
    this.servers.close(connection);
    this.openerOf(connection.to)?.wake();
  }

  /** The connection has no request left. */
  private rest(connection: Connection): void {
    if (this.hasTooManyIdle(connection.to)) this.close(connection);
    else if (connection.idleTimeout < Infinity || connection.expiresAt < Infinity) this.check(connection);
  }

  private hasTooManyIdle(to: NodeId): boolean {
    const { maxIdle, min } = this.spec;
    if (this.all.size <= Math.max(maxIdle, min)) return false;
    const free = this.free.to(to);
    return free.length > maxIdle && free.filter(isIdle).length > maxIdle;
  }

  /** Closes a connection that is idle or old, or else makes sure that it is checked again when that may have changed. */
  private check(connection: Connection): void {
    const { edge, engine } = this;
    const { state, attempts, idleSince, idleTimeout, expiresAt, to } = connection;
    const { now } = engine.port.kernel;
    if (state !== 'open' || attempts.length > 0) return;
    const isNeeded = this.all.size <= this.spec.min;
    const idleUntil = idleSince + edge.clock.inVirtualTime(idleTimeout);
    const due = Math.min(expiresAt, isNeeded && idleUntil <= now ? Infinity : idleUntil);
    if (due <= now) {
      this.close(connection);
      this.fill(to);
    } else if (due < connection.checkAt) {
      connection.checkAt = due;
      engine.laterAt(edge, due, () => {
        if (connection.checkAt === due) connection.checkAt = Infinity;
        this.check(connection);
      });
    }
  }

  private ping(connection: Connection): void {
    const { edge, engine, servers, spec } = this;
    if (connection.state === 'closed') return;
    const next = () => engine.later(edge, spec.heartbeat, () => this.ping(connection));
    if (!servers.isSilent(connection)) {
      if (this.isDeadUnnoticed(connection)) this.refused(connection, RESET);
      else next();
      return;
    }
    engine.later(edge, spec.heartbeatTimeout, () => {
      if (connection.state === 'closed') return;
      if (servers.isSilent(connection)) this.refused(connection, RESET);
      else next();
    });
  }
}
