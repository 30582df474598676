/** The `restart` fault starts crashed nodes before their crash fault is due to end. */
import { start } from '../world/lifecycle.js';
import { groupOf } from './generate/nodes.js';
import { hasModel, hitsNodes, ids, type OnNodes } from './hits-nodes.js';

export interface Restart extends OnNodes {
  readonly kind: 'restart';
}

export const restart = hitsNodes<Restart>({
  name: 'restart',
  isScaleFree: true,
  about: 'Nodes that are down start again.',
  example: 'restart: db',
  hits: 'Nodes that start again.',
  canHit: (node) => node.mode === 'down' && node.exists && hasModel(node),
  hit(world, nodes) {
    for (const node of nodes) start(world, node);
    return { nodes: ids(nodes), unit: 'nodes restarted', affected: () => nodes.length, end: () => {} };
  },
  instant: true,
  isMarked: true,
  weight: 1,
  canDraw: (_, { never }) => !never.has('crash'),
  draw: (_, __, group) => ({ kind: 'restart', nodes: groupOf(group) }),
});
