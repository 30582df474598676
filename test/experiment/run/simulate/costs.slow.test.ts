/** Costs equal hand arithmetic, and prices never change a run. */
import { describe, expect, test } from 'vitest';
import { estimate } from '../../../../src/experiment/predict/estimate/estimate.js';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../../src/host/builtin.js';
import { printScenario } from '../../../../src/scenario/print.js';
import { models, parsed } from '../../../support/queues.js';
import { resultOf } from '../../../support/result-of.js';

const SECONDS = 730 * 3600;

/** 10 requests a second. Each takes 40 ms at api and then 10 ms at db. */
const system = (price: string, expectations = '', arrivals = 'constant(10/s)') => `
duration: 12s
warmUp: 2s
network: { latency: 0s }
nodes:
  api: { model: service, count: 3, params: { cores: 2, operations: [compute 40ms, call db] }${price && `, price: { ${price} }`} }
  db: { model: service, params: { operations: [compute 10ms] }${price && `, price: { node: $100/month }`} }
clients:
  users: { target: api, arrivals: ${arrivals} }
expect: [${expectations}]
`;
const costsOf = (text: string) =>
  Object.fromEntries(
    resultOf(text).rows.flatMap(({ metric, unit, value }) => (unit === '$/month' ? [[metric, value!]] : [])),
  );
const problemsOf = (text: string) => {
  const read = parseScenario(text, { file: 'test.yaml', models });
  return read.ok ? [] : read.problems;
};

describe('the cost of a month', () => {
  test.each([
    ['node: $0.10/h', 3 * 0.1 * 730],
    ['node: $2.40/day', 3 * 0.1 * 730],
    ['core: $0.04/h', 3 * 2 * 0.04 * 730],
    ['request: $0.20/million', (10 * SECONDS * 0.2) / 1e6],
    ['request: $0.002/1000', 10 * SECONDS * 2e-6],
    ['request: $0.000002', 10 * SECONDS * 2e-6],
    ['execution: $0.0001/s', 10 * 0.05 * SECONDS * 0.0001],
    // A request to db, and a response.
    ['transfer: $0.09/GB', (10 * (256 + 256) * SECONDS * 0.09) / 1e9],
  ])('with %s', (price, expected) => {
    const costs = costsOf(system(price));
    expect(costs['cost(api)']).toBeCloseTo(expected, 6);
    expect(costs.cost).toBeCloseTo(expected + 100, 6);
  });

  test('with the size of a response', () => {
    const costs = costsOf(
      system('transfer: $0.09/GB').replace('count: 3', '$&, responseSize: { read: 20kB, write: 20kB }'),
    );
    expect(costs['cost(api)']).toBeCloseTo((10 * (256 + 20_000) * SECONDS * 0.09) / 1e9, 6);
  });

  test.each([
    ['requests: { cpu: 250m, memory: 512Mi }, limits: { cpu: 1, memory: 1Gi }', 0.25, 0.5],
    ['limits: { cpu: 1500m, memory: 3Gi }', 1.5, 3],
    ['requests: { memory: 1Gi }', 2, 1],
  ])('a node with %s pays for %d cores and %d GiB, in a run and in an estimate', (resources, cores, gib) => {
    const text = system('core: $0.04/h, memory: $0.005/h').replace(
      'count: 3',
      `$&, resources: { ${resources} }`,
    );
    expect(costsOf(text)['cost(api)']).toBeCloseTo(3 * 730 * (cores * 0.04 + gib * 0.005), 6);
    const { costs } = estimate(parsed(text), models, {
      utilisation: 0.7,
      nodeAvailability: 0.999,
    }).groups.find(({ name }) => name === 'api')!;
    expect(costs).toMatchObject([
      { item: 'cores', amount: expect.closeTo(3 * cores) },
      { item: 'memory', amount: expect.closeTo(3 * gib) },
    ]);
  });

  test('a group that changes size pays for its nodes while they start', () => {
    // The autoscaler raises the group to its new minimum during the warm-up, and the new nodes never finish starting.
    const scenario = parsed(`
duration: 100s
warmUp: 60s
nodes:
  api: { model: service, count: 1, lifecycle: { start: 10min }, params: { cores: 1 }, price: { node: $1/h } }
  hpa: { model: scaling/autoscaler, params: { group: api, max: 8, schedule: [{ at: 10s, min: 4 }] } }
clients:
  users: { target: api, arrivals: constant(1/s) }
`);
    const { costs, deployments } = simulate(scenario, models, { seed: '1' }).record;
    expect(deployments![0]!.meanUp).toBe(1);
    expect(costs).toEqual([{ group: 'api', item: 'nodes', perMonth: expect.closeTo(4 * 730, 6) }]);
  });
});

