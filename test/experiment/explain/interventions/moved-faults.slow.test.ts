/** A change that passes only at the stated time of a fault is no remedy. */
import { describe, expect, test } from 'vitest';
import { cluesOf } from '../../../../src/experiment/explain/interventions/advise.js';
import { createBench } from '../../../../src/experiment/explain/interventions/bench.js';
import { candidatesOf } from '../../../../src/experiment/explain/interventions/candidates.js';
import { priorityIn } from '../../../../src/experiment/explain/interventions/priority.js';
import { advised, remedyPaths, sourceOfText } from '../../../support/advice.js';
import { runnerOf } from '../../../support/runner.js';

async function studied(text: string) {
  const design = { source: sourceOfText(text), settings: [] };
  const clues = cluesOf(await design.source.load(), await advised(text, {}, { advice: false }));
  const bench = createBench(design, 'test', runnerOf());
  return { design, clues, bench };
}

/** The ALTER waits for a report that began 1 s earlier, and all reads wait behind it. */
const migration = (analyst: string) => `
duration: 12s
warmUp: 1s
operations: { track: read, report: read }
nodes:
  db:
    model: database
    params: { cores: 4, service: { report: 3s, other: 3ms }, migration: { table: [ track, report ], alter: { time: 5ms } } }
clients:
  users: { target: db, arrivals: poisson(20/s), operations: { track: 100% }, timeout: 10s }
  analyst: { target: db, ${analyst}, operations: { report: 100% }, timeout: 1min }
faults: [ { at: 5s, migrate: db } ]
expect: [ max(users) < 500ms ]`;
const ONCE = migration('from: 4s, arrivals: closed(think=0s), maxOperations: 1');
const SHORTER_REPORT = [{ path: 'nodes.db.params.service.report', value: '800ms' }];
const LOCK_TIMEOUT = [{ path: 'nodes.db.params.migration.alter.lockTimeout', value: '200ms' }];

describe('a fault that meets other work', () => {
  test.each([
    ['a single report', ONCE],
    ['periodic reports', migration('arrivals: constant(15/min)')],
  ])('is moved to the start of %s, which only a real remedy survives', async (_, text) => {
    const { bench } = await studied(text);
    expect((await bench.observe([SHORTER_REPORT], ['1']))[0]!.verdict).toBe('pass');
    const seeds = ['1', '2', '3'];
    expect(await bench.decide(SHORTER_REPORT, seeds)).toMatchObject({
      verdict: 'fail',
      followUp: { moved: { from_s: 5 } },
    });
    expect((await bench.decide(LOCK_TIMEOUT, seeds))!.verdict).toBe('pass');
  });

  test('gets only remedies that hold at another time', async () => {
    const report = await advised(ONCE);
    expect(remedyPaths(report)[0]).toEqual([LOCK_TIMEOUT[0]!.path]);
    for (const { set } of report.result.advice!)
      expect((await advised(ONCE, { ...set, 'faults.0.at': '4.1s' }, { advice: false })).result.verdict).toBe(
        'pass',
      );
  });
});

/** A node of rater crashes inside a transaction, which blocks ledger until it times out. */
const OPEN = `
duration: 9s
warmUp: 0s
nodes:
  kafka: { model: streaming/log, params: { topics: { scans: 1, invoices: 1 }, linger: 0ms, flushInterval: 0s } }
  rater:
    model: streaming/consumer
    count: 2
    params:
      { log: kafka, subscribe: scans, commitOffsets: in-transaction, transactionTimeout: 6s, sessionTimeout: 900ms, heartbeat: 300ms,
        operations: [ call kafka.invoices, wait 200ms ] }
  ledger:
    model: streaming/consumer
    params: { log: kafka, subscribe: invoices, isolationLevel: read-committed, operations: [ call db.write ] }
  db: { model: database }
clients:
  shop: { target: kafka, arrivals: constant(4/s), until: 2s, operations: { scans: 100% } }
faults: [ { at: 1.1s, crash: rater/1 } ]
expect: [ lag(ledger) < 3s ]`;

describe('an open transaction', () => {
  test('is blamed on its timeout, and not on the work that a crash can interrupt', async () => {
    const report = await advised(OPEN);
    expect(report.result.diagnosis!.causes[0]).toMatchObject([
      { subject: 'the transactionTimeout of rater' },
    ]);
    expect(remedyPaths(report).flat()).not.toContain('nodes.rater.params.operations.1');
  });

  test('puts the timeout first only if it is about as long as the lag', async () => {
    const { design, clues, bench } = await studied(OPEN);
    const priorityOf = priorityIn(clues, (await bench.observe([[]], ['1']))[0]!);
    const first = candidatesOf(design).filter(
      (each) => each.factor.role === 'setting' && priorityOf(each) === 1,
    );
    const subjects = first.map(({ factor }) => factor.subject);
    expect(subjects).toContain('the transactionTimeout of rater');
    expect(subjects).not.toContain('the sessionTimeout of rater');
  });
});

describe('a recovery', () => {
  /** The pause leaves 200 requests, and the spare capacity of 11/s needs 18 s for them. */
  const BACKLOG = `
duration: 7s
warmUp: 0s
nodes:
  api: { model: service, params: { threads: 1, operations: [ wait 9ms ] } }
clients:
  users: { target: api, arrivals: constant(100/s), timeout: 1500ms }
faults: [ { at: 1s, for: 2s, pause: api } ]
expect: [ recovers(users) within 1s ]`;

  test('that the run is too short to show has a remedy, because the verdict lengthens the run', async () => {
    const [remedy] = (await advised(BACKLOG)).result.advice!;
    expect((await advised(BACKLOG, remedy!.set)).result).toMatchObject({
      verdict: 'pass',
      followUp: { extendedFrom_s: 7 },
    });
    expect((await advised(BACKLOG, { ...remedy!.set, continue: 'false' })).result.verdict).toBe(
      'inconclusive',
    );
  });
});
