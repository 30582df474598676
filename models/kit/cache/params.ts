/** The parameters that all models with a cache share. */

import {
  change,
  choice,
  count,
  duration,
  names,
  orNone,
  type ParamsOf,
  ratio,
  scalesWith,
  size,
  withChanges,
} from '../../../src/model/index.js';
import { POLICIES, type PolicyName, REDIS_EMPTY_BYTES } from '../eviction/index.js';
import { IF_STATED, noChanges, shared } from '../params.js';

const NAMES = POLICIES.filter(({ needs }) => needs !== 'future').map(({ name }) => name);

const PROGRAMS = ['redis@7.0', 'memcached@1.6'] as const;

const definitions = {
  like: shared.like(
    ['none', ...PROGRAMS],
    'none',
    'The program determines how entries are evicted and how they expire',
  ),
  eviction: choice(NAMES, 'lru', 'Eviction policy'),
  capacity: scalesWith('keys', count(10_000, 'Maximum number of entries', { min: 0, unlimited: true })),
  memory: scalesWith('keys', orNone(size('none', 'Memory limit in bytes. If set, it overrides capacity'), 0)),
  valueSize: shared.valueSize(
    '1000B',
    'It applies to values that do not specify a size, in memory and in responses',
  ),
  ttl: shared.ttl('unlimited', undefined, { unlimited: true }),
  jitter: ratio(
    '0%',
    'Maximum random reduction of the time to live of each entry, as a percentage. Jitter keeps entries from expiring at the same time',
  ),
  admitAfter: count(
    1,
    'Number of times that a key must miss before the cache stores it. With 1, a key is stored on its first miss',
    {
      min: 1,
      max: 255,
    },
  ),
  admitShare: ratio('100%', 'Probability that the cache stores a key that is not cached yet'),
  admitSize: orNone(size('none', 'Maximum size of a cached value. Larger values are not stored'), 0),
  samples: count(5, 'Number of keys that Redis samples for each eviction', { min: 1, max: 64 }),
};

/** A model spreads all or some of these parameters into its `params`. */
export const cacheParams = withChanges(definitions, {
  eviction: change.to('w-tinylfu', 'latency', { unless: { like: PROGRAMS } }),
  capacity: change.more(['latency', 'overload'], { start: 1000 }),
  memory: change.more(['latency', 'overload']),
  ttl: [change.more(['latency', 'overload'], { givesUp: 'freshness' }), change.less('safety')],
  jitter: change.more('overload', { start: '10%' }),
  admitAfter: change.less('latency'),
  admitShare: change.to('100%', ['latency', 'overload']),
  admitSize: change.more(['latency', 'overload']),
  samples: change.more('latency', IF_STATED),
  ...noChanges('valueSize'),
});

// Cache servers and HTTP proxies share the next three parameters. Each model appends its own details in `more`.
export const cachedOperations = (more: string) =>
  names(`Operations whose responses are cached by key. ${more}`);

export const negativeTtl = <const D extends string>(byDefault: D, more: string) =>
  duration(byDefault, `Time to live of a negative response. ${more}`, { unlimited: true });

export const lockTimeout = <const D extends string>(
  byDefault: D,
  more: string,
  limit?: { unlimited: boolean },
) =>
  duration(
    byDefault,
    `Maximum time that a read waits for another read to fetch the same key. ${more}`,
    limit,
  );

/** The values of `cacheParams`. Omitted parameters take their defaults. */
export type CacheSettings = Partial<ParamsOf<typeof cacheParams>>;

const prefixOf = (like = 'none') => (like === 'none' ? '' : `${like.split('@')[0]}-`);

/** With `like: redis@7.0`, the policy `lfu` means `redis-lfu`. A policy that the program lacks applies as it is stated. */
export const policyOf = ({ like, eviction = 'lru' }: CacheSettings): PolicyName =>
  NAMES.find((name) => name === prefixOf(like) + eviction) ?? eviction;

/** Validates the cache parameters. A model calls this from its `checkParams`. */
export function checkCacheParams(settings: CacheSettings): { param: 'memory'; problem: string }[] {
  const { memory = 0 } = settings;
  if (policyOf(settings).startsWith('redis') && memory > 0 && memory <= REDIS_EMPTY_BYTES)
    return [
      {
        param: 'memory',
        problem: `more than the ${REDIS_EMPTY_BYTES / 1e6}MB that an empty Redis server uses (or remove memory and set capacity)`,
      },
    ];
  return [];
}