const ALL = 'node: $1/h, core: $1/day, request: $1/million, execution: $1/h, transfer: $1/GB';

test('prices do not change the digest, and a run without prices meters nothing', () => {
  const [plain, priced] = ['', ALL].map(
    (price) => simulate(parsed(system(price, '', 'poisson(10/s)')), models, { seed: '1' }).record,
  );
  expect(priced!.digest).toBe(plain!.digest);
  expect([plain!.costs, plain!.observed.size]).toEqual([undefined, 0]);
});

test('prices and bounds on cost survive printing', () => {
  const scenario = parsed(system(ALL, 'cost < $5k/month, cost(api) < $100/day'));
  const again = parsed(printScenario(scenario, models));
  expect([again.nodes, again.expect]).toEqual([scenario.nodes, scenario.expect]);
});

describe('a bound on cost', () => {
  test('passes or fails, in any period', () => {
    const bounds = 'cost <= $319/month, cost < $319/month, cost(api) < $7.21/day, cost(api) < $7.19/day';
    const { expectations } = resultOf(system('node: $0.10/h', bounds));
    expect(expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'fail', 'pass', 'fail']);
    expect(expectations[3]).toMatchObject({ observed: '$7.20/day', metric: { unit: '$/month', value: 219 } });
  });

  test('applies to the mean of the runs, which has an interval', () => {
    const at = (bound: number) =>
      resultOf(system('request: $1/million', `cost(api) < $${bound}/month`, 'poisson(10/s)'), 6)
        .expectations[0]!;
    const { value, ciLow, ciHigh } = at(100).metric!;
    expect(ciLow).toBeLessThan(26.28);
    expect(ciHigh).toBeGreaterThan(26.28);
    expect([ciHigh! + 0.01, value!, ciLow! - 0.01].map((bound) => at(bound).verdict)).toEqual([
      'pass',
      'inconclusive',
      'fail',
    ]);
  });
});

test.each([
  [system('', 'cost < $5/month'), 10, 'a scenario with prices'],
  [system('', 'cost(api) < $5/month'), 10, 'a node group with a price'],
  [system('node: $1/h', 'cost(users) < $5/month'), 10, 'a node group: api or db'],
  [system('node: $1/h', 'cost < €5/month'), 10, 'an amount in $'],
  [system('node: $1/h', 'cost < $5'), 10, 'an amount such as $5000/month'],
  [system('node: €1/h'), 7, 'an amount in €'],
  [system('node: 1/h'), 6, 'an amount such as $0.096/h'],
  [system('node: $1/GB'), 6, 'an amount such as $0.096/h'],
  [system('memory: $1/h'), 6, 'a memory request'],
  [system('core: $1/h').replace('cores: 2, ', ''), 6, 'a limited number of cores'],
  [
    system('').replace('nodes:', 'nodes:\n  pool: { model: scaling/machine, price: { transfer: $1/GB } }'),
    6,
    'a group that has traffic',
  ],
  [
    system('').replace(
      'nodes:',
      'nodes:\n  hpa: { model: scaling/autoscaler, params: { group: api, max: 5 }, price: { transfer: $1/GB } }',
    ),
    6,
    'a group that has traffic',
  ],
])('a mistake has a position (%#)', (text, line, expected) => {
  expect(problemsOf(text)).toContainEqual(
    expect.objectContaining({ line, expected: expect.stringContaining(expected) }),
  );
});
