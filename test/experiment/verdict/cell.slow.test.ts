/** When a cell may stand for a large system. Each test stops before the first long run at full size. */

import { expect, test } from 'vitest';
import { periodText } from '../../../reports/follow-up-text.js';
import { scaleOf } from '../../../src/experiment/run/cell.js';
import { withPlan } from '../../../src/experiment/run/run-plan.js';
import { runOne, runProcedureHere } from '../../../src/experiment/run-one.js';
import { estimatedStart } from '../../../src/experiment/search/size/guide.js';
import { checkCell } from '../../../src/experiment/verdict/cell/check.js';
import { firstCellOf } from '../../../src/experiment/verdict/cell/first-cell.js';
import { strainIn } from '../../../src/experiment/verdict/strained-cell.js';
import { chooseTimes } from '../../../src/experiment/verdict/times/horizon.js';
import { trialOf, watched } from '../../../src/experiment/verdict/trials.js';
import { decide } from '../../../src/experiment/verdict/verdict.js';
import { sourceOfText } from '../../support/advice.js';

const load = ({
  steps = '',
  groups = '',
  rest = '',
  keys = 'uniform(10M)',
  balance = 'round-robin',
  count = 120,
  duration = '600s',
  expected = 'p99(users) < 50ms',
}) =>
  sourceOfText(`
regions: { us: { zones: 3 } }
network: { latency: 0.1ms, zoneLatency: 0.2ms }
duration: ${duration}
warmUp: 1s
nodes:
  lb: { model: load-balancer, placement: { in: us, regional: true }, params: { upstream: api, balance: ${balance}, attempts: 3 } }
  api: { model: service, count: ${count}, params: { cores: 4, operations: [ compute exponential(4ms) ${steps} ] } }
  ${groups}
clients: { users: { target: lb, arrivals: poisson(50000/s), keys: "${keys}", timeout: 1s } }
expect: [ ${expected} ]
${rest}`).load();

async function checked(parts) {
  const { scenario, models } = await load(parts);
  return runProcedureHere(checkCell(withPlan(scenario, { cell: firstCellOf(scenario) }), models), models);
}

const shards = {
  steps: ', call shards.read',
  groups:
    'shards: { model: cache, count: 100, params: { threads: 1, hitRatio: 100%, service: exponential(0.8ms) } }',
};

const primary = (rest) => ({
  steps: ', call db',
  groups:
    'db: { model: service, placement: { in: us, regional: true }, params: { cores: 50, operations: [ compute 0.5ms ] } }',
  rest,
});

test('a plain system passes the check, with a small error', async () => {
  expect((await checked({})).error.latency).toBeLessThan(0.07);
});

test('a hot key that only the whole system has is found, although the cell is divided exactly', async () => {
  const check = async (keys) => {
    const { scenario, models } = await load({ ...shards, keys });
    const cell = { factorMax: 50, kept: [], busy: ['api', 'shards'] };
    return runProcedureHere(checkCell(withPlan(scenario, { cell }), models), models);
  };
  expect(await check('zipf(10M, 0.8)')).toMatchObject({ group: 'shards' });
  expect(await check('uniform(10M)')).not.toHaveProperty('why');
});

test('failures that need many dead nodes are found, although a health check ends them', async () => {
  const rest = 'faults: [ { at: 5s, for: 60s, crash: "zone(us-a, api)" } ]';
  expect((await checked({ rest, balance: 'least-connections' })).why).toMatch(/failures of users with crash/);
});

test('a single node that only a catch-up saturates is found in the long run of the cell', async () => {
  const strainWith = async (rest) => {
    const { scenario, models } = await load(primary(rest));
    const planned = withPlan({ ...scenario, duration: 12e9 }, { cell: firstCellOf(scenario) });
    return strainIn(runProcedureHere(trialOf(planned, models, ['1']), models));
  };
  expect(await strainWith('faults: [ { at: 5s, for: 0.8s, pause: api } ]')).toMatchObject({ group: 'db' });
  expect(await strainWith('')).toBeUndefined();
});

test('a part that does not divide is named, with the expected time, before the full size runs', async () => {
  const { scenario, models } = await load({
    count: 60,
    rest: 'faults: [ { at: 5s, for: 2s, pause: api/1 } ]',
  });
  const procedure = chooseTimes(scenario, models);
  let { value } = procedure.next();
  for (; !value.notice; { value } = procedure.next())
    for (const seed of value.seeds) value.collector.add(runOne(value.scenario, models, seed));
  expect(value.notice.reason).toMatch(/full size, because api needs its true load on its cores/);
  expect(value.notice.wait).toMatch(/roughly \d+ min/);
  expect(scaleOf(procedure.next().value)).toBeUndefined();
});

test('scaleDown: 1 gives the full size without any run', async () => {
  const { scenario, models } = await load({ rest: 'scaleDown: 1' });
  const { done, value } = chooseTimes(scenario, models).next();
  expect([done, scaleOf(value)]).toEqual([true, undefined]);
});

