/** The expectation `no-rows`, and the counterexamples and warnings of `foretell/testing` with a real server. */
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { subjectOf } from '../../../src/experiment/explain/chain/subject.js';
import { replayChain } from '../../../src/experiment/explain/chain.js';
import { evaluateRuns } from '../../../src/host/testing/evaluate.js';
import { explain } from '../../../src/host/testing/explain.js';
import { loadScenario } from '../../../src/host/testing/load.js';
import { assertHolds } from '../../../src/host/testing/property.js';
import { runScenario } from '../../../src/host/testing/run.js';
import { programFolder } from '../../support/programs.js';
import { ROOT } from '../../support/repository.js';

const { folder: out } = programFolder();
const UNSENT = 'SELECT id FROM charges WHERE NOT is_sent';

function load(mode: string, expectation: string | undefined, set: Record<string, string> = {}) {
  const own = expectation && { expect: JSON.stringify([expectation]) };
  return loadScenario(join(ROOT, 'test/host/postgres/ledger/ledger.yaml'), {
    set: { 'nodes.web.env.MODE': mode, ...own, ...set },
  });
}

function checked(...args: Parameters<typeof load>) {
  const run = runScenario(load(...args));
  const { scenario, models, record } = run;
  const evaluated = evaluateRuns([run], scenario.expect[0]!);
  const { evaluation } = evaluated;
  const steps = () =>
    replayChain(scenario, models, record, subjectOf(scenario.expect, [evaluation], record)!).map(
      ({ text, isWitness }) => (isWitness ? `* ${text}` : text),
    );
  return { ...evaluation, record, steps, message: () => explain(evaluated).replace(/\s+/g, ' ') };
}

describe('without a time limit', () => {
  test('a row fails the run, and the lock that prevents it passes', () => {
    expect(checked('withdraw', undefined)).toMatchObject({
      verdict: 'fail',
      reason: expect.stringMatching(
        /^the query returned {"id":0,"Left":-1} at 0\.\d+ s, after a transaction/,
      ),
    });
    const locked = checked('withdraw', undefined, { 'nodes.web.env.LOCK': 'FOR UPDATE' });
    expect(locked).toMatchObject({ verdict: 'pass', checked: 3 });
  });

  test('a row that has left by the end still fails, and the checks do not change the run', () => {
    const { verdict, record } = checked('outbox', `no-rows(db, "${UNSENT}")`);
    expect(verdict).toBe('fail');
    expect(runScenario(load('outbox', undefined, { expect: '[]' })).record.digest).toBe(record.digest);
  });

  test('checks run on the simulated clock while the node is down', () => {
    const late =
      "SELECT id FROM charges WHERE CURRENT_TIMESTAMP BETWEEN '2025-01-01 0:00:00.19Z' AND '2025-01-02'";
    const { reason } = checked('outbox', `no-rows(db, "${late}")`, { faults: '[{ at: 150ms, crash: db }]' });
    expect(reason).toMatch(/{"id":1}, {"id":2} at 0\.19\d* s, as time had passed/);
  });

  test('a run without a commit checks nothing', () => {
    expect(checked('rollback', undefined)).toMatchObject({ verdict: 'fail', checked: 0 });
  });

  test('a check is skipped while its table is locked', () => {
    const one = { 'clients.app.maxOperations': '1' };
    expect(checked('lock', undefined, one)).toMatchObject({ verdict: 'pass', checked: 1 });
  });

  test('a program may create the table, but an error in the query is no verdict', () => {
    const one = { 'clients.app.maxOperations': '1' };
    expect(checked('migrate', 'no-rows(db, "SELECT id FROM jobs")', one).reason).toContain('{"id":7}');
    expect(() => checked('outbox', 'no-rows(db, "SELECT id FROM jobs")')).toThrow(
      'the query of no-rows(db, "SELECT id FROM jobs") has an error: relation "jobs" does not exist',
    );
  });
});

describe('with a time limit', () => {
  const within = (limit: string, set = {}) =>
    checked('outbox', `no-rows(db, "${UNSENT}") within ${limit}`, set);

  test('rows that stay for 50 ms pass within 70 ms, and fail within 40 ms', () => {
    expect(within('70ms').verdict).toBe('pass');
    expect(within('40ms').reason).toMatch(/returned {"id":\d} at .*, and still did at .*, 40.* ms later/);
  });

  test('rows that time adds one after the other are not dated together', () => {
    const due = (second: string) =>
      `SELECT id FROM (VALUES (1, interval '0.05s'), (2, interval '${second}')) AS jobs (id, due)
       WHERE CURRENT_TIMESTAMP > timestamptz '2025-01-01 0:00Z' + due`;
    const reasonOf = (second: string) =>
      checked('outbox', `no-rows(db, "${due(second)}") within 20ms`).reason;
    expect(reasonOf('0.1s')).toMatch(/returned {"id":1} at 0\.05\d* s, as time had passed/);
    expect(reasonOf('0.05s')).toMatch(/returned {"id":1}, {"id":2} at 0\.05/);
  });

  test('the time counts from the end of the last fault', () => {
    const faults = '[{ at: 30ms, for: 100ms, pause: web }]';
    expect(within('70ms', { faults }).verdict).toBe('pass');
  });

  test('a run that ends too early to tell is inconclusive', () => {
    const faults = '[{ at: 30ms, for: 150ms, crash: web }]';
    expect(within('70ms', { faults })).toMatchObject({ verdict: 'inconclusive', idle: 'too short' });
    expect(within('70ms', { faults, duration: '300ms' }).verdict).toBe('fail');
  });
});

describe('counterexamples', () => {
  test('a commit whose reply is lost is marked, and one whose reply arrives is not', () => {
    const { steps } = checked('retry', 'no-rows(db, "SELECT 1 FROM charges HAVING count(*) > 1")', {
      'clients.app.maxOperations': '1',
      faults: '[{ at: 0s, reset: web, only: 9 }]',
    });
    expect(steps().filter((text) => text.includes('connection'))).toEqual([
      'web/1, connection 1: BEGIN',
      'web/1, connection 1: INSERT INTO charges (request) VALUES (1) → 1 row',
      'web/1, connection 1: COMMIT → committed, but the reply is lost',
      'web/1, connection 1: (reset)',
      'web/1 gets the error ECONNRESET on a connection',
      'web/1, connection 2: BEGIN',
      '* web/1, connection 2: INSERT INTO charges (request) VALUES (1) → 1 row',
      '* web/1, connection 2: COMMIT',
    ]);
  });

  test('assertHolds shows the connection of each statement, and its wait', () => {
    expect(() => assertHolds(load('withdraw', undefined), { runs: 5, shrinkTries: 2, out })).toThrow(
      /web\/1 #1: UPDATE .* → 1 row\n.* web\/1 #2: UPDATE .* → waits for connection 1\n.* web\/1 #1: COMMIT\n[\s\S]+In this test/,
    );
  });
});

test('a failure that does not repeat keeps its evidence, and has no command to reproduce it', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const query = 'no-rows(db, "SELECT token FROM charges")';
  const thrown = () => {
    try {
      return String(assertHolds(load('txid', query), { runs: 5, out }));
    } catch (error) {
      return (error as Error).message.replace(/\s+/g, ' ');
    }
  };
  for (const message of [checked('txid', query).message(), thrown()]) {
    expect(message).toMatch(/returned {"token":"\d+"}.* cannot be replayed.* uses txid_current/);
    expect(message).not.toContain('Reproduce');
  }
  expect(warn.mock.calls).toEqual([[expect.stringContaining('uses txid_current'), 'ForetellWarning']]);
});
