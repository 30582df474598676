/** The overview of a run: the answer, the expectations, one line per client group, the cause and the next step. */

import { formatBeside, formatRate, formatRatio, trimZeros } from '../../src/analysis/format.js';
import type { Reason } from '../../src/analysis/results/reason.js';
import type { ExpectationResult, MetricResult, ReportData, Row } from '../../src/analysis/results/result.js';
import { isRowOf } from '../../src/analysis/results/subject.js';
import { greatest, groupedBy } from '../../src/kernel/collect.js';
import { isViolation, leadBound } from '../charts/expectation.js';
import { joinedRange } from '../charts/text.js';
import { caveatText, formatterOf } from '../expectation-reason.js';
import { reasonFact, reasonText, warningTexts } from '../reason-text.js';
import { sqlErrorTexts } from '../sql-error-text.js';
import { steadinessFact, steadinessText } from '../steadiness-text.js';
import { uncontrolledTexts } from '../uncontrolled-text.js';
import { adviceRemarks } from './advice.js';
import { assumedTexts } from './assumed.js';
import { measuredCell } from './metric-cells.js';
import { aside, basisOf, command, type Overview, remark, sentence, worstFirst } from './overview.js';
import type { Cell, Check } from './page.js';
import { type Drawn, questionText, right, table } from './page.js';
import { answerOf, type Judged, violationOf } from './run-answer.js';
import { findingsOf } from './run-findings.js';
import { headroomRemarks } from './sensitivity.js';
import { clientMetric, clientNames } from './stations.js';

export function runOverview(data: ReportData, { charts, system = [] }: Drawn): Overview {
  const { result, detail } = data;
  const { verdict, files } = result;
  const { text: answer, reason, rest = '' } = answerOf(data);
  const { failure } = detail;
  const isWitnessed = verdict === 'fail' && failure !== undefined && failure.operations.length > 0;
  // Omit the context of a missed bound. It lists active faults and leaders, which repeat the cause or are irrelevant.
  const context = (verdict === 'fail' && isViolation(data) && failure?.context) || '';
  // Add the explanation of a lost update, because neither the answer nor the context describes it.
  const lost = failure?.anomaly === 'lost update' ? failure.explanation : '';
  const evidence = isWitnessed && `${lost} ${context}`.trim();
  const isAdvice = verdict === 'inconclusive' && rest !== '';
  const replay = verdict === 'fail' && failure?.replay ? [command('Replay', failure.replay)] : [];
  const shown = result.expectations.flatMap(({ metric }) => (metric?.value == null ? [] : metric.name));
  const next = isAdvice ? [aside('Next', rest)] : adviceRemarks(result);
  const diagram = system.find(({ name }) => name === 'system-graph');
  // Without faults, the critical path is the best explanation of a latency.
  const isOfLatency = result.faults.length === 0 && leadBound(data)?.metric?.unit === 'ms';
  const breakdown = system
    .filter(({ name }) => name === 'critical-path')
    .map((chart) => ({ ...chart, isExplanation: isOfLatency }));
  return {
    topic: result.question || 'Does the design meet its expectations?',
    question: questionText(result, result.settings),
    verdict,
    answer,
    warnings: warningsOf(data, reason),
    assumed: assumedTexts(result.assumed),
    checks: checksOf(data),
    numbers: clientTable(data),
    findings: [
      ...findingsOf(data, isAdvice ? '' : evidence || rest || context),
      ...(result.traffic === undefined ? [] : [remark('Traffic', result.traffic)]),
    ],
    chain: verdict === 'fail' && isViolation(data) ? failure?.chain : undefined,
    steps: [...next, ...replay, ...headroomRemarks(result.sensitivity, shown)],
    basis: basisOf(result),
    rerun: detail.rerun,
    files,
    charts: charts.toSpliced(isOfLatency ? 1 : 2, 0, ...breakdown),
    diagram,
  };
}

/** Warns about problems that no expectation covers, and about metrics that do not describe a steady state. */
function warningsOf({ result }: ReportData, answered: Reason | undefined): Overview['warnings'] {
  const { reasons, steadiness, expectations } = result;
  // If a run fails because a resource is exhausted, a longer run would only refine the numbers.
  const isOverloaded =
    result.verdict === 'fail' && result.system?.timeline.some(({ kind }) => kind === 'full');
  // Latency is beside the point if the file asks only for checks without a metric.
  const isUnasked =
    'slowest' in steadiness &&
    expectations.length > 0 &&
    expectations.every(({ metric }) => metric === undefined);
  const isTooShort = steadiness.kind === 'too short' && !isOverloaded && !isUnasked;
  const warnsOfSteadiness =
    steadiness.kind === 'growing' || (isTooShort && answered?.kind !== 'unclear backlog');
  const repeatsSteadiness = (reason: Reason) =>
    reason.kind === 'growing backlog' ||
    (reason.kind === 'unclear backlog' && (isTooShort || steadiness.kind === 'growing'));
  const others = reasons.filter(
    (reason) => reason !== answered && reason.kind !== 'expectation' && !repeatsSteadiness(reason),
  );
  const shown = result.notRepeated
    ? ' The charts and histories of the report are from the repeated run.'
    : '';
  return [
    ...sqlErrorTexts(result.sqlErrors).map(sentence),
    ...uncontrolledTexts(result.uncontrolled, result.notRepeated).map((text) => text + shown),
    ...others.map((reason) => ({ text: sentence(reasonText(reason)), fact: sentence(reasonFact(reason)) })),
    ...(warnsOfSteadiness
      ? [{ text: sentence(steadinessText(steadiness)), fact: sentence(steadinessFact(steadiness)) }]
      : []),
    ...warningTexts(result).map(sentence),
  ];
}

