/** Features of the queue that the measurements of real brokers do not cover. */
import { expect, test } from 'vitest';
import { burst, experiment } from './rig.js';

const hold = { does: 'hold' } as const;

test('a FIFO group waits for its failing message, and other groups go on', () => {
  const on = (ordering: string) =>
    experiment({
      params: { ordering, backoff: '100ms' },
      publish: [{ at: 1, count: 9, keys: 'uniform(2)' }],
      consumers: { x: { does: 'fail-once' } },
    }).events('x');
  const isSorted = (events: ReturnType<typeof on>) =>
    events.every(({ message }, i) => i === 0 || message >= events[i - 1]!.message);
  const byKey = (ordering: string) =>
    ['0', '1'].map((of) => isSorted(on(ordering).filter(({ key }) => key === of)));
  expect([byKey('key'), byKey('none'), isSorted(on('key'))]).toEqual([[true, true], [false, false], false]);
});

test('priorities and delays by operation', () => {
  const { order, times } = experiment({
    params: { priorities: ['b'], deliveryDelay: { c: '2s', other: '0s' } },
    publish: ['c', 'a', 'b'].map((f) => ({ at: 1, count: 1, f })),
    consumers: { x: { from: 2 } },
  });
  expect([order(), times()]).toEqual(['3 2 1', [2, 2, 3]]);
});

test.each([
  ['drop-head', '1..6', '1 5 6'],
  ['drop-new', '1..6', '1..3'],
  ['reject-publish', '1..3', '1..3'],
  ['block', '1..6', '1..6'],
])('a slow subscriber with %s: the fast one gets %s, it gets %s', (overflow, ...orders) => {
  const { order, times } = experiment({
    params: { consumers: [], subscribers: ['fast', 'slow'], queueLimit: 2, overflow },
    publish: burst(6),
    consumers: { fast: {}, slow: { prefetch: 1, takes: 0.2 } },
  });
  expect(['fast', 'slow'].map(order)).toEqual(orders);
  expect(times('fast').at(-1)).toBe(overflow === 'block' ? 0.7 : 0.1);
});

test('copyPer sends one copy to each group or to each node', () => {
  const count = (copyPer: string) =>
    experiment({
      params: { subscribers: 'many', copyPer },
      nodes: { many: { model: 'service', count: 11 } },
      publish: burst(2),
    }).events('delivered').length;
  expect(['group', 'node'].map(count)).toEqual([2, 22]);
});

test('random dispatch is balanced but not round-robin', () => {
  const { events } = experiment({
    params: { dispatch: 'random', ack: 'auto' },
    publish: burst(300),
    consumers: { x: {}, y: {}, z: {} },
  });
  const repeats = events('delivered').filter(({ node }, i, all) => node === all[i - 1]?.node);
  // Each is binomial with mean 100 and deviation 8.2.
  for (const { length } of [repeats, ...['x', 'y', 'z'].map(events)])
    expect(Math.abs(length - 100)).toBeLessThan(25);
});

test('a single active consumer that cancels blocks the next one until its channel closes (RabbitMQ 3.10.8)', () => {
  const requestAt = (at: string, f: string) => ({ at, request: 'q', f, nodes: 'x' });
  const { order, times } = experiment({
    params: { dispatch: 'single-active' },
    publish: burst(20),
    consumers: { x: { ...hold, prefetch: 5 }, y: {} },
    faults: [requestAt('1s', 'cancel-consumer'), requestAt('2s', 'close-channel')],
  });
  expect([order('y'), times('y')[0]]).toEqual(['1*..5* 6..20', 2]);
});

test('heartbeats disconnect a paused consumer, which comes back afterwards', () => {
  const { times } = experiment({
    params: { heartbeatTimeout: '1s' },
    publish: [...burst(1), ...burst(2, 3.5)],
    consumers: { x: hold, y: {} },
    faults: [{ at: '0.9s', for: '2s', pause: 'x' }],
  });
  expect(['x', 'y'].map(times)).toEqual([
    [0.1, 3.5],
    [2, 3.5],
  ]);
});

test('a restart keeps synced messages, and confirm: memory can lose confirmed ones', () => {
  const faults = [{ at: '1.0015s', for: '1s', crash: 'q', disk: 'lose' }];
  const on = (confirm: string) =>
    ['confirmed', 'x'].map(
      experiment({
        params: { confirm },
        publish: [...burst(1), ...burst(1, 1)],
        consumers: { x: { from: 3 } },
        faults,
      }).order,
    );
  expect(['mirrors', 'memory'].map(on)).toEqual([
    ['1', '1'],
    ['1 2', '1*'],
  ]);
});

test('a dead letter waits for its queue, or is lost as in RabbitMQ', () => {
  const faults = [{ at: '0s', for: '3s', crash: 'dead' }];
  const on = (like: string) =>
    experiment({
      like,
      params: { ttl: '0s', deadLetters: 'dead' },
      publish: burst(1),
      faults,
      lasts: 5,
    }).order('dead');
  expect(['none', 'rabbitmq'].map(on)).toEqual(['1', '']);
});

test.each([
  [{ prefetchByGroup: [1, 2] }, 'one number for each group'],
  [{ onDisconnect: 'wait', visibilityTimeout: 'unlimited' }, 'would never be redelivered'],
  [{ like: 'bullmq', visibilityTimeout: '1s' }, 'less than visibilityTimeout'],
  [{ like: 'rabbitmq', replication: 'raft' }, 'rabbitmq-quorum@4.4'],
  [{ subscribers: 'x', prefetchByGroup: [] }, 'no group listed twice'],
])('%j is refused', (params, problem) => {
  expect(() => experiment({ params, publish: burst(1), consumers: { x: {} } })).toThrow(problem);
});
