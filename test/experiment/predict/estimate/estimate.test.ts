/** `foretell estimate` against arithmetic done by hand. */
import { describe, expect, test } from 'vitest';
import { estimateText } from '../../../../reports/pages/estimate-page.js';
import { type EstimateResult, estimateResult } from '../../../../src/analysis/results/estimate.js';
import { che, zipfClasses } from '../../../../src/analysis/stats/theory/che.js';
import { estimate } from '../../../../src/experiment/predict/estimate/estimate.js';
import { popularityOf } from '../../../../src/experiment/predict/estimate/keys.js';
import { loadOf } from '../../../../src/experiment/run/load.js';
import { printArrivals } from '../../../../src/language/arrivals/index.js';
import { scaled } from '../../../../src/scenario/vary.js';
import { parsed } from '../../../support/evaluated.js';
import { models } from '../../../support/small-scenario.js';

const service = (operations: unknown, params: object = {}, more: object = {}) => ({
  model: 'service',
  params: { operations, ...params },
  ...more,
});

/** The clients call `api` at 100/s, and a round trip takes 2 ms. */
function scenarioOf(nodes: object, users: object = {}, more: object = {}) {
  const clients = {
    users: {
      target: 'api',
      arrivals: 'poisson(100/s)',
      balance: 'round-robin',
      operations: { read: '100%' },
      ...users,
    },
  };
  const read = parsed(JSON.stringify({ nodes, clients, ...more }));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const ASSUMED = { utilisation: 0.7, nodeAvailability: 0.99 };
const of = (...args: Parameters<typeof scenarioOf>) =>
  estimateResult.parse(estimate(scenarioOf(...args), models, ASSUMED));
const near = (value: number) => expect.closeTo(value, 6);
const textOf = (result: EstimateResult) => estimateText(result, { width: 200, color: false });

describe('load', () => {
  const arrivals = 'daily(users=864k, requests=10, peak=3)';

  test('daily users give the mean rate, and each step shows its arithmetic', () => {
    const result = of({ api: service(['compute 10ms'], { cores: 2 }, { count: 2 }) }, { arrivals });
    expect(result.clients).toMatchObject([{ mean: near(100), peak: near(300) }]);
    expect(result.resources[0]).toMatchObject({
      group: 'api',
      resource: 'cores',
      utilisation: near(0.75),
      saturatesAt: near(4 / 3),
    });
    const text = textOf(result);
    expect(text).toMatch(/api \(cores\).* 75 %.* 300\/s.* 400\/s/);
    expect(text).toContain('864,000 users × 10 requests ÷ 86,400 s = 100/s on average, × 3 = 300/s');
    expect(text).toContain('300/s × 10 ms = 3 of 4: 75 %');
    expect(text).toContain('3 (has 2) for cores: 2 × 75 % ÷ 70 % = 2.14');
  });

  test('daily users are printed as they were written, and experiments can scale them', () => {
    const scenario = scenarioOf({ api: service(['wait 1ms']) }, { arrivals });
    expect(printArrivals(scenario.clients[0]!.arrivals)).toContain('daily(users=864000, requests=10, peak=3');
    expect(loadOf(scenario)!.settingsAt(600)[0]!.value).toContain('daily(200/s, peak=3');
    expect(scaled(arrivals, 'rate', 2)).toBe('daily(users=1728000, requests=10, peak=3)');
  });

  test('daily users need their requests, and exclude a rate', () => {
    for (const text of ['daily(users=1M, peak=3)', 'daily(5/s, users=1M, requests=2, peak=3)'])
      expect(() => scenarioOf({ api: service(['wait 1ms']) }, { arrivals: text })).toThrow(/arrivals/);
  });

  test('closed-loop clients follow the response time law, up to the capacity', () => {
    const peakOf = (count: number) =>
      of({ api: service(['compute 8ms'], { cores: 1 }) }, { count, arrivals: 'closed(think=90ms)' })
        .clients[0]!.peak;
    expect([peakOf(5), peakOf(50)]).toEqual([near(50), near(125)]);
  });

  test('what the estimate ignores is listed by name', () => {
    const { ignored } = of({ api: service(['wait 1ms']) }, { maxOperations: 10, attempts: 3 });
    expect(ignored).toEqual(
      expect.arrayContaining(['that maxOperations ends the peak load (users)', 'retries (users)']),
    );
  });

  test('scheduled work takes capacity, but does not grow with the load', () => {
    const api = service(
      { read: ['compute 2ms'], report: ['compute 400ms'] },
      { cores: 1, schedule: { report: '2s' } },
    );
    expect(of({ api }).resources[0]).toMatchObject({ utilisation: near(0.4), saturatesAt: near(4) });
  });
});

describe('resources', () => {
  const db = service(['wait 8ms']);

  test('rates follow branches, repetitions, early ends and fan-out', () => {
    const steps = [
      { 'by chance': { '20%': ['respond ok'] } },
      { 'repeat 3': ['call db'] },
      'call every shards',
    ];
    const { groups } = of({ api: service(steps), db, shards: { ...db, count: 5 } });
    expect(groups.map(({ operations }) => operations[0]!.rate)).toEqual([100, 240, 400].map(near));
  });

  test('threads and connections are held during calls, and parallel calls overlap', () => {
    const api = service(
      [{ parallel: ['call db', 'call db'] }],
      { threads: 10 },
      { calls: { db: { limit: 'pool(4)' } } },
    );
    expect(of({ api, db }).resources).toMatchObject([
      { resource: 'connections to db', used: near(2), saturatesAt: near(2) },
      { resource: 'threads', used: near(1) },
    ]);
  });

  test('a limit per key applies to the busiest key', () => {
    const api = service(['call db'], {}, { calls: { db: { keyLimit: 'pool(1)' } } });
    expect(of({ api, db }, { keys: 'uniform(4)' }).resources[0]).toMatchObject({
      scope: 'key',
      utilisation: near(0.25),
    });
  });

  test.each([
    ['round-robin', 0.25, 2],
    ['sticky', 1, null],
    // The hash sends the two keys to different nodes, with two nodes as with four.
    ['hash', 0.5, 2],
  ])('balance: %s determines the load of the busiest node', (balance, utilisation, nodesNeeded) => {
    const api = service(['compute 10ms'], { cores: 1 }, { count: 4 });
    expect(of({ api }, { balance, keys: 'uniform(2)' }).resources[0]).toMatchObject({
      utilisation: near(utilisation),
      nodesNeeded,
    });
  });

  test('the capacity of a batcher is reached with full batches', () => {
    const api = service([{ 'batch(size=10)': ['wait 10ms + 1ms per item'] }]);
    expect(of({ api }).resources[0]).toMatchObject({ resource: 'batcher', saturatesAt: near(5) });
  });

  test('a link carries each request', () => {
    const network = { links: [{ from: 'api', to: 'db', bandwidth: '51200B/s' }] };
    expect(of({ api: service(['call db']), db }, {}, { network }).resources[0]).toMatchObject({
      group: 'api',
      resource: 'link to db',
      utilisation: near(0.5),
    });
  });

  test('the steps of a key class count with the share of its requests', () => {
    const api = service([{ 'by class': { big: ['compute 10ms'], other: ['compute 1ms'] } }], { cores: 1 });
    const { resources } = of(
      { api },
      { keys: 'uniform(1000)' },
      { keyClasses: { big: '10%', small: 'rest' } },
    );
    expect(resources[0]!.utilisation).toEqual(near(0.19));
  });

  test('coarse bands of Zipf’s law give the same hit ratio as fine bands', () => {
    const { hitRatio } = popularityOf({ kind: 'zipf', count: 5000, exponent: 1 }, 1);
    expect(hitRatio(500)).toBeCloseTo(1 - che(zipfClasses(5000, 1), 500), 3);
  });

  test('the headline names a group without an estimate', () => {
    const scenario = scenarioOf({ api: db });
    const { demand: _, ...without } = models.get('service')!;
    const result = estimate(scenario, new Map([['service', without]]), ASSUMED);
    expect(result.groups).toMatchObject([{ name: 'api', isEstimated: false }]);
    expect(textOf(result).split('\n')[0]).toContain('no estimate for api');
  });
});

test('cost and bandwidth follow the mean and the peak rate', () => {
  const price = { node: '$1/h', request: '$1/million', transfer: '$0.10/GB' };
  const [api] = of(
    { api: service(['wait 1ms'], {}, { count: 2, price, responseSize: '10kB' }) },
    { arrivals: 'daily(100/s, peak=3)' },
  ).groups;
  expect(api!.sentPerSecond).toEqual(near(3e6));
  expect(api!.costs.map(({ perMonth }) => perMonth)).toEqual([1460, 262.8, 262.8].map(near));
});

test('the leader of ZAB sends each follower a commit of 64 bytes for each entry, unlike that of Multi-Paxos', () => {
  const sent = (model: string) => {
    const network = { links: [{ from: 'api', to: 'api', bandwidth: '64kB/s' }] };
    const { resources } = of({ api: { model, count: 3 } }, { balance: 'primary' }, { network });
    return resources.find(({ resource }) => resource.startsWith('link'))!.utilisation;
  };
  expect(sent('consensus/zab') - sent('consensus/paxos')).toEqual(near(0.1));
});

test('a store grows by its mean write rate times the record size', () => {
  const users = { arrivals: 'daily(100/s, peak=3)', operations: { read: '90%', write: '10%' } };
  const scenario = scenarioOf({ api: service(['call db']), db: { model: 'database' } }, users);
  const { groups } = estimate(scenario, models, { ...ASSUMED, recordSize: 1000 });
  expect(groups.map(({ storage }) => storage?.perDay)).toEqual([undefined, near(10 * 1000 * 86_400)]);
});

test('each item of a batch is a record, in storage and on the disk', () => {
  const users = { operations: { write: '100%' } };
  const batched = service([{ 'batch(size=50, concurrency=unlimited)': ['call db'] }]);
  const plain = scenarioOf({ api: batched, db: { model: 'database' } }, users);
  expect(estimate(plain, models, { ...ASSUMED, recordSize: 100 }).groups[1]!.storage).toMatchObject({
    writes: near(100),
    perDay: near(100 * 100 * 86_400),
  });
  for (const kind of ['lsm', 'b-tree']) {
    const db = {
      model: 'database',
      params: { engine: { kind, stored: '100GB', recordSize: '2kB', cache: '1GB' } },
    };
    const [single, bulk] = [service(['call db']), batched].map((api) => of({ api, db }, users));
    const diskOf = ({ resources }: EstimateResult) => resources.find(({ resource }) => resource === 'disk')!;
    expect(diskOf(bulk!).used).toEqual(near(diskOf(single!).used));
    expect(bulk!.groups[1]!.storage!.perDay / 86_400).toEqual(near(100 * 2000));
  }
});

describe('logs', () => {
  const streamOf = (count: number, log: object = {}, time = '24ms') =>
    of(
      {
        api: { model: 'streaming/log', count: 3, params: { partitions: 6, recordSize: '1kB', ...log } },
        readers: { model: 'streaming/consumer', count, params: { log: 'api', operations: [`wait ${time}`] } },
      },
      { operations: { publish: '100%' }, balance: undefined, keys: 'uniform(1M)' },
    );
  const handlersOf = ({ resources }: EstimateResult) =>
    resources.find(({ resource }) => resource === 'handlers');

  // One partition takes 100/s ÷ 6 × 24 ms = 40 % of a consumer.
  test.each([
    [1, 2.4],
    [3, 0.8],
    [5, 0.8],
    [6, 0.4],
    [12, 0.4],
  ])('%d consumers own whole partitions', (count, utilisation) => {
    expect(handlersOf(streamOf(count))).toMatchObject({ utilisation: near(utilisation), nodesNeeded: 6 });
  });

  test('no number of consumers helps if one partition exceeds the target', () => {
    expect(handlersOf(streamOf(6, { partitions: 3 }))).toMatchObject({
      utilisation: near(0.8),
      nodesOf: 'readers',
      nodesNeeded: null,
    });
  });

  test.each([
    [{}, '25.9 GB per day = 9.46 TB per year'],
    [{ retention: '1h' }, 'retention keeps 1.08 GB'],
    [{ retention: '1h', retentionSize: '10MB' }, 'retention keeps 180 MB'],
  ])('three replicas of 100 kB/s with %j', (log, text) => {
    expect(textOf(streamOf(6, log))).toContain(text);
  });
});

test('a held resource yields only to a resource that its holders wait for', () => {
  // The pool is at 100/s × 10 ms ÷ 2 = 50 %, and the cores are at 49.5 %.
  const firstOf = (steps: string[], db: object) =>
    of({ api: service(steps, { cores: 1 }, { calls: { db: { limit: 'pool(2)' } } }), db }).resources[0];
  expect(firstOf(['compute 4.95ms', 'call db'], service(['wait 8ms']))).toMatchObject({
    resource: 'connections to db',
  });
  expect(firstOf(['call db'], service(['compute 4.95ms', 'wait 3.05ms'], { cores: 1 }))).toMatchObject({
    group: 'db',
    resource: 'cores',
  });
});

test.each([4, 12])(
  'an autoscaler with max %d keeps its minimum size, which decides the availability',
  (max) => {
    const result = of(
      {
        api: service(['compute 1ms'], { cores: 1 }, { count: 2 }),
        scaler: { model: 'scaling/autoscaler', params: { group: 'api', min: 2, max, target: '60%' } },
      },
      {},
      { faults: [{ mtbf: '998s', mttr: '2s', crash: 'api/1' }] },
    );
    expect(result.availability[0]!.parts[0]).toMatchObject({ of: 2, node: near(1 - 0.002 / 2) });
    expect(result.groups[0]).toMatchObject({ name: 'api', nodesMin: 2, nodes: max, isResized: true });
    expect(result.resources.find(({ resource }) => resource === 'cores')!.nodesNeeded).toBe(1);
    expect(textOf(result)).toContain(`2 (has 2 to ${max})`);
  },
);

describe('the size of pods', () => {
  const pods = (base: string, more: object = {}) =>
    service(
      ['compute 4ms', 'wait 96ms'],
      { cores: 2, threads: 10 },
      { count: 2, runtime: { memory: { base, perRequest: '10Mi' } }, price: { node: '$1/h' }, ...more },
    );

  test.each([
    ['0Mi', 1],
    ['100Mi', 3],
    ['141Mi', null],
  ])('the base memory of %s does not shrink with more nodes', (base, needed) => {
    // Requests hold 100 MiB in all, and 70 % of the limit is 140 MiB.
    const { resources } = of({ api: pods(base, { resources: { limits: { memory: '200Mi' } } }) });
    expect(resources.find(({ resource }) => resource === 'memory')!.nodesNeeded).toBe(needed);
  });

  test('an autoscaler measures the CPU of nodes whose cores are unlimited', () => {
    const scaler = { model: 'scaling/autoscaler', params: { group: 'api', target: '50%' } };
    expect(of({ api: service(['compute 20ms']), scaler }).groups[0]!.nodesMean).toBe(4);
  });

  test.each([
    [{ target: '50%' }, 8, 'target'],
    [{ target: '50%', max: 5 }, 5, 'target'],
    [{ target: '50%', min: 9 }, 9, 'target'],
    [{ metric: 'memory(api)', target: '60%' }, 5, 'target'],
    [{ metric: 'utilisation(api.threads)', target: '25%' }, 4, 'target'],
    [{ metric: 'concurrency(api.threads)', target: '3' }, 4, 'target'],
    [{ metric: ['cpu(api)', 'rate(api)'], target: ['50%', '10/s'] }, 10, 'target'],
    [{ metric: 'p99(users)', target: '200ms' }, 2, 'initial size'],
    [{ adjustments: [{ above: '50%', add: 1 }] }, 2, 'initial size'],
  ])('an autoscaler with %j is priced at %d nodes', (params, nodesMean, sizedBy) => {
    const result = of({
      api: pods('100Mi', { resources: { requests: { cpu: '100m', memory: '200Mi' } } }),
      scaler: { model: 'scaling/autoscaler', params: { group: 'api', max: 20, ...params } },
    });
    expect(result.groups[0]).toMatchObject({
      nodesMean,
      sizedBy,
      costs: [{ perMonth: near(730 * nodesMean) }],
    });
    expect(/total.*initial size/.test(textOf(result))).toBe(sizedBy === 'initial size');
  });
});

describe('availability', () => {
  const db = service(['wait 1ms']);
  const totalOf = (steps: unknown, more: object = {}) =>
    of({ api: service(steps, {}, { count: 2 }), db, shards: { ...db, count: 3 } }, {}, more).availability[0]!
      .total;
  const API = 1 - 0.01 * 0.01;

  test.each([
    ['a required group is in series', ['call db', 'call db'], 0.99],
    ['a group counts for the requests that call it', [{ 'by chance': { '10%': ['call db'] } }], 0.999],
    ['a handled failure does not count', ['call db', { 'if failed': ['wait 1ms'] }], 1],
    ['a handler that fails does not help', ['call db', { 'if failed': ['fail'] }], 0.99],
    ['a call to every node needs all of them', ['call every shards'], 0.99 * 0.99 * 0.99],
  ])('%s', (_, steps, expected) => {
    expect(totalOf(steps)).toEqual(near(API * expected));
  });

  test.each([
    ['one node carries a light load', '5ms', { cores: 1 }, 1, 1 - 0.01 ** 3],
    ['a load of 1.5 nodes needs two', '15ms', { cores: 1 }, 2, 0.99 ** 3 + 3 * 0.99 ** 2 * 0.01],
    ['threads count as capacity', '50ms', { threads: 2 }, 3, 0.99 ** 3],
    ['less than one core of work needs no stated capacity', '5ms', {}, 1, 1 - 0.01 ** 3],
  ])('%s', (_, time, params, nodes, total) => {
    const { availability } = of({ api: service([`compute ${time}`], params, { count: 3 }) });
    expect(availability).toMatchObject([{ total: near(total), parts: [{ nodes, of: 3 }] }]);
  });

  test.each([
    ['exceeded', { cores: 1 }],
    ['unstated', {}],
  ])('there is no total if the capacity is %s', (capacity, params) => {
    const result = of({ api: service(['compute 40ms'], params, { count: 3 }) });
    expect(result.availability).toMatchObject([{ total: null, parts: [{ capacity }] }]);
    expect(textOf(result)).not.toContain('downtime');
  });

  test.each([
    [false, 1],
    [true, 2],
  ])('with strictSync: %s, a write to a synchronous pair needs %i of its nodes', (strictSync, nodes) => {
    const api = { model: 'database', count: 2, params: { replication: 'sync', strictSync } };
    const { availability } = of({ api }, { operations: { write: '100%' } });
    expect(availability[0]!.parts).toMatchObject([{ nodes, of: 2 }]);
  });

  test('a recurring fault replaces the assumed availability', () => {
    const faults = [{ mtbf: '998s', mttr: '2s', crash: 'db' }];
    expect(totalOf(['call db'], { faults })).toEqual(near(API * 0.998));
  });
});

test.each([
  ['can exceed the limit', 'pool(6)', {}, true],
  ['fit within the limit', 'pool(5)', {}, false],
  ['end at a connection queue', 'pool(6)', { queueLimit: 10 }, false],
])(
  'idle connections are listed as ignored only if they matter: pools that %s',
  (_, limit, more, isListed) => {
    const api = service(['call db'], {}, { count: 4, calls: { db: { limit } } });
    const { ignored } = of({ api, db: { model: 'database', params: { maxConnections: 20, ...more } } });
    expect(ignored.join().includes('idle pool connections')).toBe(isListed);
  },
);
