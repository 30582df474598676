/** Writes the answer of a run: one sentence that says what was found, with the numbers. */

import { formatBeside, formatCount, withLowerBound } from '../../src/analysis/format.js';
import type { Reason } from '../../src/analysis/results/reason.js';
import type {
  ExpectationResult,
  MetricResult,
  ReportData,
  Result,
} from '../../src/analysis/results/result.js';
import { IN_MOST_RUNS, inReportOrder, isViolated } from '../../src/analysis/results/subject.js';
import { listed } from '../charts/text.js';
import { boundText, expectationReasonText, formatterOf, variesByRun } from '../expectation-reason.js';
import { reasonText } from '../reason-text.js';
import { measuredCell } from './metric-cells.js';
import { sentence } from './overview.js';
import { clientMetric, clientNames } from './stations.js';

/** The number of results that the answer of a passing run names. */
const CLAUSES_MAX = 2;

const VERBS = {
  pass: ['passes', 'pass'],
  fail: ['fails', 'fail'],
  inconclusive: ['is inconclusive', 'are inconclusive'],
};

/** A result, with the details of its failure if they are known yet. */
export interface Judged {
  readonly result: Result;
  readonly detail: Partial<Pick<ReportData['detail'], 'failure'>>;
}

export interface Answer {
  readonly text: string;
  /** The reason for the verdict that the answer states, if any. */
  readonly reason?: Reason;
  /** Set if the answer is about expectations, which a screen lists anyway: how many have the verdict. */
  readonly brief?: string | undefined;
  /** What the answer then says beyond the line of its expectation. */
  readonly explanation?: string;
  /** The part of that reason that has no room in the answer. */
  readonly rest?: string;
}

export function answerOf(data: Judged): Answer {
  const { verdict, expectations } = data.result;
  const { length } = expectations.filter((each) => each.verdict === verdict);
  const brief =
    length === 0
      ? undefined
      : `${length} of ${formatCount(expectations.length, 'expectation')} ${VERBS[verdict][Number(length > 1)]}.`;
  if (verdict === 'pass') return { text: sentence(passed(data.result)), brief };
  const reason = leadingReason(data);
  if (reason === undefined) return { text: sentence(`the verdict is ${verdict}`) };
  const subject = reason.kind === 'expectation' ? reason.expectation : undefined;
  const { head, rest } = split(subject === undefined ? reasonText(reason) : expectationReasonText(subject));
  if (subject === undefined) return { text: sentence(head), reason, rest };
  const isInLine =
    head.endsWith(subject.observed) || ['timeout', 'failed'].includes(subject.metric?.missing ?? '');
  const explanation = isInLine ? '' : sentence(head);
  // A reason that counts runs begins with the verdict.
  const lead = (verb: string) =>
    subject.reason?.kind === 'runs' ? subject.text : `${subject.text} ${verb}:`;
  if (verdict === 'inconclusive')
    return { text: sentence(`${lead('is inconclusive')} ${head}`), reason, brief, explanation, rest };
  const { metric, text, checked } = subject;
  if (metric?.isOfPeriod && isViolated(metric))
    return { text: `${text} fails: ${subject.observed}.`, reason, brief };
  if (metric !== undefined && isViolated(metric)) {
    const side = metric.value! > metric.bound ? 'above' : 'below';
    return { text: `${valueText(metric)}, ${side} its bound of ${boundText(metric)}.`, reason, brief };
  }
  const kind = violationOf(data, subject);
  const often =
    subject.seeds.length === 0 || data.result.seeds.length === 1
      ? ''
      : ` in ${subject.seeds.length} of ${formatCount(data.result.seeds.length, 'run')}`;
  if (kind !== undefined)
    return {
      text: `${text} fails${often}: there is ${kind} among ${formatCount(checked, 'operation')}.`,
      reason,
      brief,
    };
  return { text: sentence(`${lead('fails')} ${head}`), reason, brief, explanation, rest };
}

/** Prefers the failure that the report explains in detail, unless the first reason is an exception. */
function leadingReason({ result: { verdict, reasons }, detail: { failure } }: Judged): Reason | undefined {
  const [first] = reasons;
  if (verdict !== 'fail' || first?.kind !== 'expectation') return first;
  const isShown = (each: Reason) =>
    each.kind === 'expectation' && each.expectation.text === failure?.expectation;
  return reasons.find(isShown) ?? first;
}

/** The kind of violation that the report's failure names, such as `a stale read`. */
export function violationOf(
  { detail: { failure } }: Judged,
  { text }: ExpectationResult,
): string | undefined {
  if (failure?.expectation !== text || failure.operations.length === 0) return undefined;
  return failure.anomaly && `a ${failure.anomaly}`;
}

/** Splits a text after its first sentence. */
function split(text: string): { readonly head: string; readonly rest: string } {
  const [head = '', ...others] = text.split(/(?<=\.) (?=[A-Z])/);
  return { head, rest: others.join(' ') };
}

const valueText = (metric: MetricResult): string =>
  `${metric.name} is ${withLowerBound(formatBeside(metric.value!, metric.bound, formatterOf(metric)), metric)}${variesByRun(metric) ? (isViolated(metric) ? ' or worse in 1 run of 10' : ` ${IN_MOST_RUNS}`) : ''}${metric.resource ? ` of the ${metric.resource}` : ''}${metric.window && (metric.ciLow === null || isViolated(metric)) ? `${metric.ciLow === null ? '' : ', typically'} ${metric.window.text}` : ''}`;

/** The answer of a passing run names the first expectation and the tightest bound. */
function namedIn({ expectations }: Result): ExpectationResult[] {
  const named = inReportOrder(expectations);
  const byMetric = new Map(named.toReversed().map((each) => [each.metric?.name ?? each.text, each]));
  return named.filter((each) => byMetric.get(each.metric?.name ?? each.text) === each).slice(0, CLAUSES_MAX);
}

function passed(result: Result): string {
  const { expectations, informational } = result;
  const clauses = namedIn(result).map(({ metric, text, observed, brief = observed, opensWith }) =>
    metric?.value == null || metric.isOfPeriod
      ? `${text} holds${opensWith === undefined ? ':' : ' over'} ${brief}`
      : `${valueText(metric)} (bound: ${boundText(metric)})`,
  );
  const violated = informational.filter(({ finding }) => finding === 'fail').map(({ text }) => text);
  const but = violated.length === 0 ? '' : `; not required, but violated: ${listed(violated, CLAUSES_MAX)}`;
  const { length } = expectations;
  if (length === 0) return `no expectation is stated${result.errorBudgets ? '' : clientText(result)}${but}`;
  const lead =
    length === 1 ? '' : length === 2 ? 'Both expectations pass: ' : `All ${length} expectations pass: `;
  return `${lead}${clauses.join(', and ')}${but}`;
}

function clientText({ rows }: Result): string {
  const [client] = clientNames(rows);
  if (client === undefined) return ', and nothing failed';
  const text = (metric: string, quantile?: number) =>
    measuredCell(clientMetric(rows, client, metric, quantile)).text;
  const p99 = text('latency', 0.99);
  // If more than 1 % of the operations failed, there is no p99.
  const latency = Number.isFinite(clientMetric(rows, client, 'latency', 0.99)?.value)
    ? ` and p99 latency is ${p99}`
    : '';
  return `; for ${client}, availability is ${text('availability')}${latency}`;
}
