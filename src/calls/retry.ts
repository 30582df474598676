/** Decides whether a failed attempt is retried, and when. */
import { type Duration, MILLISECOND } from '../kernel/time.js';
import { READS } from '../model/message.js';
import { pauseOf } from './backoff.js';
import type { Answer, Operation } from './operation.js';

/** Pause after a redirect without a target, or after all members refused: there may be an election. */
export const REST: Duration = 10 * MILLISECOND;
/** The error of a node that is down. */
export const REFUSED = 'connection refused';

/** The pause before the next attempt, in ns; `undefined` if the policy allows none. */
export function pauseBeforeRetry(
  operation: Operation,
  { status, from, error }: Answer,
  afterTimeout: boolean,
): Duration | undefined {
  const { edge, policy, tries, question } = operation;
  const { retry, attempts, backoff } = policy;
  const isSafe = status === 'fail' || (retry === 'safe' && READS.includes(question.ask.f));
  if (tries >= attempts || (retry !== 'any' && !isSafe)) return undefined;
  const pause = pauseOf(backoff, tries, operation.pause, () => edge.uniform());
  if (pause > 0) return pause;
  // Pauses if all members have refused, or if the attempt was never sent, because all members share the breaker and
  // the pool. In any other case at least a nanosecond, so that virtual time advances.
  const neverLeft = !afterTimeout && from === undefined;
  const isRoundOver = error === REFUSED && tries % edge.members.length === 0;
  return neverLeft || isRoundOver ? REST : afterTimeout ? 0 : 1;
}
