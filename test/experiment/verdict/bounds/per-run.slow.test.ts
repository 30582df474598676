/** Work that the end of a run cuts off is neither complete nor lost, and good runs do not hide many bad ones. */
import { describe, expect, test } from 'vitest';
import { answerOf } from '../../../../reports/pages/run-answer.js';
import { advised } from '../../../support/advice.js';
import { evaluated } from '../../../support/evaluated.js';
import type { Settings } from '../../../support/small-scenario.js';

const reportOf = (text: string, settings: Settings, runs: number) =>
  advised(text, settings, { runs, advice: false });

/** The one message takes `time` in about this share of the runs. */
const sometimes = (share: string, time: string, bound: string) => `
duration: 6s
warmUp: 0s
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers, visibilityTimeout: 1min } }
  workers: { model: service, params: { operations: [ by chance: { ${share}: [ wait ${time} ] } ] } }
clients:
  app: { target: jobs, arrivals: constant(2/s), maxOperations: 1, operations: { publish: 100% } }
expect: [ ${bound} ]`;

describe.each(['lag(workers)', 'max(jobs.done)'])('the maximum %s, whose mean meets its bound', (metric) => {
  const judged = async (share: string, time: string, runs: number) => {
    const report = await reportOf(sometimes(share, time, `${metric} < 2500ms`), {}, runs);
    const { verdict, metric: found } = report.result.expectations[0]!;
    expect(found!.value! < 2500).toBe(verdict === 'pass');
    return { verdict, answer: answerOf(report).text };
  };

  test('fails if clearly more than 10 % of the runs violate it', async () => {
    const { verdict, answer } = await judged('40%', '3s', 30);
    expect(verdict).toBe('fail');
    expect(answer).toContain('is 3.00 s');
  });

  test('is inconclusive if chance can explain that share', async () => {
    const { verdict, answer } = await judged('15%', '3s', 30);
    expect(verdict).toBe('inconclusive');
    expect(answer).toContain('contains the bound');
  });

  test('passes if few runs violate it', async () => {
    expect((await judged('5%', '3s', 200)).verdict).toBe('pass');
  });
});

describe('a lag that is still growing at the end', () => {
  test('prevents a pass, however few runs have it', async () => {
    const report = await reportOf(sometimes('5%', '30s', 'lag(workers) < 2500ms'), { continue: 'false' }, 60);
    expect(report.result.verdict).toBe('inconclusive');
    expect(answerOf(report).text).toContain('only a lower bound');
  });

  test('is reported as a lower bound if it fails', async () => {
    const answer = async (time: string) =>
      answerOf(await reportOf(sometimes('100%', time, 'lag(workers) < 2500ms'), {}, 3)).text;
    expect(await answer('30s')).toContain('lag(workers) is at least');
    expect(await answer('3s')).toContain('lag(workers) is 3');
  });

  test('does not pass because an earlier lag was a third as long', () => {
    const verdictWith = (time: string) =>
      evaluated(`
duration: 14s
warmUp: 0s
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers, visibilityTimeout: 1min } }
  workers: { model: service, params: { operations: { quick: [ wait 1ms ], slow: [ wait ${time} ] } } }
clients:
  app: { target: jobs, arrivals: constant(10/s), operations: { quick: 100% } }
  batch: { target: jobs, arrivals: constant(1/s), from: 4s, maxOperations: 1, operations: { slow: 100% } }
faults: [ { at: 500ms, for: 3s, pause: workers } ]
expect: [ lag(workers) < 12s ]`).verdicts[0];
    expect([verdictWith('30s'), verdictWith('8s')]).toEqual(['inconclusive', 'pass']);
  });
});

