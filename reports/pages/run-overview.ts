/** The overview of a run: the answer, the expectations, the table of phases, the cause and the next step. */

import { formatBeside, withLowerBound } from '../../src/analysis/format.js';
import { STEPS_MAX } from '../../src/analysis/results/chain-limits.js';
import type { Reason } from '../../src/analysis/results/reason.js';
import type { ExpectationResult, ReportData } from '../../src/analysis/results/result.js';
import { IN_MOST_RUNS } from '../../src/analysis/results/subject.js';
import { leadBudget } from '../charts/error-budget.js';
import { isViolation, leadBound } from '../charts/expectation.js';
import { isOfDiagram } from '../charts/system.js';
import { joinedRange } from '../charts/text.js';
import { causeText, caveatText, formatterOf, laterText, variesByRun } from '../expectation-reason.js';
import { cellText, lateFailureText, notReachedText, periodText, rareTexts } from '../follow-up-text.js';
import { reasonFact, reasonText, warningTexts } from '../reason-text.js';
import { sqlErrorTexts } from '../sql-error-text.js';
import { steadinessText } from '../steadiness-text.js';
import { uncontrolledTexts } from '../uncontrolled-text.js';
import { adviceRemarks } from './advice.js';
import { assumedTexts } from './assumed.js';
import { budgetTable, neverRecoversTexts } from './error-budget.js';
import { aside, basisOf, command, type Overview, remark, sentence, worstFirst } from './overview.js';
import { type Check, type Drawn, questionText } from './page.js';
import { phaseTable } from './phase-table.js';
import { answerOf, type Judged, violationOf } from './run-answer.js';
import { findingsOf } from './run-findings.js';
import { headroomRemarks } from './sensitivity.js';

/** The part of the overview that needs no details of a run. */
export function verdictOverview(data: Judged): Overview {
  const { result } = data;
  const { text, brief } = answerOf(data);
  return {
    topic: result.question || 'Does the design meet its expectations?',
    question: questionText(result, result.settings),
    verdict: result.verdict,
    answer: text,
    briefAnswer: brief,
    warnings: [],
    checks: checksOf(data),
    findings: [],
    steps: [],
    basis: [
      basisOf(result),
      result.errorBudgets
        ? 'each simulates the steady state, and every cause once'
        : result.period && periodText(result.period, result.followUp),
      cellText([result.period]),
    ]
      .filter(Boolean)
      .join('; '),
    rerun: '',
    files: result.files,
  };
}

export function runOverview(data: ReportData, { charts, system = [] }: Drawn): Overview {
  const { result, detail } = data;
  const { verdict, phases } = result;
  const isViolated = verdict === 'fail' && isViolation(data);
  const { reason, explanation = '', rest = '' } = answerOf(data);
  const { failure } = detail;
  const budget = leadBudget(result);
  const late = lateFailureText(result.followUp);
  const isWitnessed = verdict === 'fail' && failure !== undefined && failure.operations.length > 0;
  // Omit the context of a missed bound. It lists active faults and leaders, which repeat the cause or are irrelevant.
  const context = (isViolated && failure?.context) || '';
  // Add the explanation of a lost update, because neither the answer nor the context describes it.
  const lost = failure?.anomaly === 'lost update' ? failure.explanation : '';
  // The answer to a bound has only its value.
  const ofBound =
    verdict === 'fail' && failure?.steps && explanation + rest + (failure.chain ? '' : context) === ''
      ? failure.explanation
      : '';
  const evidence = isWitnessed ? `${lost} ${context}`.trim() : ofBound;
  const isAdvice = verdict === 'inconclusive' && rest !== '';
  const replay = verdict === 'fail' && failure?.replay ? [command('Replay', failure.replay)] : [];
  const shown = result.expectations.flatMap(({ metric }) => (metric?.value == null ? [] : metric.name));
  const next = isAdvice ? [aside('Next', rest)] : adviceRemarks(result);
  const diagram = system.filter(({ name }) => isOfDiagram(name));
  // Without faults, the critical path is the best explanation of a latency.
  const isOfLatency = result.faults.length === 0 && leadBound(data)?.metric?.unit === 'ms';
  const breakdown = system
    .filter(({ name }) => name === 'critical-path')
    .map((chart) => ({ ...chart, isExplanation: isOfLatency }));
  return {
    ...verdictOverview(data),
    warnings: warningsOf(data, reason),
    assumed: assumedTexts(result.assumed),
    numbers: budget
      ? { table: budgetTable(budget), noun: 'cause' }
      : phases && phaseTable(phases, isViolated),
    findings: [
      ...(late ? [{ ...remark('When', late), rank: -1 }] : []),
      ...rareTexts(result.followUp).map((text) => remark('Rare', text)),
      ...findingsOf(data, `${explanation} ${isAdvice ? '' : evidence || rest || context}`.trim()),
      ...(result.traffic === undefined ? [] : [remark('Traffic', result.traffic)]),
    ],
    chain: isViolated ? failure?.chain : undefined,
    isOfLargeRun: detail.operations.length > STEPS_MAX,
    steps: [...next, ...replay, ...headroomRemarks(result.sensitivity, shown)],
    rerun: detail.rerun,
    charts: charts.toSpliced(isOfLatency ? 1 : 2, 0, ...breakdown),
    diagram,
  };
}

