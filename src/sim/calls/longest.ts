/** The maximum duration of an operation under a policy. */
import { END_OF_TIME, MILLISECOND } from '../../kernel/time.js';
import type { Policy } from '../../model/policy.js';
import { longestPause } from './backoff.js';
import { isOfSessions } from './connection.js';
import { CLIENT_DEFAULTS, PRIMARY } from './defaults.js';
import { usesPrimary } from './primary.js';

/** Returns the maximum duration in ns, or `Infinity` if there is no limit. Ignores Retry-After delays. */
export function longestOf({ timeout, deadline, attempts, backoff }: Policy): number {
  const pause = backoff.kind === 'none' ? 10 * MILLISECOND : longestPause(backoff, attempts - 1);
  const longest = Math.min(deadline, attempts === 1 ? timeout : attempts * timeout + (attempts - 1) * pause);
  return longest > END_OF_TIME ? Infinity : longest;
}

/**
 * Returns a client policy with a single attempt, whose timeout is the longest time that `policy` allows an operation.
 * Clients that send their writes to the primary continue to do so, and sessions keep their connections.
 */
export const plainClients = (policy: Policy): Policy => ({
  ...CLIENT_DEFAULTS,
  ...(usesPrimary(policy.balance) && { balance: PRIMARY }),
  ...(isOfSessions(policy.connection) && {
    connection: policy.connection,
    reconnect: policy.reconnect,
    balance: { kind: 'random' },
  }),
  timeout: longestOf(policy),
});
