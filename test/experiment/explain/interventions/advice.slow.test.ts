/** The search for causes and remedies, on small systems in which the busiest resource misleads. */

import { expect, test } from 'vitest';
import { isBottleneck } from '../../../../reports/advice-text.js';
import { chooseCharts } from '../../../../reports/charts/index.js';
import { runOverview } from '../../../../reports/pages/run-overview.js';
import type { ReportData } from '../../../../src/analysis/results/result.js';
import { createInProcess } from '../../../../src/host/executors/in-process.js';
import { advised, remedyPaths } from '../../../support/advice.js';
import { once } from '../../../support/once.js';
import { runnerOf } from '../../../support/runner.js';

const system = (nodes: string, bounds: string, more = '') => `duration: 30s
warmUp: 3s
nodes: ${nodes}
clients:
  users: { target: api, balance: round-robin, arrivals: poisson(40/s), operations: { get: 100% }, timeout: 60s }
expect: [ ${bounds} ]
${more}`;

const TWO_TIERS = system(
  `
  api: { model: service, params: { cores: 1, operations: [ compute 33ms, call db ] }, price: { node: $100/month } }
  db: { model: service, params: { cores: 1, operations: [ compute 30ms ] }, price: { node: $300/month } }`,
  'p90(users) < 400ms',
);

const SHORT_TIMEOUT = system(
  `
  api: { model: service, params: { cores: 1, operations: [ compute 22ms, call db ] }, calls: { db: { timeout: 25ms } } }
  db: { model: service, params: { operations: [ wait exponential(12ms) ] } }`,
  'availability(users) > 97%',
);

const causeOf = ({ result }: ReportData) =>
  result.diagnosis!.causes[0]?.map(({ group, callee, resource, role }) => [group, callee ?? resource, role]);
const twoTiers = once(() => advised(TWO_TIERS));
const shortTimeout = once(() => advised(SHORT_TIMEOUT));

test('a short timeout is the cause, although a core is nearly saturated', async () => {
  const report = await shortTimeout();
  expect(causeOf(report)).toEqual([['api', 'db', 'setting']]);
  expect(remedyPaths(report)).toEqual([
    ['nodes.api.calls.db.timeout'],
    ['nodes.api.calls.db.attempts'],
    ['nodes.db.params.operations.0'],
  ]);
  expect(report.result.advice!.map(({ givesUp }) => givesUp.length)).toEqual([0, 1, 0]);
  // After 2 ms on the network, exp(-38/12) = 4.2 % of the calls exceed 40 ms, 1.8 % exceed 50 ms and 0.8 % exceed 60 ms.
  expect(['50ms', '60ms']).toContain(report.result.advice![0]!.set['nodes.api.calls.db.timeout']);
});

test('two overloaded tiers are enlarged together, and the cost of nodes is stated', async () => {
  const report = await twoTiers();
  const { advice = [] } = report.result;
  expect(advice[0]!.set).toEqual({ 'nodes.api.params.cores': '2', 'nodes.db.params.cores': '2' });
  expect(causeOf(report)!.sort()).toEqual([
    ['api', 'cores', 'hardware'],
    ['db', 'cores', 'hardware'],
  ]);
  for (const { set, cost } of advice) {
    const nodesOf = (group: string) => Number(set[`nodes.${group}.count`] ?? 1);
    expect(cost).toMatchObject({ before: 400, after: 100 * nodesOf('api') + 300 * nodesOf('db') });
  }
  expect(advice.some(({ cost }) => cost!.after > 400)).toBe(true);
});

test('every remedy passes when it is pasted, and was confirmed on seeds of its own', async () => {
  for (const [text, { result }] of [
    [TWO_TIERS, await twoTiers()],
    [SHORT_TIMEOUT, await shortTimeout()],
  ] as const)
    for (const { set, seeds } of result.advice!) {
      const pasted = (await advised(text, set, { seed: '700' })).result;
      expect([pasted.verdict, pasted.advice, pasted.diagnosis, pasted.cause]).toEqual([
        'pass',
        undefined,
        undefined,
        undefined,
      ]);
      expect(seeds.filter((seed) => !result.seeds.includes(seed)).length).toBeGreaterThanOrEqual(3);
    }
});

