/** The parameters of the HTTP proxy. */
import {
  choice,
  count,
  duration,
  flag,
  type NamedGroup,
  names,
  nodes,
  type ParamsOf,
} from '../../../src/model/index.js';
import { cacheParams } from '../../kit/cache.js';
import { rule } from '../../kit/rule.js';
import { HEADERS } from '../api.js';
import { NGINX, PROGRAMS, SQUID, TRAFFICSERVER, VARNISH } from './programs.js';

const unlimited = { unlimited: true };
const { policy, capacity, memory, valueSize } = cacheParams;

export const params = {
  like: choice(
    PROGRAMS,
    'none',
    'a real program whose defaults and rules apply; none: RFC 9111 and RFC 5861',
  ),
  origin: nodes('the group that it fetches from: an origin, the next tier, or any other model'),
  timeout: duration('60s', 'how long to wait for the origin', unlimited),
  attempts: count(1, 'attempts of a fetch whose connection is refused or breaks', { min: 1, max: 100 }),
  cached: names('operations that are cached besides read and get; all others pass through'),
  invalidate: flag(
    true,
    'whether an operation that passes through removes its key from the cache of that node',
  ),

  defaultTtl: duration('60s', 'lifetime of a successful response without max-age', unlimited),
  negativeTtl: duration('0s', 'lifetime of a 404 or 410 without max-age', unlimited),
  errorTtl: duration('0s', 'lifetime of a 5xx without max-age, and of a failed fetch', unlimited),
  ignoreHeaders: names('headers that it does not obey, such as [set-cookie, age]'),

  grace: duration('0s', 'how long after expiry a response is served while it is refreshed', unlimited),
  backgroundUpdate: flag(true, 'whether the client that starts this refresh gets the expired response too'),
  staleIfError: duration('0s', 'how long after expiry a response is served instead of a 5xx', unlimited),
  staleIfDown: duration('0s', 'the same when a fetch fails: refused, closed or timed out', unlimited),
  errorsReplace: flag(false, 'whether a 5xx in answer to a background refresh removes the expired response'),

  collapse: flag(true, 'whether requests wait for a fetch of their key that is in progress'),
  lockTimeout: duration('unlimited', 'longest such wait; then the request bypasses the cache', unlimited),
  lockAge: duration('unlimited', 'age of a fetch at which one more request may fetch', unlimited),
  lockPoll: duration('0s', 'interval in which waiting requests look again; 0s: they are woken'),
  rush: count('unlimited', 'waiting requests that each uncacheable response lets fetch', {
    min: 1,
    unlimited: true,
  }),
  uncacheableTtl: duration(
    '120s',
    'how long requests are not collapsed after an uncacheable response',
    unlimited,
  ),

  policy,
  capacity,
  memory,
  valueSize,
  inactive: duration(
    'unlimited',
    'time without a request after which even a fresh response is removed',
    unlimited,
  ),
};

export type Params = ParamsOf<typeof params>;

const PLAIN = { defaultTtl: '0s', uncacheableTtl: '0s' };

export const DEFAULTS_LIKE = {
  [VARNISH]: {
    defaultTtl: '120s',
    negativeTtl: '120s',
    grace: '10s',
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
    rule(p.origin.length === 0, 'origin', 'a node group'),
    rule(
      groupsOf('origin').some(({ isOwn }) => isOwn),
      'origin',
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
