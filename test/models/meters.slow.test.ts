/** Every built-in resource reports the rates, queue length and utilisation that arithmetic gives for a constant load. */
import { describe, expect, test } from 'vitest';
import { metered } from '../support/metered.js';

/** 100 requests a second to `front`, measured from 2 s to 10 s. */
const system = (
  nodes: string,
  clients = 'operations: { write: 100% }',
  rest = 'network: { latency: 0ms }',
) => `
name: Meters
duration: 10s
warmUp: 2s
nodes: { ${nodes} }
clients:
  users: { target: front, arrivals: constant(100/s), history: false, balance: round-robin, ${clients} }
${rest}`;

const waits = (time: string, more = '') =>
  `{ model: service, params: { operations: [ wait ${time} ] }, ${more} }`;

/** Within 2 %, or 0.001 of zero. */
function expectNear(actual: object | undefined, expected: Readonly<Record<string, number>>): void {
  for (const [name, value] of Object.entries(expected)) {
    const found = (actual as Record<string, number> | undefined)?.[name];
    expect(Math.abs(found! - value), `${name} is ${found}, not ${value}`).toBeLessThan(0.02 * value + 0.001);
  }
}

describe('call policies', () => {
  const calling = (limit: string, count = 1) =>
    metered(
      system(`front: { model: service, count: ${count}, params: { operations: [ call db ] }, calls: { db: { limit: '${limit}' } } },
        db: ${waits('45ms')}`),
    );

  test('each node has its own pool', () =>
    expectNear(calling('pool(10)', 2)['front connections to db'], {
      completed: 100,
      utilisation: 0.225,
      waiting: 0,
    }));

  test('a full pool has a queue and rejects the rest', () => {
    const pool = calling('pool(2, queueLimit=20)')['front connections to db']!;
    expectNear(pool, {
      offered: 100,
      completed: 2 / 0.045,
      rejected: 100 - 2 / 0.045,
      utilisation: 1,
      waiting: 19.8,
    });
  });

  test('an adaptive limit reports the share of its present size', () =>
    expectNear(calling('aimd(initial=1, min=1, max=6)')['front concurrency limit to db'], {
      completed: 100,
      utilisation: 0.75,
    }));

  test('clients report their pools too', () => {
    const found = metered(system(`front: ${waits('45ms')}`, 'operations: { get: 100% }, limit: pool(9)'));
    expectNear(found['users connections to front'], { capacity: 9, utilisation: 0.5 });
  });
});

describe('the rate limit of a gateway', () => {
  const limit = (params: string, count = 1) =>
    metered(
      system(
        `front: { model: traffic/gateway, count: ${count}, params: { upstream: api, ${params} } },
        api: ${waits('1ms')}, counters: { model: traffic/limiter-store }`,
        'operations: { get: 100% }, keys: scan(4)',
      ),
    )['front rate limit'];

  test('rejects what is above it', () =>
    expectNear(limit('limit: 40, burst: 2'), { offered: 100, completed: 40, rejected: 60, utilisation: 1 }));
  test('applies to each key', () => expectNear(limit('limit: 100, limitPer: key'), { utilisation: 0.25 }));
  test('applies to each node', () => expectNear(limit('limit: 200', 2), { utilisation: 0.25 }));
  test('can be divided', () => expectNear(limit('limit: 200, divide: true', 2), { utilisation: 0.5 }));
  test('is shared through a store', () =>
    expectNear(limit('limit: 200, limiterStore: counters', 2), { utilisation: 0.5 }));
  test('is not reported as a resource if it is unlimited', () =>
    expect(limit('limit: unlimited')).toBeUndefined());
});

describe('the connection slots of a balancer', () => {
  const slots = (params: string) =>
    metered(
      system(
        `front: { model: traffic/load-balancer, params: { upstream: api, ${params} } }, api: ${waits('45ms', 'count: 2')}`,
        'operations: { get: 100% }, keys: uniform(1)',
      ),
    )['front connection slots'];

  test('add up over the servers', () =>
    expectNear(slots('maxConnections: 5'), { capacity: 10, completed: 100, utilisation: 0.45, waiting: 0 }));
  test('are those of the busiest server under a hash', () =>
    expectNear(slots('maxConnections: 5, balance: hash'), { capacity: 5, utilisation: 0.9 }));
  test('have a queue and reject the rest', () =>
    expectNear(slots('maxConnections: 1, queueLimit: 20'), {
      offered: 100,
      completed: 2 / 0.045,
      rejected: 100 - 2 / 0.045,
      utilisation: 1,
      waiting: 19.8,
    }));
});

describe('row locks', () => {
  const locks = (keys: number, roundTrip: string) =>
    metered(
      system(
        `front: { model: transactions/store, params: { service: 0ms, roundTrip: ${roundTrip}, waitTimeout: 60s }, disk: { sync: 0ms } }`,
        `transactions: { buy: 'exactly(add(x))' }, keys: scan(${keys}), timeout: 60s, attempts: 1`,
      ),
    )['front row locks'];

  test('are as busy as the busiest row', () =>
    expectNear(locks(2, '8ms'), { offered: 100, completed: 100, utilisation: 0.4, waiting: 0 }));
  // The queue grows by 50 each second, so its mean length from 2 s to 10 s is 300.
  test('count the transactions that wait', () =>
    expectNear(locks(1, '20ms'), { offered: 100, completed: 50, utilisation: 1, waiting: 300 }));
});

