/** Creates the network of a world, and supplies it with message sizes and with random streams named after nodes. */

import type { Message, Reply, Request } from '../../model/message.js';
import type { WorldCore } from './core.js';
import { handlerOf } from './handlers.js';
import { type CompiledLink, type LinkRule, Network, type NetworkPort } from './network.js';
import type { Node } from './node.js';

/** What the network needs from the world. */
type NetworkHost = Pick<
  WorldCore,
  'kernel' | 'nodes' | 'topology' | 'meters' | 'trace' | 'stream' | 'giveUp' | 'asNode'
>;

const DEFAULT_BYTES = 256;

/** Creates the network. `deliver` is the number of the event handler that delivers a message. */
export function networkOf(
  world: NetworkHost,
  deliver: number,
  { link, linkRules = [] }: { readonly link: CompiledLink; readonly linkRules?: readonly LinkRule[] },
): Network {
  const { kernel, trace, nodes } = world;
  const port: NetworkPort = {
    kernel,
    deliver,
    topology: world.topology,
    stream: (node: number, purpose: string) => world.stream(`net/${nodes[node]!.name}/${purpose}`),
    bytes: (from: number, to: number, message: Message) => bytesOf(world, nodes[from]!, nodes[to]!, message),
    meter: (from: number, to: number) =>
      world.meters.of(nodes[from]!, { name: `link to ${nodes[to]!.group.name}`, capacity: 1 }, to),
    giveUp: (reason: string) => world.giveUp(reason),
    trace: trace && ((from, to, message, at, fate) => trace.message(from, to, message, kernel.now, at, fate)),
  };
  return new Network(port, link, linkRules);
}

/**
 * Returns the size of a message. The scenario may state the size of successful responses, and the sender's model the
 * size of its own messages. Other messages have a default size. The model that serves a request adds its payload.
 */
export function bytesOf(world: NetworkHost, from: Node, to: Node, message: Message): number {
  const { model, responseSize } = from.group;
  if (responseSize !== undefined && message.kind === 'reply' && (message as Reply).status === 'ok')
    return responseSize;
  const server = message.kind === 'request' ? to : message.kind === 'reply' ? from : undefined;
  const payload = server?.group.model?.payloadBytes?.(message as Request | Reply, server.ctx.params) ?? 0;
  if (model?.bytes === undefined || handlerOf(from.group, message.kind) === undefined)
    return DEFAULT_BYTES + payload;
  return world.asNode(from, () => model.bytes!(message, from.ctx.params)) + payload;
}
