/** The latency of an operation that timed out is unknown, so a bound on the maximum does not pass beside one. */
import { expect, test } from 'vitest';
import { answerOf } from '../../../../reports/pages/run-answer.js';
import { boundSeriesOf } from '../../../../src/experiment/explain/group-sizes/bound-series.js';
import { evaluated } from '../../../support/evaluated.js';
import { resultOf } from '../../../support/result-of.js';

/** The requests of the first 0.1 s of the pause wait for more than a second: 2 of 400. */
const stall = (timeout: string, bound = 'max(users) < 1.5s') => `
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 1ms ] } }
clients:
  users: { target: api, arrivals: constant(20/s), timeout: ${timeout} }
faults: [ { at: 5.01s, for: 1.1s, pause: api } ]
expect: [ "${bound}" ]`;

test.each([1, 3])('a few timeouts fail the bound in %i runs, and the answer names them', (runs) => {
  const result = resultOf(stall('1s'), runs);
  expect(result.expectations[0]).toMatchObject({
    verdict: 'fail',
    metric: { value: null, missing: 'timeout', at_least_ms: 1000 },
  });
  expect(answerOf({ result, detail: {} }).text).toMatch(/over 1(\.0+)? s \(timeout\); 99\.\d+ % of/);
  expect(resultOf(stall('2s'), runs).verdict).toBe('pass');
});

test.each([
  ['max(users) < 1.5s in every 20s', 'fail'],
  ['max(users) < 1.5s outside faults', 'pass'],
  ['mean(users) < 1.5s', 'pass'],
])('with these timeouts, %s has the verdict %s', (bound, verdict) => {
  expect(evaluated(stall('1s', bound)).verdicts).toEqual([verdict]);
  expect(evaluated(stall('2s', bound)).verdicts).toEqual(['pass']);
});

test('the chart has no maximum in the windows with a timeout', () => {
  const gapsAt = (timeout: string) => {
    const { scenario, metrics } = evaluated(stall(timeout));
    const { windows } = boundSeriesOf(scenario.expect.find((each) => each.kind === 'bound')!, metrics);
    return new Set(windows.flatMap(({ isUnanswered, time_s }) => (isUnanswered ? Math.floor(time_s) : [])));
  };
  expect([gapsAt('1s'), gapsAt('2s')]).toEqual([new Set([5]), new Set()]);
});
