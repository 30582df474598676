/** Consume-transform-produce in transactions: what is exactly once, what is not, and what an open transaction costs. */
import { expect, test } from 'vitest';
import { useTransactions } from '../../../models/streaming/plugin/transactions.js';
import { advised, remedyPaths } from '../../support/advice.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { meanIn } from '../../support/findings.js';
import { hunted } from '../../support/hunted.js';
import { type Settings, textOf } from '../../support/small-scenario.js';

const ONCE = 'streaming/exactly-once.yaml';
const EFFECT = 'streaming/side-effect.yaml';
const OPEN = 'streaming/open-transaction.yaml';
const B = 'nodes.billing.params';
const ONCE_TEXT = textOf(ONCE).replace(/^hunt:[\s\S]*/m, '');
const PLAIN_TEXT = ONCE_TEXT.replace(/ +commitOffsets: in-transaction\n +transactionTimeout.*\n/, '');

function run(text: string, settings: Settings = {}) {
  const result = evaluated(text, settings);
  const count = (name: string) =>
    result.record.counters.reduce((sum, each) => sum + (each.name === name ? each.value : 0), 0);
  return { ...result, count, all: result.verdicts.join(' ') };
}

test.each<[string, Settings]>([
  ['a batch', {}],
  ['a record', { [`${B}.commitBy`]: 'record' }],
  ['each of two handlers', { [`${B}.handlers`]: '2', 'nodes.billing.count': '1' }],
])('with a transaction for %s, a crash leaves one invoice for each of 49 orders', (_, settings) => {
  const { all, evaluations, count } = run(ONCE_TEXT, settings);
  expect(all).toBe('pass pass pass pass');
  expect(evaluations.map(({ checked }) => checked)).toEqual([49, 49, 49, 49]);
  expect(count('transactions aborted')).toBeGreaterThan(0);
  expect(count('records never processed')).toBe(0);
});

test('a reader of uncommitted records gets the aborted invoice too', () => {
  expect(run(ONCE_TEXT, { 'nodes.ledger.params.isolationLevel': 'read-uncommitted' }).all).toBe(
    'pass pass pass fail',
  );
});

test('idempotence alone does not recognise the invoice that a restarted consumer publishes again', () => {
  const { all, scenario } = run(PLAIN_TEXT, { 'nodes.billing.count': '1' });
  expect(all).toBe('pass fail pass fail');
  const [proposal] = useTransactions(scenario);
  expect(run(PLAIN_TEXT, { 'nodes.billing.count': '1', ...proposal!.set }).all).toBe('pass pass pass pass');
});

test('a failing record aborts its transaction, and reaches the dead-letter topic once', () => {
  const { all, count, evaluations } = run(ONCE_TEXT, {
    duration: '6s',
    'nodes.kafka.params.topics': '{ orders: 2, invoices: 2, dead: 1 }',
    'nodes.ledger.params.subscribe': 'dead',
    [`${B}.operations`]: '[ call kafka.invoices, by chance: { 20%: [ fail ] } ]',
    [`${B}.maxDeliveries`]: '2',
    [`${B}.deadLetterTopic`]: 'dead',
    faults: '[]',
  });
  expect(all).toBe('pass pass pass pass');
  expect(evaluations[3]!.checked).toBe(count('dead letters'));
  expect(count('transactions aborted')).toBeGreaterThanOrEqual(count('dead letters'));
});

test('a stream processor counts only the committed records', () => {
  const { all, count } = run(ONCE_TEXT, {
    'nodes.kafka.params.topics': '{ invoices: 1, orders: 2 }',
    [`${B}.subscribe`]: 'orders',
    'nodes.ledger':
      '{ model: streaming/processor, params: { upstream: kafka, windowSize: 200ms, watermarkDelay: 10ms } }',
    expect: '[ exact-windows(ledger) ]',
  });
  expect(count('transactions aborted')).toBeGreaterThan(0);
  expect(all).toBe('pass');
});

test('one card of 19 is charged twice, and no order has an effect twice without that call', () => {
  expect(run(textOf(EFFECT)).evaluations[1]!.reason).toMatch(/^1 of 19 .*both led to cards.charge/);
  expect(run(textOf(EFFECT), { [`${B}.operations`]: '[ call kafka.invoices, wait 50ms ]' }).all).toBe(
    'pass pass',
  );
});

