/** The expectation `kafka`, on a log with one node. */
import { expect, test } from 'vitest';
import { loadScenario, runScenario } from '../../../../src/host/testing/index.js';
import { outcomeOfRun } from '../../../../src/host/testing/run.js';
import { defineModel, type Json } from '../../../../src/model/index.js';

type Pairs = readonly (readonly [number, Json])[];

function evaluated(polled: (pairs: Pairs) => Json, isDurable = true) {
  const model = defineModel({
    name: 'log',
    about: '',
    source: '',
    leavesOut: '',
    params: {},
    init: (saved) => (saved ?? {}) as Record<string, Json[]>,
    on: {
      request(logs, request, ctx) {
        const key = String(request.key);
        const log = logs[key] ?? [];
        if (request.f === 'poll') return ctx.ok(request, polled([...log.entries()]));
        logs[key] = [...log, request.value!];
        if (isDurable) ctx.persist(logs);
        ctx.ok(request, log.length);
      },
    },
  });
  const operations = { send: '70%', poll: '30%' };
  const scenario = {
    duration: '1s',
    nodes: { log: { model } },
    clients: { app: { target: 'log', arrivals: 'poisson(50/s)', keys: 'uniform(3)', operations } },
    faults: [{ at: '500ms', for: '50ms', crash: 'log' }],
    expect: ['kafka(app)'],
  };
  return outcomeOfRun(runScenario(loadScenario(scenario))).summary.evaluations[0]!;
}

test('passes a correct log, whose last messages the final reads poll', () => {
  expect(evaluated((pairs) => pairs)).toMatchObject({ verdict: 'pass' });
});

test.each<[string, (pairs: Pairs) => Json, boolean]>([
  ['Inconsistent offsets', (pairs) => pairs, false],
  ['Lost write', (pairs) => pairs.filter(([offset]) => offset !== 2), true],
  ['Non-monotonic poll within one operation', (pairs) => pairs.toReversed(), true],
])('control: fails with %s', (anomaly, polled, isDurable) => {
  expect(evaluated(polled, isDurable)).toMatchObject({
    verdict: 'fail',
    reason: expect.stringContaining(anomaly),
  });
});

test.each<[string, (pairs: Pairs) => Json]>([
  ['no poll reached', (pairs) => pairs.slice(0, 2)],
  ['a poll must return a list of [offset, value]', (pairs) => pairs.map(([, value]) => value)],
])('is inconclusive if %s', (reason, polled) => {
  expect(evaluated(polled)).toMatchObject({
    verdict: 'inconclusive',
    reason: expect.stringContaining(reason),
  });
});
