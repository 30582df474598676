/** Limits how many nodes of a group a crash may leave down or recovering, for protocols that assume such a limit. */
import type { Setting } from '../../language/setting.js';
import type { Node } from '../world/node.js';
import type { World } from '../world/world.js';

export const downMaxField: Setting = {
  kind: 'count',
  min: 1,
  optional: true,
  doc: 'The most nodes of a group that may be down or recovering at once. The fault spares nodes to stay within this limit, and waits if no node can be hit. Hunts set it if the model assumes a limit.',
};

/** Whether the node is down, or its model says that it is still recovering. */
export function isDown(world: World, node: Node): boolean {
  const { mode, state, group } = node;
  if (mode === 'down') return true;
  const isRecovering = group.model?.isRecovering;
  return isRecovering !== undefined && state !== undefined && world.asNode(node, () => isRecovering(state));
}

/** Returns the nodes that can crash together. A recovering node can always crash again. */
export function withinLimit(world: World, nodes: readonly Node[], downMax = Infinity): readonly Node[] {
  if (downMax === Infinity) return nodes;
  const chosen: Node[] = [];
  for (const node of nodes) {
    const others = node.group.members.map((id) => world.nodes[id]!).filter((other) => other !== node);
    if (others.filter((other) => chosen.includes(other) || isDown(world, other)).length < downMax)
      chosen.push(node);
  }
  return chosen;
}
