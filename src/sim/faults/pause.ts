/** Pause: nodes stop for a while and keep their memory, as in a long garbage collection or a live migration. */
import { pause as pauseNode, resume } from '../world/lifecycle.js';
import { isUpOrCollecting } from '../world/node.js';
import { generateTargets } from './generate/nodes.js';
import { hitsNodes, ids, type OnNodes, remember } from './hits-nodes.js';

export interface Pause extends OnNodes {
  readonly kind: 'pause';
}

export const pause = hitsNodes<Pause>({
  name: 'pause',
  isScaleFree: true,
  about: 'Nodes stop (freeze) and keep their state, as with SIGSTOP or a long garbage collection.',
  example: 'pause: leader(db)',
  hits: 'Nodes that stop, and resume with the same state when the fault ends.',
  canHit: isUpOrCollecting,
  hit(world, nodes) {
    for (const node of nodes) pauseNode(world, node);
    const paused = remember(nodes);
    const stillPaused = () =>
      paused.filter(({ node, incarnation }) => node.incarnation === incarnation && !isUpOrCollecting(node));
    return {
      nodes: ids(nodes),
      unit: 'nodes paused',
      affected: () => nodes.length,
      end: () => {
        for (const { node } of stillPaused()) resume(world, node);
      },
      isOver: () => stillPaused().length === 0,
    };
  },
  presets: [{ label: 'Pause', action: (nodes) => ({ kind: 'pause', nodes }) }],
  weight: 2,
  canDraw: (_, { never }) => !never.has('pause'),
  draw: (choose, _, group, moment) => ({ kind: 'pause', nodes: generateTargets(choose, group, moment) }),
});
