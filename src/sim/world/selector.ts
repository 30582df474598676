/** Resolves selectors such as `leader(db)` to the nodes that match now. */
import { filtered, mapped } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import type { Stream } from '../../kernel/random.js';
import type { Selector } from '../../language/selectors/selector.js';
import type { NodeId } from '../../model/message.js';
import { isUpOrCollecting } from './node.js';
import type { World } from './world.js';

/**
 * Matching nodes in the order of their numbers, without duplicates. The name of a group that changes size also matches
 * the nodes that do not exist yet, so that a lasting fault applies to later instances.
 */
export function resolve(world: World, selector: Selector, draw: Stream): readonly NodeId[] {
  switch (selector.kind) {
    case 'all':
      return modelNodes(world);
    case 'group':
      return group(world, selector.group).members;
    case 'node': {
      const id = group(world, selector.group).members[selector.index - 1];
      invariant(id !== undefined, `${selector.group} has no node ${selector.index}`);
      return [id];
    }
    case 'random': {
      const { count, share = 0 } = selector;
      const of = runningNodes(world, resolve(world, selector.of, draw));
      return sample(upFirst(world, of), Math.max(count, Math.round(share * of.length)), draw);
    }
    case 'majority':
    case 'minority': {
      const of = runningNodes(world, resolve(world, selector.of, draw));
      const majority = Math.floor(of.length / 2) + 1;
      return sample(of, selector.kind === 'majority' ? majority : of.length - majority, draw);
    }
    case 'others': {
      const but = new Set(resolve(world, selector.but, draw));
      return resolve(world, selector.of, draw).filter((id) => !but.has(id));
    }
    case 'union':
      return unique(selector.of.flatMap((part) => resolve(world, part, draw)));
    case 'zone':
    case 'region':
      return resolve(world, selector.of, draw).filter(
        (id) => world.nodes[id]!.site?.[selector.kind] === selector.place,
      );
    case 'role':
      return role(world, selector.role, selector.group);
  }
}

/** All nodes with a model, that is, without clients, administrators and the second copies of twins. */
export function modelNodes(world: World): readonly NodeId[] {
  return mapped(
    filtered(world.nodes, (node) => node.group.model !== undefined && node.ctx.self === node.id),
    (node) => node.id,
  );
}

/** A uniformly random subset of `count` nodes, in the order of their numbers. */
export function sample(nodes: readonly NodeId[], count: number, draw: Stream): readonly NodeId[] {
  return shuffled(nodes, draw)
    .slice(0, count)
    .sort((a, b) => a - b);
}

/** The nodes in a uniformly random order. */
export function shuffled(nodes: readonly NodeId[], draw: Stream): NodeId[] {
  const order = nodes.slice();
  for (let i = order.length - 1; i > 0; i--) {
    const j = Math.floor(draw() * (i + 1));
    const swapped = order[i]!;
    order[i] = order[j]!;
    order[j] = swapped;
  }
  return order;
}

function group(world: World, name: string) {
  const found = world.groups.get(name);
  invariant(found !== undefined, `there is no group ${name}`);
  return found;
}

function role(world: World, name: string, groupName: string): readonly NodeId[] {
  const { model, members } = group(world, groupName);
  const select = model?.selectors?.[name];
  // If the model has no selector with this name, the role is one that a step assigns.
  if (select === undefined) return members.filter((id) => world.nodes[id]!.tracked.get('role') === name);
  const views = mapped(members, (id) => ({ id, state: world.nodes[id]!.state }));
  return unique(world.asNode(world.nodes[members[0]!]!, () => select(views)));
}

/** The nodes on which an instance runs now. In a group of fixed size, all nodes qualify. */
export const runningNodes = (world: World, nodes: readonly NodeId[]) =>
  nodes.filter((id) => world.nodes[id]!.exists);

/** The nodes that are up, or all if none is: random selectors prefer nodes that are up. */
function upFirst(world: World, nodes: readonly NodeId[]): readonly NodeId[] {
  const up = nodes.filter((id) => isUpOrCollecting(world.nodes[id]!));
  return up.length > 0 ? up : nodes;
}

const unique = (nodes: readonly NodeId[]): readonly NodeId[] => [...new Set(nodes)].sort((a, b) => a - b);
