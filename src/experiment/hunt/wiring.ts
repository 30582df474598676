/** Decides whether shrinking changed the path of requests and data through a system. */

import { groupsCalledBy } from '../../scenario/called-groups.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import type { OperationSteps, Step } from '../../sim/steps/index.js';
import { insideOf, keywordOf } from '../../sim/steps/keywords.js';
import { allSteps, timesOf } from '../../sim/steps/parts.js';

/**
 * Whether the candidate has other targets, callees or steps than the original. Three changes do not count: bypassing a
 * group that only forwards requests, removing a group that is not connected to the remaining groups, and changing steps
 * that only take time.
 */
export function isRewired(first: Scenario, candidate: Scenario): boolean {
  const behind = (name: string, hopsLeft = first.nodes.length): string => {
    const group = named(first.nodes, name);
    return group !== undefined && hopsLeft > 0 && onlyForwards(group)
      ? behind(groupsCalledBy(group)[0]!, hopsLeft - 1)
      : name;
  };
  const wiringOf = (group: NodeGroup) =>
    JSON.stringify([
      [...new Set(groupsCalledBy(group).map((name) => behind(name)))],
      operationsOf(group).map(({ operation, steps }) => [
        operation,
        effectsOf(steps).map((step) => {
          const callee = keywordOf(step).callee?.(step);
          return [step.kind, callee && behind(callee.group), callee?.f];
        }),
      ]),
    ]);
  return (
    candidate.clients.some(
      ({ name, target }) => behind(target) !== behind(named(first.clients, name)?.target ?? target),
    ) ||
    first.nodes.some((group) => {
      const kept = named(candidate.nodes, group.name);
      if (kept !== undefined) return kept !== group && wiringOf(kept) !== wiringOf(group);
      return !onlyForwards(group) && groupsCalledBy(group).some((name) => named(candidate.nodes, name));
    })
  );
}

export const named = <G extends { readonly name: string }>(groups: readonly G[], name: string) =>
  groups.find((group) => group.name === name);

/** Whether the group passes each request unchanged to one other group, and does nothing else that has an effect. */
function onlyForwards(group: NodeGroup): boolean {
  const operations = operationsOf(group);
  return (
    groupsCalledBy(group).length === 1 &&
    operations.length > 0 &&
    operations.every(({ operation, steps }) => {
      const [step, ...others] = effectsOf(steps);
      const isOneCall = step?.kind === 'call' && others.length === 0;
      return isOneCall && (keywordOf(step).callee?.(step)?.f ?? operation) === operation;
    })
  );
}

const operationsOf = ({ params }: NodeGroup): readonly OperationSteps[] =>
  Object.values(params).flatMap((each) => (typeof each === 'object' && 'steps' in each ? each.steps : []));

/** All steps, including nested ones, that do more than take time. */
const effectsOf = (steps: readonly Step[]): readonly Step[] =>
  [...allSteps(steps)].filter(
    (step) => timesOf(step).length === 0 || insideOf(step).ways.length > 0 || keywordOf(step).callee,
  );
