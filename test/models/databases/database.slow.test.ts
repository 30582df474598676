/** The model `database`: capacity, replicas, failover, transactions and the outbox. */
import { describe, expect, test } from 'vitest';
import { evaluated, parsed } from '../../support/evaluated.js';
import { type Hunted, hunted } from '../../support/hunted.js';
import { metered } from '../../support/metered.js';
import type { Settings } from '../../support/small-scenario.js';

const system = (params: string, expectations = '', more = '') => `duration: 10s
nodes:
  db: { model: database, count: 3, params: { ${params} } }
network: { latency: 0.25ms }
clients:
  app:
    count: 5
    target: db
    arrivals: constant(200/s)
    operations: { write: 100% }
    keys: scan(100000)
expect: [${expectations}]
${more}`;

const MS = 1e6;
const valuesOf = (text: string, settings: Settings = {}) =>
  evaluated(text, settings).evaluations.map(({ value }) => value!);
const MIXED = { 'clients.app.operations': '{ read: 50%, write: 50% }', 'clients.app.keys': 'uniform(3)' };

describe('latency', () => {
  test('a read takes a round trip and its query time', () => {
    const text = system('service: { read: 2ms, write: 3ms }', 'max(app) < 1s');
    expect(valuesOf(text, { 'clients.app.operations': '{ read: 100% }' })[0]! / MS).toBeCloseTo(2.5, 1);
  });

  test.each([
    ['async', 0.5 + 3 + 1],
    ['semi-sync', 0.5 + 3 + 1 + 0.5 + 1],
    ['sync', 0.5 + 3 + 1 + 0.5 + 1],
  ])('with %s replication, a write takes %f ms', (replication, latencyMs) => {
    const [latency] = valuesOf(system(`service: 3ms, replication: ${replication}`, 'p50(app) < 1s'));
    expect(latency! / MS).toBeCloseTo(latencyMs, 1);
  });

  test('compare-and-set takes its query time once', () => {
    const text = system('service: 3ms', 'p50(app) < 1s');
    expect(valuesOf(text, { 'clients.app.operations': '{ cas: 100% }' })[0]! / MS).toBeCloseTo(4.5, 1);
  });

  test('a declared operation has its own query time', () => {
    const text = system('service: { feed: 20ms, other: 1ms }', 'p50(app) < 1s', 'operations: { feed: read }');
    expect(valuesOf(text, { 'clients.app.operations': '{ feed: 100% }' })[0]! / MS).toBeCloseTo(20.5, 0);
  });
});

describe('capacity', () => {
  const single = { 'nodes.db.count': '1' };

  test('the utilisation of the cores follows the utilisation law', () => {
    expect(metered(system('cores: 2, service: 6ms'), single)['db cores']!.utilisation).toBeCloseTo(0.6, 2);
  });

  test('a connection is held during the commit', () => {
    const { utilisation } = metered(system('maxConnections: 10, service: 6ms'), single)['db connections']!;
    expect(utilisation).toBeCloseTo((200 * (0.006 + 0.001)) / 10, 2);
  });

  test('requests beyond 100 connections fail, unless they may queue', () => {
    const burst = { 'clients.app.arrivals': 'constant(1/s, batch=125)' };
    expect(valuesOf(system('', 'availability(app) > 0%'), burst)).toEqual([0.8]);
    expect(valuesOf(system('queueLimit: 25', 'availability(app) > 0%'), burst)).toEqual([1]);
  });
});

describe('replicas', () => {
  test('the lag is the network, the disk and the time to apply a write', () => {
    const [lag] = valuesOf(system('applyTime: 2ms', 'p50(db.replication-lag) < 1s'));
    expect(lag! / MS).toBeCloseTo(0.25 + 1 + 2, 1);
  });

  test('the lag grows if writes arrive faster than a replica applies them', () => {
    // By the end of the run, a replica has applied the writes of the first half.
    const [lag] = valuesOf(system('applyTime: 10ms', 'max(db.replication-lag) < 1s'));
    expect(lag! / 1e9).toBeGreaterThan(4.9);
  });

  test.each([
    ['primary', 'any', 'pass'],
    ['read-replicas', 'any', 'fail'],
    ['read-replicas', 'token', 'pass'],
  ])('with balance %s and reads %s, read-your-writes is a %s', (balance, reads, verdict) => {
    const text = system(`applyTime: 3ms, reads: ${reads}`, 'read-your-writes(app)');
    const settings = {
      ...MIXED,
      'clients.app.balance': balance,
      'clients.app.arrivals': 'closed(think=1ms)',
      duration: '1s',
    };
    expect(evaluated(text, settings).verdicts).toEqual([verdict]);
  });
});

