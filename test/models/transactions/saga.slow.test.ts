/** Sagas: their execution, their expectations with negative controls, and the results of their scenarios. */

import { describe, expect, test } from 'vitest';
import { sagasOf } from '../../../models/transactions/plugin/sagas.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { MS, S } from '../../support/scenario.js';
import { pointOf, type Settings, textOf } from '../../support/small-scenario.js';

const SHOP = `
duration: 9s
nodes:
  orders: { model: transactions/saga, params: { steps: [stock, ledger, ship] } }
  stock: { model: transactions/stock, params: { available: 1 } }
  ledger: { model: transactions/ledger, params: { service: { do: 100ms, other: 1ms } } }
  ship: { model: transactions/task }
clients:
  app: { target: orders, arrivals: closed(think=0s), maxOperations: 1, operations: { buy: 100% }, keys: uniform(1), timeout: 8s }
expect: [every-saga-ends(orders), money-conserved(ledger)]`;

function shop(settings: Settings) {
  const run = evaluated(SHOP, settings);
  const { effects } = sagasOf(run.record)[0]!;
  const effectOrder = effects.map(({ group, net }) => `${net > 0 ? '+' : '-'}${group}`).join(' ');
  return { ...run, effectOrder, order: run.record.clients[0]!.operations[0]! };
}

const BOTH_PASS = ['pass', 'pass'];

describe.each(['orchestrated', 'choreographed'])('%s', (style) => {
  const run = (settings: Settings) => shop({ 'nodes.orders.params.style': style, ...settings });
  const refusal = { 'nodes.ship.params.rejectShare': '100%' };
  const compensated = { effectOrder: '+stock +ledger -ship -ledger -stock', verdicts: BOTH_PASS };

  // Garcia-Molina and Salem, §1
  test('steps run in order, and compensations in reverse', () => {
    expect(run({})).toMatchObject({
      effectOrder: '+stock +ledger +ship',
      verdicts: BOTH_PASS,
      order: { outcome: 'ok' },
    });
    expect(run(refusal)).toMatchObject({ ...compensated, order: { no: true } });
  });

  test.each(['orders', 'stock', 'ledger'])('a crash of %s only delays the saga', (group) => {
    expect(run({ ...refusal, faults: `[{ at: 50ms, for: 500ms, crash: ${group} }]` })).toMatchObject(
      compensated,
    );
  });

  test.each(['orders', 'ledger'])('a saga goes on when the disk of %s is no longer full', (group) => {
    const faults = `[{ at: 50ms, for: 500ms, disk: ${group}, full: true }]`;
    expect(run({ ...refusal, faults })).toMatchObject(compensated);
  });

  // Richardson, §4.3
  test('a step after the pivot is repeated, and a saga that cannot finish is reported', () => {
    const pivot = { 'nodes.orders.params.pivot': 'ledger' };
    expect(run({ ...pivot, 'nodes.ship.params.rejectShare': '80%' }).effectOrder).toBe(
      '+stock +ledger +ship',
    );
    expect(run({ ...pivot, ...refusal }).evaluations[0]!.reason).toContain('had not ended');
  });

  test('an expired reservation is refunded, or else oversells', () => {
    const expiry = { 'nodes.stock.params.expiresAfter': '50ms', 'nodes.orders.params.pivot': 'ship' };
    expect(run(expiry)).toMatchObject({ effectOrder: '+stock -stock +ledger -ledger', verdicts: BOTH_PASS });
    const { evaluations } = run({
      ...expiry,
      'nodes.stock.params.lateConfirm': 'accept',
      'clients.app.maxOperations': '2',
      expect: '[every-saga-ends(orders), never-oversold(stock)]',
    });
    expect(evaluations[0]!.reason).toContain('completed without an effect at stock');
    expect(evaluations[1]!.reason).toContain('a stock of 1, but 2 were sold');
  });

  test('a client that retries joins its existing saga', () => {
    const { record, order } = run({
      'nodes.orders.count': '3',
      'clients.app.timeout': '30ms',
      'clients.app.attempts': '9',
    });
    expect([sagasOf(record).length, order.outcome]).toEqual([1, 'ok']);
  });

  test('a slow sync that outlasts its fault is no violation', () => {
    expect(run({ faults: '[{ at: 50ms, for: 100ms, disk: ledger, sync: 6s }]' }).verdicts).toEqual(BOTH_PASS);
  });

  test('a fault that never ends leaves the expectation inconclusive', () => {
    expect(run({ faults: '[{ at: 50ms, crash: orders }]' }).verdicts[0]).toBe('inconclusive');
  });
});

