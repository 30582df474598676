/** Per-key rate limiters. The caller supplies the current time. */
import { gcra, leakyBucket, nginx, tokenBucket } from './limiters/buckets.js';
import type { Limiter, Quota } from './limiters/types.js';
import { fixedWindow, haproxy, slidingCounter, slidingLog } from './limiters/windows.js';

export type { Decision, Key, Limiter, Quota } from './limiters/types.js';

const LIMITERS = {
  'token-bucket': tokenBucket,
  'leaky-bucket': leakyBucket,
  gcra,
  'limit-req': nginx,
  'fixed-window': fixedWindow,
  'sliding-log': slidingLog,
  'sliding-counter': slidingCounter,
  'stick-table': haproxy,
};

export type Algorithm = keyof typeof LIMITERS;
export const ALGORITHMS = Object.keys(LIMITERS) as readonly Algorithm[];

/**
 * Creates a limiter, as in `createLimiter('gcra', { limit: 30, period: 60 * SECOND, burst: 15 })('alice', now)`. Keys
 * are never evicted.
 *
 * @throws RangeError for an unknown algorithm, or a limit or period that is not positive
 */
export function createLimiter(algorithm: Algorithm, quota: Quota): Limiter {
  if (!ALGORITHMS.includes(algorithm))
    throw new RangeError(`expected one of ${ALGORITHMS.join(', ')}, found ${algorithm}`);
  if (!(quota.limit > 0 && quota.period > 0))
    throw new RangeError(`expected a positive limit and period, found ${quota.limit} in ${quota.period} ns`);
  return LIMITERS[algorithm](quota);
}