test('the overview and the diagram name the same cause, and none without a search', async () => {
  const labelsOf = (data: ReportData) =>
    runOverview(data, { charts: [], missing: [] }).findings.map(({ label }) => label);
  const report = await twoTiers();
  expect(labelsOf(report)).toContain('Bottleneck');
  expect(report.diagram!.failure!.cause).toEqual(report.result.diagnosis!.causes[0]);
  const [lead] = chooseCharts(report, undefined, []).drawn;
  expect(JSON.stringify(lead!.spec(report))).toContain('the cores of db');
  const plain = await advised(TWO_TIERS, {}, { advice: false, follow: 'system' });
  expect([plain.result.verdict, plain.result.digest]).toEqual(['fail', report.result.digest]);
  expect(labelsOf(plain)).not.toContain('Bottleneck');
  expect(plain.diagram!.failure!.cause).toBeUndefined();
});

test('the advice depends neither on a report nor on the number of concurrent runs', async () => {
  const { run, end } = createInProcess({});
  const { result } = await advised(
    SHORT_TIMEOUT,
    {},
    { follow: 'system' },
    runnerOf({ run, end, atOnce: 3 }),
  );
  const { advice, diagnosis } = (await shortTimeout()).result;
  expect([result.advice, result.diagnosis]).toEqual([advice, diagnosis]);
});

test('a change that breaks another expectation is not advice', async () => {
  const report = await advised(TWO_TIERS, { 'expect.1': 'cost < $450/month' });
  expect(report.result.advice!.map(({ cost }) => cost!.after)).toContain(400);
  expect(
    remedyPaths(report)
      .flat()
      .filter((path) => path.endsWith('.count')),
  ).toEqual([]);
});

test('shedding the work of an unbounded client is not advice', async () => {
  const text = system(
    '{ api: { model: service, params: { threads: 1, queueLimit: 5000, operations: [ wait 30ms ] } } }',
    'p50(users) < 200ms',
  );
  expect((await advised(text, { 'nodes.api.params.queueLimit': '3' })).result.verdict).toBe('pass');
  const paths = remedyPaths(await advised(text));
  expect(paths[0]).toEqual(['nodes.api.params.threads']);
  expect(paths.flat()).not.toContain('nodes.api.params.queueLimit');
});

test('a burst allowance that lasts only as long as the run is not advice', async () => {
  const nodes = `
  api: { model: traffic/gateway, params: { upstream: app, limit: 30, burst: 100 } }
  app: { model: service }`;
  const text = system(nodes, 'availability(users) > 99%');
  const brief = { 'nodes.api.params.burst': '500', continue: 'false' };
  expect((await advised(text, brief)).result.verdict).toBe('pass');
  const paths = remedyPaths(await advised(text));
  expect(paths[0]).toEqual(['nodes.api.params.limit']);
  expect(paths).not.toContainEqual(['nodes.api.params.burst']);
});

test('a percentile gets a remedy although one run is too small to show it', async () => {
  const report = await advised(SHORT_TIMEOUT, { duration: '12s', expect: '[ p99(users) < 5s ]' });
  expect(remedyPaths(report)[0]).toEqual(['nodes.api.calls.db.timeout']);
});

test('a long wait for a batch is the cause, rather than the size of the batch', async () => {
  const nodes = `{ api: { model: service, params: { operations: [ "batch(size=50, wait=200ms)": [ wait 2ms ] ] } } }`;
  const { result } = await advised(system(nodes, 'p90(users) < 150ms'));
  expect(result.diagnosis!.causes[0]!.map(({ subject }) => subject)).toEqual(['the batch wait of api']);
});

test('the network can be the cause, but is never advice', async () => {
  const nodes = '{ api: { model: service, params: { operations: [ wait 1ms ] } } }';
  const report = await advised(system(nodes, 'p90(users) < 100ms', 'network: { latency: 80ms }'));
  expect(report.result.advice).toEqual([]);
  expect(causeOf(report)).toEqual([[undefined, undefined, 'environment']]);
});

test('if nothing passes, the best change is reported and no cause is named', async () => {
  const nodes = '{ api: { model: service, params: { operations: [ wait 500ms ] } } }';
  const { result } = await advised(system(nodes, 'p90(users) < 10ms'));
  expect(result.advice).toEqual([]);
  expect(result.diagnosis).toMatchObject({
    causes: [],
    complete: true,
    closest: { shortfall: 'misses', set: { 'nodes.api.params.operations.0': 'wait 50ms' } },
  });
});

