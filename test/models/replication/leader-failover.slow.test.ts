/** The cost of failovers, and that the monitor's metrics match what clients see. */
import { describe, expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { evaluated } from '../../support/evaluated.js';
import { models, type Settings, scenarioOf } from '../../support/small-scenario.js';
import { MS, medianMs, P, recordOf, S, succeeded } from './leader-chain-hunted.js';

type Record = ReturnType<typeof recordOf>;

const measure = ({ measures }: Record, name: string): readonly number[] =>
  measures.find((each) => each.key === name)!.values;
const rpo = (record: Record) => measure(record, 'lost-writes');
const rto = (record: Record) => measure(record, 'write-outage');
const sum = (values: readonly number[]) => values.reduce((total, each) => total + each, 0);

describe('the writes that an asynchronous failover loses', () => {
  const record = recordOf('leader-async-failover');
  const ofOldLeader = succeeded(record, 'write').filter(({ node }) => node === 'db/1');

  test('are those that the old leader acknowledged while it was cut off', () => {
    const between = (from: number, to: number) =>
      ofOldLeader.filter(({ completedAt }) => completedAt > from && completedAt < to).length;
    // The leader is cut off from 5 s to 8 s. Writes acknowledged just before may also be unreplicated.
    expect(between(5.02 * S, 8 * S)).toBeGreaterThan(20);
    expect(sum(rpo(record))).toBeGreaterThanOrEqual(between(5.02 * S, 8 * S));
    expect(sum(rpo(record))).toBeLessThanOrEqual(between(4.95 * S, 8.1 * S));
  });

  test('are zero with semi-synchronous replication, under the same faults', () => {
    const safe = recordOf('leader-semi-sync-failover');
    expect(rpo(safe).length).toBeGreaterThanOrEqual(2);
    expect(sum(rpo(safe))).toBe(0);
    expect(safe.violations).toEqual([]);
  });
});

test('the recovery time after a crash is what clients wait for', () => {
  const record = recordOf('leader-semi-sync-failover');
  const crashed = record.faults.find(({ kind }) => kind === 'crash')!;
  const times = succeeded(record, 'write').map(({ completedAt }) => completedAt);
  const next = Math.min(...times.filter((at) => at > crashed.from + 20 * MS));
  // The response takes one message delay to reach the client.
  const beyond = next - crashed.from - rto(record).at(-1)!;
  expect(beyond).toBeGreaterThan(0);
  expect(beyond).toBeLessThan(20 * MS);
});

describe('the recovery time is the longest time in which no write succeeds', () => {
  const outage = (record: Record) => {
    const times = succeeded(record, 'write').map(({ completedAt }) => completedAt);
    times.sort((a, b) => a - b);
    return Math.max(...times.slice(1).map((at, i) => at - times[i]!));
  };

  /** A service that learns of a new leader 5 s late. The leader crashes at 10 s. */
  const behindService = (settings: Settings) => {
    const scenario = scenarioOf('replication/leader-semi-sync-failover.yaml', {
      nodes: `{
        api: { model: service, count: 2, params: { operations: [call db] },
          calls: { db: { balance: read-replicas(failoverDelay=5s), limit: pool(20) } } },
        db: { model: replication/leader-follower, count: 3, params: { replication: semi-sync, reads: any } } }`,
      network: '{ latency: 1ms }',
      clients: `{ users: { target: api, arrivals: poisson(200/s), operations: { read: 80%, write: 20% }, keys: uniform(100) } }`,
      faults: '[{ at: 10s, for: 3s, crash: leader(db) }]',
      expect: '[]',
      ...settings,
    });
    return simulate(scenario, models, { seed: '1', freeze: true }).record;
  };

  test('if callers learn of the new leader late, although it commits inherited entries immediately', () => {
    const record = behindService({
      duration: '16s',
      'clients.users.operations': '{ read: 1%, write: 99% }',
    });
    expect(outage(record)).toBeGreaterThan(5 * S);
    expect(Math.abs(rto(record)[0]! - outage(record))).toBeLessThan(20 * MS);
  });

  test('if clients keep writing to the old leader during a partition', () => {
    const record = behindService({
      duration: '8s',
      [`${P}.replication`]: 'async',
      faults: '[{ at: 1s, for: 6s, partition: "split(leader(db), others(leader(db)))" }]',
    });
    expect(sum(rpo(record))).toBeGreaterThan(100);
    expect(rto(record)).toHaveLength(1);
    expect(rto(record)[0]).toBeLessThan(outage(record) + 20 * MS);
  });
});

describe('the recovery time', () => {
  const recoveryMs = (settings: { readonly [path: string]: string }) =>
    rto(recordOf('leader-semi-sync-failover', settings)).at(-1)! / MS;

  test('grows with the timeout', () => {
    const short = recoveryMs({ [`${P}.electionTimeout`]: '100ms' });
    const long = recoveryMs({ [`${P}.electionTimeout`]: '1s', [`${P}.heartbeat`]: '50ms' });
    expect(short).toBeGreaterThan(50);
    expect(short).toBeLessThan(200);
    expect(long).toBeGreaterThan(900);
  });

  test('grows with the threshold of phi', () => {
    const phi = (threshold: string) =>
      recoveryMs({ [`${P}.detector`]: 'phi', [`${P}.phiThreshold`]: threshold });
    expect(phi('2')).toBeLessThan(phi('14'));
  });
});

test('writes are slower when more replicas must acknowledge them', () => {
  const writeMs = (replication: string) =>
    medianMs(
      succeeded(
        recordOf('leader-semi-sync-failover', { [`${P}.replication`]: replication, faults: '[]' }),
        'write',
      ).map(({ completedAt, invokedAt }) => completedAt - invokedAt),
    );
  const async = writeMs('async');
  const semi = writeMs('semi-sync');
  const sync = writeMs('sync');
  expect(semi - async).toBeGreaterThan(1);
  expect(sync - semi).toBeGreaterThan(0.3);
});

test('sync: a crashed follower blocks writes until the leader stops waiting for it', () => {
  const record = recordOf('leader-semi-sync-failover', {
    [`${P}.replication`]: 'sync',
    faults: '[{ at: 5s, for: 5s, crash: db/3 }]',
  });
  const times = succeeded(record, 'write')
    .map(({ completedAt }) => completedAt)
    .sort((a, b) => a - b);
  const longest = Math.max(...times.slice(1).map((at, i) => at - times[i]!));
  expect(longest).toBeGreaterThan(400 * MS);
  expect(longest).toBeLessThan(700 * MS);
  expect(times.filter((at) => at > 6 * S && at < 10 * S).length).toBeGreaterThan(100);
});

describe('split brain', () => {
  const leaders = (record: Record) =>
    new Set(
      succeeded(record, 'write')
        .filter(({ completedAt }) => completedAt > 6 * S && completedAt < 9 * S)
        .map(({ node }) => node),
    ).size;

  test('both sides acknowledge writes without fencing, and one does with it', () => {
    expect(leaders(recordOf('leader-split-brain'))).toBe(2);
    expect(leaders(recordOf('leader-split-brain', { [`${P}.fencing`]: 'true' }))).toBe(1);
  });
});

test('all nodes converge after a failover, and the unreplicated writes of the old leader are lost', () => {
  const settings = { expect: '["converges(db) within 2s"]', 'clients.app.until': '17s' };
  const { contents } = recordOf('leader-async-failover', settings);
  const ends = contents[0]!.members.map(({ last }) => JSON.stringify(last));
  expect(ends).toHaveLength(3);
  expect(new Set(ends).size).toBe(1);
  expect(ends[0]!.length).toBeGreaterThan(20);
});

test('a failover succeeds although a round trip takes longer than electionWait', () => {
  const text = `duration: 10s
warmUp: 6s
network: { latency: 25ms }
nodes:
  db: { model: replication/leader-follower, count: 3, params: { electionWait: 20ms } }
clients:
  users: { target: db, arrivals: constant(50/s), operations: { write: 100% }, timeout: 1s, attempts: 3 }
faults: [ { at: 1s, crash: db/1 } ]
expect: [ availability(users) > 90% ]`;
  expect(evaluated(text).verdicts).toEqual(['pass']);
});
