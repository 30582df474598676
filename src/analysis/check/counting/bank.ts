/**
 * `bank`: money is transferred between accounts, and every read of all accounts must show the same total. Detects reads
 * that mix the states before and after a transfer (read skew), and lost transfers. As in Jepsen, each read is checked
 * in turn for unknown accounts, missing balances, a wrong total, and negative balances unless allowed.
 */
import { groupedBy } from '../../../kernel/collect.js';
import type { Json, Operation } from '../../history/history.js';
import { isList } from '../objects/value.js';
import { balancesOf, type Expected, expectedOf, totalOf } from './bank/expected.js';
import { type BankError, explainError } from './bank/explain.js';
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
    const groups = [...groupedBy(errors, ({ type }) => type).values()];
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
  const badness = -below.reduce((a, b) => a + b, 0);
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
