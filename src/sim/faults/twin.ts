/** Twin: a Byzantine node, which runs as two copies with one identity. See `world/twins.ts`. */

import { randomSubset } from '../../kernel/choose.js';
import { numbersFrom } from '../../kernel/collect.js';
import { groupsOf, type Selector } from '../../language/selectors/selector.js';
import { selector } from '../../language/selectors/setting.js';
import { tcpServer } from '../../model/tcp-server.js';
import type { Group } from '../declared-groups.js';
import { start } from '../world/lifecycle.js';
import { resolve } from '../world/selector.js';
import { Twins } from '../world/twins.js';
import { type FaultKeyword, printNodes } from './fault.js';
import { generateNode, mayHit, nodeOf, union } from './generate/nodes.js';
import { hasModel, hitsNodes, ids, type OnNodes } from './hits-nodes.js';
import { shrinkSelectors, weightOfSelector } from './shrink/selectors.js';

export interface Twin extends OnNodes {
  readonly kind: 'twin';
  /** The nodes and clients that talk to the second copy. */
  readonly with: Selector;
  /** Those that talk to both copies, whether or not they are among `with`. */
  readonly both?: Selector | undefined;
  readonly repeats?: number | undefined;
}

export const REPEATS_MAX = 100;

const onNodes = hitsNodes<Twin>({
  name: 'twin',
  about:
    'Nodes become Byzantine (malicious): each runs as two copies with one identity, and so can equivocate, vote twice and forget its state. Invariants ignore these nodes for the rest of the run.',
  example: 'twin: db/1, with: db/2',
  hits: 'Byzantine nodes, which run as two copies with one identity. The second copy starts with an empty disk, and keeps its state from one such fault to the next. Hunts generate this fault only if `kinds` lists it.',
  hitsClients: true,
  fields: {
    with: selector(
      'The nodes and clients that talk to the second copy while the fault lasts. All others talk to the original.',
    ),
    both: {
      ...selector(
        'The nodes that talk to both copies, and so can receive two different votes from one identity.',
      ),
      optional: true,
    },
    repeats: {
      kind: 'count',
      min: 1,
      max: REPEATS_MAX,
      optional: true,
      doc: 'How many more times both copies send each of their messages.',
    },
  },
  read: (values, nodes) =>
    values.with === undefined
      ? undefined
      : {
          kind: 'twin',
          nodes,
          with: values.with as Selector,
          ...(values.both !== undefined && { both: values.both as Selector }),
          ...(values.repeats !== undefined && { repeats: values.repeats as number }),
        },
  print: (action) => ({
    with: printNodes(action.with),
    both: action.both && printNodes(action.both),
    repeats: action.repeats,
  }),
  misuse({ nodes }, groups) {
    const named = groupsOf(nodes);
    const unfit = [...groups.values()].find(
      (group) => (named.size === 0 ? group.kind === 'nodes' : named.has(group.name)) && whyNoCopy(group),
    );
    return (
      unfit && {
        key: 'twin',
        expected: 'nodes that run a model, in a group of fixed size',
        received: `${unfit.name}, which ${whyNoCopy(unfit)}`,
        hint: 'name a replica here, and list those who talk to its second copy under with',
      }
    );
  },
  canHit: hasModel,
  hit(world, nodes, action, draw) {
    const audience = {
      twins: ids(nodes),
      nodes: new Set(resolve(world, action.with, draw)),
      both: new Set(action.both && resolve(world, action.both, draw)),
      repeats: action.repeats ?? 0,
      affected: 0,
    };
    if (audience.nodes.size === 0) return undefined;
    world.twins ??= new Twins(world);
    const { twins } = world;
    twins.audiences.push(audience);
    const copies = nodes.filter(({ isHonest }) => isHonest).map((node) => twins.add(node));
    for (const copy of copies) start(world, copy);
    return {
      nodes: audience.twins,
      unit: 'messages of second copies',
      affected: () => audience.affected,
      end: () => void twins.audiences.splice(twins.audiences.indexOf(audience), 1),
    };
  },
  isDrawnByDefault: false,
  weight: 1,
  canDraw: (_, { count, changesSize, runsProgram }) => count > 1 && !changesSize && !runsProgram,
  draw(choose, _, group, { nodes = generateNode(choose, group) }) {
    const honest = numbersFrom(1, group.count).filter((index) => !mayHit(nodes, group.name, index));
    if (honest.length === 0) return undefined;
    const some = randomSubset(choose, honest, choose.integer(1, honest.length));
    return { kind: 'twin', nodes, with: union(some.map((index) => nodeOf(group, index))) };
  },
  complexity: (action) =>
    weightOfSelector(action.with) +
    (action.both ? 1 + weightOfSelector(action.both) : 0) +
    (action.repeats ?? 0),
});

export const twin: FaultKeyword<Twin> = {
  ...onNodes,
  selectors: (action) => [action.nodes, action.with, ...(action.both ? [action.both] : [])],
  withSelectors: (action, other) => ({
    ...action,
    nodes: other(action.nodes),
    with: other(action.with),
    ...(action.both && { both: other(action.both) }),
  }),
  *shrink(action, scope) {
    const { both, repeats } = action;
    if (repeats) for (const fewer of [undefined, 1]) yield { ...action, repeats: fewer };
    if (both)
      for (const fewer of [undefined, ...shrinkSelectors(both, scope)]) yield { ...action, both: fewer };
    // Naming another node could add a twin to those of the other faults, and so cause a different failure.
    if (action.nodes.kind === 'union') for (const nodes of action.nodes.of) yield { ...action, nodes };
    for (const fewer of shrinkSelectors(action.with, scope)) yield { ...action, with: fewer };
  },
};

function whyNoCopy({ kind, changesSize, model }: Group): string | undefined {
  if (kind === 'clients') return 'is a client group';
  if (changesSize) return 'changes size';
  return model?.program !== undefined || tcpServer.of(model) !== undefined
    ? 'runs or serves real code'
    : undefined;
}
