/** A hunt generates values within ranges: one per seed, with small values as likely as large ones. */
import { expect, test } from 'vitest';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { stillVaried } from '../../../src/experiment/hunt/run.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { once } from '../../support/once.js';
import { casesOf, generated, models, read } from './systems.js';

const shop = (vary: string) => `
duration: 4s
nodes:
  shop: { model: service, params: { threads: 20, operations: [ call payments ] }, calls: { payments: { attempts: 2 } } }
  payments: { model: service }
clients:
  users: { target: shop, arrivals: poisson(10/s), timeout: 1s }
expect: [ recovers(users) within 2s ]
hunt:
  faults: 0
  vary: { ${vary} }
`;

const SEEDS = 200;
const generatedWith = once((vary: string) => generated(casesOf(shop(vary)), SEEDS));
const valuesOf = (vary: string, metricOf: (scenario: Scenario) => number): readonly number[] =>
  generatedWith(vary).map(metricOf);

const rateOf = ({ clients: [users] }: Scenario): number => {
  const { arrivals } = users!;
  return arrivals.kind === 'poisson' ? arrivals.rate : Number.NaN;
};
const timeoutOf = ({ nodes: [group] }: Scenario) => group!.calls.payments!.timeout! / 1e6;
const threadsOf = ({ nodes: [group] }: Scenario) => group!.params.threads as number;

test.each([
  ['clients.users.arrivals: poisson(10/s..1000/s)', rateOf, 10, 1000],
  ['clients.users.arrivals: 10/s..1000/s', rateOf, 10, 1000],
  ['nodes.shop.calls.payments.timeout: 50ms..5s', timeoutOf, 50, 5000],
  ['nodes.shop.params.threads: 10..1000', threadsOf, 10, 1000],
])(
  '%s: each seed gets its own value, and small and large values are equally likely',
  (vary, metricOf, low, high) => {
    const values = valuesOf(vary, metricOf);
    expect(Math.min(...values)).toBeGreaterThanOrEqual(low);
    expect(Math.max(...values)).toBeLessThanOrEqual(high);
    expect(new Set(values).size).toBeGreaterThan(60);
    const middle = Math.sqrt(low * high);
    const small = values.filter((value) => value < middle).length;
    expect(Math.abs(small - SEEDS / 2)).toBeLessThan(4 * Math.sqrt(SEEDS / 4));
  },
);

test('integers stay integers, and both ends of the range occur', () => {
  const values = valuesOf('nodes.shop.params.threads: 1..4', threadsOf);
  expect([...new Set(values)].toSorted()).toEqual([1, 2, 3, 4]);
});

test('a range that starts at zero generates zero', () => {
  const values = valuesOf(
    'nodes.shop.params.queueLimit: 0..3',
    ({ nodes: [group] }) => group!.params.queueLimit as number,
  );
  expect([...new Set(values)].toSorted()).toEqual([0, 1, 2, 3]);
});

test('control: only the values of a list are generated', () => {
  const values = valuesOf('nodes.shop.params.threads: [10, 1000]', threadsOf);
  expect([...new Set(values)].toSorted((a, b) => a - b)).toEqual([10, 1000]);
});

test('the value of one path does not affect another, and a value that is set is not generated', () => {
  const timeout = 'nodes.shop.calls.payments.timeout: 50ms..5s';
  const alone = valuesOf(timeout, timeoutOf);
  expect(valuesOf(`nodes.shop.params.threads: 10..1000, ${timeout}`, timeoutOf)).toEqual(alone);
  const settings = [{ path: 'nodes.shop.calls.payments.timeout', value: '70ms' }];
  expect(stillVaried(read(shop(timeout)).hunting.vary, settings)).toEqual([]);
});

test('a combination of values that makes the scenario malformed is generated again', () => {
  // The heartbeat interval must be shorter than the election timeout.
  const text = `
nodes: { db: { model: consensus/raft, count: 3 } }
clients: { app: { target: db, arrivals: poisson(10/s) } }
expect: [ linearizable(app) ]
hunt: { vary: { nodes.db.params.heartbeat: 10ms..140ms, nodes.db.params.electionTimeout: 150ms..300ms } }
`;
  const cases = casesOf(text);
  const heartbeats = Array.from({ length: 40 }, (_, i) => {
    const { params } = generateScenario(cases, models, String(i)).nodes[0]!;
    return params.heartbeat as number;
  });
  expect(new Set(heartbeats).size).toBeGreaterThan(20);
});
