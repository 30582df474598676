/** Sends retries and hedged requests. */
import { type Duration, MILLISECOND } from '../../kernel/time.js';
import type { Cause } from '../../model/policy.js';
import { Pauses } from './backoff.js';
import { type Operation, resolveAgain } from './edge.js';
import { type Engine, noReply, TIMEOUT } from './engine.js';
import type { Response } from './outgoing.js';
import { agreedPause } from './pushback.js';
import { isRetryable, mostRequests } from './retry-rule.js';

/** The pause after a redirect without a target, or after all members refused. It allows time for a leader election. */
export const RETRY_PAUSE: Duration = 10 * MILLISECOND;

/** An attempt has failed. Schedules the next request if there is one; returns whether the operation continues. */
export function retryOrHedge(
  engine: Engine,
  operation: Operation,
  response: Response,
  cause: Cause,
): boolean {
  const { edge, policy, outgoing } = operation;
  const { f } = outgoing.request;
  if (response.code === 'revoked') return operation.last !== undefined;
  const mayRepeat = isRetryable(policy.retry, f, cause, response.status === 'fail', engine.port.kinds);
  if (mayRepeat) edge.budget?.failed?.();
  if (policy.hedge.kind === 'after' && policy.hedge.onFailure)
    return mayRepeat && hedgeAfterFailure(engine, operation, response, policy.hedge.max);
  return operation.last !== undefined || (mayRepeat && scheduleRetry(engine, operation, response, cause));
}

/**
 * Sends a hedged request, unless the operation has ended or has sent another request since its `nth`. With `cancel:
 * on-start`, the hedged request is also skipped once a member has started work.
 */
export function sendHedge(engine: Engine, operation: Operation, nth: number): void {
  const { over, tries, hedges, last } = operation;
  if (over || tries + hedges !== nth || last === undefined || last.begun || !mayAdd(engine, operation))
    return;
  countHedge(engine, operation);
  engine.begin(operation);
}

function hedgeAfterFailure(engine: Engine, operation: Operation, response: Response, most: number): boolean {
  const { policy, hedges } = operation;
  const retries = retriesOf(operation);
  const pause = agreedPause(policy, 0, response.failure?.retryAfter);
  if (pause === Infinity) operation.hedges = most;
  else if (hedges < most && mayAdd(engine, operation)) {
    countHedge(engine, operation);
    retries.scheduled++;
    putOff(engine, operation, pause, () => {
      retries.scheduled--;
      if (!operation.over && !retries.givenUp) engine.start(operation);
    });
  }
  return operation.last !== undefined || retries.scheduled > 0;
}

function countHedge(engine: Engine, operation: Operation): void {
  operation.hedges++;
  operation.flow?.count(operation.dueAt, 'hedges');
  operation.flow?.count(operation.dueAt, 'attempts');
  engine.port.count(operation.edge.caller, 'hedges');
}

function scheduleRetry(engine: Engine, operation: Operation, response: Response, cause: Cause): boolean {
  const { edge, policy, tries, until } = operation;
  if (tries >= policy.attempts || !mayAdd(engine, operation)) return false;
  const pause = nextPause(operation, response, cause);
  const at = engine.inTime(edge, pause);
  const failsEarly = typeof policy.retry === 'string' || policy.retry.failEarly !== false;
  if (pause === Infinity || (at >= until && failsEarly)) return false;
  const paid = edge.budget === undefined ? 0 : edge.budget.take(cause);
  if (paid === undefined) return false;
  retriesOf(operation).paid = paid;
  const retry = (): void => {
    if (operation.over) return;
    if (at >= until) engine.giveUp(operation, noReply('fail', TIMEOUT, 'timeout'));
    else if (edge.budget?.allows?.() === false) engine.giveUp(operation, response);
    else {
      engine.port.count(edge.caller, 'retries');
      if (edge.resolver !== undefined) resolveAgain(operation);
      engine.attempt(operation);
    }
  };
  if (pause === 0) retry();
  else putOff(engine, operation, pause, retry);
  return true;
}

/** Calls `go` after the pause, or at the deadline if that comes first. */
function putOff(engine: Engine, operation: Operation, pause: Duration, go: () => void): void {
  const { edge, until, outgoing } = operation;
  const at = engine.inTime(edge, pause);
  if (at < until) engine.port.countDeferred?.(edge.group, outgoing.request.f, pause);
  engine.ledger.paused.add(operation);
  engine.laterAt(edge, Math.min(at, until), go);
}

/** Returns the pause before the next retry in ns, or `Infinity` if the server's response rules out a retry. */
function nextPause(operation: Operation, { failure, code }: Response, cause: Cause): Duration {
  const { edge, policy, tries } = operation;
  const { retry, pushback, backoff, attempts } = policy;
  const retries = retriesOf(operation);
  const pause = agreedPause(policy, retries.pauses.next(cause === 'throttled'), failure?.retryAfter);
  if (failure?.retryAfter !== undefined && pushback.kind === 'exactly' && pushback.restart)
    retries.pauses = new Pauses(backoff, edge);
  if (pause > 0 || cause === 'timeout') return pause;
  // Libraries retry immediately, but virtual time must advance: by 1 ns, or by 1 ms if attempts are unlimited.
  if (typeof retry !== 'string') return attempts === Infinity ? MILLISECOND : 1;
  // Pause briefly if an immediate retry is futile: the breaker or pool rejected the attempt, all members refused it, or
  // the caller does not know the new primary yet.
  const allRefused = code === 'refused' && tries % edge.members.length === 0;
  return cause === 'unsent' || allRefused || code === 'not-primary' ? RETRY_PAUSE : 1;
}

const mayAdd = (engine: Engine, operation: Operation): boolean =>
  operation.tries + operation.hedges < mostRequests(operation.policy.retry) && !engine.isLate(operation);

function retriesOf(operation: Operation) {
  operation.retries ??= {
    pauses: new Pauses(operation.policy.backoff, operation.edge),
    scheduled: 0,
    givenUp: false,
    paid: 0,
  };
  return operation.retries;
}
