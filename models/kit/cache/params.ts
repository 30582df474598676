/** The parameters that all models with a cache share. */

import { choice, count, duration, type ParamsOf, ratio, size } from '../../../src/model/index.js';
import { POLICIES, type PolicyName, REDIS_EMPTY_BYTES } from '../eviction/index.js';

const NAMES = POLICIES.filter(({ needs }) => needs !== 'future').map(({ name }) => name);

/** Spread them, or those that apply, into a model’s `params`. */
export const cacheParams = {
  like: choice(['none', 'redis@7.0', 'memcached@1.6'], 'none', 'evict and expire as this program does'),
  policy: choice(NAMES, 'lru', 'which entry is evicted'),
  capacity: count(10_000, 'entries that fit', { min: 0, unlimited: true }),
  memory: size('0B', 'bytes that fit; if above 0, it applies instead of capacity'),
  valueSize: size('1000B', 'size of a value that has none of its own'),
  ttl: duration('unlimited', 'time to live of an entry', { unlimited: true }),
  jitter: ratio('0%', 'each time to live is shortened by a random share up to this'),
  admitAfter: count(1, 'a key is stored at its n-th recent miss', { min: 1, max: 255 }),
  admitShare: ratio('100%', 'probability that a new key is stored'),
  admitSize: size('0B', 'if above 0, larger values are not stored'),
  samples: count(5, 'keys that redis samples for one eviction', { min: 1, max: 64 }),
};

/** Values of `cacheParams`. Missing ones have their defaults. */
export type CacheSettings = Partial<ParamsOf<typeof cacheParams>>;

const prefixOf = (like = 'none') => (like === 'none' ? '' : `${like.split('@')[0]}-`);

/** With `like: redis@7.0`, the policy `lfu` means `redis-lfu`. */
export const policyOf = ({ like, policy = 'lru' }: CacheSettings) =>
  (policy.startsWith(prefixOf(like)) ? policy : prefixOf(like) + policy) as PolicyName;

/** For a model’s `checkParams`. */
export function checkCacheParams(settings: CacheSettings): { param: 'policy' | 'memory'; problem: string }[] {
  const { like, memory = 0 } = settings;
  if (policyOf(settings).startsWith('redis') && memory > 0 && memory <= REDIS_EMPTY_BYTES)
    return [
      {
        param: 'memory',
        problem: `more than the ${REDIS_EMPTY_BYTES / 1e6}MB that an empty redis takes, or a capacity in entries instead`,
      },
    ];
  if (NAMES.includes(policyOf(settings))) return [];
  const known = NAMES.filter((name) => name.startsWith(prefixOf(like)));
  return [{ param: 'policy', problem: `a policy of ${like}: ${known.join(', ')}` }];
}
