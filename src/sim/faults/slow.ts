/** Slow nodes: their jobs and disk syncs take several times as long. Timers and clocks are not affected. */

import { spread } from '../../kernel/choose.js';
import { sumOf } from '../../kernel/collect.js';
import { roundedDown } from '../../kernel/samples.js';
import { slowDown, speedUp } from '../world/lifecycle.js';
import { generateTargets } from './generate/nodes.js';
import { hasModel, hitsNodes, ids, type OnNodes } from './hits-nodes.js';

export interface Slow extends OnNodes {
  readonly kind: 'slow';
  /** Factor by which work takes longer. */
  readonly by: number;
}

/** Simpler factors to try when shrinking. */
const ROUND_FACTORS = [2, 10];

export const slow = hitsNodes<Slow>({
  name: 'slow',
  isScaleFree: true,
  about: 'Nodes become slower by a factor.',
  example: 'slow: db/1, by: 3',
  hits: 'Nodes that become slower.',
  fields: {
    by: {
      kind: 'number',
      min: 1,
      max: 1e6,
      expected: 'a factor from 1 to 1000000, such as 3 or 1.5',
      doc: 'The factor by which jobs and disk syncs take longer; timers are not affected.',
    },
  },
  read: ({ by }, nodes) => (by === undefined ? undefined : { kind: 'slow', nodes, by: by as number }),
  print: ({ by }) => ({ by }),
  canHit: hasModel,
  hit(world, nodes, { by }) {
    const effects = nodes.map((node) => {
      const effect = { factor: by, affected: 0 };
      slowDown(world, node, effect);
      return effect;
    });
    return {
      nodes: ids(nodes),
      unit: 'jobs and disk syncs slowed',
      affected: () => (by === 1 ? 0 : sumOf(effects, ({ affected }) => affected)),
      end: () => {
        nodes.forEach((node, i) => {
          speedUp(world, node, effects[i]!);
        });
      },
    };
  },
  presets: [{ label: 'Slow', needs: 'work', action: (nodes) => ({ kind: 'slow', nodes, by: 5 }) }],
  weight: 1,
  canDraw: (_, { never, works }) => !never.has('pause') && works,
  draw: (choose, _, group, moment) => ({
    kind: 'slow',
    nodes: generateTargets(choose, group, moment),
    by: roundedDown(Math.floor(spread(choose, 2, 200)), 1),
  }),
  *shrink(action) {
    yield { kind: 'pause', nodes: action.nodes } as OnNodes;
    for (const by of ROUND_FACTORS) if (by < action.by) yield { ...action, by };
  },
  complexity: ({ by }) => 10 + String(by).length,
});
