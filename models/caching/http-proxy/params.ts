/** The parameters of the HTTP proxy. */

import {
  count,
  duration,
  flag,
  type NamedGroup,
  names,
  orNone,
  type ParamsOf,
} from '../../../src/model/index.js';
import { cachedOperations, lockTimeout, negativeTtl } from '../../kit/cache/params.js';
import { cacheParams } from '../../kit/cache.js';
import { shared, upstreamParams } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';
import { HEADERS } from '../api.js';
import { NGINX, PROGRAMS, SQUID, TRAFFICSERVER, VARNISH } from './programs.js';

const unlimited = { unlimited: true };
const { eviction, capacity, memory, valueSize } = cacheParams;
const staleTime = (when: string) =>
  orNone(
    duration('none', `Time after its expiry during which a response is still served ${when}`, unlimited),
    0,
  );
export const params = {
  like: shared.like(PROGRAMS, 'none', 'With none, the proxy follows RFC 9111 and RFC 5861'),
  ...upstreamParams('60s', 'This is an origin, the next cache tier, or any other model'),
  attempts: shared.attempts(1, 'A fetch is retried only if its connection is refused or breaks', {
    max: 100,
  }),
  cachedOperations: cachedOperations('read and get are always cached, and all other operations pass through'),
  invalidate: flag(
    true,
    'Whether a node removes a key from its cache when it forwards an uncached operation on that key, such as a write',
  ),

  defaultTtl: duration('60s', 'Time to live of a successful response without max-age', unlimited),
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
    'Whether the client that triggers a refresh also receives the expired response',
  ),
  staleIfError: staleTime('in place of a 5xx response'),
  staleIfDown: staleTime('if the fetch is refused, is disconnected or times out'),
  errorsReplace: flag(false, 'Whether a 5xx response to a background refresh removes the expired response'),

  collapse: flag(true, 'Whether requests wait for a fetch of their key that is already in progress'),
  lockTimeout: lockTimeout('unlimited', 'After this time, the request bypasses the cache', unlimited),
  lockAge: duration(
    'unlimited',
    'When a fetch has been in progress for this long, one more request may fetch the same key',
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
    'Number of waiting requests that may start a fetch after each uncacheable response',
    {
      min: 1,
      unlimited: true,
    },
  ),
  uncacheableTtl: duration(
    '120s',
    'How long the proxy stops collapsing requests for a key after it receives an uncacheable response for that key',
    unlimited,
  ),

  eviction,
  capacity,
  memory,
  valueSize,
  inactive: duration(
    'unlimited',
    'Time without a request after which a response is removed, even if it is still fresh',
    unlimited,
  ),
};

export type Params = ParamsOf<typeof params>;

const PLAIN = { defaultTtl: '0s', uncacheableTtl: '0s' };

export const DEFAULTS_LIKE = {
  [VARNISH]: {
    defaultTtl: '120s',
    negativeTtl: '120s',
    staleWhileRevalidate: '10s',
    errorsReplace: true,
    rush: 9,
    invalidate: false,
  },
  [NGINX]: {
    ...PLAIN,
    collapse: false,
    lockTimeout: '5s',
    lockAge: '5s',
    lockPoll: '500ms',
    backgroundUpdate: false,
    invalidate: false,
    inactive: '10min',
  },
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
    rule(p.upstream.length === 0, 'upstream', 'a node group'),
    rule(
      groupsOf('upstream').some(({ isOwn }) => isOwn),
      'upstream',
      'a group other than the proxy itself',
    ),
    rule(
      p.ignoreHeaders.some((name) => !HEADERS.includes(name)),
      'ignoreHeaders',
      `some of ${HEADERS.join(', ')}`,
    ),
    rule(p.timeout === 0, 'timeout', 'more than 0s'),
    rule(p.valueSize === 0, 'valueSize', 'more than 0B'),
  ];
}
