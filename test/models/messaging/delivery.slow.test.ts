/** Delivery expectations in simulated runs, each with a case that violates it, and the values of the chart. */

import { expect, test } from 'vitest';
import { flowsOfGroup } from '../../../models/messaging/plugin/check-delivery.js';
import type { DeliveryExpectation, Lag } from '../../../models/messaging/plugin/expectations.js';
import { flowEvents } from '../../../models/messaging/plugin/flow-history.js';
import { deliveries } from '../../../models/messaging/plugin/observer.js';
import { checkCountingHistory } from '../../../src/analysis/check/counting/from-text.js';
import { readJsonlHistory, writeJsonlHistory } from '../../../src/analysis/history/jsonl.js';
import { resultOf } from '../../../src/analysis/observed.js';
import { worst } from '../../../src/analysis/verdict.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { MILLISECOND } from '../../../src/kernel/time.js';
import { keywordAndDataOf } from '../../../src/scenario/expectations/index.js';
import { concluded, stepsOf } from '../../support/charts.js';
import { effort } from '../../support/effort.js';
import { hunted } from '../../support/hunted.js';
import { load, models, type Settings, scenarioOf } from '../../support/small-scenario.js';

const FILE = 'messaging/backlog.yaml';
const QUEUE = 'nodes.orders.params';
const STEPS = 'nodes.billing.params.operations';
/** 40 messages a second, for consumers that manage 50. */
const SMALL = {
  duration: '8s',
  faults: '[]',
  'clients.shop.arrivals': 'constant(40/s)',
  'clients.shop.keys': 'uniform(2)',
  [STEPS]: '[ compute 80ms ]',
};
const OUTAGE = { faults: '[ { at: 1s, for: 1s, crash: billing } ]' };
const PERMANENT_CRASH = { faults: '[ { at: 1s, crash: billing } ]' };
const EXPIRING = { ...OUTAGE, [`${QUEUE}.ttl`]: '500ms' };
const AUTO = { [`${QUEUE}.ack`]: 'auto' };
const UNEVEN = { [STEPS]: '[ compute exponential(40ms) ]' };
const RETRYING = { 'network.loss': '5%', 'clients.shop.attempts': '3', 'clients.shop.timeout': '50ms' };
const WINDOW = { ...RETRYING, [`${QUEUE}.deduplicate`]: '1min' };
const SILENT = {
  [STEPS]: '[ wait 10h ]',
  [`${QUEUE}.visibilityTimeout`]: '1s',
  [`${QUEUE}.maxDeliveries`]: '1',
};
const parking = (params = '') => ({
  nodes: `{
    orders: { model: messaging/queue, params: { consumers: billing, deadLetters: parked } },
    parked: { model: messaging/queue, params: { ${params} } },
    billing: { model: service, params: { operations: [ by chance: { 5%: [ respond no ] } ] } } }`,
});
const CYCLE = parking('ttl: 200ms, deadLetters: orders');

/** Returns `verdict: reason` for one expectation. If it has no clauses, also checks that the exported history agrees. */
function outcomeOf(file: string, expectation: string, settings: Settings): string {
  const scenario = scenarioOf(file, { ...settings, expect: JSON.stringify([expectation]), observe: '[]' });
  const {
    verdict,
    reason,
    observed,
    checked: checkedCount,
  } = runOne(scenario, models, '1').summary.evaluations[0]!;
  const parsed = (keywordAndDataOf(scenario.expect[0]!)?.[1] ?? {}) as DeliveryExpectation | Lag;
  if ('group' in parsed && /^[\w-]+\(\w+\)( < \S+)?$/.test(expectation) && checkedCount > 0) {
    const { record } = simulate(scenario, models, { seed: '1', histories: 'all' });
    const verdicts = flowsOfGroup(parsed, record).map((flow) => {
      const history = readJsonlHistory(writeJsonlHistory(flowEvents(flow, record)));
      const checked = checkCountingHistory(
        history,
        parsed.kind,
        parsed.kind === 'lag' ? { lagMax: parsed.limit } : {},
      );
      if (checked.kind === 'rejected') throw new Error(JSON.stringify(checked.problems));
      return checked.result.verdict;
    });
    expect(worst(verdicts)).toBe(verdict);
  }
  return `${verdict}: ${reason ?? observed}`;
}

