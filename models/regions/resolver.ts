/** A DNS cache that callers share. Its answers carry the remaining TTL, so TTLs do not add up in a chain of caches. */
import {
  type Address,
  type Context,
  change,
  type Duration,
  flag,
  forwards,
  type Instant,
  MILLISECOND,
  type Model,
  type NameQuery,
  nameService,
  type Request,
  SECOND,
  withChanges,
} from '../../src/model/index.js';
import { shared } from '../kit/params.js';
import { rule } from '../kit/rule.js';
import { NOT_A_SERVER } from './routing/record.js';

/** `undefined` if the name server does not respond. */
type Answer = Address | undefined;

const UNBOUND = 'unbound@1.17';
/**
 * unbound doubles its timeout for a silent server. At `max`, it gives up until its record of the server expires. `min` was
 * fitted to the measured recoveries after 20 s and 60 s of silence.
 */
const TIMEOUT = { min: 80 * MILLISECOND, max: 120 * SECOND, record: 900 * SECOND };
const EXPIRED_TTL = 30 * SECOND;

const definitions = {
  like: shared.like(['none', UNBOUND], 'none'),
  upstream: shared.upstream('Name one DNS record or another resolver'),
  serveExpired: flag(
    false,
    'Whether the first query after expiry gets the old answer, with a TTL of 30 s, while the cache refreshes it. The old answer is also used while the upstream server is silent',
  ),
};

const params = withChanges(definitions, {
  serveExpired: change.to(true, 'faults', { givesUp: 'freshness' }),
});

interface State {
  /** The cached answers, keyed by the caller's region because an answer may depend on the region. */
  readonly answers: Map<string | undefined, { readonly group: string | undefined; readonly until: Instant }>;
  timeout: Duration;
  /** The time of the next query to an upstream server that has not responded. */
  retryAt: Instant | undefined;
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
  entries: 'none',
  about:
    'A shared DNS cache in front of a DNS record or another resolver. Each node is a separate cache for some of the callers.',
  source: 'RFC 2308 and RFC 8767; measurements of unbound 1.17.1 and dnsmasq 2.90',
  leavesOut:
    'the time of a look-up, prefetching, the rounding of the TTLs in answers, infra-keep-probing, other names on the same server (with 20 names, unbound gave up after 120 s of silence)',
  params,
  callees: ['named'],
  like: { [UNBOUND]: {} },
  checkParams: (p, groupsOf) => [
    rule(
      p.upstream.length !== 1 ||
        groupsOf('upstream').some(({ isOwn, model }) => isOwn || (model && !nameService.of(model))),
      'upstream',
      'one DNS record or another resolver',
    ),
  ],
  traits: [forwards({ to: ['upstream'] }), nameService({ kind: 'cache', lookUp })],
  init: () => ({ answers: new Map(), timeout: TIMEOUT.min, retryAt: undefined, forgetsAt: 0 }),
  on: { request: (_state, request, ctx) => ctx.fail(request, NOT_A_SERVER) },
};

function lookUp(state: State, query: NameQuery, ctx: Context<Resolver>): Answer {
  const control = ctx.controlPlane();
  const now = control.now();
  const region = control.placeOf(query.caller)?.region;
  const known = state.answers.get(region);
  if (known !== undefined && now < known.until) return { group: known.group, ttl: known.until - now };
  let fresh = ask(state, query, now, ctx);
  // An answer with a TTL of 0, such as the cell of a key, must not be cached (RFC 8767, section 7).
  if (fresh?.ttl === 0) return fresh;
  if (fresh !== undefined) {
    // unbound counts whole seconds, and still uses an answer during the second in which its TTL is 0.
    if (ctx.params.like === UNBOUND)
      fresh = { ...fresh, ttl: fresh.ttl + SECOND - ((now + fresh.ttl) % SECOND) };
    // The cache is assumed to exist before the run starts, so its first answer gets a random age.
    if (known === undefined) fresh = { ...fresh, ttl: Math.ceil(fresh.ttl * ctx.random()) };
    state.answers.set(region, { group: fresh.group, until: now + fresh.ttl });
  }
  return known !== undefined && ctx.params.serveExpired ? { group: known.group, ttl: EXPIRED_TTL } : fresh;
}

function ask(state: State, query: NameQuery, now: Instant, ctx: Context<Resolver>): Answer {
  if (now >= state.forgetsAt)
    Object.assign(state, { timeout: TIMEOUT.min, retryAt: undefined, forgetsAt: now + TIMEOUT.record });
  let retryAt = state.retryAt ?? now;
  if (now < retryAt) return undefined;
  // Block further queries during this one, so that a cycle of resolvers ends without an answer.
  state.retryAt = Infinity;
  const answer = ctx.controlPlane().lookUp(ctx.groupName(ctx.params.upstream[0]!), query);
  if (answer !== undefined || ctx.params.like !== UNBOUND) {
    Object.assign(state, { timeout: TIMEOUT.min, retryAt: undefined });
    return answer;
  }
  // unbound retries queries on its own, so account for the timeouts that occurred between the callers' queries.
  for (; retryAt <= now; state.timeout *= 2)
    retryAt = state.timeout >= TIMEOUT.max ? Infinity : retryAt + state.timeout;
  state.retryAt = retryAt;
  return undefined;
}
