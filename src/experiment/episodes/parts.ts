/** The parts that a recurring fault can hit: single nodes, or sets of nodes that fail together. */

import { IN_CHARGE } from '../../analysis/results/roles.js';
import type { Selector } from '../../language/selectors/selector.js';
import type { FaultAction } from '../../sim/faults/index.js';
import { actionText, selectorsOf, withSelectors } from '../../sim/faults/index.js';
import { resolve, runningNodes } from '../../sim/world/selector.js';
import type { World } from '../../sim/world/world.js';

export interface Part {
  /** The failure in words, and the role of its node. Parts that have both in common are alike, so one of them stands for the others. */
  readonly name: string;
  readonly role?: string;
  readonly action: FaultAction;
  readonly groups: readonly string[];
  /** Whether it is a node with data, which may then differ from that of its peers. */
  readonly hasState: boolean;
}

/** The parts in this world, with the roles that they have now. */
export function partsIn(world: World, action: FaultAction): Part[] {
  const nodesOf = (selector: Selector) =>
    runningNodes(
      world,
      resolve(world, selector, () => 0),
    ).map((id) => world.nodes[id]!);
  const whole = (own: FaultAction): Part => ({
    name: actionText(own),
    action: own,
    groups: [
      ...new Set(
        selectorsOf(own)
          .flatMap(nodesOf)
          .map(({ group }) => group.name),
      ),
    ],
    hasState: false,
  });
  const split = (selector: Selector): Part[] => {
    if (selector.kind === 'union') return selector.of.flatMap(split);
    if (selector.kind !== 'group' && selector.kind !== 'all')
      return [whole(withSelectors(action, () => selector))];
    return [...Map.groupBy(nodesOf(selector), ({ group }) => group)].flatMap(
      ([{ name: group, members, model }, nodes]) => {
        const roles = IN_CHARGE.map((role) => ({ kind: 'role', role, group }) as const);
        const leading = nodes.length > 1 ? roles.findLast((each) => nodesOf(each).length > 0) : undefined;
        const leaders = leading ? nodesOf(leading) : [];
        const text = actionText(withSelectors(action, () => ({ kind: 'group', group })));
        return nodes.map((node) => ({
          name: text,
          ...(leading && { role: leaders.includes(node) ? leading.role : 'follower' }),
          action: withSelectors(action, () => ({ kind: 'node', group, index: members.indexOf(node.id) + 1 })),
          groups: [group],
          hasState: model?.kind === 'store' || model?.kind === 'cache' || model?.kind === 'queue',
        }));
      },
    );
  };
  return 'nodes' in action && selectorsOf(action).length === 1
    ? split(selectorsOf(action)[0]!)
    : [whole(action)];
}
