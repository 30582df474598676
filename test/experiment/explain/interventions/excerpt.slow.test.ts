/** A search on the excerpt of a failure. */
import { expect, test } from 'vitest';
import { createBench } from '../../../../src/experiment/explain/interventions/bench.js';
import { excerptOf } from '../../../../src/experiment/explain/interventions/excerpt.js';
import type { Clues } from '../../../../src/experiment/explain/interventions/priority.js';
import { screenOf, shortened } from '../../../../src/experiment/explain/interventions/screen.js';
import { earlierRun } from '../../../../src/experiment/run/run-plan.js';
import { usedBy } from '../../../../src/experiment/verdict/bounds/strain.js';
import { FLOOR } from '../../../../src/experiment/verdict/constants.js';
import { freshSeeds } from '../../../../src/experiment/verdict/until-ci.js';
import { createInProcess } from '../../../../src/host/executors/in-process.js';
import { openScenario } from '../../../../src/host/files/scenario-file.js';
import { SECOND } from '../../../../src/kernel/time.js';
import { advised, sourceOfText } from '../../../support/advice.js';
import { ROOT } from '../../../support/repository.js';
import { runnerOf } from '../../../support/runner.js';

/** One node in two is lost for 20 s, and its calls fail. That is 3.3 % of five minutes, and 1.7 % of the measured time. */
const outage = (bound: string, fault = 'crash: api/1') => `
duration: 610s
warmUp: 10s
nodes: { api: { model: service, count: 2, params: { operations: [ wait 5ms ] } } }
clients: { users: { target: api, arrivals: poisson(40/s), balance: random } }
faults: [ { at: 200s, for: 20s, ${fault} } ]
expect: [ "${bound}" ]`;

async function screensOf(text: string) {
  const source = sourceOfText(text);
  const clues: Clues = { ...(await source.load()), failed: [0], isOfSafety: false, faulted: ['api'] };
  const bench = createBench({ source, settings: [] }, 'test', runnerOf());
  const whole = (await screenOf(bench, clues, ['1']))!;
  const excerpt = excerptOf(whole.base.observation, clues)?.(clues.scenario);
  return { whole, excerpt, brief: await shortened(whole, bench, clues), bench };
}

test.each([
  ['availability(users) > 99% in every 5min', undefined],
  ['error-rate(users) < 1%', undefined],
  ['p99(users) < 20ms in every 5min', 'slow: api/1, by: 10'],
])('an excerpt misses %s by as much as the whole run, with a fifth of its work', async (bound, fault) => {
  const { whole, brief } = await screensOf(outage(bound, fault));
  const [long, short] = [whole, brief].map(({ base }) => base.observation);
  expect(short!.events).toBeLessThan(long!.events / 5);
  expect(usedBy(short!.expectations[0]!) / usedBy(long!.expectations[0]!)).toBeCloseTo(1, 0.5);
});

test('the budget of a search counts the time that an excerpt leaves out', async () => {
  const { whole, brief, bench } = await screensOf(outage('error-rate(users) < 1%'));
  const [retried] = await brief.score([[{ path: 'clients.users.attempts', value: '8' }]]);
  expect(retried!.isMet).toBe(true);
  const work = retried!.observation.events + bench.counts.skippedWork;
  expect(work / whole.base.observation.events).toBeCloseTo(1, 0.5);
});

test('an excerpt does not lower the limit on the events of a whole run', async () => {
  const long = outage('availability(users) > 99% in every 5min').replace('610s', '4000s');
  const { whole, brief } = await screensOf(long);
  expect(brief).not.toBe(whole);
  const [retried] = await whole.score([[{ path: 'clients.users.attempts', value: '8' }]]);
  expect(retried!.observation.events).toBeGreaterThanOrEqual(whole.base.observation.events);
});

test('an excerpt has a short warm-up, unless the work is slow', async () => {
  const quick = outage('error-rate(users) < 1%').replace('warmUp: 10s', 'warmUp: 150s');
  expect((await screensOf(quick)).excerpt!.warmUp).toBeLessThanOrEqual(20 * SECOND);
  const slow = quick
    .replace('wait 5ms', 'wait exponential(20s)')
    .replace('balance:', 'timeout: 1h, balance:');
  expect((await screensOf(slow.replace('610s', '2000s'))).excerpt!.warmUp).toBeGreaterThan(60 * SECOND);
});

test('a pinned fault keeps its time', async () => {
  const { excerpt } = await screensOf(outage('error-rate(users) < 1%', 'crash: api/1, pinned: true'));
  expect(excerpt!.faults[0]!.at).toBe(200 * SECOND);
  expect(excerpt!.duration).toBeLessThan(300 * SECOND);
});

test.each([
  ['a mean, which quiet time dilutes', outage('mean(users) < 5.5ms', 'slow: api/1, by: 100')],
  ['a load that changes', outage('error-rate(users) < 1%').replace('balance:', 'from: 100s, balance:')],
])('there is no excerpt with %s', async (_, text) => {
  expect((await screensOf(text)).excerpt).toBeUndefined();
});

test('the whole run is searched if the failure depends on the age of the system', async () => {
  // A cache that starts empty saves few requests from the outage of its store at first, and most of them later.
  const { whole, brief, excerpt } = await screensOf(`
duration: 610s
warmUp: 1s
nodes:
  api: { model: service, params: { operations: [ call cache.read, if missing: [ call db.read, call cache.fill ] ] } }
  cache: { model: caching/cache, params: { capacity: 10k, start: cold } }
  db: { model: service, params: { operations: [ wait 1ms ] } }
clients: { users: { target: api, arrivals: poisson(40/s), keys: uniform(5k) } }
faults: [ { at: 200s, for: 20s, crash: db } ]
expect: [ "availability(users) > 99.5% in every 5min" ]`);
  expect(excerpt).toBeDefined();
  expect(brief).toBe(whole);
});

test('the effect of a remedy is that at the times of the file', async () => {
  const { result } = await advised(
    outage('availability(users) > 99% in every 5min'),
    {},
    { remediesMax: 1, runs: 3 },
  );
  const { metric, verdict } = result.advice![0]!;
  expect(verdict).toBe('pass');
  expect(metric!.name).toContain('300s');
  expect(metric!.before).toBeCloseTo(1 - 10 / 300, 1.7);
});

test('the confirmation of a remedy runs each fresh seed once, although the failure lasts longer than its runs', async () => {
  const executor = createInProcess({});
  const seeds: string[] = [];
  const run: typeof executor.run = (job, ...rest) => {
    const { scenario } = job.point;
    const isChanged = scenario.nodes.at(-1)!.params.cores !== 4;
    const isWhole = scenario.faults[0]?.at === 15 * SECOND;
    if (isChanged && isWhole && earlierRun(scenario, job.seed) === undefined) seeds.push(job.seed);
    return executor.run(job, ...rest);
  };
  const { result } = await advised(
    openScenario(`${ROOT}scenarios/designs/web-stack.yaml`),
    { 'clients.users.arrivals': 'daily(480/s, peak=3, at=20:00)' },
    { remediesMax: 1 },
    runnerOf({ ...executor, run }),
  );
  expect(result.advice).toMatchObject([{ set: { 'nodes.postgres.params.cores': '5' }, verdict: 'pass' }]);
  // One more run tests the unfavourable end of the disk's sync time.
  expect(seeds).toEqual([...freshSeeds(FLOOR.seeds), ...freshSeeds(1)]);
});
