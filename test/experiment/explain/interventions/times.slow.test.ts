/** Causes, remedies and commands for a failure at times that the file does not state. */
import { expect, test } from 'vitest';
import type { ReportData } from '../../../../src/analysis/results/result.js';
import { advised, remedyPaths } from '../../../support/advice.js';

/** The entry expires after the run. The first expectation does not apply then, because its clients have ended. */
const EXPIRY = `
duration: 10s
warmUp: 2s
nodes:
  api: { model: caching/cache, params: { upstream: db, ttl: 20s, start: cold } }
  db: { model: database, params: { service: 200ms } }
clients:
  early: { target: api, arrivals: constant(2/s), until: 8s, operations: { read: 100% }, keys: uniform(1) }
  users: { target: api, arrivals: constant(2/s), operations: { read: 100% }, keys: uniform(1) }
expect: [ max(early) < 1s, max(users) < 100ms ]`;

/** The slowdown matters only if it meets a report. */
const REPORT = `
duration: 12s
warmUp: 1s
nodes:
  db: { model: service, params: { cores: 1, operations: { read: [ compute 1ms ], scan: [ compute 200ms, compute 200ms ] } } }
clients:
  users: { target: db, arrivals: poisson(10/s), operations: { read: 100% }, timeout: 30s }
  analyst: { target: db, arrivals: constant(15/min), operations: { scan: 100% }, timeout: 30s }
faults: [ { at: 6s, for: 1500ms, slow: db, by: 8 } ]
expect: [ max(users) < 600ms ]`;

/** Half of the requests fail during the crash, but only 3 % of those of the whole run. */
const CRASH = `
nodes:
  api: { model: service, count: 2, params: { operations: [ wait 5ms ] } }
clients:
  users: { target: api, balance: round-robin, arrivals: constant(10/s) }
faults: [ { for: 5s, crash: api/1 } ]
expect: [ availability(users) > 95% ]`;

async function resultOf(command: string, text: string) {
  const [, seed, runs] = /--seed (\S+)(?: --runs (\d+))?/.exec(command)!;
  const set = Object.fromEntries([...command.matchAll(/--set (\S+)=(\S+)/g)].map((each) => each.slice(1)));
  return (await advised(text, set, { seed: seed!, ...(runs && { runs: Number(runs) }), advice: false }))
    .result;
}

async function expectWorkingCommands(text: string, { result, detail }: ReportData) {
  for (const { set } of result.advice!) {
    expect(Object.keys(set).filter((path) => !/^(nodes|clients)\./.test(path))).toEqual([]);
    expect((await advised(text, set, { advice: false })).result.verdict).toBe('pass');
  }
  expect(detail.rerun).toMatch(/--seed 1( --runs \d+)?$/);
  expect((await resultOf(detail.rerun, text)).digest).toBe(result.digest);
  const { verdict, seeds, period } = await resultOf(detail.failure!.replay!, text);
  expect([verdict, seeds, period]).toEqual(['fail', [detail.seed], result.period]);
}

test('a later failure is repaired, and not postponed by a longer TTL', async () => {
  const report = await advised(EXPIRY);
  expect(report.result.followUp!.heldUntil_s).toBeGreaterThanOrEqual(10);
  expect(report.result.advice![0]!.metric!.name).toBe('max(users)');
  expect(remedyPaths(report)).not.toContainEqual(['nodes.api.params.ttl']);
  await expectWorkingCommands(EXPIRY, report);
});

test('a failure at another time of the fault has a cause and a remedy', async () => {
  const report = await advised(REPORT);
  expect(report.result.followUp!.moved!.from_s).toBe(6);
  expect(report.result.cause!.faults).toHaveLength(1);
  expect(remedyPaths(report)).toContainEqual(['nodes.db.params.cores']);
  await expectWorkingCommands(REPORT, report);
});

test('without times, a bound that only the outage violates has a cause and a remedy', async () => {
  const report = await advised(CRASH);
  expect(report.result.cause!.faults).toHaveLength(1);
  expect(report.result.advice![0]!.metric!.before).toBeLessThan(0.9);
  await expectWorkingCommands(CRASH, report);
});
