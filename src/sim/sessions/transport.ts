/** Sends the operations of sessions on their own connections. */
import { pushTo } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import type { NodeId, RequestSpec } from '../../model/message.js';
import type { SessionConnection } from '../../model/policy.js';
import type { Release, Transport } from '../calls/connection/transport.js';
import type { Attempt, Operation } from '../calls/edge.js';
import { type Engine, noReply, RESET } from '../calls/engine.js';
import type { Route } from './routes.js';

const NOT_CONNECTED = {
  ...noReply('fail', 'the session is not connected', 'refused'),
  failure: { kind: 'refused' },
} as const;

/** The fields of a client's operation that concern its session. */
interface OnSession {
  readonly connection: number;
  request: RequestSpec;
}

interface Sessions {
  readonly spec: SessionConnection;
  routeOf(session: number): Route | undefined;
  drop(session: number, route: Route, delay: Duration): void;
}

const sessionOf = ({ outgoing }: Operation) => outgoing as unknown as OnSession;

export class SessionTransport implements Transport<Attempt, Operation> {
  readonly connectTimeout = Infinity;
  /** The attempts of each session that are in progress or wait for its connection, oldest first. */
  private readonly attempts = new Map<number, Attempt[]>();

  constructor(
    private readonly engine: Engine,
    private readonly sessions: Sessions,
  ) {}

  choose(operation: Operation): NodeId {
    const route = this.sessions.routeOf(sessionOf(operation).connection);
    return route === undefined ? operation.edge.members[0]! : route.path[1]!.id;
  }

  acquire(attempt: Attempt): boolean {
    const session = sessionOf(attempt.operation).connection;
    const route = this.sessions.routeOf(session);
    attempt.connection = session;
    pushTo(this.attempts, session, attempt);
    if (route !== undefined) put(attempt, route);
    else if (!this.sessions.spec.buffer) this.fail(attempt, NOT_CONNECTED, 0);
    return route !== undefined;
  }

  release(attempt: Attempt, how: Release): void {
    const session = attempt.connection as number | undefined;
    if (session === undefined) return;
    const others = this.attempts.get(session)!.filter((each) => each !== attempt);
    attempt.connection = undefined;
    if (others.length === 0) this.attempts.delete(session);
    else this.attempts.set(session, others);
    // Without heartbeats, only an operation that gets no response shows that the connection is gone.
    if (how !== 'cancelled' || attempt.isConnecting || this.sessions.spec.heartbeat < Infinity) return;
    const route = this.sessions.routeOf(session);
    if (route !== undefined && !route.isWorking) this.sessions.drop(session, route, 0);
  }

  /** Sends the operations that the session has buffered. */
  connected(session: number, route: Route): void {
    if (!this.sessions.spec.buffer) return;
    for (const attempt of this.attempts.get(session) ?? []) {
      if (!attempt.isConnecting) continue;
      put(attempt, route);
      this.engine.connected(attempt);
    }
  }

  /** The operations in progress lose their responses. */
  disconnected(session: number, delay: Duration): void {
    for (const attempt of this.attempts.get(session) ?? [])
      if (!attempt.isConnecting) this.fail(attempt, RESET, delay);
  }

  /** Clients do not crash. */
  crash(): void {}

  private fail(attempt: Attempt, response: Parameters<Engine['broke']>[1], delay: Duration): void {
    this.engine.later(attempt.operation.edge, delay, () => this.engine.broke(attempt, response));
  }
}

/** Addresses an attempt to the first node of the route, and tells the proxies on it where to pass the request. */
function put(attempt: Attempt, { path, meta }: Route): void {
  const operation = sessionOf(attempt.operation);
  const { f, key, value } = operation.request;
  attempt.to = path[1]!.id;
  operation.request = { f, key, value, meta };
}
