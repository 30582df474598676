/** The settings and results that all rate limiters share. Times are in ns. */
import type { Duration, Instant } from '../../../src/model/index.js';

export type Key = number | string;

export type Quota = {
  /** Requests in each `period`. */
  readonly limit: number;
  readonly period: Duration;
  /**
   * For `token-bucket`, the bucket size (`limit` if 0 or absent). For other buckets, the burst allowed beyond one
   * request.
   */
  readonly burst?: number;
  /** `leaky-bucket` and `limit-req`: the number of requests in a burst that are not delayed. Default 0. */
  readonly delay?: number;
  /** For window algorithms, whether refused requests also count towards the limit. Default false. */
  readonly countRefused?: boolean;
};

export type Decision = {
  readonly allowed: boolean;
  /** How many requests an unused key may make in one burst. */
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
  /** How long an allowed request must be held. */
  readonly delay: Duration;
};

/**
 * Decides whether to allow a request that counts `cost` times (default 1). A cost of 0 only reads the state. `now` must
 * not be negative.
 */
export type Limiter = (key: Key, now: Instant, cost?: number) => Decision;

/**
 * Builds a decision, rounded to whole requests and ns. `wait` is used only for a refused request that fits within the
 * limit.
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
