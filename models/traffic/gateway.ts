/**
 * A rate-limiting gateway, which forwards, delays or rejects each request.
 *
 * A forwarded request keeps its id, session tokens and deadline. Counters are in memory, so a crash resets them.
 * See docs/components/services.md for the parameters.
 */
import {
  allowsBursts,
  type Context,
  type Demand,
  defaultRules,
  demand,
  forwards,
  type Load,
  type MeansOf,
  type Meter,
  type Model,
  type NodeId,
  OWN_QUEUE,
  type Policy,
  type Process,
  type Relayed,
  type Request,
  SECOND,
  scalable,
  share,
} from '../../src/model/index.js';
import { createLimiter, type Decision, type Key, type Limiter } from '../kit/limiters.js';
import { MESSAGE_SIZE_EVENTS, rejectsSize } from '../kit/message-size.js';
import { passQueue } from '../kit/own-queue.js';
import { callOneOf } from '../kit/routing-demand.js';
import { checkParams, DEFAULTS_LIKE, holds, params } from './gateway/params.js';
import { allowanceOf, isWindow, type Rule, shareOf, timeFor } from './gateway/rule.js';

export interface State {
  readonly rule: Rule;
  readonly limiter: Limiter;
  /** The meter of the rate limit, or `undefined` if there is no limit. */
  readonly meter: Meter | undefined;
  readonly toServer: Partial<Policy>;
  readonly toStore: Partial<Policy>;
}

interface Gateway {
  params: typeof params;
  state: State;
  messages: Request;
  resources: string;
  measures: 'unchecked';
}
export type Ctx = Context<Gateway>;

export const gateway: Model<Gateway> = {
  name: 'traffic/gateway',
  kind: 'balancer',
  about:
    'A rate limiter in front of servers. The limit can be global, per key or per tenant. The counters are kept on each node or in a shared store.',
  source:
    'ITU-T I.371 for GCRA; RFC 6585 §4 and RFC 9110 §10.2.3 for refusals; measurements of nginx 1.22.1 and HAProxy 2.6.12',
  leavesOut:
    'the CPU time of the gateway, eviction of keys, requests of different cost, background exchange of counters between nodes; ' +
    'X-Forwarded-For (behind a proxy, the proxy counts as the client and the tenant)',
  params,
  follows: ['upstream'],
  traits: [
    defaultRules({
      waitsFor: ['upstream'],
      timeout: 'timeout',
      events: () => ({ storeTimeout: { timeoutOf: ['limiterStore'] }, ...MESSAGE_SIZE_EVENTS }),
      needsKeys: ({ limitPer }) =>
        limitPer === 'key' || limitPer === 'tenant-and-key' ? { result: 'the rate limit' } : undefined,
    }),
    forwards({ to: ['upstream'], isEven: () => true }),
    scalable(true),
    allowsBursts((given) => allowanceOf({ ...given, delay: given.undelayedBurst } as Rule)),
  ],
  callees: ['named'],
  like: DEFAULTS_LIKE,
  appliesWhen: { storeTimeout: { limiterStore: 'named' } },
  checkParams,
  measures: { unchecked: share('requests for which the limiter store did not respond') },
  resources: (given) => ({ ...(holds(given) && { queue: OWN_QUEUE }) }),
  demand: { request: gatewayDemand },
  init(_durable, ctx) {
    const { algorithm, limit, period, burst, undelayedBurst, countRefused, divide, timeout, storeTimeout } =
      ctx.params;
    const { self, members } = ctx;
    const name = groupOf(self, ctx);
    const rule = {
      name,
      algorithm,
      limit,
      period,
      burst,
      delay: Math.min(undelayedBurst, burst),
      countRefused,
    };
    const rate =
      (limit * SECOND) / period / (divide && ctx.params.limiterStore.length === 0 ? members.length : 1);
    return {
      rule,
      meter: limit === Infinity ? undefined : ctx.meter({ name: 'rate limit', rate }),
      limiter: createLimiter(algorithm, divide ? shareOf(rule, members.indexOf(self), members.length) : rule),
      toServer: { timeout },
      toStore: { timeout: storeTimeout, balance: { kind: 'hash' } },
    };
  },
  on: {
    request(state, request, ctx) {
      if (rejectsSize(request, ctx, 'request')) return;
      if (ctx.params.limit === Infinity) return forward(state, request, ctx);
      state.meter!.offered();
      if (ctx.params.limiterStore.length > 0) return callStore(state, request, ctx);
      return applyDecision(state, request, decide(state, request, ctx), ctx);
    },
  },
};

const groupOf = (node: NodeId, ctx: Ctx): string => ctx.groupName(node);

