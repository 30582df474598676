/** `foretell estimate` with uneven keys, with resources that grow with another group, and with loops. */
import { expect, test } from 'vitest';
import { estimateText } from '../../../../reports/pages/estimate-page.js';
import { type EstimateResult, estimateResult } from '../../../../src/analysis/results/estimate.js';
import { estimated } from '../../../generator/estimated.js';

const service = (operations: unknown, count = 1, params = {}) => ({
  model: 'service',
  count,
  params: { operations, ...params },
});

function of(nodes: object, users: object = {}) {
  const clients = {
    users: { target: 'api', arrivals: 'poisson(10/s)', operations: { write: '100%' }, ...users },
  };
  const result = estimateResult.parse(estimated(JSON.stringify({ nodes, clients })));
  return { ...result, text: estimateText(result, { width: 300, color: false }) };
}

test.each([
  ['sharded store', { model: 'partitioning/sharded-store', count: 6 }],
  ['load balancer', { model: 'traffic/load-balancer', params: { upstream: 'web', balance: 'hash' } }],
])('few keys at a %s are listed as ignored, and many keys are not', (_, api) => {
  const ignoredWith = (keys: string) => of({ api, web: service(['wait 1ms'], 4) }, { keys }).ignored.join();
  expect(ignoredWith('uniform(60)')).toContain('uneven spread of keys');
  expect(ignoredWith('uniform(1M)')).not.toContain('uneven spread of keys');
});

test('consumer slots count towards the consumers that are needed', () => {
  const resourcesOf = (params: object) =>
    of({
      api: { model: 'messaging/queue', params: { subscribers: ['mailers'], prefetch: 1, ...params } },
      mailers: service(['wait 398ms'], 2),
    }).resources;
  expect(resourcesOf({})[0]).toMatchObject({
    group: 'api',
    resource: 'consumer slots',
    utilisation: expect.closeTo(2, 2),
    nodesOf: 'mailers',
    nodesNeeded: 6,
  });
  expect(resourcesOf({}).map(({ nodesNeeded }) => nodesNeeded)).not.toContain(null);
  expect(resourcesOf({ maxUnacked: 4 }).map(({ nodesNeeded }) => nodesNeeded)).toContain(null);
});

test('the connection slots of a load balancer count towards the servers that are needed', () => {
  const api = { model: 'traffic/load-balancer', params: { upstream: 'web', maxConnections: 1 } };
  expect(of({ api, web: service(['wait 398ms'], 2) }).resources[0]).toMatchObject({
    group: 'api',
    resource: 'connection slots',
    nodesOf: 'web',
    nodesNeeded: 6,
  });
});

test('a loop that the parser cannot decide is named, and has no numbers', () => {
  const withShare = (share: number) =>
    of({
      api: service([{ 'by chance': { [`${share}%`]: ['call other', 'call other'] } }]),
      other: service(['call api']),
    });
  for (const share of [50, 90]) {
    expect(withShare(share).loop).toEqual(['api', 'other', 'api']);
    expect(withShare(share).text).toMatch(/no estimate.*api → other → api\.\n\D*$/);
    expect(withShare(share).resources).toEqual([]);
  }
  expect(withShare(49.9).loop).toBeUndefined();
});

test.each([
  [1, {}, 1, 3],
  [3, {}, 0.5, 3],
  [5, {}, 0.25, 3],
  [5, { initialMembers: 2 }, 0.5, 3],
  [5, { initialMembers: 1 }, 1, null],
])(
  'only the members of a sharded store with %i nodes and %j do work',
  (count, params, utilisation, nodesNeeded) => {
    const api = { model: 'partitioning/sharded-store', count, params: { service: '100ms', ...params } };
    expect(of({ api }, { keys: 'uniform(1M)' }).resources[0]).toMatchObject({
      utilisation: expect.closeTo(utilisation, 4),
      nodesNeeded,
    });
  },
);

test.each([
  ['sticky', {}, 2],
  ['round-robin', {}, 2],
  ['pinned', {}, null],
  ['sticky', { divide: true }, null],
])(
  'with balance %s and %j, the gateways needed do not depend on the current count',
  (balance, params, nodesNeeded) => {
    const [one, two] = [1, 2].map((count) => {
      const api = { model: 'traffic/gateway', count, params: { upstream: 'web', limit: 8, ...params } };
      return of({ api, web: service(['wait 1ms']) }, { balance }).resources[0];
    });
    expect(one).toMatchObject({ utilisation: 1.25, nodesNeeded });
    expect(two).toMatchObject({ utilisation: nodesNeeded === null ? 1.25 : 0.625, nodesNeeded });
  },
);

test.each([1, 2])('more than %i nodes do not help one sticky client, and the output says why', (count) => {
  const { resources, text } = of(
    { api: service(['compute 90ms'], count, { cores: 1 }) },
    { balance: 'sticky' },
  );
  expect(resources[0]).toMatchObject({
    resource: 'cores',
    utilisation: expect.closeTo(0.9, 6),
    nodesNeeded: null,
    affinity: 'sticky',
  });
  expect(text).toMatch(/no number of nodes .*balance: sticky/);
});

