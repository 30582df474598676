/** Consumer groups: rebalances, commits, failing records and lag. Each expectation has a case that violates it. */
import { expect, test } from 'vitest';
import { parsed } from '../../support/evaluated.js';
import type { Settings } from '../../support/small-scenario.js';
import { consumed, GROUP, P } from './consumer-runs.js';

const S = 1e9;
const DB = 'db: { model: service }';
const AUDIT = 'audit: { model: streaming/consumer, params: { log: kafka, subscribe: dead } }';
const SCALER =
  'scaler: { model: scaling/autoscaler, params: { group: billing, metric: lag(billing), target: 2s, min: 1, max: 4, scaleDownWindow: 10s } }';
const BUSY = { [`${P}.operations`]: '[ wait 200ms ]', duration: '70s' };
const CRASH = { ...BUSY, faults: '[ { at: 10.7s, crash: billing/1 } ]' };
const RESTART = { 'nodes.billing.count': '3', faults: '[ { at: 5s, for: 1s, crash: billing/3 } ]' };
const FAILING = { [`${P}.operations`]: '[ by chance: { 10%: [ fail ] } ]', [`${P}.maxDeliveries`]: '2' };

test.each<[string, string, Settings]>([
  ['no fault', 'pass pass pass', {}],
  ['a crash, with commits after the work', 'pass fail pass', CRASH],
  [
    'a crash, with commits before the work',
    'fail pass pass',
    { ...CRASH, [`${P}.commitOffsets`]: 'before-work' },
  ],
  ['a crash, with a commit for each record', 'pass pass pass', { ...CRASH, [`${P}.commitBy`]: 'record' }],
  ['consumers that never return', 'pass pass pass', { faults: '[ { at: 5.04s, crash: billing } ]' }],
  [
    'a broker that fails',
    'pass pass pass',
    { 'nodes.kafka.count': '3', faults: '[ { at: 5s, crash: kafka/1 } ]' },
  ],
  ['failing records that are skipped', 'fail pass pass', FAILING],
  [
    'failing records with a dead-letter topic',
    'pass pass pass',
    { ...FAILING, [`${P}.deadLetterTopic`]: 'dead' },
  ],
])('%s: at-least-once, no-duplicates and in-order %s', (_, verdicts, settings) => {
  expect(consumed(settings).verdicts.join(' ')).toBe(verdicts);
});

test('a retry topic keeps a partition moving during an outage, but changes the order', () => {
  const outage = {
    [`${P}.operations`]: '[ call db.write ]',
    faults: '[ { at: 5s, for: 1s, crash: db } ]',
  };
  expect(consumed(outage, DB).verdicts).toEqual(['pass', 'pass', 'pass']);
  const retried = consumed(
    {
      ...outage,
      [`${P}.maxDeliveries`]: '1',
      [`${P}.retryTopics`]: '[ retries ]',
      [`${P}.retryDelays`]: '[ 4s ]',
    },
    DB,
  );
  expect(retried.verdicts).toEqual(['pass', 'pass', 'fail']);
  expect(retried.never).toBe(0);
  expect(retried.values('done').filter((each) => each > 4 * S)).toHaveLength(
    retried.count('records retried later'),
  );
});

test('a second group reads the dead letters, and nothing else', () => {
  const { count, evaluations } = consumed(
    {
      ...FAILING,
      [`${P}.deadLetterTopic`]: 'dead',
      expect: '[ at-least-once(audit), at-least-once(billing) ]',
    },
    AUDIT,
  );
  expect(count('dead letters')).toBeGreaterThan(10);
  expect(evaluations[0]).toMatchObject({ verdict: 'pass', checked: count('dead letters') });
});

test('an eager rebalance revokes every partition, and an incremental one only those that move', () => {
  const join = { 'nodes.billing.count': '3', 'nodes.kafka.params.topics': '{ orders: 12 }' };
  const run = (assignor: string) =>
    consumed({ ...join, [`${P}.assignor`]: assignor, faults: '[ { at: 0s, for: 5s, crash: billing/3 } ]' });
  const eager = run('range');
  const incremental = run('cooperative-sticky');
  expect([eager.values('unassigned').length, eager.values('rebalances')[0]]).toEqual([12, 1]);
  expect([incremental.values('unassigned').length, incremental.values('rebalances')[0]]).toEqual([4, 2]);
  expect([...eager.verdicts, ...incremental.verdicts]).not.toContain('fail');
});

test('a static member restarts without a rebalance, while a dynamic one stops the group until its session expires', () => {
  const dynamic = consumed(RESTART);
  const fixed = consumed({ ...RESTART, [`${P}.staticMembership`]: 'true' });
  expect([dynamic.values('rebalances')[0], fixed.values('rebalances')[0]]).toEqual([1, 0]);
  expect(Math.max(...dynamic.values('unassigned'))).toBeGreaterThan(3 * S);
  expect(Math.max(...fixed.values('unassigned'))).toBeLessThan(1.1 * S);
});

test('lag includes the time until a crashed consumer is removed', () => {
  const settings = {
    faults: '[ { at: 5s, crash: billing/1 } ]',
    expect: '[ lag(billing) < 2s, lag(billing) < 10s ]',
  };
  expect(consumed(settings).verdicts).toEqual(['fail', 'pass']);
  expect(consumed({ ...settings, faults: '[]' }).verdicts).toEqual(['pass', 'pass']);
});

test('an autoscaler adds consumers on lag, and those that it removes leave without duplicates', () => {
  const { verdicts, messages, values } = consumed(
    {
      ...BUSY,
      duration: '200s',
      'nodes.billing.count': '1',
    },
    SCALER,
  );
  expect(new Set(messages.flatMap(({ deliveries }) => deliveries.map(({ to }) => to))).size).toBe(4);
  expect(values('rebalances')[0]).toBeGreaterThan(1);
  expect(verdicts).toEqual(['pass', 'pass', 'pass']);
});

test.each<[Settings, RegExp]>([
  [{ [`${P}.subscribe`]: 'order' }, /a topic of kafka/],
  [{ [`${P}.heartbeat`]: '6s' }, /below sessionTimeout/],
  [{ [`${P}.deadLetterTopic`]: 'dead' }, /no record reaches/],
  [{ [`${P}.log`]: 'billing' }, /streaming\/log/],
])('%j is an error', (settings, problem) => {
  const result = parsed(GROUP, settings);
  expect(result.ok || JSON.stringify(result.problems)).toMatch(problem);
});