test.each<[string, RegExp, Settings]>([
  ['at-least-once(orders)', /^pass: \d+ messages, 28\d more still queued/, PERMANENT_CRASH],
  ['at-least-once(orders)', /^pass/, AUTO],
  ['at-least-once(orders)', /^fail.* lost.*never responded/, { ...AUTO, ...OUTAGE }],
  ['at-least-once(orders)', /^fail.*orders\/1 dropped it/, EXPIRING],
  ['at-least-once(orders) unless dropped', /^pass.*more dropped/, EXPIRING],
  ['at-least-once(orders)', /^pass.*rejected/, { [STEPS]: '[ respond no ]' }],
  [
    'at-least-once(orders)',
    /^inconclusive.*orders\/1 is down/,
    { faults: '[ { at: 1s, crash: billing }, { at: 2s, crash: orders } ]' },
  ],
  ['at-least-once(orders)', /^fail: nothing was checked/, { faults: '[ { at: 0s, crash: billing } ]' }],
  ['at-least-once(billing) within 2s', /^pass/, OUTAGE],
  ['at-least-once(billing) within 500ms', /^fail.* late/, OUTAGE],
  ['at-least-once(billing) within 2s', /^inconclusive: the run ends/, PERMANENT_CRASH],
  ['at-least-once(orders)', /^fail.*maxDeliveries/, SILENT],
  [
    'at-least-once(orders)',
    /^pass.*\d\d more never confirmed/,
    { faults: '[ { at: 1s, for: 1s, crash: orders } ]' },
  ],
  ['at-least-once(orders) within 1s', /^pass.*dead-lettered/, parking()],
  ['at-least-once(orders)', /^pass/, { ...parking(), faults: '[ { at: 7s, crash: parked } ]' }],
  ['at-least-once(orders)', /^fail.*parked\/1 dropped it/, parking('ttl: 1s')],
  ['at-least-once(orders) unless dropped', /^pass.*more dropped/, parking('ttl: 1s')],
  ['at-least-once(orders)', /^pass.*still queued/, CYCLE],
  [
    'at-least-once(orders)',
    /^fail.*went to parked\/1 as a dead letter/,
    {
      ...parking('ttl: 1s, deadLetters: orders, retryDeadLetters: false'),
      faults: '[ { at: 3s, for: 3s, crash: orders } ]',
    },
  ],
  ['lag(billing) < 1s', /^fail.*still waiting/, CYCLE],
  ['duplicates-flagged(orders)', /^fail: nothing was checked/, CYCLE],
  ['at-most-once(orders)', /^fail.*dead letter.*requeued/, CYCLE],
  ['at-most-once(orders)', /^pass/, { ...AUTO, ...OUTAGE }],
  ['at-most-once(orders)', /^fail.*received twice/, OUTAGE],
  ['no-duplicates(billing)', /^pass/, OUTAGE],
  ['no-duplicates(billing)', /^fail.*processed twice/, { [`${QUEUE}.visibilityTimeout`]: '60ms' }],
  ['no-duplicates(billing)', /^fail.*shop\/1 had published it again/, RETRYING],
  ['no-duplicates(billing)', /^pass/, WINDOW],
  ['no-duplicates(billing)', /^fail/, { ...WINDOW, 'clients.shop.idempotencyKeys': 'false' }],
  ['duplicates-flagged(orders)', /^pass/, { ...OUTAGE, ...RETRYING }],
  ['duplicates-flagged(orders)', /^fail: nothing was checked/, {}],
  ['in-order(orders)', /^fail.*processed concurrently/, UNEVEN],
  ['in-order(orders)', /^pass/, { ...UNEVEN, ...OUTAGE, [`${QUEUE}.ordering`]: 'key' }],
  ['lag(billing) < 100ms', /^pass: longest lag 8\d\.\d ms/, {}],
  ['lag(billing) < 1s', /^fail: longest lag 1\.\d+ s/, OUTAGE],
  ['lag(billing) < 5s', /^fail.*still waiting at the end/, PERMANENT_CRASH],
  ['lag(billing) < 100ms outside faults', /^pass/, PERMANENT_CRASH],
  ['lag(billing) < 200ms within 5s', /^pass/, OUTAGE],
  ['lag(billing) < 200ms within 2s', /^fail/, OUTAGE],
  ['lag(billing) < 200ms within 7s', /^inconclusive/, OUTAGE],
])('%s is %s with %j', (expectation, expected, settings) => {
  expect(outcomeOf(FILE, expectation, { ...SMALL, ...settings })).toMatch(expected);
});

