/** The overview of a hunt: what failed and how to replay it, or how much was searched and what was never reached. */

import { formatCount } from '../../src/analysis/format.js';
import { indirectText } from '../../src/analysis/results/cause.js';
import type { FailureGroup, HuntResult } from '../../src/analysis/results/hunt.js';
import { findings, huntCharts } from '../charts/index.js';
import { capital, listed } from '../charts/text.js';
import { huntReasonText } from '../reason-text.js';
import { adviceRemarks, causeRemarks } from './advice.js';
import { searchRemarks } from './hunt-search.js';
import {
  conditionsOriginText,
  howOften,
  isFailureOf,
  NEEDS_NOTHING,
  networkTexts,
  progressText,
  regressionsText,
  scopeText,
  seedsText,
  settingsTexts,
  shrunkText,
  testsPrograms,
  totalsText,
  unchecked,
  warningsOf,
} from './hunt-text.js';
import { furtherRemarks, lostMemoryRemarks, untestedRemarks } from './hunt-untested.js';
import { command, firstSentences, type Overview, remark, sentence, stopped } from './overview.js';
import type { Check, Remark } from './page.js';
import { questionText } from './page.js';

const FAULTS_MAX = 4;
const SETTINGS_MAX = 4;

export function huntOverview(result: HuntResult): Overview {
  const { verdict, failures, regressions, reasons, seeds, digest, rerun, files } = result;
  const [first] = failures;
  const past = regressionsText(result);
  // Failures and inconclusive runs have their own lines.
  const others = reasons.filter(({ kind }) => kind !== 'failure' && kind !== 'unchecked').map(huntReasonText);
  const remedies = adviceRemarks(result);
  const assumptions = lostMemoryRemarks(first?.minimal);
  const advice = result.advice?.length ? [...remedies, ...assumptions] : [...assumptions, ...remedies];
  return {
    topic: 'Is the design correct under random faults?',
    question: questionText(result),
    verdict,
    answer: first === undefined ? totalText(result) : failureText(first, result),
    warnings: [
      ...unchecked(result).map(
        (each) => `${formatCount(each.seeds.length, 'run')} inconclusive: ${each.why}`,
      ),
      ...warningsOf(result, true),
    ].map(sentence),
    checks: checksOf(result),
    findings: [
      ...(first === undefined ? [] : explained(first)),
      ...causeRemarks(result).map((each) => ({ ...each, label: 'Weak point' })),
      ...others.map((text) => remark('Reason', text)),
      ...(first === undefined ? loadRemarks(result) : []),
      ...(first === undefined ? searchRemarks(result.exhaustive) : []),
      ...(verdict === 'pass' ? untestedRemarks(result) : []),
      ...(past === undefined || regressions.some((each) => each.verdict !== 'pass')
        ? []
        : [remark('Regressions', past)]),
      ...(first === undefined && result.activity.periods > 0
        ? [remark('Progress', progressText(result))]
        : []),
      ...(first === undefined && !testsPrograms(result) ? coverageRemarks(result) : []),
    ],
    chain: first?.minimal?.chain,
    // The chart of the coverage says nothing about a failure, so the steps take its place.
    ...(first?.minimal?.chain.length ? { charts: [] } : {}),
    steps: [
      ...(first?.minimal ? [command('Replay', first.minimal.replay)] : []),
      ...regressions.flatMap(({ recurrence }) =>
        recurrence?.replay ? command('Replay', recurrence.replay) : [],
      ),
      ...advice,
      ...furtherRemarks(result),
    ],
    basis:
      seeds.requested === 0
        ? 'an exhaustive search'
        : `${seedsText(result)} starting at ${seeds.first}, digest ${digest}`,
    rerun,
    files,
  };
}

