/**
 * A connection pooler in transaction mode, such as PgBouncer. Many client connections share a few server connections.
 *
 * The server connections are those of the policy `connection: postgres`, which also closes them. The model decides when
 * to open one, and passes a request on only when one is idle. See docs/components/databases.md.
 */
import {
  type Context,
  connectionLimit,
  type Duration,
  defaultRules,
  demand,
  Fifo,
  forwards,
  type Meter,
  MILLISECOND,
  type Model,
  type OwnPool,
  type Policy,
  type Process,
  type Request,
  SECOND,
  scalable,
} from '../../src/model/index.js';
import { takeConnection } from '../kit/capacity.js';
import { checkParams, DEFAULTS_LIKE, params } from './pooler/params.js';

const SERVER_CONNECTIONS = 'server connections';
/** PgBouncer checks its timeouts at this interval, so they expire late. */
const CHECK_EVERY = Math.ceil(SECOND / 3);
/** The default of server_connect_timeout. */
const LOGIN_TIMEOUT = 15 * SECOND;

interface Waiter {
  readonly request: Request;
  readonly since: Duration;
  /** False for a request that expects no response, or that has not had to wait. */
  wasAwaited: boolean;
}

interface State {
  readonly policy: Partial<Policy>;
  readonly pool: OwnPool;
  readonly meter: Meter;
  readonly waiting: Fifo<Waiter>;
  /** The requests that have been given an idle connection, and are about to be sent. */
  assigned: number;
  /** The requests that have a server connection, including those that are `assigned`. */
  active: number;
  /** The requests at the database whose senders expect a response. */
  readonly relayed: Set<Request>;
  isLoggingIn: boolean;
  /** If the last login failed, the earliest time of the next. */
  retryAt: Duration | undefined;
  isCheckDue: boolean;
}

interface Pooler {
  params: typeof params;
  state: State;
  messages:
    | Request
    | { readonly kind: 'served'; readonly request: Request }
    | { readonly kind: 'assigned'; readonly request: Request }
    | { readonly kind: 'login'; readonly isOpen: boolean }
    | { readonly kind: 'check' }
    | { readonly kind: 'connection-ended'; readonly id: number };
  resources: 'cores' | 'connections';
}
type Ctx = Context<Pooler>;

/** The counters that show that a parameter acted. */
const EVENTS = {
  poolSize: 'queries that waited at the full pool',
  queryWaitTimeout: 'queries rejected after waiting',
};

export const pooler: Model<Pooler> = {
  name: 'databases/pooler',
  kind: 'proxy',
  about:
    'A connection pooler such as PgBouncer in transaction mode, with which many clients share a few connections to a database.',
  source:
    'the manual of PgBouncer, "Configuration"; measurements of PgBouncer 1.18.0 and PostgreSQL 18.6 in December 2026',
  leavesOut:
    'session mode, pools for several users or databases, min_pool_size, TLS, PAUSE, and reads from replicas. A client’s login costs 1 ms and 2 kB, which was not measured. ' +
    'If a caller has no policy `connection`, the pooler notices that it has left only while other queries wait, and up to 1/3 s late',
  params,
  like: DEFAULTS_LIKE,
  checkParams,
  appliesWhen: { reserveAfter: { reserveSize: { above: 0 } } },
  // The parameters define the policy towards the database, so a scenario cannot state another.
  callees: [],
  traits: [
    defaultRules({ waitsFor: ['upstream'], timeout: 'timeout', events: () => EVENTS }),
    forwards({ to: ['upstream'] }),
    scalable(true),
    connectionLimit(({ maxConnections }) => maxConnections),
  ],
  // A login starts no process. SCRAM takes PostgreSQL about 1 ms, and PgBouncer's documentation gives the memory.
  connectionCosts: { postgres: { cpu: MILLISECOND, memory: 2000 } },
  assumes: ({ loginRetry, promotionDelay }) => ({ recovery: promotionDelay + LOGIN_TIMEOUT + loginRetry }),
  resources: ({ maxConnections }) => ({
    cores: { servers: 1, queueLimit: Infinity },
    connections: {
      servers: maxConnections,
      queueLimit: 0,
      hasMetrics: maxConnections < Infinity,
      isHeld: true,
    },
  }),
  demand: {
    request: (p, load) => [
      load.pooledConnections() > p.maxConnections &&
        demand.ignores('idle pool connections that count towards maxConnections'),
      demand.use('connections', p.maxConnections, 0, {
        during: [
          demand.use('cores', 1, p.service),
          demand.use(SERVER_CONNECTIONS, p.poolSize + p.reserveSize, 0, {
            during: demand.call(p.upstream[0]!, { to: 'primary', policy: { timeout: p.timeout } }),
          }),
        ],
      }),
    ],
  },
  init(_durable, ctx) {
    const { upstream, poolSize, reserveSize, timeout, serverIdleTimeout, serverLifetime, promotionDelay } =
      ctx.params;
    const capacity = poolSize + reserveSize;
    const policy = { timeout, balance: { kind: 'primary', failoverDelay: promotionDelay } } as const;
    const limits = {
      max: capacity,
      idle: serverIdleTimeout,
      maxAge: serverLifetime,
      connectTimeout: LOGIN_TIMEOUT,
    };
    return {
      policy,
      pool: ctx.pool(upstream, policy, limits),
      meter: ctx.meter({ name: SERVER_CONNECTIONS, capacity }),
      waiting: new Fifo(),
      assigned: 0,
      active: 0,
      relayed: new Set(),
      isLoggingIn: false,
      retryAt: undefined,
      isCheckDue: false,
    };
  },
  on: {
    request(_state, received, ctx) {
      // A cancellation must not stop the process that gives the server connection to the next request.
      const request = received.revocable === undefined ? received : { ...received, revocable: undefined };
      if (takeConnection(request, ctx)) ctx.serve('cores', ctx.params.service(), { kind: 'served', request });
    },
    served: (state, { request }, ctx) => enqueue(state, request, ctx),
    assigned: (state, { request }, ctx) => relay(state, request, ctx),
    login(state, { isOpen }, ctx) {
      state.isLoggingIn = false;
      state.retryAt = isOpen ? undefined : ctx.monotonicClock() + ctx.params.loginRetry;
      dispatch(state, ctx);
    },
    check(state, _timer, ctx) {
      const { waiting } = state;
      state.isCheckDue = false;
      while (waiting.length > 0 && longestWait(state, ctx) >= ctx.params.queryWaitTimeout) {
        ctx.count(EVENTS.queryWaitTimeout);
        reject(state, waiting.shift()!.request, 'no server connection became free', ctx);
      }
      abandonLeft(state, ctx);
      dispatch(state, ctx);
    },
    'connection-ended': (state, _message, ctx) => abandonLeft(state, ctx),
  },
};

