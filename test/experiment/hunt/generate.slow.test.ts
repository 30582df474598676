/** Generated scenarios can be written to a file for any seed, and together cover all features. */

import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { raft } from '../../../models/consensus/raft.js';
import { clusterOf, generateFaults } from '../../../src/experiment/hunt/generate/faults.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { chooseBy } from '../../../src/kernel/choose.js';
import { createStreams } from '../../../src/kernel/random.js';
import { printScenario } from '../../../src/scenario/print.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import type { Fault } from '../../../src/sim/faults/index.js';
import { FAULTS } from '../../../src/sim/faults/index.js';
import { raftGroup } from '../../models/consensus/raft-scenarios.js';
import { effort } from '../../support/effort.js';
import { clientGroup, MS, nodeGroup, S, valuesOf } from '../../support/scenario.js';
import {
  casesOf,
  file,
  frail,
  generated,
  models,
  selectorsOf,
  silent,
  sturdy,
  TWICE,
} from './generate-support.js';

/** Interrupts need the message kinds that a probe has observed; `schedules.test.ts` covers them. Resets need programs. */
const KINDS = FAULTS.filter(
  ({ isDrawnByDefault = true, name }) => isDrawnByDefault && name !== 'interrupt' && name !== 'reset',
).map(({ name }) => name);

const readBack = (of: Scenario, known = models): Scenario => {
  const text = printScenario(of, known);
  const parsed = parseScenario(text, { file: 'drawn.yaml', models: known });
  if (!parsed.ok) throw new Error(`${JSON.stringify(parsed.problems)}\n${text}`);
  return valuesOf(parsed.scenario);
};

test('generated clients keep a balancer that sends writes to the primary', () => {
  const balance = { kind: 'read-replicas', failoverDelay: 100 * MS } as const;
  const scenario = file(sturdy, { clients: [clientGroup({ name: 'app', target: 'db', balance })] });
  for (const { clients } of generated(casesOf(scenario), 10)) expect(clients[0]!.balance).toEqual(balance);
});

const twoGroups = file(sturdy, {
  nodes: [
    nodeGroup({ name: 'db', model: sturdy.name, count: 4 }),
    nodeGroup({ name: 'cache', model: silent.name, count: 1 }),
  ],
  clients: [
    clientGroup({
      name: 'app',
      target: 'db',
      arrivals: { kind: 'closed', think: { kind: 'constant', value: 20 * MS } },
    }),
    clientGroup({
      name: 'other',
      target: 'cache',
      count: 3,
      balance: { kind: 'pinned' },
      keys: { kind: 'zipf', count: 9, exponent: 1 },
    }),
  ],
});
const oneNode = file(sturdy, {
  nodes: [nodeGroup({ name: 'db', model: sturdy.name, count: 1 })],
  clients: [],
});
const withRaft = file(raft, { nodes: [raftGroup(5, { initialMembers: 3, reads: 'lease' })] });
const short = file(sturdy, { duration: 3 * MS });
const MANY = { faults: { min: 0, max: 9 } };

describe.each([
  ['a group that tolerates every fault', casesOf(file(sturdy), MANY)],
  ['a group that tolerates no fault', casesOf(file(frail), MANY)],
  ['two groups, one a single node', casesOf(twoGroups, MANY)],
  ['a single node without clients', casesOf(oneNode, MANY)],
  ['Raft', casesOf(withRaft, MANY)],
  ['a run of a few milliseconds', casesOf(short, MANY)],
  ['two phases', casesOf(file(sturdy), { ...MANY, progress: 1 * S })],
  ['two phases in a run that is too short for them', casesOf(short, { ...MANY, progress: 1 * S })],
])('%s', (_, cases) => {
  const known = new Map([...models, [raft.name, raft]]);
  const all = generated(cases, 150, known);

  test('a generated scenario reads back from a file unchanged, so it runs identically', () => {
    for (const each of all.slice(0, effort(25, all.length))) {
      const end = (of: Scenario) =>
        of.clients.map((client) => ({ ...client, until: Math.min(client.until, of.duration) }));
      const again = readBack(each, known);
      expect({ ...again, clients: end(again) }).toEqual({ ...each, clients: end(each) });
      // The random stream of a fault is named after its text, so even the order of keys must match.
      const actions = ({ faults }: Scenario) => JSON.stringify(faults.map(({ action }) => action));
      expect(actions(again)).toBe(actions(each));
      expect(JSON.stringify(again.network)).toBe(JSON.stringify(each.network));
    }
  });

  test('faults are in order and begin before the run ends', () => {
    for (const { faults, duration } of all) {
      expect(faults.map(({ at }) => at)).toEqual(faults.map(({ at }) => at).toSorted((a, b) => a - b));
      for (const { at } of faults) {
        expect(at).toBeGreaterThanOrEqual(0);
        expect(at).toBeLessThan(duration);
      }
    }
  });

  test('the same seed generates the same scenario', () => {
    for (const each of all.slice(0, 10)) expect(generateScenario(cases, known, each.seed)).toEqual(each);
  });
});

