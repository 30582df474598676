/** A pass must not hide that a job was too short, started at a lucky time, or never began. */
import { describe, expect, test } from 'vitest';
import { warningText } from '../../../../src/analysis/warnings.js';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { boundSeriesOf } from '../../../../src/experiment/explain/group-sizes/bound-series.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { decided } from '../../../support/advice.js';
import { evaluated, parsed } from '../../../support/evaluated.js';
import { valuesOf } from '../../../support/phases.js';
import { models, type Settings } from '../../../support/small-scenario.js';

function resultOf(text: string, settings: Settings = {}) {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const seeds = ['1', '2', '3'];
  const experiment = createExperiment(read.scenario, models, { seeds, version: 'test', file: 'test.yaml' });
  for (const seed of seeds) experiment.add(runOne(read.scenario, models, seed));
  const { verdict, reasons, warnings = [], resources } = experiment.result();
  return { experiment, verdict, reasons, resources, warnings: warnings.map(warningText).join('\n') };
}

describe('a backfill whose batches take 100 ms on the primary and 200 ms on the replica', () => {
  const BACKFILL = `
duration: 20s
warmUp: 1s
nodes:
  db:
    model: database
    count: 2
    params:
      cores: 2
      migration: { backfill: { rows: 40k, batch: 1000, perRow: 100us, applyPerRow: 200us, pause: 84ms } }
clients:
  app: { target: db, arrivals: poisson(20/s), keys: uniform(40k) }
faults: [ { at: 2s, migrate: db } ]
expect: [ max(db.replication-lag) < 1s ]`;
  const PATH = 'nodes.db.params.migration.backfill';

  // Each batch adds 200 ms - 185 ms to the lag.
  test('passes if it ends before the lag reaches the bound, and fails with twice the rows', async () => {
    expect((await decided(BACKFILL)).verdict).toBe('pass');
    expect(resultOf(BACKFILL, { [`${PATH}.rows`]: '80k' }).verdict).toBe('fail');
  });

  test('fails later if the run ends before the lag reaches the bound', async () => {
    const short = { duration: '9.9s', 'expect.0': 'max(db.replication-lag) < 2s', [`${PATH}.rows`]: '200k' };
    expect(resultOf(BACKFILL, short).verdict).toBe('pass');
    expect(await decided(BACKFILL, short)).toMatchObject({
      verdict: 'fail',
      followUp: { heldUntil_s: expect.any(Number) },
    });
  });

  test('runs to its end without a duration', async () => {
    const open = BACKFILL.replace('duration: 20s\nwarmUp: 1s', '').replace('at: 2s, ', '');
    const { verdict, period, warnings } = await decided(open, { [`${PATH}.pause`]: '4s' }, { runs: 1 });
    expect([verdict, warnings]).toEqual(['pass', undefined]);
    expect(period!.duration_s).toBeGreaterThan(40 * 4);
  });

  test('the utilisation of the primary is not diluted by the time outside the backfill', () => {
    const { resources, experiment } = resultOf(BACKFILL, {
      [`${PATH}.applyPerRow`]: '1us',
      [`${PATH}.pause`]: '25ms',
      'nodes.db.params.cores': '1',
    });
    // A batch takes 100 ms of every 125 ms, for 5 of the 19 s.
    expect(resources![0]!.utilisation).toBeLessThan(0.3);
    expect(valuesOf(experiment.conclude().result, 'db cores busiest')![1]).toBeCloseTo(0.8, 1);
  });

  test('has no warning if the replica keeps up', () => {
    expect(resultOf(BACKFILL, { [`${PATH}.pause`]: '110ms' })).toMatchObject({
      verdict: 'pass',
      warnings: '',
    });
  });
});

describe('an ALTER and a report that holds the table from 4 s to 10 s', () => {
  const ALTER = `
duration: 20s
warmUp: 1s
operations: { report: read }
nodes:
  db:
    model: database
    params: { cores: 2, service: { report: 6s, other: 3ms }, migration: { alter: { time: 5ms } } }
clients:
  users: { target: db, arrivals: poisson(20/s), timeout: 10s }
  analyst:
    { target: db, from: 4s, arrivals: closed(think=0s), maxOperations: 1, operations: { report: 100% }, timeout: 1min }
faults: [ { at: 3.9s, migrate: db } ]
expect: [ max(users) < 500ms ]`;
  const PATIENT = { 'faults.0.at': '5s', 'nodes.db.params.migration.alter.lockTimeout': '100ms' };

  test('a start just before the report fails when it is moved, unless it is pinned', async () => {
    const { verdict, followUp } = await decided(ALTER);
    expect(verdict).toBe('fail');
    expect(followUp!.moved!.to_s).toBeGreaterThan(4);
    expect((await decided(ALTER, { 'faults.0.pinned': 'true' })).verdict).toBe('pass');
  });

  test.each([
    ['meets the report', PATIENT],
    ['has only short queries to wait for', { 'nodes.db.params.service.report': '10ms' }],
    ['does not share its table with the report', { 'nodes.db.params.migration.table': '[read, write]' }],
  ])('it passes at any time if it %s', async (_, settings) => {
    expect((await decided(ALTER, settings)).verdict).toBe('pass');
  });

  test('the result is inconclusive if it never gets its lock', () => {
    expect(resultOf(ALTER, { ...PATIENT, 'nodes.db.params.service.report': '30s' })).toMatchObject({
      verdict: 'inconclusive',
      reasons: [{ kind: 'blocked job', waitsFor: 'its table lock' }],
    });
  });

  test('the maximum latency has a value in the windows of a stall, unless their requests fail', () => {
    const during = (settings: Settings) => {
      const { scenario, metrics } = evaluated(ALTER, {
        'faults.0.at': '5s',
        'nodes.db.params.service.report': '4s',
        ...settings,
      });
      const { windows } = boundSeriesOf(scenario.expect.find((each) => each.kind === 'bound')!, metrics);
      return windows.filter(({ time_s }) => time_s >= 5.5 && time_s < 6.5).map(({ value }) => value);
    };
    expect(during({}).map((value) => Math.round(value! / 500))).toEqual([5, 4]);
    expect(new Set(during({ 'clients.users.timeout': '1s' }))).toEqual(new Set([null]));
  });
});
