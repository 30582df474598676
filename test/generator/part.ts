/**
 * The parts that a family contributes to the generator of random systems. Each part has one limited resource.
 *
 * A system is a chain of parts, and every request passes each part once. Times are in seconds, and all are constant.
 */

/** The name and the required capacity of a part within a system. */
export interface Site {
  /** The name of its first node group, and the prefix of its other ones. */
  readonly name: string;
  /** The requests per second at which its resource must saturate. */
  readonly capacity: number;
  /** The time that the network adds to a call. */
  readonly roundTrip: number;
  /** Draws a random integer from an inclusive range. */
  between(least: number, most: number): number;
}

/** The rest of the chain. `latency` is the time of a call to it without queueing, including the network. */
export interface Next {
  readonly group: string;
  readonly latency: number;
}

export interface Built {
  /** Entries of `nodes`. The group `site.name` must accept `write`, and writes must fail without that group. */
  readonly nodes: Readonly<Record<string, object>>;
  /** The response time of a request that never waits. */
  readonly latency: number;
  /** The resource that saturates at `site.capacity`, as results name it. */
  readonly resource?: { readonly group: string; readonly resource: string };
  /** The share of the capacity that remains if batches do not grow with the load, as `estimate` assumes below it. */
  readonly unbatched?: number;
  /** Measures of the time until completion, for work that continues after the response. */
  readonly delays?: readonly string[];
  /** Entries of `clients`, for groups that send no requests. */
  readonly clients?: Readonly<Record<string, object>>;
  /** Entries of `faults` that belong to the part, such as a schema change. They must not change the capacity. */
  readonly events?: readonly object[];
  /** A fault of the part's own, without `at`, after which writes fail for 4 s. */
  readonly harm?: object;
  /** Entries of `network.links`. */
  readonly links?: readonly object[];
  /** Whether the latency grows well before the resource saturates, so that the parts in front of it cannot be sized. */
  readonly slowsEarly?: boolean;
  /** Whether all requests must have the same key; otherwise they all differ. */
  readonly hasOneKey?: boolean;
  /** Whether requests with the same key wait for each other, so that a single key would add a bottleneck. */
  readonly needsManyKeys?: boolean;
  /** Whether keys that differ must be drawn at random, so that they have a fixed popularity, as a warm start needs. */
  readonly hasRandomKeys?: boolean;
}

/** A part with `isUnlimited` has no limited resource, so it is never the bottleneck. */
export type Part = { readonly name: string; readonly isUnlimited?: true } & (
  | { readonly place: 'middle'; build(site: Site, next: Next): Built }
  | { readonly place: 'end'; build(site: Site): Built }
);

/** The export `parts` of `test/models/FAMILY/parts.ts`. */
export type Parts = readonly Part[] | { readonly noneBecause: string };

export const time = (seconds: number): string => `${Math.round(seconds * 1e9)}ns`;

/**
 * Chooses the units per node (`each`) and the work per request so that the resource saturates at `site.capacity`.
 * A request holds its unit for `work + besides`, so by the utilisation law capacity = units / (work + besides).
 */
export function sized({ capacity, between }: Site, besides = 0, nodes = 1) {
  const each = Math.ceil((capacity * besides) / nodes) + between(1, 3);
  return { each, work: (each * nodes) / capacity - besides };
}

/** A call policy with a long timeout and no retries. */
export const patient = (group: string, more: object = {}) => ({
  [group]: { timeout: '10s', attempts: 1, ...more },
});

/** A service that waits for `work`, and then calls the rest of the chain, if any. */
export const serviceOf = (work: number, next?: Next, params: object = {}) => ({
  model: 'service',
  params: { ...params, operations: [`wait ${time(work)}`, ...(next ? [`call ${next.group}.write`] : [])] },
  ...(next && { calls: patient(next.group) }),
});

/** Builds a part from a model that has a `service` parameter. `resource` names a resource and its size parameter. */
export const stationPart = (model: string, resource = 'servers'): Part => ({
  name: model,
  place: 'end',
  build(site) {
    const { each, work } = sized(site);
    return {
      nodes: { [site.name]: { model, params: { [resource]: each, service: time(work) } } },
      latency: work,
      resource: { group: site.name, resource },
    };
  },
});

/** Builds a part from a store that is limited by its cores. It has one node, so that no replica is idle. */
export const storePart = (model: string, params: object = {}): Part => ({
  name: `cores of ${model}`,
  place: 'end',
  build(site) {
    const { each, work } = sized(site);
    const all = { ...params, cores: each, service: time(work) };
    return {
      nodes: { [site.name]: { model, count: 1, params: all, disk: { sync: '0ms' } } },
      latency: work,
      resource: { group: site.name, resource: 'cores' },
    };
  },
});