test('the verdict is announced before the search, and survives its interruption', async () => {
  const runner = runnerOf();
  const announced: unknown[] = [];
  const onStudy = ({ result }: Pick<ReportData, 'result'>) => {
    announced.push([result.verdict, result.advice]);
    runner.stopped = true;
  };
  const { result } = await advised(SHORT_TIMEOUT, {}, { onStudy }, runner);
  expect(announced).toEqual([['fail', undefined]]);
  expect([result.verdict, result.advice, result.diagnosis!.complete]).toEqual(['fail', [], false]);
});

test('a remedy for a lost write survives a hunt', async () => {
  const { result } = await advised(`duration: 1200ms
nodes:
  db: { model: database, count: 2, params: { failoverAfter: 1s } }
clients:
  app: { target: db, arrivals: poisson(6/s), keys: uniform(1), timeout: 200ms, from: 500ms, maxOperations: 4 }
faults: [ { at: 100ms, for: 1s, partition: isolate(replica(db)) } ]
expect: [ linearizable(app) ]`);
  expect(result.advice![0]).toMatchObject({
    set: { 'nodes.db.params.replication': 'semi-sync' },
    huntRuns: 50,
  });
});

test('a timeout that is far too short is raised within a few runs', async () => {
  const { result } = await advised(SHORT_TIMEOUT, { 'nodes.db.params.operations.0': 'wait 700ms' });
  expect(result.advice![0]!.set).toEqual({ 'nodes.api.calls.db.timeout': '800ms' });
  expect(result.diagnosis!.runsToFirst).toBeLessThanOrEqual(8);
});

test('the concurrency of a batch is raised although the file does not mention it', async () => {
  const nodes = `{ api: { model: service, params: { operations: [ "batch(2)": [ wait 35ms per item ] ] }, price: { node: $100/month } } }`;
  const { result } = await advised(system(nodes, 'p90(users) < 400ms'));
  expect(result.advice!.map(({ set }) => set['nodes.api.params.operations'])).toContain(
    '[{"batch(size=2, wait=0s, concurrency=2)":["wait 0s + 35ms per item"]}]',
  );
});

test('a change that is not enough is as small as its gain allows, and states what still fails', async () => {
  const nodes = '{ api: { model: service, params: { threads: 1, operations: [ wait 30ms ] } } }';
  const { result } = await advised(system(nodes, 'p90(users) < 1s, throughput(users) > 100/s'));
  expect(result.diagnosis!.closest).toMatchObject({
    shortfall: 'misses',
    set: { 'nodes.api.params.threads': '2' },
    unmet: ['throughput(users) > 100/s'],
  });
});

test('a design over its budget gives up the cores that it does not need, which are no bottleneck', async () => {
  const nodes =
    '{ api: { model: service, params: { cores: 4, operations: [ compute 28ms ] }, price: { core: $100/month } } }';
  const report = await advised(system(nodes, 'p90(users) < 400ms, cost < $250/month'));
  // 40/s × 28 ms keep 1.1 cores busy.
  expect(report.result.advice![0]!.set).toEqual({ 'nodes.api.params.cores': '2' });
  expect(isBottleneck(report.result.diagnosis!.causes[0]!)).toBe(false);
});

test('a larger cache is preferred to the hardware that hides its misses', async () => {
  const nodes = `
  api: { model: service, params: { operations: { read: [ call cache, if missing: [ call db, call cache.fill ] ] } } }
  cache: { model: caching/cache, params: { capacity: 5 } }
  db: { model: database, params: { cores: 1, service: 30ms }, price: { core: $100/month } }`;
  const file = system(nodes, 'p90(users) < 200ms').replace(
    '{ get: 100% }',
    '{ read: 100% }, keys: uniform(200)',
  );
  const paths = remedyPaths(await advised(file));
  expect(paths.slice(0, 2)).toEqual([['nodes.cache.params.capacity'], ['nodes.db.params.cores']]);
});

test('hedged requests that overload a slow node are the cause', async () => {
  const report = await advised(`duration: 20s
nodes:
  api: { model: service, params: { operations: [ call every shards ] }, calls: { shards: { hedge: after(20ms) } } }
  shards: { model: service, count: 2, params: { cores: 1, operations: [ compute 10ms ] } }
clients:
  users: { target: api, arrivals: poisson(20/s), operations: { get: 100% } }
faults: [ { at: 0s, slow: shards/2, by: 3 } ]
expect: [ p90(users) < 400ms ]`);
  expect(remedyPaths(report)[0]).toEqual(['nodes.api.calls.shards.hedge']);
  expect(report.result.diagnosis!.causes[0]).toMatchObject([{ subject: 'the hedging of api → shards' }]);
});
