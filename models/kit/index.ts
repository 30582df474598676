/**
 * Components for custom models, published as `foretell/kit`: caches, rate limiters, partitioning algorithms, and
 * sketches for frequencies, membership and cardinality.
 */

export { type Cache, cacheParams, checkCacheParams, createCache } from './cache.js';
export { createKeyCache, PREFETCH } from './eviction/index.js';
export { createLimiter } from './limiters.js';
export {
  balanceOf,
  bloom,
  changed,
  countMin,
  hashOf,
  hyperLogLog,
  keyOf,
  type Layout,
  layoutOf,
  loadsOf,
  member,
  mergeRange,
  movementOf,
  ownersOf,
  partitionerOf,
  pin,
  rangeOf,
  replicasOf,
  spaceSaving,
  splitRange,
} from './partitioners/index.js';
