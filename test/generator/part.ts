/**
 * What a family gives the generator of random systems: parts, each with one limited resource.
 *
 * A system is a chain of parts, and every request passes each part once. Times are in seconds, and all are constant.
 */

/** Where a part is put, and how large it must be. */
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

/** The rest of the chain. `latency`: the time of a call to it that never waits, including the network. */
export interface Next {
  readonly group: string;
  readonly latency: number;
}

export interface Built {
  /** Entries of `nodes`. The group `site.name` takes the operation `write`, and is needed for it. */
  readonly nodes: Readonly<Record<string, object>>;
  /** The response time of a request that never waits. */
  readonly latency: number;
  /** The resource that saturates at `site.capacity`, as results name it. */
  readonly resource?: { readonly group: string; readonly resource: string };
  /** Measures of the time until completion, for work that continues after the response. */
  readonly delays?: readonly string[];
  /** Entries of `network.links`. */
  readonly links?: readonly object[];
  /** Whether all requests must have the same key; otherwise they all differ. */
  readonly hasOneKey?: boolean;
}

/** `isUnlimited`: it has no `resource`, and so is never the bottleneck. */
export type Part = { readonly name: string; readonly isUnlimited?: true } & (
  | { readonly place: 'middle'; build(site: Site, next: Next): Built }
  | { readonly place: 'end'; build(site: Site): Built }
);

/** The export `parts` of `test/models/FAMILY/parts.ts`. */
export type Parts = readonly Part[] | { readonly noneBecause: string };

export const time = (seconds: number): string => `${Math.round(seconds * 1e9)}ns`;

/**
 * A number of units, a multiple of `nodes`, and the time of work that makes them saturate at the capacity of the site.
 * Each request also holds its unit for `besides`. By the utilisation law, capacity = units / (work + besides).
 */
export function sized({ capacity, between }: Site, besides = 0, nodes = 1) {
  const each = Math.ceil((capacity * besides) / nodes) + between(1, 3);
  return { each, work: (each * nodes) / capacity - besides };
}

/** A policy under which a call to the group neither gives up early nor is repeated. */
export const patient = (group: string, more: object = {}) => ({
  [group]: { timeout: '10s', attempts: 1, ...more },
});

/** A service that waits for `work`, and then calls the rest of the chain, if any. */
export const serviceOf = (work: number, next?: Next, params: object = {}) => ({
  model: 'service',
  params: { ...params, operations: [`wait ${time(work)}`, ...(next ? [`call ${next.group}.write`] : [])] },
  ...(next && { calls: patient(next.group) }),
});

/** For a model with the parameter `service`, and a parameter and a resource that are both named `resource`. */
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
