/** Determines a bank's accounts and total from the options, Jepsen's defaults, or the majority of the reads. */
import type { Json, Operation } from '../../../history/history.js';
import { isList } from '../../objects/value.js';
import type { CountingOptions } from '../checker.js';

/** The defaults of `jepsen.tests.bank`. */
const JEPSEN_DEFAULTS = { accounts: ['0', '1', '2', '3', '4', '5', '6', '7'], total: 100 };

export interface Expected {
  readonly accounts: ReadonlySet<string>;
  readonly total: number;
  /** Whether the total was inferred from the reads. */
  readonly guessed: boolean;
}

/** The balance of each account in a read. If the read returned a list, the balances are in account order. */
export const balancesOf = ({ output }: Operation): readonly (readonly [account: string, balance: Json])[] =>
  isList(output) ? output.map((balance, i) => [`${i}`, balance]) : Object.entries(output ?? {});

export const totalOf = (read: Operation): number =>
  balancesOf(read).reduce((sum, [, balance]) => sum + ((balance ?? 0) as number), 0);

export function expectedOf(
  reads: readonly Operation[],
  { accounts, totalAmount }: CountingOptions,
): Expected {
  const shown = mostOften(
    reads.map((read) =>
      JSON.stringify(
        balancesOf(read)
          .map(([account]) => account)
          .sort(),
      ),
    ),
  );
  const usual = shown === undefined ? [] : (JSON.parse(shown) as readonly string[]);
  const hasDefaultAccounts = usual.every((account) => JEPSEN_DEFAULTS.accounts.includes(account));
  const totals = reads.map(totalOf);
  const isUsual =
    hasDefaultAccounts &&
    (usual.length === JEPSEN_DEFAULTS.accounts.length || totals.includes(JEPSEN_DEFAULTS.total));
  const total =
    totalAmount ?? (isUsual ? JEPSEN_DEFAULTS.total : (mostOften(totals) ?? JEPSEN_DEFAULTS.total));
  return {
    accounts: new Set(accounts ?? (hasDefaultAccounts ? JEPSEN_DEFAULTS.accounts : usual)),
    total,
    guessed: totalAmount === undefined && !isUsual && totals.every((each) => each === total),
  };
}

/** Returns the most frequent value. In a tie, the first value wins. */
function mostOften<T>(values: readonly T[]): T | undefined {
  const counts = new Map<T, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  let most: T | undefined;
  for (const [value, count] of counts) if (most === undefined || count > counts.get(most)!) most = value;
  return most;
}
