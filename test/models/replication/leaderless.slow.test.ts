/** Leaderless replication in small scenarios: what is refused, what is returned, and how replicas come to agree. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  childrenOf,
  isLeaf,
  leafOf,
  merkleTree,
  ROOT,
} from '../../../models/replication/leaderless/merkle.js';
import { hashOf, preference } from '../../../models/replication/leaderless/ring.js';
import { merge, sameVersions, type Version } from '../../../models/replication/leaderless/versions.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { models } from '../../support/small-scenario.js';

interface Parts {
  readonly count?: number;
  readonly params?: string;
  readonly operations?: string;
  readonly rate?: string;
  readonly faults?: string;
  /** With `front`, clients call a load balancer whose backup accepts any operation, so validation cannot reject one. */
  readonly target?: 'db' | 'front';
}

const FRONT = `front: { model: traffic/load-balancer, params: { upstream: db, backup: spare } }
  spare: { model: queueing/station, params: { service: 1ms } }`;

function parse({
  count = 3,
  params = '',
  operations = '{ read: 50%, write: 50% }',
  rate = '50/s',
  faults = '',
  target = 'db',
}: Parts) {
  const text = `
duration: 8s
nodes:
  db: { model: replication/leaderless, count: ${count}, params: { ${params} } }
  ${target === 'front' ? FRONT : ''}
network: { latency: 1ms }
clients:
  app: { count: 4, target: ${target}, arrivals: poisson(${rate}), operations: ${operations}, keys: uniform(4), balance: random, until: 5s }
faults: [${faults}]
`;
  return parseScenario(text, { file: 'test.yaml', models });
}

function run(parts: Parts) {
  const parsed = parse(parts);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const { record } = simulate(parsed.scenario, models, { seed: '1', freeze: true });
  expect(record.stopped).toBeUndefined();
  expect(record.violations).toEqual([]);
  const values = (name: string) => record.measures.find((each) => each.name.includes(name))!.values;
  return { record, operations: record.clients[0]!.operations, values };
}

const CUT = '{ at: 1s, for: 2s, partition: isolate(db/3) }';

describe('responses', () => {
  test.each(['cas', 'increment'])(
    '%s is rejected by validation, and fails at run time if a load balancer forwards it',
    (f) => {
      const operations = `{ ${f}: 100% }`;
      const expected = 'an operation of db: read, write or delete';
      expect(parse({ operations })).toMatchObject({ ok: false, problems: [{ expected }] });
      const refused = run({ operations, target: 'front' }).operations[0]!;
      expect(refused).toMatchObject({
        outcome: 'fail',
        error: expect.stringContaining(f === 'cas' ? 'consensus/raft' : 'read, write'),
      });
    },
  );

  test('a read returns what was written, and nothing once it is deleted', () => {
    const { operations } = run({ operations: '{ read: 60%, write: 20%, delete: 20% }', rate: '20/s' });
    const reads = operations.filter(({ f }) => f === 'read');
    expect(reads.some(({ output }) => output === null)).toBe(true);
    expect(reads.some(({ output }) => typeof output === 'number')).toBe(true);
    expect(operations.every(({ outcome }) => outcome === 'ok')).toBe(true);
  });

  // §4.4: concurrent versions are siblings.
  test('siblings are kept, and returned on request', () => {
    const settings = { params: 'readResult: siblings, context: coordinator, r: 1, w: 1', rate: '400/s' };
    const lists = run(settings)
      .operations.filter(({ f }) => f === 'read')
      .map(({ output }) => output as number[]);
    expect(Math.max(...lists.map(({ length }) => length))).toBeGreaterThan(1);
    const one = run({ ...settings, params: 'r: 1, w: 1, conflicts: lww' });
    expect(one.operations.every(({ output }) => !Array.isArray(output) || output.length <= 1)).toBe(true);
  });
});

describe('mistakes in parameters', () => {
  test.each([
    ['r: 4', 'r', 'at most the number of replicas'],
    ['w: 4', 'w', 'at most the number of replicas'],
    ['sloppy: true, hintedHandoff: false', 'sloppy', 'unless hintedHandoff is true'],
    ['replicaTimeout: 1s', 'replicaTimeout', 'shorter than the parameter timeout'],
  ])('%s', (params, _param, words) => {
    const parsed = parse({ params });
    expect(parsed.ok).toBe(false);
    expect(JSON.stringify(parsed)).toContain(words);
  });
});

