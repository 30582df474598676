/** Bounds on shares need enough operations, in `run` and in `size`. */

import { describe, expect, test } from 'vitest';
import { seedsOf } from '../../../../src/experiment/run/simulate.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { findSize } from '../../../../src/experiment/search/size/find.js';
import { models, parsed } from '../../../support/queues.js';
import { reasonTexts } from '../../../support/reasons.js';
import { resultOf } from '../../../support/result-of.js';
import { valuesOf } from '../../../support/runner.js';

const service = (steps: string, expectation: string, { duration = '10s', more = '', params = '' } = {}) => `
duration: ${duration}
nodes:
  api: { model: service, params: { ${params} operations: [ ${steps} ] } }
clients:
  users: { target: api, arrivals: constant(100/s), operations: { get: 100% }, history: false }
expect: [ "${expectation}" ]
${more}`;

describe('a run without a failure', () => {
  test.each([
    'availability(users) > 99.99%',
    'error-rate(users) < 0.01%',
    'degraded(users) < 0.01%',
    'dropped(api) < 0.01%',
    'delayed(api) < 0.01%',
  ])('does not prove %s, but the recommended sample does', (expectation) => {
    const short = resultOf(service('wait 1ms', expectation));
    expect(short.verdict).toBe('inconclusive');
    const [, runs] = /about 30,000 is needed: use --runs (3\d)$/.exec(reasonTexts(short)[0]!)!;
    expect(resultOf(service('wait 1ms', expectation, { duration: `${10 * Number(runs)}s` })).verdict).toBe(
      'pass',
    );
  });

  test('has the Clopper-Pearson interval', () => {
    const row = resultOf(service('wait 1ms', 'error-rate(users) < 1%')).rows.find(
      ({ metric }) => metric === 'availability',
    )!;
    expect(row.ciLow).toBeCloseTo(0.025 ** (1 / 999), 9);
    expect(row.ciHigh).toBe(1);
  });

  test.each(['availability(users) >= 100%', 'error-rate(users) <= 0%'])(
    'passes %s, and states the share that the run could miss',
    (expectation) => {
      const [found] = resultOf(service('wait 1ms', expectation)).expectations;
      expect(found).toMatchObject({ verdict: 'pass', undetectedShare: expect.closeTo(3 / 999, 4) });
      expect(resultOf(service('wait 2s, fail 1%', expectation)).verdict).toBe('fail');
    },
  );
});

test('a share that is clearly beyond its bound fails, even in a short run', () => {
  expect(resultOf(service('fail 5%', 'availability(users) > 99.99%', { duration: '1s' })).verdict).toBe(
    'fail',
  );
});

test('a measure that is a share needs enough values', () => {
  const queue = (expectation: string) => `
duration: 10s
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers } }
  workers: { model: service, params: { operations: [ wait 1ms ] } }
clients:
  api: { target: jobs, arrivals: constant(10/s), operations: { job: 100% } }
expect: [ "${expectation}" ]`;
  expect(resultOf(queue('mean(jobs.redelivered) < 0.1%')).reasons).toMatchObject([
    { expectation: { reason: { kind: 'too few', needed: 3000 } } },
  ]);
  expect(resultOf(queue('mean(jobs.redelivered) < 5%')).verdict).toBe('pass');
});

describe('with a planned fault', () => {
  const more = 'faults: [ { at: 4s, for: 1s, fail: api, share: 100% } ]';

  test.each([1, 3])('the failures that it causes are not treated as a random burst (%d runs)', (runs) => {
    expect(resultOf(service('wait 1ms', 'availability(users) > 87%', { more }), runs).verdict).toBe('pass');
    expect(resultOf(service('wait 1ms', 'availability(users) > 93%', { more }), runs).verdict).toBe('fail');
  });

  test('more runs are recommended, because longer ones would dilute the fault', () => {
    const { reasons } = resultOf(service('wait 1ms', 'availability(users) > 89.5%', { more }));
    expect(reasons).toMatchObject([{ expectation: { reason: { runsNeeded: expect.any(Number) } } }]);
    expect(reasons[0]).not.toHaveProperty('expectation.reason.durationNeeded_s');
  });
});

// By Erlang B at 2 erlangs, the blocking probability is 0.34 % with 7 threads, 0.086 % with 8 and 0.019 % with 9.
test('size adds runs until they decide the bound', async () => {
  const found = await findSize({
    range: { from: 7, to: 10, whole: true, precision: 0, open: false },
    goal: 'smallest',
    goalByDefault: 'smallest',
    seeds: seedsOf('1', 200),
    confidence: 0.95,
    describe: (number) => ({ text: String(number), number }),
    ...valuesOf(
      models,
      (threads) =>
        parsed(
          service('wait exponential(20ms)', 'availability(users) > 99.96%', {
            duration: '10s',
            params: `threads: ${threads}, queueLimit: 0,`,
          }).replace('constant', 'poisson'),
        ),
      (scenario, seed) => runOne(scenario, models, seed),
    ),
  });
  expect([found.answer?.number, found.nextCheaper?.verdict]).toEqual([9, 'fail']);
});

test('a maximum of one run is marked as unconfirmed', () => {
  const [found] = resultOf(service('wait 1ms', 'max(users) < 1s')).expectations;
  expect(found).toMatchObject({ verdict: 'pass', isUnconfirmed: true });
  expect(resultOf(service('wait 2s, fail 1%', 'max(users) < 1s')).verdict).toBe('fail');
});