describe('failover', () => {
  const outage = (downFor: string, params: string, settings: Settings = {}) => {
    const fault = `faults: [{ at: 1s, for: ${downFor}, crash: primary(db) }]`;
    return (1 - valuesOf(system(params, 'availability(app) > 0%', fault), settings)[0]!) * 10;
  };

  test.each(['2', '3', '5'])('with %s nodes, writes fail for failoverAfter', (count) => {
    expect(Math.abs(outage('8s', 'failoverAfter: 4s', { 'nodes.db.count': count }) - 4)).toBeLessThan(0.3);
  });

  test('callers add their own delay', () => {
    const settings = { 'clients.app.balance': 'primary(failoverDelay=2s)' };
    expect(Math.abs(outage('8s', 'failoverAfter: 4s', settings) - 6)).toBeLessThan(0.3);
  });

  test('a primary that restarts before it is replaced resumes', () => {
    expect(outage('2s', '')).toBeGreaterThan(2);
    expect(outage('2s', '')).toBeLessThan(3);
  });

  test('a former primary rejoins as a replica without another outage', () => {
    expect(Math.abs(outage('3s', 'failoverAfter: 2s') - 2)).toBeLessThan(0.2);
  });

  test('a replica must apply its backlog before it accepts writes', () => {
    // After 1 s it has applied 100 of 200 writes. The rest take 1 s, which is longer than the election.
    expect(outage('8s', 'failoverAfter: 200ms, applyTime: 10ms')).toBeGreaterThan(0.9);
  });

  test.each([
    ['async', true],
    ['sync', false],
  ])('with %s replication, a partitioned primary loses commits: %s', (replication, loses) => {
    const fault = 'faults: [{ at: 1s, for: 4s, partition: "split([db/1, app], [db/2, db/3])" }]';
    const [lost] = valuesOf(
      system(`failoverAfter: 1s, replication: ${replication}`, 'max(db.lost-writes) < 1', fault),
    );
    expect(lost! > 0).toBe(loses);
  });
});

describe('transactions', () => {
  test.each([
    ['read-committed', ['pass', 'fail', 'fail']],
    ['repeatable-read', ['pass', 'pass', 'fail']],
    ['serializable', ['pass', 'pass', 'pass']],
  ])('%s gives the guarantees of PostgreSQL', (isolation, verdicts) => {
    const text = `duration: 2s
nodes: { db: { model: database, count: 2, params: { isolation: ${isolation}, deadlockTimeout: 1ms } } }
clients:
  app: { count: 6, target: db, arrivals: closed(think=1ms), transactions: { t: list-append(4) }, keys: uniform(6) }
expect: [read-committed(app), snapshot-isolation(app), serializable(app)]`;
    expect(evaluated(text).verdicts).toEqual(verdicts);
  });

  test('replicas run read-only transactions on one snapshot', () => {
    const text = `duration: 2s
nodes: { db: { model: database, count: 3, params: { isolation: serializable, deadlockTimeout: 1ms, applyTime: 10ms } } }
clients:
  app:
    count: 6
    target: db
    arrivals: closed(think=5ms)
    transactions: { t: list-append(4), r: read-only(3) }
    keys: uniform(6)
    balance: read-replicas
expect: [snapshot-isolation(app), strong-snapshot-isolation(app)]`;
    expect(evaluated(text).verdicts).toEqual(['pass', 'fail']);
  });

  test('single-key operations are linearizable, including cas and append', () => {
    for (const operations of ['{ read: 40%, write: 30%, cas: 30% }', '{ read: 50%, append: 50% }']) {
      const settings = {
        ...MIXED,
        'clients.app.operations': operations,
        'clients.app.arrivals': 'poisson(500/s)',
        duration: '1s',
      };
      expect(evaluated(system('service: exponential(2ms)', 'linearizable(app)'), settings).verdicts).toEqual([
        'pass',
      ]);
    }
  });
});

describe('hunts', () => {
  const FILE = 'databases/hunt.yaml';

  test('synchronous replication keeps commits and their messages', () => {
    const { failures, missed } = hunted(FILE, {}, 300, {
      seedsMin: 60,
      rare: ['a deadlock is found within a shard'],
    });
    expect(failures).toEqual({});
    expect(missed).toEqual([]);
  });

  const MIGRATING = {
    'nodes.db.params.migration':
      '{ alter: { time: 20ms, lockTimeout: 30ms, retryAfter: 50ms }, backfill: { rows: 10, batch: 2, perRow: 30ms, commit: once } }',
    'nodes.db.params.statementTimeout': '150ms',
    'nodes.db.params.connectionCheck': '40ms',
    faults: '[{ at: 300ms, migrate: db }]',
  };

  const checksProgress = ({ checked }: Hunted) => [...checked].some((text) => text.startsWith('progress'));

  test('a migration and cancelled queries lose nothing, and operations succeed after the migration', () => {
    const hunt = hunted(FILE, MIGRATING, 40, { progress: 1.5e9 });
    expect([hunt.failures, checksProgress(hunt)]).toEqual([{}, true]);
  });

  test('hunt.progress is accepted beside a migration, but not beside a fault that never ends', () => {
    const isAccepted = (fault: string) =>
      parsed(
        system(
          'migration: { alter: { time: 1ms } }',
          '',
          `faults: [{ at: 1s, ${fault}: db }]\nhunt: { progress: 1s }`,
        ),
      ).ok;
    expect([isAccepted('migrate'), isAccepted('pause')]).toEqual([true, false]);
  });

  test('negative control: a migration that never releases its lock fails the same hunt', () => {
    const stuck = { ...MIGRATING, 'nodes.db.params.migration.alter.time': '1h' };
    const { failures } = hunted(FILE, stuck, 5, { progress: 1.5e9 });
    expect(Object.keys(failures)).toEqual([expect.stringMatching(/^progress/)]);
  });

  test('negative control: the same hunt finds a lost commit with asynchronous replication', () => {
    const until = 'at-least-once(billing) within 1.5s';
    const lossy = { ...MIGRATING, 'nodes.db.params.replication': 'async' };
    expect(hunted(FILE, lossy, 40, { until }).failures).toHaveProperty([until]);
  });

  test('negative control: asynchronous replication loses them', () => {
    const until = 'at-least-once(billing) within 1.5s';
    expect(hunted(FILE, { 'nodes.db.params.replication': 'async' }, 300, { until }).failures).toHaveProperty([
      until,
    ]);
  });
});
