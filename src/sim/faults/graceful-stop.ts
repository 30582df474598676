/** A graceful stop: a node refuses new requests, and exits when its model has shut down. It restarts when the fault ends. */
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import { groupsOf, type Selector } from '../../language/selectors/selector.js';
import type { Groups } from '../declared-groups.js';
import { crash, failRequests, REFUSAL, start, stopFailing } from '../world/lifecycle.js';
import type { Node } from '../world/node.js';
import type { World } from '../world/world.js';
import type { Active } from './action.js';
import { ids } from './hits-nodes.js';

const POLL_INTERVAL = 10 * MILLISECOND;
/** The default of `docker stop`. */
const GRACE_PERIOD = 10 * SECOND;

export function stopGracefully(world: World, nodes: readonly Node[]): Active {
  const restarts = nodes.map((node) => stop(world, node));
  return {
    nodes: ids(nodes),
    unit: 'nodes stopped',
    affected: () => nodes.length,
    end() {
      for (const restart of restarts) restart();
    },
  };
}

/** Begins the shutdown. Returns the function that starts the node again, as soon as it has exited. */
function stop(world: World, node: Node): () => void {
  const { kernel } = world;
  const { incarnation } = node;
  const killAt = kernel.now + GRACE_PERIOD;
  const refusal = { ...REFUSAL };
  let hasExited = false;
  let isWanted = false;
  const restart = () => {
    if (hasExited && isWanted && node.mode === 'down' && node.incarnation === incarnation + 1)
      start(world, node);
  };
  const poll: number = kernel.handler(() => {
    // Another fault may have crashed the node.
    if (node.incarnation !== incarnation) return stopFailing(node, refusal);
    hasExited = kernel.now >= killAt;
    if (node.mode === 'up')
      world.step(node, () => {
        hasExited ||= node.group.model!.shutDown?.(node.state, node.ctx) ?? true;
      });
    if (!hasExited) return kernel.post(kernel.now + POLL_INTERVAL, poll, node.id, 0, undefined);
    stopFailing(node, refusal);
    crash(world, node, 1);
    restart();
  });
  kernel.describe(poll, { describe: () => `${node.name} shuts down` });
  failRequests(node, refusal);
  kernel.post(kernel.now, poll, node.id, 0, undefined);
  return () => {
    isWanted = true;
    restart();
  };
}

/** The problem with a graceful stop of a group whose model has no `shutDown`. */
export function lacksShutdown(nodes: Selector, groups: Groups) {
  const model = [...groupsOf(nodes)]
    .map((name) => groups.get(name)?.model)
    .find((each) => each !== undefined && each.shutDown === undefined);
  return (
    model && {
      key: 'graceful',
      expected: `false, because ${model.name} has no graceful stop`,
      received: 'true',
      hint: 'a service drains its requests in a rollout; see docs/components/releases.md',
    }
  );
}
