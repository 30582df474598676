/** The parameters of a gateway. */

import {
  choice,
  count,
  duration,
  flag,
  type NamedGroup,
  nodes,
  type ParamsOf,
} from '../../../src/model/index.js';
import { ALGORITHMS } from '../../kit/limiters.js';
import { shared, upstreamParams } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';
import { isWindow } from './rule.js';

export const params = {
  ...upstreamParams('60s', 'They receive the requests that the limit allows'),
  like: shared.like(['none', 'nginx@1.22', 'haproxy@2.6'], 'none'),
  algorithm: choice(
    ALGORITHMS,
    'token-bucket',
    'Rate-limiting algorithm. limit-req is the algorithm of nginx, and stick-table that of HAProxy',
  ),
  limit: count(100, 'Number of requests allowed per period', { min: 1, unlimited: true }),
  period: duration('1s', 'Period that the limit refers to. This is also the length of a window'),
  burst: count(
    0,
    'Burst size. For token-bucket, it is the size of the bucket, and 0 means the same as limit. For gcra, leaky-bucket and limit-req, it is the number of simultaneous requests accepted in addition to the first',
  ),
  undelayedBurst: count(
    0,
    'Number of requests in a burst that leaky-bucket and limit-req forward without delay. unlimited corresponds to nodelay in nginx',
    { unlimited: true },
  ),
  countRefused: flag(false, 'Whether window algorithms and stick-table also count rejected requests'),
  limitPer: choice(
    ['all', 'key', 'tenant', 'tenant-and-key', 'client', 'operation'],
    'all',
    'Scope of the limit. A client is the node that sends the request to the gateway, and a tenant is the group of that node',
  ),
  divide: flag(
    false,
    'Whether `limit` and `burst` are divided among the gateway nodes when each node counts requests locally',
  ),
  limiterStore: nodes(
    'The traffic/limiter-store that holds the counters of all nodes. Without it, each node counts locally',
  ),
  storeTimeout: duration('50ms', 'Maximum time that a request waits for the limiter store'),
  onStoreFailure: choice(
    ['open', 'closed', 'local'],
    'open',
    'What happens if the limiter store does not respond. open: the request is allowed. closed: it is rejected. local: the node counts locally',
  ),
  refuseAs: choice(
    ['throttled', 'error', 'permanent'],
    'throttled',
    'Error for a rejected request: throttled (HTTP 429), error (503) or permanent (403)',
  ),
  retryAfterHeader: choice(
    ['seconds', 'exact', 'none'],
    'seconds',
    'Precision of the Retry-After header of a rejection. With seconds, the time is rounded up',
  ),
};

export const DEFAULTS_LIKE = {
  'nginx@1.22': { algorithm: 'limit-req', refuseAs: 'error', retryAfterHeader: 'none' },
  'haproxy@2.6': {
    algorithm: 'stick-table',
    countRefused: true,
    refuseAs: 'permanent',
    retryAfterHeader: 'none',
  },
};

export type Params = ParamsOf<typeof params>;

/** Whether the algorithm makes requests wait. */
export const holds = ({ algorithm }: Params): boolean =>
  algorithm === 'leaky-bucket' || algorithm === 'limit-req';

export function checkParams(p: Params, groupsOf: (param: string) => readonly NamedGroup[]) {
  return [
    rule(p.upstream.length === 0, 'upstream', 'at least one node group'),
    ...(['period', 'storeTimeout', 'timeout'] as const).map((time) =>
      rule(p[time] === 0, time, 'a time above 0'),
    ),
    rule(
      p.burst > 0 && isWindow(p.algorithm),
      'burst',
      `0, because ${p.algorithm} has no burst`,
      'algorithm',
    ),
    rule(
      p.undelayedBurst > 0 && !holds(p),
      'undelayedBurst',
      `0, because ${p.algorithm} does not delay requests`,
      'algorithm',
    ),
    rule(
      p.countRefused && !isWindow(p.algorithm),
      'countRefused',
      `false, because ${p.algorithm} has no window`,
      'algorithm',
    ),
    rule(
      groupsOf('limiterStore').some(
        ({ model }) => model !== undefined && model.operations?.throttle === undefined,
      ),
      'limiterStore',
      'a group whose model has the operation throttle, such as traffic/limiter-store',
    ),
    rule(
      p.onStoreFailure !== 'open' && p.limiterStore.length === 0,
      'onStoreFailure',
      'open, unless limiterStore is set',
      'limiterStore',
    ),
  ];
}
