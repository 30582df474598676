/** The page of a sweep: the main finding, where each expectation holds, and why points do not pass. */

import type { Chart } from '../../src/analysis/results/chart.js';
import { counterpart } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { type Verdict, worst } from '../../src/analysis/verdict.js';
import { quoted } from '../../src/kernel/text.js';
import { guarantees } from '../charts/guarantees.js';
import { findings, sweepChartsFor } from '../charts/index.js';
import { hasVariantsOnly, variantsAnswer } from '../charts/sweep-outcomes.js';
import { pointsDone, settingsInSentence, settingsText } from '../charts/sweep-variants.js';
import { capital, counted, listed } from '../charts/text.js';
import { lateFailureText, notReachedText } from '../follow-up-text.js';
import { firstReasonText, reasonText, warningTexts } from '../reason-text.js';
import { informationalTables } from './informational-tables.js';
import { command, hinted, type Overview, type ResultPage, remark, sentence, worstFirst } from './overview.js';
import { type Block, type Check, type Drawn, only, paragraph, questionText } from './page.js';
import { type StudyOverview, studyPage } from './study-page.js';
import { longerRunsText } from './sweep-metrics.js';
import { lostRuns, namingParameters, numbersOf, pointTables } from './sweep-tables.js';
import { systemVariants, variantsOfSweep } from './system-page.js';
import { printed } from './terminal.js';

const REASONS_MAX = 6;
/** If at most this many points fail, each is named with its first reason. */
const FAILING_MAX = 12;
/** Maximum number of points named per reason. */
const PLACES_MAX = 2;
const NAMED_MAX = 2;
const FINDINGS_MAX = 2;

const ONE_RUN = hinted('Some verdicts rest on one run, without an interval', 'Use --runs 5 or more');

export function composeSweep(result: SweepResult, drawn: Drawn): ResultPage {
  const charts = sweepChartsFor(result, drawn.families ?? []);
  const informational = informationalTables(result);
  const points = pointTables(result);
  const outcome = verdict(result);
  const overview = sweepOverview(result, charts, outcome);
  const isNew = (text: string) =>
    ![overview.answer, ...overview.findings.map((each) => each.text)].includes(sentence(text));
  const texts = [outcome.text, ...outcome.reasons, ...findings(charts, result)].filter(isNew);
  return studyPage(result, overview, drawn, {
    evidence: [
      ...(texts.length === 0 ? [] : [{ kind: 'list', texts } as const]),
      ...(result.unlisted === undefined ? [] : [coarser(result)]),
      ...informational,
      ...only('pages', lostRuns(result)),
    ],
    metrics: informational.length > 0 ? only('pages', points) : points,
    components: systemVariants(variantsOfSweep(result), drawn),
  });
}

/** Terminal output of `foretell sweep`. */
export const sweepSummary = printed(composeSweep);

const coarser = ({ points }: SweepResult): Block =>
  paragraph(
    `Findings, charts and tables use a coarser grid of ${counted(points.length, 'point')}; rows.csv has all points.`,
  );

/** Lists the settings that have the same value at all points, such as `duration=10s`. */
const fixedSettings = ({ parameters }: SweepResult): readonly string[] =>
  parameters.flatMap(({ path, values }) => (values.length === 1 ? [`${path}=${values[0]!.text}`] : []));

function verdict(result: SweepResult) {
  const { points, pointsAll, unlisted } = result;
  const runs = points.reduce((sum, { seeds }) => sum + seeds.length, unlisted?.runs ?? 0);
  const done = `${pointsDone(result)} of ${counted(pointsAll, 'point')} in ${counted(runs, 'run')}`;
  const at = (verdict: Exclude<Verdict, 'pass'>) =>
    points.filter((point) => point.verdict === verdict).length + (unlisted?.[verdict] ?? 0);
  const unknown = `${counted(at('inconclusive'), 'point')} ${at('inconclusive') === 1 ? 'is' : 'are'} inconclusive`;
  const texts = {
    pass: `No expectation failed. Completed ${done}.`,
    fail: `Expectations failed at ${counted(at('fail'), 'point')}${at('inconclusive') > 0 ? `; ${unknown}` : ''}. Completed ${done}.`,
    inconclusive: `${unknown}. Completed ${done}.`,
  };
  return { text: texts[result.verdict], ...reasonsOf(result) };
}

