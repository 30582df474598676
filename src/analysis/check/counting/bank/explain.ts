/** Explains all bank reads that have the same kind of problem, by describing the first and counting the rest. */
import { byStart } from '../../../../kernel/collect.js';
import { formatCount } from '../../../format.js';
import type { Operation } from '../../../history/history.js';
import type { Explanation } from '../../evaluation.js';
import { isList, showJson, showList } from '../../objects/value.js';
import type { CountingMap } from '../checker.js';
import { type Expected, totalOf } from './expected.js';

export interface BankError {
  readonly type: 'unexpected-key' | 'nil-balance' | 'wrong-total' | 'negative-value';
  readonly op: Operation;
  /** The severity of the error. A larger number is worse. */
  readonly badness: number;
  /** The details of the error, in the format of Jepsen's result map. */
  readonly what: CountingMap;
}

export function explainError(
  errors: readonly BankError[],
  expected: Expected,
  operations: readonly Operation[],
): Explanation {
  const [first] = errors as readonly [BankError];
  const { op } = first;
  const half =
    first.type === 'wrong-total' ? halfSeen(op, totalOf(op) - expected.total, operations) : undefined;
  const why =
    half === undefined ? '' : `, as if it saw only one half of this transfer: ${transferText(half)}`;
  const others = errors.length - 1;
  const more =
    others === 0
      ? ''
      : `. ${formatCount(others, 'more read')} ${others === 1 ? 'is' : 'are'} wrong in the same way`;
  return {
    explanation: `process ${op.process} read ${wrong(first, expected)} (event ${op.end})${why}${more}`,
    window: half === undefined ? [op] : [half, op].sort(byStart),
  };
}

function wrong({ type, op, what }: BankError, { total }: Expected): string {
  switch (type) {
    case 'unexpected-key':
      return `accounts that do not exist: ${showList(isList(what.unexpected) ? what.unexpected : [])}`;
    case 'nil-balance':
      return `no balance for ${Object.keys(what.nils ?? {}).join(', ')}`;
    case 'wrong-total': {
      const sum = totalOf(op);
      const off = sum < total ? `${total - sum} too little` : `${sum - total} too much`;
      return `a total of ${sum} instead of ${total}, which is ${off}`;
    }
    case 'negative-value':
      return `balances below zero: ${showList(isList(what.negative) ? what.negative : [])}`;
  }
}

/**
 * Finds a transfer that could explain a total that is wrong by `off`: it has that amount, and it overlaps the read or
 * never completed.
 */
function halfSeen(read: Operation, off: number, operations: readonly Operation[]): Operation | undefined {
  return operations.findLast(
    ({ f, input, start, end }) =>
      f === 'transfer' && start < read.end && end > read.start && amountOf(input) === Math.abs(off),
  );
}

const amountOf = (input: Operation['input']): unknown =>
  typeof input === 'object' && input !== null && !isList(input) ? input.amount : undefined;

const transferText = ({ input, process, start }: Operation): string =>
  `${showJson(input)} of process ${process} (event ${start})`;
