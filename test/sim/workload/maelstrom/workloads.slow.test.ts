/** Each workload passes a correct program, and fails those with a planted flaw. */
import { describe, expect, test } from 'vitest';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { assertHolds } from '../../../../src/host/testing/index.js';
import { WORKLOAD_NAMES } from '../../../../src/sim/workload/maelstrom/index.js';
import { cluster } from './cluster.js';

const { load, outcome } = cluster();
const PARTITION = 'faults: [{ at: 500ms, for: 1min, partition: "split(n/1, others(n/1))" }]';

describe.each(WORKLOAD_NAMES)('%s', (workload) => {
  test('passes the correct program, also with a partition that lasts until the end', () => {
    expect(outcome(workload)).toBeGreaterThanOrEqual(3);
    expect(outcome(workload, { more: PARTITION })).toBeGreaterThanOrEqual(3);
  });

  test.each(['silent', 'errors'])('does not pass a program that is %s', (flaw) => {
    // A hunt is inconclusive if none of its runs has checked anything.
    expect(String(outcome(workload, { flaw }))).toMatch(/^0$|answered no final read/);
  });
});

test.each([
  ['echo', 'truncates', /sent "Please echo \d+", but received "Please echo \d"/],
  ['unique-ids', 'no-node-id', /was issued to both/],
  ['broadcast', 'skips-n0', /did not reach every node.* final read of n\/1 lacks it/],
  ['broadcast', 'empty', /is lost/],
  ['broadcast', 'guesses', /which no client had sent/],
  ['broadcast', 'stuck-n1', /n\/2 answered no final read/],
  ['broadcast', 'wrong-field', /answered .*read.*: expected the field messages, with a list/],
  ['g-set', 'skips-n0', /did not reach every node/],
  ['g-set', 'empty', /is lost/],
  ['g-counter', 'skips-n0', /in a final read .* but the counter can only be/],
  ['g-counter', 'empty', /read 0 in a final read/],
  ['pn-counter', 'merges-by-max', /in a final read .* but the counter can only be/],
  ['kafka', 'blind-write', /Inconsistent offsets/],
  ['kafka', 'ignores-offset', /Non-monotonic poll|no poll returned/],
  ['kafka', 'empty', /even the final polls did not return it/],
  ['kafka', 'commits-ahead', /at most one more than the highest offset that was committed/],
  ['lin-kv', 'caches', /read/],
  ['lin-kv', 'empty', /read null/],
  ['txn-list-append', 'blind-write', /^(G|incompatible-order|lost-update)/],
  ['txn-list-append', 'renames-reads', /expected the same micro-operations/],
  ['txn-list-append', 'empty', /^(G|incompatible-order|lost-update)/],
  ['txn-rw-register', 'blind-write', /^(G|lost-update)/],
] as const)('%s fails the flaw %s', (workload, flaw, explanation) => {
  expect(outcome(workload, { flaw })).toMatch(explanation);
});

test('lin-kv also writes the value 0', () => {
  const options = { flaw: 'zero-is-missing', clients: 'arrivals: poisson(500/s)' };
  expect(outcome('lin-kv', options)).toMatch(/read null/);
});

test('a counter that merges by the maximum is correct without decrements', () => {
  expect(outcome('g-counter', { flaw: 'merges-by-max' })).toBe(3);
});

test('transactions that never see each other do not pass read-committed', () => {
  expect(outcome('txn-rw-register', { expect: 'read-committed(app)' })).toBeGreaterThan(50);
  expect(outcome('txn-rw-register', { expect: 'read-committed(app)', flaw: 'empty' })).toBe(0);
});

test('a node that stays down is not read', () => {
  const more = 'faults: [{ at: 0s, crash: n/3 }]';
  expect(outcome('broadcast', { more })).toBeGreaterThan(20);
});

test('a key is replaced after writesPerKey writes, and transactions have every length up to the maximum', () => {
  const clients = 'arrivals: poisson(30/s), writesPerKey: 3, keys: uniform(1)';
  const { scenario, models } = load('txn-rw-register', { clients });
  const sent = simulate(scenario, models, { seed: '1' }).record.clients[0].operations.map(
    ({ input }) => input,
  );
  expect(new Set(sent.map(({ length }) => length))).toEqual(new Set([1, 2, 3, 4]));
  const writes = Map.groupBy(
    sent.flat().filter(([f]) => f === 'w'),
    ([, key]) => key,
  );
  expect(writes.size).toBeGreaterThan(10);
  // A transaction does not change its keys in the middle.
  expect(Math.max(...writes.values().map(({ length }) => length))).toBeLessThanOrEqual(2 + 4);
});

test('assertHolds finds that ids from a counter in memory repeat after a crash', () => {
  const hunting = { runs: 5, shrinkTries: 0, faults: { min: 1, max: 2 }, kinds: ['crash'], targets: ['n'] };
  const clients = 'arrivals: poisson(15/s)';
  expect(() => assertHolds(load('unique-ids', { flaw: 'forgets', clients }), hunting)).toThrow(/was issued/);
  assertHolds(load('unique-ids', { clients }), hunting);
});
