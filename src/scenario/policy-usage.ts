/** How a scenario uses its call policies. The parser and the printer decide by this which properties have an effect. */
import type { Usage } from '../sim/calls/no-effect.js';
import type { NodeGroup } from './scenario.js';

/** The size of a group; `undefined` if unknown. */
export type CountOf = (group: string) => number | undefined;

/** Scripts and restarts of transactions repeat operations by themselves. */
export const usageByClients = (
  {
    target = '',
    script,
    restarts = 0,
  }: { target?: string | undefined; script?: unknown; restarts?: number | undefined },
  countOf: CountOf,
): Usage => ({ members: countOf(target) ?? Infinity, repeats: script !== undefined || restarts > 0 });

/** A parameter may name further groups that are called as one. A model in a file may state attempts in its code. */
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