test.each<[string, Settings, string]>([
  [FILE, { expect: '[ at-least-once(orders) from biling ]' }, 'did you mean billing'],
  [FILE, { expect: '[ at-least-once(orders) unles dropped ]' }, 'did you mean unless'],
  [FILE, { expect: '[ lag(billing) > 5s ]' }, '< or <='],
  [FILE, { [`${QUEUE}.consumers`]: 'orders' }, 'other than the queue'],
  ['services/charged-hunt.yaml', { expect: '[ in-order(shop) ]' }, 'add a node group with a broker model'],
  ['messaging/outbox.yaml', { 'nodes.shop.params.operations': '[ publish db ]' }, 'is not a broker'],
  ['designs/notifications.yaml', { expect: '[ at-least-once(mail-provider) ]' }, 'no broker delivers to'],
  [
    'messaging/outbox.yaml',
    { 'nodes.shop.params.operations': '[ publish orders ]', expect: '[ at-least-once(shop) ]' },
    'no broker delivers to',
  ],
  ['messaging/outbox.yaml', { 'nodes.db.count': '3' }, 'at most 1'],
])('%s with %j is refused: %s', (file, settings, problem) => {
  expect(JSON.stringify(load(file, settings))).toContain(problem);
});

test('messages are tracked only on demand, and tracking does not change the run', () => {
  const run = (report: string) =>
    simulate(scenarioOf(FILE, { ...SMALL, ...OUTAGE, expect: '[]', report }), models, { seed: '1' }).record;
  const plain = run('[ dashboard ]');
  const followed = run('[ deliveries ]');
  expect([plain.observed.size, resultOf(followed, deliveries).length]).toEqual([0, 1]);
  expect(followed.digest).toBe(plain.digest);
});

test.each([
  ['outside faults', { during: 'outside faults', from_s: 0 }],
  ['within 4s', { during: 'always', from_s: 7 }],
])('the dashboard draws a bound on the lag %s only where it applies', (clause, drawn) => {
  const faults = '[ { at: 1s, for: 2s, crash: billing } ]';
  const settings = { ...SMALL, duration: '10s', faults, expect: `[ "lag(billing) < 5s ${clause}" ]` };
  expect(concluded(scenarioOf(FILE, settings)).report.dashboard!.panels[0]!.bounds).toMatchObject([
    { ...drawn, value: 5000 },
  ]);
});

// Newell, Applications of Queueing Theory, 1982, ch. 2: the backlog grows by 40/s for 5 s, and then shrinks by 10/s.
test('the backlog follows the fluid model, except for the messages in progress', () => {
  const faults = '[ { at: 1s, for: 5s, crash: billing } ]';
  const { report } = concluded(
    scenarioOf(FILE, { ...SMALL, duration: '40s', faults, [`${QUEUE}.prefetch`]: '2' }),
  );
  const fluid = (time: number) => Math.max(0, Math.min(40 * (time - 1), 200 - 10 * (time - 6)));
  for (const { from_s, value } of stepsOf(report, 'orders', 'queue'))
    expect(Math.abs(value! - Math.max(fluid(from_s), fluid(from_s + 1)))).toBeLessThanOrEqual(8);
});

