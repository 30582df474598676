/**
 * `bank`: money is transferred between accounts, and every read of all accounts must show the same total. Detects reads
 * that mix the states before and after a transfer (read skew), and lost transfers. As in Jepsen, each read is checked
 * in turn for unknown accounts, missing balances, a wrong total, and negative balances unless allowed.
 */
import { byStart, sumOf } from '../../../kernel/collect.js';
import { formatCount } from '../../format.js';
import { type Json, type Operation, processName } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { isList, showJson, showList } from '../objects/value.js';
import { balancesOf, type Expected, expectedOf, totalOf } from './bank/expected.js';
import {
  type CountingChecker,
  type CountingMap,
  type CountingResult,
  eventOf,
  sampleFailures,
} from './checker.js';

export const bank: CountingChecker = {
  malformed({ f, outcome, output }) {
    if (f !== 'read' || outcome !== 'ok') return undefined;
    const balances = isList(output)
      ? output
      : typeof output === 'object'
        ? Object.values(output ?? {})
        : [''];
    const isRight = balances.every((balance) => balance === null || typeof balance === 'number');
    return isRight ? undefined : 'a map from accounts to balances as its result';
  },
  check(operations, options): CountingResult {
    const reads = operations
      .filter(({ f, outcome }) => f === 'read' && outcome === 'ok')
      .sort((a, b) => a.end - b.end);
    const expected = expectedOf(reads, options);
    const errors = reads.flatMap((read) => errorOf(read, expected, options.negativeBalances ?? false) ?? []);
    const groups = [...Map.groupBy(errors, ({ type }) => type).values()];
    const isTotalUnknown = errors.length === 0 && expected.guessed;
    return {
      verdict: errors.length > 0 ? 'fail' : isTotalUnknown || reads.length === 0 ? 'inconclusive' : 'pass',
      ...(isTotalUnknown && { reason: explainUnknownTotal(expected, reads) }),
      ...(reads.length === 0 && { reason: 'no read succeeded' }),
      checked: reads.length,
      map: {
        'read-count': reads.length,
        'error-count': errors.length,
        'first-error': errors[0] === undefined ? null : shown(errors[0]),
        errors: Object.fromEntries(groups.map((group) => [group[0]!.type, summaryOf(group, expected)])),
      },
      failures: sampleFailures(groups.map((group) => explainError(group, expected, operations))),
    };
  },
};

const explainUnknownTotal = ({ total }: Expected, { length }: readonly Operation[]): string =>
  `${length === 1 ? 'the only read shows' : `each of ${length} reads shows`} a total of ${total}, but the initial total is unknown. If that total is correct, pass --total-amount ${total}`;

/** The first problem of a read. */
function errorOf(op: Operation, { accounts, total }: Expected, negative: boolean): BankError | undefined {
  const balances = balancesOf(op);
  const unexpected = balances.map(([account]) => account).filter((account) => !accounts.has(account));
  if (unexpected.length > 0)
    return {
      type: 'unexpected-key',
      op,
      badness: unexpected.length,
      what: { unexpected: unexpected.map(keyOf) },
    };
  const nils = balances.filter(([, balance]) => balance === null);
  if (nils.length > 0)
    return { type: 'nil-balance', op, badness: nils.length, what: { nils: Object.fromEntries(nils) } };
  const sum = totalOf(op);
  if (sum !== total) return { type: 'wrong-total', op, badness: Math.abs(sum - total), what: { total: sum } };
  const below = balances.map(([, balance]) => balance as number).filter((balance) => balance < 0);
  if (negative || below.length === 0) return undefined;
  const badness = -sumOf(below);
  return { type: 'negative-value', op, badness, what: { negative: below } };
}

/** Converts an account name back to JSON. Numeric accounts became strings when they were used as map keys. */
const keyOf = (account: string): Json => (/^(0|-?[1-9]\d{0,14})$/.test(account) ? Number(account) : account);

const shown = ({ type, op, what }: BankError): CountingMap => ({ type, ...what, op: eventOf(op) });

function summaryOf(errors: readonly BankError[], { total }: Expected): CountingMap {
  const most = (badness: (error: BankError) => number) =>
    shown(errors.reduce((worst, error) => (badness(error) > badness(worst) ? error : worst)));
  const sum = ({ op }: BankError) => totalOf(op) - total;
  return {
    count: errors.length,
    first: shown(errors[0]!),
    worst: most(({ badness }) => badness),
    last: shown(errors.at(-1)!),
    ...(errors[0]!.type === 'wrong-total' && { lowest: most((error) => -sum(error)), highest: most(sum) }),
  };
}

interface BankError {
  readonly type: 'unexpected-key' | 'nil-balance' | 'wrong-total' | 'negative-value';
  readonly op: Operation;
  /** The severity of the error. A larger number is worse. */
  readonly badness: number;
  /** The details of the error, in the format of Jepsen's result map. */
  readonly what: CountingMap;
}

/** Explains all bank reads that have the same kind of problem, by describing the first and counting the rest. */
function explainError(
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
    explanation: `${processName(op)} read ${wrong(first, expected)} (event ${op.end})${why}${more}`,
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

const transferText = (transfer: Operation): string =>
  `${showJson(transfer.input)} of ${processName(transfer)} (event ${transfer.start})`;
