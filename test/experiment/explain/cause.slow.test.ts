/** The cause of a symptom is verified by rerunning with fewer faults, and the report is consistent with that cause. */
import { describe, expect, test } from 'vitest';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { withoutFaults } from '../../../src/sim/faults/schedule.js';
import type { Follow } from '../../../src/sim/spans/index.js';
import { scenarioWith, service } from '../../sim/spans/followed.js';
import { reasonTexts } from '../../support/reasons.js';
import { runnerOf } from '../../support/runner.js';
import { models } from '../../support/small-scenario.js';

function experimentOf(parts: Parameters<typeof scenarioWith>, follow?: Follow) {
  const scenario = scenarioWith(...parts);
  const experiment = createExperiment(scenario, models, {
    seeds: ['1'],
    version: '0',
    file: 'a.yaml',
    follow,
  });
  experiment.add(runOne(scenario, models, '1'));
  return experiment;
}

const NODES = {
  a: service(['call extra', { 'if failed': ['wait 1ms'] }, 'call db'], { calls: { db: { timeout: '1s' } } }),
  db: service(['wait 1ms']),
  extra: service(['wait 1ms']),
  spare: service(['wait 1ms']),
};
const HARMFUL = { at: '4s', for: '3s', pause: 'db' };
/** The first of these faults makes calls to `extra` fail just before the harmful fault causes its first timeout. */
const HARMLESS = [
  { at: '4200ms', for: '500ms', fail: 'extra' },
  { at: '4500ms', for: '1s', crash: 'spare' },
];
const CAUSE = ['pause db at 4s for 3s'];
const run = async (rest: object, follow?: Follow) =>
  (await experimentOf([NODES, { arrivals: 'constant(50/s)' }, rest], follow).concludeWithCause()).result;

describe('the cause', () => {
  const faults = [HARMFUL, ...HARMLESS];

  test('of a failed expectation is the harmful fault, with and without a report', async () => {
    const rest = { faults, expect: ['availability(users) > 95%'] };
    const plain = await run(rest);
    const { cause } = await run(rest, 'system');
    expect(cause).toMatchObject({ faults: CAUSE, symptom: 'availability(users) > 95%', complete: true });
    expect(plain.cause).toEqual(cause);
  });

  test('is not claimed by a passing run, whose failures are the same as those of a failing run', async () => {
    const passing = await run({ faults, expect: ['availability(users) > 5%'] }, 'system');
    const failing = await run({ faults, expect: ['availability(users) > 95%'] }, 'system');
    expect([passing.verdict, passing.cause]).toEqual(['pass', undefined]);
    expect(passing.system!.edges[0]!.failed).toBeGreaterThan(0.05);
    expect(passing.system).toEqual(failing.system);
  });

  test('is an empty set of faults if the expectation also fails without faults', async () => {
    const { cause } = await run({ faults: HARMLESS, expect: ['p50(users) < 1ms'] }, 'system');
    expect(cause).toMatchObject({ faults: [], complete: true, runs: 1 });
  });

  test('is found for an expectation that has nothing to check without faults', async () => {
    expect(
      (await run({ faults, expect: ['availability(users) > 95% during faults'] })).cause!.faults,
    ).toEqual(CAUSE);
  });

  test('groups the occurrences of a repeated fault into one entry', async () => {
    const repeated = { at: '1s', for: '200ms', every: '1s', crash: 'db' };
    const { cause } = await run({ faults: [repeated, ...HARMLESS], expect: ['availability(users) > 95%'] });
    expect(cause!.faults).toEqual(['crash db for 200ms, 9 times from 1s on']);
  });

  test('is omitted if there are no faults or no symptom', async () => {
    expect((await run({ expect: ['p50(users) < 1ms'] })).cause).toBeUndefined();
    expect((await run({ faults: HARMLESS.slice(1), expect: ['p50(users) < 1s'] })).cause).toBeUndefined();
  });

  test('is cached between calls, and is not searched for after an interruption', async () => {
    const experiment = experimentOf([NODES, {}, { faults, expect: ['availability(users) > 95%'] }]);
    expect(
      (await experiment.concludeWithCause({ ...runnerOf(), stopped: true }, 2)).result.cause,
    ).toBeUndefined();
    expect((await experiment.concludeWithCause()).result.cause!.faults).toEqual(CAUSE);
    expect((await experiment.concludeWithCause()).result.cause).toBe(
      (await experiment.concludeWithCause()).result.cause,
    );
  });
});

test('the explanation of a late message does not blame a harmless fault of the broker', async () => {
  const nodes = {
    a: { model: 'messaging/queue', params: { consumers: 'worker' } },
    worker: service(['call db']),
    db: service(['wait 1ms']),
  };
  const faults = [
    { at: '2s', for: '5s', slow: 'a', by: 1.1 },
    { at: '3s', for: '3s', pause: 'db' },
  ];
  const rest = { faults, expect: ['lag(worker) < 1s'] };
  const experiment = experimentOf([nodes, { operations: { job: '100%' }, history: true }, rest]);
  const { result, report } = await experiment.concludeWithCause();
  expect(result.cause!.faults).toEqual(['pause db at 3s for 3s']);
  expect(reasonTexts(result)[0]).not.toContain('slow a');
  expect(result.reasons[0]).toEqual({ kind: 'expectation', expectation: result.expectations[0] });
  expect(report.detail.failure!.explanation).not.toContain('slow a');
  expect(report.detail.failure!.context).toMatch(/slow a[^;]*\(not the cause\)/);
});

test('removing a fault does not change the target of an otherwise identical fault', () => {
  const faults = ['1s', '2s'].map((length) => ({ at: '1s', for: length, slow: 'random(a)', by: 2 }));
  const scenario = scenarioWith({ a: service(['wait 1ms'], { count: 50 }) }, {}, { faults });
  const hit = (plan: typeof scenario.faults) =>
    simulate({ ...scenario, faults: plan }, models, { seed: '1' }).record.faults.at(-1)!.nodes;
  expect(hit(withoutFaults(scenario.faults, new Set([0])))).toEqual(hit(scenario.faults));
  expect(hit(scenario.faults.slice(1))).not.toEqual(hit(scenario.faults));
});