const FEW = { 'clients.buyers.arrivals': 'constant(50/s)' };
const DUAL = { ...FEW, duration: '3s', 'nodes.shop.count': '1' };
const STORED = 'at-least-once(billing) from db';
const behind = (way: string) => ({ duration: '5s', 'nodes.view.params.whenBehind': way });

test.each<[string, string, RegExp, Settings]>([
  ['dual-writes', STORED, /^pass/, { ...DUAL, faults: '[]' }],
  [
    'dual-writes',
    STORED,
    /^fail.*never published/,
    { ...DUAL, faults: '[ { at: 1s, for: 1s, crash: shop } ]' },
  ],
  [
    'dual-writes',
    STORED,
    /^fail.* lost/,
    {
      ...DUAL,
      faults: '[ { at: 1s, for: 1s, crash: orders } ]',
      'nodes.db.model': 'consensus/raft',
      'nodes.db.count': '3',
    },
  ],
  [
    'outbox',
    STORED,
    /^pass.* \d{3} more still queued/,
    { ...FEW, 'nodes.db.params.outbox': 'poll', 'nodes.db.params.maxBatch': '2' },
  ],
  [
    'outbox',
    'no-duplicates(billing)',
    /^fail.*ledger\.write/,
    { ...FEW, 'nodes.ledger.params.inbox': 'false' },
  ],
  ['read-model', 'read-your-writes(users)', /^fail/, behind('read-stale')],
  ['read-model', 'read-your-writes(users)', /^pass/, behind('wait')],
  ['read-model', 'read-your-writes(users)', /^pass/, behind('read-database')],
  ['million-subscribers', 'lag(senders) < 19s from posts', /^fail: longest lag 2[01]\./, {}],
  [
    'million-subscribers',
    'no-duplicates(senders)',
    /^fail: 9\d\d of 2,000/,
    { 'nodes.batches.params.deduplicate': '0s' },
  ],
])('%s: %s is %s with %j', (name, expectation, expected, settings) => {
  expect(outcomeOf(`messaging/${name}.yaml`, expectation, settings)).toMatch(expected);
});

test('a message is not reported as stuck while a sync outlasts its disk fault', () => {
  const faults = '[ { at: 100ms, for: 1s, disk: ledger, sync: 2.7s } ]';
  expect(
    outcomeOf('messaging/outbox-hunt.yaml', 'at-least-once(billing) within 1.5s', { faults, duration: '6s' }),
  ).toMatch(/^pass/);
});

test.each([
  ['outbox', 5],
  ['read-model', 3],
])('hunts of the %s check all %d expectations and find nothing', (name, expectations) => {
  const {
    failures,
    unknown,
    checked: evaluated,
  } = hunted(`messaging/${name}-hunt.yaml`, {}, effort(20, 10_000));
  expect({ failures, unknown, expectations: evaluated.size }).toEqual({
    failures: {},
    unknown: [],
    expectations,
  });
});

test('a queue without priorities expires the dead letters of a priority queue on time', () => {
  const settings = {
    ...SMALL,
    ...parking('ttl: 200ms'),
    [`${QUEUE}.priorities`]: '[ urgent, bulk ]',
    [`${QUEUE}.queueLimit`]: '0',
    [`${QUEUE}.overflow`]: 'drop-new',
    'clients.shop.operations': '{ urgent: 50%, bulk: 50% }',
    ...PERMANENT_CRASH,
  };
  const scenario = scenarioOf(FILE, {
    ...settings,
    expect: '[ lag(parked) < 210ms unless dropped ]',
    observe: '[]',
  });
  const { verdict, value } = runOne(scenario, models, '1').summary.evaluations[0]!;
  expect(verdict).toBe('pass');
  expect(value).toBeGreaterThanOrEqual(200 * MILLISECOND);
});
