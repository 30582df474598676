/** Draws the addresses of nodes, which place them on hash rings. A scenario does not state them, so the seed does. */
import { hashOf, mix } from '../../kernel/hash.js';
import type { NodeId } from '../../model/message.js';
import type { WorldCore } from './core.js';

/**
 * A group is identified by its model and its rank among the groups of that model. Its nodes therefore keep their
 * addresses if any group is renamed or resized. No stream is used, because streams may change their seed during a run.
 */
export function addressesIn(
  world: Pick<WorldCore, 'nodes' | 'groups'>,
  seed: string,
): WorldCore['addressOf'] {
  const known: string[] = [];
  function draw(node: NodeId): string {
    const { group } = world.nodes[node]!;
    const model = group.model?.name;
    const rank = [...world.groups.values()].filter((each) => each.model?.name === model).indexOf(group);
    const network = mix(hashOf(seed), hashOf(`${model}/${rank}`));
    return `${network.toString(36)}.${node - group.members[0]!}`;
  }
  return (node) => (known[node] ??= draw(node));
}
