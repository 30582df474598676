/** Crashes that a node causes itself. */
import type { Duration } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import { crash, start } from './lifecycle.js';
import type { World } from './world.js';

/** Returns a function that crashes a node after the current event, and starts it again after `down`. */
export function exitIn(world: World): (id: NodeId, down: Duration) => void {
  const { kernel, nodes } = world;
  let event: number | undefined;
  function toggle(id: NodeId, incarnation: number, down: unknown): void {
    const node = nodes[id]!;
    if (node.incarnation !== incarnation) return;
    if (down !== undefined) {
      node.ctx.count('crashes');
      node.group.restarts?.count(node);
      crash(world, node, 0);
      kernel.post(kernel.now + (down as Duration), event!, id, node.incarnation, undefined);
    } else if (node.mode === 'down') start(world, node);
  }
  return (id, down) => {
    if (event === undefined) {
      event = kernel.handler(toggle);
      kernel.describe(event, {
        describe: (node) => `${nodes[node]!.name} crashes itself, or restarts after such a crash`,
      });
    }
    kernel.post(kernel.now, event, id, nodes[id]!.incarnation, down);
  };
}
