/** A consumer that repeats the same records forever, after the last record has arrived. */
import { expect, test } from 'vitest';
import { advised, remedyPaths } from '../../support/advice.js';

const B = 'nodes.billing.params';

/** The crash leaves about 130 records in each partition. They take 5 s, and a transaction may take 2 s. */
const BACKLOG = `
duration: 60s
nodes:
  kafka: { model: streaming/log, params: { topics: { orders: 2, invoices: 1 } } }
  billing:
    model: streaming/consumer
    params:
      log: kafka
      commitOffsets: in-transaction
      sessionTimeout: 3s
      heartbeat: 1s
      transactionTimeout: 2s
      handlers: 2
      operations: [ call kafka.invoices, wait 40ms ]
clients:
  shop: { target: kafka, arrivals: poisson(20/s), until: 20s, operations: { orders: 100% }, keys: uniform(200) }
faults:
  - { at: 5s, for: 10s, crash: billing, pinned: true }
expect:
  - at-least-once(billing)
`;

const verdictOf = async (settings: Record<string, string>, text = BACKLOG) =>
  (await advised(text, settings, { advice: false, runs: 1 })).result.verdict;

test('transactions that always time out fail the run, and the remedy lets them commit', async () => {
  const data = await advised(BACKLOG);
  expect(data.result).toMatchObject({ verdict: 'fail', reasons: [{ backlog: { group: 'billing' } }] });
  expect(remedyPaths(data)[0]!.join()).toMatch(/maxPollRecords|transactionTimeout/);
});

test('transactions that end in time drain the backlog', async () => {
  expect(await verdictOf({ [`${B}.maxPollRecords`]: '10' })).toBe('pass');
});

const PLAIN = BACKLOG.replace(/ +(commitOffsets|transactionTimeout).*\n/g, '');

test('a record that always fails is a livelock too', async () => {
  const settings = { [`${B}.operations`]: '[ wait 40ms, fail 100% ]' };
  expect(await verdictOf(settings, PLAIN)).toBe('fail');
});

test('a consumer that repeats old records once is in no livelock', async () => {
  const settings = {
    [`${B}.commitBy`]: 'timer',
    [`${B}.autoCommitInterval`]: '10min',
    [`${B}.operations`]: '[ wait 90ms ]',
    'faults.0': '{ at: 40s, for: 1s, crash: billing, pinned: true }',
  };
  expect(await verdictOf(settings, PLAIN)).toBe('pass');
});