/** Lists the reasons why points did not pass, each with the points affected. Every point's first reason has priority. */
function reasonsOf(result: SweepResult) {
  const failing = [...result.points, ...(result.unlisted?.failing ?? [])]
    .filter((point) => point.reasons.length > 0)
    .map(({ at, reasons }) => ({ at, reasons: reasons.map(reasonText) }));
  const firsts = new Set(failing.map((point) => point.reasons[0]!));
  const all = new Set([...firsts, ...failing.flatMap((point) => point.reasons)]);
  const [reasonsMax, placesMax] =
    failing.length <= FAILING_MAX
      ? [Math.max(REASONS_MAX, firsts.size), FAILING_MAX]
      : [REASONS_MAX, PLACES_MAX];
  const withPlaces = (reason: string) => {
    const places = failing
      .filter((point) => point.reasons.includes(reason))
      .map(({ at }) => settingsText(result, namingParameters(result), at, true));
    const and = result.unlisted === undefined ? 'and' : 'and at least';
    const more =
      places.length > placesMax ? `; ${and} ${counted(places.length - placesMax, 'more point')}` : '';
    return `${reason.replace(/\.$/, '')}; at ${places.slice(0, placesMax).join('; ')}${more}`;
  };
  const texts = [...all].slice(0, reasonsMax).map(withPlaces);
  const more = all.size - texts.length;
  const undone = result.pointsAll - pointsDone(result);
  const were = undone === 1 ? 'was' : 'were';
  const reasons = [
    ...(undone > 0 ? [`${counted(undone, 'point')} of ${result.pointsAll} ${were} not run`] : []),
    ...texts,
    ...(more > 0 ? [`and ${counted(more, 'more reason')}`] : []),
  ];
  const doubt = result.points.find((point) => point.verdict === 'inconclusive')?.reasons[0];
  return { reasons, doubt: doubt && withPlaces(reasonText(doubt)) };
}

/**
 * @param charts the charts of the sweep, most important first
 * @param verdict the verdict as a sentence, the reasons why points did not pass, and which of these explains the first
 *   inconclusive point
 */
export function sweepOverview(
  result: SweepResult,
  charts: readonly Chart<SweepResult>[],
  verdict: { readonly text: string; readonly reasons: readonly string[]; readonly doubt: string | undefined },
): StudyOverview & Pick<Overview, 'checks'> {
  const { points, pointsAll } = result;
  const undone = pointsAll - pointsDone(result);
  const lost = points.reduce((sum, point) => sum + point.lost.length, 0);
  const [replay] = points.flatMap(({ informational }) => informational.flatMap((each) => each.replay ?? []));
  const outcomes = outcomesOf(result);
  const failed = outcomes.find((each) => each.verdict === 'fail');
  const ofVariants = variantsAnswer(result);
  const failure = ofVariants ?? (failed ? failureText(result, failed) : otherFailureText(result));
  // The table of variants already has the numbers of the other findings.
  const usable = (ofVariants === undefined ? charts : [guarantees]).filter(
    (each) => each.finding && each.applies(result),
  );
  const answered = failure === undefined ? usable[0]?.restates?.(result) : failed?.text;
  const further = usable.filter((each) => answered === undefined || each.restates?.(result) !== answered);
  // A metric that is the same at all points says nothing about a failure at some of them.
  const affected = further.filter((each) => !each.isConstant?.(result));
  const [answer = verdict.text, ...others] = failure
    ? [failure, ...findings(affected, result)]
    : findings([...usable.slice(0, 1), ...further], result);
  // The table has the values of a bound that fails.
  const isOfMetric = failed?.at.every(({ expectations }) =>
    expectations.some(({ text, metric }) => text === failed.text && metric?.value != null),
  );
  const isExplained =
    isOfMetric || ofVariants !== undefined || (failed === undefined && failure !== undefined);
  // Also report why a point is inconclusive, because the reason for a failure at another point does not explain that.
  const doubts = verdict.doubt === undefined ? [] : [verdict.doubt];
  const late = textsOfPoints(result, ({ followUp }) => [lateFailureText(followUp) ?? []].flat());
  const texts = new Set([...late, ...(isExplained ? [] : verdict.reasons.slice(0, 1)), ...doubts]);
  const reasons = [...texts].map((text) => remark('Reason', text));
  return {
    topic: `How do the results depend on ${listed(namingParameters(result).map((i) => result.parameters[i]!.label))}?`,
    question: questionText(result, fixedSettings(result)),
    verdict: result.verdict,
    answer: sentence(answer),
    warnings: [
      ...(undone > 0 ? [`only ${pointsDone(result)} of ${counted(pointsAll, 'point')} were run`] : []),
      ...(lost > 0 ? [`${counted(lost, 'run')} ended with an internal error`] : []),
      ...(result.unlisted ? [`the findings use a coarser grid of ${counted(points.length, 'point')}`] : []),
      ...(points.some(({ expectations }) => expectations.some(({ isUnconfirmed }) => isUnconfirmed))
        ? [ONE_RUN]
        : []),

      ...steadinessWarnings(result),
      ...textsOfPoints(result, warningTexts),
      ...textsOfPoints(result, ({ followUp }) => [notReachedText(followUp) ?? []].flat()),
    ].map((each) => (typeof each === 'string' ? sentence(each) : each)),
    checks: checksOf(outcomes, hasVariantsOnly(result), ofVariants === undefined ? answered : undefined),
    samples: samplesOf(points),
    numbers: points.length === 0 ? undefined : numbersOf(result),
    findings: [...reasons, ...others.slice(0, FINDINGS_MAX).map((text) => remark('Finding', text))],
    steps: [
      ...(ofVariants === undefined ? [] : [command('Next', runOfFailure(result))]),
      ...(replay === undefined ? [] : [command('Replay', replay)]),
    ],
  };
}

