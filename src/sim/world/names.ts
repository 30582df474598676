/** Connects callers to name services, and ranks their callees by distance. */
import { put } from '../../kernel/collect.js';
import type { NodeId } from '../../model/message.js';
import { type Address, type NameQuery, nameService, rankByPlace } from '../../model/places.js';
import type { NamePort } from '../calls/resolve.js';
import { distanceBetween } from '../places/regions.js';
import type { WorldCore } from './core.js';
import { type Group, isUpOrCollecting, type Node } from './node.js';

/** Queries a working node of a name service. Returns `undefined` if no node answers. */
export function lookUp(
  world: Pick<WorldCore, 'nodes' | 'asNode'>,
  { members, model }: Group,
  query: NameQuery,
): Address | undefined {
  const service = nameService.of(model)!;
  // Callers are spread over the nodes of a cache, so that they do not all share one answer.
  const first = service.kind === 'cache' ? query.caller : 0;
  for (let i = 0; i < members.length; i++) {
    const node = world.nodes[members[(first + i) % members.length]!]!;
    if (isUpOrCollecting(node)) return world.asNode(node, () => service.lookUp(node.state, query, node.ctx));
  }
  return undefined;
}

/** Returns `undefined` unless the group is a name service. `connect` creates the caller's edge to the members of a group. */
export function namePort<Edge>(
  world: Pick<WorldCore, 'nodes' | 'groups' | 'asNode'>,
  caller: NodeId,
  group: Group,
  connect: (members: readonly NodeId[]) => Edge,
): NamePort<Edge> | undefined {
  const service = nameService.of(group.model);
  if (service === undefined) return undefined;
  const edges = new Map<string, Edge>();
  return {
    kind: service.kind,
    lookUp: ({ key }) => lookUp(world, group, { caller, key }),
    // Edges are keyed by the identity of their member list. A copy separates this edge from direct calls to the group.
    edgeTo: (name) => edges.get(name) ?? put(edges, name, connect([...world.groups.get(name)!.members])),
  };
}

/** A number that orders the callees of a node: its own zone, its own region, and then other regions by distance. */
export function rankOf(
  { topology }: Pick<WorldCore, 'topology'>,
  { site: own }: Node,
  { site }: Node,
  level: 'zone' | 'region',
): number {
  return rankByPlace(own, site, level, own && site ? distanceBetween(topology, own, site) : 0);
}
