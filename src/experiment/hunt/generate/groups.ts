/** Chooses the node group that a generated fault targets. */

import { type Choose, chance, oneOf, weighted } from '../../../kernel/choose.js';
import { filtered, mapped } from '../../../kernel/collect.js';
import { groupsOf, type Selector } from '../../../language/selectors/selector.js';
import { canJump, clock } from '../../../sim/faults/clock.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { isRandom } from '../../../sim/faults/generate/nodes.js';
import { type AnyFault, type FaultAction, selectorsOf } from '../../../sim/faults/index.js';

/**
 * Chooses the group that a fault hits. Half of the time every group is equally likely; otherwise groups are weighted by
 * their number of nodes. Clock faults prefer groups that notice clock jumps, because drift takes long to have an
 * effect.
 */
export function generateGroup(choose: Choose, kind: AnyFault, able: readonly Target[]): Target {
  const jumping = kind === clock ? filtered(able, canJump) : [];
  const likely = jumping.length > 0 && chance(choose, 0.8) ? jumping : able;
  return chance(choose, 0.5)
    ? oneOf(choose, likely)
    : weighted(
        choose,
        mapped(likely, (group) => [group.count, group] as const),
      );
}

export const isJump = (action: FaultAction): boolean => action.kind === 'clock' && action.drift === 0;

/** Returns the nodes that a fault targets, so that a second fault can target them too. They must be a fixed set. */
export function victimsOf(
  action: FaultAction,
): { readonly nodes: Selector; readonly group: string } | undefined {
  const [nodes] = selectorsOf(action);
  if (nodes === undefined || nodes.kind === 'group' || isRandom(nodes)) return undefined;
  const [group, ...more] = groupsOf(nodes);
  return group === undefined || more.length > 0 ? undefined : { nodes, group };
}
