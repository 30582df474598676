/** Eviction policies over numeric keys, with expiry and admission. See docs/components/caches.md. */

export type { KeyCache } from './cache.js';
export { REDIS_EMPTY_BYTES } from './policies/redis/memory.js';
export { createKeyCache, POLICIES, type PolicyName } from './policies.js';
export type { Cause, Settings } from './store.js';
export { PREFETCH } from './table.js';
