/** Draws the chart of `foretell size`: the SLO's metric at every tested value, with the bound and the chosen value. */

import { formatRatio } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import { isCloseCall, isOfSafety } from '../../src/analysis/results/reason-kinds.js';
import type { Search, SizingStep } from '../../src/analysis/results/sweep.js';
import { greatest } from '../../src/kernel/collect.js';
import { causeText, isBottleneck, metricChangeText } from '../advice-text.js';
import { slownessText } from '../expectation-reason.js';
import { searchQuestionText, searchQuestionTitle } from '../fact-text.js';
import { otherAnswerText } from '../measured-inputs-text.js';
import { fitTitle, frame, sentences, stacked } from './frame.js';
import { searchPanels } from './search-panel.js';
import { crossingOf, crossingText } from './search-text.js';
import { briefReason, isOverBudget, stepText } from './step-text.js';
import { setting } from './sweep-variants.js';
import {
  brief,
  briefValue,
  counted,
  joinedRange,
  listed,
  MAXIMUM_REPORTED,
  quantity,
  short,
} from './text.js';
import { isFailure } from './unmeasured.js';

export const sizing: Chart<Search> = {
  name: 'sizing',
  title: 'Sizing',
  question: 'Which value meets the SLO, and by how much does the next cheaper one miss it?',
  howToRead: (result) =>
    sentences(
      `Each coloured mark in the first panel is a value of ${result.parameter.label} that was tested, with the metric of the SLO${
        result.variants.some(({ ciLow }) => ciLow !== null) ? ' and its 95 % confidence interval' : ''
      }.`,
      `A value passes or fails only with ${requiredConfidence(result)}.`,
      crossingOf(result) !== undefined && 'The blue band is the range in which the SLO stops holding.',
      'A mark above the panel is off the scale, or fails for another reason.',
      result.curve !== undefined &&
        'Small dots are values that were measured with a few short runs. They have no verdict, and understate the latency near saturation.',
    ),
  needs: 'values that were tried and measured',
  applies: ({ variants: steps }) => steps.some(({ value, verdict }) => value !== null || verdict === 'fail'),
  finding: sizingFinding,
  spec,
};

type Slo = Pick<Search, 'slo' | 'expected' | 'requirements' | 'deciding' | 'surviving' | 'worstPlace'>;

/** Formats the SLO, for example `p99(users) < 90ms despite crash(api/1)`. Of many parts, it names the deciding one. */
export function sloText(search: Slo): string {
  const { slo, expected = [], requirements, deciding = slo } = search;
  const parts = requirements ? [deciding, 'the rest of the SLO'] : [slo, ...expected];
  return `${parts.join(' and ')}${survivingText(search.surviving, search.worstPlace)}`;
}

export const unevaluatedTexts = ({ unevaluated = [] }: Pick<Search, 'unevaluated'>): readonly string[] =>
  unevaluated.map((text) => `Not evaluated: ${text}`);

/** The confirmed bottleneck or other cause, and the experiment that confirmed it. */
export function bottleneckFindings({ bottleneck, relief, parameter, metric = '' }: Search) {
  if (bottleneck === undefined || relief === undefined) return [];
  const label = isBottleneck(bottleneck) ? 'Bottleneck' : 'Cause';
  const effect = (relief.metric && metricChangeText(relief.metric, [metric])) || 'the failure disappears';
  const evidence = `In reruns at ${parameter.label} = ${relief.at} that ${relief.label}, ${effect}`;
  return [{ label, text: `${label}: ${causeText(bottleneck)}. ${evidence}` }];
}

export const bottleneckTexts = (result: Search): readonly string[] =>
  bottleneckFindings(result).map(({ text }) => text);

/** A value this close to the answer is not worth more runs. Nor is any value that needs as many runs as `RUNS_MAX`. */
const GAP_MIN = 0.1;
const RUNS_MAX = 200;

/** The nearest value beyond the answer that fails, if the undecided values before it span more than {@link GAP_MIN}. */
export function distantFailureOf(result: Search): SizingStep | undefined {
  const { answer, nextCheaper, goal } = result;
  if (answer === null || nextCheaper?.verdict !== 'inconclusive') return undefined;
  const beyond = ({ number }: SizingStep) => (goal === 'largest' ? 1 : -1) * (number / answer.number - 1);
  const failures = lastSteps(result).filter((step) => step.verdict === 'fail' && beyond(step) > 0);
  const nearest = greatest(failures, (step) => -beyond(step));
  return nearest && beyond(nearest) > GAP_MIN ? nearest : undefined;
}

