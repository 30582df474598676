/** Writes the findings of `foretell limit`: the sustainable load, the bottleneck, and the recovery from overload. */

import { formatDuration, formatRatio } from '../../src/analysis/format.js';
import { AS_BUSY } from '../../src/analysis/metrics/resource.js';
import type { LimitResult, Overload, Resource } from '../../src/analysis/results/limit.js';
import type { SizingStep } from '../../src/analysis/results/sweep.js';
import {
  lastSteps,
  nextCheaperText,
  requiredConfidence,
  sizingFinding,
  sloText,
  stoppedText,
} from './sizing.js';
import { stepText } from './step-text.js';
import { counted, listed, number } from './text.js';

/** Formats a load, such as `700/s` or `40 clients`. */
export const loadText = ({ load }: LimitResult, value: number): string =>
  load?.unit === 'count' ? counted(Math.round(value), 'client') : `${number(value)}/s`;

/** Formats a duration, such as `30 s` or `12.5 min`. */
export const timeText = (seconds: number): string => formatDuration(seconds * 1e9).replace(/\.0+ /, ' ');

const isOfLoad = ({ parameter }: LimitResult): boolean => parameter.path === 'load';

/** Whether a load fails on the bound that decides the search, and not on another expectation. */
const failsOnMetric =
  ({ slo, deciding = slo }: LimitResult) =>
  ({ verdict, expectations }: SizingStep): boolean =>
    verdict === 'fail' && expectations.some((each) => each.text === deciding && each.verdict === 'fail');

/** States the limit, for example `The design sustains 700/s with p99(users) < 900ms (95 % confidence, …)`. */
export function limitFinding(result: LimitResult): string {
  if (!isOfLoad(result)) return sizingFinding(result);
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
  const load = daily
    ? `a daily mean of ${loadText(result, daily.mean)} (${loadText(result, daily.peak)} at the peak)`
    : loadText(result, answer.number);
  const held = `${nextCheaper === null || interrupted ? 'at least ' : ''}${load}`;
  const claim =
    result.burst_s === undefined
      ? `sustains ${held}`
      : `absorbs a burst of ${held} for ${timeText(result.burst_s)}`;
  return `The design ${claim} with ${slo} (${requiredConfidence(result)})`;
}

/** The sentences that follow the finding. */
export const detailTexts = (result: LimitResult): readonly string[] =>
  [beyondText, bottleneckText, needsText].flatMap((of) => of(result) ?? []);

/** Describes the lowest tested load above the limit that fails the SLO. */
export function beyondText(result: LimitResult): string | undefined {
  if (!isOfLoad(result)) return nextCheaperText(result);
  const { answer, nextCheaper, steps } = result;
  const above = lastSteps(result).filter(
    (step) => step.verdict === 'fail' && step.number > (answer?.number ?? 0),
  );
  // If no load passes, the lowest loads may fail only because they give too little work to check.
  const failing = (answer === null && above.find(failsOnMetric(result))) || above[0];
  if (failing === undefined && result.interrupted) return 'No load has failed yet';
  if (failing === undefined)
    return answer === null
      ? `No load is shown to fail either, so more or longer runs are needed. At ${steps[0]!.text}: ${stepText(steps[0]!)}`
      : 'All tested loads pass. To search further, set a higher load and a shorter duration';
  const gap =
    nextCheaper?.verdict === 'inconclusive' ? '. Loads in between are too close to the limit to decide' : '';
  return `${loadText(result, failing.number)} fails: ${stepText(failing)}${gap}`;
}

export const resourceName = ({ group, resource }: Resource): string => `${group} ${resource}`;

/** Minimum utilisation at the limit for a resource to be reported as the bottleneck. */
const BUSY_MIN = 0.5;

/** A resource can be much busier than the bottleneck only if the slow clients do not wait for it. */
function rankOf(next: Resource, first: Resource): string {
  if (AS_BUSY * next.utilisation > first.utilisation) return 'Busier, but the clients do not wait for it';
  return next.utilisation > first.utilisation ? 'About as busy' : 'Next';
}

export function bottleneckText({
  answer,
  nextCheaper,
  resources: [first, ...rest],
}: LimitResult): string | undefined {
  if (answer === null) return undefined;
  if (first === undefined) return 'No resource with a limited capacity is in use';
  const busy = (of: Resource) =>
    `${resourceName(of)} (${formatRatio(of.utilisation)} busy${of.node ? ` on ${of.node}` : ''})`;
  const next = rest.find(({ waitsForFirst }) => !waitsForFirst);
  const waiting = rest.filter(({ waitsForFirst }) => waitsForFirst);
  const then = [
    first.holding ?? false,
    waiting.length > 0 && `Waiting for it: ${listed(waiting.map(busy))}`,
    next !== undefined && `${rankOf(next, first)}: ${busy(next)}`,
    rest.length === 0 && 'No other resource in use has a limited capacity',
  ]
    .filter((text) => text !== false)
    .join('. ');
  const isBusy = first.utilisation >= BUSY_MIN;
  // Call the resource a bottleneck only if a higher load failed. Otherwise nothing shows that it limits the system.
  const label = isBusy && nextCheaper !== null ? 'Bottleneck' : 'Busiest resource';
  return `${isBusy ? '' : 'No resource is saturated at this load. '}${label}: ${busy(first)}. ${then}`;
}

/** Describes the recovery after an overload, for example `recovers within 20 s`. */
export const afterText = ({ after, within_s }: Overload): string =>
  after === 'recovers'
    ? `recovers within ${timeText(within_s)}`
    : after === 'collapses'
      ? after
      : 'recovery unknown';

export function needsText(result: LimitResult): string | undefined {
  if (result.needs === undefined) return undefined;
  const { name, load, group, count, most } = result.needs;
  const what = `${loadText(result, load)} (${name ?? 'the load in the file'})`;
  return count === null
    ? `${what} cannot be sustained even with ${most} nodes of ${group}`
    : `${what} needs ${counted(count, 'node')} of ${group}`;
}
