/** Omitting the histories that no expectation needs changes neither the result nor the report. */
import { expect, test } from 'vitest';
import { OPERATIONS_SHOWN } from '../../../../src/analysis/run-record.js';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { type RunClock, withClockListener } from '../../../../src/experiment/run/simulate/clock-listener.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { models, parsed } from '../../../support/queues.js';

function experimentOf(text: string, histories: 'all' | 'needed') {
  const scenario = parsed(text);
  const experiment = createExperiment(scenario, models, {
    seeds: ['1'],
    version: '',
    file: 'a.yaml',
    histories,
  });
  experiment.add(runOne(scenario, models, '1', { histories }));
  return experiment.conclude();
}

const service = (steps: string, clients: string) => `
duration: 10s
warmUp: 1s
nodes: { api: { model: service, params: { threads: 4, operations: [ ${steps} ] } } }
clients:
  app: { target: api, operations: { get: 90%, put: 10% }, ${clients} }
  rare: { target: api, operations: { get: 100% }, arrivals: poisson(5/s), until: 6s }
`;

const longestOutageMs = ({ result }: ReturnType<typeof experimentOf>) =>
  result.rows.find(({ metric }) => metric === 'longest outage')!.value;

const STORE = `
duration: 5s
warmUp: 0s
nodes: { db: { model: consensus/raft, count: 3 } }
clients: { app: { target: db, arrivals: poisson(700/s), operations: { read: 50%, write: 50% }, keys: uniform(1000) } }
`;

test.each([
  ['failures', service('wait exponential(5ms), fail 20%', 'arrivals: poisson(500/s)')],
  ['simultaneous events', service('wait 4ms, fail 50%', 'arrivals: constant(500/s)')],
  [
    'stalls',
    service(
      'by chance: { 99.9%: [ wait 0.2ms ], 0.1%: [ wait 150ms ] }',
      'arrivals: poisson(400/s), timeout: 100ms',
    ).replace('threads: 4', 'threads: 1'),
  ],
  ['an overload', service('wait 9ms', 'arrivals: poisson(500/s), timeout: 300ms, maxInFlight: 140')],
  ['no success', service('fail 100%', 'arrivals: poisson(400/s)')],
  ['a store', STORE],
])('a scenario with %s gives the same report without its history', (name, text) => {
  const all = experimentOf(text, 'all');
  const needed = experimentOf(text, 'needed');
  expect(all.record.clients[0]!.operations.length).toBeGreaterThan(OPERATIONS_SHOWN + 1);
  expect(needed.record.clients[0]!.operations).toHaveLength(OPERATIONS_SHOWN + 1);
  expect(needed.report).toEqual(all.report);
  if (name === 'stalls') expect(longestOutageMs(all)).toBeGreaterThan(100);
});

test.each(['expect: [ linearizable(app) ]', 'observe: [ progress(app) within 1s ]'])(
  'the whole history is kept for %s',
  (more) => {
    const { operations } = experimentOf(STORE + more, 'needed').record.clients[0]!;
    expect(operations.length).toBeGreaterThan(OPERATIONS_SHOWN + 1);
  },
);

test.each([
  ['late', 'faults: [ { at: 8s, for: 1s, pause: api } ]'],
  ['before the first success', 'faults: [ { at: 0s, for: 2s, crash: api } ]'],
  [
    'with a check of recovery',
    'faults: [ { at: 2s, for: 1s, crash: api } ]\nexpect: [ recovers(app) within 1s ]',
  ],
])('a fault gives the same report without the history: %s', (_, more) => {
  const text = service('wait exponential(1ms)', 'arrivals: poisson(1000/s)') + more;
  const all = experimentOf(text, 'all');
  const needed = experimentOf(text, 'needed');
  expect(needed.record.clients[0]!.operations.length).toBeLessThan(
    0.8 * all.record.clients[0]!.operations.length,
  );
  expect(longestOutageMs(all)).toBeGreaterThan(100);
  expect(needed.report).toEqual(all.report);
});

test('a listener sees the simulated time advance, and does not change the run', () => {
  const times: number[] = [];
  const run = () => runOne(parsed(STORE), models, '1').summary;
  expect(withClockListener(({ now }) => times.push(now), run)).toEqual(run());
  expect(times.length).toBeGreaterThan(1);
  expect(times[1]).toBeGreaterThan(times[0]!);
});

test('a listener sees the time 0 of the scenario during the pilot runs of a warm start', () => {
  const scenario = parsed(`
duration: 2s
nodes:
  cache: { model: caching/cache, count: 3, params: { upstream: db, partitioner: none, start: warm } }
  db: { model: service, params: { kind: store, operations: [ wait 1ms ] } }
clients:
  users: { target: cache, arrivals: poisson(5000/s), operations: { read: 100% }, keys: uniform(100) }`);
  const clocks: RunClock[] = [];
  withClockListener(
    (clock) => clocks.push(clock),
    () => runOne(scenario, models, '1'),
  );
  expect(new Set(clocks.map(({ duration }) => duration))).toEqual(new Set([scenario.duration]));
  expect([clocks[0]!.now, clocks.at(-1)!.now > 0]).toEqual([0, true]);
});