function loadRemarks({ fileOperations, operations, seeds }: HuntResult): Remark[] {
  if (fileOperations === undefined || seeds.done === 0) return [];
  const about = (count: number) => formatCount(Number(count.toPrecision(2)));
  const text = `A run of the file has about ${about(fileOperations)} operations. The cases had ${about(Math.round(operations / seeds.done))} on average, because most were shorter or had a lower rate. With --set hunt.workload=as-is, every case has the file's clients and duration.`;
  return [remark('Load', text)];
}

function coverageRemarks(result: HuntResult): Remark[] {
  const origin = conditionsOriginText(result);
  if (origin === undefined) return [];
  return findings(huntCharts, result).map((text) => remark('Coverage', `${stopped(text)} ${origin}`));
}

function totalText(result: HuntResult): string {
  if (result.seeds.requested === 0)
    return result.verdict === 'pass'
      ? `The exhaustive search found no failure${scopeText(result)}.`
      : 'The exhaustive search could not check everything.';
  if (result.verdict === 'pass')
    return `The hunt found no failure in ${seedsText(result)} with ${formatCount(result.operations, 'operation')}${scopeText(result)}.`;
  const [first] = result.inconclusive;
  const isAll = first !== undefined && result.inconclusive.length === result.seeds.done;
  if (isAll) return `No run could be checked: ${stopped(first.why)}`;
  const broken = result.activity.successes?.find(({ count }) => count === 0);
  return broken === undefined || result.verdict === 'fail'
    ? `${capital(totalsText(result))}.`
    : `${broken.operation} never succeeded: ${stopped(broken.error ?? 'no response')} Check the driver and the program first.`;
}

function failureText(first: FailureGroup, { failures, seeds }: HuntResult): string {
  const more = failures.length - 1;
  const others = more === 0 ? '' : `; the hunt found ${formatCount(more, 'other failure')}`;
  return `${first.signature} fails in ${howOften(first, seeds)}${others}.`;
}

function explained({ explanation, minimal }: FailureGroup): Remark[] {
  if (minimal === null) return [{ ...remark('Failure', explanation), isEssential: true }];
  const needs = [listed(minimal.faults, FAULTS_MAX), ...networkTexts(minimal)].filter((text) => text !== '');
  const caveat = minimal.indirect ? ` ${indirectText(minimal.faults.length)}` : '';
  const cause = stopped(needs.join(', on ') || NEEDS_NOTHING);
  const isUntested = minimal.tried === 0 && needs.length > 0;
  const doubt = isUntested ? ', so the failure may need none of this' : '';
  const shrunk = [stopped(capital(shrunkText(minimal)) + doubt), ...settingsTexts(minimal, SETTINGS_MAX)];
  // The steps show the concurrent operations, the roles and the faults, and the details keep the whole texts.
  const lead = (text: string) => (minimal.chain.length > 0 ? firstSentences(text, 2) : text);
  return [
    { ...remark('Failure', lead(minimal.explanation)), isEssential: true },
    {
      ...remark(isUntested ? 'Faults' : 'Cause', `${cause}${caveat} ${shrunk.join(' ')}`),
      isEssential: true,
    },
    ...(minimal.context === '' ? [] : [remark('Context', lead(minimal.context))]),
  ];
}

/** Lists the failures, followed by the expectations that did not fail. */
function checksOf({ failures, expectations, seeds, inconclusive }: HuntResult): Check[] {
  const verdict = seeds.requested !== 0 && inconclusive.length === seeds.done ? 'inconclusive' : 'pass';
  const held = expectations.filter(({ expectation }) =>
    failures.every((each) => !isFailureOf(each, expectation)),
  );
  return [
    ...failures.map(
      (each, i): Check => ({
        verdict: 'fail',
        text: each.signature,
        observed: howOften(each, seeds),
        ...(i === 0 && { besideAnswer: '' }),
      }),
    ),
    ...held.map(
      ({ expectation: text, checked }): Check =>
        checked === 0
          ? { verdict: 'inconclusive', text, observed: 'nothing was checked' }
          : {
              verdict,
              text,
              observed: `no violation in ${formatCount(checked, seeds.requested === 0 ? 'state' : 'check')}`,
            },
    ),
  ];
}