/** Warns about problems that no expectation covers, and about metrics that do not describe a steady state. */
function warningsOf({ result }: ReportData, answered: Reason | undefined): Overview['warnings'] {
  const { reasons, steadiness, expectations } = result;

  // With expectations, the line of each bound says whether the runs were too short for it.
  const isTooShort = steadiness.kind === 'too short' && expectations.length === 0;
  const others = reasons.filter((reason) => reason !== answered && reason.kind !== 'expectation');
  const shown = result.notRepeated
    ? ' The charts and histories of the report are from the repeated run.'
    : '';
  return [
    ...neverRecoversTexts(result),
    ...sqlErrorTexts(result.sqlErrors).map(sentence),
    ...uncontrolledTexts(result.uncontrolled, result.notRepeated).map((text) => text + shown),
    ...others.map((reason) => ({ text: sentence(reasonText(reason)), fact: sentence(reasonFact(reason)) })),
    ...[isTooShort && steadinessText(steadiness), notReachedText(result.followUp)].flatMap((text) =>
      text ? sentence(text) : [],
    ),
    ...warningTexts(result).map(sentence),
  ];
}

export function checksOf(data: Judged): Check[] {
  const { expectations, informational } = data.result;

  const { reason } = answerOf(data);
  const lead = expectations.find(
    ({ text }) => reason?.kind === 'expectation' && reason.expectation.text === text,
  );
  const required = expectations.map((each) => ({
    verdict: each.verdict,
    ...(each.isCutShort && { isCutShort: each.isCutShort }),
    text: each.text,
    observed:
      (each.verdict === 'fail' ? failedText(data, each) : heldText(each)) +
      caveatText(each) +
      laterText(each, data.result.followUp),
    // A bound without a value says why, unless the evidence does.
    ...(each !== lead && each.metric && each.opensWith === 'runs' && { besideAnswer: causeText(each) }),
    ...intervalOf(each, laterText(each, data.result.followUp)),
  }));
  const optional = informational.map(({ text, finding, ...seen }): Check => {
    const verdict = finding === 'not checked' ? 'inconclusive' : finding;
    return { verdict, text, observed: heldText({ ...seen, verdict }), isOptional: true };
  });
  return [...worstFirst(required), ...worstFirst(optional)];
}

/** The value of a bound with its 95 % interval, if it has both. */
function intervalOf(expectation: ExpectationResult, later: string): Pick<Check, 'besideAnswer'> {
  const { metric } = expectation;
  if (metric?.value == null || metric.ciLow === null || metric.ciHigh === null || metric.isOfPeriod)
    return {};
  const { value, ciLow, ciHigh, bound, resource, violating } = metric;
  const format = (each: number) => formatBeside(each, bound, formatterOf(metric));
  if (expectation.undetectedShare !== undefined)
    return { besideAnswer: format(value) + caveatText(expectation) + later };
  const parts = [
    withLowerBound(format(value), metric),
    resource && ` of the ${resource}`,
    // The true value may lie far above the interval of a lower limit.
    !metric.isLowerBound &&
      format(ciLow) !== format(ciHigh) &&
      ` (${joinedRange(format(ciLow), format(ciHigh))})`,
    variesByRun(metric) && expectation.verdict !== 'fail' && ` ${IN_MOST_RUNS}`,
    expectation.reason?.kind === 'backlog' && ' so far, and growing without bound',
    caveatText(expectation) + later,
    violating && `; violated in ${violating.runs} of ${violating.of} runs`,
  ];
  return { besideAnswer: parts.filter(Boolean).join('') };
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
