/** Proxies a request: obtains a slot at a server, waits for the response, and retries. */
import {
  type Duration,
  type OperationKinds,
  type Process,
  type Relayed,
  SECOND,
} from '../../../src/model/index.js';
import { passQueue } from '../../kit/own-queue.js';
import { isHaproxy, isNginx } from '../../kit/proxy-versions.js';
import { bind, bindingOf, disconnect } from './affinity.js';
import { choose } from './choose.js';
import { noteAttempt } from './imbalance.js';
import { isHash, type Params } from './params.js';
import { observe } from './passive.js';
import { enqueue, freeSlot } from './queue.js';
import { awaitSession, opensSession } from './sessions.js';
import { isFull, leave, reject, takeSlot } from './slots.js';
import type { Ctx, Failure, Job, Server, State } from './types.js';

/** Runs until the request has a response, is queued or is cancelled. */
export function* proxy(state: State, job: Job, ctx: Ctx): Process {
  const { request } = job;
  let isQueued = false;
  try {
    for (;;) {
      if (job.server === undefined) isQueued = dispatch(state, job, ctx);
      const { server } = job;
      if (server === undefined) {
        if (!isQueued) state.slots?.meter.rejected();
        return;
      }
      const failure = yield* attempt(state, job, server, ctx);
      // The expiry of the client's deadline does not indicate a problem with the server.
      if (ctx.timeLeft(request) === 0) break;
      if (failure !== undefined) job.tried.push(server);
      const retry = failure && retryOf(state, job, server, failure, ctx);
      if (job.result!.ok && opensSession(request)) awaitSession(state, server, ctx);
      else observe(state, server, failure, retry !== undefined, ctx);
      if (retry === undefined) break;
      ctx.count('retries');
      if (retry.moves) freeSlot(state, job, ctx);
      if (retry.moves) state.slots?.meter.offered();
      if (retry.pause > 0) yield* ctx.sleep(retry.pause);
    }
    ctx.respond(request, job.result!);
  } finally {
    freeSlot(state, job, ctx);
    if (!isQueued) leave(job, ctx);
  }
}

/** Gives the job a slot, queues it or rejects it. Returns whether it was queued. */
function dispatch(state: State, job: Job, ctx: Ctx): boolean {
  const choice = choose(state, job, ctx);
  if (choice === undefined) {
    reject(job, noServerIn(state), ctx);
    return false;
  }
  if (choice === 'any') return enqueue(state, job, undefined, ctx);
  if (isFull(choice)) return enqueue(state, job, choice, ctx);
  if (state.slots !== undefined) passQueue('queue', ctx);
  takeSlot(state, job, choice, ctx);
  return false;
}

/** Sends the request to the server once, and updates `job.result`. */
function* attempt(state: State, job: Job, server: Server, ctx: Ctx): Process<Failure | undefined> {
  const { balancePer: per } = ctx.params;
  const began = ctx.monotonicClock();
  noteAttempt(state, server, ctx);
  if (per === 'connection') bind(state, job, server, ctx);
  const result = yield* ctx.relay(job.request, server.id, state.policies[server.isName ? 'name' : 'request']);
  const failure = attemptEnded(state, job, server, result, ctx.monotonicClock() - began);
  if (failure === undefined || failure === 'error') {
    if (per === 'cookie') bind(state, job, server, ctx);
  } else if (per === 'connection') disconnect(state, job, server, ctx);
  return failure;
}

/** Keeps the result of an attempt, unless an earlier one may have taken effect. */
export function attemptEnded(
  state: State,
  job: Job,
  server: Server,
  result: Relayed,
  latency: Duration,
): Failure | undefined {
  const mayHaveHappened = job.result?.ok === false && job.result.status === 'unknown';
  if (result.ok || result.status === 'no' || !mayHaveHappened) job.result = result;
  if (server.listed) state.levels[server.level]!.picker.attemptEnded?.(server, latency);
  return failureOf(result);
}

export const noServerIn = ({ checkError }: State): string =>
  `no server is available${checkError === undefined ? '' : ` (last failed check: ${checkError})`}`;

function failureOf(result: Relayed): Failure | undefined {
  if (result.ok || result.status === 'no') return undefined;
  // A 400 or 429 is the response of a healthy server.
  if (result.failure?.kind === 'permanent' || result.failure?.kind === 'throttled') return undefined;
  // A refusal with an unknown outcome means that the network duplicated the request. The server may have the other copy.
  if (result.broken === 'refused' && result.status === 'unknown') return 'reset';
  return result.broken ?? 'error';
}

interface Retry {
  /** Whether the balancer picks a server again for the retry. If false, the request keeps its slot at the same server. */
  readonly moves: boolean;
  readonly pause: Duration;
}

const IDEMPOTENT_IN_HTTP = ['head', 'put', 'delete'];

/** Decides whether a failed attempt is retried, on which server, and after what delay. */
export function retryOf(
  state: State,
  { request, tried, client }: Job,
  server: Server,
  failure: Failure,
  { params, kinds }: Ctx,
): Retry | undefined {
  if (tried.length >= params.attempts || !isRetried(failure, request.f, params, kinds)) return undefined;
  const pause = failure === 'refused' ? Math.min(SECOND, params.connectTimeout) : 0;
  if (!server.listed) return { moves: true, pause: 0 };
  if (!params.redispatch) return { moves: false, pause };
  // nginx repeats a request that a reused connection has lost, even if it has no other server.
  const mayBeStale = isNginx(params.like) && params.connections === 'keep-alive' && failure === 'reset';
  if (mayBeStale && tried.length === 1 && state.servers.size === 1) return { moves: false, pause: 0 };
  if (!isHaproxy(params.like))
    return tried.length < state.servers.size ? { moves: true, pause: 0 } : undefined;
  // HAProxy moves a request away from the server chosen by a hash or cookie only for the last attempt, or when health
  // checks have marked that server down.
  const isBound = isHash(params) || bindingOf(state, client)?.server === server;
  const hasOthers = state.levels[server.level]!.usable > 1;
  const moves = (hasOthers && !isBound) || tried.length === params.attempts - 1 || !server.up;
  return { moves, pause: moves && hasOthers ? 0 : pause };
}

function isRetried(failure: Failure, f: string, params: Params, kinds: OperationKinds): boolean {
  if (failure === 'refused' || failure === 'unreachable') return true;
  const { like, resend, idempotent, retryResets: reset, retryTimeouts: timeout, retryErrors: error } = params;
  const isIdempotent =
    kinds.isRead(f) || kinds.isIn(idempotent, f) || (isNginx(like) && IDEMPOTENT_IN_HTTP.includes(f));
  return { reset, timeout, error }[failure] && (isIdempotent || resend === 'all');
}
