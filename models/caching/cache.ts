/** A cache server: sharded, replicated, and empty after a restart. See docs/components/caches.md. */

import {
  asFact,
  broadcasts,
  type Context,
  change,
  demand,
  duration,
  type Model,
  type NodeId,
  orNone,
  type Process,
  type Request,
  type Router,
  sharded,
  withChanges,
} from '../../src/model/index.js';
import { formerly } from '../kit/former.js';
import { acceptsOwnSize, MESSAGE_SIZE_EVENTS, messageSizeParams, rejectsSize } from '../kit/message-size.js';
import { shared } from '../kit/params.js';
import { ALGORITHMS, algorithmOf } from '../kit/partitioners/index.js';
import { rule, withinGroup } from '../kit/rule.js';
import { serveAside } from './cache/aside.js';
import { holdersIn } from './cache/holders.js';
import { commonCacheFields, handlers, requestThrough, serveInvalidate } from './cache/node.js';
import { appliesWhen, checkPatterns, patternParams } from './cache/params.js';
import { respondToPeer } from './cache/replicas.js';
import { type Caching, createState, isRead } from './cache/state.js';
import { capacity } from './capacity.js';
import { cached } from './demand.js';
import { cacheTraits } from './plain-ratio.js';

const definitions = {
  ...patternParams,
  capacity,
  partitioner: shared.partitioner(
    [...ALGORITHMS.map(({ name }) => name), 'none'],
    'rendezvous',
    'With none, keys are not sharded, and any node can cache any key',
  ),
  replicas: shared.replicas(1, 'It must not exceed the size of the group'),
  zoneAware: shared.zoneAware(),
  warmFor: orNone(
    duration(
      'none',
      'Length of the warm-up period after a node starts. During this period, the node looks for a missing key on the other replicas before it fetches the key from the store',
      {
        unlimited: true,
      },
    ),
    0,
  ),
  threads: formerly(
    shared.threads(4, 'A request that is waiting for the backing store does not hold a thread'),
    4,
    '0.5.0',
  ),
  service: asFact(shared.service('20us'), {
    range: ['5us', '50us'],
    source: 'An estimate, for 20,000 to 200,000 small requests a second on one thread',
    seenIn: 'threads',
    noun: 'service time',
  }),
  ...messageSizeParams('memcached calls it max-item-size, and Redis proto-max-bulk-len'),
};

const params = withChanges(definitions, {
  partitioner: change.to('rendezvous', ['latency', 'faults'], { from: ['none', 'modulo'] }),
  replicas: change.more('faults', { givesUp: 'cache capacity' }),
  zoneAware: change.to(true, 'faults'),
  warmFor: change.more('faults', { start: '30s' }),
  threads: change.limit('threads'),
  service: change.work(),
});

interface Server extends Caching {
  countMax: 1000;
  params: typeof params;
  resources: 'threads';
}

