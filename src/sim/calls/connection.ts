/**
 * The policy `connection`: what it costs to open and to hold a connection, and when the caller closes it.
 *
 * The default costs were measured with Node.js 20.20.2 and PostgreSQL 18.6 on a virtual AMD EPYC core, in December
 * 2026. The CPU of a handshake is that of a new connection with one request, less that of the request.
 */
import { MICROSECOND, SECOND } from '../../kernel/time.js';
import type { Variant } from '../../language/variants.js';
import type { AnyModel } from '../../model/model.js';
import type { Connection, PooledConnection, SessionConnection } from '../../model/policy.js';

const HEARTBEAT_TIMEOUT = 20 * SECOND;

/** A TCP connection that takes a round trip to open, and costs nothing else. */
export const FREE_CONNECTION: PooledConnection = {
  kind: 'tcp',
  idle: Infinity,
  min: 0,
  streams: 1,
  maxAge: Infinity,
  connectTimeout: Infinity,
  heartbeat: Infinity,
  heartbeatTimeout: HEARTBEAT_TIMEOUT,
  roundTrips: 1,
  cpu: 0,
  memory: 0,
  callerCpu: 0,
  hint: false,
  closeOnError: false,
  maxIdle: Infinity,
  single: false,
  keepTrying: false,
  loginTimeout: Infinity,
  capPause: false,
  validateAfter: Infinity,
  validationTimeout: 5 * SECOND,
};

const optionalTime = { kind: 'duration', default: 'unlimited', unlimited: true, positive: true } as const;
const flag = { kind: 'flag', default: 'false' } as const;

const common = (roundTrips: number, cpu: string, memory: string) =>
  ({
    maxAge: optionalTime,
    connectTimeout: optionalTime,
    heartbeat: optionalTime,
    heartbeatTimeout: { kind: 'duration', default: '20s', positive: true },
    roundTrips: { kind: 'count', default: String(roundTrips), max: 20 },
    cpu: { kind: 'duration', default: cpu },
    memory: { kind: 'size', default: memory },
  }) as const;

const pooled = (costs: ReturnType<typeof common>, callerCpu: string) =>
  ({
    arguments: {
      idle: { kind: 'duration', default: 'unlimited', unlimited: true },
      min: { kind: 'count', default: '0', max: 10_000 },
      streams: { kind: 'count', default: '1', positive: true, unlimited: true },
      ...costs,
      callerCpu: { kind: 'duration', default: callerCpu },
      hint: flag,
      closeOnError: flag,
      maxIdle: { kind: 'count', default: 'unlimited', positive: true, unlimited: true },
      single: flag,
      keepTrying: flag,
      loginTimeout: optionalTime,
      capPause: flag,
      validateAfter: { kind: 'duration', default: 'unlimited', unlimited: true },
      validationTimeout: { kind: 'duration', default: '5s', positive: true },
    },
    check: checkPooled,
  }) satisfies Partial<Variant>;

function checkPooled(connection: PooledConnection) {
  const { min, keepTrying, roundTrips, streams, single, loginTimeout } = connection;
  const validates = connection.validateAfter < Infinity;
  const needsHandshake = (min > 0 && 'min') || (keepTrying && 'keepTrying') || (validates && 'validateAfter');
  if (roundTrips === 0 && needsHandshake)
    return {
      expected: `at least one round trip when ${needsHandshake} is set`,
      hint: `remove ${needsHandshake}, because a connection without a handshake opens with its first request`,
    };
  if (validates && (streams > 1 || single))
    return {
      expected: 'streams=1 and single=false when validateAfter is set',
      hint: 'use heartbeat to test a connection that requests share',
    };
  if (single && min > 1)
    return { expected: 'a min of at most 1 when single is set', hint: 'lower min, or set single=false' };
  if (loginTimeout < Infinity && !keepTrying)
    return {
      expected: 'keepTrying=true when loginTimeout is set',
      hint: 'use connectTimeout to limit a handshake that belongs to a request',
    };
  return undefined;
}

const ofSessions = (costs: ReturnType<typeof common>, message: string) =>
  ({
    ...costs,
    roundTrips: { ...costs.roundTrips, min: 1 },
    message: { kind: 'duration', default: message },
    buffer: flag,
  }) as const;

