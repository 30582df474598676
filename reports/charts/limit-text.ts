/** Writes the findings of `foretell limit`: the sustainable load and the bottleneck. */

import { formatDuration, formatRatio } from '../../src/analysis/format.js';
import type { LimitResult, Resource } from '../../src/analysis/results/limit.js';
import type { SizingStep } from '../../src/analysis/results/sweep.js';
import { isBracketed } from '../../src/analysis/results/sweep.js';
import { isBottleneck } from '../advice-text.js';
import { otherAnswerText, searchInputsText } from '../measured-inputs-text.js';
import { crossingText, loadText } from './search-text.js';
import {
  bottleneckTexts,
  distantFailureOf,
  lastSteps,
  nextCheaperText,
  requiredConfidence,
  sizingFinding,
  sloText,
  stoppedText,
} from './sizing.js';
import { stepText } from './step-text.js';
import { counted } from './text.js';

/** Formats a duration, such as `30 s` or `12.5 min`. */
export const timeText = (seconds: number): string => formatDuration(seconds * 1e9).replace(/\.0+ /, ' ');

const isOfLoad = ({ parameter }: LimitResult): boolean => parameter.path === 'load';

/** Whether a load fails on the bound that decides the search, and not on another expectation. */
const failsOnMetric =
  ({ slo, deciding = slo }: LimitResult) =>
  ({ verdict, expectations }: SizingStep): boolean =>
    verdict === 'fail' && expectations.some((each) => each.text === deciding && each.verdict === 'fail');

/**
 * States the limit, for example `The design sustains 700/s with p99(users) < 900ms (95 % confidence, …)`.
 *
 * @param terms the words that follow the load
 */
export function limitFinding(
  result: LimitResult,
  terms = `with ${sloText(result)}${result.hasTimedFaults ? ', including the faults in the file' : ''} (${requiredConfidence(result)})`,
): string {
  if (!isOfLoad(result) || result.unstated) return sizingFinding(result);
  const { answer, nextCheaper, interrupted } = result;
  const slo = sloText(result);
  if (answer === null) {
    const loads = lastSteps(result).map((step) => loadText(result, step.number));
    const { deciding } = result;
    const failing = lastSteps(result).filter(failsOnMetric(result)).length;
    const reason =
      deciding !== undefined && failing > loads.length / 2
        ? `. ${deciding} fails at ${failing} of ${counted(loads.length, 'load')}`
        : '';
    if (interrupted) return stoppedText(counted(loads.length, 'load'), result) + reason;
    return `No load from ${loads[0]} to ${loads.at(-1)} is shown to meet ${slo}${reason}`;
  }
  const { daily } = result;
  const failure = interrupted ? failureAbove(result) : distantFailureOf(result);
  const isKnown = nextCheaper?.verdict === 'fail' || (isBracketed(result) && failure === undefined);
  const load = daily
    ? `a daily mean of ${loadText(result, daily.mean)} (${loadText(result, daily.peak)} at the peak)`
    : loadText(result, answer.number);
  const beside = result.sessions === undefined ? '' : ` and ${counted(result.sessions, 'session')}`;
  const held = `${!isKnown || interrupted ? 'at least ' : ''}${load}${beside}`;
  const claim =
    result.burst_s === undefined
      ? `sustains ${held}`
      : `absorbs a burst of ${held} for ${timeText(result.burst_s)}`;
  const upper = result.crossing
    ? `. The limit${daily ? ' of the peak' : ''} lies ${crossingText(result.crossing, (value) => loadText(result, value))}`
    : '';
  const range = otherAnswerText(
    result.uncertainty,
    (end) => `the limit may be as low as ${loadText(result, end.number)}`,
  );
  const atPeak = daily && result.uncertainty?.unfavourable ? ' (loads at the peak)' : '';
  // The failure above the limit holds only for the inputs as written.
  return `The design ${claim} ${terms}${range === '' ? upper : range + atPeak}`;
}

/** The sentences that follow the finding. */
export const detailTexts = (result: LimitResult): readonly string[] =>
  [bottleneckTexts, undecidedText, searchInputsText, busiestText, beyondText, needsText].flatMap(
    (of) => of(result) ?? [],
  );

/** The lowest tested load above the limit that fails the SLO. */
export function failureAbove(result: LimitResult): SizingStep | undefined {
  const { answer } = result;
  const above = lastSteps(result).filter(
    (step) => step.verdict === 'fail' && step.number > (answer?.number ?? 0),
  );
  // If no load passes, the lowest loads may fail only because they give too little work to check.
  return (answer === null && above.find(failsOnMetric(result))) || above[0];
}

/** Describes the lowest tested load above the limit that fails the SLO. */
export function beyondText(result: LimitResult): string | undefined {
  if (!isOfLoad(result)) return nextCheaperText(result);
  const { answer, nextCheaper, variants: steps } = result;
  const failing = failureAbove(result);
  if (failing === undefined && result.interrupted) return 'No load has failed yet';
  if (failing === undefined && nextCheaper !== null)
    return `No load is shown to fail. At ${nextCheaper.text}: ${stepText(nextCheaper)}`;
  if (failing === undefined)
    return answer === null
      ? `No load is shown to fail either, so more or longer runs are needed. At ${steps[0]!.text}: ${stepText(steps[0]!)}`
      : 'All tested loads pass. To search further, set a higher load and a shorter duration';

  const gap = nextCheaper?.verdict === 'inconclusive' ? '. Loads in between are not decided' : '';
  return `${loadText(result, failing.number)} fails: ${stepText(failing)}${gap}`;
}

export const resourceName = ({ group, resource }: Resource): string => `${group} ${resource}`;

/** Says why no reruns have searched for the bottleneck, if the first failure is too far from the answer. */
export function undecidedText(result: LimitResult): string | undefined {
  const { answer, nextCheaper } = result;
  if (!isOfLoad(result) || answer === null || nextCheaper?.verdict !== 'inconclusive' || isBracketed(result))
    return undefined;
  return `Bottleneck: It is not determined, because the loads just above ${loadText(result, answer.number)} are inconclusive`;
}

/**
 * The observation that takes the place of a bottleneck if reruns have confirmed none.
 *
 * @param label the words before the colon
 */
export function busiestText({ bottleneck, resources }: LimitResult, label = 'Busiest'): string | undefined {
  // A queue without servers does no work. It fills because the resource that drains it is busy.
  const first = resources.find(({ size }) => size !== null);
  if (first === undefined || (bottleneck && isBottleneck(bottleneck))) return undefined;
  const { resource, group, node = group, utilisation } = first;
  const queue = resources[0]!;
  const backlog = queue === first ? '' : `. Beyond the limit, work backs up at ${resourceName(queue)}`;
  return `${label}: ${resource} of ${node}, at ${formatRatio(utilisation)} utilisation${backlog}`;
}

export function needsText(result: LimitResult): string | undefined {
  if (result.needs === undefined) return undefined;
  const { name, load, group, count, most } = result.needs;
  const what = `${loadText(result, load)} (${name ?? 'the load in the file'})`;
  return count === null
    ? `${what} cannot be sustained even with ${most} nodes of ${group}`
    : `${what} needs ${counted(count, 'node')} of ${group}`;
}
