/** Transactions: lists of reads and writes with their results, converted from events. */
import type { HistoryEvent, Json, Outcome } from './history.js';
import { outcomeOf } from './pair.js';
import { type Pair, type PairedEvents, pairEvents } from './pair-events.js';
import { type HistoryProblem, PROBLEMS_MAX } from './problem.js';

/**
 * Name of the operation that records one line of a script, with the line's text as input and its effect as output.
 * History files cannot use this name.
 */
export const STATEMENT = '(statement)';

/** How transactions write: by appending to lists, or by setting registers. */
export type WriteFunction = 'append' | 'w';

/**
 * One operation in a transaction, written `[f, key, value]` as in Jepsen. For a read, `value` is the result, and `null`
 * means the initial state. An incomplete read also has `null`, and is ignored.
 */
export type MicroOp = readonly ['r' | WriteFunction, Json, Json];

export interface Transaction {
  /** Number of the transaction in the history. */
  readonly id: number;
  readonly process: number | string;
  /** The client group of the process, in a simulation. */
  readonly client?: string | undefined;
  /** `ok` if the transaction committed, `fail` if it had no effect, and `info` if it may have committed. */
  readonly outcome: Outcome;
  /** Position of its invocation; `-Infinity` if only its completion was recorded. */
  readonly start: number;
  /** Position of its completion; `Infinity` for `info`. */
  readonly end: number;
  /** The event index that messages use for this transaction. This is usually its completion. */
  readonly index: number;
  readonly steps: readonly MicroOp[];
  /** Its position in the true commit order, if recorded (field `rank`). */
  readonly rank?: number;
}

export interface TransactionHistory extends Omit<PairedEvents, 'pairs' | 'completionsOnly'> {
  /** Sorted by invocation. */
  readonly transactions: readonly Transaction[];
}

/** Pairs invocations with completions. Never throws. */
export function pairTransactions(
  events: readonly HistoryEvent[],
  writeFunction: WriteFunction,
): TransactionHistory {
  const { pairs, problems, notes, skippedEvents, completionsOnly, beginsInTheMiddle } = pairEvents(events);
  const all = [...problems];
  const transactions: Transaction[] = [];
  for (const pair of pairs) {
    const read = toTransaction(pair, transactions.length, writeFunction);
    if ('steps' in read) transactions.push(completionsOnly ? { ...read, start: -Infinity } : read);
    else if (all.length < PROBLEMS_MAX) all.push(read);
  }
  return { transactions, problems: all, notes, skippedEvents, beginsInTheMiddle };
}

function toTransaction(pair: Pair, id: number, writeFunction: WriteFunction): Transaction | HistoryProblem {
  const { invocation, completion, start, end } = pair;
  const outcome = outcomeOf(pair);
  const response = completion?.value ?? null;
  const source = ((response === null && outcome !== 'ok' ? invocation : completion) ??
    invocation ??
    completion)!;
  const wrong = whatIsWrong(source.value, outcome, writeFunction);
  if (wrong !== undefined) return { index: source.index, ...wrong };
  const rank = completion?.extra?.rank;
  return {
    id,
    process: source.process,
    outcome,
    start,
    end,
    index: source.index,
    steps: withResponses(source.value as unknown as readonly MicroOp[]),
    ...(typeof rank === 'number' ? { rank } : {}),
  };
}

/** Whether a value has the shape of a transaction. */
export const isSteps = (value: Json): value is readonly (readonly Json[])[] =>
  Array.isArray(value) && value.length > 0 && value.every(Array.isArray);

/** Replaces `r-for-update` with `r` in the steps, because checkers ignore locks. */
export const plainReads = (steps: readonly (readonly Json[])[]): readonly (readonly Json[])[] =>
  steps.some(isSpecialRead) ? steps.map((step) => (isSpecialRead(step) ? step.with(0, 'r') : step)) : steps;

const isSpecialRead = (step: readonly Json[]): boolean => step[0] === 'r-for-update' || step[0] === 'scan';

/** Treats `[r, x]` as a read without a result. */
function withResponses(steps: readonly MicroOp[]): readonly MicroOp[] {
  return steps.every(({ length }) => length === 3)
    ? steps
    : steps.map(([f, key, value = null]) => [f, key, value]);
}

/** Maps the name of an operation to the transaction model that supports it. */
const MODEL_OF: ReadonlyMap<string, string> = new Map([
  ['w', 'rw-register'],
  ['append', 'list-append'],
  ['read', 'multi-register'],
  ['write', 'multi-register'],
]);

function whatIsWrong(
  value: Json,
  outcome: Outcome,
  writeFunction: WriteFunction,
): Pick<HistoryProblem, 'expected' | 'received' | 'hint'> | undefined {
  const expected = `a list of [f, key, value], where f is r or ${writeFunction}`;
  if (!Array.isArray(value)) {
    return { expected, received: show(value), hint: 'the history may not consist of transactions' };
  }
  for (const step of value as readonly Json[]) {
    if (!Array.isArray(step) || step.length < 2 || step.length > 3) {
      return {
        expected,
        received: show(step),
        hint: 'each step of a transaction is a list of three elements',
      };
    }
    const [f, , reported = null] = step as readonly Json[];
    if (f !== 'r' && f !== writeFunction) {
      const other = typeof f === 'string' ? MODEL_OF.get(f) : undefined;
      const hint = other === undefined ? '' : `try --object ${other}`;
      return { expected, received: show(f ?? null), hint };
    }
    if (f === writeFunction && reported === null) {
      return {
        expected: `a value for ${f}`,
        received: 'null',
        hint: 'null cannot be written, because it denotes the initial state',
      };
    }
    if (
      f === 'r' &&
      writeFunction === 'append' &&
      outcome === 'ok' &&
      reported !== null &&
      !Array.isArray(reported)
    ) {
      return { expected: 'a list or null as the result of a read', received: show(reported), hint: '' };
    }
  }
  return undefined;
}

function show(value: Json): string {
  const text = JSON.stringify(value);
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
}
