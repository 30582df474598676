/** The first sentence is about the failure that matters, and does not contradict its own numbers. */
import { expect, test } from 'vitest';
import { recoveryText, stabilityFinding } from '../../../reports/charts/stability-text.js';
import { adviceRemarks, causeRemarks } from '../../../reports/pages/advice.js';
import { answerOf } from '../../../reports/pages/run-answer.js';
import { effectOf } from '../../../src/experiment/explain/interventions/advise.js';
import { parsed, results } from '../../support/queues.js';

/** A month has 2.63 million seconds, so the requests cost about $263. Some of them time out. */
const reportWith = (budget: string) =>
  results(
    parsed(`
duration: 3s
nodes:
  api: { model: service, params: { operations: [ wait 1ms ] }, price: { request: $1/million } }
clients:
  users: { target: api, arrivals: poisson(100/s), timeout: 100ms }
faults: [ { at: 1s, for: 1s, pause: api } ]
expect: [ cost < ${budget}/month, p90(users) < 50ms ]`),
    3,
  );

test.each([
  ['$263', 'inconclusive'],
  ['$10', 'fail'],
])('a failed latency leads if the bound of %s on cost has the verdict %s', (budget, verdict) => {
  const report = reportWith(budget);
  const { expectations, reasons } = report.result;
  expect(expectations.map((each) => each.verdict)).toEqual([verdict, 'fail']);
  expect(expectations[0]!.seeds).not.toEqual([]);
  expect(answerOf(report).text).toMatch(/^p90\(users\)/);
  expect(reasons[0]).toMatchObject({ expectation: expectations[1] });
});

test('a remedy quotes the failed latency, although only the cost has a value', () => {
  const observation = reportWith('$10').result as never;
  const { metric } = effectOf(observation, observation, { failed: [0, 1], isOfSafety: false });
  expect(metric).toMatchObject({ name: 'p90(users)', before: null });
});

test('the answer of limit states a recovery that takes much longer than its trigger', () => {
  const finding = (within_s: number) => {
    const trials = [
      { kind: 'spike', size_s: 10, outcome: 'recovers', within_s: 5 },
      { kind: 'stall', group: 'db', size_s: 10, outcome: 'recovers', within_s },
    ];
    return stabilityFinding({ stability: { load: 100, trials } } as never);
  };
  expect(finding(50)).toMatch(/recovers from .*, but recovery from a stall of db takes about 50 s$/);
  expect(finding(20)).not.toContain('recovery');
});

test('a slow recovery that the answer of limit states is not repeated', () => {
  const line = (within_s: number) => {
    const trials = [{ kind: 'stall', group: 'db', size_s: 10, outcome: 'recovers', within_s, why: null }];
    return recoveryText({ stability: { load: 100, trials } } as never);
  };
  expect(line(20)).toMatch(/^After .*stall of db/);
  expect(line(50)).toBeUndefined();
});

test('a wrong setting is the weak point if a fault is the cause', () => {
  const diagnosis = { causes: [[{ role: 'setting', subject: 'the timeout of users' }]] };
  const labelBeside = (faults: string[]) => causeRemarks({ diagnosis, cause: { faults } } as never)[0]!.label;
  expect([labelBeside(['crash db']), labelBeside([])]).toEqual(['Weak point', 'Cause']);
});

test('a partial remedy with which the scenario fails is not called an unconfirmed pass', () => {
  const closest = { label: 'wait', set: {}, givesUp: [], verdict: 'fail', shortfall: 'unconfirmed' };
  const diagnosis = { closest, tried: ['the backoff'], runs: 9, complete: true };
  expect(JSON.stringify(adviceRemarks({ diagnosis } as never))).toContain('the scenario still fails');
});
