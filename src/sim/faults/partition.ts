/** Partitions: messages between nodes are lost (`partition`), or held back until the fault ends (`hold`). */
import {
  PARTITIONS,
  parsePartition,
  printPartition,
  type Partition as Shape,
  selectorsIn,
  withSelectorsIn,
} from '../../language/selectors/partition.js';
import type { Selector } from '../../language/selectors/selector.js';
import type { Rule } from '../world/network.js';
import { cut, tellMonitors } from '../world/partition.js';
import type { Action } from './action.js';
import type { FaultKeyword } from './fault.js';
import { canCut, generateShape } from './generate/shapes.js';
import { type Scope, shrinkSelectors, weightOfSelector } from './shrink/selectors.js';

export interface Partition extends Action {
  readonly kind: 'partition';
  readonly shape: Shape;
}

export interface Hold extends Action {
  readonly kind: 'hold';
  readonly shape: Shape;
}

type Cut = Partition | Hold;
type Shared = 'fields' | 'read' | 'print' | 'selectors' | 'withSelectors' | 'inject' | 'draw' | 'complexity';

interface Own<A extends Cut> extends Omit<FaultKeyword<A>, Shared> {
  readonly cuts: string;
  readonly does: Rule['action'];
  readonly base: number;
}

const cuts = <A extends Cut>(own: Own<A>): FaultKeyword<A> => ({
  ...own,
  hitsClients: true,
  fields: {
    [own.name]: {
      kind: parsePartition,
      expected: `a shape of partition: ${PARTITIONS.map(({ name }) => name).join(', ')}`,
      examples: PARTITIONS.map(({ example }) => example),
      doc: own.cuts,
    },
  },
  read(values) {
    const shape = values[own.name] as Shape | undefined;
    return shape && ({ kind: own.name, shape } as A);
  },
  print: ({ shape }) => ({ [own.name]: printPartition(shape) }),
  selectors: ({ shape }) => selectorsIn(shape),
  withSelectors: (action, other) => ({ ...action, shape: withSelectorsIn(action.shape, other) }),
  inject(world, { shape }, draw) {
    const { blocks, nodes } = cut(world, shape, draw);
    if (nodes.length === 0) return undefined;
    const rule: Rule = { action: own.does, blocks, affected: 0, held: [] };
    world.network.rules.push(rule);
    tellMonitors(world);
    return {
      nodes,
      unit: own.does === 'drop' ? 'messages dropped' : 'messages held',
      affected: () => rule.affected,
      end() {
        world.network.lift(rule);
        tellMonitors(world);
      },
    };
  },
  canDraw: (cluster, group) => !group.never.has(own.name) && own.canDraw(cluster, group),
  draw: (choose, cluster, group, { nodes }) =>
    ({ kind: own.name, shape: generateShape(choose, cluster, group, nodes) }) as A,
  complexity: ({ shape }) => own.base + weightOfShape(shape),
});

export const partition = cuts<Partition>({
  name: 'partition',
  isScaleFree: true,
  about: 'Messages between some nodes are lost.',
  example: 'partition: isolate(leader(db))',
  cuts: 'The shape of the partition. Messages between the separated nodes are lost. As with TCP, a request or a response is sent again after 0.2, 0.6, 1.4, 3 s and so on, while its caller waits.',
  does: 'drop',
  base: 0,
  presets: [
    {
      label: 'Isolate',
      needs: 'messages',
      action: (of) => ({ kind: 'partition', shape: { kind: 'isolate', of } }),
    },
  ],
  weight: 3,
  canDraw: (cluster, { isOffline }) => !isOffline && canCut(cluster) && !cluster.never.has('message-lost'),
  *shrink(action, scope) {
    for (const shape of shrinkShapes(action.shape, scope)) yield { ...action, shape };
  },
});

export const hold = cuts<Hold>({
  name: 'hold',
  isScaleFree: true,
  about: 'Messages between some nodes are held back until the fault ends.',
  example: 'hold: one-way(db/1, db/2)',
  cuts: 'The shape of the partition. Messages between the separated nodes are delivered when the fault ends.',
  does: 'hold',
  base: 100,
  weight: 2,
  canDraw: (cluster, { isOffline }) => !isOffline && canCut(cluster),
  *shrink(action, scope) {
    yield { ...action, kind: 'partition' };
    for (const shape of shrinkShapes(action.shape, scope)) yield { ...action, shape };
  },
});

function* shrinkShapes(shape: Shape, scope: Scope): Iterable<Shape> {
  const isolate = (of: Selector): Shape => ({ kind: 'isolate', of });
  const shrink = (of: Selector): Iterable<Selector> => shrinkSelectors(of, scope);
  switch (shape.kind) {
    case 'isolate':
      for (const of of shrink(shape.of)) yield isolate(of);
      return;
    case 'split':
      yield isolate(shape.left);
      yield isolate(shape.right);
      for (const left of shrink(shape.left)) yield { ...shape, left };
      for (const right of shrink(shape.right)) yield { ...shape, right };
      return;
    case 'one-way':
      yield isolate(shape.from);
      yield isolate(shape.to);
      for (const from of shrink(shape.from)) yield { ...shape, from };
      for (const to of shrink(shape.to)) yield { ...shape, to };
      return;
    case 'halves':
    case 'bridge':
    case 'ring':
      for (const of of shrink(shape.of)) yield isolate(of);
      yield { kind: 'halves', of: shape.of };
      if (shape.kind === 'ring') yield { kind: 'bridge', of: shape.of };
  }
}

const SHAPES: Readonly<Record<Shape['kind'], number>> = {
  isolate: 0,
  split: 5,
  'one-way': 10,
  halves: 20,
  bridge: 30,
  ring: 40,
};

const weightOfShape = (shape: Shape): number =>
  selectorsIn(shape).reduce((total, selector) => total + weightOfSelector(selector), SHAPES[shape.kind]);
