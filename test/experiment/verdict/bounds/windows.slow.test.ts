/** Bounds that apply to every time window, from the scenario file to the verdict and the first chart. */
import { describe, expect, test } from 'vitest';
import { builtinModels } from '../../../../models/index.js';
import { chooseCharts } from '../../../../reports/charts/index.js';
import { composePage } from '../../../../reports/pages/run-page.js';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { seedsOf } from '../../../../src/experiment/run/simulate.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { parseScenario } from '../../../../src/host/builtin.js';
import { printScenario } from '../../../../src/scenario/print.js';
import { textOf } from '../../../support/small-scenario.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));
const parse = (text: string) => parseScenario(text, { file: 'a.yaml', models });

function reportOf(text: string, runs = 1) {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const seeds = seedsOf('1', runs);
  const experiment = createExperiment(parsed.scenario, models, { seeds, version: 'test', file: 'a.yaml' });
  for (const seed of seeds) experiment.add(runOne(parsed.scenario, models, seed));
  return experiment.conclude().report;
}

const fileOf = (bounds: readonly string[], more = '', client = 'arrivals: constant(100/s)') => `
duration: 42s
warmUp: 2s
nodes: { api: { model: queueing/station, params: { servers: 2, service: exponential(15ms), queueLimit: 8 } } }
clients: { app: { target: api, operations: { request: 100% }, timeout: 500ms, ${client} } }
expect: ${JSON.stringify(bounds)}
${more}`;
const resultsOf = (...args: Parameters<typeof fileOf>) => reportOf(fileOf(...args)).result.expectations;

test.each([
  'p99(app) < 1s',
  'p50(app) > 1ms',
  'mean(app) < 1s',
  'max(app) < 1s',
  'availability(app) > 90%',
  'error-rate(app) < 10%',
  'throughput(app) > 1/s',
  'throughput(api) > 1/s',
  'utilisation(api) < 99%',
  'queue(api) < 9',
  'delayed(api) < 90%',
  'dropped(api) < 10%',
  'p90(api.wait) < 1s',
])('a window as long as the measured period gives the value of the plain bound %s', (bound) => {
  const text = fileOf([bound, `${bound} in every 200s`], '', 'arrivals: poisson(85/s)');
  // A run of 42 s is too short to report a steady-state p99.
  const [plain, windowed] = reportOf(text.replace('42s', '202s')).result.expectations;
  expect(windowed!.verdict).toBe('pass');
  expect(plain!.metric!.value).toBeGreaterThan(0);
  // Each of the two histograms has an error of up to 0.8 %.
  expect(Math.abs(windowed!.metric!.value! / plain!.metric!.value! - 1)).toBeLessThan(
    /^p\d/.test(bound) ? 0.012 : 1e-9,
  );
});

describe.each(['history: true', 'history: false'])(
  'an outage of 2 s across a window boundary, with %s',
  (history) => {
    const bounds = [
      'availability(app) > 85%',
      'availability(app) > 85% in every 10s',
      'availability(app) > 85% in every 10s outside faults',
    ];
    const [plain, windowed, outside] = resultsOf(
      bounds,
      'faults: [ { at: 21s, for: 2s, crash: api } ]',
      `arrivals: constant(100/s), ${history}`,
    );

    test('fails the windowed bound with its whole length, although the plain bound passes', () => {
      expect([plain!.verdict, windowed!.verdict]).toEqual(['pass', 'fail']);
      expect(windowed!.metric!.value).toBeCloseTo(0.8, 1);
      const { from_s, to_s } = windowed!.metric!.window!;
      expect([from_s <= 21, to_s >= 23, to_s - from_s]).toEqual([true, true, 10]);
    });

    test('does not count outside faults', () => expect(outside!.verdict).toBe('pass'));
  },
);

test('requests that time out count in the window of their arrival', () => {
  const client = 'arrivals: constant(100/s), until: 21s';
  const text = fileOf(
    ['error-rate(app) < 5% in every 2s'],
    'faults: [ { at: 19s, for: 20s, pause: api } ]',
    client,
  );
  const [{ metric }] = reportOf(text.replace('500ms', '10s')).result.expectations as [never];
  expect(metric).toMatchObject({ value: 1, window: { from_s: 19, to_s: 21 } });
});

