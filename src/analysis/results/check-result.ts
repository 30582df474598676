/** Output of `foretell check --json`. */
import * as z from 'zod';
import {
  count,
  flag,
  list,
  number,
  record,
  type TypeOf,
  text,
  textOrNull,
  texts,
  verdict,
} from './definition.js';

/** Any JSON value. */
const json = (description: string) => z.unknown().describe(description);

const history = text('Path of the history file.');
const conclusion = {
  verdict,
  reason: textOrNull('Why the verdict is inconclusive, or null if it is not.'),
};

const operation = record('An operation of the history.', {
  id: count('Index of the operation’s invocation among all invocations of the history, from 0.'),
  process: z.union([z.string(), z.number()]),
  f: text('Name of the operation: read, write, cas, …'),
  key: json('Key of the operation; absent if the history has a single object.').optional(),
  input: json('Arguments of the operation.'),
  output: json('The result of the operation. Null unless the outcome is ok.'),
  outcome: z.enum(['ok', 'fail', 'info']),
  no: z
    .literal(true)
    .describe('Present if the response was negative, as when a compare-and-set finds a different value.')
    .optional(),
  start: number(
    'Position of the invocation in the history. Negative if the operation was invoked before the first event.',
  ),
  end: number('Position of its completion.')
    .nullable()
    .describe('Position of the completion in the history, or null if the operation never completed.'),
  invokedAt: number('Time of the invocation, in ns since the start.'),
  intendedAt: number('Time at which the operation was scheduled to start, if known.').optional(),
  completedAt: number('Time at which the client received the response or gave up.').optional(),
  error: json('The error, as in the history.').optional(),
  node: text('The node that responded, if known.').optional(),
  final: z
    .literal(true)
    .describe('Whether the operation is a final read, which runs after all other operations.')
    .optional(),
});

const failure = record('Evidence of a violation.', {
  explanation: text('An explanation in one paragraph.'),
  window: list('The smallest set of operations that shows the violation, in invocation order.', operation),
});

const skippedEvents = count('Number of events of non-client processes, such as the nemesis.');
const notes = texts('Warnings and assumptions about how the history was read.');
const outcomes = {
  operations: count('Number of operations of clients.'),
  ok: count('Number of operations that succeeded.'),
  fail: count('Number of operations that certainly had no effect.'),
  info: count(
    'Number of operations with an unknown outcome. Each may have taken effect at any time after its invocation, or never.',
  ),
  keyed: flag('Whether values are [key, value] pairs, so that each key is checked separately.'),
  skippedEvents,
};

const historySummary = record('How the lines of the history were interpreted.', {
  format: z.enum(['edn', 'jsonl']),
  events: count('Number of lines in the history.'),
  ...outcomes,
  failObserved: count(
    'Number of failed operations that reveal the state, such as a failed compare-and-set, and were therefore checked.',
  ),
  keys: count('Number of keys that were checked.'),
  unknownReads: count('Number of reads that returned null and whose result was treated as unknown.'),
  notes,
});

const ofModel = record('The result of checking single-object operations against a model or a guarantee.', {
  history,
  model: text('The data type against which the history was checked, such as register.'),
  guarantee: text('The guarantee that was checked; linearizability if absent.').exactOptional(),
  ...conclusion,
  checked: count('Number of operations that were checked.'),
  summary: historySummary,
  partitions: list(
    'For linearizability: the result for each key.',
    record('The result for a key.', {
      key: json('The key. Absent if the history has a single object.').optional(),
      verdict,
      operations: count('Number of operations on the key.'),
      steps: count('Number of steps of the search.'),
    }),
  ).exactOptional(),
  observed: text('A short summary of what the check found.').optional(),
  failure: failure
    .extend({
      key: json('The key.').optional(),
      stuckAt: operation
        .describe('The first operation, in completion order, that cannot be linearized.')
        .exactOptional(),
      since: count('Position in the history at which the orders in `longestPrefixes` start.').exactOptional(),
      longestPrefixes: list(
        'The longest valid orders of the earlier operations, one for each resulting state.',
        record('A valid order of operations.', {
          from: text('The initial state.'),
          order: list('Ids of the operations.', count('An id.')),
          state: text('The final state.'),
        }),
      ).exactOptional(),
    })
    .nullable(),
  steps: count('For linearizability: number of steps of the search.').exactOptional(),
});

const valid = z.union([z.boolean(), z.literal('unknown')]).describe('The verdict in Jepsen’s form.');
const countingSummary = record('How the lines of the history were interpreted.', {
  ...outcomes,
  others: count('Number of operations that the checker ignores.'),
  notes,
});

const byChecker = z
  .looseObject({
    history,
    checker: text('Name of the checker.'),
    'valid?': valid,
    ...conclusion,
    checked: count('Number of operations on which the verdict is based.'),
    failure: failure.nullable().describe('The first violation; null if there is none.'),
    otherFailures: list('Further violations.', failure),
    summary: countingSummary,
  })
  .describe('The result of one of Jepsen’s checkers; further fields are named as in Jepsen.');

const ofTransactions = record('Anomalies of transactions, named as in Elle.', {
  history,
  model: text('The data type of the history: list-append or rw-register.'),
  'valid?': valid,
  'anomaly-types': texts(
    'Anomalies that the requested levels forbid, and reasons for an inconclusive verdict.',
  ),
  anomalies: z
    .record(z.string(), z.union([z.literal(true), z.array(z.looseObject({ explanation: z.string() }))]))
    .describe('A few examples of each type of anomaly, or true if no example is available.'),
  not: texts('The weakest isolation levels that the history violates.'),
  'also-not': texts('The stronger isolation levels, which the history therefore also violates.'),
  ...conclusion,
  'consistency-models': texts('The requested isolation levels.'),
  counts: z.record(z.string(), z.number()).describe('Number of anomalies by type.'),
  notSearched: texts('Types of anomalies that were not searched for because the search budget ran out.'),
  summary: record('How the transactions were interpreted.', {
    transactions: count('Number of transactions.'),
    committed: count('Number of committed transactions.'),
    dependencies: count('Number of dependencies between transactions.'),
    components: count('Number of strongly connected components with cycles.'),
    skippedEvents,
    notes,
  }),
});

export const checkResult = z
  .union([
    ofModel,
    byChecker,
    ofTransactions,
    record('The results of several checks.', {
      history,
      verdict: verdict.describe('The worst verdict of all checks.'),
      results: list(
        'The result of each check, in order, in the same format as a single result.',
        z.looseObject({ history, verdict }),
      ),
    }),
  ])
  .describe('Output of foretell check: the result of one check or of several.');

export type HistorySummary = TypeOf<typeof historySummary>;
export type CountingSummary = Omit<CheckerOutcome['summary'], 'notes'>;
export type ModelResponse = TypeOf<typeof ofModel>;
export type CheckerOutcome = TypeOf<typeof byChecker>;
export type TransactionsOutcome = TypeOf<typeof ofTransactions>;
export type CheckResult = ModelResponse | CheckerOutcome | TransactionsOutcome;
