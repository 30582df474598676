/** A service with a cache in its own memory: the calls of its steps to `store` go through that cache. See docs/how-to/caches.md. */
import type { Model } from '../../src/model/index.js';
import { rule } from '../kit/rule.js';
import { checkService, serve, serviceParams, serviceResources } from '../kit/service.js';
import { common, handlers, requestThrough, serveInvalidate } from './cache/node.js';
import { appliesWhen, checkPatterns, patternParams } from './cache/params.js';
import { respondToPeer } from './cache/replicas.js';
import { type Caching, createState } from './cache/state.js';

const params = { ...serviceParams, ...patternParams };

interface CachingService extends Caching {
  params: typeof params;
  resources: keyof ReturnType<typeof serviceResources>;
}

export const cachingService: Model<CachingService> = {
  name: 'caching/service',
  about: 'A service whose nodes each cache the answers of one callee in their own memory.',
  ...common,
  leavesOut: 'the time of a lookup; garbage collection; sizes that differ by key',
  params,
  callees: ['named', 'peers'],
  appliesWhen,
  checkParams: (p, groupsOf) => [
    ...checkService(p),
    ...checkPatterns(p, groupsOf),
    rule(p.store.length !== 1, 'store', 'the one node group whose answers are cached'),
  ],
  resources: serviceResources,
  init: (_durable, ctx) => createState(ctx),
  on: {
    ...handlers,
    request(state, request, ctx) {
      if (respondToPeer(state, request, ctx)) return undefined;
      if (request.f === 'invalidate') return serveInvalidate(state, request, ctx);
      return serve(request, ctx, {
        call: (to, spec) =>
          typeof to !== 'number' && to[0] === ctx.params.store[0]
            ? requestThrough(state, spec, request, ctx)
            : ctx.call(to, spec),
      });
    },
  },
};
