/** Decides whether a failed attempt is retried, on which server, and after what delay. */
import { type Duration, SECOND } from '../../../src/model/index.js';
import { HAPROXY, isHash, NGINX, type Params } from './params.js';
import type { Ctx, Failure, Job, Server, State } from './types.js';

interface Retry {
  /** Whether the balancer picks a server again for the retry. If false, the request keeps its slot at the same server. */
  readonly moves: boolean;
  readonly pause: Duration;
}

const IDEMPOTENT_IN_HTTP = ['head', 'put', 'delete'];

export function retryOf(
  state: State,
  { request, tried }: Job,
  server: Server,
  failure: Failure,
  { params, kinds }: Ctx,
): Retry | undefined {
  if (tried.length >= params.attempts || !isRetried(failure, request.f, params, kinds)) return undefined;
  const pause = failure === 'refused' ? Math.min(SECOND, params.connectTimeout) : 0;
  if (!server.listed) return { moves: true, pause: 0 };
  if (!params.redispatch) return { moves: false, pause };
  if (params.like !== HAPROXY)
    return tried.length < state.servers.size ? { moves: true, pause: 0 } : undefined;
  // HAProxy moves a request away from the server chosen by a hash or cookie only for the last attempt, or when health
  // checks have marked that server down.
  const isBound = isHash(params) || state.bindings.get(request.from)?.server === server;
  const hasOthers = state.levels[server.level]!.usable > 1;
  const moves = (hasOthers && !isBound) || tried.length === params.attempts - 1 || !server.up;
  return { moves, pause: moves && hasOthers ? 0 : pause };
}

function isRetried(failure: Failure, f: string, params: Params, kinds: Ctx['kinds']): boolean {
  if (failure === 'refused' || failure === 'unreachable') return true;
  const { like, resend, idempotent, retryResets: reset, retryTimeouts: timeout, retryErrors: error } = params;
  const isIdempotent =
    kinds.isRead(f) || kinds.isIn(idempotent, f) || (like === NGINX && IDEMPOTENT_IN_HTTP.includes(f));
  return { reset, timeout, error }[failure] && (isIdempotent || resend === 'all');
}
