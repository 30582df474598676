/** `foretell check` for transaction histories: reports anomalies and the isolation levels that they violate. */

import { wrap } from '../../../../reports/pages/terminal-text.js';
import { ANOMALY_NAMES } from '../../../analysis/check/transactions/anomalies.js';
import { elleJson } from '../../../analysis/check/transactions/elle-json.js';
import { checkTransactionHistory } from '../../../analysis/check/transactions/from-text.js';
import { levelOf } from '../../../analysis/check/transactions/levels.js';
import { ASSUMPTIONS } from '../../../analysis/check/transactions/versions.js';
import type { Anomaly, TransactionModel, TransactionResult } from '../../../analysis/check/transactions.js';
import type { HistoryText } from '../../../analysis/history/event-fields.js';
import type { Transaction } from '../../../analysis/history/transaction.js';
import { known } from '../option-values.js';
import type { InitialState } from './operations.js';
import { accepted, type CheckOutput, type Counterexample, resultText, wrapped } from './output.js';

export interface TransactionFlags {
  readonly levels?: readonly string[];
  readonly anomalies?: string;
  readonly assume?: string;
  readonly budget?: number;
}

const EXAMPLES_SHOWN = 3;
const STEPS_SHOWN = 200;

export function checkTransactionsOf(
  file: string,
  history: HistoryText,
  model: TransactionModel,
  flags: TransactionFlags,
  initial: InitialState,
): CheckOutput {
  const levels = flags.levels?.map((name) => levelOf(name)!);
  const anomalies = namesIn(flags.anomalies, 'anomaly', ANOMALY_NAMES);
  const assume = namesIn(flags.assume, 'assumption', ASSUMPTIONS);
  const checked = checkTransactionHistory(history, {
    model,
    ...initial,
    ...(levels && { levels }),
    ...(anomalies && { anomalies }),
    ...(assume && { assume }),
    ...(flags.budget !== undefined && { steps: flags.budget }),
  });
  const { result, transactions, skippedEvents, notes } = accepted(file, checked);
  const {
    verdict,
    reason,
    counts,
    checked: checkedCount,
    dependencies,
    components,
    notSearched,
    ruledOut,
  } = result;
  const found = Object.entries(counts).map(([type, count]) => (count === 1 ? type : `${type} (${count})`));
  const levelsText = result.levels.length === 0 ? '' : `: ${result.levels.join(', ')}`;
  const summary = { transactions: transactions.length, committed: checkedCount, dependencies, components };
  return {
    verdict,
    failure: result.witness && counterexampleOf(result.witness, transactions),
    json: {
      history: file,
      model,
      ...elleJson(result, transactions),
      verdict,
      reason: reason ?? null,
      'consistency-models': result.levels,
      counts,
      notSearched,
      summary: { ...summary, skippedEvents, notes },
    },
    text: resultText({
      verdict,
      title: `${file} as transactions of ${model}${levelsText}`,
      reason: verdict === 'inconclusive' ? reason : undefined,
      shown: [
        ...(found.length === 0 ? [] : wrapped(`Found: ${found.join(', ')}`)),
        ...(ruledOut.length === 0
          ? []
          : wrapped(`Violated isolation levels: ${ruledOut.join(', ')}, and all stronger levels`)),
        ...(found.length === 0 ? [] : ['']),
        ...(result.witness ? exampleText(result.witness, transactions) : []),
        ...Object.keys(counts).flatMap((type) => examplesText(type, result, transactions)),
      ],
      counts: [
        `${transactions.length} transactions, ${checkedCount} committed; ${dependencies} dependencies; ${components} components with cycles`,
        ...(notSearched.length === 0
          ? []
          : [`The search reached its step limit (--budget) before it checked for ${notSearched.join(', ')}`]),
      ],
      notes,
    }),
  };
}

function counterexampleOf(
  { type, explanation, transactions: ids, readers = [] }: Anomaly,
  all: readonly Transaction[],
): Counterexample {
  const window = [...ids, ...readers].map((id, at) => ({
    ...all[id]!,
    f: `T${at + 1}`,
    input: null,
    output: all[id]!.steps,
  }));
  return { explanation: `${type}: ${explanation}`, window: window.sort((a, b) => a.start - b.start) };
}

/** Parses a comma-separated list. Names may start with a colon, as in Elle. */
const namesIn = <T extends string>(text: string | undefined, what: string, names: readonly T[]) =>
  text
    ?.split(/[,\s]+/)
    .filter((name) => name !== '')
    .map((name) => known(what, name.replace(/^:/, ''), names));

function examplesText(
  type: string,
  { anomalies, counts, witness }: TransactionResult,
  transactions: readonly Transaction[],
): readonly string[] {
  const shown = anomalies.filter((anomaly) => anomaly.type === type).slice(0, EXAMPLES_SHOWN);
  const more = (counts[type] ?? 0) - shown.length;
  return [
    ...shown.flatMap((anomaly) =>
      anomaly.transactions === witness?.transactions ? [] : exampleText(anomaly, transactions),
    ),
    ...(more > 0 ? [`  … and ${more} more of ${type}`, ''] : []),
  ];
}

function exampleText(
  { type, explanation, cycle, transactions: ids, readers = [] }: Anomaly,
  all: readonly Transaction[],
): readonly string[] {
  const involved = [...ids, ...readers].map((id, at) => {
    const { process, index, outcome, steps } = all[id]!;
    const text = JSON.stringify(steps);
    const cut = text.length > STEPS_SHOWN ? `${text.slice(0, STEPS_SHOWN)}…` : text;
    return `  T${at + 1} = ${cut} (${outcome}, process ${process}, event ${index})`;
  });
  const sentence = cycle === undefined ? `T1: ${explanation}` : explanation;
  return [type, ...involved, ...wrap(sentence, 78).map((line) => `  ${line}`), ''];
}
