/** `no-rows`: an SQL query on the committed data of a real PostgreSQL server must return no rows. */

import { type Duration, formatDuration, type Instant } from '../../../src/model/index.js';
import {
  andThen,
  type BlamedTransaction,
  type Evaluation,
  type Evidence,
  type EvidenceRecord,
  type ExpectationKeyword,
  evaluation,
  fail,
  nothingChecked,
  ok,
  type Read,
  resultOf,
  type Subject,
  wholeGroup,
} from '../../../src/plugin.js';
import { calmAt, formatCount, formatInstant, readWithin } from '../../../src/plugin-private.js';
import { whyNoQuery } from '../postgres/sql.js';
import { postgres } from '../postgres.js';
import { type Gap, type NoRows, queryResults, type Stay, type Watched } from './query-results.js';

const EXAMPLE = 'no-rows(db, "SELECT id FROM accounts WHERE balance < 0")';
const ROWS_SHOWN = 3;
const ROW_LENGTH_MAX = 120;

export const noRows: ExpectationKeyword<NoRows> = {
  name: 'no-rows',
  about:
    'An SQL query on the committed data of a real PostgreSQL server returns no rows, after every transaction and at the end of the run. With `within 2s`, a row may stay in the result for that long after it has appeared or the last fault has ended, whichever is later. Write a double quote within the query twice.',
  example: EXAMPLE,
  groups: 'nodes',
  needsSharedKeys: true,
  hasSecondArgument: true,
  allowsBulkCalls: true,
  read: (subject) =>
    wholeGroup(subject, 'a node group') ??
    andThen(readQuery(subject), (sql) =>
      andThen(readLimit(subject), (within) =>
        ok({ kind: 'no-rows', text: subject.text, group: subject.of, sql, within }),
      ),
    ),
  groupOf: ({ group }) => group,
  misuse: (_, { name, model }) =>
    model === undefined || model.name === postgres.name
      ? undefined
      : {
          keyword: name,
          expected: `a node group with the model ${postgres.name}`,
          hint: `${name} uses the model ${model.name}`,
        },
  evaluate,
  summary: 'checks',
  needs: [queryResults],
  waitsFor: ({ within }) => within,
  // The margin is for delayed messages, which arrive after their fault has ended.
  calmAtEnd: ({ within }) => within && 1.25 * within,
};

function readQuery({ call, text }: Subject): Read<string> {
  const argument = call.args[1];
  const expected = `a query in double quotes, as in ${EXAMPLE}`;
  if (argument?.value.kind !== 'quoted' || argument.name !== undefined || argument.label !== undefined)
    return fail(argument ?? call, expected, text);
  const sql = argument.value.text.replaceAll('""', '"').replace(/[\s;]+$/, '');
  if (sql === '') return fail(argument, expected, 'an empty query');
  const found = whyNoQuery(sql);
  return found === undefined
    ? ok(sql)
    : fail(argument, 'one SELECT that returns the rows that must not exist', found);
}

const readLimit = ({ rest }: Subject): Read<Duration | undefined> =>
  rest.peek().kind === 'end' ? ok(undefined) : readWithin(rest, `${EXAMPLE} within 2s`);

function evaluate({ text, group, within }: NoRows, { record }: Evidence): Evaluation {
  const watched = resultOf(record, queryResults).get(text)!;
  const { checks, commits, unseen, stays, error } = watched;
  // Faults can keep a program from creating its tables.
  const isExcused = error?.isTableMissing && commits === 0 && record.faults.length > 0;
  if (error !== undefined && !isExcused) {
    const mistake = `the query of ${text} has an error: ${error.error}`;
    return evaluation('inconclusive', 'not checked', 0, { reason: mistake, mistake });
  }
  const failure = within === undefined ? returned(watched) : overdue(watched, within, record);
  if (failure !== undefined) return failure;
  if (commits === 0) return nothingChecked(`no program committed a transaction at ${group}`);
  const hidden = within === undefined ? hiddenStates(watched) : hiddenStay(watched, within, record);
  if (hidden !== undefined) return hidden;
  if (checks === 0) return nothingChecked('a table of the query was locked at every check');
  // Such states last for no simulated time, so they cannot exceed a limit.
  if (unseen !== undefined && within === undefined) {
    const states = formatCount(unseen.states, 'committed state');
    const reason = `${states} could not be checked, because a command committed several times without a pause, as a procedure can (first at ${formatInstant(unseen.from)}, on connection ${unseen.connection})`;
    return evaluation('inconclusive', `${states} not checked`, checks, { reason });
  }
  const isUndecided =
    within !== undefined &&
    stays.some(({ hasLeft }) => !hasLeft) &&
    Math.max(stays[0]!.from, calmSince(record)) + within >= record.endedAt;
  if (!isUndecided) return evaluation('pass', formatCount(checks, 'check'), checks, { opensWith: 'checked' });
  const reason = `the query still returns rows, but the run did not continue for ${formatDuration(within)} without faults; increase the duration`;
  return evaluation('inconclusive', 'the run is too short', checks, { reason, idle: 'too short' });
}