test('the orchestrator abandons an unresponsive step, unless it is the pivot', () => {
  const faults = '[{ at: 50ms, for: 3s, crash: ship }]';
  expect(shop({ faults })).toMatchObject({
    verdicts: BOTH_PASS,
    order: { error: 'the step at ship/1 did not succeed within stepDeadline' },
  });
  expect(shop({ faults, 'nodes.orders.params.pivot': 'ship' }).order.outcome).toBe('ok');
});

test('a store behind a service executes a step once, although the orchestrator crashes', () => {
  const text = SHOP.replace(
    /ship: .*/,
    'ship: { model: service, params: { operations: { do: [call db.append, wait 1s], undo: [wait 1ms] } } }\n  db: { model: replication/chain, count: 3 }',
  ).replace(
    'clients:',
    'clients:\n  reader: { target: db, arrivals: constant(2/s), from: 8s, operations: { read: 100% }, keys: uniform(1) }',
  );
  const appended = (keys: boolean) =>
    evaluated(text, {
      faults: '[{ at: 500ms, for: 1s, crash: orders }]',
      'nodes.orders.calls': `{ ship: { timeout: 2s, idempotencyKeys: ${keys} } }`,
    }).record.clients[0]!.operations[0]!.output;
  expect(appended(true)).toHaveLength(1);
  expect(appended(false)).toHaveLength(2);
});

test.each([
  ['nodes.orders.params.pivot', 'orders', 'listed in steps'],
  ['nodes.orders.params.steps', '[stock, stock]', 'no node group appears twice'],
  ['expect', '[every-saga-ends(stock)]', 'that coordinates sagas'],
  ['expect', '[never-oversold(ledger)]', 'the model transactions/stock'],
])('%s=%s is refused', (path, value, message) => {
  expect(JSON.stringify(parsed(SHOP, { [path]: value }))).toContain(message);
});

test.each([
  [
    'idempotency-keys',
    { 'nodes.ledger.params.idempotencyKeyTtl': '500ms' },
    'money-conserved(ledger)',
    'fail',
  ],
  ['idempotency-keys', { 'nodes.orders.params.onKeyConflict': 'replay' }, 'money-conserved(ledger)', 'fail'],
  ['idempotency-keys', {}, 'money-conserved(ledger)', 'pass'],
  ['saga-in-between', {}, 'mean(stock.unfinished) > 10%', 'pass'],
  ['saga-in-between', { 'nodes.stock.params.compensation': 'restore' }, 'never-oversold(stock)', 'fail'],
  [
    'saga-in-between',
    { 'nodes.stock.params.compensation': 'restore', 'nodes.stock.params.semanticLock': 'true' },
    'never-oversold(stock)',
    'pass',
  ],
  ...['reservation', 'lock', 'optimistic retry'].map(
    (design) => ['tickets', { design }, 'never-oversold(tickets)', 'pass'] as const,
  ),
  ['checkout', { design: 'two-phase commit', duration: '8s' }, 'max(orders.in-doubt) > 3s', 'pass'],
  ['checkout', { duration: '8s' }, 'max(stock.held) > 3s', 'pass'],
  ['tickets', { design: 'no protection' }, 'never-oversold(tickets)', 'fail'],
] as const)('%s with %j: %s is %s', (file, settings, expectation, verdict) => {
  // One run is too small a sample for a bound on a share.
  const runs = expectation.endsWith('%') ? 10 : 1;
  expect(pointOf(`transactions/${file}.yaml`, settings, { runs, expect: [expectation] }).verdict).toBe(
    verdict,
  );
});

test('a hot row takes one increment per lock time, and 16 rows several times as many', () => {
  const rate = (counter: string) =>
    evaluated(textOf('transactions/hot-row.yaml'), {
      counter,
      duration: '1s',
      expect: '[throughput(fans) > 0/s]',
    }).evaluations[0]!.value!;
  const oneRow = S / (3.1 * MS);
  expect(rate('one row') / oneRow).toBeCloseTo(1, 1);
  expect(rate('16 rows')).toBeGreaterThan(6 * oneRow);
});

test.each(['stock', 'ship'])(
  'a step at %s that is repeated after its key has expired is reported',
  (group) => {
    const ends = (idempotencyKeyTtl: string) =>
      shop({
        [`nodes.${group}.params`]: `{ service: 300ms, idempotencyKeyTtl: ${idempotencyKeyTtl} }`,
        faults: '[{ at: 200ms, for: 1s, crash: orders }]',
      }).evaluations[0]!;
    expect(ends('500ms').reason).toContain(`more than once at ${group}`);
    expect(ends('5s').verdict).toBe('pass');
  },
);

test('never-oversold reports that nothing was checked if the stock is unlimited', () => {
  const { evaluations } = shop({
    'nodes.stock.params.available': 'unlimited',
    expect: '[never-oversold(stock)]',
  });
  expect(evaluations[0]!.reason).toContain('nothing was checked');
});
