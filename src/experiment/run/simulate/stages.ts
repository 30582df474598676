/** Sets up the lineage of a run that bounds the time of messages, or pushes messages to sessions. */
import { orderStatistic, sampleMean, sorted } from '../../../analysis/metrics/sample.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import { cached } from '../../../kernel/cached.js';
import { END_TO_END } from '../../../model/end-to-end.js';
import { groupsCalledBy, pulledBy, upstreamOf } from '../../../scenario/called-groups.js';
import {
  type Expectation,
  groupOf,
  keywordAndDataOf,
  withoutWindow,
} from '../../../scenario/expectations/index.js';
import { modelOf } from '../../../scenario/model-of.js';
import { pushesOf } from '../../../scenario/node-group.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { Lineage, type Stage } from '../../../sim/world/lineage.js';
import type { World } from '../../../sim/world/world.js';
import type { Needs } from './needs.js';

export function lineageOf(scenario: Scenario, world: World, { measures }: Needs): Lineage | undefined {
  const bounded = new Map<string, ReadonlySet<string>>();
  for (const [group, own] of measures)
    if (own.includes(END_TO_END)) bounded.set(group, upstreamOf(scenario, group));
  // The latency of a pushed message also counts from the action.
  const beforePushes = scenario.nodes
    .filter((group) => pushesOf(group).length > 0)
    .map(({ name }) => upstreamOf(scenario, name));
  const watched = new Map(stageBoundsIn(scenario).map(({ stage, upstream }) => [stage, upstream]));
  const isOptional = bounded.size + beforePushes.length === 0;
  if (isOptional && watched.size === 0) return undefined;
  const paths = [...bounded.values(), ...watched.values(), ...beforePushes];
  const stages = scenario.nodes.flatMap((group): Stage[] => {
    const { name } = group;
    const isNeeded = paths.some((upstream) => upstream.has(name));
    const { model } = world.groups.get(name)!;
    if (!isNeeded || model!.measures?.[END_TO_END] === undefined) return [];
    return [
      {
        name,
        store: pulledBy(group, model)[0] ?? name,
        upstream: bounded.get(name) ?? watched.get(name),
        isBounded: bounded.has(name),
      },
    ];
  });
  const { calls } = world.callers;
  return new Lineage(
    world,
    stages,
    (client, id) => calls.attemptOf(client, id)?.operation.outgoing.operationSeed,
    isOptional
      ? () => {
          world.lineage = undefined;
        }
      : undefined,
  );
}

/** The stage whose time the expectation bounds. For a group that a queue delivers to, it is that queue. */
export function boundedStage(expectation: Expectation, scenario: Scenario): string | undefined {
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

/** The bounds on one stage that have a node group before that stage. */
const stageBoundsIn = cached((scenario: Scenario) =>
  [...scenario.expect, ...scenario.observe].flatMap((expectation) => {
    const stage = boundedStage(expectation, scenario);
    if (stage === undefined) return [];
    const upstream = upstreamOf(scenario, stage);
    return upstream.size > 1 ? { expectation, stage, upstream } : [];
  }),
);

/** Takes the statistic of each bound on one stage from end to end. A bound on each window or key gets the maximum. */
export function endToEndIn(scenario: Scenario, { lineage }: World): Pick<RunRecord, 'endToEnd'> {
  if (lineage === undefined) return {};
  const times = stageBoundsIn(scenario).flatMap(({ expectation, stage }) => {
    const values = lineage.timesTo(stage);
    if (values.length === 0) return [];
    const metric = expectation.kind === 'measured' ? expectation.metric : undefined;
    const time =
      metric?.kind === 'mean'
        ? sampleMean({ values })
        : orderStatistic(sorted({ values }), metric?.kind === 'quantile' ? metric.quantile : 1);
    return [[expectation.text, time] as const];
  });
  return times.length === 0 ? {} : { endToEnd: new Map(times) };
}

/** The messages that never reached a push. Call it after the stages have reported the messages that remain. */
export function unpushedIn(scenario: Scenario, { lineage }: World): Pick<RunRecord, 'unpushed'> {
  if (lineage === undefined) return {};
  const unpushed = scenario.clients.flatMap(({ name }) => {
    const pushers = scenario.nodes.filter((group) =>
      pushesOf(group).some(({ sessions }) => sessions === name),
    );
    return lineage.unpushed(name, new Set(pushers.flatMap((group) => [...upstreamOf(scenario, group.name)])));
  });
  return unpushed.length === 0 ? {} : { unpushed };
}
