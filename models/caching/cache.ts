/** A cache server: sharded, replicated, and empty after a restart. See docs/how-to/caches.md. */
import {
  type Context,
  choice,
  count,
  delay,
  duration,
  type Json,
  type Model,
  type NodeId,
  type Process,
  type Request,
  type Router,
} from '../../src/model/index.js';
import {
  ALGORITHMS,
  createReplicas,
  keyOf,
  layoutOf,
  member,
  partitionerOf,
} from '../kit/partitioners/index.js';
import { rule } from '../kit/rule.js';
import { serveAside } from './cache/aside.js';
import { common, handlers, requestThrough, serveInvalidate } from './cache/node.js';
import { appliesWhen, checkPatterns, patternParams } from './cache/params.js';
import { respondToPeer } from './cache/replicas.js';
import { type Caching, createState, isRead } from './cache/state.js';

const params = {
  ...patternParams,
  partitioner: choice(
    [...ALGORITHMS.map(({ name }) => name), 'none'],
    'rendezvous',
    'How keys are assigned to nodes; none: each node caches what it is asked for',
  ),
  replicas: count(1, 'Number of nodes that hold each key, if there are as many', { min: 1 }),
  warmFor: duration('0s', 'For this time after its start, a node that misses asks the other replicas first', {
    unlimited: true,
  }),
  threads: count(
    4,
    'Number of requests that a node works on at the same time; waiting for the store takes none',
    { min: 1, unlimited: true },
  ),
  service: delay('20us', 'Service time of a request'),
};

interface Server extends Caching {
  countMax: 1000;
  params: typeof params;
  resources: 'threads';
}

export const cache: Model<Server> = {
  name: 'caching/cache',
  about: 'A cache server, in front of a store or beside it: sharded, replicated, and cold after a restart.',
  ...common,
  leavesOut:
    'snapshots on disk; changes of members: the keys of a node that is down go to their replicas only; sizes that ' +
    'differ by key; the bound of the partitioner bounded, which is a plain ring here',
  params,
  callees: ['named', 'peers'],
  appliesWhen,
  checkParams: (p, groupsOf) => [
    ...checkPatterns(p, groupsOf),
    rule(p.partitioner === 'none' && p.replicas > 1, 'replicas', '1, or a partitioner', 'partitioner'),
    rule(p.warmFor > 0 && p.replicas === 1, 'warmFor', '0s, or at least 2 replicas', 'replicas'),
    rule(
      p.warmFor > 0 && p.leases,
      'warmFor',
      '0s with leases, which cannot tell whether a replica is stale',
    ),
  ],
  resources: ({ threads }) => ({ threads: { servers: threads, queueLimit: Infinity } }),
  router(group) {
    const holders = holdersIn(group);
    const router: Router = { whom: ({ key = null }) => holders(key)[0]!, learn: () => router };
    return router;
  },
  init(_durable, ctx) {
    if (ctx.params.partitioner === 'none') return createState(ctx);
    const holders = holdersIn(ctx);
    return createState(ctx, { holders, replicas: holders, warmFor: ctx.params.warmFor });
  },
  on: {
    ...handlers,
    *request(state, request, ctx) {
      if (respondToPeer(state, request, ctx)) return;
      const holders = state.placement.holders(request.key ?? null);
      if (!holders.includes(ctx.self)) return yield* passOn(request, holders, ctx);
      yield* ctx.work('threads', ctx.params.service());
      if (request.f === 'invalidate') yield* serveInvalidate(state, request, ctx);
      else if (ctx.params.store.length === 0) yield* serveAside(state, request, ctx);
      else ctx.respond(request, yield* requestThrough(state, request, request, ctx));
    },
  },
};

/** The nodes that hold a key, the owner first. */
function holdersIn(
  group: Pick<Context<Server>, 'params' | 'members' | 'name'>,
): (key: Json) => readonly NodeId[] {
  const {
    members,
    params: { partitioner, replicas },
  } = group;
  if (members.length === 1 || partitioner === 'none') return () => members;
  const layout = layoutOf(
    partitioner,
    members.map((id) => member(group.name(id))),
  );
  const placesOf = createReplicas(partitionerOf(layout), replicas);
  return (key) => placesOf(keyOf(String(key), layout.settings.hash)).map((place) => members[place]!);
}

/** Tries the holders in order. A write that may have arrived goes to no further one. */
function* passOn(request: Request, holders: readonly NodeId[], ctx: Context<Server>): Process {
  for (const holder of holders) {
    const result = yield* ctx.relay(request, holder);
    const goesOn =
      !result.ok && result.broken !== undefined && (result.status === 'failed' || isRead(request, ctx));
    if (!goesOn || holder === holders.at(-1)) return ctx.respond(request, result);
  }
}
