/** The family `caching`: cache servers, in-process caches and HTTP proxies. */

import { defineFamily } from '../../src/plugin.js';
import { cache } from './cache.js';
import { cacheLowering } from './compiled/cache.js';
import { httpOrigin } from './http-origin.js';
import { httpProxy } from './http-proxy.js';
import { cacheByVariant } from './plugin/cache-by-variant.js';
import { emptyStart } from './plugin/empty-start.js';
import { hitRatio } from './plugin/hit-ratio.js';
import { shorterLifetimes } from './plugin/lifetimes.js';
import { products } from './plugin/products.js';
import { respond } from './plugin/respond.js';
import { staleReads } from './plugin/stale-reads.js';
import { stampedes } from './plugin/stampedes.js';
import { unreadCaches } from './plugin/unread.js';
import { warmStart } from './plugin/warm-start.js';
import { redis } from './redis.js';
import { cachingService } from './service.js';

export const caching = defineFamily({
  name: 'caching',
  models: [cache, cachingService, httpProxy, httpOrigin, redis],
  lowerings: [cacheLowering],
  preparations: [warmStart, emptyStart],
  faults: [respond],
  proposals: [shorterLifetimes],
  explanations: [staleReads],
  ineffective: [unreadCaches],
  sweepCharts: [stampedes, hitRatio, cacheByVariant],
  products,
});
