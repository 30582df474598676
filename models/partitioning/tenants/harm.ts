/**
 * Measures how many tenants are affected when some workers fail, and computes the theoretical share.
 *
 * If all workers of one tenant fail, another tenant loses all its workers with probability 1 / C(n, k) in shuffle shards
 * of k out of n (hypergeometric), and k/n in cells. If tenants share all workers, all are affected. Pure functions.
 */
import { share } from '../../../src/model/index.js';
import { overlaps } from '../../kit/partitioners/index.js';

/** Outcomes of a tenant's requests. */
export interface TenantStats {
  requests: number;
  /** The number of calls to workers that failed or timed out. */
  retried: number;
  failed: number;
  /** Index of the worker to try next. */
  turn: number;
  /** Whether the tenant sent a request that hangs or crashes a worker. Such tenants are not counted as affected. */
  poisonous: boolean;
}

export interface Odds {
  /**
   * `cutOff` is the probability that all of a tenant's workers have failed. `affected` is the probability that at
   * least one has failed.
   */
  readonly cutOff: number | undefined;
  readonly affected: number | undefined;
}

export function oddsOf(isolation: 'none' | 'cells' | 'shuffle', workers: number, each: number): Odds {
  if (isolation === 'none') return { cutOff: undefined, affected: 1 };
  if (isolation === 'cells') {
    const odds = 1 / Math.floor(workers / each);
    return { cutOff: odds, affected: odds };
  }
  const odds = overlaps(workers, each).map((overlap) => overlap.odds);
  return { cutOff: odds.at(-1)!, affected: 1 - odds[0]! };
}

export const measures = {
  'cut-off': share('tenants for which most requests failed'),
  affected: share('tenants that lost at least one worker'),
};

/**
 * Records the shares of affected tenants. A tenant is cut off if most of its requests failed, and affected if any
 * request had to be retried.
 */
export function measureAffected(
  tenants: Iterable<TenantStats>,
  { cutOff, affected }: Odds,
  measure: (
    measure: keyof typeof measures,
    value: boolean,
    options: { readonly theory: number | undefined },
  ) => void,
): void {
  for (const { requests, retried, failed, poisonous } of tenants) {
    if (requests === 0 || poisonous) continue;
    measure('cut-off', failed > requests / 2, { theory: cutOff });
    measure('affected', retried > 0, { theory: affected });
  }
}
