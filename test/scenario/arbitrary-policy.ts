/** Generators of call policies, and of the numbers that they contain. */
import * as fc from 'fast-check';
import type { Policy } from '../../src/model/index.js';

export const ns = fc
  .oneof(fc.integer({ min: 1, max: 1000 }), fc.integer({ min: 1, max: 9e12 }))
  .chain((n) => fc.constantFrom(1, 1e3, 1e6, 1e9).map((unit) => Math.min(n * unit, 9e15)));
const positive = ns.filter((n) => n > 0);
const count = fc.integer({ min: 1, max: 1e6 });
const part = fc.integer({ min: 1, max: 100 }).map((percent) => percent / 100);
const none = fc.constant({ kind: 'none' } as const);
const growth = { base: positive, cap: positive, factor: count };
const breakerOptions = {
  open: positive,
  probes: count,
  slow: fc.oneof(positive, fc.constant(Infinity)),
  timeouts: fc.boolean(),
  tolerate: part,
  wait: fc.boolean(),
  late: fc.constantFrom('ignored', 'counted', 'probes'),
  full: fc.boolean(),
};

const few = fc.integer({ min: 1, max: 10_000 });
const aboveHedge = positive.map((time) => Math.max(time, 10_001));
const pool = fc.oneof(
  none,
  fc.record({
    kind: fc.constant('pool'),
    size: count,
    queueLimit: few,
    queueTimeout: positive,
    order: fc.constantFrom('fifo', 'lifo', 'random'),
  }),
);

const orNever = fc.oneof(positive, fc.constant(Infinity));
const anyConnection = {
  maxAge: orNever,
  connectTimeout: orNever,
  heartbeat: orNever,
  heartbeatTimeout: positive,
  roundTrips: fc.integer({ min: 1, max: 20 }),
  cpu: ns,
  memory: count,
};

/** Without a heartbeat, another `heartbeatTimeout` than the default is refused. */
const withValidHeartbeat = <T extends { heartbeat: number; heartbeatTimeout: number }>(connection: T): T =>
  connection.heartbeat === Infinity ? { ...connection, heartbeatTimeout: 20e9 } : connection;

const pooledConnection = fc
  .record({
    kind: fc.constantFrom('tcp', 'tls', 'postgres'),
    ...anyConnection,
    idle: fc.oneof(orNever, fc.constant(0)),
    min: fc.nat(100),
    streams: fc.oneof(few, fc.constant(Infinity)),
    callerCpu: ns,
    hint: fc.boolean(),
    closeOnError: fc.boolean(),
    maxIdle: fc.oneof(few, fc.constant(Infinity)),
    single: fc.boolean(),
    keepTrying: fc.boolean(),
    loginTimeout: orNever,
    capPause: fc.boolean(),
    validateAfter: orNever,
    validationTimeout: positive,
  })
  // Removes the combinations that are refused.
  .map((each) => ({
    ...each,
    ...(each.single && { min: Math.min(each.min, 1) }),
    ...(each.validateAfter < Infinity && { streams: 1, single: false }),
    ...(!each.keepTrying && { loginTimeout: Infinity }),
  }))
  .map(withValidHeartbeat);

const cappedExponential = fc.record({
  kind: fc.constant('capped-exponential'),
  ...growth,
  jitter: part,
  extra: part,
});

/** Generates what a client group with sessions adds to its policy. */
export const ofSessions = fc.record({
  sessions: fc.record({ count, rampUp: fc.oneof(ns, fc.constant(0)) }),
  connection: fc
    .record({
      kind: fc.constantFrom('websocket', 'websocket-tls'),
      ...anyConnection,
      message: ns,
      buffer: fc.boolean(),
    })
    .map(withValidHeartbeat),
  reconnect: fc.oneof(none, cappedExponential),
});

/** Generates the key `connections` of a node group. */
export const serverConnections = fc.record({
  max: count,
  idle: positive,
  keepAliveHint: fc.boolean(),
  drain: ns,
});

