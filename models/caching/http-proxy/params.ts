/** The parameters of the HTTP proxy. */

import {
  change,
  count,
  duration,
  flag,
  type NamedGroup,
  names,
  orNone,
  type ParamsOf,
  withChanges,
} from '../../../src/model/index.js';
import { cachedOperations, lockTimeout, negativeTtl } from '../../kit/cache/params.js';
import { cacheParams } from '../../kit/cache.js';
import { messageSizeParams } from '../../kit/message-size.js';
import { noChanges, shared, upstreamParams } from '../../kit/params.js';
import { NGINX_1_22, NGINX_1_30, NGINX_BODY_MAX } from '../../kit/proxy-versions.js';
import { rule } from '../../kit/rule.js';
import { capacity } from '../capacity.js';
import { HEADERS } from '../http-head.js';
import { hitRatio, restart } from '../plain-ratio.js';
import { start } from '../start.js';
import { PROGRAMS, SQUID, TRAFFICSERVER, VARNISH } from './programs.js';

const unlimited = { unlimited: true };
const { eviction, memory, valueSize } = cacheParams;
const staleTime = (when: string) =>
  orNone(duration('none', `How long an expired response may still be served ${when}`, unlimited), 0);
const definitions = {
  like: shared.like(
    PROGRAMS,
    'none',
    'With none, the proxy follows RFC 9111 and RFC 5861. nginx 1.30 was not measured, and behaves like 1.22',
  ),
  ...upstreamParams(
    '60s',
    'The upstream group can be an origin server, the next cache tier, or any other model',
  ),
  attempts: shared.attempts(1, 'A fetch is retried only if its connection is refused or breaks', {
    max: 100,
  }),
  cachedOperations: cachedOperations(
    'The operations `read` and `get` are always cached. Unlisted operations are forwarded without caching',
  ),
  hitRatio,
  invalidate: flag(
    true,
    'Whether a node removes a key from its cache when it forwards an uncached operation on that key, such as a write',
  ),

  ttl: shared.ttl('60s', 'It applies to a successful response without max-age', unlimited),
  negativeTtl: negativeTtl('0s', 'It applies to a 404 or 410 without max-age'),
  errorTtl: duration(
    '0s',
    'Time to live of a 5xx response without max-age, and of a failed fetch',
    unlimited,
  ),
  ignoreHeaders: names('Response headers that the proxy ignores, such as [set-cookie, age]'),

  staleWhileRevalidate: staleTime('while it is being refreshed'),
  backgroundUpdate: flag(
    true,
    'Whether an expired response is refreshed in the background. If false, the request that triggers the refresh waits for the new response',
  ),
  staleIfError: staleTime('in place of a 5xx response'),
  staleIfDown: staleTime('if the fetch is refused, is disconnected or times out'),
  errorsReplace: flag(
    false,
    'Whether a 5xx response to a background refresh removes the expired response from the cache',
  ),

  collapse: flag(true, 'Whether concurrent requests for the same key share one fetch (request collapsing)'),
  lockTimeout: lockTimeout('unlimited', 'After this time, the request bypasses the cache', unlimited),
  lockAge: duration(
    'unlimited',
    'Maximum time for which one fetch blocks other fetches of the same key. After this time, one more request may fetch the key',
    unlimited,
  ),
  lockPoll: orNone(
    duration(
      'none',
      'Interval at which waiting requests poll the cache. With none, they resume when the fetch ends',
    ),
    0,
  ),
  rush: count(
    'unlimited',
    'Maximum number of waiting requests that are released to fetch a key themselves each time an uncacheable response arrives',
    {
      min: 1,
      unlimited: true,
    },
  ),
  uncacheableTtl: duration(
    '120s',
    'How long the proxy remembers that a key is uncacheable. During this time, requests for the key do not wait for each other',
    unlimited,
  ),

  start,
  restart,
  eviction,
  capacity,
  memory,
  valueSize,
  inactive: duration(
    'unlimited',
    'Maximum time that an unused response stays in the cache, even if it is still fresh',
    unlimited,
  ),
  ...messageSizeParams('nginx calls it client_max_body_size'),
};

export const params = withChanges(definitions, {
  attempts: [
    change.more('faults'),
    change.less('retries', { givesUp: 'some tolerance of transient errors' }),
  ],
  invalidate: change.to(true, 'safety'),
  ttl: [change.more(['overload', 'latency'], { start: '10s', givesUp: 'freshness' }), change.less('safety')],
  negativeTtl: [
    change.more('overload', { start: '5s', givesUp: 'freshness' }),
    change.less('errors', { givesUp: 'cache hits for missing keys' }),
  ],
  staleWhileRevalidate: change.more('latency', { start: '30s', givesUp: 'freshness' }),
  backgroundUpdate: change.to(true, 'latency'),
  staleIfError: change.more('faults', { start: '5min', givesUp: 'freshness' }),
  staleIfDown: change.more('faults', { start: '5min', givesUp: 'freshness' }),
  errorsReplace: change.to(false, 'faults'),
  collapse: change.to(true, ['overload', 'collapse']),
  lockTimeout: [change.more('overload'), change.less(['latency', 'faults'], { ifStated: true, start: '1s' })],
  uncacheableTtl: change.more('latency', { start: '60s' }),
  errorTtl: [
    change.less(['errors', 'faults']),
    change.more('collapse', { start: '1s', givesUp: 'a prompt recovery from errors' }),
  ],
  lockAge: [change.more('overload'), change.less('faults', { ifStated: true, start: '1s' })],
  lockPoll: change.less('latency'),
  rush: change.more('latency'),
  inactive: change.more(['latency', 'overload']),
  ...noChanges('hitRatio', 'restart'),
});

export type Params = ParamsOf<typeof params>;

const PLAIN = { ttl: '0s', uncacheableTtl: '0s' };

const NGINX = {
  ...PLAIN,
  maxMessageSize: NGINX_BODY_MAX,
  collapse: false,
  lockTimeout: '5s',
  lockAge: '5s',
  lockPoll: '500ms',
  backgroundUpdate: false,
  invalidate: false,
  inactive: '10min',
};

export const DEFAULTS_LIKE = {
  [VARNISH]: {
    ttl: '120s',
    negativeTtl: '120s',
    staleWhileRevalidate: '10s',
    errorsReplace: true,
    rush: 9,
    invalidate: false,
  },
  [NGINX_1_30]: NGINX,
  [NGINX_1_22]: NGINX,
  [SQUID]: { ...PLAIN, timeout: '15min', collapse: false },
  [TRAFFICSERVER]: {
    ...PLAIN,
    timeout: '30s',
    attempts: 4,
    lockTimeout: '900ms',
    lockPoll: '100ms',
    staleIfError: '7d',
    staleIfDown: '7d',
  },
} satisfies Record<string, Partial<Record<keyof Params, unknown>>>;

export function checkParams(p: Params, groupsOf: (param: string) => readonly NamedGroup[]) {
  return [
    rule(p.upstream.length === 0, 'upstream', 'the name of the node group that the proxy fetches from'),
    rule(
      groupsOf('upstream').some(({ isOwn }) => isOwn),
      'upstream',
      'a group other than the proxy itself',
    ),
    rule(
      p.ignoreHeaders.some((name) => !HEADERS.includes(name)),
      'ignoreHeaders',
      `header names from this list: ${HEADERS.join(', ')}`,
    ),
    rule(p.timeout === 0, 'timeout', 'more than 0s'),
    rule(p.valueSize === 0, 'valueSize', 'more than 0B'),
  ];
}