function samplesOf(points: readonly SweepPoint[]): string[] {
  const runs = points.map((point) => point.runs);
  const [least, most] = [Math.min(...runs), Math.max(...runs)];
  const thin = points.flatMap(({ followUp }) => followUp?.belowFloor?.runs ?? []);
  return [
    least < most && `${least} to ${most} runs per point`,
    thin.length > 0 &&
      `at ${counted(thin.length, 'passing point')}, the budget allowed as few as ${counted(Math.min(...thin), 'seed')}`,
  ].filter((text) => text !== false);
}

/** The command that explains why the last failing variant fails. */
function runOfFailure({ file, parameters, points }: SweepResult): string {
  const { at } = points.findLast(({ verdict }) => verdict === 'fail')!;
  const settings = parameters.map(
    ({ path, values }, i) => `--set ${quoted(`${path}=${values[at[i]!]!.text}`)}`,
  );
  return `foretell run ${quoted(file)} ${settings.join(' ')}`;
}

/** Begins a sentence about a point: `At servers 4`, or `With design “shared queue”` for a variant. */
const leadOf = (result: SweepResult, { at }: SweepPoint): string =>
  hasVariantsOnly(result)
    ? `With ${settingsInSentence(result, namingParameters(result), at)}`
    : `At ${settingsText(result, namingParameters(result), at, true)}`;

function steadinessWarnings(result: SweepResult): Overview['warnings'] {
  const points = result.points.filter(
    ({ steadiness, verdict, expectations }) =>
      steadiness?.kind !== 'too short' || verdict !== 'pass' || expectations.length === 0,
  );
  const count = (kind: string) => points.filter(({ steadiness }) => steadiness?.kind === kind).length;
  const at = (kind: string) =>
    hasVariantsOnly(result) && count(kind) === 1
      ? `${leadOf(result, points.find(({ steadiness }) => steadiness?.kind === kind)!)},`
      : `At ${counted(count(kind), 'point')}`;
  return [
    count('growing') > 0 &&
      `${at('growing')} a backlog keeps growing, so the results depend on the run length`,
    count('too short') > 0 &&
      hinted(`${at('too short')} the runs are too short to measure latency`, capital(longerRunsText(points))),
  ].filter((text) => text !== false);
}

/** The texts about the first point that has any, and the number of other such points. */
function textsOfPoints(result: SweepResult, textsOf: (point: SweepPoint) => readonly string[]): string[] {
  const [first, ...others] = result.points.filter((point) => textsOf(point).length > 0);
  if (first === undefined) return [];
  const place = settingsText(result, namingParameters(result), first.at, true);
  const lead =
    others.length === 0
      ? leadOf(result, first)
      : `At ${counted(others.length + 1, 'point')}, for example at ${place}`;
  return textsOf(first).map((text) => `${lead}: ${text}`);
}

