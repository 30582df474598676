/** Finds the backlog that work passes before it reaches the stage of a pipeline that an expectation bounds. */
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { queueLengthsOf, type ResourceMetrics, resourcesIn } from '../../../analysis/metrics/resource.js';
import type { EarlierBacklog } from '../../../analysis/results/expectation-reason.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { END_TO_END } from '../../../model/end-to-end.js';
import { upstreamOf } from '../../../scenario/called-groups.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { type Expectation, withoutWindow } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { boundedStage } from '../../run/simulate/stages.js';
import type { RunSummary } from '../../run/summary.js';
import type { SteadinessTracker } from '../steadiness/types.js';

export const isEndToEnd = (expectation: Expectation): boolean => {
  const bound = withoutWindow(expectation);
  return bound.kind === 'measured' && bound.measure === END_TO_END;
};

/** The resources of the groups from which work can reach this group. */
export function resourcesBefore(group: string, scenario: Scenario, merged: Metrics): ResourceMetrics[] {
  const upstream = upstreamOf(scenario, group);
  return resourcesIn(merged).filter((each) => upstream.has(each.group));
}

/**
 * Returns the backlog that a bound on one stage leaves out, if the bound could not absorb the time before that stage. A
 * queue may hold only work that never reaches the stage, so the measured time from end to end decides.
 *
 * @param value the value of the bounded metric, in ns
 */
export function earlierBacklogOf(
  expectation: Expectation,
  value: number,
  scenario: Scenario,
  {
    merged,
    steadiness,
    runs,
  }: { merged: Metrics; steadiness: SteadinessTracker; runs: readonly Pick<RunSummary, 'endToEnd'>[] },
): EarlierBacklog | undefined {
  const stage = boundedStage(expectation, scenario);
  if (stage === undefined) return undefined;
  const matters = (delay: number) => delay >= value && !holds(boundedBy(expectation)!, value + delay);
  const times = runs.flatMap(({ endToEnd }) => endToEnd?.get(expectation.text) ?? []);
  const whole = times.length > 0 ? sumOf(times) / times.length : undefined;
  if (whole !== undefined && !matters(whole - value)) return undefined;
  const backlogs = resourcesBefore(stage, scenario, merged).flatMap((resource) => {
    const { group, name, offered, time } = resource;
    if (group === stage || offered === 0) return [];
    const measured = queueLengthsOf(resource, merged.step).slice(Math.floor(scenario.warmUp / merged.step));
    const longest = Math.max(0, ...measured) / runs.length;
    // Little's law with the mean rate is too rough to report, but it ranks the queues.
    const delay = (longest * time) / offered;
    const isGrowing = steadiness.grows(group, name);
    return isGrowing || matters(delay)
      ? { delay, backlog: { stage, group, resource: name, longest, isGrowing } }
      : [];
  });
  const found = greatest(backlogs, ({ delay }) => delay);
  return found && { ...found.backlog, endToEnd_s: whole === undefined ? null : whole / SECOND };
}
