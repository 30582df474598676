/** The keys of a client group with a workload, and its statistics, on three nodes in a line. */
import { expect, test } from 'vitest';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { evaluate } from '../../../../src/scenario/expectations/index.js';
import { parseScenario } from '../../../../src/scenario/parse.js';
import { printScenario } from '../../../../src/scenario/print.js';
import { flood, statisticsIn } from './flood.js';

/** The message reaches n/3 after 200 ms. */
const SCHEDULED = `workload: broadcast, schedule: [
  { at: 0ms, f: broadcast, value: 7, to: n/1 },
  { at: 150ms, f: read, to: n/3 },
  { at: 250ms, f: read, to: n/3 } ]`.replaceAll('\n', '');

const load = (clients: string, expectation = 'set-full(app)', more = '') =>
  flood(
    'line',
    3,
    `duration: 1s\nclients: { app: { target: n, ${clients} } }\nexpect: ["${expectation}"]\n${more}`,
  );

function verdictOf(expectation: string, more?: string) {
  const { scenario, models } = load(SCHEDULED, expectation, more);
  const { record } = simulate(scenario, models, { seed: '1' });
  return evaluate(scenario.expect[0], { scenario, record }).verdict;
}

test('the statistics count the final read of each node', () => {
  expect(statisticsIn(load(SCHEDULED))).toMatchObject({
    'messages-per-op(app)': 14 / 6,
    'messages-per-op(app.servers)': 2 / 6,
    'stable-latency(app.max)': 150e6,
    'ok-fraction(app)': 1,
  });
});

const PARTITION = 'faults: [{ at: 0s, for: 500ms, partition: "split(n/2, n/3)" }]';
const CRASH = 'faults: [{ at: 240ms, for: 50ms, crash: n/3 }]';

test.each([
  ['set-full(app)', 'set-full(app)', PARTITION],
  ['messages-per-op(app.servers) < 0.4', 'messages-per-op(app.servers) < 0.3', ''],
  ['stable-latency(app.max) <= 150ms', 'stable-latency(app.max) < 150ms', ''],
  ['stable-latency(app) < 1h', 'stable-latency(app) < 1h', PARTITION],
  ['ok-fraction(app) >= 100%', 'ok-fraction(app) >= 100%', CRASH],
])('%s passes, and its control fails', (met, missed, faults) => {
  expect([verdictOf(met), verdictOf(missed, faults)]).toEqual(['pass', 'fail']);
});

test.each(['', 'count: 1, balance: sticky, '])('a workload survives printing with the keys "%s"', (keys) => {
  const { scenario, models } = load(`${keys}workload: kafka, arrivals: poisson(5/s)`, 'kafka(app)');
  const again = parseScenario(printScenario(scenario, models), {
    file: 's.yaml',
    models,
    families: scenario.families,
  });
  expect(again.scenario.clients).toEqual(scenario.clients);
  expect(scenario.clients[0]).toMatchObject({ count: keys ? 1 : 3, timeout: 5e9 });
});

test.each([
  ['workload: brodcast', 'set-full(app)', /broadcast/],
  ['workload: broadcast', 'pn-counter(app)', /use set-full\(app\) for broadcast/],
  ['workload: broadcast, operations: { write: 100% }', 'set-full(app)', /the operations of broadcast/],
  ['workload: broadcast, writesPerKey: 3', 'set-full(app)', /the workload kafka, txn-list-append or/],
  ['workload: txn-rw-register, transactions: { txn: list-append }', 'serializable(app)', /txn: registers/],
  ['workload: echo', 'stable-latency(app) < 1s', /the workload broadcast or g-set/],
  ['workload: broadcast', 'stable-latency(app.p50) < 1s', /alone or with p95, p99 or max/],
  ['count: 1', 'echo(app)', /add workload: echo/],
])('%s with %s is an error with a hint', (keys, expectation, message) => {
  expect(() => load(`${keys}, arrivals: poisson(5/s)`, expectation)).toThrow(message);
});
