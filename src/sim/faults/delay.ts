/** Delay: nodes handle messages, timers and job completions late and one at a time. */
import { sumOf } from '../../kernel/collect.js';
import { type Distribution, printDistribution } from '../../language/distributions/index.js';
import { distribution } from '../../language/distributions/setting.js';
import { compileDraw } from '../world/draw.js';
import { delay as delayNode, endDelay } from '../world/lifecycle.js';
import { generateDelay } from './generate/links.js';
import { generateTargets } from './generate/nodes.js';
import { hitsNodes, ids, type OnNodes } from './hits-nodes.js';
import { constantOf, weightOfDraw } from './shrink/constants.js';

export interface Delay extends OnNodes {
  readonly kind: 'delay';
  readonly by: Distribution;
}

export const delay = hitsNodes<Delay>({
  name: 'delay',
  isScaleFree: true,
  about:
    'Nodes handle each message, timer and job completion after a delay, one at a time, which adds latency.',
  example: 'delay: db/1, by: 20ms',
  hits: 'Nodes that handle each message, timer and job completion after a delay.',
  fields: {
    by: distribution('duration', 'The delay for each message, timer and job completion.'),
  },
  read: ({ by }, nodes) => (by === undefined ? undefined : { kind: 'delay', nodes, by: by as Distribution }),
  print: ({ by }) => ({ by: printDistribution(by) }),
  canHit: (node) => node.delay === undefined,
  hit(world, nodes, { by }, draw) {
    const late = compileDraw(by).bind(() => draw);
    const effects = nodes.map((node) => {
      const effect = { by: late, affected: 0 };
      delayNode(node, effect);
      return effect;
    });
    return {
      nodes: ids(nodes),
      unit: 'messages and timers delayed',
      affected: () => sumOf(effects, ({ affected }) => affected),
      end: () => {
        for (const node of nodes) endDelay(world, node);
      },
    };
  },
  weight: 1,
  canDraw: (_, { never }) => !never.has('pause'),
  draw: (choose, _, group, moment) => ({
    kind: 'delay',
    nodes: generateTargets(choose, group, moment),
    by: generateDelay(choose, 0.5, 100),
  }),
  *shrink(action) {
    yield { kind: 'pause', nodes: action.nodes } as OnNodes;
    yield { ...action, by: constantOf(action.by) };
  },
  complexity: ({ by }) => 100 + weightOfDraw(by),
});
