/** A hunt finds the flaws that need a timer to expire, also if that timer is longer than the file's duration. */
import { expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { type Cases, generateScenario } from '../../../src/experiment/hunt/generate.js';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { SECOND } from '../../../src/kernel/time.js';
import { casesOf, models } from './systems.js';

const database = (params: string, rest = '') => `
duration: 10s
nodes: { db: { model: database, count: 3, params: { ${params} } } }
clients: { app: { target: db, arrivals: poisson(50/s), operations: { read: 50%, write: 50% } } }
expect: [ linearizable(app) ]
${rest}`;

const LEASE = `
duration: 5s
nodes:
  locks: { model: coordination/locks, params: { lease: 30s } }
  workers: { model: service, count: 3, params: { operations: { write: [ { with lock(locks): [ call db.read, wait 40ms, call db.write ] } ] } } }
  db: { model: database }
clients: { app: { target: workers, arrivals: poisson(10/s), operations: { write: 100% }, keys: uniform(1), timeout: 2s } }
expect: [ fenced(db) ]`;

const VISIBILITY = `
duration: 10s
nodes:
  jobs: { model: queue, params: { consumers: worker, visibilityTimeout: 5min, heartbeatTimeout: unlimited, onDisconnect: wait } }
  worker: { model: service, count: 2, params: { operations: [ wait 20ms ] } }
clients: { app: { target: jobs, arrivals: poisson(20/s) } }
expect: [ at-most-once(jobs) ]`;

const longCasesOf = (cases: Cases, timer_s: number, first: string, count: number) =>
  seedsOf(first, count)
    .map((seed) => generateScenario(cases, models, seed))
    .filter(({ duration }) => duration > 2 * timer_s * SECOND);

test.each([
  ['the default failover', database('replication: async'), 30],
  ['a failover of five minutes', database('replication: async, failoverAfter: 5min'), 300],
  ['a lease', LEASE, 30],
  ['a visibility timeout', VISIBILITY, 300],
])('the flaw behind %s is found within 1,000 seeds from several first seeds', (_, text, timer_s) => {
  const cases = casesOf(text);
  const isFound = (first: string) =>
    longCasesOf(cases, timer_s, first, 1000).some((each) => runCase(each, models).failures.length > 0);
  expect(['1', '5000', '123456'].map(isFound)).toEqual([true, true, true]);
});

test('a tenth of the seeds have a fault that outlasts the timer, and no more operations than the file', () => {
  const long = longCasesOf(casesOf(database('replication: async')), 30, '1', 200);
  expect(long.map(({ seed }) => seed).slice(0, 3)).toEqual(['10', '18', '31']);
  expect(long.length / 200).toBeCloseTo(0.1, 1);
  for (const { faults, clients } of long) {
    expect(faults.some(({ duration = 0 }) => duration > 30 * SECOND)).toBe(true);
    expect(sumOf(clients, ({ maxOperations }) => maxOperations)).toBeLessThan(520);
  }
});

test('the same cases pass if no other node takes over', () => {
  const long = longCasesOf(casesOf(database('replication: async')), 30, '1', 100);
  const { nodes } = casesOf(database('replication: async, failoverAfter: 1h')).variants[0]!;
  expect(long.flatMap((each) => runCase({ ...each, nodes }, models).failures)).toEqual([]);
});

test.each([
  ['the workload stays as it is', database('replication: async', 'hunt: { workload: as-is }')],
  ['the hunt has no faults', database('replication: async', 'hunt: { faults: 0 }')],
  ['a run that outlasts the timer would cost too much', database('replication: async, failoverAfter: 24h')],
])('no case is lengthened if %s', (_, text) => {
  expect(longCasesOf(casesOf(text), 30, '1', 100)).toEqual([]);
});
