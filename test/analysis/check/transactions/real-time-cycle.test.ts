/** The cycle that a failure shows is a shortest one, if real time counts as one link. */
import { expect, test } from 'vitest';
import { checkTransactions } from '../../../../src/analysis/check/transactions.js';
import type { MicroOp, Transaction } from '../../../../src/analysis/history/transaction.js';

const inTurn = (all: readonly (readonly MicroOp[])[]): Transaction[] =>
  all.map((steps, id) => ({
    id,
    process: id,
    outcome: 'ok',
    start: 2 * id,
    end: 2 * id + 1,
    index: 2 * id,
    steps,
  }));

test('a stale read after a chain of appends needs only two transactions', () => {
  const values = [1, 2, 3, 4, 5];
  const history = inTurn([
    ...values.map((value): MicroOp[] => [['append', 'x', value]]),
    [['r', 'x', values]],
    [['r', 'x', []]],
  ]);
  const { witness, anomalies } = checkTransactions(history, { model: 'list-append' });
  expect(witness!.transactions.toSorted()).toEqual([0, 6]);
  expect(anomalies.map(({ transactions }) => transactions.length)).toEqual([2]);
  expect(checkTransactions(history, { model: 'list-append', levels: ['serializable'] }).verdict).toBe('pass');
});
