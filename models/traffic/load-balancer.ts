/**
 * A load balancer. It picks a server for each request, checks the health of the servers, and queues and retries requests.
 *
 * A forwarded request keeps its id, session tokens and deadline, so a store behind the balancer keeps its guarantees.
 * The balancer's nodes share no state, like nginx workers without a `zone`. See docs/components/traffic.md.
 */
import {
  type Demand,
  defaultRules,
  demand,
  forwards,
  type Load,
  type MeansOf,
  type Model,
  nextHopOf,
  OWN_QUEUE,
  type Process,
  type Request,
  type SettingsOf,
  scalable,
} from '../../src/model/index.js';
import { MESSAGE_SIZE_EVENTS, rejectsSize } from '../kit/message-size.js';
import { callOneOf } from '../kit/routing-demand.js';
import { administer, COMMANDS, isCommand } from './load-balancer/admin.js';
import { clientOf, closeIfIdle, connectionEnded } from './load-balancer/affinity.js';
import { checkWhileListed, REMOVED, startChecks, timeToRise } from './load-balancer/checks.js';
import { follow } from './load-balancer/endpoints.js';
import { measures } from './load-balancer/imbalance.js';
import { outageOf } from './load-balancer/nginx-failures.js';
import {
  appliesWhen,
  checkParams,
  DEFAULTS_LIKE,
  hasLimits,
  isEven,
  params,
  spreadOf,
} from './load-balancer/params.js';
import { endEjection } from './load-balancer/passive.js';
import { proxy } from './load-balancer/proxy.js';
import { expire } from './load-balancer/queue.js';
import { rampUp } from './load-balancer/rotation.js';
import { countSessions, releaseIfUnreported } from './load-balancer/sessions.js';
import { createJob, createState } from './load-balancer/state.js';
import type { Client, Ctx, LoadBalancer, State } from './load-balancer/types.js';

export const loadBalancer: Model<LoadBalancer> = {
  name: 'traffic/load-balancer',
  kind: 'balancer',
  about:
    'A load balancer (LB) or ingress with health checks, slow start, queues and retries. It can behave like nginx or HAProxy.',
  source:
    'measurements and manuals of nginx 1.22.1 and HAProxy 2.6.12; the manuals and changelogs of nginx 1.30 and HAProxy 3.5, which were not measured; ' +
    'the manual of Envoy for outlier ejection, ring size, panic threshold and priority levels; Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, IEEE TPDS ' +
    '12(10), 2001; Mirrokni et al., Consistent Hashing with Bounded Loads, SODA 2018; peak EWMA as in Finagle',
  leavesOut:
    'rate limits (see traffic/gateway), the CPU time that the balancer spends on a request, reloads, ejection by success rate, agent checks; the hash functions of ' +
    'nginx and HAProxy (keys spread and move in the same way, but a given key may map to a different server); cookies that survive ' +
    'a restart of the balancer or are shared between its nodes; a limit on idle connections to a server; the new connection that HAProxy opens for the first request of a client connection. Sessions do not count towards `maxRequests`, or at all if the upstream is a name. The resource `connection slots` omits them if requests wait for a specific server. Sessions that are connected at the start of the run are spread evenly, regardless of `weights`',
  params,
  follows: ['upstream', 'local', 'backup'],
  traits: [
    defaultRules({
      waitsFor: ['upstream', 'local', 'backup'],
      timeout: 'timeout',
      events: ({ connections }) => ({
        ...MESSAGE_SIZE_EVENTS,
        check: REMOVED,
        connectTimeout: connections !== 'open' && {
          timeoutOf: ['upstream', 'local', 'backup'],
          isHandshake: true,
        },
      }),
    }),
    forwards({
      to: ['upstream', 'local', 'backup'],
      except: COMMANDS,
      isEven: (given) => isEven(given as SettingsOf<typeof params>),
      connections: ({ connections, balancePer, maxConnections }) => ({
        opens: connections !== 'open',
        binds: balancePer === 'connection',
        slots: maxConnections as number,
        idleParam: balancePer === 'connection' ? 'keepAliveTimeout' : undefined,
      }),
    }),
    scalable(true),
  ],
  callees: ['named'],
  like: DEFAULTS_LIKE,
  appliesWhen,
  checkParams,
  assumes: (given) => ({ recovery: Math.max(outageOf(given), timeToRise(given)) }),
  measures,
  // The resource `queue` measures the requests that wait for a server, and is what `queue(lb)` refers to. The resource
  // `requests` measures all requests.
  resources: (given) => ({
    ...(given.maxConnections < Infinity && { queue: OWN_QUEUE }),
    ...(hasLimits(given) && { requests: { servers: given.maxRequests, queueLimit: Infinity } }),
  }),
  queue: { kind: 'front', spread: spreadOf },
  demand: { request: balancerDemand },
  init(_durable, ctx) {
    const state = createState(ctx);
    startChecks(state, ctx);
    return state;
  },
  on: {
    request(state, request, ctx) {
      if (rejectsSize(request, ctx, 'request')) return;
      const next = nextHopOf(request, ctx.self);
      if (next !== undefined) return ctx.forward(request, next, state.policies.tunnel);
      if (isCommand(request)) return administer(state, request, ctx);
      if (request.revocable === undefined || ctx.params.abortOnClose) return accept(state, request, ctx);
      return ctx.after(0, { kind: 'irrevocable', request: { ...request, revocable: undefined } });
    },
    irrevocable: (state, { request }, ctx) => accept(state, request, ctx),
    dequeued(state, { place }, ctx) {
      const { job } = state.places.get(place)!;
      state.places.delete(place);
      return proxy(state, job, ctx);
    },
    'queue-timeout': (state, { place }, ctx) => expire(state, place, ctx),
    check: (state, { server }, ctx) => checkWhileListed(state, state.known.get(server)!, ctx),
    'ejection-over': (state, { server }, ctx) => endEjection(state, state.known.get(server)!, ctx),
    'slow-start': (state, { server }, ctx) => rampUp(state, state.known.get(server)!, ctx),
    idle: (state, { client }, ctx) => closeIfIdle(state, client, ctx),
    sessions: (state, { server, change }, ctx) => countSessions(state, state.known.get(server), change, ctx),
    'session-due': (state, { server, number }, ctx) =>
      releaseIfUnreported(state, state.known.get(server)!, number, ctx),
    'connection-ended': (state, { id }, ctx) => connectionEnded(state, id, ctx),
    endpoints: (state, _message, ctx) => follow(state, ctx),
  },
};