describe('windows with too few operations', () => {
  const night = 'arrivals: "profile(0s 70/s, 20s 70/s, 20s 1/s)"';

  test('are lengthened, and the result says so', () => {
    const [{ verdict, observed }] = resultsOf(['p99(app) < 200ms in every 10s'], '', night) as [never];
    expect([verdict, observed]).toEqual([
      'pass',
      expect.stringMatching(/fewer than 500 operations and were lengthened/),
    ]);
  });

  test('still reveal an outage at night that a lengthened window would dilute', () => {
    const fault = 'faults: [ { at: 25s, for: 15s, crash: api } ]';
    expect(
      resultsOf(['p95(app) < 1s', 'p90(app) < 1s in every 10s'], fault, night).map((each) => each.verdict),
    ).toEqual(['pass', 'fail']);
  });

  test('make the bound inconclusive if no window has enough', () => {
    const [{ verdict, reason }] = resultsOf(['p99(app) < 200ms in every 1s']) as [never];
    expect([verdict, reason]).toEqual([
      'inconclusive',
      { kind: 'check', explanation: expect.stringContaining('Use a window of about 6 s') },
    ]);
  });
});

test('the measure of a model has windows: a cold cache misses its hit ratio only at the start', () => {
  const { result } = reportOf(`
duration: 20s
nodes:
  cache: { model: caching/cache, params: { upstream: db, capacity: 1000 } }
  db: { model: service }
clients: { app: { target: cache, arrivals: constant(200/s), operations: { read: 100% }, keys: scan(200) } }
expect: [ mean(cache.hit) > 90%, mean(cache.hit) > 90% in every 2s ]`);
  expect(result.expectations[0]!.metric!.value).toBeCloseTo(0.95, 2);
  expect(result.expectations[1]).toMatchObject({
    verdict: 'fail',
    metric: { value: expect.closeTo(0.5, 2), window: { from_s: 0 } },
  });
});

test('the evening peak meets its SLO over the day and misses it around 20:00, which the first chart shows', () => {
  const report = reportOf(textOf('capacity/evening-peak.yaml'));
  expect(report.result.expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'fail']);
  expect(report.result.expectations[1]!.metric!.window!.text).toMatch(
    /^from \d+ s to \d+ s \((19|20):\d\d to 2[01]:\d\d\)$/,
  );
  expect(chooseCharts(report, undefined, []).drawn[0]!.name).toBe('dashboard');
});

test('the answer does not take a latency for a count of operations', () => {
  const report = reportOf(fileOf(['p99(app) < 1s'], '', 'arrivals: poisson(85/s)'));
  expect(report.result.expectations[0]!.metric!.isRough).toBe(true);
  expect(JSON.stringify(composePage(report, { charts: [], missing: [] }))).toMatch(/p99\(app\) is \d+ ms/);
});

test('the clause is printed back', () => {
  const parsed = parse(fileOf(['p99(app) < 1s in every 10s outside faults']));
  expect(parsed.ok && printScenario(parsed.scenario, models)).toContain(
    'p99(app) < 1s in every 10s outside faults',
  );
});

test.each([
  ['p99(app) < 1s in every 41s', 'let the run last at least 41s after the warm-up'],
  ['p99(app) < 1s in every 1ms', 'use a window of at least 2.0 ms'],
  ['p99(app) < 1s per 10s', 'write the clause as in'],
  ['linearizable(app) in every 10s', 'linearizable is checked over the whole run'],
])('%s is an error with a hint', (bound, hint) => {
  expect(parse(fileOf([bound]))).toMatchObject({ problems: [{ hint: expect.stringContaining(hint) }] });
});

test('a growing replay backlog fails the bound on replication lag, but not the windows of clients that never wait for it', () => {
  const { result } = reportOf(`
duration: 20s
warmUp: 2s
nodes: { db: { model: database, count: 2, params: { service: 1ms, applyTime: 30ms } } }
clients: { app: { target: db, arrivals: constant(100/s), operations: { write: 100% }, keys: uniform(100k) } }
expect: [ p99(db.replication-lag) < 1s, p99(app) < 200ms in every 10s ]`);
  expect(result.steadiness).toMatchObject({ kind: 'growing', backlog: { group: 'db', resource: 'replay' } });
  expect(result.expectations.map(({ verdict }) => verdict)).toEqual(['fail', 'pass']);
});

test('a failure over several runs does not ask for more runs, although a single run would', () => {
  const text = `duration: 20s
nodes: { api: { model: service, params: { operations: [ wait exponential(10ms) ] } } }
clients: { users: { target: api, arrivals: poisson(100/s), operations: { read: 100% } } }
expect: [ p90(users) < 25ms in every 2s ]`;
  const [one, several] = [1, 3].map((runs) => reportOf(text, runs));
  const said = (report) => JSON.stringify(composePage(report, { charts: [], missing: [] }).blocks);
  expect([one.result.verdict, several.result.verdict]).toEqual(['inconclusive', 'fail']);
  expect(said(one)).toContain('Use more runs');
  expect(said(several)).not.toContain('Use more runs');
});