test.each([60, 10])(
  'a transaction with a timeout of %i s holds a reader back until it expires',
  (seconds) => {
    // The abort follows the timeout by 0 to 2 s, and the first invoice that waits for it is published after 2 to 4 s.
    const { all, count } = run(textOf(OPEN), {
      [`${B}.transactionTimeout`]: `${seconds}s`,
      expect: `[ lag(ledger) < ${seconds - 4}s, lag(ledger) < ${seconds}s ]`,
    });
    expect(all).toBe('fail pass');
    expect(count('transactions timed out')).toBe(1);
  },
);

test.each<[string, Settings, string]>([
  ['lag(ledger) < 70s, max(ledger.end-to-end) < 70s, max(ledger.done) < 70s', {}, 'pass'],
  ['no-duplicates(ledger)', {}, 'pass'],
  ['lag(ledger) < 10s', {}, 'fail'],
  ['lag(ledger) < 45s', {}, 'fail'],
  ['lag(ledger) < 70s', { 'nodes.ledger.params.operations': '[ wait 1s ]' }, 'fail'],
])(
  'a run that ends before its reader has caught up decides %s with %j',
  async (bounds, settings, verdict) => {
    const short = { duration: '30s', 'faults.0.pinned': 'true', expect: `[ ${bounds} ]`, ...settings };
    expect((await advised(textOf(OPEN), short, { advice: false, runs: 4 })).result.verdict).toBe(verdict);
  },
);

test('a reader of uncommitted records is not held back', () => {
  const settings = {
    'nodes.ledger.params.isolationLevel': 'read-uncommitted',
    expect: '[ lag(ledger) < 1s ]',
  };
  expect(run(textOf(OPEN), settings).all).toBe('pass');
});

test.each<Settings>([
  { 'nodes.kafka.params.idempotence': 'false' },
  { 'nodes.kafka.params.requiredAcks': '1' },
])('transactions are refused with %j', (settings) => {
  expect(JSON.stringify(parsed(textOf(EFFECT), settings))).toContain('need a log with idempotence');
});

test('transactions that outlast their timeout are reported, and the advice repairs them', async () => {
  // After the crash, a poll has 40 records of 20 ms each.
  const report = await advised(`
duration: 8s
nodes:
  kafka: { model: streaming/log, params: { topics: { orders: 1, invoices: 1 }, heartbeat: 100ms } }
  billing:
    model: streaming/consumer
    params: { log: kafka, commitOffsets: in-transaction, transactionTimeout: 500ms, staticMembership: true, operations: [ call kafka.invoices, wait 15ms ] }
clients:
  shop: { target: kafka, arrivals: constant(20/s), operations: { publish: 100% } }
faults: [ { at: 1s, for: 2s, crash: billing } ]
expect: [ lag(billing) < 4s ]`);
  expect(meanIn(report.result, 'transactions timed out')).toBeGreaterThan(1);
  expect(remedyPaths(report)[0]!.join()).toMatch(/transactionTimeout|maxPollRecords/);
});

test('a timeout that blocks a partition is named', async () => {
  const text = `
duration: 3s
nodes:
  kafka: { model: streaming/log }
  billing: { model: streaming/consumer, params: { log: kafka, operations: [ call index.write ] }, calls: { index: { timeout: 50ms } } }
  index: { model: service, params: { operations: [ wait 60ms ] } }
clients:
  shop: { target: kafka, arrivals: constant(20/s), operations: { publish: 100% } }`;
  const failures = async (timeout: string) =>
    (
      await advised(text, { 'nodes.billing.calls.index.timeout': timeout }, { advice: false })
    ).result.phases!.failures.filter(({ of }) => of === 'billing');
  expect(await failures('50ms')).toMatchObject([
    { reasons: [{ reason: expect.stringContaining('timeout') }] },
  ]);
  expect(await failures('1s')).toEqual([]);
});

test('a hunt finds no invoice twice, but a card that is charged twice', () => {
  expect(hunted(ONCE, {}, 15).failures).toEqual({});
  const until = 'no-duplicates(billing)';
  expect(Object.keys(hunted(EFFECT, { faults: '[]' }, 50, { until }).failures)).toEqual([until]);
});