export const CONNECTIONS: readonly Variant[] = [
  {
    name: 'none',
    about: 'A connection is always ready, and costs nothing.',
    example: 'none',
    arguments: {},
  },
  {
    name: 'tcp',
    about:
      'A request reuses the connection that was freed last, or opens a new one and waits for it. The handshake takes `roundTrips`, `cpu` at the server and `callerCpu` at the caller. The server holds `memory` and a slot for each connection. A connection carries `streams` requests at a time: 1 for HTTP/1.1, and more for HTTP/2. With `single=true`, further requests wait in order for a stream of the only connection to their node. The caller closes a freed connection if `maxIdle` others to that node are idle. It also closes one after the duration `idle` without a request, unless only `min` connections are left, and in the last tenth of `maxAge`. With `idle=0s`, each request has its own connection. With `hint=true`, the caller closes a connection 1 s before the idle timeout that the server announces. With `closeOnError=true`, it also closes one after an error response. If `connectTimeout` is set, it limits the handshake, and the policy’s `timeout` begins afterwards. With `keepTrying=true`, connections open in the background, one after another, and requests wait for any of them. `connectTimeout` then limits that wait, including the time in the queue of `limit`, and `loginTimeout` limits a handshake. A failed handshake is repeated after the pauses of `reconnect`, or else after 250 ms. With `capPause=true`, no pause is longer than `connectTimeout`. With `validateAfter`, the caller notices a closed connection only when it uses it, and first tests one that has been idle for longer. The test takes a round trip, or `validationTimeout` if the server is silent, even beyond `connectTimeout`. A ping is sent every `heartbeat`, and the connection breaks if the server stays silent for `heartbeatTimeout`.',
    example: 'tcp(idle=60s)',
    ...pooled(common(1, '90us', '8kB'), '0s'),
  },
  {
    name: 'tls',
    about: 'Like `tcp`, with the costs of TLS 1.3 and an RSA-2048 certificate.',
    example: 'tls(streams=100, maxAge=5m)',
    ...pooled(common(2, '1.6ms', '33kB'), '0s'),
  },
  {
    name: 'postgres',
    about:
      'Like `tcp`, with the costs of a PostgreSQL backend and of SCRAM authentication. At a pooler, the defaults of `cpu` and `memory` are the lower costs of that model.',
    example: 'postgres(idle=10m, min=2, maxAge=30m)',
    ...pooled(common(4, '7.9ms', '1.4MB'), '5.4ms'),
  },
  {
    name: 'websocket',
    about:
      'The connection of one session, for a client group with `sessions`. A message that the server pushes costs it the CPU time `message`. With `buffer=true`, an operation of a disconnected session waits for the connection until its timeout; otherwise it fails at once. The other arguments are as for `tcp`, but an attempt to connect ends after the policy’s `timeout` if `connectTimeout` is not set.',
    example: 'websocket(heartbeat=25s)',
    arguments: ofSessions(common(2, '220us', '6.4kB'), '14us'),
  },
  {
    name: 'websocket-tls',
    about: 'Like `websocket`, for a server that also terminates TLS.',
    example: 'websocket-tls',
    arguments: ofSessions(common(3, '1.7ms', '33kB'), '30us'),
  },
];

/** The value of `connection: postgres`, without arguments. */
export const POSTGRES_CONNECTION: PooledConnection = {
  ...FREE_CONNECTION,
  kind: 'postgres',
  roundTrips: 4,
  cpu: 7900 * MICROSECOND,
  memory: 1_400_000,
  callerCpu: 5400 * MICROSECOND,
};

/** Whether `heartbeatTimeout` differs from its default, although no pings are sent. */
export const lacksHeartbeat = (connection: Connection): boolean =>
  connection.kind !== 'none' &&
  connection.heartbeat === Infinity &&
  ![HEARTBEAT_TIMEOUT, Infinity].includes(connection.heartbeatTimeout);

export const isOfSessions = (connection: Connection): connection is SessionConnection =>
  connection.kind === 'websocket' || connection.kind === 'websocket-tls';

export const isPooled = (connection: Connection): connection is PooledConnection =>
  connection.kind !== 'none' && !isOfSessions(connection);

export const keepsTrying = (connection: Connection): boolean => isPooled(connection) && connection.keepTrying;

/** The arguments that depend on the protocol, and not on how a library uses its connections. */
const OF_PROTOCOL = ['kind', 'roundTrips', 'cpu', 'memory', 'callerCpu', 'message'];

/** The arguments that a connection of this kind takes over from a library's connections with another protocol. */
export function behaviourFor(kind: string, others: readonly { readonly kind: string }[]): object {
  const isAlike = (other: { readonly kind: string }) =>
    [isPooled, isOfSessions].some((is) => is(other as Connection) && is({ kind } as Connection));
  return Object.fromEntries(
    Object.entries(others.find(isAlike) ?? {}).filter(([name]) => !OF_PROTOCOL.includes(name)),
  );
}

/** The connection with the costs that it has at a node of this model. */
export function withCostsAt(model: AnyModel | undefined, connection: PooledConnection): PooledConnection {
  const own = model?.connectionCosts?.postgres;
  if (own === undefined || connection.kind !== 'postgres') return connection;
  const costOf = (cost: 'cpu' | 'memory') =>
    (connection[cost] === POSTGRES_CONNECTION[cost] ? own : connection)[cost];
  return { ...connection, cpu: costOf('cpu'), memory: costOf('memory') };
}
