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
 * Declares that the group is a name, such as a DNS record. Calls to it go directly to the group that it names, under the
 * policy that the caller has for the name. A look-up takes no time, and is not affected by network faults.
 */
export const nameService = defineTrait<NameService>('name service');
