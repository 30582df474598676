/**
 * The processor time of replication, against etcd 3.5.16, PostgreSQL 18.6 and Valkey 9.1.0.
 *
 * The programs were measured in January 2027 on loopback, with closed loops and values of 100 bytes. Ratios of processor
 * time have a tolerance of 30 %, and writes per sync one of a factor of 2. The times below are the shares in
 * docs/components/replication.md, which were derived from these rows. The test shows that one set fits all rows of
 * a program. The exception is the size of etcd's batches with 128 puts in flight, which the model does not limit.
 */
import { describe, expect, test } from 'vitest';
import { nodesIn } from '../../../src/analysis/metrics/of-record.js';
import { measuredPeriod } from '../../../src/analysis/record/grid.js';
import { estimated } from '../../generator/estimated.js';
import { evaluated } from '../../support/evaluated.js';
import { metered } from '../../support/metered.js';
import { parsed, resultOf } from '../../support/queues.js';

interface Store {
  readonly model: string;
  readonly params: object;
  readonly disk: { readonly sync: string };
}

const costs = (...us: number[]) =>
  Object.fromEntries(
    ['service', 'servicePerSync', 'servicePerReplica', 'replicaService'].map((name, i) => [
      name,
      `${us[i]}us`,
    ]),
  );
const changed = (store: Store, params: object): Store => ({
  ...store,
  params: { ...store.params, ...params },
});

const ETCD: Store = {
  model: 'consensus/raft',
  params: { ...costs(120, 880, 220, 30), cores: 2, heartbeat: '100ms' },
  disk: { sync: 'uniform(3ms, 30ms)' },
};
const POSTGRESQL: Store = {
  model: 'database',
  params: { ...costs(300, 700, 340, 7), cores: 2 },
  disk: { sync: 'uniform(1ms, 5ms)' },
};
const VALKEY: Store = {
  model: 'replication/leader-follower',
  params: { ...costs(150, 850, 400, 25), cores: 1, replication: 'async' },
  disk: { sync: '0ms' },
};

const textOf = (store: Store, count: number, app: object, more = {}) =>
  JSON.stringify({
    duration: '3s',
    warmUp: '1s',
    network: { latency: '50us' },
    nodes: { db: { ...store, count } },
    clients: {
      app: {
        target: 'db',
        operations: { write: '100%' },
        balance: 'primary',
        from: '0.7s',
        history: false,
        ...app,
      },
    },
    ...more,
  });

/** The processor time per operation at the leader and at a follower, in ms. */
function cpu(store: Store, count: number, clients: number, f = 'write') {
  const app = { count: clients, arrivals: 'closed(think=1us)', operations: { [f]: '100%' } };
  const { record, metrics, evaluations } = evaluated(
    textOf(store, count, app, { expect: ['throughput(app) > 1/s'] }),
  );
  const operations = 2 * evaluations[0]!.value!;
  const [leader, follower = 0] = nodesIn(record.timeSeries, 'db', 'cores', measuredPeriod(metrics))
    .map(({ busy }) => busy / 1e6 / operations)
    .sort((a, b) => b - a);
  return { leader: leader!, follower };
}

function expectRatio(simulated: number, measured: number) {
  expect(Math.abs(simulated / measured - 1)).toBeLessThan(0.3);
}

/** `batches` is the time per write that remains after the costs of single writes, in units of the cost of a batch. */
function expectWritesPerSync(batches: number, measured: number) {
  expect(Math.abs(Math.log2(batches * measured))).toBeLessThan(1);
}

describe('etcd 3.5.16', () => {
  test('a put costs the leader and the followers less with 128 in flight than with one', () => {
    const [one, many] = [cpu(ETCD, 3, 1), cpu(ETCD, 3, 128)];
    expectRatio(one.leader / cpu(ETCD, 1, 1).leader, 1.43);
    expectRatio(many.leader / cpu(ETCD, 1, 128).leader, 1.2);
    expectRatio(one.follower / one.leader, 0.55);
    expectRatio(many.follower / many.leader, 0.39);
    expectRatio(one.leader / many.leader, 9.3);
    expectWritesPerSync((one.leader - 0.12) / 1.32, 1);
  });

  test('a linearizable read also costs the followers', () => {
    const read = (reads: string) => cpu(changed(ETCD, { reads, service: '400us' }), 3, 1, 'read');
    const { leader, follower } = read('read-index');
    expectRatio(leader / read('stale').leader, 2.1);
    expectRatio(follower / leader, 0.28);
  });
});

