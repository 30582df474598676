/** The statements on one screen agree with each other, and say what their numbers are. */
import { expect, test } from 'vitest';
import { dashboard } from '../../../reports/charts/dashboard.js';
import { measures } from '../../../reports/charts/measures.js';
import { answerOf } from '../../../reports/pages/run-answer.js';
import { summary } from '../../../reports/pages/run-page.js';
import type { ReportData } from '../../../src/analysis/results/result.js';
import { advised } from '../../support/advice.js';
import { evaluated } from '../../support/evaluated.js';
import type { Settings } from '../../support/small-scenario.js';

const DATABASE = `
duration: 10s
warmUp: 0s
runs: 3
keyClasses: { orders: 50%, others: rest }
nodes: { db: { model: database, count: 3, params: { service: exponential(2ms), applyTime: exponential(1ms) } } }
clients: { app: { target: db, arrivals: poisson(30/s), operations: { write: 100% }, keys: uniform(100) } }`;
const DROP = { faults: '[{ at: 4s, request: primary(db), f: drop-table, value: orders }]' };

const reportOf = (settings: Settings) => advised(DATABASE, settings, { advice: false });
const screenOf = (report: ReportData) => summary(report, { width: 400, color: false, verbose: false });

test('no short outage stands beside clients that never recovered', async () => {
  const screen = screenOf(await reportOf({ ...DROP, runs: '1', expect: '[rto(app) < 1s]' }));
  expect(screen).toContain('never recovered');
  expect(screen).toMatch(/^ +app +failed +0 % +[45]\d % /m);
  expect(screen).not.toMatch(/outage|succeed again/);
});

test('the usual latency of one slow query is not shown as an outage', async () => {
  const screen = screenOf(
    await reportOf({
      runs: '1',
      'nodes.slow': '{ model: service, params: { operations: [ wait 5s ] } }',
      'clients.analyst': '{ target: slow, arrivals: trace([2s]), keys: uniform(10), timeout: 1min }',
      faults: '[{ at: 1s, for: 2s, crash: db }]',
    }),
  );
  expect(screen).toMatch(/^ +analyst +operations .*\n +p99 +– +5.00 s +– +–\n\n/m);
  expect(screen).toMatch(/^ +app +failed +0 % +100 % /m);
});

test.each([
  ['a table stays dropped for longer than the bound', DROP, '5s', 'fail'],
  ['the run ends before a dropped table exceeds the bound', DROP, '7s', 'inconclusive'],
  ['all nodes stay down', { faults: '[{ at: 4s, crash: db }]' }, '5s', 'fail'],
  ['there is no failover', { faults: '[{ at: 4s, crash: db/3 }]' }, '5s', 'inconclusive'],
])('a bound on write-outage if %s', (_, faults, bound, verdict) => {
  const [found] = evaluated(DATABASE, { ...faults, expect: `[max(db.write-outage) < ${bound}]` }).evaluations;
  expect(found!.verdict).toBe(verdict);
  expect(found!.reason).not.toContain('nothing was checked');
});

test('the answer and the charts of a failed maximum name their statistic', async () => {
  const report = await reportOf({ expect: '[max(app) < 1ms, max(db.replication-lag) < 1us]' });
  expect(answerOf(report).text).toMatch(/max\(app\) is \S+ ms or worse in 1 run of 10, above/);
  expect(JSON.stringify(dashboard.spec(report))).toContain('9 runs of 10');
  expect(JSON.stringify(measures.spec(report).title)).toMatch(/^[^:]*:\[?"max\(db.replication-lag\) is/);
});

test('a suggestion of very many runs states their cost, and a cheaper bound', async () => {
  const screen = screenOf(
    await reportOf({
      'nodes.db.params.migration': '{ alter: { time: 50ms } }',
      faults: '[{ at: 4s, migrate: db }]',
      expect: '[p99(app) < 1s during faults]',
    }),
  );
  expect(screen).toContain('Expect "max(app) < 1s during faults" instead');
  expect(screen).toMatch(/--runs \d+, which takes about \d+ times as long as these 3 runs/);
});

test('a check that holds in all runs does not seem to hold in one', async () => {
  const file = `duration: 2s
runs: 3
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers } }
  workers: { model: service, params: { operations: [ wait 1ms ] } }
clients: { app: { target: jobs, arrivals: poisson(20/s), until: 1s } }
expect: [ at-least-once(workers) ]`;
  expect(screenOf(await advised(file, {}, { advice: false }))).toContain('in one run (all 3 runs pass)');
});

test.each([
  [390, true],
  [300, false],
])('at %i of 400 requests per second, the cause has a warning of an overload: %s', async (rate, isWarned) => {
  const text = `
duration: 20s
nodes: { api: { model: service, count: 4, params: { cores: 1, operations: [ compute 10ms ] } } }
clients: { users: { target: api, arrivals: constant(${rate}/s), timeout: 1min, balance: round-robin } }
faults: [ { at: 3s, slow: api/1, by: 2 } ]
expect: [ p99(users) < 1s ]`;
  const screen = screenOf(await advised(text, {}, { advice: false, runs: 1 }));
  expect(screen).toContain('Cause: slow api/1');
  expect(screen.includes('may be slightly overloaded too')).toBe(isWarned);
});
