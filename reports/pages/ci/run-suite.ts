/** Builds the CI report of `foretell run`, with one check per expectation, one per fault, and one for other errors. */
import { formatCount } from '../../../src/analysis/format.js';
import type {
  ExpectationResult,
  FaultResult,
  ReportData,
  RunDetail,
} from '../../../src/analysis/results/result.js';
import { expectationReasonText } from '../../expectation-reason.js';
import { lateFailureText } from '../../follow-up-text.js';
import { reasonText } from '../../reason-text.js';
import { seedList } from '../hunt-text.js';
import { type Check, lineOf, type Problem, remedyLines, type Suite, withVerdict } from './suite.js';

/** The parts of the report's data that are used. */
export type ReportedRun = Pick<ReportData, 'result'> & {
  readonly detail: Pick<RunDetail, 'rerun' | 'failure' | 'violated'>;
};

/** @param source text of the scenario file, to find line numbers */
export function suiteOfRun(file: string, { result, detail }: ReportedRun, source?: string): Suite {
  const { scenario, version, seeds, digest, expectations, faults, reasons, verdict } = result;
  const late = lateFailureText(result.followUp);
  const problem = (title: string, found: Pick<Problem, 'verdict' | 'message' | 'timeline'>): Problem => ({
    ...found,
    message: late ? `${found.message.replace(/\.$/, '')}; ${late}` : found.message,
    timeline: [
      ...found.timeline,
      ...(late ? [`When: ${late}`] : []),
      ...(found.verdict === 'fail' ? remedyLines(result) : []),
    ],
    title,
    replay: verdict === 'fail' ? detail.failure?.replay : undefined,
    file,
    line: lineOf(source, title),
  });
  const { failure } = detail;
  const others = reasons.filter(({ kind }) => kind !== 'expectation' && kind !== 'idle fault');
  const checks: Check[] = [
    ...expectations.map((each) => ({
      name: each.text,
      problems: ofExpectation(each, detail).map((found) => problem(each.text, found)),
    })),
    ...faults.map((each) => ({
      name: `fault: ${each.text}`,
      problems: ofFault(each).map((found) => problem(each.text, found)),
    })),
    {
      name: 'all runs finish without other errors',
      problems: others.map((reason) =>
        problem('foretell', {
          verdict: verdict === 'fail' ? 'fail' : 'inconclusive',
          message: reasonText(reason),
          timeline: [reasonText(reason), ...timelineOf(failure?.reason === reason ? failure : undefined)],
        }),
      ),
    },
  ];
  const failed = checks.filter(({ problems }) => problems.length > 0).length;
  const totals = `${formatCount(seeds.length, 'run')}, ${failed === 0 ? 'all' : formatCount(checks.length - failed)} of ${formatCount(checks.length, 'check')} passed`;
  const suite = {
    file,
    title: scenario,
    totals,
    checks,
    warnings: [],
    properties: [
      ['seeds', seeds.length === 1 ? seeds[0]! : `${seeds[0] ?? ''} to ${seeds.at(-1) ?? ''}`],
      ['digest', digest],
      ['foretell', version],
      ['rerun', detail.rerun],
    ],
    rerun: detail.rerun,
    details: [],
  } as const;
  return withVerdict(suite, verdict, reasons.map(reasonText));
}

type Found = Pick<Problem, 'verdict' | 'message' | 'timeline'>;

function ofExpectation(expectation: ExpectationResult, detail: ReportedRun['detail']): readonly Found[] {
  const { text, verdict, seeds } = expectation;
  if (verdict === 'pass') return [];
  const message = expectationReasonText(expectation);
  const where =
    seeds.length === 0
      ? []
      : [`Did not pass in ${formatCount(seeds.length, 'run')}: seed ${seedList(seeds)}`];
  const failure = [detail.failure, ...(detail.violated ?? [])].find((each) => each?.expectation === text);
  return [{ verdict, message, timeline: [`${text}: ${message}`, ...where, ...timelineOf(failure)] }];
}

const timelineOf = (failure: RunDetail['failure']): readonly string[] =>
  failure === undefined ? [] : [failure.explanation, failure.context].filter((text) => text !== '');

function ofFault({ text, idleSeeds, unit }: FaultResult): readonly Found[] {
  if (idleSeeds.length === 0) return [];
  const message = `affected nothing in ${formatCount(idleSeeds.length, 'run')}`;
  const timeline = [`${text}: no ${unit}`, `The fault affected nothing with seed ${seedList(idleSeeds)}`];
  return [{ verdict: 'fail', message, timeline }];
}
