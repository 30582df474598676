/** The kinds of transactions that clients send. */
import { smallerCounts } from '../../../kernel/samples.js';
import { andThen } from '../../../language/arguments.js';
import { fail, ok, parseExpression } from '../../../language/expression.js';
import type { Read } from '../../../language/problem.js';
import { printVariant, readVariant } from '../../../language/variants.js';
import { type Audit, audit, type Transfer, transfer } from './bank.js';
import {
  type Increment,
  type IncrementAll,
  increment,
  incrementAll,
  type Reserve,
  reserve,
} from './counters.js';
import { type Exactly, exactly, printExactly, readExactly } from './exactly.js';
import type { TransactionKeyword } from './keyword.js';
import { listAppend, type Random, type ReadOnly, readOnly, registers } from './random.js';
import { type ReadModifyWrite, readModifyWrite } from './read-modify-write.js';

export type TransactionKind =
  Random | ReadOnly | ReadModifyWrite | Transfer | Audit | Reserve | Increment | IncrementAll | Exactly;

/** The kinds of transaction, keyed by operation name. */
export type TransactionKinds = Readonly<Record<string, TransactionKind>>;

export const TRANSACTIONS: readonly TransactionKeyword<TransactionKind>[] = [
  listAppend,
  registers,
  readOnly,
  readModifyWrite,
  transfer,
  audit,
  reserve,
  increment,
  incrementAll,
  exactly,
];

export const transactionKeyword = ({ kind }: TransactionKind) =>
  TRANSACTIONS.find(({ name }) => name === kind)!;

export const dataOf = (kind: TransactionKind) => transactionKeyword(kind).data(kind);

const misfitOf = (kind: TransactionKind) => transactionKeyword(kind).misfit?.(kind);

export function parseTransaction(text: string): Read<TransactionKind> {
  const read: Read<TransactionKind> = /^\s*exactly\b/.test(text)
    ? andThen(parseExpression(text), readExactly)
    : readVariant(text, TRANSACTIONS, 'a transaction');
  return andThen(read, (kind) => {
    const expected = misfitOf(kind);
    return expected === undefined ? ok(kind) : fail({ offset: 0 }, expected, text);
  });
}

export const printTransaction = (kind: TransactionKind): string =>
  kind.kind === 'exactly' ? printExactly(kind) : printVariant(kind, TRANSACTIONS);

/**
 * Proposes shorter transactions for shrinking. Arguments other than the length are kept, because they are part of the
 * design under test.
 */
export const shorterTransactions = (kind: TransactionKind): readonly TransactionKind[] =>
  'length' in kind ? [...smallerCounts(kind.length)].map((length) => ({ ...kind, length })) : [];

/** The complexity score of a transaction. Every proposal of {@link shorterTransactions} has a lower score. */
export const weightOfTransaction = (kind: TransactionKind): number => ('length' in kind ? kind.length : 1);