/** Suggests how many runs would turn an inconclusive value into a pass or a fail. */
export function runsNeededTexts(result: Search): readonly string[] {
  const { answer, nextCheaper, parameter } = result;
  const neededBy = ({ reasons }: SizingStep) =>
    Math.max(
      0,
      ...reasons.map((each) => {
        const reason = each.kind === 'expectation' ? each.expectation.reason : undefined;
        return (reason && 'runsNeeded' in reason && reason.runsNeeded) || Infinity;
      }),
    );
  const isWorthwhile = (step: SizingStep) =>
    answer === null ||
    (step.number === nextCheaper?.number &&
      (Math.abs(step.number / answer.number - 1) > GAP_MIN || distantFailureOf(result) !== undefined) &&
      neededBy(step) < RUNS_MAX);
  const open = lastSteps(result).filter(
    (each) => each.verdict === 'inconclusive' && neededBy(each) < Infinity && isWorthwhile(each),
  );
  const step = greatest(open, (each) => -neededBy(each));
  if (step === undefined) return [];
  return [
    `${counted(step.runs, 'run')} have too few operations to decide ${setting(parameter, step.number)}. About ${counted(neededBy(step), 'run')} are needed: use --runs ${neededBy(step)}${slownessText(neededBy(step), step.runs)}`,
  ];
}

/** The standard that every verdict of a search meets. */
export const requiredConfidence = ({ confidence }: Pick<Search, 'confidence'>): string =>
  `${quantity(confidence, 'ratio')} confidence`;

/** The sentence that follows the answer of `size`. With measured inputs, their effect on the answer takes its place. */
function thresholdText(result: Search): string {
  const { crossing, answer, nextCheaper, parameter } = result;
  const format = (value: number) => quantity(value, parameter.unit ?? 'count');
  if (otherValueText(result) !== '') return otherValueText(result);
  if (
    parameter.unit === 'count' &&
    nextCheaper?.reasons.every(isCloseCall) &&
    Math.abs(nextCheaper.number - answer!.number) === 1
  )
    return `. The value ${format(nextCheaper.number)} is too close to call`;
  return crossing ? `. The threshold lies ${crossingText(crossing, format)}` : '';
}

/** The metric whose values are shown: `p99(users)`. */
export const metricName = ({ slo, metric = slo }: Pick<Search, 'slo' | 'metric'>): string =>
  short(metric, 50);

function survivingText(faults: Search['surviving'], worstPlace: string | undefined): string {
  const worst = worstPlace === undefined ? '' : ` (worst case: ${worstPlace})`;
  const named = (fault: string) => (fault.includes('(') ? fault : `the loss of any ${fault}${worst}`);
  return faults === undefined ? '' : ` despite ${listed(faults.map(named))}`;
}

/**
 * States the answer, for example `The smallest value that meets p99(users) < 90ms is servers = 4 (95 % confidence, …)`.
 */
export function sizingFinding(result: Search): string {
  const { answer, goal, parameter, unit } = result;
  const slo = sloText(result);
  if (result.unstated) return searchQuestionText(result.unstated);
  if (answer !== null && result.identicalTo !== undefined)
    return `${noEffectText(result)}. Both values meet ${slo}`;
  if (answer !== null)
    return `The ${goal} value ${result.interrupted ? 'so far ' : ''}that ${meetsText(result)} ${slo} is ${setting(parameter, answer.number)} (${requiredConfidence(result)})${thresholdText(result)}`;
  if (result.conflict !== undefined) return conflictText(result, result.conflict);
  const gap = ({ value }: SizingStep) => Math.abs(value! - result.bound);
  const steps = lastSteps(result);
  const unsafe = steps.findLast(({ reasons }) => reasons.some(isOfSafety));
  const costly = (goal === 'smallest' ? steps : steps.toReversed()).find(
    (each) => isOverBudget(each) && each.expectations.every(({ verdict }) => verdict === 'pass'),
  );
  const violated = costly
    ? `at ${costly.text}, which meets the other bounds, ${stepText(costly)}`
    : unsafe && stepText(unsafe);
  const [nearest] = steps.filter(({ value }) => value !== null).sort((a, b) => gap(a) - gap(b));
  const fewest = greatest(steps, ({ failed = 0 }) => -failed);
  const ofFailures =
    fewest?.failed && isFailure(fewest.missing)
      ? `; even at ${setting(parameter, fewest.number)}, ${formatRatio(fewest.failed)} of the operations fail`
      : '';
  const near =
    nearest === undefined
      ? ofFailures
      : `; the closest result is ${briefValue(nearest, unit)} at ${setting(parameter, nearest.number)}`;
  const none = result.interrupted
    ? stoppedText(counted(steps.length, 'value'), result)
    : `None of the ${counted(steps.length, 'value')} tested is shown to meet ${slo}`;
  return `${none}${violated === undefined ? near : `; ${violated}`}`;
}

