/**
 * An anycast address, which several regions announce. Unlike DNS, it has no caches that keep a withdrawn route. See
 * docs/components/regions.md.
 */
import { type Context, forwards, type Model, nameService } from '../../src/model/index.js';
import { routedDemand } from './routing/demand.js';
import { appliesWhen, checkParams, routingParams } from './routing/params.js';
import { createState, handlers, type Routing, route, type State } from './routing/record.js';

export const anycast: Model<Routing> = {
  name: 'regions/anycast',
  kind: 'balancer',
  about: 'An anycast address. Each request goes to the nearest group that has not been withdrawn.',
  source: 'RFC 4786, Operation of Anycast Services',
  leavesOut:
    'routes that converge at different times for different callers, connections that break when a route changes, routes that are not the fastest',
  params: routingParams('latency'),
  follows: ['upstream'],
  callees: ['named'],
  appliesWhen,
  checkParams,
  traits: [
    forwards({ to: ['upstream'] }),
    nameService({
      kind: 'anycast',
      lookUp: (state: State, query, ctx: Context<Routing>) => ({
        group: route(state, query, ctx)?.group,
        ttl: 0,
      }),
    }),
  ],
  demand: { request: routedDemand },
  init: (_durable, ctx) => createState(ctx),
  on: handlers,
};