describe('PostgreSQL 18.6', () => {
  test.each([
    [1, 1.34, 2.35, 0.78, 1],
    [16, 1.08, 1.32, 0.23, 5.1],
  ])('standbys cost the primary and themselves, with %i clients', (clients, one, four, standby, perSync) => {
    const base = cpu(POSTGRESQL, 1, clients).leader;
    const { leader, follower } = cpu(POSTGRESQL, 5, clients);
    expectRatio(cpu(POSTGRESQL, 2, clients).leader / base, one);
    expectRatio(leader / base, four);
    expectRatio(follower / base, standby);
    expectWritesPerSync((base - 0.3) / 0.7, perSync);
  });

  test('with 100 rows per commit, the standbys cost relatively less', () => {
    const bulk = changed(POSTGRESQL, { service: '1.5ms', replicaService: '700us' });
    const base = cpu(bulk, 1, 1).leader;
    const { leader, follower } = cpu(bulk, 5, 1);
    expectRatio(leader / base, 1.62);
    expectRatio(follower / base, 0.66);
  });
});

test.each([
  [1, 2.6, 0.35],
  [50, 1.1, 0.23],
])('Valkey 9.1.0 forms batches without a disk, with %i clients', (clients, primary, replica) => {
  const { leader, follower } = cpu(VALKEY, 5, clients);
  expectRatio(leader / cpu(VALKEY, 1, clients).leader, primary);
  expectRatio(follower / leader, replica);
});

describe.each([ETCD, POSTGRESQL, VALKEY])('$model', (store) => {
  test('without the costs, replicas are free', () => {
    expect(cpu(changed(store, costs(1000, 0, 0, 0)), 5, 1)).toEqual({
      leader: expect.closeTo(1, 1),
      follower: 0,
    });
  });

  test('the costs do not grow with a slow query', () => {
    expect(cpu(changed(store, { service: '30ms' }), 5, 1).leader).toBeLessThan(35);
  });

  test.each([100, 400, 2000])(
    'the estimate is within 15 percent of a run at %i writes per second',
    (rate) => {
      const text = textOf(store, 5, { arrivals: `poisson(${rate}/s)` }, { duration: `${1 + 4000 / rate}s` });
      const { utilisation } = estimated(text).resources.find(({ resource }) => resource === 'cores')!;
      expect(Math.abs(utilisation! / metered(text)['db cores']!.utilisation! - 1)).toBeLessThan(0.15);
    },
  );

  test('batches alone do not overload the estimate, but requests do', () => {
    const utilisationAt = (rate: number) =>
      estimated(textOf(store, 5, { arrivals: `poisson(${rate}/s)` })).resources.find(
        ({ resource }) => resource === 'cores',
      )!.utilisation;
    expect(utilisationAt(6000)).toBeLessThan(1);
    expect(utilisationAt(18_000)).toBeGreaterThan(1);
  });
});

test.each([
  [2000, 'pass'],
  [7000, 'fail'],
])(
  'a core that is always busy with batches at %i writes per second gives the verdict %s',
  (rate, verdict) => {
    const more = { duration: '6s', expect: ['p99(app) < 30ms'] };
    const text = textOf(VALKEY, 2, { arrivals: `poisson(${rate}/s)`, from: '0s' }, more);
    expect(metered(text)['db cores']!.utilisation).toBeGreaterThan(0.97);
    expect(resultOf(parsed(text), 3).verdict).toBe(verdict);
  },
);

test.each(['none', 'etcd'])(
  'the estimate of a write to Raft with like: %s is within a tenth of a run',
  (like) => {
    const params = { ...costs(100, 1000, 1000, 0), cores: 2, like };
    const store = { model: 'consensus/raft', params, disk: { sync: '2ms' } };
    const more = { duration: '20s', warmUp: '4s', expect: ['mean(app) < 1s'] };
    const text = textOf(store, 5, { arrivals: 'constant(10/s)', from: '3s' }, more);
    const ratio = (1e9 * estimated(text).clients[0]!.latency_s) / evaluated(text).evaluations[0]!.value!;
    expect(Math.abs(ratio - 1)).toBeLessThan(0.1);
  },
);

test.each([
  ['write', 'round-robin'],
  ['read', 'round-robin'],
  ['write', 'primary'],
])('the estimate of a %s to etcd with the balance %s counts the way through a follower', (f, balance) => {
  const store = { model: 'consensus/raft', params: { like: 'etcd@3.5' }, disk: { sync: '0ms' } };
  const more = { duration: '20s', warmUp: '4s', network: { latency: '1ms' }, expect: ['mean(app) < 1s'] };
  const app = { arrivals: 'constant(10/s)', from: '3s', operations: { [f]: '100%' }, balance };
  const text = textOf(store, 3, app, more);
  const ratio = (1e9 * estimated(text).clients[0]!.latency_s) / evaluated(text).evaluations[0]!.value!;
  expect(Math.abs(ratio - 1)).toBeLessThan(0.05);
});
