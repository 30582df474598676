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

const history = text('The file of the history.');
const asked = {
  verdict,
  reason: textOrNull('Why the verdict is inconclusive; else null.'),
};

const operation = record('An operation of the history.', {
  id: count('Index of its invocation among all invocations of the history, from 0.'),
  process: z.union([z.string(), z.number()]),
  f: text('Name of the operation: read, write, cas, …'),
  key: json('Key of the operation; absent if the history has a single object.').optional(),
  input: json('Arguments of the operation.'),
  output: json('The answer; null unless ok.'),
  outcome: z.enum(['ok', 'fail', 'info']),
  no: z
    .literal(true)
    .describe('Whether the answer was negative, such as that of a compare-and-set that found another value.')
    .optional(),
  start: number('Position of its invocation in the history; negative if it was before the first.'),
  end: number('Position of its completion.')
    .nullable()
    .describe('Position of its completion; null if it has none.'),
  invokedAt: number('ns since the start.'),
  intendedAt: number('Intended start, where known.').optional(),
  completedAt: number('When the client got the answer or gave up.').optional(),
  error: json('The error, as in the history.').optional(),
  node: text('The node that answered, where known.').optional(),
  final: z.literal(true).describe('Whether it is a final read, after all other operations.').optional(),
});

const failure = record('Evidence of a violation.', {
  explanation: text('An explanation in one paragraph.'),
  window: list('The fewest operations that show it, in the order of their invocations.', operation),
});

const skippedEvents = count('Events of processes that are no clients, such as the nemesis.');
const notes = texts('Doubts, omissions and assumptions.');
const outcomes = {
  operations: count('Number of operations of clients.'),
  ok: count('Operations that succeeded.'),
  fail: count('Operations that certainly did not happen.'),
  info: count('Operations with an unknown outcome: they may have taken effect at any time since, or never.'),
  keyed: flag('Whether values are [key, value], so that each key is judged alone.'),
  skippedEvents,
};

const historySummary = record('How the lines of the history were interpreted.', {
  format: z.enum(['edn', 'jsonl']),
  events: count('Lines of the history.'),
  ...outcomes,
  failObserved: count('Failed operations that were taken for an observation of the state.'),
  keys: count('Keys that were judged.'),
  unknownReads: count('Reads answered null whose result was treated as unknown.'),
  notes,
});

const ofModel = record('The judgement of single operations by a model or a guarantee.', {
  history,
  model: text('The model of the objects.'),
  guarantee: text('The guarantee that was checked; linearizability if absent.').exactOptional(),
  ...asked,
  checked: count('Number of operations judged.'),
  summary: historySummary,
  partitions: list(
    'For linearizability: the result for each key.',
    record('The result for a key.', {
      key: json('Absent where there is only one object.').optional(),
      verdict,
      operations: count('Number of its operations.'),
      steps: count('Number of steps of the search.'),
    }),
  ).exactOptional(),
  observed: text('What was observed.').optional(),
  failure: failure
    .extend({
      key: json('The key.').optional(),
      stuckAt: operation
        .describe('The first operation to complete that cannot be explained.')
        .exactOptional(),
      since: count('Position in the history from which the orders are listed.').exactOptional(),
      longestPrefixes: list(
        'The longest orders that explain everything before, one for each state that they lead to.',
        record('An order.', {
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
  others: count('Operations that the checker ignores.'),
  notes,
});

const byChecker = z
  .looseObject({
    history,
    checker: text('Name of the checker.'),
    'valid?': valid,
    ...asked,
    checked: count('Number of operations that the verdict rests on.'),
    failure: failure.nullable().describe('The first violation; null if there is none.'),
    otherFailures: list('Further violations.', failure),
    summary: countingSummary,
  })
  .describe('The result of one of Jepsen’s checkers; further fields are named as in Jepsen.');

const ofTransactions = record('Anomalies of transactions, named as in Elle.', {
  history,
  model: text('list-append or rw-register.'),
  'valid?': valid,
  'anomaly-types': texts(
    'Anomalies that the requested levels forbid, and reasons for an inconclusive verdict.',
  ),
  anomalies: z
    .record(z.string(), z.union([z.literal(true), z.array(z.looseObject({ explanation: z.string() }))]))
    .describe('A few examples by type; true if there are none to show.'),
  not: texts('The weakest isolation levels that cannot hold.'),
  'also-not': texts('The stronger levels, which cannot hold either.'),
  ...asked,
  'consistency-models': texts('The requested isolation levels.'),
  counts: z.record(z.string(), z.number()).describe('Number of anomalies by type.'),
  notSearched: texts('Types of anomalies that were not searched for, as the budget was used up.'),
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
    record('Several answers.', {
      history,
      verdict: verdict.describe('The worst verdict of the answers.'),
      answers: list('Each as it is printed alone, in order.', z.looseObject({ history, verdict })),
    }),
  ])
  .describe('What foretell check prints: one answer, or several.');

export type HistorySummary = TypeOf<typeof historySummary>;
export type CountingSummary = Omit<CheckerOutcome['summary'], 'notes'>;
export type ModelResponse = TypeOf<typeof ofModel>;
export type CheckerOutcome = TypeOf<typeof byChecker>;
export type TransactionsOutcome = TypeOf<typeof ofTransactions>;
export type CheckResult = ModelResponse | CheckerOutcome | TransactionsOutcome;
