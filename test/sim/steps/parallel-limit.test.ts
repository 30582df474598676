/** A `parallel` step with a limit is a worker pool of one request. */
import { expect, test } from 'vitest';
import { shrinkOperations, weightOfSteps } from '../../../src/experiment/hunt/candidates/steps.js';
import { engineOf } from '../../../src/experiment/run/simulate/engine.js';
import { printSteps, type Step } from '../../../src/sim/steps/index.js';
import { estimated } from '../../generator/estimated.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';
import { run, server } from '../calls/running.js';
import { followed, hopsOf, service } from '../spans/followed.js';

const MS = 1e6;
const FIVE = '[ call db, call db, call db, call db, call db ]';

const textOf = (
  step: string,
  { client = '', more = '', db = 'model: service, params: { operations: wait 10ms }' } = {},
) => `
duration: 1s
network: { latency: 0s }
nodes:
  api: { model: service, params: { operations: [ ${step} ] } }
  db: { count: 5, ${db} }
clients:
  app: { target: api, operations: { read: 100% }, arrivals: constant(2/s), maxOperations: 1, ${client} }
${more}`;

/** Runs one request. `calls` are the times in ms at which `db` received a call, for which it needs `msOf(nth)`. */
function served(step: string, options: Parameters<typeof textOf>[1] = {}, msOf = (_nth: number) => 10) {
  const db = server(function* (request, ctx, nth) {
    yield* ctx.sleep(msOf(nth) * MS);
    ctx.ok(request, null);
  });
  const { invokedAt, completedAt, outcome } = run(textOf(step, { ...options, db: 'model: db' }), { db })
    .operations[0]!;
  const since = (at: number) => Math.round((at - invokedAt) / MS);
  return {
    outcome,
    ms: since(completedAt!),
    calls: db.got.map(({ at }) => since(at)),
    got: db.got,
    invokedAt,
  };
}

