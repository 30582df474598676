/** The settings and results that all rate limiters share. Times are in ns. */
import type { Duration, Instant } from '../../../src/model/index.js';

export type Key = number | string;

export type Quota = {
  /** The number of requests that are allowed in each `period`. */
  readonly limit: number;
  readonly period: Duration;
  /**
   * For `token-bucket`, this is the bucket size, which defaults to `limit`. For the other bucket algorithms, it is the
   * number of extra requests that may arrive at the same time as the first.
   */
  readonly burst?: number;
  /** `leaky-bucket` and `limit-req`: the number of requests in a burst that are not delayed. Default 0. */
  readonly delay?: number;
  /** For window algorithms, whether refused requests also count towards the limit. Default false. */
  readonly countRefused?: boolean;
};

export type Decision = {
  readonly allowed: boolean;
  /** The largest burst of requests that a key can make after being idle. */
  readonly limit: number;
  /** How many more requests this key may make now. */
  readonly remaining: number;
  /** Time until the key’s quota is fully restored. */
  readonly reset: Duration;
  /**
   * Time until this request would be allowed. It is 0 for an allowed request, and `Infinity` if the cost exceeds
   * `limit`.
   */
  readonly retryAfter: Duration;
  /** How long the caller must delay an allowed request before forwarding it. */
  readonly delay: Duration;
};

/**
 * Decides whether to allow a request that counts `cost` times (default 1). A cost of 0 only reads the state. `now` must
 * not be negative.
 */
export type Limiter = (key: Key, now: Instant, cost?: number) => Decision;

/**
 * Builds a decision, rounded to whole requests and ns. `wait` becomes `retryAfter` if the request is refused.
 */
export const decision = (
  allowed: boolean,
  cost: number,
  limit: number,
  used: number,
  reset: Duration,
  wait: Duration,
  delay: Duration = 0,
): Decision => ({
  allowed,
  limit,
  remaining: Math.max(0, Math.floor(limit - used)),
  reset: Math.ceil(reset),
  retryAfter: allowed ? 0 : cost > limit ? Infinity : Math.ceil(wait),
  delay: allowed ? Math.ceil(Math.max(0, delay)) : 0,
});
