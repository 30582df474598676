/** How a scenario is divided, and how the record of a cell is read. */
import { expect, test } from 'vitest';
import { measure } from '../../../src/analysis/metrics/measure.js';
import { seriesOf } from '../../../src/analysis/record/series.js';
import { scaledDown, scaleOf } from '../../../src/experiment/run/cell.js';
import { withPlan } from '../../../src/experiment/run/run-plan.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { metricsOfRun } from '../../../src/experiment/run/summary.js';
import { firstCellOf, isLargeSystem } from '../../../src/experiment/verdict/cell/first-cell.js';
import { sourceOfText } from '../../support/advice.js';

const source = sourceOfText(`
regions: { us: { zones: 3 } }
duration: 3s
warmUp: 1s
nodes:
  lb: { model: load-balancer, placement: { in: us, regional: true }, params: { upstream: api } }
  api: { model: service, count: 500, price: { node: $1/h, request: $1/million }, params: { cores: 4, operations: [ compute 10ms, call cache.read, call db ] } }
  cache: { model: cache, count: 48, params: { capacity: 1M, start: cold } }
  db: { model: service, placement: { in: us, regional: true }, params: { cores: 100, operations: [ compute 0.2ms ] } }
clients: { users: { target: lb, arrivals: poisson(100000/s), keys: "zipf(100M, 0.8)" } }
expect: [ p99(users) < 50ms ]`);

const load = (set = {}) => source.load(Object.entries(set).map(([path, value]) => ({ path, value })));

async function cellOf(set) {
  const { scenario, models } = await load(set);
  return { planned: withPlan(scenario, { cell: firstCellOf(scenario) }), models };
}

const countsOf = ({ nodes }) => Object.fromEntries(nodes.map(({ name, count }) => [name, count]));

test('the widest group keeps its load on each node, and a cache its share of the keys', async () => {
  const cell = scaledDown((await cellOf()).planned);
  expect(countsOf(cell)).toEqual({ lb: 1, api: 6, cache: 12, db: 1 });
  const [{ arrivals, keys }] = cell.clients;
  expect(arrivals.rate / 6).toBeCloseTo(100_000 / 500);
  expect(cell.nodes[1].params.cores).toBe(4);
  expect((12 * cell.nodes[2].params.capacity) / keys.count).toBeCloseTo(0.48, 4);
});

test('two busy groups get a factor that divides both', async () => {
  const { scenario } = await load({ 'nodes.api.count': '480', 'nodes.cache.count': '200' });
  const { factor, nodes } = scaleOf(
    withPlan(scenario, { cell: { factorMax: 100, kept: [], busy: ['api', 'cache'] } }),
  );
  expect(factor).toBeGreaterThan(8);
  for (const ratio of nodes.values()) expect(factor / ratio).toBeLessThan(1.02);
});

test.each([
  ['api/1', ['api']],
  ['"random(cache, 2)"', ['cache']],
  ['zone(us-a)', []],
])('a fault of %s keeps all nodes of %j', async (nodes, kept) => {
  const { scenario } = await load({ faults: `[ { at: 2s, crash: ${nodes} } ]` });
  expect(firstCellOf(scenario).kept).toEqual(kept);
});

test.each([
  [{ expect: '[ max(users) < 1s ]' }, /max\(users\)/],
  [{ expect: '[ linearizable(users) ]', 'clients.users.target': 'cache' }, /linearizable/],
  [{ 'clients.users.arrivals': 'poisson(1000/s, batch=100)' }, /load of users/],
])('%j has no cell', async (set, why) => {
  expect(firstCellOf((await load(set)).scenario).why).toMatch(why);
});

test('a small system is not large, however long it runs', async () => {
  const isLargeAt = async (rate) =>
    isLargeSystem((await load({ 'clients.users.arrivals': `poisson(${rate}/s)`, duration: '1h' })).scenario);
  expect([await isLargeAt(20_000), await isLargeAt(30_000)]).toEqual([false, true]);
});

test('rates, utilisations, costs and faults are those of the whole system', async () => {
  const { planned, models } = await cellOf({ faults: '[ { at: 2.9s, slow: "zone(us-a, api)", by: 1.01 } ]' });
  const { record } = simulate(planned, models, { seed: '1' });
  const metrics = metricsOfRun(planned, record);
  const measured = (kind, of, resource) =>
    measure(metrics, { metric: { kind }, of, during: 'always', station: resource && { resource } }).value;
  const period = { from: planned.warmUp, to: planned.duration };
  const read = (of, name, statistic) =>
    seriesOf(record.timeSeries)
      .find((each) => each.of === of && each.name === name && each.statistic === statistic)
      .valueIn(period).value;
  const costOf = (item) => record.costs.find((each) => each.item === item).perMonth;
  const ratios = [
    measured('throughput', 'users') / 100_000,
    measured('utilisation', 'api', 'cores') / 0.5,
    measured('utilisation', 'db', 'cores') / 0.2,
    read('users', 'operations', 'rate') / 100_000,
    read('api', 'nodes', 'running') / 500,
    read('api', 'cores', 'use') / 1000,
    read('db', 'cores', 'busiest') / 0.2,
    costOf('nodes') / (500 * 730),
    costOf('requests') / (0.1 * 730 * 3600),
  ];
  // 2,400 operations have a standard error of 2 %.
  for (const ratio of ratios) expect(Math.abs(ratio - 1), String(ratios)).toBeLessThan(0.07);
  expect(record.faults[0].nodes).toHaveLength(167);
  expect(record.faults[0].nodes.slice(0, 3)).toEqual(['api/1', 'api/4', 'api/7']);
});