test('control: reading back detects values that a file cannot express', () => {
  const [one] = generated(casesOf(file(sturdy), { faults: { min: 1, max: 1 } }), 1);
  const [fault] = one!.faults;
  const late = { ...one!, faults: [{ ...fault!, at: one!.duration }] };
  expect(() => readBack(late)).toThrow(/before the end of the run/);
});

describe('generated scenarios cover', () => {
  const all = generated(casesOf(twoGroups, { faults: { min: 3, max: 8 } }), 600);
  const faults = all.flatMap((each) => each.faults);
  const seen = (found: Iterable<unknown>): readonly unknown[] => [...new Set(found)].toSorted();

  test('every kind of fault', () => {
    expect(seen(faults.map(({ action }) => action.kind))).toEqual([...KINDS].toSorted());
  });

  test.each(['partition', 'hold'] as const)('every shape of %s', (kind) => {
    const shapes = faults.flatMap(({ action }) =>
      action.kind === kind && 'shape' in action ? [action.shape.kind] : [],
    );
    expect(seen(shapes)).toEqual(['bridge', 'halves', 'isolate', 'one-way', 'ring', 'split']);
  });

  test('selectors of every kind, and every role', () => {
    const selectors = faults.flatMap(selectorsOf);
    const kinds = ['group', 'majority', 'minority', 'node', 'others', 'random', 'role', 'union'];
    expect(seen(selectors.map(({ kind }) => kind))).toEqual(kinds);
    const roles = selectors.flatMap((one) => (one.kind === 'role' ? [one.role] : []));
    expect(seen(roles)).toEqual(['follower', 'leader']);
    const groups = selectors.flatMap((one) => (one.kind === 'group' ? [one.group] : []));
    expect(seen(groups)).toEqual(['app', 'cache', 'db', 'other']);
  });

  const actions = faults.map(({ action }) => action);
  test.each([
    ['crash', 'disk', [undefined, 'lose', 'tear']],
    ['disk', 'full', [false, true]],
    ['request', 'f', ['change-membership', 'compact', 'transfer']],
  ])('%s: every %s', (kind, key, expected) => {
    const values = actions.filter((action) => action.kind === kind).map((action) => (action as never)[key]);
    expect(new Set<unknown>(values)).toEqual(new Set<unknown>(expected));
  });

  test('degradation of every link property', () => {
    const keys = actions.flatMap((action) => (action.kind === 'degrade' ? Object.keys(action.link) : []));
    // `checksum` accompanies `corrupt`. One of the two groups does not tolerate corrupt messages.
    expect(seen(keys)).toEqual(['bandwidth', 'checksum', 'corrupt', 'duplicate', 'latency', 'loss', 'order']);
  });

  test('clock jumps, clock drift, slow disks and lost records', () => {
    const clocks = actions.flatMap((action) => (action.kind === 'clock' ? [action] : []));
    expect(clocks.some(({ jump, drift }) => jump < 0 && drift === 0)).toBe(true);
    expect(clocks.some(({ jump, drift }) => jump === 0 && drift > 0)).toBe(true);
    const disks = actions.flatMap((action) => (action.kind === 'disk' ? [action] : []));
    expect(disks.some(({ sync }) => sync !== undefined)).toBe(true);
    expect(disks.some(({ corrupt }) => corrupt > 0)).toBe(true);
  });

  test('faults that overlap, follow each other closely, repeat or affect the same nodes', () => {
    // The shares describe the plans at random times, because each schedule has a fixed pattern.
    const { variants, hunting } = casesOf(twoGroups, { faults: { min: 3, max: 8 } });
    const cluster = clusterOf(variants[0]!, models, hunting);
    const pairs = all.flatMap(({ seed }) => {
      const plan = generateFaults(
        chooseBy(createStreams(seed).named('hunt/faults')),
        cluster,
        hunting.faults,
      );
      return plan.slice(1).map((fault, i) => [plan[i]!, fault] as const);
    });
    const share = (is: (a: Fault, b: Fault) => boolean) =>
      pairs.filter(([a, b]) => is(a, b)).length / pairs.length;
    expect(share((a, b) => b.at - a.at < 20 * MS)).toBeGreaterThan(0.2);
    expect(share((a, b) => b.at < a.at + (a.duration ?? 0))).toBeGreaterThan(0.2);
    const text = ({ action }: Fault) => JSON.stringify(action);
    expect(share((a, b) => text(a) === text(b))).toBeGreaterThan(0.02);
    const targetOf = (fault: Fault) => JSON.stringify(selectorsOf(fault)[0]);
    expect(share((a, b) => a.action.kind !== b.action.kind && targetOf(a) === targetOf(b))).toBeGreaterThan(
      0.05,
    );
  });

  test('fault durations of every order of magnitude', () => {
    const lasts = faults.flatMap(({ duration }) => (duration === undefined ? [] : [duration / MS]));
    for (const [low, high] of [
      [0, 10],
      [10, 100],
      [100, 1000],
      [1000, 4000],
    ] as const)
      expect(lasts.filter((ms) => ms >= low && ms < high).length / lasts.length, `${low} ms`).toBeGreaterThan(
        0.05,
      );
  });

  test('networks and workloads of many kinds', () => {
    expect(seen(all.map(({ network }) => network.latency.kind))).toEqual([
      'constant',
      'exponential',
      'lognormal',
      'mixture',
      'uniform',
    ]);
    expect(seen(all.map(({ network }) => network.order))).toEqual(['any', 'fifo']);
    const some = (is: (of: Scenario) => boolean) => all.filter(is).length / all.length;
    for (const is of [
      ({ network }: Scenario) => network.loss > 0,
      ({ network }: Scenario) => network.duplicate > TWICE,
    ]) {
      expect(some(is)).toBeGreaterThan(0.2);
      expect(some(is)).toBeLessThan(0.8);
    }
    expect(seen(all.map(({ clients }) => clients[0]!.balance.kind))).toEqual([
      'random',
      'round-robin',
      'sticky',
    ]);
    expect(seen(all.map(({ clients }) => clients[1]!.balance.kind))).toEqual(['pinned']); // as in the file
  });
});

