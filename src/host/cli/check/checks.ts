/**
 * Determines what `foretell check` should check, and which options apply to it.
 *
 * An option that applies to none of the checks is an error. If an option applies to only some checks, the results of
 * the other checks mention that it was ignored.
 */
import { isOfTransactions } from '../../../analysis/check/transactions/from-text.js';
import { TRANSACTION_MODELS, type TransactionModel } from '../../../analysis/check/transactions.js';
import {
  COUNTING_CHECKER_NAMES,
  type CountingCheckerName,
} from '../../../analysis/history/counting-names.js';
import type { HistoryText } from '../../../analysis/history/event-fields.js';
import { isObjectName, OBJECT_NAMES, type ObjectName } from '../../../analysis/history/object-names.js';
import { UsageError } from '../exit.js';
import { known } from '../option-values.js';
import type { Checks } from './expectations.js';
import { LINEARIZABLE, type Named } from './guarantee.js';
import type { TransactionFlags } from './transactions.js';

export type CheckSpec =
  | { readonly kind: 'linearizable'; readonly model: string }
  | ({ readonly kind: 'guarantee'; readonly model: ObjectName } & Named)
  | { readonly kind: 'transactions'; readonly model: TransactionModel }
  | ({ readonly kind: 'checker' } & Named<CountingCheckerName>);

const ALL_NAMES = [...new Set<string>([...OBJECT_NAMES, ...TRANSACTION_MODELS])];

export const isModulePath = (object: string): boolean => /\.m?[jt]s$/.test(object);

/** Throws for a missing or unknown data type, before the history is read. */
export function checkNames({ object, needsObject }: Checks): void {
  if (object === undefined && needsObject)
    throw new UsageError(
      'specify the data type of the history, such as --object register (scenarios use cas-register by default); only some expectations, such as --expect set-full, work without a data type',
    );
  if (object === undefined || isModulePath(object)) return;
  if (!ALL_NAMES.includes(object) && COUNTING_CHECKER_NAMES.some((each) => each === object))
    throw new UsageError(`${object} is an expectation, not a data type; use --expect ${object}`);
  known('data type', object, ALL_NAMES);
}

export const checksOf = (history: HistoryText, checks: Checks & TransactionFlags): readonly CheckSpec[] => [
  ...(checks.needsObject ? checksOfObject(history, checks) : []),
  ...checks.checkers.map((each): CheckSpec => ({ ...each, kind: 'checker' })),
];

/** Creates one check per guarantee. The default is linearizability or, for transactions, the search for anomalies. */
function checksOfObject(
  history: HistoryText,
  { object: model = '', guarantees, levels, anomalies, assume, expect }: Checks & TransactionFlags,
): readonly CheckSpec[] {
  if (isModulePath(model)) {
    const other = guarantees.find(({ name }) => name !== LINEARIZABLE)?.name ?? levels?.[0];
    if (other === undefined) return [{ kind: 'linearizable', model }];
    throw new UsageError(
      `${other} needs a built-in data type; your own specification is checked for linearizability`,
    );
  }
  const transactional = TRANSACTION_MODELS.find((each) => each === model);
  const wantsTransactions = [levels, anomalies, assume].some((option) => option !== undefined);
  if (transactional === undefined && expect !== undefined && (levels ?? anomalies) !== undefined)
    throw new UsageError(`${levels?.join() ?? anomalies} applies to ${TRANSACTIONS[0]}, not to ${model}`);
  // list-append names both a transaction workload and a data type, so the options and the history decide which is meant.
  const isSingle = isObjectName(model) && !wantsTransactions && !isOfTransactions(history);
  if (transactional !== undefined && !isSingle) {
    if (guarantees.length === 0) return [{ kind: 'transactions', model: transactional }];
    throw new UsageError(
      `${guarantees[0]!.name} applies to single operations, but this history contains transactions; expect an isolation level instead, such as --expect strong-session-serializable`,
    );
  }
  if (!isObjectName(model)) return [];
  if (guarantees.length === 0) return [{ kind: 'linearizable', model }];
  return guarantees.map((each) =>
    each.name === LINEARIZABLE ? { kind: 'linearizable', model } : { ...each, kind: 'guarantee', model },
  );
}

type AppliesTo = (spec: CheckSpec) => boolean;
const checker =
  (wanted: CountingCheckerName): AppliesTo =>
  (spec) =>
    spec.kind === 'checker' && spec.name === wanted;
const ofTransactions: AppliesTo = ({ kind }) => kind === 'transactions';
const ofOperations: AppliesTo = ({ kind }) => kind === 'linearizable' || kind === 'guarantee';

const BANK = ['--expect bank', checker('bank')] as const;
const TRANSACTIONS = ['transactions (--object list-append or rw-register)', ofTransactions] as const;

/** Maps each option to a description of the checks that accept it, and a predicate that selects those checks. */
const FLAGS: { readonly [flag: string]: readonly [string, AppliesTo] } = {
  '--linearizable': ['--expect set-full', checker('set-full')],
  '--group-size': ['--expect long-fork', checker('long-fork')],
  '--accounts': BANK,
  '--total-amount': BANK,
  '--negative-balances': BANK,
  '--anomalies': TRANSACTIONS,
  '--assume': [
    'transactions over registers (--object rw-register)',
    (spec) => spec.kind === 'transactions' && spec.model === 'rw-register',
  ],
  '--initial': ['checks of a data type (--object)', ({ kind }) => kind !== 'checker'],
  '--failed': ['linearizability of single operations', ({ kind }) => kind === 'linearizable'],
  '--null-reads': ['single operations', ofOperations],
  '--keyed': [
    'single operations on one key each',
    (spec) => spec.kind === 'checker' || (ofOperations(spec) && spec.model !== 'multi-register'),
  ],
  '--budget': [
    'linearizability and transactions',
    ({ kind }) => kind === 'linearizable' || kind === 'transactions',
  ],
};

/** Returns, for each check, a note about every option that it ignores. Throws if no check uses an option. */
export function notesOnFlags(
  specs: readonly CheckSpec[],
  options: { readonly [name: string]: unknown },
): readonly (readonly string[])[] {
  const given = Object.entries(FLAGS).filter(([flag]) => options[nameOf(flag)] !== undefined);
  for (const [flag, [what, appliesTo]] of given)
    if (!specs.some(appliesTo))
      throw new UsageError(`${flag} is for ${what}, not for ${specs.map(describe).join(' and ')}`);
  return specs.map((spec) =>
    given
      .filter(([, [, appliesTo]]) => !appliesTo(spec))
      .map(([flag]) => `${flag} does not apply to this check`),
  );
}

/** Converts a flag such as `--group-size` to its property name, `groupSize`. */
const nameOf = (flag: string): string =>
  flag.slice(2).replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());

function describe(spec: CheckSpec): string {
  if (spec.kind === 'transactions') return `transactions of ${spec.model}`;
  return spec.kind === 'linearizable' ? `--object ${spec.model}` : `--expect ${spec.name}`;
}
