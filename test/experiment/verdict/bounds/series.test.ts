/** Bounds on time series agree with arithmetic, and never pass without evidence. */
import { expect, test } from 'vitest';
import { phasesOf } from '../../../../src/experiment/explain/phases.js';
import { boundedBy } from '../../../../src/scenario/expectations/bounded.js';
import { evaluated, parsed } from '../../../support/evaluated.js';
import { resultOf } from '../../../support/queues.js';

// Of 99 operations, the 20 in the fault make 2 × 3 attempts. The fault does not lie on the usual grid.
const RETRIES = `
duration: 10s
warmUp: 0s
network: { latency: 0s }
nodes:
  api: { model: service, params: { threads: 2, operations: [ call db ] }, calls: { db: { attempts: 3, backoff: none } } }
  db: { model: service, params: { operations: [ wait 10ms ] } }
  spare: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s), operations: { get: 100% }, attempts: 2, backoff: none }
faults: [ { at: 3.05s, for: 2s, fail: db } ]`;

const expecting = (...texts: string[]) => ({ expect: JSON.stringify(texts) });

test.each([
  ['rate(api -> db) < #/s', (79 + 120) / 10],
  ['rate(api->db) < #/s during faults', 60],
  ['rate(api → db) < #/s in every 4.5s', (120 + 25) / 4.5],
  ['rate(db) < #/s during faults', 60],
  ['rate(users) < #/s', 9.9],
  ['attempts(api -> db) < #', (79 + 120) / (79 + 40)],
  ['attempts(api -> db) < # outside faults', 1],
  ['attempts(users -> api) < # during faults', 2],
  ['amplification(db) < # during faults', 6],
  ['error-rate(api -> db) < #%', (100 * 40) / (79 + 40)],
  ['p60(api -> db) < #ms', 10],
  ['max(api -> db) < #ms outside faults', 10],
  ['series(api -> db, calls, call-rate) < #/s', 11.9],
  ['series(api, threads, utilisation) < #%', (100 * 79 * 0.01) / 10 / 2],
  ['series(db, "nodes", running) < #', 1],
])('%s passes just above %d, and fails just below', (form, value) => {
  const texts = [1.01, 0.99].map((factor) => form.replace('#', (factor * value).toFixed(3)));
  expect(evaluated(RETRIES, expecting(...texts)).verdicts).toEqual(['pass', 'fail']);
});

test.each([
  ['throughput(api -> db) > 5/s', 'pass'],
  ['throughput(api -> db) > 5/s in every 1s', 'fail'],
  ['series(api, threads, rejected) < 1/s', 'pass'],
  ['p90(api -> db) < 1s', 'fail'],
  ['mean(api -> db) < 1s', 'fail'],
  ['max(api -> db) < 1s', 'fail'],
  ['p99(api -> db) < 1s outside faults', 'inconclusive'],
  ['error-rate(api -> db) < 1% outside faults', 'inconclusive'],
  ['error-rate(api -> db) < 10% outside faults', 'pass'],
])('the verdict of %s is %s', (text, verdict) => {
  expect(evaluated(RETRIES, expecting(text)).verdicts).toEqual([verdict]);
});

test.each([
  'rate(db -> api) < 1/s',
  'rate(spare) < 1/s',
  'amplification(spare) < 1',
  'series(api, thread, queue) < 1',
  'series(api, threads, queue) < 1s',
  'rate(db) < 100/s during faults',
])('%s checks nothing in a run without faults, and does not pass', (text) => {
  const { scenario } = evaluated(RETRIES, { ...expecting(text), faults: '[]' });
  const { verdict, expectations } = resultOf(scenario, 1);
  expect(verdict).not.toBe('pass');
  expect(expectations[0]!.checked).toBe(0);
});

test.each([
  ['rate(api -> dbs) < 1/s', { received: 'dbs', hint: expect.stringContaining('db') }],
  ['series(apis, threads, queue) < 1', { received: 'apis', hint: expect.stringContaining('api') }],
  ['atempts(api -> db) < 2', { hint: expect.stringContaining('attempts') }],
  ['amplification(users) < 2', { received: 'users' }],
  ['attempts(db) < 2', { received: 'db' }],
  ['attempts(api -> db) < 2s', { received: '2s' }],
  ['series(api, threads) < 2', { received: 'series(api, threads)' }],
  ['rate(db) < 1/s in every 10ms', { received: 'in every 10ms' }],
  ['rate(db) < 1/s in every 1s during faults', { received: 'both' }],
])('%s is refused', (text, problem) => {
  expect(parsed(RETRIES, expecting(text))).toMatchObject({ ok: false, problems: [problem] });
});

test('the metric has a name, an interval over the runs, and the first row of the table', () => {
  const text = 'rate(api -> db) < 5/s';
  const { scenario, record, evaluations } = evaluated(RETRIES, {
    ...expecting(text),
    'clients.users.arrivals': 'poisson(10/s)',
  });
  expect(boundedBy(scenario.expect[0]!)!.name).toBe('rate(api -> db)');
  const { verdict, metric } = resultOf(scenario, 5).expectations[0]!;
  expect([verdict, metric!.ciLow! < 20, metric!.ciHigh! > 20]).toEqual(['fail', true, true]);
  expect(phasesOf(scenario, record, evaluations)!.rows[0]).toMatchObject({
    of: 'api → db',
    statistic: 'rate',
    expectation: text,
  });
});
