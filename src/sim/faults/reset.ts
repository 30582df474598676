/** Connection resets: the TCP connections of programs break while data is being sent. */
import { drawFrom, mix } from '../../kernel/hash.js';
import { notation } from '../../language/quantity-format.js';
import type { NodeId } from '../../model/message.js';
import { generateShare } from './generate/links.js';
import { generateTargets } from './generate/nodes.js';
import { hitsNodes, ids, type OnNodes } from './hits-nodes.js';

export interface Reset extends OnNodes {
  readonly kind: 'reset';
  /** Share of the writes, 0..1. */
  readonly share: number;
  /** If set, only the write with this number (counted from 1) breaks its connection. */
  readonly only?: number;
}

export const reset = hitsNodes<Reset>({
  name: 'reset',
  about:
    'Connections of programs are reset. A request or a response is lost, and both ends get the error `ECONNRESET`.',
  example: 'reset: web, share: 10%',
  hits: 'Nodes that run a program. The fault applies to their incoming and outgoing connections, including those to modelled stores.',
  fields: {
    share: {
      kind: 'ratio',
      positive: true,
      default: '100%',
      doc: 'Share of the requests and responses that break their connection.',
    },
    only: {
      kind: 'count',
      min: 1,
      optional: true,
      doc: 'Only the request or response with this number breaks its connection. Counting begins when the fault starts. Shrinking produces such faults.',
    },
  },
  read: ({ share, only }, nodes) =>
    share === undefined
      ? undefined
      : { kind: 'reset', nodes, share: share as number, ...(typeof only === 'number' && { only }) },
  print: ({ share, only }) => ({ share: share === 1 ? undefined : notation('ratio', share), only }),
  canHit: (node) => node.group.model?.program !== undefined,
  hit(world, nodes, { share, only }) {
    const { resets, resetSeed } = world.programs!;
    const hit = new Set(ids(nodes));
    let affected = 0;
    let writes = 0;
    let instant = -1;
    let writesBefore = 0;
    // The choice depends only on the time and the nodes, so shrinking can narrow the fault and keep its effect. Writes
    // at the same instant get independent choices. Otherwise an immediate retry would always be reset too.
    const breaks = (from: NodeId, to: NodeId) => {
      if (!hit.has(from) && !hit.has(to)) return false;
      if (instant !== world.kernel.now) [instant, writesBefore] = [world.kernel.now, writes];
      const link = mix(mix(resetSeed, from * 0x10000 + to), ++writes - writesBefore);
      const isBroken = (only ?? writes) === writes && drawFrom(link, instant | 0) < share;
      if (isBroken) affected++;
      return isBroken;
    };
    resets.push(breaks);
    return {
      nodes: ids(nodes),
      unit: 'connections reset',
      affected: () => affected,
      end: () => {
        resets.splice(resets.indexOf(breaks), 1);
      },
    };
  },
  weight: 3,
  canDraw: (_, { runsProgram }) => runsProgram,
  draw: (choose, _, group, moment) => ({
    kind: 'reset',
    nodes: generateTargets(choose, group, moment, 0.5),
    share: generateShare(choose, 0.05, 0.5),
  }),
  *shrink(action) {
    if (action.share < 1) yield { ...action, share: 1 };
  },
  complexity: ({ share }) => (share === 1 ? 5 : 10),
});