function scenarioOf(step: string, db?: string) {
  const read = parsed(textOf(step, db === undefined ? {} : { db }));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const stepsOf = (step: string) =>
  (scenarioOf(step).nodes[0]!.params.operations as { steps: readonly { steps: readonly Step[] }[] }).steps[0]!
    .steps;

test('each step begins as soon as a worker is free', () => {
  const seen = served(`parallel(limit=2): ${FIVE}`, {}, (nth) => (nth === 1 ? 25 : 10));
  expect(seen).toMatchObject({ outcome: 'ok', ms: 35, calls: [0, 0, 10, 20, 25] });
});

test('each call of call every takes a worker', () => {
  expect(served('parallel(limit=2): [ call every db ]').calls).toEqual([0, 0, 10, 10, 20]);
});

test('a limit that is never reached changes nothing', () => {
  const [plain, limited] = ['parallel', 'parallel(limit=5)'].map((name) =>
    run(textOf(`${name}: ${FIVE}`), {}),
  );
  expect(limited!.digest).toBe(plain!.digest);
  expect(stepsOf(`parallel(limit=unlimited): ${FIVE}`)).toStrictEqual(stepsOf(`parallel: ${FIVE}`));
});

test('a failure frees its worker, and fails the step after the other steps have run', () => {
  const seen = served('parallel(limit=1): [ fail, call db, call db ]');
  expect(seen).toMatchObject({ outcome: 'fail', ms: 20, calls: [0, 10] });
});

test.each([FIVE, '[ call every db ]'])('no step of %s begins after the deadline', (steps) => {
  const { calls } = served(`parallel(limit=2): ${steps}`, { client: 'deadline: 15ms, passDeadline: true' });
  expect(calls).toEqual([0, 0, 10, 10]);
});

test('no step begins after the pool has been cancelled', () => {
  const seen = served(`first 1 of: [ wait 15ms, parallel(limit=2): ${FIVE} ]`);
  expect(seen).toMatchObject({ outcome: 'ok', ms: 15, calls: [0, 0, 10, 10] });
});

test('no step begins after a crash, even if the node restarts', () => {
  const step = `parallel(limit=2): ${FIVE}`;
  const more = `faults: [ { at: ${served(step).invokedAt + 15 * MS}ns, for: 1ms, crash: api } ]`;
  expect(served(step, { more, client: 'attempts: 1' }).calls).toEqual([0, 0, 10, 10]);
});

test('a call keeps its identity whichever worker makes it', () => {
  const [one, other] = [1, 2].map((slow) =>
    served(`parallel(limit=2): ${FIVE}`, {}, (nth) => (nth === slow ? 25 : 10)).got.map(
      ({ session, sequence }) => `${session}/${sequence}`,
    ),
  );
  expect(one).toEqual(other);
  expect(new Set(one).size).toBe(5);
});

test.each([
  ['parallel(limit=0)', /whole number/],
  ['parallel(limit=1.5)', /whole number/],
  ['parallel(workers=3)', /limit/],
  ['parallel 3', /parallel\(limit=3\)/],
])('%s is an error that says what is expected', (name, expected) => {
  expect(parsed(textOf(`${name}: ${FIVE}`))).toMatchObject({
    problems: [{ expected: expect.stringMatching(expected) }],
  });
});

test('the limit is printed', () => {
  expect(printSteps(stepsOf('parallel(limit=2): [ call db ]'))).toEqual([
    { 'parallel(limit=2)': ['call db'] },
  ]);
});

test('the compiled tier refuses a step with a limit', () => {
  const [plain, limited] = ['parallel', 'parallel(limit=2)'].map((name) =>
    engineOf(scenarioOf(`${name}: ${FIVE}`), models, {}),
  );
  expect([plain!.name, limited!.name]).toEqual(['compiled', 'general']);
  expect(limited!.reason).toContain('parallel');
});

test.each([
  [`parallel(limit=2): ${FIVE}`, 30],
  ['parallel(limit=2): [ call every db ]', 30],
  ['parallel(limit=2): [ [ call every db ] ]', 10],
  ['parallel(limit=2): [ call db, call db, wait 30ms ]', 40],
])('the estimate of %s is %i ms, as in a run', (step, ms) => {
  expect(served(step).ms).toBe(ms);
  expect(estimated(textOf(step)).clients[0]!.latency_s).toBeCloseTo(ms / 1000);
});

test('the default timeout allows for all rounds', () => {
  const db = 'model: service, params: { operations: wait 20s }';
  const [plain, limited] = ['parallel', 'parallel(limit=1)'].map(
    (name) => scenarioOf(`${name}: [ call every db ]`, db).clients[0]!.timeout,
  );
  expect(limited).toBeGreaterThan(Math.max(plain!, 100_000 * MS));
});

test('shrinking drops the limit or one step, and both count as simpler', () => {
  const steps = stepsOf('parallel(limit=1): [ call db, wait 1ms, wait 2ms ]');
  const simpler = [...shrinkOperations(steps)].filter(
    (each) => weightOfSteps(each)[0] < weightOfSteps(steps)[0],
  );
  expect(simpler.flatMap(printSteps)).toEqual(
    expect.arrayContaining([
      { parallel: ['call db', 'wait 1ms', 'wait 2ms'] },
      { 'parallel(limit=1)': ['call db', 'wait 2ms'] },
    ]),
  );
});

test('the critical path leads through the step that freed the worker', () => {
  const seen = followed({
    a: service([{ 'parallel(limit=2)': ['call b', 'call c', 'call d'] }]),
    b: service(['wait 10ms']),
    c: service(['wait 20ms']),
    d: service(['wait 30ms']),
  });
  expect(hopsOf(seen)).toEqual({
    'network users → a': 2,
    'network a → b': 2,
    'work at b': 10,
    'network a → d': 2,
    'work at d': 30,
  });
});
