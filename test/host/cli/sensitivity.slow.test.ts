/** Tests `--sensitivity` and the downtime per year on designs whose results can be calculated by hand. */

import { expect, test } from 'vitest';
import { chooseCharts } from '../../../reports/charts/index.js';
import { stepText } from '../../../reports/charts/step-text.js';
import type { Sensitivity } from '../../../src/analysis/results/sensitivity.js';
import { comparisonResult, sizingResult } from '../../../src/analysis/results/sweep.js';
import { differenceOf } from '../../../src/experiment/search/sensitivity/gauge.js';
import { inputsIn } from '../../../src/experiment/search/sensitivity/inputs.js';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import { advised } from '../../support/advice.js';
import { designs } from '../../support/designs.js';

const { write, runCommand } = designs();

/** A service whose requests take 10 + 100 + 30 ms, and occupy 7 threads on average. */
const SUM = `
duration: 12s
warmUp: 1s
runs: 2
network: { latency: 0s }
nodes:
  api: { model: service, params: { operations: [ wait 10ms, wait 100ms, wait 30ms ] } }
clients:
  users: { target: api, arrivals: constant(50/s), operations: { get: 100% }, timeout: 1s }
expect: [ mean(users) < 150ms ]
`;

const metrics = (of: Sensitivity | undefined) =>
  of!.guesses.map(({ path, ends }) => [path, ...ends.map(({ value }) => Math.round(value!))]);

const studied = (text: string, set = {}) =>
  advised(text, { duration: '4s', ...set }, { sensitivity: true, advice: false });

test('run ranks the changes that improve the tightest bound, and its chart leads', async () => {
  const report = await studied(SUM, { expect: '[ p50(users) < 1s, mean(users) < 150ms ]' });
  const { metric, gains } = report.result.sensitivity!;
  expect(metric!.name).toBe('mean(users)');
  expect(gains.map(({ set, interval }) => [...Object.values(set), Math.round(interval!.low)])).toEqual([
    ['wait 50ms', 50],
    ['wait 15ms', 15],
    ['wait 5ms', 5],
  ]);
  expect(gains[0]!.seeds).not.toContain(report.detail.seed);
  expect(chooseCharts(report, ['dashboard'], []).drawn[0]!.name).toBe('sensitivity');
});

test('a change that breaks another expectation is no gain', async () => {
  const report = await studied(SUM, { expect: '[ mean(users) < 100ms, p50(users) > 110ms ]' });
  expect(report.result.sensitivity!.gains.flatMap(({ set }) => Object.values(set))).toEqual([
    'wait 15ms',
    'wait 5ms',
  ]);
});

test('without a bound, gains are in p99, and no capacity counts as spare', async () => {
  const report = await studied(SUM, {
    expect: '[]',
    duration: '25s',
    'nodes.api.count': '2',
    'nodes.api.params.operations': '[ wait 10ms ]',
  });
  const { metric, bound, gains, savings } = report.result.sensitivity!;
  expect([metric!.name, bound, gains.length, savings]).toEqual(['p99(users)', undefined, 1, []]);
});

test.each([
  [[9, 19, 29], -1],
  [[4, 24, 23], 0],
  [[Infinity, Infinity, Infinity], 1],
  [[Infinity, Infinity, 29], 0],
])('the difference of %j from 10, 20 and 30 has the sign %d', (byRun, sign) => {
  const mean = byRun.reduce((a, b) => a + b) / 3;
  const other = { value: mean < Infinity ? mean : null, byRun };
  expect(differenceOf({ value: 20, byRun: [10, 20, 30] }, other).sign).toBe(sign);
});

test('spare capacity keeps a margin, and has its price', async () => {
  // Two cores are busy. Five would pass at 40 %, but the margin allows only 85 % of 45 %.
  const report = await studied(SUM, {
    'nodes.api':
      '{ model: service, params: { cores: 12, operations: [ compute 40ms ] }, price: { core: $10/month } }',
    expect: '[ utilisation(api.cores) < 45% ]',
  });
  expect(report.result.sensitivity!.savings).toMatchObject([
    {
      set: { 'nodes.api.params.cores': '6' },
      verdict: 'pass',
      cost: { before: expect.closeTo(120), after: expect.closeTo(60) },
    },
  ]);
});

test('compare varies a shared input in both designs, and any other input only in the design that has it', () => {
  const slow = ['--set', 'faults=[{ at: 0s, slow: api, by: 2 }]', '--sensitivity'];
  const { json } = runCommand('compare', SUM.replace(/wait 10ms.*30ms/, 'compute 100ms'), ...slow);
  expect(metrics(comparisonResult.parse(json).sensitivity).slice(0, 3)).toEqual([
    ['faults.0.by', 60, 140],
    ['nodes.api.params.operations.0', 80, 120],
    ['clients.users.arrivals', 100, 100],
  ]);
  expect(comparisonResult.parse(json).rows).toContainEqual(
    expect.objectContaining({ unit: 'ms', difference: expect.closeTo(100, 0), verdict: 'higher' }),
  );
});

test('size repeats its search for each input, and the thread counts follow Little’s law', () => {
  const args = ['--vary', 'nodes.api.params.threads=5..40', '--slo', 'utilisation(api) < 48%', '--runs', '5'];
  const { answer, sensitivity } = sizingResult.parse(
    runCommand('size', SUM, ...args, '--set', 'duration=3s', '--set', 'expect=[]', '--sensitivity').json,
  );
  const threads = (perS: number, s: number) => Math.ceil((perS * s) / 0.48);
  expect(answer?.number).toBe(threads(50, 0.14));
  expect(metrics(sensitivity).slice(0, 2)).toEqual([
    ['clients.users.arrivals', threads(40, 0.14), threads(60, 0.14)],
    ['nodes.api.params.operations.1', threads(50, 0.12), threads(50, 0.16)],
  ]);
});

test('a failing value lists only the bounds that it violates', () => {
  const slos = ['--slo', 'utilisation(api) < 48%', '--slo', 'mean(users) < 1s'];
  const { json } = runCommand(
    'size',
    SUM,
    '--vary',
    'nodes.api.params.threads=14..15',
    '--runs',
    '5',
    ...slos,
  );
  expect(stepText(sizingResult.parse(json).nextCheaper!)).toMatch(/^utilisation[^;]*$/);
});

test('inputs vary over the ranges in the file, stay valid integers, and a load profile scales as a whole', async () => {
  const source = openScenario(
    write(`
nodes:
  api: { model: service, count: 2, params: { threads: 32, cores: 4, operations: [ wait lognormal(p50=9ms, p99=10ms) ] } }
clients:
  users: { target: api, arrivals: profile(0s 1/s, 5s 2/s, 9s 1/s), operations: { get: 90%, put: 10% }, timeout: 1s, like: got@16, limit: pool(2) }
sweep: { nodes.api.params.cores: [ 8, 1, 2 ] }
hunt: { vary: { clients.users.timeout: 100ms..5000ms } }
`),
  );
  const guesses = await inputsIn({ source, settings: [] });
  expect(Object.fromEntries(guesses.map(({ label, ends }) => [label, ends.map(({ to }) => to)]))).toEqual({
    'api count 2': ['1', '3'],
    'users limit 2': ['1', '3'],
    'api threads 32': ['26', '38'],
    'api cores 4': ['1', '8'],
    'api wait p50=9ms': ['7.2ms'],
    'api wait p99=10ms': ['12ms'],
    'users arrivals: all rates': ['× 0.8', '× 1.2'],
    'users put 10%': ['8%', '12%'],
    'users timeout 1s': ['100ms', '5000ms'],
  });
});
