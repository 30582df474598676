/** Finds the backlog that work passes before it reaches the stage of a pipeline that an expectation bounds. */
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { queueLengthsOf, type ResourceMetrics, resourcesIn } from '../../../analysis/metrics/resource.js';
import type { EarlierBacklog } from '../../../analysis/results/expectation-reason.js';
import { greatest } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { END_TO_END } from '../../../model/end-to-end.js';
import { groupsCalledBy, upstreamOf } from '../../../scenario/called-groups.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { holds } from '../../../scenario/expectations/holds.js';
import {
  type Expectation,
  groupOf,
  keywordAndDataOf,
  withoutWindow,
} from '../../../scenario/expectations/index.js';
import { modelOf } from '../../../scenario/model-of.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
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
 * Returns the backlog that a bound on one stage leaves out, if it grows or if the bound could not absorb its delay. The
 * delay follows from the longest queue and the mean rate, by Little's law.
 *
 * @param value the value of the bounded metric, in ns
 */
export function earlierBacklogOf(
  expectation: Expectation,
  value: number,
  scenario: Scenario,
  { merged, steadiness, runs }: { merged: Metrics; steadiness: SteadinessTracker; runs: number },
): EarlierBacklog | undefined {
  const stage = boundedStage(expectation, scenario);
  if (stage === undefined) return undefined;
  const backlogs = resourcesBefore(stage, scenario, merged).flatMap((resource) => {
    const { group, name, offered, time } = resource;
    if (group === stage || offered === 0) return [];
    const measured = queueLengthsOf(resource, merged.step).slice(Math.floor(scenario.warmUp / merged.step));
    const longest = Math.max(0, ...measured) / runs;
    const [delay, isGrowing] = [(longest * time) / offered, steadiness.grows(group, name)];
    if (!isGrowing && (delay < value || holds(boundedBy(expectation)!, value + delay))) return [];
    return { stage, group, resource: name, longest, delay_s: delay / SECOND, isGrowing };
  });
  return greatest(backlogs, ({ delay_s }) => delay_s);
}

/** The stage whose time the expectation bounds. For a group that a queue delivers to, it is that queue. */
function boundedStage(expectation: Expectation, scenario: Scenario): string | undefined {
  const bound = withoutWindow(expectation);
  const name = groupOf(expectation);
  const measuresOf = (group: NodeGroup | undefined) => modelOf(scenario, group)?.measures ?? {};
  const stages = scenario.nodes.filter((group) => END_TO_END in measuresOf(group));
  const own = stages.find((group) => group.name === name);
  if (bound.kind === 'measured') return measuresOf(own)[bound.measure]?.isOfStage && name;
  const [keyword, data] = keywordAndDataOf(bound) ?? [];
  if (keyword?.isOfStage?.(data as never) !== true) return undefined;
  return (own ?? stages.find((group) => groupsCalledBy(group).includes(name)))?.name;
}
