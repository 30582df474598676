/** A DNS cache that callers share. It passes on the rest of the TTL, so the TTLs in a chain of caches do not add up. */
import {
  type Address,
  type Context,
  type Duration,
  duration,
  flag,
  type Instant,
  MILLISECOND,
  type Model,
  type NameQuery,
  nameService,
  type Request,
  SECOND,
} from '../../src/model/index.js';
import { shared } from '../kit/params.js';
import { rule } from '../kit/rule.js';
import { NOT_A_SERVER } from './routing/record.js';

const UNBOUND = 'unbound@1.17';
/** unbound doubles its timeout for a silent server. At `max`, it gives up until its record of the server expires. */
const TIMEOUT = { min: 50 * MILLISECOND, max: 120 * SECOND, record: 900 * SECOND };

const params = {
  like: shared.like(['none', UNBOUND, 'dnsmasq@2.90'], 'none'),
  upstream: shared.upstream('Name one DNS record or another resolver'),
  serveExpired: flag(
    false,
    'Whether the first query after expiry gets the old answer while the cache refreshes it. The old answer is also used while the upstream server is silent',
  ),
  expiredTtl: duration('30s', 'TTL of an expired answer, for `serveExpired`'),
};

interface State {
  /** The answers by the region of the caller, because they may depend on it. */
  readonly answers: Map<string | undefined, { readonly group: string | undefined; readonly until: Instant }>;
  timeout: Duration;
  notBefore: Instant;
  forgetsAt: Instant;
}

interface Resolver {
  params: typeof params;
  state: State;
  messages: Request;
}

export const resolver: Model<Resolver> = {
  name: 'regions/resolver',
  kind: 'cache',
  about: 'A shared DNS cache in front of a DNS record or another resolver.',
  source: 'RFC 2308 and RFC 8767; measurements of unbound 1.17.1 and dnsmasq 2.90',
  leavesOut:
    'the time of a look-up, prefetching, TTLs in whole seconds, infra-keep-probing. unbound’s timeout for a silent server doubles as in the real program, but the times of its queries were not fitted to the measurements',
  params,
  callees: ['named'],
  like: { [UNBOUND]: {}, 'dnsmasq@2.90': {} },
  checkParams: (p, groupsOf) => [
    rule(
      p.upstream.length !== 1 || groupsOf('upstream').some(({ isOwn }) => isOwn),
      'upstream',
      'one DNS record or another resolver',
    ),
  ],
  traits: [nameService({ kind: 'cache', lookUp })],
  init: () => ({ answers: new Map(), timeout: TIMEOUT.min, notBefore: 0, forgetsAt: 0 }),
  on: { request: (_state, request, ctx) => ctx.fail(request, NOT_A_SERVER) },
};

function lookUp(state: State, query: NameQuery, ctx: Context<Resolver>): Address | undefined {
  const control = ctx.controlPlane();
  const now = control.now();
  const region = control.placeOf(query.caller)?.region;
  const known = state.answers.get(region);
  if (known !== undefined && now < known.until) return { group: known.group, ttl: known.until - now };
  const fresh = ask(state, query, now, ctx);
  if (fresh !== undefined) state.answers.set(region, { group: fresh.group, until: now + fresh.ttl });
  return known !== undefined && ctx.params.serveExpired
    ? { group: known.group, ttl: ctx.params.expiredTtl }
    : fresh;
}

function ask(state: State, query: NameQuery, now: Instant, ctx: Context<Resolver>): Address | undefined {
  if (now >= state.forgetsAt)
    Object.assign(state, { timeout: TIMEOUT.min, notBefore: 0, forgetsAt: now + TIMEOUT.record });
  if (now < state.notBefore) return undefined;
  // A cycle of resolvers ends here without an answer.
  state.notBefore = Infinity;
  const answer = ctx.controlPlane().lookUp(ctx.groupName(ctx.params.upstream[0]!), query);
  const backsOff = answer === undefined && ctx.params.like === UNBOUND;
  state.notBefore = !backsOff ? 0 : state.timeout >= TIMEOUT.max ? Infinity : now + state.timeout;
  state.timeout = backsOff ? 2 * state.timeout : TIMEOUT.min;
  return answer;
}
