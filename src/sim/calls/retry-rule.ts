/** Retry rules: which failures of which operations may be retried. */
import type { Variant } from '../../language/variants.js';
import type { OperationKinds } from '../../model/operations.js';
import type { Cause, RetryRule } from '../../model/policy.js';

export const CAUSES: readonly Cause[] = [
  'error',
  'throttled',
  'permanent',
  'refused',
  'reset',
  'timeout',
  'unsent',
];

export const RETRY_RULES: readonly Variant[] = [
  { name: 'any', about: 'Retries after any failure or timeout.', example: 'any', arguments: {} },
  {
    name: 'safe',
    about: 'Retries reads, and attempts that certainly had no effect.',
    example: 'safe',
    arguments: {},
  },
  {
    name: 'failed',
    about: 'Retries only attempts that certainly had no effect.',
    example: 'failed',
    arguments: {},
  },
  {
    name: 'on',
    about:
      'Retries after the listed causes of failure. If `operations` is set, the list applies only to those operations, and `others` lists the causes for all other operations. The causes are error (HTTP 503), throttled (429), permanent (400), refused (the node is down), reset (the connection broke or the node crashed), timeout, and unsent (rejected by the breaker or the pool). `max` limits the total number of attempts, including hedged requests. With `failEarly=false`, a call whose backoff would pass the deadline fails at the deadline instead of immediately.',
    example: 'on([error, refused], operations=[get, put])',
    arguments: {
      causes: { kind: 'names', options: CAUSES },
      operations: { kind: 'names', or: 'all', default: 'all' },
      others: { kind: 'names', options: CAUSES, default: 'none' },
      max: { kind: 'count', default: 'unlimited', unlimited: true, positive: true },
      failEarly: { kind: 'flag', default: 'true' },
    },
  },
];

/**
 * Whether the rule allows a retry. `f` is the operation's name. `hadNoEffect` means that the attempt certainly had no
 * effect.
 */
export function isRetryable(
  retry: RetryRule,
  f: string,
  cause: Cause,
  hadNoEffect: boolean,
  kinds: OperationKinds,
): boolean {
  if (typeof retry === 'string')
    return retry === 'any' || hadNoEffect || (retry === 'safe' && kinds.isRead(f));
  const { causes, operations = 'all', others = [] } = retry;
  return (operations === 'all' || kinds.isIn(operations, f) ? causes : others).includes(cause);
}

/** The maximum number of requests that the rule allows for one operation. */
export const mostRequests = (retry: RetryRule): number =>
  typeof retry === 'string' ? Infinity : (retry.max ?? Infinity);