test('the number of faults is within the requested range, and uniform over it in plans at random times', () => {
  for (const [min, max] of [
    [0, 4],
    [2, 2],
    [5, 9],
    [0, 0],
  ] as const) {
    const cases = casesOf(file(sturdy), { faults: { min, max } });
    const all = generated(cases, 300).map(({ faults }) => faults.length);
    expect([Math.min(...all), Math.max(...all)]).toEqual([min, max]);
    const cluster = clusterOf(cases.variants[0]!, models, cases.hunting);
    const counts = all.map(
      (_, seed) =>
        generateFaults(chooseBy(createStreams(String(seed)).named('hunt/faults')), cluster, { min, max })
          .length,
    );
    const mean = counts.reduce((sum, count) => sum + count, 0) / counts.length;
    // The tolerance is for the mean of 300 uniform integers, at a significance level of 1e-4.
    const error = (3.9 * Math.sqrt(((max - min + 1) ** 2 - 1) / 12)) / Math.sqrt(300);
    expect(Math.abs(mean - (min + max) / 2)).toBeLessThanOrEqual(error);
  }
});

test('swarm: each kind is left out of about half the timed plans, however many faults they have', () => {
  const { variants, hunting } = casesOf(file(sturdy), { faults: { min: 40, max: 40 } });
  const cluster = clusterOf(variants[0]!, models, hunting);
  const plans = Array.from({ length: 200 }, (_, seed) => ({
    faults: generateFaults(
      chooseBy(createStreams(String(seed)).named('hunt/faults')),
      cluster,
      hunting.faults,
    ),
  }));
  for (const kind of KINDS) {
    const share =
      plans.filter(({ faults }) => faults.some(({ action }) => action.kind === kind)).length / 200;
    // A restart is generated together with a crash, so crashes are more frequent.
    expect(share, kind).toBeGreaterThan(0.3);
    expect(share, kind).toBeLessThan(kind === 'crash' ? 0.9 : 0.7);
  }
});

