/** `foretell check`: checks a recorded history. */

import { type ReadOptions, readHistory } from '../../../analysis/history/read-history.js';
import { worst } from '../../../analysis/verdict.js';
import type { Json } from '../../../kernel/json.js';
import { BYTES_MAX, readText } from '../../files/read.js';
import { printError, printJson, printText } from '../../files/terminal.js';
import { checkNames, checksOf, isModulePath, notesOnFlags } from '../check/checks.js';
import { type CountingFlags, checkCountingOf } from '../check/counting.js';
import { type Requested, withExpectations } from '../check/expectations.js';
import { checkOperationsOf, type InitialState, type OperationFlags } from '../check/operations.js';
import type { CheckOutput, Counterexample } from '../check/output.js';
import { loadSpecification } from '../check/specification.js';
import { checkTransactionsOf, type TransactionFlags } from '../check/transactions.js';
import { exitOf, UsageError } from '../exit.js';

export interface CheckOptions
  extends ReadOptions,
    OperationFlags,
    TransactionFlags,
    CountingFlags,
    Requested {
  readonly initial?: string;
  readonly json?: boolean;
  readonly out: string;
  readonly report: boolean;
}

/** Reads the history once and runs all requested checks. Returns the exit code for the worst verdict. */
export async function check(file: string, given: CheckOptions): Promise<number> {
  const { object = '' } = given;
  const ownType = isModulePath(object) && { specification: await loadSpecification(object) };
  const options = { ...given, ...withExpectations(given), ...ownType };
  checkNames(options);
  const initial = options.initial === undefined ? {} : parseInitial(options.initial);
  const history = readHistory(
    readText(file, BYTES_MAX.history, 'Split the history by key, and check each part'),
    options,
  );
  const checks = checksOf(history, options);
  const notes = notesOnFlags(checks, { ...given });
  const outputs = checks.map((spec, at): CheckOutput => {
    const own = { ...history, notes: [...history.notes, ...notes[at]!] };
    if (spec.kind === 'checker') return checkCountingOf(file, own, spec, options);
    if (spec.kind === 'transactions') return checkTransactionsOf(file, own, spec.model, options, initial);
    return checkOperationsOf(file, own, spec, options, initial);
  });
  const verdict = worst(outputs.map((output) => output.verdict));
  const [only, ...others] = outputs.map(({ json }) => json);
  const json = others.length === 0 ? only : { history: file, verdict, results: [only, ...others] };
  const text = outputs.map((output) => output.text).join('\n');
  if (options.json) printJson(json);
  else printText(text);
  const failures = outputs.flatMap((output) => (output.verdict === 'fail' && output.failure) || []);
  if (failures.length > 0 && options.report && !options.json) await report(file, failures, options.out);
  return exitOf([verdict]);
}

/** A history may be checked where nothing can be written, so the exit code stays that of the verdict. */
async function report(file: string, failures: readonly Counterexample[], out: string): Promise<void> {
  const { writeReport } = await import('../check/report.js');
  try {
    printText(`\nReport: ${writeReport(file, failures, out)}\n`);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    printError(`${error.message}; no report was written\n`);
  }
}

/**
 * Parses the initial state as JSON, or else as a plain word, so that `--initial x` needs no nested quotes. The word
 * `unknown` means that the initial state is unknown.
 */
function parseInitial(text: string): InitialState {
  if (text === 'unknown') return { initialUnknown: true };
  try {
    return { initial: JSON.parse(text) as Json };
  } catch {
    if (/^[\w.-]+$/.test(text)) return { initial: text };
    throw new UsageError(`--initial takes a JSON value, such as 0, null or '"a"', not ${text}`);
  }
}
