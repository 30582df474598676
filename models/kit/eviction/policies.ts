/** The list of eviction policies, and a function that creates a cache from the name of a policy. */
import { KeyCache } from './cache.js';
import { twoQueues } from './policies/2q.js';
import { arc } from './policies/arc.js';
import { belady } from './policies/belady.js';
import { clock } from './policies/clock.js';
import { fifo } from './policies/fifo.js';
import { lfu } from './policies/lfu.js';
import { lirs } from './policies/lirs.js';
import { lru } from './policies/lru.js';
import { memcached } from './policies/memcached.js';
import { random } from './policies/random.js';
import { randomUniform } from './policies/random-uniform.js';
import { redis } from './policies/redis.js';
import { s3Fifo, s3FifoFill } from './policies/s3-fifo.js';
import { sieve } from './policies/sieve.js';
import { slru } from './policies/slru.js';
import { wTinyLfu } from './policies/w-tinylfu.js';
import type { Settings } from './store.js';

export const POLICIES = [
  lru,
  fifo,
  clock,
  lfu,
  slru,
  twoQueues,
  arc,
  lirs,
  wTinyLfu,
  sieve,
  s3Fifo,
  s3FifoFill,
  random,
  randomUniform,
  belady,
  ...redis,
  ...memcached,
] as const;

export type PolicyName = (typeof POLICIES)[number]['name'];

const RANGES = [
  ['capacity', 0, Infinity],
  ['ttl', 0, Infinity],
  ['jitter', 0, 1],
  ['admitAfter', 1, 255],
  ['admitShare', 0, 1],
  ['admitSize', 0, Infinity],
  ['samples', 1, 64],
] as const;

/**
 * Creates a cache with the named policy, as in `createKeyCache('lru', { capacity: 1000 }).request(42)`. Its memory use
 * grows with the number of entries and remembered evicted keys.
 *
 * @throws RangeError for an unknown policy, or a setting out of its range
 */
export function createKeyCache(name: PolicyName, settings: Settings): KeyCache {
  const policy = POLICIES.find((known) => known.name === name);
  if (policy === undefined)
    throw new RangeError(`expected one of ${POLICIES.map((known) => known.name).join(', ')}, found ${name}`);
  for (const [setting, min, max] of RANGES) {
    const value = setting === 'capacity' ? settings.capacity : (settings[setting] ?? min);
    if (!(value >= min && value <= max))
      throw new RangeError(`expected ${setting} from ${min} to ${max}, found ${value}`);
  }
  return new KeyCache(policy, settings);
}
