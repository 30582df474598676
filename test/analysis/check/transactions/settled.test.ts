/** Tests the detection of write cycles (G0) in histories that may contain dirty reads. */
import { expect, test } from 'vitest';
import { withSettledReads } from '../../../../src/analysis/check/transactions/settled.js';
import { checkTransactions } from '../../../../src/analysis/check/transactions.js';
import type { MicroOp, Transaction } from '../../../../src/analysis/history/transaction.js';

const at = (id: number, outcome: 'ok' | 'info', ...steps: MicroOp[]): Transaction => ({
  id,
  process: id,
  outcome,
  start: 2 * id,
  end: outcome === 'ok' ? 2 * id + 1 : Infinity,
  index: id,
  steps,
});

/** Two transactions write two keys, and each is seen first on one of them. */
const crossed = (outcome: 'ok' | 'info') => [
  at(0, outcome, ['append', 'x', 1], ['append', 'y', 1]),
  at(1, outcome, ['append', 'x', 2], ['append', 'y', 2]),
  at(2, 'ok', ['r', 'x', [1]], ['r', 'y', [2]]),
];

const found = (transactions: readonly Transaction[]) =>
  checkTransactions(transactions, { model: 'list-append', levels: ['read-uncommitted'] }).types;

test('a cycle counts if its writers committed, but not if they may have rolled back', () => {
  expect(found(withSettledReads(crossed('ok')))).toContain('G0');
  expect(found(crossed('info'))).not.toContain('G0');
  expect(found(withSettledReads(crossed('info')))).not.toContain('G0');
});

test('a duplicate counts once a committed append follows it', () => {
  const read = (list: number[]) =>
    found(withSettledReads([...crossed('ok').slice(0, 2), at(2, 'ok', ['r', 'x', list])]));
  expect(read([1, 2, 1])).toEqual([]);
  expect(read([1, 1, 2])).toEqual(['duplicate-elements']);
});

test('writes of unknown outcome count if they overwrote each other, or if dirty reads are forbidden', () => {
  expect(found(crossed('info').with(2, at(2, 'ok', ['r', 'x', [1, 2]], ['r', 'y', [2, 1]])))).toEqual(['G0']);
  const { types } = checkTransactions(crossed('info'), { model: 'list-append', levels: ['read-committed'] });
  expect(types).toEqual(['G0']);
});