/** The worst verdict of an expectation, and the points that have this verdict. */
interface Outcome {
  readonly text: string;
  readonly verdict: Verdict;
  readonly at: readonly SweepPoint[];
  /** The number of points at which the expectation was evaluated. */
  readonly evaluated: number;
  /** The points in `at` where it has held only so far, because a failure has ended the checks. */
  readonly cutShort: readonly SweepPoint[];
}

function outcomesOf({ points }: SweepResult): Outcome[] {
  const first = points.find(({ expectations }) => expectations.length > 0)?.expectations ?? [];
  return first.map((expectation) => {
    const verdictAt = (point: SweepPoint) => counterpart(expectation, point.expectations)?.verdict;
    const verdicts = points.flatMap((point) => verdictAt(point) ?? []);
    const verdict = worst(verdicts);
    const at = points.filter((point) => verdictAt(point) === verdict);
    const cutShort = at.filter((point) => counterpart(expectation, point.expectations)?.isCutShort);
    return { text: expectation.text, verdict, at, evaluated: verdicts.length, cutShort };
  });
}

const shareOf = ({ at, evaluated }: Outcome): string => `${at.length} of ${counted(evaluated, 'point')}`;

/** Says where an expectation fails. It gives a threshold value if there is one, and otherwise lists the points. */
function failureText(result: SweepResult, outcome: Outcome): string {
  const { points, parameters } = result;
  const { text, at } = outcome;
  const naming = namingParameters(result);
  const nameOf = (point: SweepPoint) => settingsText(result, naming, point.at, true);
  const lead = `${text} fails at ${shareOf(outcome)}`;
  if (at.length === points.length) return lead;
  const numbers = parameters[naming[0]!]!.values.map(({ number }) => number ?? Number.NaN);
  const isRising =
    naming.length === 1 && numbers.every((number, i) => number > (numbers[i - 1] ?? -Infinity));
  if (isRising && at.length > 1 && at[0] === points.at(-at.length))
    return `${lead}: at ${nameOf(at[0]!)} and above`;
  if (isRising && at.length > 1 && at.at(-1) === points[at.length - 1])
    return `${lead}: at ${nameOf(at.at(-1)!)} and below`;
  return `${lead}: at ${listed(at.map(nameOf), NAMED_MAX)}`;
}

/** Says where and why a sweep fails although no expectation does, for example because a backlog grows. */
function otherFailureText(result: SweepResult): string | undefined {
  const { points } = result;
  const at = points.filter(({ verdict }) => verdict === 'fail');
  const [first] = at;
  if (first === undefined) return undefined;
  const where = failureText(result, {
    text: 'The design',
    verdict: 'fail',
    at,
    evaluated: points.length,
    cutShort: [],
  });
  const why = firstReasonText(first);
  if (why === undefined) return where;
  const place = settingsText(result, namingParameters(result), first.at, true);
  return `${where}. ${at.length === 1 ? sentence(why) : `At ${place}, ${why}`}`;
}

/** One check per expectation. If several expectations hold at all points, they share one. The answer has `stated`. */
function checksOf(outcomes: readonly Outcome[], areVariants: boolean, stated: string | undefined): Check[] {
  const where = (each: Outcome) =>
    (areVariants ? `in ${each.at.length} of ${counted(each.evaluated, 'variant')}` : `at ${shareOf(each)}`) +
    (each.cutShort.length > 0 ? ` (${each.cutShort.length} only so far)` : '');
  const cutShort = [...new Set(outcomes.flatMap((each) => each.cutShort))];
  const [first] = outcomes;
  if (outcomes.length > 1 && outcomes.every(({ verdict }) => verdict === 'pass'))
    return [
      {
        verdict: 'pass',
        text: `${outcomes.length} expectations`,
        observed: `hold ${where({ ...first!, cutShort })}`,
        ...(cutShort.length > 0 && { isCutShort: true }),
      },
    ];
  const verbs = { pass: 'holds', fail: 'fails', inconclusive: 'is inconclusive' };
  return worstFirst(
    outcomes.map((each) => ({
      verdict: each.verdict,
      text: each.text,
      observed: `${verbs[each.verdict]} ${where(each)}`,
      ...(each.cutShort.length > 0 && { isCutShort: true }),
      ...(each.text === stated && each.verdict !== 'inconclusive' && { besideAnswer: '' }),
    })),
  );
}
