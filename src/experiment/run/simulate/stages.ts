/** Sets up the lineage of a run that bounds the time from end to end, or pushes messages to sessions. */
import { measuredPeriod } from '../../../analysis/record/grid.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import { END_TO_END } from '../../../model/end-to-end.js';
import { pulledBy, upstreamOf } from '../../../scenario/called-groups.js';
import { pushesOf } from '../../../scenario/node-group.js';
import type { Scenario } from '../../../scenario/scenario.js';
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
  const paths = [...bounded.values(), ...beforePushes];
  if (paths.length === 0) return undefined;
  const stages = scenario.nodes.flatMap((group): Stage[] => {
    const { name } = group;
    const isNeeded = paths.some((upstream) => upstream.has(name));
    const { model } = world.groups.get(name)!;
    if (!isNeeded || model!.measures?.[END_TO_END] === undefined) return [];
    return [{ name, store: pulledBy(group, model)[0] ?? name, upstream: bounded.get(name) }];
  });
  const { calls } = world.callers;
  return new Lineage(
    world,
    stages,
    (client, id) => calls.attemptOf(client, id)?.operation.outgoing.operationSeed,
  );
}

/** The messages that never reached a push. Call it after the stages have reported the messages that remain. */
export function unpushedIn(scenario: Scenario, { lineage }: World): Pick<RunRecord, 'unpushed'> {
  if (lineage === undefined) return {};
  const unpushed = scenario.clients.flatMap(({ name }) => {
    const pushers = scenario.nodes.filter((group) =>
      pushesOf(group).some(({ sessions }) => sessions === name),
    );
    return lineage.unpushed(
      name,
      new Set(pushers.flatMap((group) => [...upstreamOf(scenario, group.name)])),
      measuredPeriod(scenario),
    );
  });
  return unpushed.length === 0 ? {} : { unpushed };
}