/** Values beyond the answer may meet the SLO too, unless the next one fails. */
const meetsText = ({ crossing, nextCheaper }: Search): string =>
  crossing || nextCheaper?.verdict === 'inconclusive' ? 'is shown to meet' : 'meets';

function conflictText(
  { parameter, surviving, worstPlace }: Search,
  conflict: NonNullable<Search['conflict']>,
): string {
  const { low, upTo, high, from } = conflict;
  return `No value in the range meets the SLO${survivingText(surviving, worstPlace)}, because two expectations conflict: ${low} fails at ${setting(parameter, upTo)} and below, and ${high} fails at ${quantity(from, parameter.unit ?? 'count')} and above`;
}

const otherValueText = ({ uncertainty, parameter }: Search): string =>
  otherAnswerText(uncertainty, ({ number }) => quantity(number, parameter.unit ?? 'count'));

/** The finding of a search that was stopped before it had an answer. `tested` is a text such as `2 values`. */
export const stoppedText = (tested: string, result: Slo): string =>
  `The time limit (--for) or Ctrl-C ended the search after ${tested}, before it found one that meets ${sloText(result)}`;

const noEffectText = ({ parameter, answer, identicalTo }: Search): string =>
  `The varied value had no effect: the results with ${setting(parameter, answer!.number)} and with ${quantity(identicalTo!, parameter.unit ?? 'count')} are identical`;

/** Describes the next cheaper value: `3 fails: 95.3 ms`; or says that there is none. */
export function nextCheaperText(result: Search): string | undefined {
  const { answer, nextCheaper, parameter } = result;
  if (answer === null) return undefined;
  // When the largest value is sought, the next value beyond the answer is called "larger" instead of "cheaper".
  const next = result.goal === 'smallest' ? 'cheaper' : 'larger';
  if (nextCheaper === null && result.interrupted) return `No ${next} value has been tested yet`;
  if (nextCheaper === null) return `The search range contains no ${next} value`;
  const value = quantity(nextCheaper.number, parameter.unit ?? 'count');
  const metric = metricOf(nextCheaper, result);
  const fails = nextCheaper.verdict === 'fail';
  return `${value}, the next ${next} value${result.interrupted ? ' tested' : ''}, ${fails ? 'fails' : 'is inconclusive'}: ${metric}`;
}

function metricOf(step: SizingStep, result: Search): string {
  const { value, ciLow, ciHigh } = step;
  if (value === null || briefReason(step, result) !== undefined) return stepText(step);
  const { unit, deciding } = result;
  const metric = `${deciding === undefined ? '' : `${metricName(result)} is `}${briefValue(step, unit)}`;
  if (ciLow === null || ciHigh === null) return metric;
  return `${metric} (${joinedRange(brief(ciLow, unit), brief(ciHigh, unit))})`;
}

/** The steps of the search, sorted by value. If a value was tried repeatedly, only its last result is kept. */
export function lastSteps({ variants: steps }: Search): readonly SizingStep[] {
  const last = new Map(steps.map((step) => [step.number, step]));
  return [...last.values()].sort((a, b) => a.number - b.number);
}

/** States the answer without its evidence, for example `servers = 4 is the smallest value that meets p99(users) < 90ms`. */
export function sizingHeadline(result: Search): string {
  const { answer, goal, parameter } = result;
  if (result.unstated) return searchQuestionTitle(result.unstated);
  if (result.identicalTo !== undefined) return noEffectText(result);
  if (answer === null && result.interrupted)
    return stoppedText(counted(lastSteps(result).length, 'value'), result);
  const lead =
    answer === null
      ? `No tested value of ${parameter.label} is shown to meet`
      : `${setting(parameter, answer.number)} is the ${goal} value ${result.interrupted ? 'so far ' : ''}that ${meetsText(result)}`;
  const whole = `${lead} ${sloText(result)}${otherValueText(result)}`;
  return fitTitle(whole).rest
    ? `${lead} the SLO${survivingText(result.surviving, result.worstPlace)}${otherValueText(result)}`
    : whole;
}

function spec(result: Search): Spec {
  const { answer } = result;
  const next = nextCheaperText(result);
  return frame(
    result,
    {
      title: sizingHeadline(result),
      subtitle: [
        answer !== null &&
          `It meets the SLO with ${requiredConfidence(result)}${otherValueText(result) === '' ? thresholdText(result) : ''}.`,
        ...bottleneckTexts(result).map((text) => `${text}.`),
      ],
      notes: [next !== undefined && `${next}.`, result.maximum === true && MAXIMUM_REPORTED],
    },
    stacked(searchPanels(result, lastSteps(result), metricName(result), result.curve ? 170 : 270)),
  );
}
