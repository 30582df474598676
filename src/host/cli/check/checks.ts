/**
 * Determines what `foretell check` should judge, and which options apply to it.
 *
 * An option that applies to nothing is an error; one that applies to only some checks is noted in the other answers.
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
import { LINEARIZABLE } from './guarantee.js';
import type { TransactionFlags } from './transactions.js';

export type CheckSpec =
  | { readonly kind: 'linearizable'; readonly model: ObjectName }
  | { readonly kind: 'guarantee'; readonly model: ObjectName; readonly name: string }
  | { readonly kind: 'transactions'; readonly model: TransactionModel }
  | { readonly kind: 'checker'; readonly name: CountingCheckerName };

interface CheckOptions extends TransactionFlags {
  readonly model?: string;
  readonly checker?: readonly string[];
  readonly guarantee?: readonly string[];
}

const NEITHER = `say what the history is of, or by which checker it is to be judged: --model ${OBJECT_NAMES[0]}, --checker ${COUNTING_CHECKER_NAMES[0]}`;
const ALL_NAMES = [...new Set<string>([...OBJECT_NAMES, ...TRANSACTION_MODELS])];

/** Throws for unknown names, before the history is read. */
export function checkNames({ model, checker = [], guarantee = [] }: CheckOptions): void {
  if (model === undefined && (checker.length === 0 || guarantee.length > 0)) throw new UsageError(NEITHER);
  checker.map(checkerOf);
  if (model === undefined) return;
  if (!ALL_NAMES.includes(model) && COUNTING_CHECKER_NAMES.some((each) => each === model))
    throw new UsageError(`${model} is no model, but a checker: --checker ${model}`);
  known('history model', model, ALL_NAMES);
}

const checkerOf = (name: string): CountingCheckerName =>
  known('checker', name.replace(/^:/, ''), COUNTING_CHECKER_NAMES);

export const checksOf = (history: HistoryText, asked: CheckOptions): readonly CheckSpec[] => [
  ...checksOfModel(history, asked),
  ...(asked.checker ?? []).map((name): CheckSpec => ({ kind: 'checker', name: checkerOf(name) })),
];

/** One check per guarantee; by default linearizability, or the anomalies of transactions. */
function checksOfModel(
  history: HistoryText,
  { model = '', guarantee = [], consistencyModels, anomalies, assume }: CheckOptions,
): readonly CheckSpec[] {
  const transactional = TRANSACTION_MODELS.find((each) => each === model);
  const isAsked = [consistencyModels, anomalies, assume].some((option) => option !== undefined);
  // The only name that exists for lists of single operations too.
  const isSingle = isObjectName(model) && !isAsked && !isOfTransactions(history);
  if (transactional !== undefined && !isSingle) {
    if (guarantee.length === 0) return [{ kind: 'transactions', model: transactional }];
    throw new UsageError(
      `${guarantee[0]} is judged of single operations, and this history is of transactions: name an isolation level instead, such as --consistency-models strong-session-serializable`,
    );
  }
  if (!isObjectName(model)) return [];
  if (guarantee.length === 0) return [{ kind: 'linearizable', model }];
  return guarantee.map((name) =>
    name === LINEARIZABLE ? { kind: 'linearizable', model } : { kind: 'guarantee', model, name },
  );
}

type GoesWith = (question: CheckSpec) => boolean;
const checker =
  (wanted: CountingCheckerName): GoesWith =>
  (question) =>
    question.kind === 'checker' && question.name === wanted;
const ofTransactions: GoesWith = ({ kind }) => kind === 'transactions';
const ofOperations: GoesWith = ({ kind }) => kind === 'linearizable' || kind === 'guarantee';

const BANK = ['--checker bank', checker('bank')] as const;
const TRANSACTIONS = ['transactions (--model list-append or rw-register)', ofTransactions] as const;

/** Purpose of each option, and the checks that it applies to. */
const FLAGS: { readonly [flag: string]: readonly [string, GoesWith] } = {
  '--linearizable': ['--checker set-full', checker('set-full')],
  '--group-size': ['--checker long-fork', checker('long-fork')],
  '--accounts': BANK,
  '--total-amount': BANK,
  '--negative-balances': BANK,
  '--bound': [
    '--guarantee bounded-staleness or --checker lag',
    (question) => 'name' in question && ['bounded-staleness', 'lag'].includes(question.name),
  ],
  '--consistency-models': TRANSACTIONS,
  '--anomalies': TRANSACTIONS,
  '--assume': [
    'transactions over registers (--model rw-register)',
    (question) => question.kind === 'transactions' && question.model === 'rw-register',
  ],
  '--initial': ['what has a state: --model', ({ kind }) => kind !== 'checker'],
  '--failed': ['linearizability of single operations', ({ kind }) => kind === 'linearizable'],
  '--null-reads': ['single operations', ofOperations],
  '--keyed': [
    'single operations on one key each',
    (question) =>
      question.kind === 'checker' || (ofOperations(question) && question.model !== 'multi-register'),
  ],
  '--budget': [
    'linearizability and transactions',
    ({ kind }) => kind === 'linearizable' || kind === 'transactions',
  ],
};

/** For each check, a note on the options that do not apply to it. */
export function notesOnFlags(
  questions: readonly CheckSpec[],
  options: { readonly [name: string]: unknown },
): readonly (readonly string[])[] {
  const given = Object.entries(FLAGS).filter(([flag]) => options[nameOf(flag)] !== undefined);
  for (const [flag, [what, goesWith]] of given)
    if (!questions.some(goesWith))
      throw new UsageError(`${flag} is for ${what}, not for ${questions.map(describe).join(' and ')}`);
  return questions.map((question) =>
    given.filter(([, [, goesWith]]) => !goesWith(question)).map(([flag]) => `${flag} does not count here`),
  );
}

/** The option's name in the command-line parser. */
const nameOf = (flag: string): string =>
  flag.slice(2).replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());

function describe(question: CheckSpec): string {
  if (question.kind === 'transactions') return `transactions of ${question.model}`;
  return question.kind === 'linearizable'
    ? `--model ${question.model}`
    : `--${question.kind} ${question.name}`;
}
