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

/** A caller's question to a name service. `key` is that of the request that it is about to send. */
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
  /** Whether the answer depends on the key. The caller then asks for each request, whatever its policy `resolve` is. */
  readonly isPerKey?: boolean;
}

export interface NameService {
  /**
   * How answers reach a caller. Those of an `authority` pass through a cache that belongs to the caller and obeys the
   * TTL. A `cache` is such a resolver itself. With `anycast`, the answer applies to each request, whatever the caller's
   * policy `resolve` is.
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
