/**
 * Error messages of failing tests, in lines of at most 80 columns.
 *
 * A message states the cause, lists the operations and faults involved, and ends with the command that reproduces it.
 */

import { operationText, processName, seconds } from '../../../reports/charts/text.js';
import { lateFailureText } from '../../../reports/follow-up-text.js';
import { wrap } from '../../../reports/pages/terminal-text.js';
import { reasonText } from '../../../reports/reason-text.js';
import { uncontrolledTexts } from '../../../reports/uncontrolled-text.js';
import { formatCount } from '../../analysis/format.js';
import type { OperationRow } from '../../analysis/results/result.js';
import type { FaultRecord, RunRecord } from '../../analysis/run-record.js';
import { failureOf, type OverallResult } from '../../experiment/explain/detail/failure.js';
import { operationRows } from '../../experiment/explain/detail/operations.js';
import { repeatCase } from '../../experiment/hunt/repeat.js';
import { runCommand } from '../../experiment/run/seeds.js';
import { firstFew } from '../../kernel/text.js';
import { isCorrectness, isStatistical } from '../../scenario/expectations/bounded.js';
import { isMetric } from '../../scenario/expectations/index.js';
import { pasteable } from '../files/pasteable.js';
import type { EvaluatedExpectation } from './evaluate.js';
import type { Decided } from './verdict.js';

export const WIDTH = 80;
const INDENT = '  ';
/** The maximum number of events listed in an error message. */
const EVENTS_MAX = 16;
const NODES_MAX = 4;

/** Joins paragraphs and blocks of lines. */
const compose = (parts: readonly (readonly string[])[]): string =>
  pasteable(
    parts
      .filter((part) => part.length > 0)
      .map((part) => part.join('\n'))
      .join('\n\n'),
  );

/** Wraps a text; continuation lines are indented by `hanging`. */
function lines(text: string, indent = INDENT, hanging = indent): readonly string[] {
  const [first = '', ...rest] = wrap(text, WIDTH - Math.max(indent.length, hanging.length));
  return text === '' ? [] : [indent + first, ...rest.map((line) => hanging + line)];
}

/** Explains why an expectation does not hold, or could not be checked. */
export function explain(evaluated: EvaluatedExpectation): string {
  const last = reproduceLines(evaluated);
  const { expectation, finding, observed, reason, run, evaluation } = evaluated;
  const { text } = expectation;
  const when = lines(evaluated.when ? `When: ${evaluated.when}.` : '');
  if (finding === 'undecided')
    return compose([lines(`${text} could not be checked`, ''), lines(reason ?? observed), when, last]);
  const timeline = isMetric(expectation) ? undefined : timelineOf(evaluated);
  const many =
    evaluated.runs.length > 1 && !isStatistical(expectation)
      ? ` (${observed}; this is seed ${run.record.seed})`
      : '';
  const title = `${timeline?.title.replace(text, `${text} does not hold`) ?? `${text} does not hold`}${many}`;
  const cause = timeline?.explanation ?? reason ?? observed;
  return compose([
    lines(title, ''),
    lines(cause),
    when,
    lines(timeline?.context ?? ''),
    eventLines(run.record, evaluation.window),
    last,
  ]);
}

/** Explains the reasons for a verdict other than expectations. The text is empty if there are none. */
export function explainOthers({ decision: { reasons, followUp }, shown }: Decided): string {
  const texts = reasons.flatMap((reason) => (reason.kind === 'expectation' ? [] : reasonText(reason)));
  if (texts.length === 0) return '';
  const { file, settings = [], record } = shown[0]!;
  const when = lateFailureText(followUp);
  return compose([
    ...texts.map((text) => lines(text, '')),
    lines(when ? `When: ${when}.` : ''),
    file ? [`${INDENT}Reproduce: ${runCommand(file, record.seed, shown.length, { settings })}`] : [],
  ]);
}

/** Explains that an expectation holds although `.not` was used. */
export const explainHolds = (evaluated: EvaluatedExpectation): string =>
  compose([
    lines(`${evaluated.expectation.text} holds, but was expected to fail`, ''),
    lines(`Observed: ${evaluated.observed}.`),
    reproduceLines(evaluated),
  ]);

