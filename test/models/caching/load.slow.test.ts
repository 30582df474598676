/** Tests the load that reaches the backing store with stampedes, shards, replicas and restarts. */
import { describe, expect, test } from 'vitest';
import { ALGORITHMS } from '../../../models/kit/partitioners/index.js';
import { every, type Parts, parsed, run } from './rig.js';

const taking = (time: string) => ({ model: 'service', params: { operations: [`wait ${time}`] } });
const fetches = (parts: Parts) => run({ db: taking('100ms'), ...parts }).arrivalsAt('db')[0]!;

describe.each(['server', 'program', 'aside'] as const)('%s', (place) => {
  const reads = every(1, 1000, 1050);

  test('50 concurrent misses cause 50 fetches, or one with a lock', () => {
    expect(['none', 'lock'].map((stampede) => fetches({ place, reads, params: { stampede } }))).toEqual([
      50, 1,
    ]);
  });

  test('a lock that is shorter than the fetch saves nothing', () => {
    expect(fetches({ place, reads, params: { stampede: 'lock', lockTimeout: '20ms' } })).toBe(50);
  });
});

test.each(['server', 'program'] as const)(
  '%s: with single flight all readers wait for one fetch, and with refresh-ahead no reader waits',
  (place) => {
    const shared = run({
      place,
      db: taking('100ms'),
      reads: [1000, 1050],
      params: { stampede: 'single-flight' },
    });
    expect([shared.arrivalsAt('db'), shared.total('fetch'), shared.total('wait')]).toEqual([
      [1],
      1,
      (102 + 52) * 1e6,
    ]);
    const ahead = run({
      place,
      db: taking('100ms'),
      reads: [0, ...every(10, 200, 1500)],
      params: { ttl: '1s', refreshAhead: '200ms' },
    });
    expect([ahead.arrivalsAt('db'), ahead.total('fetch'), ahead.total('hit')]).toEqual([[2], 2, 130]);
  },
);

// Vattani et al., VLDB 2015. The fetch took 100 ms and the entry expires in 100 ms. The tolerance is 4 standard deviations.
test.each([1, 2])('XFetch misses with probability exp(-left / (took * beta)), beta %d', (beta) => {
  const reads = [0, ...Array<number>(1000).fill(1000)];
  const early =
    fetches({
      place: 'program',
      db: taking('98ms'),
      reads,
      params: { ttl: '1s', stampede: 'xfetch', beta },
    }) - 1;
  expect(Math.abs(early - 1000 * Math.exp(-1 / beta))).toBeLessThan(62);
});

const many = {
  db: taking('1ms'),
  count: 4,
  reads: every(10, 0, 4000),
  reader: { keys: 'uniform(20)', balance: 'random' },
};

test.each(ALGORITHMS.map(({ name }) => name))(
  '%s: each key is fetched once, whichever node gets the request',
  (partitioner) => {
    const { arrivalsAt } = run({ ...many, params: { partitioner } });
    expect(arrivalsAt('db')).toEqual([20]);
    expect(arrivalsAt('cache').filter((each) => each > 0).length).toBeGreaterThan(1);
  },
);

test('without a partitioner, each node fetches for itself', () => {
  expect(fetches({ ...many, params: { partitioner: 'none' } })).toBeGreaterThan(70);
});

test('a node restarts cold, unless it warms up from a replica; a replica serves while it is down', () => {
  const reader = { ...many.reader, balance: 'by-key', attempts: 2 };
  const crash = { at: '2009ms', crash: 'cache/1' };
  const restarted = (params: object) =>
    fetches({ ...many, reader, params, faults: [{ ...crash, for: '1ms' }] });
  expect(restarted({ replicas: 2 })).toBeGreaterThan(20);
  expect(restarted({ replicas: 2, warmFor: '1min' })).toBe(20);
  const down = (params: object) => run({ ...many, reader, params, faults: [crash] });
  expect(down({}).values).toContain('fail');
  for (const leases of [false, true]) {
    const { values, arrivalsAt } = down({ replicas: 2, leases });
    expect([new Set(values), arrivalsAt('db')]).toEqual([new Set([null]), [20]]);
  }
});

test.each([
  [{ place: 'aside', params: { writePolicy: 'behind' } }, 'no backing store'],
  [{ params: { upstream: 'cache' } }, 'than the cache itself'],
  [{ db: { model: 'messaging/queue' }, params: { writePolicy: 'behind' } }, 'upstream is a queue'],
  [
    { db: { model: 'messaging/queue' }, params: { invalidation: 'versioned-keys' } },
    'cannot store the versions',
  ],
  [{ params: { eventLoss: '1%' } }, 'invalidation: event; otherwise'],
  [{ params: { stampede: 'xfetch' } }, 'entries never expire'],
  [{ params: { replicas: 2, warmFor: '1s', leases: true } }, 'because leases is true'],
] as const)('%j is refused', (parts, problem) => {
  expect(JSON.stringify(parsed(parts))).toContain(problem);
});