test('only the requested kinds and targets are generated', () => {
  const kinds = ['pause', 'hold'] as const;
  const plans = generated(casesOf(twoGroups, { kinds, targets: ['cache'], faults: { min: 4, max: 4 } }), 100);
  for (const { faults } of plans) {
    expect(faults).toHaveLength(4);
    for (const { action } of faults) expect(kinds).toContain(action.kind);
  }
  const hit = plans.flatMap(({ faults }) => faults.flatMap(selectorsOf));
  expect(hit.some((selector) => 'group' in selector && selector.group === 'db')).toBe(false);
  expect(hit.some((selector) => 'group' in selector && selector.group === 'cache')).toBe(true);
});

test('the faults in the file and the parts that are not randomised stay unchanged', () => {
  const fault: Fault = {
    text: 'crash db/1 at 1s',
    at: S,
    duration: S,
    action: { kind: 'restart', nodes: { kind: 'group', group: 'db' } },
  };
  const base = file(sturdy, { faults: [fault] });
  for (const each of generated(casesOf(base, { network: false, workload: false }), 30)) {
    expect(each.faults[0]).toBe(fault);
    expect({ ...each, faults: [], seed: '' }).toEqual({ ...base, faults: [], seed: '' });
  }
});

test('each part has its own random stream, so fixing one part does not change the others', () => {
  const all = generated(casesOf(file(sturdy)), 20);
  const quiet = generated(casesOf(file(sturdy), { network: false }), 20);
  const fixed = generated(casesOf(file(sturdy), { workload: false, faults: { min: 0, max: 0 } }), 20);
  expect(quiet.map(({ faults }) => faults)).toEqual(all.map(({ faults }) => faults));
  expect(quiet.map(({ clients }) => clients)).toEqual(all.map(({ clients }) => clients));
  // An aimed schedule keeps the file's network.
  const isOwn = all.map(({ network }) => !isDeepStrictEqual(network, file(sturdy).network));
  const networksOf = (scenarios: typeof all) =>
    scenarios.filter((_, i) => isOwn[i]).map(({ network }) => network);
  expect(networksOf(fixed)).toEqual(networksOf(all));
  expect(networksOf(all).length).toBeGreaterThan(5);
  expect(new Set(all.map(({ faults }) => JSON.stringify(faults))).size).toBeGreaterThan(10); // control: seeds give different plans
});

test('every variant is generated', () => {
  const variants = [3, 5].map((count) =>
    file(sturdy, { nodes: [nodeGroup({ name: 'db', model: sturdy.name, count })] }),
  );
  const counts = generated({ variants, hunting: casesOf(variants[0]!).hunting }, 60).map(
    ({ nodes }) => nodes[0]!.count,
  );
  expect(counts.filter((count) => count === 3).length).toBeGreaterThan(15);
  expect(counts.filter((count) => count === 5).length).toBeGreaterThan(15);
});

test('a generated workload has no more operations than the workload in the file', () => {
  const unlimited = file(sturdy);
  const {
    clients: [app],
  } = unlimited;
  const base = { ...unlimited, clients: [{ ...app!, maxOperations: Infinity }] };
  for (const { clients } of generated(casesOf(base), 100)) expect(clients[0]!.maxOperations).toBe(160); // 40/s for 4 s
  for (const { clients } of generated(casesOf(unlimited), 100)) expect(clients[0]!.maxOperations).toBe(100);
});
