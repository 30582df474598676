/** Formats a result of `foretell check` in 80 columns: verdict, reason, operations, counts and notes. */

import { verdictLabel, wrap } from '../../../../reports/pages/terminal-text.js';
import { showJson } from '../../../analysis/check/objects/value.js';
import type { Json, Operation } from '../../../analysis/history/history.js';
import type { HistoryProblem } from '../../../analysis/history/problem.js';
import type { CheckResult } from '../../../analysis/results/check-result.js';
import type { Verdict } from '../../../analysis/verdict.js';
import { UsageError } from '../exit.js';

export interface CheckOutput {
  readonly verdict: Verdict;
  readonly text: string;
  readonly json: CheckResult;
  readonly failure?: Counterexample | undefined;
}

/** A failure, with its operations or transactions in the order of their invocations. */
export interface Counterexample {
  readonly explanation: string;
  readonly window: readonly (Pick<
    Operation,
    'process' | 'f' | 'input' | 'output' | 'outcome' | 'start' | 'end'
  > &
    Partial<Pick<Operation, 'key' | 'invokedAt' | 'completedAt'>>)[];
}

interface CheckText {
  readonly verdict: Verdict;
  /** What was checked, and as which kind of object. */
  readonly title: string;
  readonly reason: string | undefined;
  /** The details, such as the explanation of a failure, as lines of text. */
  readonly shown: readonly string[];
  readonly counts: readonly string[];
  /** Notes on suspicious, omitted or assumed events. */
  readonly notes: readonly string[];
}

export const wrapped = (text: string): readonly string[] => wrap(text, 80);

export const resultText = ({ verdict, title, reason, shown, counts, notes }: CheckText): string =>
  [
    `${verdictLabel(verdict)}  ${title}`,
    '',
    ...(reason === undefined ? [] : [...wrapped(reason), '']),
    ...shown,
    ...counts.flatMap(wrapped),
    ...notes.flatMap((note) => wrap(note, 78).map((line, i) => `${i === 0 ? '- ' : '  '}${line}`)),
    '',
  ].join('\n');

/** Returns the checked history, or throws if the checker rejected the history. */
export function accepted<C extends { readonly kind: 'checked' }>(
  file: string,
  checked: C | { readonly kind: 'rejected'; readonly problems: readonly HistoryProblem[] },
): C {
  if (checked.kind === 'checked') return checked;
  const lines = checked.problems.map(({ line, column, index, expected, received, hint }) => {
    const event = index === undefined ? '' : `: event ${index}`;
    const place = line === undefined ? event : `:${line}:${column ?? 1}`;
    return `${file}${place}: expected ${expected}, found ${received}${hint === '' ? '' : `; ${hint}`}`;
  });
  throw new UsageError(lines.join('\n'));
}

const SHOWN_MAX = 20;
const VALUE_MAX = 200;

/** Formats the explanation of a failure and the operations involved. */
export function failureText({
  explanation,
  window,
}: {
  readonly explanation: string;
  readonly window: readonly Operation[];
}): readonly string[] {
  const more = window.length - SHOWN_MAX;
  return [
    ...wrapped(explanation),
    '',
    'The operations involved, in order of invocation',
    ...window.slice(0, SHOWN_MAX).map(operationText),
    ...(more > 0 ? [`  … and ${more} more (see --json)`] : []),
    '',
  ];
}

function operationText({ id, process: who, f, key, input, output, outcome, start, end }: Operation): string {
  const value = valueText(input, output);
  const shown = value.length > VALUE_MAX ? showJson(output ?? input) : value;
  const on = key === undefined ? '' : ` ${JSON.stringify(key)}`;
  const until = Number.isFinite(end) ? `${end}` : 'open';
  if (start < 0) return `  ${who}: ${f}${on} ${shown}`;
  // An operation without an invocation event may have begun at any time since its process's previous event.
  const since = Number.isInteger(start) ? `${start}` : `after ${Math.floor(start)}`;
  return `  #${id} process ${who}: ${f}${on} ${shown} ${outcome} (events ${since} to ${until})`;
}

/** Formats an operation's input and output. The input is omitted if the output contains it, as in transactions. */
function valueText(input: Json, output: Json): string {
  const sent = JSON.stringify(input);
  const returned = JSON.stringify(output);
  if (output === null) return sent;
  const isWhole =
    input === null || sent === returned || (typeof input === 'object' && typeof output === 'object');
  return isWhole ? returned : `${sent} → ${returned}`;
}
