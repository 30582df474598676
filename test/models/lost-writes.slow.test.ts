/** Every store that clients write to counts its lost writes. Each test detects a count that is off by more than the writes in progress. */
import { expect, test } from 'vitest';
import { run } from '../sim/places/support.js';
import { models, type Settings } from '../support/small-scenario.js';

const FILE = `
duration: 6s
network: { latency: 0.25ms }
nodes:
  db: { model: raft, count: 3 }
clients:
  app: { target: db, arrivals: constant(20/s), until: 3s, operations: { write: 100% }, keys: uniform(1M), attempts: 5, timeout: 300ms }
observe:
  - rpo(db) < 1ms
`;

function lossOf(set: Settings, file = FILE) {
  const { record, operations } = run(file, set);
  const [span, lost] = ['data-loss', 'lost-writes'].map(
    (name) => record.measures.find(({ key }) => key === name)?.values[0],
  );
  return { span, lost, acknowledged: operations.filter(({ isOk }) => isOk).length };
}

const STORES: Readonly<Record<string, Settings>> = {
  'consensus/paxos': {},
  'consensus/vr': {},
  'consensus/zab': {},
  'consensus/pbft': { 'nodes.db.count': '4' },
  'replication/chain': { 'nodes.db.count': '4' },
  'replication/leaderless': {},
  'partitioning/sharded-store': { 'nodes.db.count': '4', 'nodes.db.params.replicas': '3' },
  'transactions/store': { 'nodes.db.params.replicas': '3' },
};

test('only the stores without data of their clients cannot count lost writes', () => {
  const others = [...models.values()].filter(
    ({ kind, measures }) => kind === 'store' && !measures?.['data-loss'],
  );
  expect(others.map(({ name }) => name).sort()).toEqual([
    'coordination/locks',
    'databases/postgres-server',
    'messaging/read-model',
    'partitioning/placement',
    'streaming/projection',
    'traffic/limiter-store',
    'transactions/commit',
  ]);
});

test.each(Object.entries(STORES))('%s loses nothing with one node', (model, set) => {
  const found = lossOf({ 'nodes.db.model': model, ...set, faults: '[{ at: 2s, crash: db/2 }]' });
  expect(found).toMatchObject({ span: 0, lost: 0 });
  expect(found.acknowledged).toBeGreaterThan(20);
});

test.each(Object.entries(STORES))('%s loses every write with all its disks', (model, set) => {
  const faults = '[{ at: 3.5s, for: 2s, disk: db, corrupt: 100% }, { at: 4s, for: 1s, crash: db }]';
  const { lost, span, acknowledged } = lossOf({ 'nodes.db.model': model, ...set, faults });
  expect(acknowledged).toBeGreaterThan(20);
  expect(lost).toBeGreaterThanOrEqual(acknowledged);
  expect(lost).toBeLessThanOrEqual(60);
  expect(span).toBeGreaterThan(2e9);
});

const IN_MEMORY = ['consensus/vr', 'consensus/pbft'];

test.each(Object.entries(STORES))(
  'after a restart of all nodes, %s has what is on its disks',
  (model, set) => {
    const { lost, acknowledged } = lossOf({
      'nodes.db.model': model,
      ...set,
      faults: '[{ at: 4s, for: 1s, crash: db }]',
    });
    expect(lost).toBe(IN_MEMORY.includes(model) ? acknowledged : 0);
  },
);

test('a quorum of one loses what a cut-off node has acknowledged, and a quorum of two does not', () => {
  const lossWith = (quorum: string) =>
    lossOf({
      'nodes.db.model': 'replication/leaderless',
      'nodes.db.params': `{ r: ${quorum}, w: ${quorum} }`,
      'clients.app.balance': 'round-robin',
      faults:
        "[{ at: 1s, for: 3s, partition: 'split(db/1, [db/2, db/3])' }, { at: 3.5s, for: 1s, crash: db/1 }]",
    }).lost;
  // A third of the 40 writes of the partition go to that node.
  expect(Math.abs(lossWith('1')! - 40 / 3)).toBeLessThan(2);
  expect(lossWith('2')).toBe(0);
});

test('a shard without a disk loses its writes in a crash, and none in a pause', () => {
  const file = FILE.replace(
    'db: { model: raft, count: 3 }',
    'db: { model: shard }\n  router: { model: hot-keys, params: { upstream: db } }',
  ).replace('target: db', 'target: router');
  const crashed = lossOf({ faults: '[{ at: 4s, for: 1s, crash: db }]' }, file);
  expect(crashed.acknowledged).toBeGreaterThan(20);
  expect(crashed.lost).toBe(crashed.acknowledged);
  expect(lossOf({ faults: '[{ at: 4s, for: 1s, pause: db }]' }, file).lost).toBe(0);
});
