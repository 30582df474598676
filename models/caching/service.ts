/** A service with an in-process cache. All calls to `upstream` go through the cache. See docs/components/caches.md. */
import { type Model, scalable } from '../../src/model/index.js';
import { rule } from '../kit/rule.js';
import { checkService, serve, serviceDemand, serviceParams, serviceResources } from '../kit/service.js';
import { commonCacheFields, handlers, requestThrough, serveInvalidate } from './cache/node.js';
import { appliesWhen, checkPatterns, patternParams } from './cache/params.js';
import { respondToPeer } from './cache/replicas.js';
import { type Caching, createState } from './cache/state.js';
import { cached, withCallsTo } from './demand.js';

const params = { ...serviceParams, ...patternParams };

interface CachingService extends Caching {
  params: typeof params;
  resources: keyof ReturnType<typeof serviceResources>;
}

export const cachingService: Model<CachingService> = {
  name: 'caching/service',
  about: 'A service in which each node caches the responses of one upstream group in its own memory.',
  ...commonCacheFields,
  leavesOut: 'the time that a cache lookup takes; value sizes that differ by key',
  params,
  callees: ['named', 'peers'],
  follows: ['upstream'],
  traits: [...commonCacheFields.traits!, scalable(true)],
  appliesWhen,
  checkParams: (p, groupsOf, changesSize) => [
    rule(
      changesSize && p.writePolicy === 'behind',
      'writePolicy',
      'around or through, because a node that is removed would lose the writes that it has not flushed',
    ),
    ...checkService(p),
    ...checkPatterns(p, groupsOf),
    rule(
      p.upstream.length !== 1,
      'upstream',
      'the name of exactly one node group (the service caches the responses of that group)',
    ),
  ],
  resources: serviceResources,
  demand: {
    request: (p, load) =>
      withCallsTo(p.upstream[0]!, serviceDemand(p, load.operation), (call, operation = load.operation) =>
        cached(
          p,
          operation === load.operation ? load : { ...load, operation, kind: operation },
          { copies: load.nodes, shards: 1 },
          call,
        ),
      ),
  },
  init: (_durable, ctx, prepared) => createState(ctx, prepared),
  on: {
    ...handlers,
    request(state, request, ctx) {
      if (respondToPeer(state, request, ctx)) return undefined;
      if (request.f === 'invalidate') return serveInvalidate(state, request, ctx);
      return serve(request, ctx, {
        call: (to, spec) =>
          typeof to !== 'number' && to[0] === ctx.params.upstream[0]
            ? requestThrough(state, spec, request, ctx)
            : ctx.call(to, spec),
      });
    },
  },
};
