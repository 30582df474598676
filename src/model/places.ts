/** Zones and regions, and the names through which callers find a region. */
import type { Json } from '../kernel/json.js';
import type { Duration } from '../kernel/time.js';
import { defineTrait } from './extensions.js';
import type { NodeId } from './message.js';

/** Where a node is. Clients and regional services are in a region, but in none of its zones. */
export interface Place {
  readonly region: string;
  readonly zone: string | undefined;
}

/** A query to a name service. `key` is the key of the request that the caller is about to send. */
export interface NameQuery {
  readonly caller: NodeId;
  readonly key: Json | undefined;
}

/** The answer of a name service. */
export interface Address {
  /** The node group that receives the requests, or `undefined` if the name has no address. */
  readonly group: string | undefined;
  /** How long a cache may keep the answer. */
  readonly ttl: Duration;
  /** Whether the answer depends on the key. The caller then asks for each request, regardless of its policy `resolve`. */
  readonly isPerKey?: boolean;
}

export interface NameService {
  /**
   * How answers reach a caller. The caller caches the answers of an `authority` for their TTL. A `cache` is a resolver,
   * so the caller adds no cache of its own. With `anycast`, each request is looked up, regardless of the caller's policy
   * `resolve`.
   */
  readonly kind: 'authority' | 'cache' | 'anycast';
  /** Answers at once, or returns `undefined` if there is no answer. It receives the node's state and `ctx`, as a handler does. */
  lookUp(state: unknown, query: NameQuery, ctx: unknown): Address | undefined;
}

/**
 * Declares that the group is a name, such as a DNS record. A call to the name goes directly to the group to which the
 * name resolves, under the caller's policy for the name. A look-up takes no time, and is not affected by network
 * faults.
 */
export const nameService = defineTrait<NameService>('name service');

/**
 * A number that orders the callees of a node: its own zone if `level` is `zone`, its own region, and then other regions
 * by `distance`. A node without a place counts as being in the same region.
 */
export function rankByPlace(
  own: Place | undefined,
  other: Place | undefined,
  level: 'zone' | 'region',
  distance: Duration,
): number {
  if (own === undefined || other === undefined) return 1;
  if (own.region !== other.region) return 2 + distance;
  return level === 'zone' && own.zone !== undefined && own.zone === other.zone ? 0 : 1;
}

/** Divides nodes into tiers of equal rank, the lowest rank first. */
export const tiersByRank = (
  nodes: readonly NodeId[],
  rankOf: (node: NodeId) => number,
): readonly (readonly NodeId[])[] =>
  [...Map.groupBy(nodes, rankOf)].sort(([a], [b]) => a - b).map(([, tier]) => tier);
