/** Replicas of the sharded store's slots: their placement, failover and re-replication. */
import { describe, expect, test } from 'vitest';
import { firstConfig } from '../../../models/partitioning/sharded-store/assignment.js';
import { ownersKnown, router } from '../../../models/partitioning/sharded-store/router.js';
import type { Group } from '../../../models/partitioning/sharded-store/types.js';
import { type Models, simulate } from '../../../src/experiment/run/simulate.js';
import { effort } from '../../support/effort.js';
import { load, models, type Settings, scenarioOf } from '../../support/small-scenario.js';
import { meanOf, measured, P, S, storeWith } from './sharded-store.js';

const TIMEOUT = 60_000;
const MS = S / 1000;

const lossOf = (settings: Settings, seed = '1', using: Models = models) =>
  simulate(scenarioOf('partitioning/node-loss.yaml', { ...SHORT, ...settings }), using, {
    seed,
    freeze: true,
  }).record;

/** A node crashes permanently after two seconds. There is no other fault. */
const SHORT: Settings = {
  duration: '8s',
  warmUp: '0s',
  [`${P}.slots`]: '32',
  'clients.app.arrivals': 'poisson(200/s)',
  'clients.app.keys': 'uniform(300)',
  'clients.app.until': '7s',
  'clients.app.timeout': '1s',
  faults: "[{ at: 2s, crash: 'random(others(coordinator(store)))' }]",
};

/** Nine nodes in addition to the coordinator. */
const groupWith = (params: Partial<Group['params']>, isPlaced = true): Group => ({
  params: {
    partitioner: 'ring',
    virtualNodes: 50,
    slots: 64,
    initialMembers: 0,
    replicas: 3,
    ...params,
  } as Group['params'],
  members: Array.from({ length: 10 }, (_, i) => i),
  name: (node) => `store/${node + 1}`,
  address: (node) => `net.${node}`,
  controlPlane: () =>
    ({
      placeOf: (node) => (isPlaced ? { region: 'us', zone: `us-${node % 3}` } : undefined),
    }) as ReturnType<Group['controlPlane']>,
});

describe('copies of a slot', () => {
  const zonesOf = (params: Partial<Group['params']>, isPlaced = true) =>
    firstConfig(groupWith(params, isPlaced)).config.targets.map(
      (target) => new Set(target.map((node) => node % 3)).size,
    );

  test.each(['ring', 'modulo', 'maglev', 'bounded', 'anchor', 'directory'] as const)(
    'are in as many zones as there are (%s)',
    (partitioner) => {
      expect(new Set(zonesOf({ partitioner }))).toEqual(new Set([3]));
      expect(new Set(zonesOf({ partitioner, replicas: 5 }))).toEqual(new Set([3]));
      expect(new Set(zonesOf({ partitioner, replicas: 2 }))).toEqual(new Set([2]));
    },
  );

  test('control: without a placement, some copies share a zone', () => {
    expect(Math.min(...zonesOf({}, false))).toBe(1);
  });

  test('are at different nodes, and as many as there are nodes at most', () => {
    const { targets } = firstConfig(groupWith({ replicas: 20 })).config;
    for (const target of targets) expect([...target].sort()).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  });
});