test('a failover that is incomplete at the end prevents a pass on the earlier ones', () => {
  const verdictWith = (until: string) =>
    evaluated(`
duration: 12s
nodes:
  db: { model: replication/leader-follower, count: 3 }
clients:
  app: { target: db, arrivals: constant(10/s), until: ${until}, timeout: 200ms, operations: { write: 100% } }
faults: [ { at: 1s, for: 4s, crash: leader(db) }, { at: 7s, for: 4s, crash: leader(db) } ]
expect: [ max(db.write-outage) < 10s ]`).verdicts[0];
  expect([verdictWith('6s'), verdictWith('12s')]).toEqual(['inconclusive', 'pass']);
});

/** Two stages that share one broker. The first is slower than the traffic, so it always has a backlog. */
const PIPELINE = `
duration: 2s
warmUp: 0s
nodes:
  kafka: { model: streaming/log, count: 3, params: { topics: { scans: 1, invoices: 1 } } }
  rater:
    model: streaming/consumer
    params: { log: kafka, subscribe: scans, maxPollRecords: 2, operations: [ call kafka.invoices, wait 100ms ] }
  ledger: { model: streaming/consumer, params: { log: kafka, subscribe: invoices, operations: [ call db.write ] } }
  db: { model: database }
clients:
  app: { target: kafka, arrivals: constant(20/s), operations: { scans: 100% } }
expect: [ at-least-once(ledger) from kafka ]`;
const IN_TRANSACTION = { 'nodes.rater.params.commitOffsets': 'in-transaction' };
const COMMITTED = { 'nodes.ledger.params.isolationLevel': 'read-committed' };
const LOSSY = { 'nodes.rater.params.operations': '[ by chance: { 50%: [ call kafka.invoices ] } ]' };

describe('a message that is on its way at the end is not lost', () => {
  test.each<[string, Settings]>([
    ['in an earlier topic of the same broker', {}],
    ['in an open transaction', { ...IN_TRANSACTION, ...COMMITTED }],
    ['behind the offset of a crashed consumer', { faults: '[ { at: 1500ms, crash: rater } ]' }],
    [
      'on a leader that has not replicated it',
      {
        'nodes.kafka.params.requiredAcks': '1',
        faults: '[ { at: 1500ms, partition: "isolate(kafka/2)" }, { at: 1500ms, pause: kafka/3 } ]',
      },
    ],
  ])('%s', (_, settings) => {
    const [found] = evaluated(PIPELINE, settings).evaluations;
    expect(found).toMatchObject({ verdict: 'pass', observed: expect.stringContaining('still queued') });
  });

  test('but one that the first stage has finished without publishing it is', () => {
    expect(evaluated(PIPELINE, LOSSY).evaluations[0]!.reason).toContain('never published');
  });

  test('and the backlog of an unrelated consumer does not hide that loss', () => {
    const audit =
      '{ model: streaming/consumer, params: { log: kafka, subscribe: scans, operations: [ wait 1s ] } }';
    const lost = (settings: Settings) => evaluated(PIPELINE, settings).evaluations[0]!.observed;
    expect(lost({ ...LOSSY, 'nodes.audit': audit })).toBe(lost(LOSSY));
  });
});

describe('the explanation of a duplicate after a crash', () => {
  const failureWith = async (settings: Settings) => {
    const crash = {
      duration: '4s',
      faults: '[ { at: 1250ms, for: 200ms, crash: rater } ]',
      'nodes.rater.params.sessionTimeout': '600ms',
      'nodes.rater.params.heartbeat': '200ms',
      expect: '[ no-duplicates(ledger) ]',
    };
    return (await reportOf(PIPELINE, { ...crash, ...settings }, 1)).detail.failure!;
  };

  test('names the aborted transaction, and the fault between the two deliveries', async () => {
    const { explanation, context } = await failureWith(IN_TRANSACTION);
    expect(explanation).toContain('aborted transactions');
    expect(context).toMatch(/Faults during the operation: crash rater/);
  });

  test('names no transaction if there is none', async () => {
    const { explanation } = await failureWith({});
    expect(explanation).toMatch(/published it again at [\d.]+ s\.$/);
  });
});