export function checksOf(data: Judged): Check[] {
  const { expectations, informational } = data.result;
  const { stated = [] } = answerOf(data);
  const required = expectations.map((each) => ({
    verdict: each.verdict,
    text: each.text,
    observed: (each.verdict === 'fail' ? failedText(data, each) : heldText(each)) + caveatText(each),
    ...(stated.some(({ text }) => text === each.text) && { besideAnswer: precisionText(each, data.result) }),
  }));
  const optional = informational.map(({ text, finding, ...seen }): Check => {
    const verdict = finding === 'not checked' ? 'inconclusive' : finding;
    return { verdict, text, observed: heldText({ ...seen, verdict }), isOptional: true };
  });
  return [...worstFirst(required), ...worstFirst(optional)];
}

/** What the line of an expectation adds to an answer that has its value. */
function precisionText(expectation: ExpectationResult, { uncertainty }: Judged['result']): string {
  const { metric, reason } = expectation;
  const isInAnswer = reason?.kind === 'close' || reason?.kind === 'inputs';
  const ends = metric?.value == null || isInAnswer ? [] : [metric.ciLow, metric.ciHigh];
  const [low, high] = ends.map(
    (each) => each !== null && formatBeside(each, metric!.bound, formatterOf(metric!)),
  );
  const interval =
    low && high && low !== high
      ? `95 % interval${uncertainty ? ' over seeds and inputs' : ''}: ${joinedRange(low, high)}`
      : '';
  const { violating } = metric ?? {};
  const often = violating ? `; violated in ${violating.runs} of ${violating.of} runs` : '';
  return (interval + caveatText(expectation) + often).replace(/^[,;]? /, '');
}

type Observation = Pick<ExpectationResult, 'verdict' | 'observed' | 'opensWith'>;

/** A checker reports only how much it has checked, so the text adds what it found. */
function heldText({ verdict, observed, opensWith }: Observation): string {
  if (opensWith !== 'checked') return observed;
  return `${{ pass: 'holds over', fail: 'violated, among', inconclusive: 'undecided after' }[verdict]} ${observed}`;
}

function failedText(data: Judged, expectation: ExpectationResult): string {
  const kind = violationOf(data, expectation);
  if (kind === undefined) return heldText(expectation);
  const { seeds } = data.result;
  return seeds.length === 1 ? kind : `${kind}; fails in ${expectation.seeds.length} of ${seeds.length} runs`;
}

/** Takes the place of a value that the line of an expectation states. */
const statedCell = (fact: string): Cell => ({ text: 'see above', fact });

const isStated = (cell: Cell | string | undefined): boolean => typeof cell === 'object' && 'fact' in cell;

type Cells = (Cell | string)[];

function clientTable({ result: { rows, faults, expectations } }: ReportData): Overview['numbers'] {
  // Sessions that only listen have no operations.
  const clients = clientNames(rows).filter(
    (name) => clientMetric(rows, name, 'availability')?.value !== null,
  );
  if (clients.length === 0) return undefined;
  const hasOutage = faults.length > 0 && clients.some((client) => hasNotableOutage(rows, client));
  const bounded = expectations.flatMap(({ metric }) => metric ?? []);
  const body = clients.flatMap((client) => {
    const of = (metric: string, quantile?: number) => clientMetric(rows, client, metric, quantile);
    const outage = hasOutage ? [outageCell(rows, client, bounded)] : [];
    const whole = [client, ...clientCells(of, bounded), ...outage];
    const regions = regionRows(rows, client, bounded).map((cells) => (hasOutage ? [...cells, ''] : cells));
    return [whole, ...classRows(rows, client, bounded, hasOutage), ...regions];
  });
  const columns = [right('Throughput', 6), right('Success', 9), right('p50', 5), right('p99', 8)];
  const titles = ['Clients', ...columns, ...(hasOutage ? [right('Longest full outage', 7)] : [])];
  const isNew = (_: unknown, i: number) => body.some((cells) => !isStated(cells[i]));
  return {
    table: table(
      titles.filter(isNew),
      body.map((cells) => cells.filter(isNew)),
    ),
    noun: 'client group',
  };
}