function timelineOf({ expectation, run, evaluation }: EvaluatedExpectation) {
  const { scenario, record } = run;
  const { checked, observed } = evaluation;
  return failureOf({ ...scenario, expect: [expectation] }, record, {
    evaluations: [evaluation],
    informational: [],
    result: failedRun([{ text: expectation.text, verdict: 'fail', checked, observed, seeds: [] }]),
    replay: '',
  });
}

/** The result of one run that fails these expectations. */
const failedRun = (expectations: OverallResult['expectations']): OverallResult => ({
  verdict: 'fail',
  reasons: [],
  steadiness: { kind: 'steady' },
  expectations,
});

/** Lists the operations involved in a failure and the faults that were active meanwhile, sorted by time. */
function eventLines(
  record: RunRecord,
  window: EvaluatedExpectation['evaluation']['window'],
): readonly string[] {
  if (window.length === 0) return [];
  const rows = operationRows(record, window, Infinity).rows.filter(({ failing }) => failing);
  const from = Math.min(...rows.map(({ from_s }) => from_s));
  const to = Math.max(...rows.map(({ to_s }) => to_s));
  const active = record.faults.filter((fault) => fault.from / 1e9 <= to && fault.to / 1e9 >= from);
  const hasOutcome = (row: OperationRow) => row.outcome !== 'info';
  // If there are too many, prefer the last completed operations, because they are most likely the inconsistent ones.
  const byWeight = [
    ...rows.filter(hasOutcome).reverse(),
    ...active,
    ...rows.filter((row) => !hasOutcome(row)).reverse(),
  ];
  const events = byWeight
    .slice(0, EVENTS_MAX)
    .map((each) =>
      'text' in each
        ? { at: each.from / 1e9, text: faultLine(each) }
        : { at: each.from_s, text: operationLine(each) },
    )
    .sort((a, b) => a.at - b.at);
  const left = byWeight.length - events.length;
  const width = Math.max(...events.map(({ at }) => seconds(at, 4).length));
  return [
    ...events.flatMap(({ at, text }) =>
      lines(text, `${INDENT}${seconds(at, 4).padStart(width)}  `, ' '.repeat(width + 6)),
    ),
    ...(left > 0 ? [`${INDENT}and ${formatCount(left)} more`] : []),
  ];
}

function operationLine(row: OperationRow): string {
  const by = row.node === null ? '' : `, served by ${row.node}`;
  const end = row.outcome === 'info' ? '' : `, until ${seconds(row.to_s, 4)}${by}`;
  return `${processName(row)}: ${operationText(row)}${end}`;
}

function faultLine({ text, nodes, affected, unit }: FaultRecord): string {
  const named = firstFew(nodes, NODES_MAX);
  const counted = `${formatCount(affected)} ${unit}`;
  // The number of nodes is omitted if they are named.
  if (nodes.length === 0) return `fault: ${text} (${counted})`;
  return `fault: ${text} (hit ${named}${unit.startsWith('nodes') ? '' : `, ${counted}`})`;
}

/** The command that reproduces the failure. It is not wrapped, so that it can be copied. */
function reproduceLines({
  expectation,
  runs,
  run,
  finding,
  evaluation,
}: EvaluatedExpectation): readonly string[] {
  const { file, settings = [], record, scenario, models } = run;
  const { reason, observed } = evaluation;
  const first = { signature: expectation.text, explanation: reason ?? observed, digest: record.digest };
  const isCase = finding === 'broken' && isCorrectness(expectation) && expectation.kind !== 'invariant';
  const notRepeated = isCase
    ? repeatCase({ ...scenario, seed: record.seed, expect: [expectation] }, models, first)
    : undefined;
  const doubts = uncontrolledTexts(record.uncontrolled, notRepeated).flatMap((text) => lines(text));
  if (notRepeated !== undefined) return doubts;
  // Metrics are computed over all runs, so all of them must be repeated.
  const [seed, count] = isMetric(expectation) ? [runs[0]!.record.seed, runs.length] : [record.seed, 1];
  const command = file && runCommand(file, seed, count, { settings });
  return [...doubts, command === undefined ? `${INDENT}Seed ${seed}.` : `${INDENT}Reproduce: ${command}`];
}