/** Closes the server connections of clients that have left. Their queries run on, and no longer count towards the pool. */
function abandonLeft({ relayed, pool }: State, ctx: Ctx): void {
  for (const request of relayed) if (!ctx.isAwaited(request)) pool.abandon(request);
}

function enqueue(state: State, request: Request, ctx: Ctx): void {
  state.meter.offered();
  // After a failed login, a request waits only if it is needed to cause the next one.
  const causesLogin = state.waiting.length === 0 && mayLogIn(state, ctx);
  if (state.retryAt !== undefined && !causesLogin && state.pool.count().open === 0) {
    reject(state, request, 'the pooler cannot connect to the database', ctx);
    return;
  }
  ctx.waiting(request.id, 'a server connection');
  const waiter = { request, since: ctx.monotonicClock(), wasAwaited: false };
  state.waiting.push(waiter);
  dispatch(state, ctx);
  // Most requests get a connection at once, and their clients have no time to leave.
  if (state.waiting.length === 0) return;
  waiter.wasAwaited = ctx.isAwaited(request);
  if (state.active >= ctx.params.poolSize) ctx.count(EVENTS.poolSize);
}

/** Gives idle connections to the oldest requests. If requests are left, opens one more connection. */
function dispatch(state: State, ctx: Ctx): void {
  const { waiting, meter, pool } = state;
  const { poolSize, reserveSize, reserveAfter } = ctx.params;
  const { open, idle } = pool.count();
  while (waiting.length > 0 && state.assigned < idle) {
    const { request, wasAwaited } = waiting.shift()!;
    if (wasAwaited && !ctx.isAwaited(request)) reject(state, request, 'the client has left', ctx);
    else {
      state.assigned++;
      state.active++;
      ctx.after(0, { kind: 'assigned', request });
    }
  }
  meter.queued(waiting.length);
  meter.inUse(Math.min(state.active, poolSize + reserveSize));
  if (waiting.length === 0) return;
  const limit = poolSize + (longestWait(state, ctx) >= reserveAfter ? reserveSize : 0);
  if (open < limit && mayLogIn(state, ctx)) {
    state.isLoggingIn = true;
    pool.add((isOpen) => ctx.after(0, { kind: 'login', isOpen }));
  }
  if (!state.isCheckDue) ctx.after(CHECK_EVERY - (ctx.monotonicClock() % CHECK_EVERY), { kind: 'check' });
  state.isCheckDue = true;
}

function* relay(state: State, request: Request, ctx: Ctx): Process {
  ctx.waiting(request.id);
  state.assigned--;
  if (ctx.isAwaited(request)) state.relayed.add(request);
  // The node is then notified when the connection closes. Callers without one are checked periodically.
  ctx.connectionOf(request);
  ctx.respond(request, yield* ctx.relay(request, ctx.params.upstream, state.policy));
  state.relayed.delete(request);
  state.active--;
  state.meter.completed();
  dispatch(state, ctx);
}

function reject({ meter }: State, request: Request, error: string, ctx: Ctx): void {
  meter.rejected();
  ctx.waiting(request.id);
  ctx.fail(request, error);
}

const longestWait = ({ waiting }: State, ctx: Ctx): Duration => ctx.monotonicClock() - waiting.first!.since;

const mayLogIn = ({ isLoggingIn, retryAt = 0 }: State, ctx: Ctx): boolean =>
  !isLoggingIn && ctx.monotonicClock() >= retryAt;
