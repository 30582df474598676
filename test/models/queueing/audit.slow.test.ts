/**
 * For any station and faults, the counters balance, nothing is thrown, and every event queue gives
 * the same run. The tests run whole scenarios, including clients and faults.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { builtinModels } from '../../../models/index.js';
import { GAUGE } from '../../../src/analysis/record/gauge.js';
import { measuredPeriod } from '../../../src/analysis/record/grid.js';
import type { RunRecord } from '../../../src/analysis/run-record.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { AnyModel } from '../../../src/model/index.js';
import { jobsIn, problemsIn, stationsOf } from '../../support/record.js';
import { birthDeath, expectation } from './markov.js';
import { misfits } from './simulated.js';

const models = new Map<string, AnyModel>(builtinModels.map((model) => [model.name, model]));

function run(text: string, seed: string, queue: 'fast' | 'heap' = 'fast'): RunRecord {
  const parsed = parseScenario(text, { file: 'x', models });
  if (!parsed.ok) throw new Error(`${JSON.stringify(parsed.problems, null, 1)}\n${text}`);
  return simulate(parsed.scenario, models, { seed, queue, freeze: true }).record;
}

const oneOf = (...words: readonly string[]) => fc.constantFrom(...words);

const station = fc
  .record({
    servers: oneOf('1', '2', '5', 'unlimited'),
    queueLimit: oneOf('0', '3', 'unlimited'),
    discipline: oneOf(
      'fifo',
      'lifo',
      'random',
      'fair',
      'priority',
      'preemptive',
      'processor-sharing',
      'srpt',
    ),
    service: oneOf('2ms', 'exponential(4ms)', '{ a: 1ms, other: uniform(0ms, 9ms) }', '0ms'),
    priorities: oneOf('[]', '[a]', '[b, a]'),
    queueTimeout: oneOf('unlimited', '3ms', 'exponential(5ms)', '0ms'),
    balking: oneOf('none', 'at-length', 'discouraged'),
    balkLength: oneOf('1', '4'),
    retries: oneOf('0', '2', 'unlimited'),
    contention: oneOf('0%', '10%'),
    crosstalk: oneOf('0%', '2%'),
    reply: oneOf('true', 'false'),
  })
  .map(
    (params) =>
      `{ ${Object.entries(params)
        .filter(([name]) => name !== 'balkLength' || params.balking === 'at-length')
        .filter(([name]) => name !== 'retries' || params.queueLimit !== 'unlimited')
        .filter(([name]) => name !== 'queueTimeout' || params.queueLimit !== '0')
        .map((pair) => pair.join(': '))
        .join(', ')} }`,
  );

const front = fc.oneof(
  oneOf('random', 'round-robin', 'least-connections', 'power-of-d', 'redundant').chain((policy) =>
    oneOf('never', 'on-start', 'on-completion').map(
      (cancel) =>
        `queueing/dispatcher, params: { upstream: [q], balance: ${policy}, ${policy === 'redundant' ? `cancel: ${cancel}, ` : ''}timeout: 20ms }`,
    ),
  ),
  fc
    .tuple(oneOf('0', '2'), oneOf('0', '1'), oneOf('none', '4ms'), oneOf('true', 'false'))
    .map(
      ([fanOut, need, hedge, cancel]) =>
        `queueing/fork-join, params: { upstream: [q], fanOut: ${fanOut}, quorum: ${need}, hedgeAfter: ${hedge}, ` +
        `cancelLosers: ${cancel}, timeout: 20ms }`,
    ),
  oneOf('1', '4').map(
    (threads) =>
      `service, params: { threads: ${threads}, queueLimit: 5, cores: 2, operations: [compute exponential(1ms), call q] }, ` +
      'calls: { q: { timeout: 20ms, balance: random } }',
  ),
);

const arrivals = oneOf(
  'poisson(400/s)',
  '"poisson(100/s, batch=geometric(mean=4))"',
  '"constant(100/s, batch=5)"',
  'renewal(uniform(0ms, 4ms))',
  'closed(think=exponential(3ms))',
);

const scenario = fc
  .record({
    station,
    front,
    arrivals,
    latency: oneOf('0ms', 'exponential(1ms)'),
    fault: oneOf('crash', 'pause', 'slow', 'delay', 'none'),
    at: oneOf('q/1', 'front', 'q'),
  })
  .map(
    ({ station: params, front: model, arrivals: arrivalProcess, latency, fault, at }) => `
duration: 400ms
warmUp: 50ms
nodes:
  s: { model: queueing/source, params: { interarrival: exponential(4ms), upstream: [q, front], operationNames: [a, b] } }
  front: { model: ${model} }
  q: { model: queueing/station, count: 3, params: ${params} }
network: { latency: ${latency} }
clients:
  app: { count: 8, target: front, arrivals: ${arrivalProcess}, operations: { a: 50%, b: 30%, c: 20% }, timeout: 50ms }
faults:
${fault === 'none' ? '  []' : `  - { ${fault}: ${at}, at: 150ms, for: 60ms${{ slow: ', by: 3.7', delay: ', by: 1ms' }[fault] ?? ''} }`}
`,
  );

function unbalanced({ timeSeries, violations, stopped }: RunRecord): readonly string[] {
  const thrown = violations.map(({ node, explanation }) => `${node}: ${explanation}`);
  return [...problemsIn(timeSeries), ...thrown, ...(stopped === undefined ? [] : [stopped])];
}

test('the counters of every station balance for any workload', async () => {
  let customers = 0;
  let dropped = 0;
  await fc.assert(
    fc.property(scenario, fc.nat(1000), (text, seed) => {
      const record = run(text, String(seed));
      expect([text, unbalanced(record)]).toEqual([text, []]);
      expect(run(text, String(seed), 'heap').digest).toBe(record.digest);
      for (const jobs of jobsIn(record.timeSeries)) {
        customers += jobs.arrivals;
        dropped += jobs.dropped;
      }
    }),
    { numRuns: 60, seed: 1 },
  );
  expect(customers).toBeGreaterThan(10_000);
  expect(dropped).toBeGreaterThan(500);
});

test('control: counters with one customer too many do not balance', () => {
  const record = run('nodes: { q: { model: queueing/station } }', '1');
  const [station] = stationsOf(record.timeSeries);
  const cells = [{ ...GAUGE.create(measuredPeriod(record.timeSeries.grid)), offered: 1 }];
  const resources = [{ ...station!, members: [{ ...station!.members[0]!, cells }] }];
  expect(unbalanced({ ...record, timeSeries: { ...record.timeSeries, resources } }).length).toBe(1);
});

test('a finite population is modelled by clients with think time, and their results are recorded', () => {
  const text = `
duration: 4s
warmUp: 200ms
nodes: { repair: { model: queueing/station, params: { servers: 2, service: exponential(2ms) } } }
network: { latency: 0ms }
clients: { machines: { count: 10, target: repair, arrivals: closed(think=exponential(5ms)) } }`;
  const p = birthDeath(
    11,
    (n) => (10 - n) / 5,
    (n) => Math.min(n, 2) / 2,
  );
  const present = Array.from({ length: 8 }, (_, i) => {
    const [repair] = run(text, String(i + 1)).stations;
    return repair!.areas.present / repair!.time;
  });
  expect(misfits({ present }, { present: expectation(p, (n) => n) })).toEqual([]);
  expect(misfits({ present }, { present: expectation(p, (n) => n) * 1.05 }).length).toBe(1);
});