function returned({ stays, checks }: Watched): Evaluation | undefined {
  const [first] = stays;
  if (first === undefined) return undefined;
  const reason = `the query returned ${rowsOf(stays)} ${originOf(first)}.`;
  return evaluation('fail', formatCount(stays.length, 'row'), checks, {
    reason,
    at: first.from,
    transaction: blamed(first),
  });
}

function overdue(
  { stays, checks }: Watched,
  within: Duration,
  record: EvidenceRecord,
): Evaluation | undefined {
  const calm = calmSince(record);
  const late = stays.filter(({ from, to }) => to > Math.max(from, calm) + within);
  const [first] = late;
  if (first === undefined) return undefined;
  const due = Math.max(first.from, calm) + within;
  const since = calm > first.from ? 'after the last fault had ended' : 'later';
  const reason = `the query returned ${rowsOf(late.filter(({ from, transaction }) => from === first.from && transaction === first.transaction))} ${originOf(first)}, and still did at ${formatInstant(due)}, ${formatDuration(within)} ${since}.`;
  const observed = `${formatCount(late.length)} of ${formatCount(stays.length, 'row')} stayed too long`;
  return evaluation('fail', observed, checks, { reason, at: due, transaction: blamed(first) });
}

function hiddenStates({ gaps, checks }: Watched): Evaluation | undefined {
  if (gaps.length === 0) return undefined;
  const states = formatCount(gaps.length, 'committed state');
  const reason = `${states} could not be checked, because a lock on a table blocked the query (first at ${formatInstant(gaps[0]!.from)})`;
  return evaluation('inconclusive', `${states} not checked`, checks, { reason });
}

/** A row can have stayed too long within adjacent gaps, or during a known stay and the gaps next to it. */
function hiddenStay(
  { gaps, stays, checks }: Watched,
  within: Duration,
  record: EvidenceRecord,
): Evaluation | undefined {
  const calm = calmSince(record);
  const joined: Gap[] = [];
  for (const gap of gaps) {
    const isAdjacent = gap.why === 'lock' && joined.at(-1)?.to === gap.from;
    joined.push(isAdjacent ? { ...gap, from: joined.pop()!.from } : gap);
  }
  for (const known of [...joined, ...stays]) {
    const near =
      'why' in known ? [known] : joined.filter(({ from, to }) => from <= known.to && to >= known.from);
    if (near.length === 0) continue;
    const { from, to, why } = near[0]!;
    if (Math.max(known.to, near.at(-1)!.to) <= Math.max(Math.min(known.from, from), calm) + within) continue;
    const obstacle =
      why === 'lock'
        ? 'a lock on a table blocked the query'
        : 'the number of checks in a run is limited; shorten the run or raise the limit';
    const reason = `a row may have stayed too long: the result from ${formatInstant(from)} to ${formatInstant(to)} is not known, because ${obstacle}`;
    return evaluation('inconclusive', 'not checked at all times', checks, { reason });
  }
  return undefined;
}

const blamed = ({ transaction, row }: Stay): BlamedTransaction | undefined =>
  transaction && { ...transaction, row };

const calmSince = ({ faults }: EvidenceRecord): Instant =>
  faults.reduce((last, fault) => (fault.notReached ? last : Math.max(last, calmAt(fault))), 0);

const originOf = ({ from, transaction, isByTime }: Stay): string => {
  if (transaction !== undefined)
    return `at ${formatInstant(from)}, after a transaction of connection ${transaction.connection}`;
  return isByTime
    ? `at ${formatInstant(from)}, as time had passed`
    : `at the end of the run (${formatInstant(from)})`;
};

function rowsOf(stays: readonly Stay[]): string {
  const shown = stays
    .slice(0, ROWS_SHOWN)
    .map(({ row }) => (row.length > ROW_LENGTH_MAX ? `${row.slice(0, ROW_LENGTH_MAX)}…` : row))
    .join(', ');
  return stays.length > ROWS_SHOWN ? `${shown} and ${formatCount(stays.length - ROWS_SHOWN)} more` : shown;
}
