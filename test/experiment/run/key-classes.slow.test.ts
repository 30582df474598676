/** Runs with classes of keys: steps, metrics by class, the worst key, and backlogs of other classes. */
import { describe, expect, test } from 'vitest';
import { linearizableIn } from '../../../src/analysis/check/linearizable-object.js';
import { boundSeriesOf } from '../../../src/experiment/explain/group-sizes/bound-series.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { decided } from '../../support/decided.js';
import { evaluated } from '../../support/evaluated.js';
import { models, type Settings } from '../../support/small-scenario.js';

const BY_CLASS = '[ by class: { down: [ fail 100% ], slow: [ wait 100ms ], other: [ wait 1ms ] } ]';

const system = (expectations: string, steps = BY_CLASS, keys = 'uniform(10)') => `
duration: 10s
keyClasses: { down: 10%, slow: 20%, healthy: rest }
network: { latency: 0s }
nodes:
  front: { model: service, params: { operations: [ call api ] } }
  api: { model: service, count: 8, params: { operations: ${steps} } }
clients:
  users: { target: front, arrivals: constant(200/s), keys: "${keys}", operations: { read: 100% } }
expect: [ ${expectations} ]`;

describe('metrics by class', () => {
  const text = system(
    'max(users.healthy) < 2ms, p50(users.slow) < 2ms, error-rate(users.down) < 1%, p50(users.down) < 1h, throughput(users.healthy) > 139/s, p50(users.slow) < 2ms in every 2s',
    BY_CLASS,
    'scan(10)',
  );

  test('each class gets its own branch behind a nested call, and its own metrics', () => {
    const { verdicts, evaluations } = evaluated(text);
    expect(verdicts).toEqual(['pass', 'fail', 'fail', 'fail', 'pass', 'fail']);
    expect(evaluations.slice(2, 4).map(({ value }) => value)).toEqual([1, Infinity]);
  });

  test('the metrics are the same without a history', () => {
    const values = (settings: Settings) => evaluated(text, settings).evaluations.map(({ value }) => value);
    expect(values({ 'clients.users.history': 'false' })).toEqual(values({}));
  });

  test('a group with keyClass uses every key of that class, and no other', () => {
    const { record, verdicts } = evaluated(system('p10(users) > 99ms'), { 'clients.users.keyClass': 'slow' });
    expect(new Set(record.clients[0]!.operations.map(({ key }) => key)).size).toBe(2);
    expect(verdicts).toEqual(['pass']);
  });
});

test('a selector with a share hits that part of the group', () => {
  const hit = (share: string) =>
    evaluated(`${system('')}\nfaults: [ { at: 0.5s, crash: "random(api, ${share})" } ]`, { duration: '1s' })
      .record.faults[0]!.affected;
  expect(['1%', '25%', '100%'].map(hit)).toEqual([1, 2, 8]);
});

describe('the worst key', () => {
  test('fails for one bad key that the whole group hides, and names the key and its class', () => {
    const text = system(
      'error-rate(users) < 15%, error-rate(users.worst-key) < 15%, p50(users.healthy.worst-key) < 2ms',
    );
    for (const history of ['true', 'false']) {
      const { verdicts, evaluations } = evaluated(text, { 'clients.users.history': history });
      expect(verdicts).toEqual(['pass', 'fail', 'pass']);
      expect(evaluations[1]!.observed).toMatch(/^100 % for key 4 \(class down, /);
      expect(evaluations[2]!.value).toBe(1e6);
    }
  });

  test('is inconclusive if keys have too few operations', () => {
    const [{ verdict, reason } = {}] = evaluated(system('p99(users.healthy.worst-key) < 1s')).evaluations;
    expect([verdict, reason]).toEqual(['inconclusive', expect.stringContaining('7 of 7 keys had fewer')]);
  });

  test('states the failure rate of a key whose percentile falls on a failure', () => {
    const [{ observed } = {}] = evaluated(system('p90(users.worst-key) < 1s')).evaluations;
    expect(observed).toMatch(/failure rate .*100 % .*key 4 /);
  });

  test('with rare keys, reports the popular keys and a duration that is sufficient', () => {
    const text = system('p90(users.worst-key) < 1s', '[ wait 1ms ]', 'zipf(30, 1)');
    const reason = evaluated(text).evaluations[0]!.reason!;
    expect(reason).toMatch(/holds .* \d+ keys .*\([\d.]+ % .* top\(\d+\)$/);
    expect(evaluated(text, { duration: /about (\d+s)/.exec(reason)![1]! }).verdicts).toEqual(['pass']);
  });

  test('does not fail because of noise, but fails if the keys do violate the bound', () => {
    const of = (rate: string) =>
      evaluated(system('error-rate(users.worst-key) < 10%', `[ fail ${rate} ]`, 'scan(20)')).evaluations[0]!;
    const noisy = of('9%');
    expect(noisy.value).toBeGreaterThan(0.1);
    expect([noisy.verdict, of('25%').verdict, of('1%').verdict]).toEqual(['inconclusive', 'fail', 'pass']);
  });
});

test('the windows of a chart are merged until they have enough requests for the percentile', () => {
  // 5 of the 40 windows hold 475 requests, and a p99 needs 500.
  const settings = { duration: '20s', warmUp: '0s', 'clients.users.arrivals': 'constant(190/s)' };
  const { scenario } = evaluated(system('p99(users) < 1s', '[ wait 1ms ]'), settings);
  const { metrics } = summarise(
    scenario,
    simulate(scenario, models, { seed: '1' }).record,
    linearizableIn(new Map()),
  );
  expect(
    boundSeriesOf(scenario.expect.find((each) => each.kind === 'bound')!, metrics).windows.filter(
      ({ value }) => value === null,
    ),
  ).toEqual([]);
});

describe('a growing backlog', () => {
  const resultOf = (discipline: string, bound: string) => {
    const { scenario } = evaluated(`
duration: 20s
keyClasses: { noisy: top(1), quiet: rest }
nodes:
  api: { model: service, params: { threads: 2, queueLimit: unlimited, discipline: ${discipline}, operations: [ compute 100ms ] } }
clients:
  users: { target: api, arrivals: poisson(30/s), keys: "hot(11, 1, 80%)", operations: { read: 100% }, timeout: 100s }
expect: [ ${bound} ]`);
    return decided(scenario, 1);
  };

  test('is a warning if the selected class does not wait behind it', () => {
    const { verdict, shown } = resultOf('fair', 'p90(users.quiet) < 1min');
    expect([verdict, shown.evaluator.steadiness.exempt[0]?.group]).toEqual(['pass', 'api']);
  });

  test.each([
    ['fifo', 'p90(users.quiet) < 1min'],
    ['fifo', 'p90(users.quiet) < 1h'],
    ['fair', 'p90(users.noisy) < 1min'],
    ['fair', 'p90(users) < 1min'],
  ])('fails a run with the discipline %s and the bound %s', (discipline, bound) => {
    expect(resultOf(discipline, bound).verdict).toBe('fail');
  });
});