function accept(state: State, request: Request, ctx: Ctx): Process {
  const client = clientOf(request, ctx);
  return hasLimits(ctx.params)
    ? admit(state, request, client, ctx)
    : proxy(state, createJob(request, client, undefined), ctx);
}

function* admit(state: State, request: Request, client: Client | undefined, ctx: Ctx): Process {
  const ticket = yield* ctx.acquire('requests');
  state.slots?.meter.offered();
  yield* proxy(state, createJob(request, client, ticket), ctx);
}

/** The demand of a request to a load balancer while all its servers are healthy. */
function balancerDemand(p: MeansOf<typeof params>, load: Load): Demand {
  const groups = p.local.length > 0 ? p.local : p.upstream.filter((name) => !p.backup.includes(name));
  const hasSpare = [...p.upstream, ...p.backup].some((name) => !groups.includes(name));
  const sizes = groups.map((name) => load.group(name).nodes);
  const isByGroup = groups.length > 1 && groups.length === p.weights.length;
  const isByKey = (p.balance === 'hash' || p.balance === 'consistent-hash') && p.hashBy === 'key';
  const call = { to: isByKey ? 'key' : 'any', policy: { timeout: p.timeout } } as const;
  const weights = sizes.map((nodes, i) => nodes * (isByGroup ? p.weights[i]! : 1));
  const slots = p.maxConnections * sizes.reduce((sum, nodes) => sum + nodes, 0);
  const growsWith =
    groups[0] === undefined
      ? undefined
      : {
          group: groups[0],
          servers: (nodes: number) => slots + p.maxConnections * (nodes - sizes[0]!),
        };
  const sent = callOneOf(groups, load, call, weights);
  return [
    (hasSpare || groups.length > 1) && demand.ignores('the availability that other groups of servers add'),
    p.weights.length > 0 && !isByGroup && demand.ignores('the weights of single servers', 'all'),
    (p.prefer !== 'none' || p.balancePer !== 'request' || p.balance === 'first' || p.balance === 'ip-hash') &&
      demand.ignores('uneven balancing', 'all'),
    p.balance === 'consistent-hash' && demand.ignores('the uneven shares of a hash ring', 'all'),
    demand.use('requests', p.maxRequests, 0, {
      during: demand.use('connection slots', slots, 0, { growsWith, during: sent }),
    }),
  ];
}