describe('a permanently failed node', { timeout: TIMEOUT }, () => {
  const SEEDS = Array.from({ length: effort(2, 10) }, (_, i) => `${i + 1}`);

  test.each([2, 3])('loses no acknowledged write, and requests soon stop waiting (%i copies)', (count) => {
    for (const seed of SEEDS) {
      const record = lossOf({ [`${P}.replicas`]: `${count}` }, seed);
      expect(record.violations).toEqual([]);
      // The failure is detected after a second, and requests to the node are retried after 300 ms.
      const late = record.clients[0]!.operations.filter(({ invokedAt }) => invokedAt > 3.5 * S);
      expect(late.length).toBeGreaterThan(500);
      expect(late.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
      // Every slot that it held has all its copies again.
      expect(measured(record, 'change')).toHaveLength(1);
      expect(measured(record, 'under-replicated').length).toBeGreaterThan(0);
    }
  });

  test('control: with one copy its keys are gone', () => {
    const record = lossOf({ [`${P}.replicas`]: '1' });
    const late = record.clients[0]!.operations.filter(({ invokedAt }) => invokedAt > 3.5 * S);
    expect(late.filter(({ outcome }) => outcome !== 'ok').length).toBeGreaterThan(20);
    expect(measured(record, 'change')).toEqual([]);
  });

  test('is replaced sooner at a higher transfer rate', () => {
    const restored = (moveRate: string) =>
      Math.max(...measured(lossOf({ [`${P}.moveRate`]: moveRate }), 'under-replicated')) / MS;
    const slow = restored('100KiB/s');
    const fast = restored('1MiB/s');
    // The lost node held about 100 keys of 4 KiB (3 × 300 / 9), which are copied from several nodes concurrently.
    expect(slow).toBeGreaterThan(300);
    expect(slow).toBeLessThan(5000);
    expect(fast).toBeLessThan(slow / 3);
  });

  test('leaves its slots without an owner until the failure is detected, and barely longer', () => {
    const waits = measured(lossOf({}), 'ownerless').filter((wait) => wait > 100 * MS);
    expect(waits.length).toBeGreaterThan(0);
    expect(Math.min(...waits) / MS).toBeGreaterThan(950);
    expect(Math.max(...waits) / MS).toBeLessThan(1100);
  });
});

describe('the coordinator', { timeout: TIMEOUT }, () => {
  /** How many slots were left with too few copies. */
  const shortened = (fault: string) =>
    measured(lossOf({ faults: `[{ at: 2s, for: 3s, ${fault} }]` }), 'under-replicated').length;

  test.each([
    ['was paused itself', 'pause: store/1'],
    ['is partitioned from all nodes', 'partition: isolate(store/1)'],
    ['was down itself', 'crash: store/1'],
  ])('declares no node dead when it %s', (_, fault) => {
    expect(shortened(fault)).toBe(0);
  });

  test.each(['pause: store/4', 'partition: isolate(store/4)', 'crash: store/4'])('control: %s', (fault) => {
    expect(shortened(fault)).toBeGreaterThan(0);
  });
});

describe('a joining node that fails permanently while it receives its copies', { timeout: TIMEOUT }, () => {
  const GONE: Settings = {
    [`${P}.replicas`]: '2',
    [`${P}.initialMembers`]: '8',
    [`${P}.moveRate`]: '100KiB/s',
    faults:
      "[{ at: 1s, request: coordinator(store), f: change-membership, nodes: 'others(store/1)' }, { at: 1200ms, crash: store/10 }]",
  };
  const failedLate = (using?: Models) =>
    Array.from({ length: 10 }, (_, i) => {
      const { clients } = lossOf(GONE, `${i + 1}`, using);
      const late = clients[0]!.operations.filter(({ invokedAt }) => invokedAt > 3 * S);
      expect(late.length).toBeGreaterThan(500);
      return late.filter(({ outcome }) => outcome !== 'ok').length;
    });

  test('is waited for only until the failure is detected', () => {
    expect(Math.max(...failedLate())).toBe(0);
  });

  test('control: some slots wait indefinitely if owners are not notified of the failure', () => {
    const unnotified = storeWith('config', (_state, message, _ctx, right) =>
      right({ ...message, config: { ...message.config, gone: [] } }),
    );
    expect(Math.max(...failedLate(unnotified))).toBeGreaterThan(0);
  });
});

test('replication adds a round trip to both writes and reads', { timeout: TIMEOUT }, () => {
  const meanMs = (replicas: string, f: string) =>
    meanOf(
      lossOf({ [`${P}.replicas`]: replicas, faults: '[]', duration: '3s', 'clients.app.until': '3s' })
        .clients[0]!.operations.filter((each) => each.f === f)
        .flatMap(({ outcome, completedAt, invokedAt }) =>
          outcome === 'ok' && completedAt !== undefined ? [(completedAt - invokedAt) / MS] : [],
        ),
    );
  for (const f of ['read', 'write']) {
    const one = meanMs('1', f);
    const three = meanMs('3', f);
    // Replication adds a round trip to the slower of two replicas, which is at least twice the 0.5 ms median.
    expect(three - one).toBeGreaterThan(f === 'read' ? 1 : 0.5);
    expect(three - one).toBeLessThan(4);
  }
});

test('a router keeps the newest layout even if an older one arrives late', () => {
  const group = groupWith({});
  const { config } = firstConfig(group);
  const key = 'a';
  const before = router(group);
  const owner = before.nodeFor({ f: 'read', key });
  const other = { number: 2, owner: owner === 1 ? 2 : 1, holders: [1, 2] };
  const routing = ownersKnown({ ...config, version: 2, views: config.views.map(() => other) });
  expect(before.learn(routing).nodeFor({ f: 'read', key })).toBe(other.owner);
  expect(before.learn(routing).learn(ownersKnown(config)).nodeFor({ f: 'read', key })).toBe(other.owner);
  expect(before.nodeFor({ f: 'read', key })).toBe(owner);
});

test.each([
  ['moveRate', '0'],
  ['nodeTimeout', '60ms'],
])('%s of %s is rejected as meaningless', (param, value) => {
  const read = load('partitioning/node-loss.yaml', { [`${P}.${param}`]: value });
  expect(read.ok ? [] : read.problems.map(({ path }) => path)).toEqual([`${P}.${param}`]);
});