describe('the queue of a broker', () => {
  const broker = (params: string, time = '20ms', count = 1) =>
    metered(
      system(
        `front: { model: messaging/queue, count: ${count}, params: { ${params} }, disk: { sync: 0ms } }, a: ${waits(time)}, b: ${waits(time)}`,
      ),
    );

  test('grows by the excess over the capacity of the consumers', () => {
    const found = broker('consumers: a, prefetch: 1');
    expectNear(found['front queue'], { offered: 100, completed: 50, waiting: 300 });
    expectNear(found['front consumer slots'], { capacity: 1, utilisation: 1 });
  });
  test('is counted once with three replicas', () =>
    expectNear(broker('consumers: a, prefetch: 1, replication: raft', '100ms', 3)['front queue'], {
      offered: 100,
      completed: 10,
      waiting: 540,
    }));
  test('has a copy for each subscription', () => {
    const found = broker('subscribers: [a, b], prefetch: 4');
    expectNear(found['front queue'], { offered: 200, completed: 200, waiting: 0 });
    expectNear(found['front consumer slots'], { capacity: 4, utilisation: 0.5 });
  });
  test.each([
    'ttl: 500ms',
    ...['drop-head', 'reject-publish', 'reject-publish-dlx'].map((how) => `queueLimit: 9, overflow: ${how}`),
  ])('rejects the rest with %s', (params) =>
    expectNear(broker(`consumers: a, prefetch: 1, ${params}`)['front queue'], {
      offered: 100,
      completed: 50,
      rejected: 50,
    }),
  );
  test('leaves out delayed messages', () =>
    expectNear(broker('consumers: a, deliveryDelay: 1min')['front queue'], { offered: 100, waiting: 0 }));
  test('is not reported as a resource without consumers', () =>
    expect(broker('')['front queue']).toBeUndefined());
});

test('the utilisation of an outbox is the fill level of its batches, and its backlog grows under overload', () => {
  const outbox = (batch: number) =>
    metered(
      system(
        `front: { model: database, params: { outbox: poll, upstream: a, pollEvery: 90ms, maxBatch: ${batch} } }, a: ${waits('10ms')}`,
        'operations: { write: 100% }, keys: scan(1000)',
      ),
    )['front outbox'];
  expectNear(outbox(40), { offered: 100, completed: 100, utilisation: 0.25 });
  expectNear(outbox(5), { offered: 100, completed: 50, utilisation: 1, waiting: 303 });
});

test('a write-behind buffer has the flushes that are due, not the writes that wait for flushAfter', () => {
  const found = metered(
    system(
      `front: { model: caching/cache, params: { upstream: db, writePolicy: behind, flushAfter: 1s } }, db: ${waits('50ms')}`,
      'operations: { write: 100% }, keys: scan(1000)',
    ),
  );
  expectNear(found['front write-behind buffer'], { offered: 100, completed: 100, waiting: 5 });
});

describe.each([
  { model: 'consensus/raft', streams: 2 },
  { model: 'replication/leader-follower', streams: 2 },
  { model: 'replication/multi-leader', streams: 2 },
  { model: 'replication/chain', streams: 1 },
])('replication of $model', ({ model, streams }) => {
  const replication = (rest: string) =>
    metered(system(`front: { model: ${model}, count: ${streams === 1 ? 4 : 3} }`, undefined, rest))[
      'front replication'
    ]!;

  test('passes each write to each stream, and has those of one round trip in flight', () => {
    const found = replication('network: { latency: 10ms }');
    expectNear(found, { offered: 100 * streams, completed: 100 * streams });
    // The chain has two hops. A sample may be off by one entry for each stream.
    expect(Math.abs(found.waiting - 4)).toBeLessThanOrEqual(2);
  });

  test('has no backlog for a follower that is permanently down', () =>
    expect(replication('faults: [ { at: 200ms, crash: front/3 } ]').waiting).toBeLessThan(2));
});

test('the backlog of a follower grows if its link is too slow', () => {
  const found = metered(
    system(
      'front: { model: replication/leader-follower, count: 2, params: { replication: async, heartbeat: 100ms } }',
      undefined,
      'network: { latency: 0ms, links: [ { from: front/1, to: front/2, bandwidth: 6720B/s } ] }',
    ),
  );
  // 100 entries of 128 bytes and 10 heartbeats of 64 bytes a second are twice the bandwidth.
  expectNear(found['front replication'], { offered: 100, completed: 50, waiting: 300 });
});

test('a disk is a resource, unless its syncs are group commits', () => {
  const found = metered(
    system(`front: { model: database, params: { outbox: cdc, upstream: view }, disk: { sync: 4ms } },
      view: { model: messaging/read-model, params: { upstream: front }, disk: { sync: 4ms } }`),
  );
  expectNear(found['view disk'], { offered: 100, completed: 100, utilisation: 0.4 });
  expect(found['front disk']).toBeUndefined();
});

test('a link with a bandwidth queues what it cannot carry', () => {
  const link = (bandwidth: string) =>
    metered(
      system(`front: ${waits('0ms')}`, undefined, `network: { latency: 0ms, bandwidth: ${bandwidth} }`),
    )['users link to front'];
  // A request has 256 bytes.
  expectNear(link('102400B/s'), { offered: 100, completed: 100, utilisation: 0.25, waiting: 0 });
  // Under processor sharing, the backlog grows at the rate g = 100 (1 - exp(-g / 50)) (Jean-Marie & Robert, 1994).
  expectNear(link('12800B/s'), { offered: 100, completed: 100 - 79.7, utilisation: 1, waiting: 6 * 79.7 });
});