test.each([
  [0, 4],
  [1, 1],
  [3, 3],
])('a fork-join with fanOut %i calls %i of 4 leaves', (fanOut, calls) => {
  const leaf = { model: 'queueing/station', count: 4, params: { service: '1ms' } };
  const { load, resources } = of({
    api: { model: 'queueing/fork-join', params: { upstream: 'leaf', fanOut } },
    leaf,
  });
  expect(resources[0]!.utilisation).toBeCloseTo((load * calls * 0.001) / 4, 9);
});

test('the node of one sticky client may be in any zone, and the transfer between zones is listed for that reason', () => {
  const [sticky, even] = ['sticky', 'round-robin'].map((balance) =>
    estimated(
      JSON.stringify({
        regions: { us: { zones: 2 } },
        network: { price: { betweenZones: '$1/GB' } },
        nodes: { api: service(['call db'], 2), db: service(['wait 1ms']) },
        clients: { users: { target: 'api', arrivals: 'poisson(10/s)', balance } },
      }),
    ),
  );
  const costsOf = ({ groups }: EstimateResult) => groups.map(({ costs }) => costs[0]!.perMonth);
  expect(Math.min(...costsOf(even!))).toBeGreaterThan(0);
  expect(costsOf(sticky!)).toEqual(costsOf(even!));
  expect([sticky, even].map((each) => each!.omitted.map(({ group }) => group))).toEqual([['api', 'db'], []]);
});

test('the cost counts no more requests than maxOperations allows', () => {
  const api = { ...service(['wait 1ms']), price: { request: '$1/million' } };
  const [few, more] = [10, 20].map((maxOperations) => of({ api }, { maxOperations }).groups[0]!.costs[0]!);
  expect(more!.perMonth).toBeCloseTo(2 * few!.perMonth, 9);
});

const leaderless = (count: number, params: object = {}) => ({
  api: { model: 'replication/leaderless', count, params: { cores: 1, service: '40ms', ...params } },
});
const HOT = { balance: 'round-robin', keys: 'hot(1M, 1, 90%)' };

test.each([
  ['read', {}, 1],
  ['read', { sendTo: 'random' }, 2 / 3],
  ['write', { conflicts: 'lww' }, 1],
  ['write', {}, 2],
])('each replica of a hot key in a leaderless store carries its load: %s with %j', (f, params, visits) => {
  const { resources, ignored } = of(leaderless(9, params), { ...HOT, operations: { [f]: '100%' } });
  expect(resources[0]!.utilisation).toBeCloseTo(10 * (0.9 + 0.1 / 3) * 0.04 * visits, 4);
  expect(ignored.join()).not.toContain('repair');
});

test('a store needs at least as many nodes as a key has replicas', () => {
  expect(of(leaderless(5, { service: '1ms' })).resources[0]!.nodesNeeded).toBe(3);
});

test('read repair is listed as ignored only if it is on, and there are reads and writes', () => {
  const ignoredWith = (readRepair: string) =>
    of(leaderless(3, { readRepair }), { operations: { read: '50%', write: '50%' } }).ignored.join();
  expect(ignoredWith('background')).toContain('read repair');
  expect(ignoredWith('none')).not.toContain('repair');
});

test('a replica of a hot key in a sharded store replays all of its writes', () => {
  const api = { model: 'partitioning/sharded-store', count: 9, params: { replicas: 3, applyTime: '40ms' } };
  const replay = of({ api }, HOT).resources.find(({ resource }) => resource === 'replay');
  expect(replay!.utilisation).toBeCloseTo(10 * (0.9 + (0.1 * 2) / 8) * 0.04, 4);
});

test('a cache says that it ignores the replicas of a hot key', () => {
  const api = { model: 'caching/cache', count: 3, params: { replicas: 2 } };
  expect(of({ api }, HOT).ignored.join()).toContain('hot key');
  expect(of({ api }, { keys: 'uniform(1M)' }).ignored.join()).not.toContain('hot key');
});

const SERVERLESS = {
  api: { model: 'scaling/function', params: { upstream: 'instances', maxConcurrency: 10 } },
  instances: service(['wait 1498ms'], 10),
};

test.each(['round-robin', 'sticky'])(
  'a function needs more concurrency, not more nodes, with balance %s',
  (balance) => {
    const { resources, text } = of(SERVERLESS, { balance });
    expect(resources[0]).toMatchObject({ resource: 'concurrency', nodesNeeded: null, nodesMax: 1 });
    expect(text).toContain('raise concurrency from 10 to 22, because the model allows at most 1 node');
  },
);

test('the availability of a function does not depend on one of its instances', () => {
  expect(of(SERVERLESS).availability[0]!.parts.map(({ group }) => group)).toEqual(['api']);
});

test.each([
  ['call every shards', true],
  [{ parallel: ['call shards', 'call shards'] }, true],
  ['call shards', false],
])('the latency of %j says whether it leaves out the slowest parallel call', (step, isParallel) => {
  const { text } = of({ api: service([step]), shards: service(['wait exponential(20ms)'], 8) });
  expect(text.includes('without queueing or the wait for the slowest parallel call')).toBe(isParallel);
});
