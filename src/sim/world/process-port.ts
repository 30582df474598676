/** What processes need from the world. */
import type { Callers } from './callers.js';
import type { WorldCore } from './core.js';
import { type Node, ownSession } from './node.js';
import type { ProcessPort } from './processes.js';

export function processPort(
  world: Pick<WorldCore, 'stations' | 'spans' | 'later'> & { readonly callers: Callers },
  node: Node,
): ProcessPort {
  const { callers, stations, spans } = world;
  const { taken, id } = node;
  return {
    serves: spans && ((request) => spans.requests.serves(node, request)),
    later: (after, run) => world.later(node, after, run),
    call: ({ to, request: spec, policy }, identity, request, onResponse) =>
      callers.call(node, to, spec, identity, request, policy, onResponse),
    abandon: (operation) => callers.calls.abandon(operation),
    serve: (resource, work, done, options, started) =>
      stations.of(node, resource).serve(work, done, options, started),
    release: (resource, ticket) => stations.of(node, resource).release(ticket, 'cancelled'),
    begun: (request) => callers.begun(node, request),
    mayStop: (request, stop) => callers.mayStop(node, request, stop),
    step: ({ to, policy }) => callers.edge(node, to, policy).step,
    nextSession: () => ownSession(id, taken.sessions++),
  };
}
