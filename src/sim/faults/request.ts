/** An administrator's request to one node, such as a change of membership. */

import { type Choose, chance, oneOf, weighted } from '../../kernel/choose.js';
import type { Json } from '../../kernel/json.js';
import { groupsOf, printSelector, type Selector } from '../../language/selectors/selector.js';
import { selector } from '../../language/selectors/setting.js';
import { anyValue } from '../../language/setting.js';
import { didYouMean } from '../../language/suggest.js';
import type { AdminRequest } from './administrator.js';
import { type FaultKeyword, printNodes } from './fault.js';
import type { Target } from './generate/cluster.js';
import { generateMembers, generateNode, groupOf, nodeOf } from './generate/nodes.js';
import { shrinkSelectors, weightOfSelector } from './shrink/selectors.js';

export const request: FaultKeyword<AdminRequest> = {
  name: 'request',
  about: 'An administrator sends a node a request, such as a change of membership.',
  example: 'request: leader(db), f: transfer',
  fields: {
    request: selector(
      'The node that receives the request. If several nodes match, only the first that is running receives it.',
    ),
    f: {
      kind: 'text',
      expected: 'the name of a request',
      doc: 'The name of the request, such as transfer.',
    },
    value: anyValue('The value in the request.'),
    nodes: { ...selector('Nodes whose ids are sent in the request.'), optional: true },
  },
  read({ request: node, f, value = null, nodes }) {
    if (node === undefined || f === undefined) return undefined;
    return {
      kind: 'request',
      node: node as Selector,
      f: f as string,
      value: value as Json,
      nodes: nodes as Selector | undefined,
    };
  },
  print: ({ node, f, value, nodes }) => ({
    request: printNodes(node),
    f,
    value: value === null ? undefined : value,
    nodes: nodes && printNodes(nodes),
  }),
  selectors: ({ node, nodes }) => (nodes === undefined ? [node] : [node, nodes]),
  withSelectors: (action, other) => ({
    ...action,
    node: other(action.node),
    nodes: action.nodes && other(action.nodes),
  }),
  misuse({ node, f }, groups) {
    for (const name of groupsOf(node)) {
      const { model, count } = groups.get(name) ?? {};
      const known = model?.nodeRequests;
      if (known === undefined) continue;
      if (!known.includes(f)) {
        const expected = `a request that ${name} accepts: ${known.join(', ')}`;
        return { key: 'f', expected, received: f, hint: didYouMean(f, known) };
      }
      if (!isOneNode(node) && count !== 1)
        return {
          key: 'request',
          expected: `one node, such as ${name}/1, because ${f} acts only on the node that receives it`,
          received: printSelector(node),
          hint: 'write one fault for each node',
        };
    }
    return undefined;
  },
  instant: true,
  inject: (_, action, draw, administrator) => administrator.submit(action, draw),
  weight: 3,
  canDraw: (_, { admin, never }) => admin.length > 0 && !never.has('request'),
  draw(choose, _, group) {
    const { f, of, nodesMin } = oneOf(choose, group.admin);
    const node: Selector =
      of === undefined ? generateReceiver(choose, group) : { kind: 'role', role: of, group: group.name };
    const nodes = nodesMin === undefined ? undefined : drawMemberSet(choose, group, nodesMin);
    return { kind: 'request', node, f, value: null, nodes };
  },
  *shrink(action, scope) {
    // Shrink only the receiver. `nodes` is the argument of the request, and a smaller set may not be a valid argument.
    for (const node of shrinkSelectors(action.node, scope)) yield { ...action, node };
  },
  complexity: ({ node, nodes }) =>
    weightOfSelector(node) + (nodes === undefined ? 0 : weightOfSelector(nodes)),
};

const isOneNode = (node: Selector): boolean =>
  node.kind === 'node' ||
  node.kind === 'role' ||
  (node.kind === 'random' && node.count === 1 && node.share === undefined);

const generateReceiver = (choose: Choose, group: Target): Selector =>
  chance(choose, 0.5) ? generateNode(choose, group) : { kind: 'random', of: groupOf(group), count: 1 };

/** Generates the argument of a membership change: all, all but one, a majority or any number of members. */
function drawMemberSet(choose: Choose, group: Target, min: number): Selector {
  const { count } = group;
  const least = Math.min(count, Math.max(1, min));
  const most = Math.max(least, Math.min(count, Math.floor(count / 2) + 1));
  switch (
    weighted(choose, [
      [0.3, 'all'],
      [count > least ? 0.3 : 0, 'but one'],
      [0.3, 'most'],
      [0.1, 'any'],
    ] as const)
  ) {
    case 'all':
      return groupOf(group);
    case 'but one':
      return { kind: 'others', of: groupOf(group), but: nodeOf(group, choose.integer(1, count)) };
    case 'most':
      return generateMembers(choose, group, choose.integer(most, count));
    case 'any':
      return generateMembers(choose, group, choose.integer(least, count));
  }
}