test('a bound that lies within the error of the cell is inconclusive', async () => {
  const { scenario, models } = await load({});
  const resultWith = (to) => {
    const error = { latency: 0, failures: 0, shifts: [{ metric: 'p99(users)', from: 10, to }] };
    const planned = withPlan({ ...scenario, duration: 4e9 }, { cell: { ...firstCellOf(scenario), error } });
    return runProcedureHere(
      trialOf(planned, models, ['1', '2', '3', '4']),
      models,
    ).evaluator.expectations()[0];
  };
  const [exact, near, far] = [10, 11, 30].map(resultWith);
  expect([exact.verdict, near.verdict, far.verdict]).toEqual(['pass', 'pass', 'inconclusive']);
  expect(near.metric.ciHigh - exact.metric.ciHigh).toBeCloseTo(0.1 * exact.metric.value);
});

test('the shards of a rare scatter and gather keep their number', async () => {
  const { scenario } = await load({
    steps: ', { by chance: { 0.1%: [ call every shards ] } }',
    groups: 'shards: { model: service, count: 100 }',
  });
  expect(firstCellOf(scenario).kept).toEqual(['shards']);
});

test('a backlog that would overflow a single queue is found', async () => {
  const strainWith = async (rest) => {
    const { scenario, models } = await load({
      steps: ', { by chance: { 10%: [ publish jobs ] } }',
      groups: `jobs: { model: queue, params: { consumers: worker, prefetch: unlimited, queueLimit: 10000, overflow: reject-publish } }
  worker: { model: service, count: 40, params: { operations: [ wait 10ms ] } }`,
      rest,
    });
    const planned = withPlan({ ...scenario, duration: 12e9 }, { cell: firstCellOf(scenario) });
    return strainIn(runProcedureHere(trialOf(planned, models, ['1']), models));
  };
  expect(await strainWith('faults: [ { at: 3s, for: 4s, crash: worker } ]')).toMatchObject({ group: 'jobs' });
  expect(await strainWith('')).toBeUndefined();
});

test('a database that is not busy allows a cell', async () => {
  const groups = 'db: { model: database, params: { cores: 32, maxConnections: 5000, service: 1ms } }';
  expect(await checked({ steps: ', { by chance: { 5%: [ call db.read ] } }', groups })).toHaveProperty(
    'error',
  );
});

/** Decides two seeds on the smallest cell. Ends with the notice if the full size would follow. */
async function decidedOnCell(parts, expected) {
  const { scenario: stated, models } = await load({ ...parts, duration: '8s', expected });
  const scenario = withPlan(stated, { cell: firstCellOf(stated) });
  const first = runProcedureHere(trialOf(scenario, models, ['1', '2']), models);
  const procedure = decide({ scenario: stated, models, hasFixedRuns: true }, first);
  for (let step = procedure.next(); ; step = procedure.next()) {
    if (step.done || step.value.notice) return step.value;
    const { seeds, collector } = step.value;
    for (const seed of seeds) collector.add(runOne(step.value.scenario, models, seed));
  }
}

test('a pass needs the full size if any of its runs strains the cell', async () => {
  const stall = 'faults: [ { at: 5s, for: 0.8s, pause: api } ]';
  const { notice } = await decidedOnCell(primary(stall), 'p50(users) < 50ms');
  expect(notice.reason).toMatch(/full size, because db needs its true load/);
  expect((await decidedOnCell(primary(''), 'p50(users) < 50ms')).verdict).toBe('pass');
});

test('a clear failure stands on a strained cell, and names the group that the cell spares', async () => {
  const decision = await decidedOnCell(
    primary('faults: [ { at: 5s, for: 0.8s, pause: api } ]'),
    'p99(users) < 50ms',
  );
  expect(decision).toMatchObject({ verdict: 'fail', followUp: { strained: 'db' } });
  expect(periodText({ warmUp_s: 1, duration_s: 8 }, decision.followUp)).toMatch(/may do worse.* db /);
});

test('a search begins with the nodes that a lost zone leaves', async () => {
  const startWith = async (rest) => {
    const { scenario, models } = await load({ rest });
    const scenarioAt = (count) => ({
      ...scenario,
      nodes: scenario.nodes.map((each) => (each.name === 'api' ? { ...each, count } : each)),
    });
    return (await estimatedStart({ from: 1, to: 1000, whole: true }, 'smallest', scenarioAt, models)).value;
  };
  // 50 nodes are fully busy.
  expect(await startWith('')).toBe(56);
  expect(await startWith('faults: [ { at: 0s, outage: zone(us-a) } ]')).toBe(85);
});

test('the pilot run does not wait for a failover that a light load has shown not to come', async () => {
  const { scenario, models } = await sourceOfText(`
nodes:
  api: { model: service, count: 3, params: { operations: [ compute 1ms, call db ] }, calls: { db: { timeout: 30s } } }
  db: { model: service }
clients: { users: { target: api, arrivals: poisson(1000/s), timeout: 30s } }
faults: [ { at: 0s, fail: db, share: 20% } ]
expect: [ availability(users) > 99% ]`).load();
  const durations = [];
  const procedure = watched(chooseTimes(scenario, models), (_, { duration, expect }) => {
    if (expect.length > 0) durations.push(duration / 1e9);
  });
  runProcedureHere(procedure, models);
  expect(Math.max(...durations)).toBeLessThan(30);
});
