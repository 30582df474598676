/** How a scenario uses its call policies. The parser and the printer use this to find properties that have no effect. */
import type { AnyModel } from '../model/model.js';
import type { Usage } from '../sim/calls/no-effect.js';
import { keywordOf } from '../sim/steps/keywords.js';
import { allSteps, groupsCalled } from '../sim/steps/parts.js';
import type { NodeGroup } from './scenario.js';

/** The size of a group; `undefined` if unknown. */
export type CountOf = (group: string) => number | undefined;

/**
 * Describes how clients use their policy. Scripts and transaction restarts repeat operations even if the policy has no
 * retries.
 */
export const usageByClients = (
  {
    target = '',
    script,
    restarts = 0,
  }: { target?: string | undefined; script?: unknown; restarts?: number | undefined },
  countOf: CountOf,
): Usage => ({
  members: countOf(target) ?? Infinity,
  repeats: script !== undefined || restarts > 0,
});

/**
 * Describes how nodes use their policy. Groups that are listed in the same parameter count as one callee. A custom
 * model is assumed to retry, because its code may set `attempts`.
 */
export function usageByNodes(
  { model, params }: Pick<NodeGroup, 'model' | 'params'>,
  callee: string,
  countOf: CountOf,
): Usage {
  const lists = Object.values(params).flatMap((each) =>
    typeof each === 'object' && 'nodes' in each && each.nodes[0] === callee ? [each.nodes] : [],
  );
  const sizes = [[callee], ...lists].map((names) =>
    names.reduce((sum, name) => sum + (countOf(name) ?? Infinity), 0),
  );
  return { members: Math.max(...sizes), repeats: model.startsWith('.') };
}

/** Whether only steps call this group. The code of a model may pass a policy of its own. */
export const isCalledBySteps = ({ model, params }: NodeGroup, callee: string): boolean =>
  !model.startsWith('.') &&
  groupsCalled(stepsIn(params)).includes(callee) &&
  !groupsIn(params).includes(callee);

/** The groups that a node group can call, fallbacks included; `undefined` if they are unknown. */
export function calleesOf(
  { name, params, calls }: Pick<NodeGroup, 'name' | 'params' | 'calls'>,
  model: AnyModel | undefined,
): ReadonlySet<string> | undefined {
  const steps = stepsIn(params);
  // A step that a plugin defines may call a group without declaring the call.
  const isOpaque = [...allSteps(steps)].some((step) => step.keyword !== undefined && !keywordOf(step).callee);
  if (model?.callees === undefined || isOpaque) return undefined;
  const callees = new Set(
    model.callees.flatMap((kind) =>
      kind === 'peers' ? name : [...groupsIn(params), ...groupsCalled(steps)],
    ),
  );
  // A set's iterator also visits elements added during the loop, so chains of fallbacks are followed.
  for (const callee of callees) {
    const fallback = calls[callee]?.fallback;
    if (fallback?.kind === 'call') callees.add(fallback.group);
  }
  return callees;
}

const stepsIn = (params: NodeGroup['params']) =>
  Object.values(params).flatMap((each) =>
    typeof each === 'object' && 'steps' in each ? each.steps.flatMap(({ steps }) => steps) : [],
  );

const groupsIn = (params: NodeGroup['params']): readonly string[] =>
  Object.values(params).flatMap((each) => {
    if (typeof each !== 'object') return [];
    if ('routes' in each) return each.routes.map(({ group }) => group);
    return 'nodes' in each ? each.nodes : [];
  });