const anyPolicy: fc.Arbitrary<Policy> = fc.record(
  {
    like: fc.constant('none'),
    pushback: fc.record({ kind: fc.constant('at-least'), extra: ns }),
    pace: fc.oneof(none, fc.record({ kind: fc.constant('cubic'), keep: part, growth: part })),
    eject: none,
    reconnect: fc.oneof(none, fc.record({ kind: fc.constant('linear'), base: positive })),
    timeout: aboveHedge,
    deadline: fc.oneof(aboveHedge, fc.constant(Infinity)),
    passDeadline: fc.boolean(),
    // With one attempt, a retry rule, a backoff or a budget cannot be written.
    attempts: fc.oneof(
      count.map((retries) => retries + 1),
      fc.constant(Infinity),
    ),
    retry: fc.constantFrom('any', 'safe', 'failed'),
    backoff: fc.oneof(
      none,
      fc.record({ kind: fc.constant('constant'), base: positive }),
      fc.record({ kind: fc.constant('decorrelated'), base: positive, cap: positive }),
      fc.record({ kind: fc.constant('exponential'), ...growth, jitter: part, extra: part, noise: ns }),
      cappedExponential,
      fc.record({ kind: fc.constant('full-jitter'), ...growth, throttled: positive, step: positive }),
    ),
    budget: fc.oneof(
      none,
      fc.record({ kind: fc.constant('share'), share: part, saved: count }),
      fc.record({
        kind: fc.constant('tokens'),
        tokens: count,
        retry: count,
        timeout: count,
        refund: fc.nat(9),
        throttled: count,
      }),
    ),
    hedge: fc.oneof(
      none,
      fc.record({ kind: fc.constant('after'), delay: few, max: few, onFailure: fc.constant(false) }),
      fc.record({ kind: fc.constant('percentile'), quantile: part, last: count, max: few }),
    ),
    cancel: fc.constantFrom('never', 'on-answer', 'on-start'),
    breaker: fc.oneof(
      none,
      fc.record({ kind: fc.constant('failures'), inRow: count, ...breakerOptions }),
      fc
        .record({
          kind: fc.constant('share'),
          share: part,
          last: fc.oneof(count, fc.constant(100)),
          within: positive,
          min: fc.oneof(count, fc.constant(10)),
          window: fc.constantFrom('exact', 'rolling', 'sampled'),
          buckets: few,
          ...breakerOptions,
        })
        // Adjusts the settings so that the breaker can open.
        .map((each) => ({
          ...each,
          ...(each.window === 'exact'
            ? { min: Math.min(each.min, each.last) }
            : { last: Infinity, share: Math.min(each.share, 0.99) }),
          ...(each.window !== 'rolling' && { buckets: 10 }),
        })),
    ),
    limit: pool,
    keyLimit: pool,
    connection: fc.oneof(none, pooledConnection),
    balance: fc.oneof(
      fc.record({
        kind: fc.constantFrom('sticky', 'pinned', 'random', 'round-robin', 'least-connections', 'hash'),
      }),
      fc.record({ kind: fc.constant('weighted'), weights: fc.array(count, { minLength: 1, maxLength: 4 }) }),
      fc.record({ kind: fc.constant('power-of-d'), of: few }),
      fc.record({ kind: fc.constant('peak-ewma'), decay: positive }),
    ),
    fallback: fc.oneof(
      none,
      fc.record({ kind: fc.constant('value'), value: fc.constantFrom(null, 3, true, 'old news') }),
      fc.constant({ kind: 'call', group: 'db' }),
    ),
    idempotencyKeys: fc.boolean(),
  },
  { noNullPrototype: true },
) as fc.Arbitrary<Policy>;

/** Generates any call policy that a scenario file can express. A `min` above the size of the pool is refused. */
export const policy = anyPolicy.map((each): Policy => {
  const { connection, limit } = each;
  return 'min' in connection && limit.kind === 'pool'
    ? { ...each, connection: { ...connection, min: Math.min(connection.min, limit.size) } }
    : each;
});
