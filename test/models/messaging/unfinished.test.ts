/** Messages that are never acknowledged count as slower than any bound, and retries count as duplicates. */
import { describe, expect, test } from 'vitest';
import { measureRows, tableRows } from '../../../src/experiment/verdict/statistics/measures.js';
import { evaluated } from '../../support/evaluated.js';

/** 40 messages a second for 5 s; the worker does 10 a second unless `steps` says otherwise. */
const queue = (params: string, expectations: string, steps = 'compute 100ms', more = '') => `duration: 5s
nodes:
  jobs: { model: messaging/queue, params: { consumers: worker, ${params} } }
  parked: { model: messaging/queue }
  worker: { model: service, params: { threads: 1, operations: [ ${steps} ] } }
clients:
  app: { target: jobs, arrivals: constant(40/s), operations: { job: 100% } }
expect: [${expectations}]
${more}`;

const BOUNDS = 'lag(worker) < 1min, p90(jobs.done) < 1min, mean(jobs.done) < 1min, max(jobs.done) < 1min';

describe('lag and the measures of a queue', () => {
  test.each([
    ['expire', 'ttl: 500ms'],
    ['expire into a dead-letter queue', 'ttl: 500ms, deadLetters: parked'],
    ['overflow at the head', 'queueLimit: 5, overflow: drop-head'],
    ['overflow at the tail', 'queueLimit: 5, overflow: drop-new'],
  ])('fail if messages %s', (_, params) => {
    const { evaluations } = evaluated(queue(params, `${BOUNDS}, p90(jobs.wait) < 1min`));
    expect(evaluations.map(({ verdict, value }) => [verdict, value])).toEqual(
      Array(5).fill(['fail', Infinity]),
    );
    const count = /^(\d+) of \d+ messages never acknowledged; longest lag of the acknowledged/.exec(
      evaluations[0]!.observed,
    )![1];
    expect(evaluations[1]!.observed).toMatch(
      new RegExp(`^no p90, as ${count} of \\d+ never finished; p90 of the successful ones: \\d`),
    );
  });

  test('count messages that still wait with their age', () => {
    const { evaluations, verdicts } = evaluated(queue('', BOUNDS));
    // Three quarters of the messages are still waiting, so their ages do not show that they meet the bounds.
    expect(verdicts).toEqual(Array(4).fill('inconclusive'));
    expect(evaluations[3]!.value! / evaluations[0]!.value!).toBeCloseTo(1, 2);
  });

  test('fail if a crash loses confirmed messages, but not if they are durable', () => {
    const verdicts = (confirm: string) =>
      evaluated(
        queue(
          `confirm: ${confirm}`,
          'lag(worker) < 1min unless dropped, max(jobs.done) < 1min',
          'compute 100ms',
          'faults: [{ at: 2.5s, for: 100ms, crash: jobs }]',
        ),
        { 'nodes.jobs.disk': '{ sync: 100ms }', 'clients.app.until': '3s', duration: '45s' },
      ).verdicts;
    expect(verdicts('memory')).toEqual(['fail', 'fail']);
    expect(verdicts('mirrors')).toEqual(['pass', 'pass']);
  });

  test('count a rejected message as never done, but as delivered', () => {
    const expectations =
      'lag(worker) < 1s, lag(worker) < 1s unless dropped, max(jobs.done) < 1s, max(jobs.wait) < 1s';
    expect(evaluated(queue('', expectations, 'respond no')).verdicts).toEqual([
      'fail',
      'pass',
      'fail',
      'pass',
    ]);
  });

  test('keep the percentiles below the unfinished messages, and give rows without Infinity', () => {
    const { record, verdicts, evaluations } = evaluated(
      queue('ttl: 500ms', 'p10(jobs.done) < 1s, lag(jobs) < 1s'),
    );
    expect(verdicts).toEqual(['pass', 'fail']);
    const rows = tableRows(measureRows([record.measures, record.measures]), 2);
    expect(JSON.parse(JSON.stringify(rows))).toEqual(rows);
    const p90 = rows.find(({ measured, quantile }) => measured === 'done' && quantile === 0.9)!;
    expect(p90).toMatchObject({ value: null, missing: 'not finished', ciLow: null });
    expect(p90.unfinished).toBe(2 * Number.parseInt(evaluations[1]!.observed, 10));
    // The TTL, and the work of at most two messages.
    expect(p90.successful_ms).toBeGreaterThan(500);
    expect(p90.successful_ms).toBeLessThan(710);
  });
});

describe('no-duplicates', () => {
  const charge = (steps: string, keys: boolean, fault = '{ at: 0s, for: 1.2s, fail: ledger, as: reset }') => {
    const calls = `calls: { ledger: { attempts: 5, backoff: constant(500ms), idempotencyKeys: ${keys} } }`;
    return evaluated(`duration: 5s
nodes:
  jobs: { model: messaging/queue, params: { consumers: worker } }
  worker: { model: service, params: { operations: [ ${steps} ] }${steps.includes('ledger') ? `, ${calls}` : ''} }
  api: { model: service, params: { operations: [ call ledger.write ] }, ${calls} }
  ledger: { model: database }
clients:
  app: { target: jobs, arrivals: 'trace([1s])', operations: { job: 100% } }
faults: [${fault}]
expect: [no-duplicates(worker)]`).evaluations[0]!;
  };

  test.each(['call ledger.write', 'call api.charge'])(
    'sees a retry without an idempotency key: %s',
    (steps) => {
      expect(charge(steps, false).reason).toContain(
        'the consumer applied ledger.write twice, because it retried that call without an idempotency key',
      );
      expect(charge(steps, true).verdict).toBe('pass');
    },
  );

  test('accepts two different calls, and a retry of a call that had no effect', () => {
    expect(charge('call ledger.write, call ledger.write', false, '').verdict).toBe('pass');
    expect(charge('call ledger.write', false, '{ at: 0s, for: 1.2s, crash: ledger }').verdict).toBe('pass');
  });
});
