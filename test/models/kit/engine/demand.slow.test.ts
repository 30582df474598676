/** The resource `disk` reports the demand in the long run, including deferred work and all items of bulk calls. */
import { expect, test } from 'vitest';
import { evaluated } from '../../../support/evaluated.js';
import { metered } from '../../../support/metered.js';

const textOf = (engine: string, rate = 200) => `duration: 5s
warmUp: 1s
nodes:
  db: { model: database, params: { service: 0ms, maxConnections: unlimited, engine: { stored: 1TB, ${engine} } }, disk: { sync: 0ms } }
clients:
  app: { target: db, arrivals: constant(${rate}/s), operations: { write: 100% }, keys: scan(10000) }`;
const diskOf = (engine: string) => metered(textOf(engine))['db disk']!;

test.each(['5min', '1s'])('utilisation and backlog do not depend on checkpoints (every %s)', (timeout) => {
  const { utilisation, waiting } = diskOf(`kind: b-tree, checkpointTimeout: ${timeout}, disk: { iops: 500 }`);
  expect(utilisation).toBeCloseTo(200 * (2 / 500 + (1000 + 8192) / 125e6), 2);
  expect(waiting).toBe(0);
});

test('the disk of an LSM tree is as busy as its compaction, even before the first flush', () => {
  const resources = metered(textOf('kind: lsm, disk: { bandwidth: 20MB/s }'));
  expect(resources['db disk']!.utilisation! / resources['db compaction']!.utilisation!).toBeCloseTo(1, 1);
});

test('records that exceed the bandwidth are completed at a steady rate', () => {
  const { offered, completed, utilisation } = diskOf('kind: b-tree, recordSize: 1MB');
  const pages = Math.ceil(1e6 / 8192);
  const seconds = pages / 3000 + (1e6 + 2 * pages * 8192) / 125e6;
  expect(completed / offered).toBeCloseTo(1 / (200 * seconds), 2);
  expect(utilisation).toBeCloseTo(1, 5);
});

test('a write spends credits on its read, its log record and its deferred page', () => {
  const { measures } = evaluated(
    textOf('kind: b-tree, disk: { iops: 500, burstIops: 9000, burstCredits: 10000 }'),
  ).record;
  const spent = 10_000 - measures.find(({ key }) => key === 'burst-credits')!.values.at(-1)!;
  expect(spent / (5 * (3 * 200 - 500))).toBeCloseTo(1, 1);
});

const bulk = (model: string, operation: string, size: number) => `duration: 3s
warmUp: 1s
nodes:
  api: { model: service, params: { operations: [ "batch(size=${size}, wait=1s)": [ call db.${operation} ] ] } }
  db: { model: ${model}, count: 3, params: { engine: { kind: b-tree, stored: 1TB } } }
clients:
  app: { target: api, arrivals: constant(50/s), operations: { ${operation}: 100% }, keys: scan(1000) }`;

test.each([
  'database',
  'consensus/raft',
  'consensus/paxos',
  'consensus/zab',
  'replication/leader-follower',
  'replication/multi-leader',
  'replication/leaderless',
  'replication/chain',
  'partitioning/sharded-store',
])('%s charges a bulk call as much as a call for each item', (model) => {
  for (const operation of ['write', 'read']) {
    const offered = (size: number) => metered(bulk(model, operation, size))['db disk']!.offered;
    expect(offered(5) / offered(1), operation).toBeCloseTo(1, 1);
  }
});