export const cache: Model<Server> = {
  name: 'caching/cache',
  kind: 'cache',
  about: 'A sharded and replicated cache server, used read-through or cache-aside. A restart empties a node.',
  ...commonCacheFields,
  leavesOut:
    'snapshots on disk; membership changes (the keys of a failed node are served only by their replicas); value sizes ' +
    'that differ by key; bounded loads (the partitioner "bounded" behaves like "ring" in this model)',
  params,
  // Redis runs one command at a time.
  like: {
    'redis@7.0': { threads: 1, maxMessageSize: '512MiB' },
    'memcached@1.6': { threads: 4, maxMessageSize: '1MiB' },
  },
  traits: [
    sharded({ coordinators: 0 }),
    ...cacheTraits({ events: () => MESSAGE_SIZE_EVENTS }),
    broadcasts({ retains: false, perSubscriber: ({ service }) => service() }),
  ],
  follows: ['upstream'],
  callees: ['named', 'peers'],
  appliesWhen: { zoneAware: { replicas: { above: 1 } }, ...appliesWhen, warmFor: { hitRatio: 'none' } },
  checkParams: (p, groupsOf, _changesSize, _duration, nodes) => [
    ...checkPatterns(p, groupsOf),
    acceptsOwnSize(p, 'valueSize'),
    p.partitioner !== 'none' && withinGroup('replicas', p.replicas, nodes, 'the number of nodes'),
    rule(
      p.partitioner === 'none' && p.replicas > 1,
      'replicas',
      '1, because partitioner is none (choose a partitioner to use replicas)',
      'partitioner',
    ),
    rule(
      p.warmFor > 0 && p.replicas === 1,
      'warmFor',
      'none, because there is no other replica to copy entries from (set replicas to 2 or more)',
      'replicas',
    ),
    rule(
      p.warmFor > 0 && p.leases,
      'warmFor',
      'none, because leases is true and leases do not protect against stale copies from a replica',
    ),
  ],
  resources: ({ threads }) => ({ threads: { servers: threads, queueLimit: Infinity } }),
  router(group) {
    const holders = holdersIn(group);
    const router: Router = { nodeFor: ({ key = null }) => holders(key)[0]!, learn: () => router };
    return router;
  },
  // The router knows only a key's owner. It is the forwarding node that turns to a replica if the owner does not respond.
  isRoutedByKey: ({ partitioner, replicas }, nodes) => nodes > 1 && partitioner !== 'none' && replicas === 1,
  demand: {
    request(p, load) {
      const isSharded = p.partitioner !== 'none';
      const replicas = Math.min(p.replicas, load.nodes);
      const layout = isSharded
        ? { copies: 1, shards: load.nodes / replicas }
        : { copies: load.nodes, shards: 1 };
      const served = [
        demand.use('threads', p.threads, p.service),
        load.operation !== 'publish' && cached(p, load, layout),
      ];
      // The estimate gives the hottest key to its owner alone. That matters if the key is a tenth of a node's load.
      const isHot = replicas > 1 && load.keys.bands.some(({ each }) => each * load.nodes > 0.1);
      const shared =
        isHot && demand.ignores('that replicas share the requests for a hot key', { resources: 'all' });
      const isRing = isSharded && load.nodes > 1 && algorithmOf(p.partitioner).reads.includes('points');
      const uneven = isRing && demand.ignores('the uneven shares of a hash ring', { resources: 'all' });
      return isSharded ? demand.on('key', [demand.needs(1, replicas), shared, uneven, served]) : served;
    },
  },
  init(_durable, ctx, prepared) {
    if (ctx.params.partitioner === 'none') return createState(ctx, prepared);
    const holders = holdersIn(ctx);
    const { replicas, warmFor } = ctx.params;
    const sharding = { replicas, holds: (key: number) => holders(key).includes(ctx.self) };
    return createState(ctx, prepared, { holders, replicas: holders, warmFor, sharding });
  },
  on: {
    ...handlers,
    *request(state, request, ctx) {
      if (respondToPeer(state, request, ctx) || rejectsSize(request, ctx, 'item')) return;
      const holders = state.placement.holders(request.key ?? null);
      if (!holders.includes(ctx.self)) return yield* forwardToHolders(request, holders, ctx);
      yield* ctx.work('threads', ctx.params.service());
      if (request.meta?.push !== undefined) ctx.ok(request, null);
      else if (request.f === 'invalidate') yield* serveInvalidate(state, request, ctx);
      else if (ctx.params.upstream.length === 0) yield* serveAside(state, request, ctx);
      else ctx.respond(request, yield* requestThrough(state, request, request, ctx));
    },
  },
};

/** Forwards a request to the key's nodes, one after another. A write is not retried if it may already have been applied. */
function* forwardToHolders(request: Request, holders: readonly NodeId[], ctx: Context<Server>): Process {
  for (const holder of holders) {
    const result = yield* ctx.relay(request, holder);
    const triesNext =
      !result.ok && result.broken !== undefined && (result.status === 'failed' || isRead(request, ctx));
    if (!triesNext || holder === holders.at(-1)) return ctx.respond(request, result);
  }
}
