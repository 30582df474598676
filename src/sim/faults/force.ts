/** Brings about an episode that a mechanism implies, such as a breaker that opens by chance. */

import { shuffleFront } from '../../kernel/random.js';
import { listed } from '../../kernel/text.js';
import type { Node } from '../world/node.js';
import type { World } from '../world/world.js';
import type { Active } from './action.js';
import { hitsNodes, ids, type OnNodes } from './hits-nodes.js';

export interface Force extends OnNodes {
  readonly kind: 'force';
  readonly episode: string;
  readonly times?: number | undefined;
}

export const force = hitsNodes<Force>({
  name: 'force',
  about:
    'A rare episode that the design implies begins now, such as the expiry of a hot cache entry. Verdicts use this fault to test such episodes.',
  example: 'force: api, episode: open breaker to db',
  hits: 'The nodes or clients of which one has the episode.',
  fields: {
    episode: {
      kind: 'text',
      expected: 'the name of an episode',
      doc: 'The name of the episode, as a result prints it.',
    },
    times: {
      kind: 'count',
      min: 2,
      optional: true,
      doc: 'For the failure of a fail step: how many attempts of the same request fail in a row.',
    },
  },
  read: ({ episode, times }, nodes) =>
    episode === undefined
      ? undefined
      : { kind: 'force', nodes, episode: episode as string, times: times as number | undefined },
  print: ({ episode, times }) => ({ episode, ...(times && { times }) }),
  instant: true,
  hitsClients: true,
  canHit: ({ mode }) => mode !== 'down',
  hit(world, nodes, { episode, times }, draw) {
    const order = [...nodes];
    shuffleFront(order, order.length, draw);
    const forced: Node[] = [];
    for (const node of order) {
      const spec = world.episodes
        .specsAt(node, episode)
        .find((each) => world.asNode(node, () => each.force(times)));
      if (spec === undefined) continue;
      forced.push(node);
      if (!spec.isJoint) break;
    }
    return activeAt(world, forced, nodes[0]!.group.name);
  },
  isDrawnByDefault: false,
  weight: 0,
  canDraw: () => false,
  draw: () => undefined,
});

const activeAt = (world: World, forced: readonly Node[], group: string): Active => ({
  nodes: ids(forced),
  unit: 'episodes forced',
  affected: () => forced.length,
  whyIdle() {
    const names = world.episodes.namesIn(group);
    return names.length > 0 ? `the episodes of ${group} are ${listed(names)}` : `${group} has no episodes`;
  },
  end() {},
});