/** One row for each class of keys, such as `users.healthy`, unless the client group uses only one. */
function classRows(
  rows: readonly Row[],
  client: string,
  bounded: readonly MetricResult[],
  hasOutage: boolean,
): Cells[] {
  const own = rows.filter(({ of, isKeyClass }) => of === client && isKeyClass);
  const classes = [...groupedBy(own, ({ operation }) => operation)];
  return (classes.length > 1 ? classes : []).map(([name, metrics]) => {
    const of = (metric: string, quantile?: number) =>
      metrics.find((row) => row.metric === metric && row.quantile === quantile);
    return [
      `${client}.${name}`,
      ...clientCells(of, bounded),
      ...(hasOutage ? [hasNotableOutage(rows, client) ? cellOf(of('worst outage')) : 'none'] : []),
    ];
  });
}

function clientCells(
  of: (metric: string, quantile?: number) => Row | undefined,
  bounded: readonly MetricResult[],
): Cells {
  const cell = (row: Row | undefined, text = cellOf(row)) =>
    row !== undefined && bounded.some((metric) => isRowOf(metric, row)) ? statedCell(text) : text;
  const rate = of('throughput');
  return [
    cell(rate, rate?.value == null ? '–' : formatRate(rate.value)),
    cell(of('availability')),
    ...[0.5, 0.99].map((quantile) => cell(of('latency', quantile))),
  ];
}

/** One row for each region of a client group that is in several, such as `users.eu`. */
function regionRows(rows: readonly Row[], client: string, bounded: readonly MetricResult[]): Cells[] {
  const own = rows.filter(({ of }) => of === client);
  const ownBounded = bounded.filter(({ row }) => row.of === client);
  return own.flatMap((errors) => {
    const [, region] = /^(.+)\.errors$/.exec(errors.measured ?? '') ?? [];
    if (region === undefined) return [];
    const success = errors.value === null ? '–' : formatRatio(1 - errors.value);
    const isBounded = ownBounded.some(({ measured }) => measured === `${region}.availability`);
    const latency = (at: number) => {
      const isIt = (key?: Pick<Row, 'measured' | 'quantile'>) =>
        key?.measured === region && key.quantile === at;
      const row = own.find(isIt);
      // A failed operation is recorded as a measurement that never finished.
      const text = cellOf(row?.missing === 'not finished' ? { ...row, missing: 'failed' } : row);
      return ownBounded.some(({ percentile }) => isIt(percentile)) ? statedCell(text) : text;
    };
    return [
      [`${client}.${region}`, '', isBounded ? statedCell(success) : success, latency(0.5), latency(0.99)],
    ];
  });
}

/** If no operation fails, a gap between responses is an outage only if it is this long and twice the median latency. */
const OUTAGE_MS_MIN = 100;

function hasNotableOutage(rows: readonly Row[], client: string): boolean {
  const of = (metric: string, quantile?: number) => clientMetric(rows, client, metric, quantile)?.value;
  // A few slow queries have no median.
  const latency = of('latency', 0.5) ?? of('latency mean') ?? of('latency max') ?? 0;
  const usual = (of('availability') ?? 0) < 1 ? 0 : Math.max(OUTAGE_MS_MIN, 2 * latency);
  return (worstOutage(rows, client)?.value ?? 0) > usual;
}

/** The outage of all operations, or of an operation or a class of keys that often failed, such as writes during a failover. */
function worstOutage(rows: readonly Row[], client: string): Row | undefined {
  const own = rows.filter(({ of }) => of === client);
  const failing = own.filter(
    ({ metric, value }) => metric === 'availability' && value !== null && value < AVAILABLE,
  );
  const all = clientMetric(rows, client, 'worst outage');
  const ofOne = own.filter(
    ({ metric, operation }) =>
      metric === 'worst outage' && failing.some((each) => each.operation === operation),
  );
  const worst = greatest(ofOne, ({ value }) => value ?? 0);
  return (worst?.value ?? 0) > Math.max(OUTAGE_MS_MIN, 2 * (all?.value ?? 0)) ? worst : all;
}

/**
 * At this availability or above, gaps between an operation's successes are mostly gaps between arrivals, not outages.
 */
const AVAILABLE = 0.99;

/** A recovery time also covers partial outages, so a shorter full outage beside it would read as a contradiction. */
function outageCell(rows: readonly Row[], client: string, bounded: readonly MetricResult[]): Cell | string {
  const row = worstOutage(rows, client);
  const part = row === undefined || row.operation === 'all' ? '' : ` (${row.operation})`;
  const text = hasNotableOutage(rows, client) ? cellOf(row) + part : 'none';
  return bounded.some(({ isRecovery, row }) => isRecovery && row.of === client) ? statedCell(text) : text;
}

/** Formats a value, or the reason why it is missing, without abbreviations that need a legend. */
function cellOf(row: Row | undefined): string {
  if (row?.quantile !== undefined && (row.missing === 'failed' || row.missing === 'timeout'))
    return `> ${trimZeros(formatRatio(1 - row.quantile))} failed`;
  return (row?.missing && MISSING[row.missing]) ?? measuredCell(row).text;
}

const MISSING: Partial<Record<NonNullable<Row['missing']>, string>> = {
  'too few': 'too few samples',
  'too short': 'run too short',
  growing: 'keeps growing',
};
