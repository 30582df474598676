/** Transactions that add one to a counter. A counter k with n rows uses the keys k × n to k × n + n - 1. */
import type { MicroOp } from '../../../model/transaction.js';
import {
  countParameter,
  read,
  type TransactionKeyword,
  tooLong,
  type UpdateMethod,
  updateMethodParameter,
} from './keyword.js';

export interface Increment {
  readonly kind: 'increment';
  readonly rows: number;
  readonly by: UpdateMethod;
}

export interface IncrementAll {
  readonly kind: 'increment-all';
  readonly rows: number;
}

export interface Reserve extends Omit<Increment, 'kind'> {
  readonly kind: 'reserve';
  readonly stock: number;
}

export const increment: TransactionKeyword<Increment> = {
  name: 'increment',
  about: 'Adds one to a random row of a counter. The argument `by` works as for `transfer`.',
  example: 'increment(8)',
  arguments: { rows: countParameter(1), by: updateMethodParameter('add') },
  data: () => 'numbers',
  draw(kind, source) {
    const row = source.key() * kind.rows + Math.floor(source.uniform() * kind.rows);
    return kind.by === 'add' ? [['add', row, 1]] : [read(row, kind.by === 'for-update'), ['w+', row, 1]];
  },
};

export const incrementAll: TransactionKeyword<IncrementAll> = {
  name: 'increment-all',
  about:
    'Adds one to every row of a counter that has the given number of rows. If there are as many rows as shards, it writes to every shard.',
  example: 'increment-all(3)',
  arguments: { rows: { kind: 'count', positive: true } },
  data: () => 'numbers',
  misfit: ({ rows }) => tooLong(rows),
  draw({ rows }, source) {
    const first = source.key() * rows;
    return Array.from({ length: rows }, (_, i) => ['add', first + i, 1]);
  },
};

export const reserve: TransactionKeyword<Reserve> = {
  name: 'reserve',
  needsKeys: true,
  about:
    'Reserves one unit of an item, or is declined if the item is sold out. It sums the sales in all rows of the item and increments one row. Write skew is therefore possible if `rows` is above 1. The argument `by` works as for `transfer`.',
  example: 'reserve(5000, by=add)',
  arguments: {
    stock: { kind: 'count', positive: true },
    rows: countParameter(1),
    by: updateMethodParameter('read-write'),
  },
  data: () => 'numbers',
  misfit: ({ rows }) => tooLong(rows),
  draw(kind, source): readonly MicroOp[] {
    const first = source.key() * kind.rows;
    const rows = Array.from({ length: kind.rows }, (_, i) => first + i);
    const row = rows[Math.floor(source.uniform() * kind.rows)]!;
    const check: MicroOp[] = [
      ...rows.map((each) => read(each, kind.by === 'for-update')),
      ['at-most', rows, kind.stock - 1],
    ];
    // As in UPDATE … WHERE sold < stock: the condition is tested before the row is locked, and again after.
    return kind.by === 'add'
      ? [...check, ['add', row, 1], ['at-most', rows, kind.stock]]
      : [...check, ['w+', row, 1]];
  },
};
