/** The parameters of a gateway. */

import {
  change,
  choice,
  count,
  duration,
  flag,
  type NamedGroup,
  nodes,
  type ParamsOf,
  scalesWith,
  withChanges,
} from '../../../src/model/index.js';
import { ALGORITHMS } from '../../kit/limiters.js';
import { messageSizeParams } from '../../kit/message-size.js';
import { IF_STATED, noChanges, shared, upstreamParams } from '../../kit/params.js';
import {
  HAPROXY_2_6,
  HAPROXY_3_5,
  HAPROXY_VERSIONS,
  NGINX_1_22,
  NGINX_1_30,
  NGINX_BODY_MAX,
  NGINX_VERSIONS,
} from '../../kit/proxy-versions.js';
import { rule } from '../../kit/rule.js';
import { isWindow } from './rule.js';

const definitions = {
  ...upstreamParams('60s', 'These groups receive the requests that pass the rate limit'),
  like: shared.like(
    ['none', ...NGINX_VERSIONS, ...HAPROXY_VERSIONS],
    'none',
    'nginx 1.30 and HAProxy 3.5 were not measured, and behave like 1.22 and 2.6',
  ),
  algorithm: choice(
    ALGORITHMS,
    'token-bucket',
    'Rate-limiting algorithm. `limit-req` models the limiter of nginx, and `stick-table` models the limiter of HAProxy',
  ),
  limit: scalesWith(
    'load',
    count(
      'unlimited',
      'Number of requests allowed per period. With the default period, a rate of 100/s is `limit: 100`',
      { min: 1, unlimited: true, per: 'period' },
    ),
  ),
  period: duration(
    '1s',
    'Length of the period in which `limit` requests are allowed. Window algorithms use it as the window length',
  ),
  burst: count(
    0,
    'Number of requests allowed in a burst. For `token-bucket`, this is the bucket size, and 0 selects the value of `limit`. For `gcra`, `leaky-bucket` and `limit-req`, it is the number of extra requests that may arrive at the same time as the first',
  ),
  undelayedBurst: count(
    0,
    'Number of requests in a burst that `leaky-bucket` and `limit-req` forward without delay. The value `unlimited` corresponds to `nodelay` in nginx',
    { unlimited: true },
  ),
  countRefused: flag(
    false,
    'Whether rejected requests also count towards the limit. This applies to the window algorithms and to `stick-table`',
  ),
  limitPer: choice(
    ['all', 'key', 'tenant', 'tenant-and-key', 'client', 'operation'],
    'all',
    'Scope of the rate limit. With `all`, all requests share one limit. Otherwise each key, tenant, client or operation has a separate limit. The client is the node that sent the request, and the tenant is the group of that node',
  ),
  divide: flag(
    false,
    'Whether `limit` and `burst` are divided among the gateway nodes. If false, each node allows the full limit. This applies only when the nodes keep their own counters',
  ),
  limiterStore: nodes(
    'Node group that holds the shared counters of all gateway nodes, such as a `traffic/limiter-store`. If it is not set, each node keeps its own counters',
  ),
  storeTimeout: duration('50ms', 'Maximum time that a request waits for the limiter store'),
  onStoreFailure: choice(
    ['open', 'closed', 'local'],
    'open',
    'How a request is handled if the limiter store does not respond. With `open`, it is allowed. With `closed`, it is rejected. With `local`, the gateway node decides from its own counters',
  ),
  refuseAs: choice(
    ['throttled', 'error', 'permanent'],
    'throttled',
    'Type of error that a rejected request receives: `throttled` (HTTP 429), `error` (HTTP 503) or `permanent` (HTTP 403)',
  ),
  retryAfterHeader: choice(
    ['seconds', 'exact', 'none'],
    'seconds',
    'Precision of the Retry-After header in rejections. With `seconds`, the time is rounded up to whole seconds. With `none`, the header is omitted',
  ),
  ...messageSizeParams('nginx calls it client_max_body_size'),
};

export const params = withChanges(definitions, {
  algorithm: change.to('token-bucket', 'errors'),
  limit: [
    change.limit('rate limit', { givesUp: 'protection of the upstream' }),
    change.less('overload', { givesUp: 'requests above the limit' }),
  ],
  burst: [
    change.more('errors', { start: 50, givesUp: 'protection of the upstream' }),
    change.less('latency', { givesUp: 'bursts of requests' }),
  ],
  countRefused: change.to(false, 'errors'),
  limitPer: [
    change.to('tenant', 'errors', { from: ['all'], givesUp: 'the limit on the total rate' }),
    change.to('key', 'errors', { from: ['all'], givesUp: 'the limit on the total rate' }),
  ],
  divide: change.to(true, 'overload', { givesUp: 'requests above the limit' }),
  storeTimeout: [change.less('faults'), change.more('errors', IF_STATED)],
  onStoreFailure: change.to('local', 'faults', { givesUp: 'an exact limit while the store is down' }),
  undelayedBurst: change.more('latency', { ifStated: true, start: 10, givesUp: 'the smoothing of bursts' }),
  refuseAs: change.to('throttled', 'retries', { from: ['error'] }),
  retryAfterHeader: change.to('exact', ['retries', 'latency'], IF_STATED),
  ...noChanges('period'),
});

const NGINX = {
  algorithm: 'limit-req',
  refuseAs: 'error',
  retryAfterHeader: 'none',
  maxMessageSize: NGINX_BODY_MAX,
};
const HAPROXY = {
  algorithm: 'stick-table',
  countRefused: true,
  refuseAs: 'permanent',
  retryAfterHeader: 'none',
};

export const DEFAULTS_LIKE = {
  [NGINX_1_30]: NGINX,
  [NGINX_1_22]: NGINX,
  [HAPROXY_3_5]: HAPROXY,
  [HAPROXY_2_6]: HAPROXY,
};

export type Params = ParamsOf<typeof params>;

/** Whether the algorithm makes requests wait. */
export const holds = ({ algorithm }: Params): boolean =>
  algorithm === 'leaky-bucket' || algorithm === 'limit-req';

export function checkParams(
  p: Params,
  groupsOf: (param: string) => readonly NamedGroup[],
  changesSize: boolean,
) {
  return [
    rule(
      changesSize && p.divide,
      'divide',
      'false, because the number of gateways changes during the run (set limiterStore to share one limit)',
    ),
    rule(p.upstream.length === 0, 'upstream', 'at least one node group'),
    ...(['period', 'storeTimeout', 'timeout'] as const).map((time) =>
      rule(p[time] === 0, time, 'a time above 0'),
    ),
    rule(
      p.burst > 0 && isWindow(p.algorithm),
      'burst',
      `0, because the algorithm ${p.algorithm} does not use a burst size`,
      'algorithm',
    ),
    rule(
      p.undelayedBurst > 0 && !holds(p),
      'undelayedBurst',
      `0, because the algorithm ${p.algorithm} does not delay requests`,
      'algorithm',
    ),
    rule(
      p.countRefused && !isWindow(p.algorithm),
      'countRefused',
      `false, because only window algorithms can count rejected requests, and the algorithm is ${p.algorithm}`,
      'algorithm',
    ),
    rule(
      groupsOf('limiterStore').some(
        ({ model }) => model !== undefined && model.operations?.throttle === undefined,
      ),
      'limiterStore',
      'a node group whose model supports the operation "throttle", such as traffic/limiter-store',
    ),
    rule(
      p.onStoreFailure !== 'open' && p.limiterStore.length === 0,
      'onStoreFailure',
      'open, because the gateway has no limiter store that could fail (set limiterStore to add one)',
      'limiterStore',
    ),
  ];
}