describe('replicas that were partitioned', () => {
  const only = (params: string) => run({ faults: CUT, params });
  const apart = (params: string) =>
    only(params)
      .values('differ at the end')
      .reduce((a, b) => a + b, 0);

  test.each([
    ['hints', 'antiEntropy: none, readRepair: none'],
    ['anti-entropy', 'hintedHandoff: false, readRepair: none'],
    ['read repair', 'hintedHandoff: false, antiEntropy: none'],
  ])('are brought up to date by %s alone', (_by, params) => {
    expect(apart(params)).toBe(0);
  });

  test('stay stale without any repair mechanism', () => {
    // A write after the partition would reach all replicas, so clients stop before it heals.
    const parsed = parse({
      faults: CUT,
      params: 'hintedHandoff: false, antiEntropy: none, readRepair: none',
    });
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
    const clients = parsed.scenario.clients.map((each) => ({ ...each, until: 2e9 }));
    const { record } = simulate({ ...parsed.scenario, clients }, models, { seed: '1' });
    const { values } = record.measures.find(({ name }) => name.includes('differ at the end'))!;
    expect(Math.max(...values)).toBe(1);
  });

  test('hints wait until their owner is back', () => {
    const { values } = only('antiEntropy: none, readRepair: none');
    const waited = values('hint was delivered');
    expect(waited.length).toBeGreaterThan(0);
    expect(Math.max(...waited)).toBeGreaterThan(1e9);
  });
});

describe('the ring', () => {
  const members = [4, 5, 6, 7, 8];

  test('a key has N replicas, and the other nodes are fallbacks in ring order', () => {
    for (let key = 0; key < 50; key++) {
      const { owners, others } = preference(String(key), members, 3);
      expect([...owners, ...others].sort()).toEqual(members);
      expect(owners.map((each, i) => (each - owners[0]! - i + 10) % 5)).toEqual([0, 0, 0]);
    }
    expect(preference('1', members, 0).owners.length).toBe(5);
    expect(preference('1', members, 9).owners.length).toBe(5);
  });

  // Chi-square with 4 degrees of freedom: 18.5 at 0.1 %.
  test('keys are spread evenly', () => {
    const chi = (place: (key: number) => number) => {
      const counts = members.map(() => 0);
      for (let key = 0; key < 5000; key++) counts[place(key)]!++;
      return counts.reduce((sum, each) => sum + (each - 1000) ** 2 / 1000, 0);
    };
    expect(chi((key) => hashOf(String(key)) % 5)).toBeLessThan(18.5);
    expect(chi((key) => String(key).length % 5)).toBeGreaterThan(18.5);
  });
});

/** Creates a version of a key from one of three coordinators. Equal arguments give equal versions. */
const version = (node: number, time: number): Version => ({
  value: time * 10 + node,
  deleted: false,
  at: (time * 7 + node * 5) % 13,
  node,
  time,
  past: Array.from(
    { length: node + 1 },
    (_, each) => [each, each === node ? time : Math.max(1, time - 2)] as const,
  ),
});
const lists = fc.array(
  fc.tuple(fc.nat(2), fc.integer({ min: 1, max: 6 })).map(([node, time]) => version(node, time)),
  {
    maxLength: 4,
  },
);

describe.each(['lww', 'version-vector'] as const)('merging, %s', (rule) => {
  const of = (list: readonly Version[]) =>
    list.reduce<readonly Version[]>((all, each) => merge(rule, all, [each]), []);

  test('is a join: order, grouping and repetition do not matter', async () => {
    await fc.assert(
      fc.property(lists, lists, lists, (a, b, c) => {
        const x = of(a);
        const y = of(b);
        const z = of(c);
        expect(sameVersions(merge(rule, x, y), merge(rule, y, x))).toBe(true);
        expect(sameVersions(merge(rule, merge(rule, x, y), z), merge(rule, x, merge(rule, y, z)))).toBe(true);
        expect(sameVersions(merge(rule, x, x), x)).toBe(true);
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  test('control: overwriting is not a join', () => {
    const overwrite = (_old: readonly Version[], incoming: readonly Version[]) => incoming;
    const x = [version(0, 1)];
    const y = [version(1, 1)];
    expect(sameVersions(overwrite(x, y), overwrite(y, x))).toBe(false);
  });
});

describe('Merkle trees', () => {
  const share = (keys: readonly number[], time = 1) =>
    keys.map((key) => [String(key), [version(0, time)]] as const);
  /** The leaves that anti-entropy would compare. */
  const differing = (a: Uint32Array, b: Uint32Array, at = ROOT): readonly number[] =>
    a[at] === b[at] ? [] : isLeaf(at) ? [at] : childrenOf(at).flatMap((each) => differing(a, b, each));

  test('comparing two trees finds exactly the leaves that differ', () => {
    const keys = Array.from({ length: 200 }, (_, i) => i);
    const ours = merkleTree(share(keys));
    expect(differing(ours, merkleTree(share([...keys].reverse())))).toEqual([]);
    const theirs = merkleTree([...share(keys.filter((key) => key !== 77)), ...share([77], 2)]);
    expect(differing(ours, theirs)).toEqual([leafOf('77')]);
    const without = merkleTree(share(keys.filter((key) => key !== 5)));
    expect(differing(ours, without)).toEqual([leafOf('5')]);
  });
});
