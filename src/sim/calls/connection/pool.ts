/**
 * The connections that one caller holds to one callee.
 *
 * The pool opens a connection when an attempt finds none with a free stream, and closes it when it is idle, old or
 * broken. It has no maximum of its own: the policy `limit` bounds the attempts, and so the connections.
 */

import { type Duration, type Instant, MILLISECOND, SECOND } from '../../../kernel/time.js';
import type { OwnPool } from '../../../model/connections.js';
import { CONNECT, type Failure, type NodeId } from '../../../model/message.js';
import type { PooledConnection } from '../../../model/policy.js';
import { memberAfter } from '../balance.js';
import { FREE_CONNECTION } from '../connection.js';
import type { Attempt, Edge, Operation } from '../edge.js';
import { type Engine, RESET } from '../engine.js';
import type { Response } from '../outgoing.js';
import { FreeConnections, without } from './free.js';
import type { Release, Transport } from './transport.js';

/** Connections end at random within this part of `maxAge`, so that they do not all reopen together. */
const AGE_SPREAD = 0.1;
/** A caller that follows the server's announcement closes this much earlier than the server. */
const HINT_MARGIN = SECOND;
/** The pause after a failed handshake, for `keepTrying`. It is the first pause of HikariCP. */
const LOGIN_PAUSE = 250 * MILLISECOND;

/** The connections that a pool of calls keeps if the policy states none. They hold a slot at the server, and cost nothing. */
export const FREE: PooledConnection = { ...FREE_CONNECTION, roundTrips: 0 };

/** The servers, as a pool sees them. Implemented in `sim/world/handshakes.ts`. */
export interface Servers {
  /** Numbers a new connection and begins its handshake, which ends with the pool's `opened` or `refused`. */
  open(connection: Connection): void;
  close(connection: Connection): void;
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
  state: 'opening' | 'open' | 'retired' | 'closed' = 'opening';
  /** The attempts that use it or wait for it. */
  readonly attempts: Attempt[] = [];
  idleTimeout: Duration;
  idleSince: Instant = 0;
  expiresAt: Instant = Infinity;
  /** When the pool next checks whether it is idle or old. */
  checkAt: Instant = Infinity;
  /** Its neighbours among the free connections. */
  older: Connection | undefined = undefined;
  newer: Connection | undefined = undefined;
  /** Set while the server holds it. */
  server: ServerEnd | undefined = undefined;
  /** Learns how the handshake ends, if a model has begun it. */
  settled: ((isOpen: boolean) => void) | undefined = undefined;

  constructor(
    readonly pool: ConnectionPool,
    readonly to: NodeId,
  ) {
    this.idleTimeout = pool.spec.idle;
  }
}

export class ConnectionPool implements Transport<Attempt, Operation> {
  readonly connectTimeout: Duration;
  readonly isSerial: boolean;
  closed = 0;
  private readonly all = new Set<Connection>();
  private readonly free = new FreeConnections<Connection>();
  /** The attempts whose handshake has failed, and which wait for another connection. */
  private readonly rejected: Attempt[] = [];
  private ownMax: number | undefined = undefined;

  constructor(
    readonly edge: Edge,
    readonly spec: PooledConnection,
    private readonly engine: Engine,
    private readonly servers: Servers,
  ) {
    this.connectTimeout = spec.connectTimeout;
    this.isSerial = spec.streams === 1;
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
    const connection = this.find(attempt.to) ?? this.open(attempt.to);
    attempt.connection = connection;
    if (connection.attempts.push(attempt) === this.spec.streams) this.free.remove(connection);
    return connection.state === 'open';
  }

  serving({ connection }: Attempt, isAtCallee: boolean): void {
    (connection as Connection | undefined)?.server?.serving(isAtCallee);
  }

  release(attempt: Attempt, how: Release): void {
    const connection = attempt.connection as Connection | undefined;
    if (connection === undefined) {
      without(this.rejected, attempt);
      return;
    }
    const { attempts, state } = connection;
    const { streams, closeOnError } = this.spec;
    const wasFull = attempts.length === streams;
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
      how === 'broken' || (how === 'cancelled' ? streams === 1 : how === 'error' && closeOnError);
    if (state === 'retired' || isSpoilt) {
      this.retire(connection);
      return;
    }
    if (wasFull) this.free.push(connection);
    if (attempts.length === 0) this.rest(connection);
    if (this.rejected[0]?.to === connection.to) this.resume(this.rejected[0]);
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
    if (connection.attempts.length === 0) this.rest(connection);
    this.fill(connection.to);
  }

  /** The handshake has failed. */
  refused(connection: Connection, response: Response & { readonly failure: Failure }): void {
    const { edge, engine, spec } = this;
    // If one of several servers is down, the balancer must learn of it, so that it can choose another.
    const staysWithServer = response.failure.kind === 'error' || edge.members.length === 1;
    const waits = spec.keepTrying && connection.state === 'opening' && staysWithServer;
    this.close(connection);
    for (const attempt of [...connection.attempts])
      if (waits) {
        attempt.connection = undefined;
        this.rejected.push(attempt);
        if (this.find(attempt.to)?.state === 'open') this.resume(attempt);
        else engine.later(edge, LOGIN_PAUSE, () => this.resume(attempt));
      } else engine.broke(attempt, response);
  }

  private resume(attempt: Attempt): void {
    if (!this.rejected.includes(attempt)) return;
    without(this.rejected, attempt);
    if (this.acquire(attempt)) this.engine.connected(attempt);
  }

  /** Sends no further request on the connection, and closes it when those in progress have ended. */
  retire(connection: Connection): void {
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
    this.free.unshift(connection);
    this.servers.open(connection);
    return connection;
  }

  private fill(to: NodeId): void {
    while (this.all.size < Math.min(this.spec.min, this.attemptsMax)) this.open(to);
  }

  /** Gives up a handshake, because the attempt that began it has ended. Other attempts begin another. */
  private abort(connection: Connection): void {
    this.close(connection);
    for (const attempt of connection.attempts) if (this.acquire(attempt)) this.engine.connected(attempt);
  }

  private close(connection: Connection): void {
    if (connection.state === 'opening') connection.settled?.(false);
    connection.state = 'closed';
    this.closed++;
    this.all.delete(connection);
    this.free.remove(connection);
    this.servers.close(connection);
  }

  /** The connection has no request left. */
  private rest(connection: Connection): void {
    connection.idleSince = this.engine.port.kernel.now;
    if (connection.idleTimeout < Infinity || connection.expiresAt < Infinity) this.check(connection);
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
      next();
      return;
    }
    engine.later(edge, spec.heartbeatTimeout, () => {
      if (connection.state === 'closed') return;
      if (servers.isSilent(connection)) this.refused(connection, RESET);
      else next();
    });
  }
}
