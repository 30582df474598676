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
import { rule } from '../../kit/rule.js';
import { isWindow } from './rule.js';

export const params = {
  servers: nodes('the group that gets the allowed requests'),
  like: choice(['none', 'nginx@1.22', 'haproxy@2.6'], 'none', 'a real program, which supplies the defaults'),
  algorithm: choice(
    ALGORITHMS,
    'token-bucket',
    'the rate limiter; limit-req is that of nginx, stick-table that of HAProxy',
  ),
  limit: count(100, 'requests allowed in each period', { min: 1, unlimited: true }),
  period: duration('1s', 'the time that the limit refers to, and the length of a window'),
  burst: count(
    0,
    'token-bucket: its size, 0 for as many as limit. gcra, leaky-bucket, limit-req: requests accepted at once besides the first',
  ),
  delay: count(0, 'leaky-bucket, limit-req: this many of the burst are not held; unlimited is nodelay', {
    unlimited: true,
  }),
  countRefused: flag(false, 'windows and stick-table: whether refused requests count too'),
  per: choice(
    ['all', 'key', 'tenant', 'tenant-and-key', 'client', 'operation'],
    'all',
    'what has a limit of its own. A client is the node that sends the request to the gateway, a tenant is its group',
  ),
  divide: flag(false, 'whether each node allows only its share of limit and burst when it counts by itself'),
  store: nodes('a traffic/limiter-store that counts for all nodes; without it each node counts by itself'),
  storeTimeout: duration('50ms', 'how long a request waits for the store'),
  onStoreFailure: choice(
    ['open', 'closed', 'local'],
    'open',
    'if the store does not answer: allow the request, refuse it, or count on this node',
  ),
  refuseAs: choice(['throttled', 'error', 'permanent'], 'throttled', 'the refusal: as HTTP 429, 503 or 403'),
  retryAfter: choice(
    ['seconds', 'exact', 'none'],
    'seconds',
    'Retry-After of a refusal; seconds are rounded up',
  ),
  timeout: duration('60s', 'how long a request waits for its server', { unlimited: true }),
};

export const DEFAULTS_LIKE = {
  'nginx@1.22': { algorithm: 'limit-req', refuseAs: 'error', retryAfter: 'none' },
  'haproxy@2.6': { algorithm: 'stick-table', countRefused: true, refuseAs: 'permanent', retryAfter: 'none' },
};

export type Params = ParamsOf<typeof params>;

/** Whether the algorithm makes requests wait. */
export const holds = ({ algorithm }: Params): boolean =>
  algorithm === 'leaky-bucket' || algorithm === 'limit-req';

export function checkParams(p: Params, groupsOf: (param: string) => readonly NamedGroup[]) {
  return [
    rule(p.servers.length === 0, 'servers', 'at least one node group'),
    ...(['period', 'storeTimeout', 'timeout'] as const).map((time) =>
      rule(p[time] === 0, time, 'a time above 0'),
    ),
    rule(
      p.burst > 0 && isWindow(p.algorithm),
      'burst',
      `0, because ${p.algorithm} has no burst`,
      'algorithm',
    ),
    rule(p.delay > 0 && !holds(p), 'delay', `0, because ${p.algorithm} holds no request`, 'algorithm'),
    rule(
      p.countRefused && !isWindow(p.algorithm),
      'countRefused',
      `false, because ${p.algorithm} has no window`,
      'algorithm',
    ),
    rule(
      groupsOf('store').some(({ model }) => model !== undefined && model.operations?.throttle === undefined),
      'store',
      'a group whose model has the operation throttle, such as traffic/limiter-store',
    ),
    rule(p.onStoreFailure !== 'open' && p.store.length === 0, 'onStoreFailure', 'a store beside it', 'store'),
  ];
}