function keyOf({ key = null, from, f }: Request, ctx: Ctx): Key {
  switch (ctx.params.limitPer) {
    case 'all':
      return 0;
    case 'key':
      return typeof key === 'number' ? key : JSON.stringify(key);
    case 'tenant':
      return groupOf(from, ctx);
    case 'tenant-and-key':
      return JSON.stringify([groupOf(from, ctx), key]);
    case 'client':
      return from;
    case 'operation':
      return f;
  }
}

/**
 * Returns the key under which the meter counts a request. Without a shared store, each node has a separate limit for
 * each key.
 */
function meterKeyOf(request: Request, ctx: Ctx): Key {
  if (ctx.params.limiterStore.length > 0) return keyOf(request, ctx);
  const key = keyOf(request, ctx);
  // A number is much cheaper than a text.
  const number = typeof key === 'number' ? key * ctx.members.length + ctx.self : Number.NaN;
  return Number.isSafeInteger(number) ? number : `${ctx.self} ${key}`;
}

export const decide = ({ limiter, rule }: State, request: Request, ctx: Ctx): Decision =>
  limiter(keyOf(request, ctx), timeFor(rule, ctx));

const forward = ({ toServer }: State, request: Request, ctx: Ctx): void =>
  ctx.forward(request, ctx.params.upstream, toServer);

function* callStore(state: State, request: Request, ctx: Ctx): Process {
  const { limiterStore, onStoreFailure } = ctx.params;
  const throttle = { f: 'throttle', key: keyOf(request, ctx), value: state.rule };
  const result = yield* ctx.call(limiterStore, throttle, state.toStore);
  const decision = result.ok && !result.degraded ? (result.value as Decision) : undefined;
  ctx.measure('unchecked', decision === undefined);
  if (decision !== undefined || onStoreFailure === 'local')
    yield* applyDecision(state, request, decision ?? decide(state, request, ctx), ctx) ?? [];
  else if (onStoreFailure === 'open') {
    state.meter!.completed(1, meterKeyOf(request, ctx));
    forward(state, request, ctx);
  } else {
    state.meter!.rejected();
    ctx.fail(request, 'the limiter store did not respond');
  }
}

export function meterDecision(state: State, request: Request, decision: Decision, ctx: Ctx): void {
  if (decision.allowed) state.meter!.completed(1, meterKeyOf(request, ctx));
  else state.meter!.rejected();
  // A window fills at any load, and its end restores it.
  if (!isWindow(state.rule.algorithm))
    state.meter!.spent(1 - decision.remaining / decision.limit, decision.reset);
}

export function refusalOf(decision: Decision, ctx: Ctx): Relayed {
  const { refuseAs: kind, retryAfterHeader: how } = ctx.params;
  const unit = how === 'seconds' ? SECOND : 1;
  const retryAfter = how === 'none' ? undefined : Math.ceil(decision.retryAfter / unit) * unit;
  return { ok: false, status: 'failed', error: 'over the rate limit', failure: { kind, retryAfter } };
}

/** Carries out the rate limiter's decision. Returns a process only if the request must wait. */
function applyDecision(state: State, request: Request, decision: Decision, ctx: Ctx): Process | undefined {
  meterDecision(state, request, decision, ctx);
  if (decision.delay > 0) return hold(state, request, decision.delay, ctx);
  if (decision.allowed && holds(ctx.params)) passQueue('queue', ctx);
  if (decision.allowed) forward(state, request, ctx);
  else ctx.respond(request, refusalOf(decision, ctx));
  return undefined;
}

function* hold(state: State, request: Request, delay: number, ctx: Ctx): Process {
  const ticket = yield* ctx.acquire('queue');
  yield* ctx.sleep(delay);
  ctx.release('queue', ticket!, 'finished');
  forward(state, request, ctx);
}

/** The demand of a request to a gateway. All requests are assumed to pass, so that the limit shows as a resource. */
function gatewayDemand(p: MeansOf<typeof params>, load: Load): Demand {
  const [store] = p.limiterStore;
  const isShared = store !== undefined || p.divide;
  const scopes = isShared
    ? ({ all: 'group', key: 'key' } as const)
    : ({ all: 'node', key: 'key at node' } as const);
  return [
    p.limit < Infinity && [
      p.limitPer === 'all' || p.limitPer === 'key'
        ? demand.limit('rate limit', (p.limit * SECOND) / p.period, {
            per: scopes[p.limitPer],
            rejects: true,
          })
        : demand.ignores(`the rate limit per ${p.limitPer}`, { resources: ['rate limit'] }),
      store !== undefined && [
        demand.call(store, { operation: 'throttle', to: p.limitPer === 'all' ? 'primary' : 'key' }),
        p.onStoreFailure !== 'closed' && demand.ifLast('failed', []),
      ],
    ],
    callOneOf(p.upstream, load, { policy: { timeout: p.timeout } }),
  ];
}
