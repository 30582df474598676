/** Shared code for faults that apply to the nodes matched by a selector. */

import { filtered, mapped } from '../../kernel/collect.js';
import type { Stream } from '../../kernel/random.js';
import type { Values } from '../../language/read-settings.js';
import type { Selector } from '../../language/selectors/selector.js';
import { selector } from '../../language/selectors/setting.js';
import { checkedSettings, type Settings } from '../../language/setting.js';
import type { FaultEffect } from '../../model/extensions.js';
import type { Node } from '../world/node.js';
import { resolve } from '../world/selector.js';
import type { World } from '../world/world.js';
import type { Action, Active } from './action.js';
import type { Administrator } from './administrator.js';
import { type FaultKeyword, type Printed, printNodes } from './fault.js';
import { type Scope, shrinkSelectors, weightOfSelector } from './shrink/selectors.js';

export interface OnNodes extends Action {
  readonly nodes: Selector;
}

type Shared =
  'fields' | 'read' | 'print' | 'selectors' | 'withSelectors' | 'inject' | 'shrink' | 'complexity';

interface Own<A extends OnNodes> extends Omit<FaultKeyword<A>, Shared> {
  /** Description of the key that names the fault, shown in editors. */
  readonly hits: string;
  /** The fault's other properties. */
  readonly fields?: Settings;
  read?(values: Values<Settings>, nodes: Selector): A | undefined;
  print?(action: A): Printed;
  /** Whether the fault would affect this node now. */
  canHit(node: Node): boolean;
  /** Starts the fault. Returns `undefined` if it must wait. */
  hit(
    world: World,
    nodes: readonly Node[],
    action: A,
    draw: Stream,
    administrator: Administrator,
  ): Active | undefined;
  shrink?(action: A): Iterable<Action>;
  /** The complexity score of the action, not counting its selector. The default is 0. */
  complexity?(action: A): number;
}

export const hitsNodes = <A extends OnNodes>(own: Own<A>): FaultKeyword<A> => ({
  ...own,
  fields: { [own.name]: selector(own.hits), ...checkedSettings(own.name, own.fields ?? {}) },
  read(values) {
    const nodes = values[own.name] as Selector | undefined;
    if (nodes === undefined) return undefined;
    return own.read === undefined ? ({ kind: own.name, nodes } as A) : own.read(values, nodes);
  },
  print: (action) => ({ [own.name]: printNodes(action.nodes), ...own.print?.(action) }),
  canDraw: (cluster, group) => !group.never.has(own.name) && own.canDraw(cluster, group),
  selectors: ({ nodes }) => [nodes],
  withSelectors: (action, other) => ({ ...action, nodes: other(action.nodes) }),
  inject(world, action, draw, administrator) {
    const matching = mapped(resolve(world, action.nodes, draw), (id) => world.nodes[id]!);
    const nodes = filtered(matching, (node) => own.canHit(node));
    // A fault on a whole group, zone or region also applies to later instances. A fault on particular nodes waits until
    // one of them exists.
    const isOfGroup = action.nodes.kind === 'group' || 'place' in action.nodes;
    return !nodes.some(({ exists }) => exists || isOfGroup)
      ? undefined
      : own.hit(world, nodes, action, draw, administrator);
  },
  *shrink(action, scope: Scope) {
    if (own.shrink !== undefined) yield* own.shrink(action);
    for (const nodes of shrinkSelectors(action.nodes, scope)) yield { ...action, nodes };
  },
  complexity: (action) => (own.complexity?.(action) ?? 0) + weightOfSelector(action.nodes),
});

/**
 * Applies an effect to the nodes until the fault ends. Their model reads the effect with `ctx.fault`. The fault's
 * report counts those reads under the label `unit`, for example `responses replaced`.
 */
export function applyEffect<Value>(
  nodes: readonly Node[],
  { name }: FaultEffect<Value>,
  value: Value,
  unit: string,
): Active {
  const effect = { name, value, affected: 0 };
  for (const node of nodes) node.effects = [...(node.effects ?? []), effect];
  return {
    nodes: ids(nodes),
    unit,
    affected: () => effect.affected,
    end() {
      for (const node of nodes) node.effects = node.effects!.filter((other) => other !== effect);
    },
  };
}

export const hasModel = (node: Node): boolean => node.group.model !== undefined;
export const ids = (nodes: readonly Node[]) => mapped(nodes, (node) => node.id);

/** Pairs each node with its current incarnation number, so that a later restart can be detected. */
export const remember = (nodes: readonly Node[]) =>
  nodes.map((node) => ({ node, incarnation: node.incarnation }));
